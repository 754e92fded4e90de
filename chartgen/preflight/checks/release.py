"""Check that Helm can take over the release and its objects, and that the user may change them."""

from collections.abc import Iterator, Sequence

from chartgen.findings import Finding
from chartgen.findings.hints import Hint, set_to, suggest_command
from chartgen.impact.effects import is_hook
from chartgen.preflight import live_objects
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import list_gateway_api_crds
from chartgen.preflight.checks.webhooks import find_other_consul_releases
from chartgen.preflight.installation import Installation
from chartgen.preflight.live_objects import HelmOwner, format_names, get_helm_owner, get_labels
from chartgen.preflight.snapshot import KubernetesObject, Permission, Query, Snapshot, get_kind
from chartgen.target.inputs import find_consul_version

_EXISTING_CRDS = "global.crds.existing"


@check("Helm can install or upgrade the release")
def check_release_state(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report a release name that is too long or taken, and an operation that failed or has not finished."""
    name, existing = installation.release, installation.existing
    if (limit := installation.chart.release_name) is not None and not limit.fits(name):
        message = f"the chart will reject the release name {name}, because object names start with it"
        yield Finding("release-name-unusable", message, expected=f"at most {limit.most} characters and no dots")
    if existing is None:
        return
    release = f"{name} --namespace {installation.namespace}"
    is_consul = any(get_labels(data).get("chart") == "consul-helm" for data in existing.objects)
    if existing.objects and not is_consul and not find_consul_version(existing.objects):
        message = (
            f"release {name} is not Consul, but chart {existing.chart_yaml.get('name')}; an upgrade would delete it"
        )
        yield Finding("release-name-unusable", message)
    elif existing.status.startswith("pending-") or existing.status == "uninstalling":
        can_roll_back = existing.deployed_revision is not None and existing.status != "uninstalling"
        command = (
            f"{cluster.helm} rollback {release} {existing.deployed_revision}"
            if can_roll_back
            else f"{cluster.helm} uninstall {release}"
        )
        yield Finding(
            "release-busy",
            f"Helm will refuse to start, because revision {existing.revision} of release {name} is {existing.status}",
            hint=suggest_command(command, "wait for the running Helm command. If it was interrupted, run "),
        )
    elif existing.status == "failed":
        yield Finding(
            "release-failed",
            f"revision {existing.revision} of release {name} failed, so the cluster may differ from its manifest",
            hint=suggest_command(f"{cluster.helm} history {release}", "to see the cause, run "),
        )


@check("No other owner has the chart's objects")
def check_ownership(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report existing objects that Helm will refuse to adopt. Helm exempts hooks and the release's own objects."""
    others = (
        find_other_consul_releases(installation, cluster)
        if cluster.can_read(Query("MutatingWebhookConfiguration"))
        else {}
    )
    # `check_other_injectors` reports the other releases
    accepted = {HelmOwner(installation.release, installation.namespace), *filter(None, others)}
    deployed = {*map(installation.make_query, installation.existing.objects if installation.existing else ())}
    gateway_api_names = {data["metadata"]["name"] for data in list_gateway_api_crds(installation)}
    foreign_crds: list[str] = []
    conflicts: dict[tuple[HelmOwner | None, str], list[KubernetesObject]] = {}
    for data in installation.objects:
        query = installation.make_query(data)
        if is_hook(data) or query in deployed:
            continue
        live = cluster.get_object(query.kind, query.name, query.namespace)
        if live is None or get_helm_owner(live) in accepted:
            continue
        if query.name in gateway_api_names:
            foreign_crds.append(query.name)
        else:
            conflicts.setdefault((get_helm_owner(live), query.namespace), []).append(data)
    if foreign_crds:
        names = (*str(installation.get_value(_EXISTING_CRDS) or "").split(), *foreign_crds)
        message = f"Helm will refuse to adopt Gateway API CRDs that it did not install: {format_names(foreign_crds)}"
        hint = set_to(_EXISTING_CRDS, " ".join(names))
        yield installation.locate_value(_EXISTING_CRDS).report("gateway-api-owned", message, hint=hint)
    for (owner, namespace), objects in conflicts.items():
        titles = [f"{data['kind']}/{data['metadata']['name']}" for data in objects]
        subject = f"objects of {owner}" if owner else "existing objects that belong to no Helm release"
        yield installation.locate_field(objects[0], ("metadata", "name")).report(
            "object-owned",
            f"Helm will refuse to adopt {subject}: {format_names(titles)}",
            hint=_suggest_adoption(installation, cluster, objects, namespace),
        )


def _suggest_adoption(
    installation: Installation, cluster: Snapshot, objects: Sequence[KubernetesObject], namespace: str
) -> Hint:
    """Return a hint with the commands that give objects to the release."""
    names = " ".join(f"{get_kind(data).lower()}/{data['metadata']['name']}" for data in objects)
    subject = f"{names}{f' --namespace {namespace}' if namespace else ''} --overwrite"
    label = f"{cluster.kubectl} label {subject} {live_objects.MANAGED_BY_LABEL}=Helm"
    annotate = (
        f"{cluster.kubectl} annotate {subject} {live_objects.RELEASE_ANNOTATION}={installation.release} "
        f"{live_objects.NAMESPACE_ANNOTATION}={installation.namespace}"
    )
    return suggest_command(
        f"{label} && {annotate}", "if nothing else manages these objects, give them to the release with "
    )


def _list_permissions(installation: Installation) -> list[Permission]:
    """Return what Helm needs: to store revisions in Secrets, apply each object, and replace hooks."""
    permissions = [Permission(verb, "Secret", installation.namespace) for verb in ("list", "create", "update")]
    for data in installation.objects:
        verbs = ("get", "create", "patch", *(("delete",) if is_hook(data) else ()))
        permissions += (Permission(verb, get_kind(data), installation.get_namespace(data)) for verb in verbs)
    if installation.difference is not None:
        removed = (impact.change for impact in installation.difference.impacts if impact.change.what == "removed")
        permissions += (
            Permission("delete", get_kind(change.old), change.namespace) for change in removed if change.old
        )
    return [*dict.fromkeys((*permissions, Permission("create", "Namespace")))]


@check("You have the permissions that Helm needs", reads=_list_permissions)
def check_permissions(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report missing permissions. A user who may not write at all is probably not the one who installs."""
    needed = [permission for permission in _list_permissions(installation) if permission.kind in cluster.kinds]
    denied = [permission for permission in needed if not cluster.is_allowed(permission)]
    if (create_namespace := Permission("create", "Namespace")) in denied and cluster.get_object(
        "Namespace", installation.namespace
    ):
        denied.remove(create_namespace)
    if not denied:
        return
    if not any(permission.verb not in ("get", "list") and cluster.is_allowed(permission) for permission in needed):
        hint = "run Helm as a user who may install the chart. For a read-only identity, ignore this finding"
        message = "you have read-only access, so Helm will fail if you run it with these credentials"
        yield Finding("permissions-missing", message, "unwise", hint=hint)
        return
    verbs: dict[str, dict[str, None]] = {}
    for permission in denied:
        verbs.setdefault(permission.kind, {})[permission.verb] = None
    actions = "; ".join(f"{', '.join(kind_verbs)} {kind}" for kind, kind_verbs in verbs.items())
    yield Finding("permissions-missing", f"Helm may stop halfway, because you are not allowed to: {actions}")
