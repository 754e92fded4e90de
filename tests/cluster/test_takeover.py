"""Upgrading a release of the official chart in place.

These tests need the official chart's rendered objects, which are not in this repository.
"""

from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.cluster.inventory import list_objects, wipe
from tests.support.cluster import PAIRS, Cluster
from tests.support.installation import assert_chart_is_installed, make_priorities
from tests.support.official_objects import OBSERVED, WORKLOADS, Observed, load_official_cases, write_static_chart

# cases that run different components
CASES = (
    "scenario/default",
    "scenario/secure-all-clients-sync",
    "scenario/all-gateways",
    "scenario/federation-primary",
    "scenario/vault-everything",
    "scenario/snapshot-agent-secure",
    "scenario/telemetry-collector",
    "scenario/openshift",
    "scenario/cni-multus",
    "scenario/datadog",
)

pytestmark = pytest.mark.skipif(not OBSERVED.is_dir(), reason="the observed objects are not beside the project")


@pytest.fixture(scope="module")
def observed() -> Observed:
    return load_official_cases(CASES)


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
@pytest.mark.parametrize("case", CASES)
def test_in_place_upgrade_keeps_objects_and_pvcs(
    cluster: Cluster, case: str, observed: Observed, tmp_path: Path
) -> None:
    told, objects = observed[case]
    release, namespace = told["release"], told["namespace"]
    chart = chartgen.compile(told["values"], strict=False)
    make_priorities(cluster.api, chart, namespace)
    before = list_objects(cluster.api, namespace)
    try:
        cluster.helm.install(release, write_static_chart(objects, tmp_path / "official"), namespace, wait=False)
        running = [one for one in objects if "helm.sh/hook" not in (one["metadata"].get("annotations") or {})]
        # a hook has deleted the setup Job by now
        lived = {_get_identity(one): live for one in running if (live := cluster.api.live(one, namespace))}
        claims = _list_pvcs(cluster, namespace)
        cluster.helm.upgrade(release, chart.write_archive(tmp_path / "ours.tgz"), namespace, "--reset-values")
        assert_chart_is_installed(cluster, chart, namespace, "upgrade", release)
        for name, then in lived.items():
            now = cluster.api.live(then, namespace)
            assert now, f"{name} is gone"
            assert now["metadata"]["uid"] == then["metadata"]["uid"], f"{name} was replaced"
        assert _list_pvcs(cluster, namespace) == claims
        rolled = {name for name, then in lived.items() if _is_restarted(then, cluster.api.live(then, namespace))}
        assert rolled == _list_reformatted_workloads(running, chart, release, namespace)
    finally:
        wipe(cluster.api, namespace, before)


def _get_identity(data: dict[str, Any]) -> tuple[str, str]:
    return data["kind"], data["metadata"]["name"]


def _list_pvcs(cluster: Cluster, namespace: str) -> list[Any]:
    """Return the namespace's PVCs, including their resource versions."""
    claims = cluster.api.get(f"/api/v1/namespaces/{namespace}/persistentvolumeclaims")["items"]
    return sorted((one["metadata"]["name"], one["metadata"]["uid"], str(one["spec"])) for one in claims)


def _is_restarted(then: dict[str, Any], now: dict[str, Any]) -> bool:
    return then["kind"] in WORKLOADS and then["spec"]["template"] != now["spec"]["template"]


def _list_reformatted_workloads(
    official: list[dict[str, Any]], chart: chartgen.Chart, release: str, namespace: str
) -> set[tuple[str, str]]:
    """Return the workloads whose pod templates the chart formats differently."""
    ours = {_get_identity(data): data for _, data in chart.objects(release, namespace, upgrade=True)}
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
