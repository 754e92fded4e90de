"""The API server and chartgen agree on which patched objects are valid."""

import pytest

import chartgen
from chartgen.transforms import patching
from tests.cluster.api import Rejection
from tests.support.cluster import Cluster
from tests.support.patches import REFUSED, make_patch_file, read_patches


def list_rejections(cluster: Cluster, name: str, way: str) -> list[Rejection]:
    """Return the server's rejections of the patched objects, bypassing chartgen's validation."""
    chart = chartgen.compile({})
    patched = patching.apply_patches(chart.documents, (read_patches(make_patch_file(name, way)),))
    assert not patched.findings
    objects = chart._replace(documents=patched.documents).objects("consul", "default")
    return [*cluster.asker.refusals((data for _, data in objects), "default")]


@pytest.mark.parametrize("name", REFUSED)
def test_invalid_patched_object_is_rejected(cluster: Cluster, name: str) -> None:
    assert list_rejections(cluster, name, "refused")


@pytest.mark.parametrize("name", REFUSED)
def test_valid_patched_object_is_admitted(cluster: Cluster, name: str) -> None:
    assert list_rejections(cluster, name, "admitted") == []
