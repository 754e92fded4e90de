"""The API server and chartgen agree on which values produce valid objects."""

from typing import Any

import pytest

import chartgen
from tests.cluster.api import Rejection
from tests.support.api_server_cases import BASE, CASES
from tests.support.cluster import Cluster


def list_rejections(cluster: Cluster, values: Any, *, strict: bool) -> list[Rejection]:
    chart = chartgen.compile([BASE, values], strict=strict)
    return [*cluster.asker.refusals((data for _, data in chart.objects("consul", "default")), "default")]


@pytest.mark.parametrize("name", CASES)
def test_invalid_values_are_rejected(cluster: Cluster, name: str) -> None:
    minor = int(cluster.version.split(".")[1])
    taken = minor >= CASES[name].get("since", minor + 1) or minor <= CASES[name].get("until", 0)
    assert bool(list_rejections(cluster, CASES[name]["refused"], strict=False)) is not taken


@pytest.mark.parametrize("name", CASES)
def test_valid_values_are_admitted(cluster: Cluster, name: str) -> None:
    assert list_rejections(cluster, CASES[name]["admitted"], strict=True) == []


@pytest.mark.parametrize("name", ["default", "all"])
def test_release_name_limit_matches_the_server(cluster: Cluster, name: str) -> None:
    everything = {
        "global": {"tls": {"enabled": True}, "gossipEncryption": {"autoGenerate": True}},
        "meshGateway": {"enabled": True},
        "ingressGateways": {"enabled": True},
    }
    chart = chartgen.compile(everything if name == "all" else {})
    assert chart.release_name is not None

    def asked(release: str) -> list[Rejection]:
        return [*cluster.asker.refusals((data for _, data in chart.objects(release, "default")), "default")]

    assert asked("r" * chart.release_name.most) == []
    assert asked("r" * (chart.release_name.most + 1))
