"""Check an upgrade: the verdict of `diff`, and what only the running cluster can tell."""

from collections.abc import Iterator
from dataclasses import replace

from chartgen.diff.difference import UpgradeDiff
from chartgen.findings import Finding, format_path
from chartgen.findings.hints import suggest_command
from chartgen.impact import unverified
from chartgen.impact.consequences import HARMFUL_CONSEQUENCES, Effect, sort_by_severity
from chartgen.impact.effects import Impact
from chartgen.impact.servers import find_consul_container, find_workload, read_servers
from chartgen.impact.steps import Advice
from chartgen.impact.upgrade_path import check_version_change
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.selectors import matches_label_selector
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import CRD
from chartgen.preflight.checks.release_values import list_dropped_keys
from chartgen.preflight.cluster.live_objects import format_names, get_labels
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods.autoscaling import refine_autoscaler_takeover
from chartgen.preflight.storage.server_data import have_servers_started
from chartgen.preflight.storage.volume_advice import refine_storage_advice, select_advice_for_unstarted_servers

MANUAL_STEPS_CODE = "upgrade-needs-steps"


def _is_upgrade(installation: Installation) -> bool:
    return installation.existing is not None


def _get_crd_deletion_query(impact: Impact) -> Query | None:
    """Return the query for the objects that would be deleted with a CRD, or None for any other change."""
    change = impact.change
    if change.kind != CRD or change.old is None or change.what != "removed" or impact.consequence != "loses-data":
        return None
    return Query(f"{change.old['spec']['names']['kind']}.{change.old['spec']['group']}")


def _index_crd_deletions(installation: Installation) -> dict[Query, Impact]:
    impacts = installation.difference.impacts if installation.existing and installation.difference else ()
    return {query: impact for impact in impacts if (query := _get_crd_deletion_query(impact))}


def _locate_cause(impact: Impact) -> Location:
    """Locate the value that causes the most severe effect of a change, or else any part of the change."""
    path = impact.effects[0].path
    fields = sorted(impact.change.fields, key=lambda field: field.path[: len(path)] != path)
    causes = (*(cause for field in fields for cause in field.causes), *impact.change.causes)
    return next((Location(cause.path, (cause.span,)) for cause in causes if cause.span), Location())


def _is_crd_kept(impact: Impact, cluster: Snapshot) -> bool:
    """Return whether someone has annotated the live CRD so that Helm does not delete it."""
    query = Query(CRD, name=impact.change.name)
    live = cluster.get_object(CRD, query.name) if cluster.can_read(query) else None
    return get_map(get_map(live, "metadata"), "annotations").get("helm.sh/resource-policy") == "keep"


def _is_absent(data: KubernetesObject, installation: Installation, cluster: Snapshot) -> bool:
    """Return whether an object is known not to exist in the cluster."""
    query = installation.make_query(data)
    return cluster.can_read(query) and cluster.find_object(query) is None


def _list_crd_deletion_queries(installation: Installation) -> Iterator[Query]:
    for query, impact in _index_crd_deletions(installation).items():
        yield from (query, Query(CRD, name=impact.change.name))


def refine_difference(installation: Installation, difference: UpgradeDiff, cluster: Snapshot) -> UpgradeDiff:
    """Return the verdict of `diff` without the harm that the live objects rule out.

    A deleted CRD may be empty or kept, and an object with immutable fields may have been deleted for this upgrade.
    """

    def refine(impact: Impact) -> Impact:
        query = _get_crd_deletion_query(impact)
        if query is not None and _is_crd_kept(impact, cluster):
            return replace(impact, effects=(Effect("nothing", "the live CRD is annotated, so Helm keeps it"),))
        if query is not None and cluster.can_read(query) and not cluster.list_objects(query.kind):
            return replace(impact, effects=(Effect("reloads", "the cluster has no objects of this kind"),))
        old, new = impact.change.old, impact.change.new
        if impact.consequence == "refused" and old and new and _is_absent(new, installation, cluster):
            return replace(impact, effects=(Effect("restarts", "the live object was deleted, so Helm creates it"),))
        return refine_autoscaler_takeover(impact, installation, cluster)

    advice = tuple(map(_omit_checked_steps, difference.advice))
    if (servers := _find_deployed_servers(installation)) is not None:
        is_deleted = _is_absent(servers, installation, cluster)
        advice = tuple(refine_storage_advice(item, installation, cluster, is_deleted=is_deleted) for item in advice)
        if not have_servers_started(servers, installation, cluster):
            advice = select_advice_for_unstarted_servers(advice)
    return replace(difference, impacts=tuple(map(refine, difference.impacts)), advice=advice)


def _omit_checked_steps(advice: Advice) -> Advice:
    """Return the advice without the steps that a check of the preflight performs."""
    steps, before = (tuple(step for step in part if not step.is_in_preflight) for part in (advice.steps, advice.before))
    return replace(advice, steps=steps, before=before)


def _suggest_steps(installation: Installation, difference: UpgradeDiff) -> str:
    """Give the steps, unless they may only be the result of values that were dropped by mistake."""
    # the preview shows all advice, but not every workaround
    workarounds = (
        effect.workaround_with_commands
        for impact in difference.impacts
        for effect in impact.effects
        if effect.workaround and (effect.needs_operator or effect.consequence in HARMFUL_CONSEQUENCES)
    )
    follow = "follow the steps in the upgrade preview"
    if not any(item.steps for item in difference.advice if item.about != unverified.SUBJECT):
        follow = next(workarounds, "review the changes in the upgrade preview")
    if keys := format_names(map(format_path, list_dropped_keys(installation))):
        return f"the cause may be that the upgrade drops the release's {keys}. If you intend that, {follow}"
    return follow


@check(
    "The upgrade is accepted and keeps the data",
    reads=_list_crd_deletion_queries,
    applies=_is_upgrade,
)
def check_upgrade_impact(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report an upgrade that `diff` finds harmful. A deleted CRD is left to `check_deleted_crds`, if it can tell."""
    if installation.difference is None:
        return
    difference = refine_difference(installation, installation.difference, cluster)
    decided = {query for query in _index_crd_deletions(installation) if cluster.can_read(query)}
    impacts = tuple(impact for impact in difference.impacts if _get_crd_deletion_query(impact) not in decided)
    if reason := replace(difference, impacts=impacts).harm_reason:
        harmful = (impact for impact in impacts if impact.consequence in HARMFUL_CONSEQUENCES)
        location = next(map(_locate_cause, harmful), Location())
        hint = _suggest_steps(installation, replace(difference, impacts=tuple(sort_by_severity(impacts))))
        yield location.report("upgrade-unsafe", f"the upgrade is unsafe: {reason}", hint=hint)


@check(
    "The upgrade needs no manual steps",
    reads=_list_crd_deletion_queries,
    applies=_is_upgrade,
)
def check_manual_steps(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report an upgrade that is safe only if an operator follows its steps, or that only needs a review."""
    if installation.difference is None:
        return
    difference = refine_difference(installation, installation.difference, cluster)
    # a harmful upgrade has its own finding, and the steps for a rollback can wait
    if difference.harm_reason:
        return
    advice = [item for item in difference.advice if not item.is_rollback_only]
    procedures = tuple(item for item in advice if item.about != unverified.SUBJECT)
    with_workaround = tuple(
        impact
        for impact in difference.impacts
        if any(effect.needs_operator and effect.workaround for effect in impact.effects)
    )
    manual = replace(difference, advice=procedures, impacts=with_workaround)
    if reason := manual.operator_reason:
        hint = _suggest_steps(installation, manual)
        yield Finding(MANUAL_STEPS_CODE, f"the upgrade needs manual steps: {reason}", hint=hint)
        return
    reasons = (item.reason for item in advice if item.about == unverified.SUBJECT)
    if reason := replace(difference, advice=()).operator_reason or next(reasons, ""):
        yield Finding("upgrade-needs-review", f"the upgrade needs a review: {reason}")


@check("Deleted CRDs have no objects", reads=_list_crd_deletion_queries, applies=_index_crd_deletions)
def check_deleted_crds(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report the custom resources that Kubernetes will delete together with their CRD."""
    for query, impact in _index_crd_deletions(installation).items():
        if not _is_crd_kept(impact, cluster) and (objects := cluster.list_objects(query.kind)):
            names = ("/".join(filter(None, map(data["metadata"].get, ("namespace", "name")))) for data in objects)
            crd = impact.change.name
            yield _locate_cause(impact).report(
                "crd-in-use",
                f"the upgrade will delete CRD {crd} and all its objects: {format_names(names)}",
                hint=suggest_command(
                    f"{cluster.kubectl} annotate crd {crd} helm.sh/resource-policy=keep --overwrite",
                    "delete the objects if you no longer need them, or keep the CRD with ",
                ),
            )


def _find_deployed_servers(installation: Installation) -> KubernetesObject | None:
    return find_workload(installation.deployed_objects, "StatefulSet", "server")


def _find_live_servers(installation: Installation, cluster: Snapshot) -> KubernetesObject | None:
    deployed = _find_deployed_servers(installation)
    return deployed and cluster.get_object("StatefulSet", deployed["metadata"]["name"], installation.namespace)


@check("The servers are healthy, and no rollout is in progress", applies=_find_deployed_servers)
def check_server_health(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report servers that are not ready or only partly updated. That is an error if the upgrade restarts them."""
    if (live := _find_live_servers(installation, cluster)) is None:
        return
    name, replicas, status = live["metadata"]["name"], live["spec"].get("replicas", 1), get_map(live, "status")
    ready, updated = status.get("readyReplicas", 0), status.get("updatedReplicas", 0)
    risk = "; restarting more servers can lose quorum" if installation.restarts_servers and ready else ""
    if ready < replicas:
        selector = ",".join(f"{key}={value}" for key, value in get_map(live["spec"]["selector"], "matchLabels").items())
        describe = f"{cluster.kubectl} describe pods --namespace {installation.namespace} --selector {selector}"
        advice = "repair the servers first" if risk else "unless this upgrade is the repair, repair the servers first"
        # without a ready server there is no quorum to lose, and the upgrade may be the repair
        yield Location().report(
            "servers-unhealthy",
            f"{ready} of {replicas} servers are ready{risk}",
            is_certain=bool(risk),
            hint=suggest_command(describe, f"{advice}. To see what is wrong, run "),
        )
    elif updated < replicas and installation.restarts_servers:
        partition = get_map(get_map(live["spec"], "updateStrategy"), "rollingUpdate").get("partition")
        watch = f"{cluster.kubectl} rollout status statefulset/{name} --namespace {installation.namespace}"
        yield Finding(
            "rollout-unfinished",
            f"the previous rollout has updated only {updated} of {replicas} servers, and this upgrade starts another",
            hint=f"finish the rollout first: keep the running values, and lower server.updatePartition from {partition} to 0"
            if partition
            else suggest_command(watch, "finish the rollout first. To follow it, run "),
        )


@check(
    "The running servers can move to the new Consul version",
    reads=lambda installation: [Query("Pod", installation.namespace)],
    applies=_find_deployed_servers,
)
def check_running_version(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Check the upgrade path from each image that server pods run but the release's manifest does not show."""
    old = read_servers(installation.deployed_objects)
    new, live = read_servers(installation.objects), _find_live_servers(installation, cluster)
    if old is None or new is None or live is None:
        return
    pods = cluster.list_objects("Pod", installation.namespace)
    servers = (pod for pod in pods if matches_label_selector(live["spec"]["selector"], get_labels(pod)))
    for image in sorted({str(find_consul_container(pod["spec"]).get("image")) for pod in servers} - {old.image}):
        for advice in check_version_change(old._replace(image=image), new):
            if advice.consequence in HARMFUL_CONSEQUENCES:
                yield installation.locate_value("global.image", "server.image").report(
                    "upgrade-unsafe",
                    f"servers run {image}, which differs from the release's manifest: {advice.reason}",
                    hint=" ".join(map(str, advice.steps)),
                )
