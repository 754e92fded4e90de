"""Documented workflows that end in a cluster, run with a real API server and the real Helm."""

from pathlib import Path

import pytest

from tests.cluster import programs
from tests.cluster.conftest import cluster, clusters
from tests.cluster.inventory import list_objects, wipe
from tests.journeys.pages import Reader, blocks
from tests.support.cluster import Cluster
from tests.support.official_release import SECURE_VALUES, prepare_release
from tests.support.release_state import wait_until_settled
from tools.official.charts import NAMESPACE, get_default_images

__all__ = ["cluster", "clusters"]

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not programs.are_built(), reason="`make test-cluster` builds what this needs"),
]


def reader_of(cluster: Cluster, folder: Path) -> Reader:
    return Reader(
        folder,
        {"helm": cluster.helm.program, "kubectl": programs.ensure_program(programs.kubectl(), "kubectl")},
        **cluster.helm.environment,
    )


def test_the_readme(cluster: Cluster, tmp_path: Path) -> None:
    reader, before = reader_of(cluster, tmp_path), list_objects(cluster.api, NAMESPACE)
    try:
        (build,) = (block for block in blocks("README.md") if "helm install" in block)
        reader.run(build)
        assert cluster.helm.status("consul", NAMESPACE)["info"]["status"] == "deployed"
    finally:
        wipe(cluster.api, NAMESPACE, before)


def test_coming_from_the_official_chart(cluster: Cluster, tmp_path: Path) -> None:
    official = prepare_release("2.0", SECURE_VALUES)
    reader, before = reader_of(cluster, tmp_path), list_objects(cluster.api, NAMESPACE)
    images = ",".join(f"global.{key}={image}" for key, image in get_default_images(official.chart.defaults).items())
    try:
        running = official.install(cluster.helm, tmp_path)
        then = wait_until_settled(cluster.api, running, NAMESPACE)
        for block in blocks("docs/getting-started/adopt-a-release.md"):
            # the page says to add the Consul version and the running images
            reader.run(block.replace("chartgen build", f"chartgen build --consul 2.0 --set {images}"))
        assert wait_until_settled(cluster.api, running, NAMESPACE).pods == then.pods
    finally:
        wipe(cluster.api, NAMESPACE, before)
