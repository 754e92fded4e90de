"""Check what an upgrade does to the workloads and Consul resources that use the mesh."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial

from chartgen.compiler.mesh_upgrade import describe_release, find_new_findings
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.mesh.loader import is_part_of_consul
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject, ObjectSet
from chartgen.mesh.runner import check_objects
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import CRD
from chartgen.preflight.cluster.live_objects import format_names
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.schema import consul_versions
from chartgen.secrets.findings import redact_findings
from chartgen.values.merging import apply_defaults

# The API version of each kind. A running pod is already injected, so the checks read the template of its replacement.
_WORKLOADS = {
    "Deployment": "apps/v1", "StatefulSet": "apps/v1", "DaemonSet": "apps/v1", "CronJob": "batch/v1",
    "Rollout.argoproj.io": "argoproj.io/v1alpha1", "DeploymentConfig.apps.openshift.io": "apps.openshift.io/v1",
}  # fmt: skip
_SUPPORTING_KINDS = {"Service": "v1", "ServiceAccount": "v1", "Namespace": "v1"}
# its finding follows from a missing Secret, and Secrets are not listed
_UNVERIFIABLE_CODE = "pod-service-token-missing"
# further objects with the same finding code are summarized
_MAX_FINDINGS_PER_CODE = 50


def _index_resource_kinds(installation: Installation) -> dict[str, str]:
    """Return the API version of each kind of Consul resource that the running release defines."""
    specs = (data["spec"] for data in installation.deployed_objects if data["kind"] == CRD)
    return {
        f"{spec['names']['kind']}.{CONSUL_GROUP}": f"{CONSUL_GROUP}/v1alpha1"
        for spec in specs
        if spec["group"] == CONSUL_GROUP
    }


def _list_resource_queries(installation: Installation) -> Iterable[Query]:
    return map(Query, _index_resource_kinds(installation))


def _list_objects(cluster: Snapshot, api_versions: dict[str, str]) -> list[MeshObject]:
    """Return the live objects of these kinds, except for Consul's own."""
    objects = (
        MeshObject({"apiVersion": api_version, **data})
        for kind, api_version in api_versions.items()
        for data in cluster.list_objects(kind)
    )
    return [object_ for object_ in objects if not is_part_of_consul(object_)]


@check(
    "Mesh workloads stay valid",
    reads=lambda _: map(Query, (*_WORKLOADS, *_SUPPORTING_KINDS)),
    applies=lambda installation: installation.existing,
)
def check_mesh_workloads(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report the workloads whose pods start with the running release, but will not after the upgrade."""
    objects = _list_objects(cluster, _WORKLOADS | _SUPPORTING_KINDS)
    for finding in _report_new_findings(installation, objects):
        yield replace(finding, weight="unwise") if finding.code == _UNVERIFIABLE_CODE else finding


@check("Consul resources stay valid", reads=_list_resource_queries, applies=_index_resource_kinds)
def check_mesh_resources(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about the resources that the new values do not allow. They stay in effect until they are changed."""
    objects = _list_objects(cluster, _index_resource_kinds(installation))
    return (replace(finding, weight="unwise") for finding in _report_new_findings(installation, objects))


@check("Consul resources are synced", reads=_list_resource_queries, applies=_index_resource_kinds)
def check_resource_sync(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about the resources that Consul rejects already, which would otherwise be blamed on the upgrade."""
    unsynced = [
        resource
        for resource in _list_objects(cluster, _index_resource_kinds(installation))
        for _, condition in iter_list_items(get_map(resource.data, "status"), "conditions")
        if condition.get("type") == "Synced" and condition.get("status") != "True"
    ]
    if unsynced:
        first = unsynced[0]
        describe = f"{cluster.kubectl} describe {first.kind.lower()}.{CONSUL_GROUP} {first.name}"
        yield Finding(
            "live-resource-not-synced",
            f"Consul has not accepted these resources: {format_names(map(_format_name, unsynced))}",
            hint=suggest_command(
                f"{describe} --namespace {first.namespace}" if first.namespace else describe,
                "correct them before the upgrade. To see the reason for the first one, run ",
            ),
        )


def _report_new_findings(installation: Installation, objects: Iterable[MeshObject]) -> Iterator[Finding]:
    """Yield the findings that the upgrade adds to live objects."""
    if (release := installation.existing) is None:
        return
    consul = consul_versions.get_current_version().name
    old = describe_release(apply_defaults(release.values, release.chart_values), release.objects, consul)
    new = describe_release(installation.values, installation.objects, consul)
    added = find_new_findings(partial(check_objects, ObjectSet(objects, is_complete=True)), old, new)
    by_code: dict[tuple[str, str], list[tuple[MeshObject, Finding]]] = {}
    for object_, finding in added.findings:
        by_code.setdefault((finding.code, finding.severity), []).append((object_, finding))
    for entries in by_code.values():
        for object_, finding in entries[:_MAX_FINDINGS_PER_CODE]:
            # a live object has no file, so the message names its namespace
            message = f"after the upgrade, {_format_name(object_)}{finding.message.removeprefix(str(object_))}"
            yield from redact_findings(
                [replace(finding, message=message, path=(), spans=(), fix=None)], data=[object_.data]
            )
        if others := entries[_MAX_FINDINGS_PER_CODE:]:
            names = format_names(_format_name(object_) for object_, _ in others)
            code, weight = others[0][1].code, others[0][1].weight
            yield Finding(
                code, f"after the upgrade, {names} will have the same problem", weight, hint="apply the same fix"
            )


def _format_name(object_: MeshObject) -> str:
    return f"{object_} in namespace {object_.namespace}" if object_.namespace else str(object_)
