"""The end-to-end suite touches only the cluster that it is given, and leaves it as it was."""

import json
import os
import shutil
from pathlib import Path

import pytest

from tests.e2e.cluster import ClusterError, DisposableCluster
from tests.e2e.mesh import open_mesh
from tests.support.cluster import Cluster

pytestmark = pytest.mark.skipif(not shutil.which("kubectl"), reason="kubectl is not on the PATH")


@pytest.fixture
def disposable(empty_cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> DisposableCluster:
    """The test control plane, from a kubeconfig whose current context has no cluster."""
    config = json.loads(Path(empty_cluster.helm.environment["KUBECONFIG"]).read_text())
    config["contexts"].append({"name": "production", "context": {"cluster": "missing", "user": "admin"}})
    (tmp_path / "original").write_text(json.dumps({**config, "current-context": "production"}))
    for name, value in {**empty_cluster.helm.environment, "KUBECONFIG": str(tmp_path / "original")}.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("HELM_KUBECONTEXT", "production")
    monkeypatch.setenv("PATH", str(empty_cluster.helm.program.parent), prepend=os.pathsep)
    return DisposableCluster("loopback", tmp_path)


def test_mesh_is_installed_and_removed(disposable: DisposableCluster, tmp_path: Path) -> None:
    with open_mesh(disposable, tmp_path) as mesh:
        # the services come first: no injector runs here, so its webhook would block their pods
        mesh.start_services()
        mesh.restart_services()
        mesh.install("main", "mesh")
        assert "namespace/mesh" in disposable.list_namespaces_and_crds()
    assert disposable.list_namespaces_and_crds() == []


def test_cluster_in_use_is_left_alone(disposable: DisposableCluster) -> None:
    with disposable.reserve():
        with pytest.raises(ClusterError, match="the cluster is in use"), disposable.reserve():
            pytest.fail("reserved twice")
        assert disposable.list_namespaces_and_crds() == ["namespace/chartgen-e2e"]


@pytest.mark.usefixtures("disposable")
@pytest.mark.parametrize("context", ["", "unknown"])
def test_current_context_is_no_fallback(context: str, tmp_path: Path) -> None:
    with pytest.raises(ClusterError, match="context"):
        DisposableCluster(context, tmp_path)
