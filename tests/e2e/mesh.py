"""A Consul installation with two mesh services, one of which calls the other four times a second."""

import re
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from tests.consul.shell import Shell
from tests.e2e.cluster import DisposableCluster
from tests.e2e.traffic import CallLog
from tests.support.paths import ROOT

HERE = Path(__file__).parent
# without anti-affinity, three servers fit on a single node
_VALUES = """\
server: {replicas: 3, storage: 1Gi, affinity: null}
connectInject: {enabled: true}
global: {gossipEncryption: {autoGenerate: true}}
"""
_SERVICES = ("orders", "prices")


class Mesh:
    """A working directory with values.yaml, a shell that reaches the cluster, and the log of the mesh's calls."""

    def __init__(self, directory: Path, shell: Shell, call_log: CallLog) -> None:
        self._values = directory / "values.yaml"
        self._values.write_text(_VALUES)
        self.shell = shell
        self._call_log = call_log

    def add_global_values(self, entry: str) -> None:
        """Add an entry such as `tls: {enabled: true}` to `global` in values.yaml."""
        self._values.write_text(self._values.read_text().replace("global: {", f"global: {{{entry}, "))

    def install(self, release: str, namespace: str, build_flags: str = "") -> None:
        self.shell.run(f"rm -rf charts\nchartgen build -f values.yaml {build_flags}")
        self.shell.run(
            f"helm install {release} charts/consul-0.1.0.tgz --namespace {namespace} --create-namespace "
            "--wait --timeout 10m"
        )

    def start_services(self) -> None:
        self.shell.run(f"kubectl apply --filename '{HERE / 'mesh.yaml'}'")
        self._wait_for_rollouts(*_SERVICES)

    def restart_services(self, *names: str) -> None:
        """Restart the named services, or both, and wait until they are ready."""
        names = names or _SERVICES
        self.shell.run(f"kubectl rollout restart deployment {' '.join(names)}")
        self._wait_for_rollouts(*names)

    def _wait_for_rollouts(self, *names: str) -> None:
        for name in names:
            self.shell.run(f"kubectl rollout status deployment/{name} --timeout 5m")

    def follow_runbook(self, name: str) -> None:
        """Run a runbook's commands, and restart the services where it says so."""

        def restart_if_asked(step: str) -> None:
            if "Restart the workloads" in step:
                self.restart_services()

        self.shell.follow(name, restart_if_asked)

    def follow_page(self, page: str, heading: str) -> None:
        """Run the commands under a heading of a page in docs/."""
        section = (ROOT / "docs" / page).read_text().partition(f"# {heading}\n")[2].partition("\n#")[0]
        section = section.replace("NAMESPACE", "mesh").replace("RELEASE", "main")
        blocks = re.findall(r"^```sh\n(.*?)^```", section, re.M | re.S)
        assert blocks, f"docs/{page} has no commands under {heading}"
        for commands in blocks:
            # `set -e` ignores a failure inside an && list
            print(self.shell.run(f"{commands}\ntest $? = 0"), flush=True)

    def take_failed_calls(self) -> list[str]:
        """Return the calls that failed since the last check. Fail unless new calls keep arriving."""
        calls = self._call_log.take_calls()
        expected_count, deadline = len(calls) + 5, time.monotonic() + 60
        while len(calls) < expected_count:
            assert time.monotonic() < deadline, "the orders service logs no calls"
            time.sleep(1)
            calls += self._call_log.take_calls()
        return [call for call in calls if call.split()[1:2] != ["200"]]


@contextmanager
def open_mesh(cluster: DisposableCluster, directory: Path) -> Iterator[Mesh]:
    """Reserve the cluster for one mesh. Nothing is installed yet."""
    shell = Shell(directory, {}, cluster.environment)
    with closing(shell), cluster.reserve(), CallLog(cluster) as call_log:
        yield Mesh(directory, shell, call_log)
