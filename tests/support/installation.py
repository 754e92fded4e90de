"""Prepare a cluster for a chart, and verify the installed objects."""

from typing import Any

import chartgen
from tests.cluster.api import Api
from tests.cluster.inventory import WORKLOADS
from tests.cluster.kept import find_dropped_fields, normalize_as_stored
from tests.support.cluster import Cluster

RELEASE = "mesh"
# the most diverse examples; with WHOLE, all examples and compiled sets run
USUAL = ("client-in-cluster-join", "federation-primary", "gateways", "monitoring", "network-policies", "secure", "sync-catalog",
         "vault")  # fmt: skip


def make_priorities(api: Api, chart: chartgen.Chart, namespace: str) -> None:
    """Create the PriorityClasses that the chart's pods need."""
    for _, data in chart.objects(RELEASE, namespace, upgrade=True):
        pod = data.get("spec", {}).get("template", {}).get("spec", {}) if data["kind"] in WORKLOADS else {}
        name = pod.get("priorityClassName") or ""
        if name and not name.startswith("system-"):
            metadata = {"name": name}
            api.apply({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": metadata, "value": 1})


def make_namespaces(api: Api, chart: chartgen.Chart, namespace: str) -> None:
    """Create the other namespaces in which the chart has objects."""
    for name in {
        str(data["metadata"].get("namespace") or namespace) for _, data in chart.objects(RELEASE, namespace)
    } - {namespace}:
        api.make_namespace(name)


def assert_chart_is_installed(
    cluster: Cluster, chart: chartgen.Chart, namespace: str, moment: str, release: str = RELEASE
) -> None:
    """Assert that each object is on the server as written, and that each hook for the event succeeded."""
    hooks = {f"pre-{moment}", f"post-{moment}"}
    expected_hooks = set()
    for file, data in chart.objects(release, namespace, upgrade=moment == "upgrade"):
        annotations = data["metadata"].get("annotations") or {}
        moments = {one.strip() for one in annotations.get("helm.sh/hook", "").split(",") if one.strip()}
        if moments & hooks:
            expected_hooks.add((data["kind"], data["metadata"]["name"]))
        if moments and (not moments & hooks or "hook-succeeded" in annotations.get("helm.sh/hook-delete-policy", "")):
            continue
        if moment == "rollback" and moments:
            continue
        live = cluster.api.live(data, namespace)
        name = f"{file}: {data['kind']} {data['metadata']['name']}"
        if not live and _is_deleted_by_hook(data):
            continue
        assert live, name
        assert not list(find_dropped_fields(normalize_as_stored(data), live)), name
    told = cluster.helm.status(release, namespace)
    ran = {
        (one["kind"], one["name"])
        for one in told.get("hooks", [])
        if set(one["events"]) & hooks and one["last_run"]["phase"] == "Succeeded"
    }
    assert moment == "rollback" or ran == expected_hooks
    assert told["info"]["status"] == "deployed"


def _is_deleted_by_hook(data: dict[str, Any]) -> bool:
    return bool(data["kind"] == "Job")
