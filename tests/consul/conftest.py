"""The cluster that these tests share."""

from collections.abc import Iterator

import pytest

from tests.cluster import control_plane, programs
from tests.cluster.api import connect_with_kubeconfig
from tests.cluster.helm import Helm
from tests.consul import kubelet
from tests.support.consul_cluster import Cluster


@pytest.fixture(scope="session")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    if not kubelet.has_own_network():
        pytest.skip("the pods need a network of their own: run `make test-consul`")
    with control_plane.run_control_plane(programs.KUBERNETES["newest"], pods=True) as kubeconfig:
        helm = Helm(programs.HELM["4"], kubeconfig, tmp_path_factory.mktemp("helm"))
        api = connect_with_kubeconfig(kubeconfig)
        yield Cluster(api, helm)
        api.close()
