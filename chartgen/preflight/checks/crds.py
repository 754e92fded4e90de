"""Check the chart's CRDs against those in the cluster."""

from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import KubernetesObject, Snapshot
from chartgen.preflight.installation import Installation

CRD = "CustomResourceDefinition"
EXISTING_CRDS_KEY = "global.crds.existing"


def list_gateway_api_crds(installation: Installation) -> list[KubernetesObject]:
    """Return the chart's CRDs for the Kubernetes Gateway API, which platforms and other products also install."""
    return [data for data in installation.list_objects(CRD) if data["spec"]["group"] == "gateway.networking.k8s.io"]


@check("CRDs can be applied", applies=lambda installation: installation.list_objects(CRD))
def check_crds(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report CRDs that are being deleted, and CRDs that drop a version in which objects may be stored."""
    for data in installation.list_objects(CRD):
        name = data["metadata"]["name"]
        if (live := cluster.get_object(CRD, name)) is None:
            continue
        if "deletionTimestamp" in live["metadata"]:
            yield Finding(
                "crd-terminating",
                f"CRD {name} is being deleted, so Kubernetes will reject new {data['spec']['names']['kind']} objects",
                hint=suggest_command(
                    f"{cluster.kubectl} get {name} --all-namespaces",
                    "the deletion waits for objects with finalizers. Save those you need, and remove their "
                    "finalizers. To list the objects, run ",
                ),
            )
            continue
        versions = [version["name"] for version in data["spec"]["versions"]]
        if dropped := [
            stored for stored in get_map(live, "status").get("storedVersions") or () if stored not in versions
        ]:
            yield Finding(
                "crd-stored-version",
                f"Kubernetes will reject CRD {name}, because objects may be stored as {' and '.join(dropped)}",
                expected=f"stored versions among {', '.join(versions)}",
                hint=_suggest_keeping_crd(installation, cluster, data),
            )


def _suggest_keeping_crd(installation: Installation, cluster: Snapshot, data: KubernetesObject) -> str:
    name = data["metadata"]["name"]
    if data in list_gateway_api_crds(installation):
        keep = f"{cluster.kubectl} annotate crd {name} helm.sh/resource-policy=keep --overwrite"
        return suggest_command(keep, f"keep the cluster's CRD: add {name} to global.crds.existing, and run ")
    return "use a chart for the Consul version that installed the CRD, or migrate the objects to a remaining version"
