"""An upgrade restarts exactly the pods whose configuration changed."""

from typing import Any

import pytest

import chartgen
from chartgen.values import merging

BASE: dict[str, Any] = {
    "global": {"name": "consul", "metrics": {"enabled": True, "enableAgentMetrics": True}},
    "server": {"replicas": 3},
    "client": {"enabled": True},
}
WORKLOADS = ("StatefulSet", "DaemonSet", "Deployment")


def render_pod_templates(given: dict[str, Any]) -> dict[str, Any]:
    """Return the pod template of each workload by name."""
    found = (data for _, data in chartgen.compile(given).objects("r"))
    return {one["metadata"]["name"]: one["spec"]["template"] for one in found if one["kind"] in WORKLOADS}


def list_restarted(change: dict[str, Any]) -> set[str]:
    before, after = render_pod_templates(BASE), render_pod_templates(merging.apply_defaults(change, BASE))
    return {name for name in before if before[name] != after[name]}


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"server": {"extraConfig": '{"log_level": "debug"}'}}, {"consul-server"}),
        ({"server": {"logLevel": "debug"}}, {"consul-server"}),
        ({"client": {"extraConfig": '{"log_level": "debug"}'}}, {"consul-client"}),
        ({"global": {"metrics": {"agentMetricsRetentionTime": "2m"}}}, {"consul-server", "consul-client"}),
        (
            {"global": {"imageConsulDataplane": "registry.example.com/dataplane:1"}},
            {"consul-connect-injector"},
        ),
        # a workload of its own, beside those that are there
        ({"syncCatalog": {"enabled": True}}, set()),
        ({"server": {"disruptionBudget": {"enabled": False}}}, set()),
    ],
    ids=lambda one: str(sorted(one)) if isinstance(one, set) else str(one),
)
def test_only_affected_workloads_restart(change: dict[str, Any], expected: set[str]) -> None:
    assert list_restarted(change) == expected
