"""Upgrading a release of the official chart in place."""

from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.cluster.inventory import list_objects, wipe
from tests.support.cluster import PAIRS, Cluster
from tests.support.installation import assert_chart_is_installed, prepare_cluster
from tests.support.official_release import load_values, prepare_release
from tests.support.release_state import WORKLOADS
from tools.official.charts import NAMESPACE, RELEASE

# values files that run different components
CASES = (
    "default",
    "secure",
    "sync-catalog",
    "client-grpc",
    "gateways",
    "federation-primary",
    "vault",
    "snapshots-and-audit",
    "cni-multus",
    "datadog-otlp",
)


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
@pytest.mark.parametrize("case", CASES)
def test_in_place_upgrade_keeps_objects_and_pvcs(cluster: Cluster, case: str, tmp_path: Path) -> None:
    values = load_values(case)
    # the tested Kubernetes versions do not serve this kind
    values.get("global", {}).pop("enablePodSecurityPolicies", None)
    official = prepare_release("2.0", values)
    chart = chartgen.compile(official.pinned_values, strict=False, consul="2.0")
    prepare_cluster(cluster.api, chart, NAMESPACE, RELEASE)
    before = list_objects(cluster.api, NAMESPACE)
    try:
        running = official.install(cluster.helm, tmp_path)
        # a hook has deleted the setup Job by now
        original = {_get_identity(one): live for one in running if (live := cluster.api.live(one, NAMESPACE))}
        claims = _list_pvcs(cluster)
        cluster.helm.upgrade(RELEASE, chart.write_archive(tmp_path / "ours.tgz"), NAMESPACE, "--reset-values")
        assert_chart_is_installed(cluster, chart, NAMESPACE, "upgrade", RELEASE)
        for name, then in original.items():
            now = cluster.api.live(then, NAMESPACE)
            assert now, f"{name} is gone"
            assert now["metadata"]["uid"] == then["metadata"]["uid"], f"{name} was replaced"
        assert _list_pvcs(cluster) == claims
        restarted = {name for name, then in original.items() if _is_restarted(then, cluster.api.live(then, NAMESPACE))}
        assert restarted == _list_reformatted_workloads(running, chart)
    finally:
        wipe(cluster.api, NAMESPACE, before)


def _get_identity(data: dict[str, Any]) -> tuple[str, str]:
    return data["kind"], data["metadata"]["name"]


def _list_pvcs(cluster: Cluster) -> list[Any]:
    """Return the namespace's PVCs, including their resource versions."""
    claims = cluster.api.get(f"/api/v1/namespaces/{NAMESPACE}/persistentvolumeclaims")["items"]
    return sorted((one["metadata"]["name"], one["metadata"]["uid"], str(one["spec"])) for one in claims)


def _is_restarted(then: dict[str, Any], now: dict[str, Any]) -> bool:
    return then["kind"] in WORKLOADS and then["spec"]["template"] != now["spec"]["template"]


def _list_reformatted_workloads(official: list[dict[str, Any]], chart: chartgen.Chart) -> set[tuple[str, str]]:
    """Return the workloads whose pod templates the chart formats differently."""
    ours = {_get_identity(data): data for _, data in chart.objects(RELEASE, NAMESPACE, upgrade=True)}
    return {
        _get_identity(one)
        for one in official
        if one["kind"] in WORKLOADS
        and _drop_empty_fields(one["spec"]["template"])
        != _drop_empty_fields(ours[_get_identity(one)]["spec"]["template"])
    }


def _drop_empty_fields(node: Any) -> Any:
    if isinstance(node, dict):
        return {key: _drop_empty_fields(item) for key, item in node.items() if item not in (None, "", [], {})}
    return [_drop_empty_fields(item) for item in node] if isinstance(node, list) else node
