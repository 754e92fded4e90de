"""Check that the API server can reach the injector's webhook, as far as the cluster's objects show it."""

from collections.abc import Iterator

from chartgen.chart.requirements import Workload
from chartgen.findings import Finding
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation

HOST_NETWORK_PATCH = (
    "patches: [{kind: Deployment, name: connect-injector, "
    "merge: {spec: {template: {spec: {hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet}}}}}]"
)
# the `k8s-app` label of the Amazon VPC CNI, whose pod addresses the control plane can reach
_VPC_CNI = "aws-node"


def _list_injectors(installation: Installation) -> list[Workload]:
    """Return the injector, if it runs on the pod network."""
    name, workloads = f"{installation.fullname}-connect-injector", installation.requirements.workloads
    return [workload for workload in workloads if workload.name == name and not workload.spec.get("hostNetwork")]


@check("No known network conflict blocks the injector's webhook", applies=_list_injectors)
def check_webhook_network(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about EKS with Calico networking, whose pod addresses the managed control plane has no route to."""
    if "-eks-" not in cluster.version:
        return
    apps = {get_map(pod["metadata"], "labels").get("k8s-app") for pod in cluster.list_objects("Pod")}
    if "calico-node" in apps and _VPC_CNI not in apps:
        message = (
            "the cluster is EKS with Calico networking, where the API server cannot reach pod addresses. "
            "Calls to the injector's webhook will time out, which blocks the creation of pods"
        )
        hint = f"run the injector on the host network: pass --patches with a file that contains {HOST_NETWORK_PATCH}"
        yield installation.locate_value("connectInject.enabled").report("webhook-unreachable", message, hint=hint)
