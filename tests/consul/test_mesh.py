"""Run-books, upgrades and an uninstall while services of a mesh call each other.

The pods run the real injector and the real Envoy. `pods.py`, which starts them, is not a part of the project: without it, these
tests are left out.
"""

import os
import re
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.cluster import programs
from tests.consul.shell import Shell
from tests.support.paths import ROOT

PODS = ROOT.parent / "shared" / "cluster" / "pods.py"
LOGS = Path.home() / ".cache/kubernetes-on-loopback/real/logs"
VALUES = """\
server: {replicas: 3, storage: 1Gi}
connectInject: {enabled: true}
global: {gossipEncryption: {autoGenerate: true}}
"""
TLS, ACLS = "tls: {enabled: true}, ", "acls: {manageSystemACLs: true}, "
OTHERS = ("rotate-gossip", "replace-server", "recover-bootstrap-token", "rotate-server-certificate", "rotate-ca")

pytestmark = pytest.mark.skipif(not PODS.exists(), reason="there is no program here that runs the pods of a mesh")


class Mesh:
    """An installation with two services, one of which calls the other four times a second."""

    def __init__(self, folder: Path) -> None:
        self._values = folder / "values.yaml"
        self._values.write_text(VALUES)
        helm = programs.ensure_program(programs.helm(programs.HELM["4"]), "helm")
        self.shell = Shell(folder, {"helm": f'exec {helm} "$@"'}, (str(PODS), "run", "bash"))
        self._read = 0

    def add(self, settings: str) -> None:
        """Writes settings into `global`."""
        self._values.write_text(self._values.read_text().replace("global: {", f"global: {{{settings}"))

    def install(self, release: str, namespace: str, options: str = "") -> None:
        self.shell.run(f"rm -rf charts && chartgen build -f values.yaml {options}")
        self.shell.run(
            f"helm install {release} charts/consul-0.1.0.tgz --namespace {namespace} --create-namespace --wait"
        )

    def start_services(self) -> None:
        self.shell.run(f"kubectl apply --filename {Path(__file__).parent / 'mesh.yaml'}")
        self.ready()
        assert self.lost() == []

    def follow_page(self, page: str, heading: str) -> None:
        """Runs the commands below a heading of docs/."""
        section = (ROOT / "docs" / page).read_text().partition(f"# {heading}\n")[2].partition("\n#")[0]
        section = section.replace("NAMESPACE", "mesh").replace("RELEASE", "main")
        for commands in re.findall(r"^```sh\n(.*?)^```", section, re.M | re.S):
            print(self.shell.run(commands), flush=True)

    def calls(self) -> list[str]:
        """What each call since the last question came to."""
        lines = [
            line for log in sorted(LOGS.glob("default_orders-*_orders.log")) for line in log.read_text().splitlines()
        ]
        new = sorted(lines)[self._read :]
        self._read = len(lines)
        return new

    def lost(self) -> list[str]:
        """The calls since the last question that failed; there are some calls in any case."""
        time.sleep(2)
        calls = self.calls()
        assert len(calls) > 4
        print(f"{len(calls)} calls from {calls[0][:8]} to {calls[-1][:8]}", flush=True)
        return [call for call in calls if call.split()[1] != "200"]

    def restart(self, step: str = "Restart the workloads") -> None:
        """Does what a step of a run-book asks the owners of the pods to do."""
        if "Restart the workloads" in step:
            self.shell.run("kubectl rollout restart deployment/prices deployment/orders")
            self.ready()

    def ready(self) -> None:
        for name in ("prices", "orders"):
            self.shell.run(f"kubectl rollout status deployment/{name} --timeout 5m")


@contextmanager
def running(folder: Path) -> Iterator[Mesh]:
    """A new cluster, in which nothing is installed yet. There is only one at a time."""
    subprocess.run([PODS, "down"], check=True)
    subprocess.run([PODS, "up"], check=True)
    try:
        mesh = Mesh(folder)
        yield mesh
        mesh.shell.close()
    finally:
        if "CHARTGEN_KEEP_PODS" not in os.environ:
            subprocess.run([PODS, "down"], check=True)


@pytest.fixture(scope="module")
def mesh(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Mesh]:
    with running(tmp_path_factory.mktemp("mesh")) as found:
        found.install("main", "mesh")
        found.start_services()
        yield found


def test_enable_tls(mesh: Mesh) -> None:
    mesh.shell.follow("enable-tls", mesh.restart)
    assert mesh.lost() == []
    mesh.add(TLS)


def test_enable_acls(mesh: Mesh) -> None:
    mesh.shell.follow("enable-acls", mesh.restart)
    assert mesh.lost() == []
    mesh.add(ACLS)


@pytest.mark.parametrize("name", OTHERS)
def test_other_run_books(mesh: Mesh, name: str) -> None:
    mesh.shell.follow(name, mesh.restart)
    assert mesh.lost() == []


def test_uninstall_and_install_again(mesh: Mesh) -> None:
    mesh.shell.run("helm uninstall main --namespace mesh --wait")
    assert mesh.lost() == []
    mesh.install("main", "mesh")
    mesh.follow_page("guides/helm.md", "Custom resources are saved")
    assert mesh.lost() == []
    # as the page says, first what calls others
    for name in ("orders", "prices"):
        mesh.shell.run(f"kubectl rollout restart deployment/{name}")
        mesh.ready()
    assert mesh.lost() == []


def test_upgrade_to_2_1_and_back(tmp_path: Path) -> None:
    """The steps of docs/guides/consul-upgrades.md."""
    with running(tmp_path) as mesh:
        mesh.add(TLS + ACLS)
        mesh.install("consul", "consul", "--consul 2.0 --ignore known-hole")
        mesh.shell.run(f"kubectl apply --filename {Path(__file__).parent / 'routes.yaml'}")
        mesh.start_services()
        for number, partition in enumerate((3, 2, 1, 0)):
            mesh.shell.run(
                f"chartgen build -f values.yaml --set server.updatePartition={partition} --version 1.{number}.0\n"
                f"helm upgrade consul charts/consul-1.{number}.0.tgz --namespace consul --wait"
            )
            assert mesh.lost() == []
        mesh.restart()
        assert mesh.lost() == []
        mesh.follow_page("guides/consul-upgrades.md", "Roll back to 2.0")
        assert mesh.lost() == []
        mesh.restart()
        assert mesh.lost() == []
        assert "db" in mesh.shell.run("kubectl get tcproutes.v1alpha2.gateway.networking.k8s.io --output name")
