"""Check that Helm may change the existing objects that have the chart's names."""

from collections.abc import Iterator, Sequence

from chartgen.findings import Finding
from chartgen.findings.hints import set_to, suggest_command
from chartgen.impact.accessors import is_hook
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import CRD, EXISTING_CRDS_KEY, list_gateway_api_crds
from chartgen.preflight.checks.webhooks import list_other_injectors
from chartgen.preflight.cluster import owners
from chartgen.preflight.cluster.live_objects import format_names
from chartgen.preflight.cluster.snapshot import HelmOwner, KubernetesObject, Query, Snapshot, get_kind
from chartgen.preflight.installation import Installation


def list_other_releases(installation: Installation, cluster: Snapshot) -> list[HelmOwner]:
    """Return the other Helm releases that are named on the chart's live objects, or on a Consul injector."""
    queries = filter(cluster.can_read, map(installation.make_query, installation.objects))
    objects = (*map(cluster.find_object, queries), *_list_known_injectors(installation, cluster))
    releases = {owners.get_annotated_release(live) for live in objects if live is not None}
    return sorted(release for release in releases if release is not None and release != installation.owner)


def _list_known_injectors(installation: Installation, cluster: Snapshot) -> list[KubernetesObject]:
    is_readable = cluster.can_read(Query("MutatingWebhookConfiguration"))
    return list_other_injectors(installation, cluster) if is_readable else []


@check("No other owner has the chart's objects")
def check_ownership(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report existing objects that Helm will not adopt. Helm exempts hooks and the release's own objects."""
    # `check_other_injectors` reports the releases that have an injector
    injector_owners = map(owners.get_helm_owner, _list_known_injectors(installation, cluster))
    skipped_owners = {installation.owner, *filter(None, injector_owners)}
    deployed = {*map(installation.make_query, installation.deployed_objects)}
    gateway_api_names = {data["metadata"]["name"] for data in list_gateway_api_crds(installation)}
    foreign_crds: list[str] = []
    # pairs of the chart's object and the live object, by active manager and namespace
    groups: dict[tuple[str, str], list[tuple[KubernetesObject, KubernetesObject]]] = {}
    for data in installation.objects:
        query = installation.make_query(data)
        if is_hook(data) or query in deployed:
            continue
        live = cluster.find_object(query)
        if live is None or owners.get_helm_owner(live) in skipped_owners:
            continue
        if query.name in gateway_api_names:
            foreign_crds.append(query.name)
        else:
            manager = owners.find_active_manager(live, cluster, installation.owner)
            groups.setdefault((manager, "" if manager else query.namespace), []).append((data, live))
    if foreign_crds:
        names = (*str(installation.get_value(EXISTING_CRDS_KEY) or "").split(), *foreign_crds)
        message = f"Helm will not adopt Gateway API CRDs that it did not install: {format_names(foreign_crds)}"
        edit = set_to(EXISTING_CRDS_KEY, " ".join(names))
        yield installation.locate_value(EXISTING_CRDS_KEY).report("gateway-api-owned", message, hint=edit)
    for (manager, namespace), pairs in groups.items():
        objects, first_live = [data for data, _ in pairs], pairs[0][1]
        if manager:
            subject = f"objects that belong to {manager}"
            hint = f"{owners.suggest_alternative(first_live)}. {_suggest_coexistence(installation, objects)}"
        else:
            subject = "existing objects that belong to no installed Helm release"
            hint = _suggest_adoption(installation, cluster, objects, namespace)
        message = f"Helm will not adopt {subject}: {format_names(map(_format_title, objects))}"
        yield installation.locate_field(objects[0], ("metadata", "name")).report("object-owned", message, hint=hint)


def _suggest_coexistence(installation: Installation, objects: Sequence[KubernetesObject]) -> str:
    """Return the advice for installing beside the owner of the objects."""
    if all(data["metadata"]["name"].startswith(installation.fullname) for data in objects):
        return "To install a second Consul beside it, set global.name to an unused name"
    if any(data["kind"] == CRD for data in objects):
        return f"To install beside it, list its CRDs in {EXISTING_CRDS_KEY}"
    return "To install beside it, rename these objects or remove them from the chart"


def _suggest_adoption(
    installation: Installation, cluster: Snapshot, objects: Sequence[KubernetesObject], namespace: str
) -> str:
    """Return a hint with the commands that give abandoned objects to the release."""
    names = " ".join(f"{get_kind(data).lower()}/{data['metadata']['name']}" for data in objects)
    subject = f"{names}{f' --namespace {namespace}' if namespace else ''} --overwrite"
    label = f"{cluster.kubectl} label {subject} {owners.MANAGED_BY_LABEL}=Helm"
    annotate = (
        f"{cluster.kubectl} annotate {subject} {owners.RELEASE_ANNOTATION}={installation.release} "
        f"{owners.NAMESPACE_ANNOTATION}={installation.namespace}"
    )
    advice = (
        "if nothing uses these objects, give them to the release, which will overwrite them and later delete them: "
    )
    return suggest_command(f"{label} && {annotate}", advice)


def _format_title(data: KubernetesObject) -> str:
    return f"{data['kind']}/{data['metadata']['name']}"
