"""No call between mesh services fails during a runbook, an upgrade, a rollback or an uninstall."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.e2e.cluster import DisposableCluster
from tests.e2e.mesh import HERE, Mesh, open_mesh

TLS, ACLS = "tls: {enabled: true}", "acls: {manageSystemACLs: true}"
MAINTENANCE_RUNBOOKS = (
    "rotate-gossip",
    "replace-server",
    "recover-bootstrap-token",
    "rotate-server-certificate",
    "rotate-ca",
)


class TestOneRelease:
    """These tests share a release, and each starts from the state that the previous test leaves."""

    @pytest.fixture(scope="class")
    @staticmethod
    def mesh(cluster: DisposableCluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Mesh]:
        with open_mesh(cluster, tmp_path_factory.mktemp("mesh")) as mesh:
            mesh.install("main", "mesh")
            mesh.start_services()
            yield mesh

    def test_services_reach_each_other(self, mesh: Mesh) -> None:
        assert mesh.take_failed_calls() == []

    @pytest.mark.parametrize(("runbook", "values"), [("enable-tls", TLS), ("enable-acls", ACLS)], ids=["tls", "acls"])
    def test_enabling_security_drops_no_calls(self, mesh: Mesh, runbook: str, values: str) -> None:
        mesh.follow_runbook(runbook)
        mesh.add_global_values(values)
        assert mesh.take_failed_calls() == []

    @pytest.mark.parametrize("runbook", MAINTENANCE_RUNBOOKS)
    def test_maintenance_drops_no_calls(self, mesh: Mesh, runbook: str) -> None:
        mesh.follow_runbook(runbook)
        assert mesh.take_failed_calls() == []

    def test_reinstall_drops_no_calls(self, mesh: Mesh) -> None:
        mesh.shell.run("helm uninstall main --namespace mesh --wait")
        assert mesh.take_failed_calls() == []
        mesh.install("main", "mesh")
        mesh.follow_page("guides/helm.md", "Custom resources are saved")
        assert mesh.take_failed_calls() == []
        # the guide says to restart callers first
        mesh.restart_services("orders")
        mesh.restart_services("prices")
        assert mesh.take_failed_calls() == []


def test_upgrade_to_2_1_and_rollback_drop_no_calls(cluster: DisposableCluster, tmp_path: Path) -> None:
    """Follow docs/guides/consul-upgrades.md."""
    with open_mesh(cluster, tmp_path) as mesh:
        mesh.add_global_values(f"{TLS}, {ACLS}")
        mesh.install("consul", "consul", "--consul 2.0 --ignore known-hole")
        mesh.shell.run(f"kubectl apply --filename '{HERE / 'routes.yaml'}'")
        mesh.start_services()
        assert mesh.take_failed_calls() == []
        for minor, partition in enumerate((3, 2, 1, 0)):
            mesh.shell.run(
                f"chartgen build -f values.yaml --set server.updatePartition={partition} --version 1.{minor}.0\n"
                f"helm upgrade consul charts/consul-1.{minor}.0.tgz --namespace consul --wait --timeout 10m"
            )
            assert mesh.take_failed_calls() == []
        mesh.restart_services()
        assert mesh.take_failed_calls() == []
        mesh.follow_page("guides/consul-upgrades.md", "Roll back to 2.0")
        assert mesh.take_failed_calls() == []
        mesh.restart_services()
        assert mesh.take_failed_calls() == []
        assert "db" in mesh.shell.run("kubectl get tcproutes.v1alpha2.gateway.networking.k8s.io --output name")
