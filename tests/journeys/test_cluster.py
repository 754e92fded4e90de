"""The ways of use that end in a cluster: with a real API server and the real Helm, once `make test-cluster` has built them."""

import json
from pathlib import Path

import pytest

from tests.cluster import programs
from tests.cluster.conftest import cluster, clusters
from tests.cluster.inventory import list_objects, wipe
from tests.journeys.pages import Reader, blocks
from tests.support.cluster import Cluster
from tests.support.official_objects import OBSERVED, load_official_cases, write_static_chart
from tests.support.release_state import wait_until_settled

__all__ = ["cluster", "clusters"]
NAMESPACE = "consul"
OFFICIAL = "scenario/secure-all@consul-ns"

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not programs.are_built(), reason="`make test-cluster` builds what this needs"),
]


def reader_of(cluster: Cluster, folder: Path) -> Reader:
    return Reader(folder, {"helm": cluster.helm.program}, **cluster.helm.environment)


def test_the_readme(cluster: Cluster, tmp_path: Path) -> None:
    reader, before = reader_of(cluster, tmp_path), list_objects(cluster.api, NAMESPACE)
    try:
        reader.run(blocks("README.md")[0], leave_out="uv ")
        assert cluster.helm.status("consul", NAMESPACE)["info"]["status"] == "deployed"
    finally:
        wipe(cluster.api, NAMESPACE, before)


@pytest.mark.skipif(not OBSERVED.is_dir(), reason="the observed objects are not beside the project")
def test_coming_from_the_official_chart(cluster: Cluster, tmp_path: Path) -> None:
    told, objects = load_official_cases([OFFICIAL])[OFFICIAL]
    reader, before = reader_of(cluster, tmp_path), list_objects(cluster.api, NAMESPACE)
    reader.write("official.yaml", json.dumps(told["values"]))
    chart = write_static_chart(objects, tmp_path / "official")
    names = {"image": "consul", "imageK8S": "consul-k8s-control-plane", "imageConsulDataplane": "consul-dataplane"}
    images = ",".join(f"global.{key}=hashicorp/{name}:2.0.3" for key, name in names.items())
    running = [data for data in objects if "helm.sh/hook" not in (data["metadata"].get("annotations") or {})]
    try:
        reader.run(f"helm install consul {chart} --namespace consul --create-namespace -f official.yaml")
        then = wait_until_settled(cluster.api, running, NAMESPACE)
        for block in blocks("docs/getting-started/adopt-a-release.md"):
            # the page says to add the release of Consul, and the images that run
            reader.run(block.replace("chartgen build", f"chartgen build --consul 2.0 --set {images}"))
        assert wait_until_settled(cluster.api, running, NAMESPACE).pods == then.pods
    finally:
        wipe(cluster.api, NAMESPACE, before)
