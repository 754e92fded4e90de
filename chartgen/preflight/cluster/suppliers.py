"""Detect controllers that may supply missing nodes or Secrets after the installation has started."""

from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.cluster.snapshot import Query, Snapshot

# the Cluster Autoscaler publishes its status here, even if it runs outside the cluster
AUTOSCALER_STATUS = Query("ConfigMap", "kube-system", "cluster-autoscaler-status")
_AUTOSCALERS_BY_API_GROUP = {
    "karpenter.sh": "Karpenter",
    "auto.gke.io": "GKE Autopilot",
    "autoscaling.openshift.io": "the OpenShift cluster autoscaler",
}
_SECRETS_OPERATORS_BY_API_GROUP = {
    "external-secrets.io": "External Secrets Operator",
    "secrets.hashicorp.com": "Vault Secrets Operator",
    "bitnami.com": "Sealed Secrets",
    "secrets-store.csi.x-k8s.io": "the Secrets Store CSI Driver",
    "isindir.github.com": "the SOPS Secrets Operator",
    "onepassword.com": "the 1Password Operator",
    "secrets.doppler.com": "the Doppler Operator",
    "secrets.infisical.com": "the Infisical Operator",
}


def find_node_autoscaler(cluster: Snapshot) -> str:
    """Return the name of what adds nodes for pending pods, or "" if nothing was detected."""
    for group, name in _AUTOSCALERS_BY_API_GROUP.items():
        # every GKE cluster serves this group, but only Autopilot names its nodes `gk3-…`
        if cluster.has_api_group(group) and (group != "auto.gke.io" or _is_autopilot(cluster)):
            return name
    if cluster.can_read(AUTOSCALER_STATUS) and cluster.find_object(AUTOSCALER_STATUS):
        return "the Cluster Autoscaler"
    nodes = cluster.list_objects("Node") if cluster.can_read(Query("Node")) else ()
    if any(get_map(node["metadata"], "labels").get("eks.amazonaws.com/compute-type") == "fargate" for node in nodes):
        return "AWS Fargate"
    return ""


def _is_autopilot(cluster: Snapshot) -> bool:
    """Return whether a GKE cluster runs in Autopilot mode. An idle Autopilot cluster has no nodes."""
    nodes = cluster.list_objects("Node") if cluster.can_read(Query("Node")) else ()
    return all(node["metadata"]["name"].startswith("gk3-") for node in nodes)


def find_secrets_operator(cluster: Snapshot) -> str:
    """Return the name of an installed operator that creates Secrets, or ""."""
    return next((name for group, name in _SECRETS_OPERATORS_BY_API_GROUP.items() if cluster.has_api_group(group)), "")
