"""What chartgen refuses of a patched object, the API server refuses; the like that chartgen takes, it admits."""

import pytest

import chartgen
from chartgen.transforms import patching
from tests.cluster.api import Refusal
from tests.support.cluster import Cluster
from tests.support.patches import REFUSED, file_of, read


def refusals(cluster: Cluster, name: str, way: str) -> list[Refusal]:
    """What the server says of the patched objects; chartgen is not asked whether it takes them."""
    chart = chartgen.compile({})
    patched = patching.applied(chart.documents, (read(file_of(name, way)),))
    assert not patched.findings
    objects = chart._replace(documents=patched.documents).objects("consul", "default")
    return [*cluster.asker.refusals((data for _, data in objects), "default")]


@pytest.mark.parametrize("name", REFUSED)
def test_refused(cluster: Cluster, name: str) -> None:
    assert refusals(cluster, name, "refused")


@pytest.mark.parametrize("name", REFUSED)
def test_admitted(cluster: Cluster, name: str) -> None:
    assert refusals(cluster, name, "admitted") == []
