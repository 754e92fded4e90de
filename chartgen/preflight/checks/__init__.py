"""The checks of `chartgen preflight`, one module per topic.

A check is a generator of findings, decorated with `checklist.check`. Its finding codes are in `schema/_findings.yaml`,
with `about: cluster`.
"""

from importlib import import_module

from chartgen.preflight.checklist import Check

# the module and heading of each topic, in the order of the checklist; consecutive modules can share a heading
TOPICS = {
    "cluster": "Cluster",
    "openshift": "Cluster",
    "crds": "Cluster",
    "gateway_api": "Cluster",
    "webhooks": "Cluster",
    "release": "Helm release",
    "failed_revisions": "Helm release",
    "ownership": "Helm release",
    "manual_changes": "Helm release",
    "release_values": "Helm release",
    # what must exist beforehand
    "secrets": "Secrets and certificates",
    "certificates": "Secrets and certificates",
    "generated_secrets": "Secrets and certificates",
    "storage": "Storage",
    "bound_volumes": "Storage",
    "leftovers": "Storage",
    # where the pods will run
    "nodes": "Nodes",
    "kernel": "Nodes",
    "pod_security": "Admission",
    "quotas": "Admission",
    "limit_ranges": "Admission",
    "service_addresses": "Network",
    "webhook_network": "Network",
    # what the upgrade will do
    "upgrade": "Upgrade",
    "mesh": "Upgrade",
}


def list_checks(*modules: str) -> list[Check]:
    """Return the checks of the given modules, or of all modules, in the order of their definition."""
    return [
        item
        for module in modules or TOPICS
        for item in vars(import_module(f"{__name__}.{module}")).values()
        if isinstance(item, Check)
    ]
