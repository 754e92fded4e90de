"""Check for fields and objects of failed or interrupted revisions that the upgrade will leave in the cluster."""

from collections.abc import Iterator

from chartgen.diff.difference import UpgradeDiff
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.impact import unverified
from chartgen.impact.accessors import get_annotations
from chartgen.impact.effects import advise_on_upgrade, predict_impacts
from chartgen.impact.object_diff import diff_objects
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import CRD
from chartgen.preflight.checks.manual_changes import list_field_conflicts
from chartgen.preflight.cluster.helm_storage import FailedRevision, HelmRelease
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.cluster.surviving_fields import find_surviving_fields
from chartgen.preflight.cluster.trimming import is_trimmed
from chartgen.preflight.installation import Installation

_CODE = "failed-revision-remains"


def _list_failed_revisions(installation: Installation) -> list[FailedRevision]:
    """Return the revisions to check. `release-busy` already asks for the rollback of a pending one."""
    if (existing := installation.existing) is None:
        return []
    return [
        item for item in existing.failed_revisions if existing.status == "failed" or item.number != existing.revision
    ]


def _list_queries(installation: Installation) -> list[Query]:
    return [installation.make_query(data) for item in _list_failed_revisions(installation) for data in item.objects]


@check("The upgrade leaves nothing of a failed revision behind", reads=_list_queries, applies=_list_failed_revisions)
def check_failed_revisions(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report what only a failed revision has. Once another revision succeeds, no Helm command removes it."""
    if (existing := installation.existing) is None:
        return
    revisions = _list_failed_revisions(installation)
    remains = {item.number: [*_list_remains(item, existing, installation, cluster)] for item in revisions}
    if not (numbers := [number for number, names in remains.items() if names]):
        return
    names = [*dict.fromkeys(name for number in numbers for name in remains[number])]
    subject = f"revision{'s' * (len(numbers) > 1)} {', '.join(map(str, sorted(numbers)))}"
    message = f"Helm will leave these changes of failed {subject} in the cluster: {', '.join(names)}"
    hint = (
        "revert these changes with `kubectl edit` or `kubectl delete` before the upgrade, because a rollback is not "
        f"known to revert them safely. To keep them, add them to the values, or pass --ignore {_CODE}"
    )
    hint += ". Deleting a CRD also deletes its objects" * any(name.startswith(f"{CRD}/") for name in names)
    # a rollback patches from the last revision only
    is_reverted = {*names} == {*remains.get(existing.revision, ())}
    if is_reverted and existing.deployed_revision and _is_rollback_safe(revisions[0], existing, installation.namespace):
        is_forced = existing.uses_server_side_apply and list_field_conflicts(existing.objects, installation, cluster)
        hint = suggest_command(
            f"{cluster.helm} rollback {installation.release} --namespace {installation.namespace} "
            f"{existing.deployed_revision}{' --force-conflicts' * bool(is_forced)}",
            "a rollback after the upgrade will not remove them. To roll back first, run ",
        )
    yield Finding(_CODE, message, hint=hint)


def _list_remains(
    revision: FailedRevision, existing: HelmRelease, installation: Installation, cluster: Snapshot
) -> Iterator[str]:
    """Name the objects and fields of a revision that will survive. What cannot be read is assumed to exist."""
    deployed = {installation.make_query(data): data for data in existing.objects}
    applied = {installation.make_query(data): data for data in installation.objects}
    is_server_side = existing.uses_server_side_apply and revision.uses_server_side_apply
    for data in revision.objects:
        query, title = installation.make_query(data), f"{data['kind']}/{data['metadata']['name']}"
        live = cluster.find_object(query) if cluster.can_read(query) else data
        if live is None:
            continue
        if query not in applied:
            if query not in deployed and get_annotations(live).get("helm.sh/resource-policy") != "keep":
                yield title
        elif not is_server_side:
            fields = find_surviving_fields(data, deployed.get(query, {}), applied[query])
            yield from (f"{title} {field}" for field in fields if is_trimmed(live) or field.is_set_in(live))


def _is_rollback_safe(revision: FailedRevision, existing: HelmRelease, namespace: str) -> bool:
    """Return whether `diff` finds no harm and no procedure on the way back to the deployed revision."""
    changes = diff_objects(revision.objects, existing.objects, namespace)
    procedures = tuple(item for item in advise_on_upgrade(changes) if item.about != unverified.SUBJECT)
    has_procedure = any(item.consequence != "nothing" and not item.is_rollback_only for item in procedures)
    return not has_procedure and not UpgradeDiff("", "", predict_impacts(changes), (), None).harm_reason
