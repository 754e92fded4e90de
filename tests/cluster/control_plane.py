"""A Kubernetes control plane on loopback: etcd, the API server, the controllers, the scheduler and simulated nodes.

A supervisor process (`serve`) owns the programs and stops them on a signal or when its standard input closes, so no
test run leaves processes behind. Ports are chosen dynamically, so several control planes can run side by side.
"""

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

import yaml12

from tests.cluster import programs
from tests.cluster.api import Api, connect_with_kubeconfig
from tests.cluster.infrastructure import set_infrastructure
from tests.cluster.simulation import Simulation
from tests.consul import kubelet

HERE = Path(__file__).parent
# Each user's token is its name. `auditor` is an administrator whose requests are in the audit log. `visitor` is logged
# too, and has only the permissions that a test grants.
_USERS = {"admin": "system:masters", "auditor": "system:masters", "visitor": "visitors"}
_AUDIT_POLICY = {
    "apiVersion": "audit.k8s.io/v1",
    "kind": "Policy",
    "omitStages": ["RequestReceived"],
    "rules": [{"level": "Metadata", "users": ["auditor", "visitor"]}],
}
# startup timeout in seconds
PATIENCE = 120


@contextmanager
def run_control_plane(version: str, *, pods: bool = False) -> Iterator[Path]:
    """Run a control plane and yield the path of its kubeconfig. Raise RuntimeError on failure.

    With `pods`, Consul server pods really run (`tests.consul.kubelet`).
    """
    with ExitStack() as stack:
        folder = Path(tempfile.mkdtemp(prefix="chartgen-cluster-"))
        stack.callback(shutil.rmtree, folder, ignore_errors=True)
        process = start(version, folder, pods=pods)
        stack.callback(_stop, process)
        yield wait_for(process, folder)


def start(version: str, folder: Path, *, detached: bool = False, pods: bool = False) -> subprocess.Popen[bytes]:
    """Start `serve` in a new session. If `detached`, it outlives this process."""
    # build here, where the progress is visible
    for module in (programs.kubernetes(version), programs.kubernetes(programs.ETCD_OF)):
        programs.build(module)
    command = [sys.executable, "-m", "tests.cluster", "serve", version, str(folder)]
    command += ["--detached"] * detached + ["--pods"] * pods
    with (folder / "serve.log").open("wb") as log:
        return subprocess.Popen(
            command, cwd=HERE.parent.parent, stdin=subprocess.PIPE, stdout=log, stderr=log, start_new_session=True
        )


def wait_for(process: subprocess.Popen[bytes], folder: Path) -> Path:
    """Wait for the server and return its kubeconfig. Raise RuntimeError with the log if it exits."""
    ready = folder / "ready"
    for _ in range(PATIENCE * 10):
        if ready.exists():
            return folder / "kubeconfig"
        if process.poll() is not None:
            break
        time.sleep(0.1)
    raise RuntimeError(f"the control plane did not come up:\n{(folder / 'serve.log').read_text()[-3000:]}")


def get_kubeconfig(admin_kubeconfig: Path, user: str) -> Path:
    """Return the kubeconfig of `auditor` or `visitor`, whose requests are in the audit log."""
    return admin_kubeconfig.with_name(f"kubeconfig-{user}")


def read_audit_log(admin_kubeconfig: Path) -> list[dict[str, Any]]:
    """Return the audit events of `auditor` and `visitor`, oldest first."""
    log = admin_kubeconfig.with_name("audit.log")
    return [json.loads(line) for line in log.read_text("utf-8").splitlines()] if log.exists() else []


def _stop(process: subprocess.Popen[bytes]) -> None:
    if process.stdin:
        process.stdin.close()
    process.wait(timeout=60)


# ---------------------------------------------------------------- the process that owns the others


def serve(version: str, folder: Path, *, detached: bool, pods: bool = False) -> None:
    """Run a control plane in `folder` until a signal arrives or, unless `detached`, standard input closes."""
    over = threading.Event()
    for sign in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
        signal.signal(sign, lambda *_: over.set())
    if not detached:
        threading.Thread(target=_wait_for_end_of_input, args=(over,), daemon=True).start()
    children: list[subprocess.Popen[bytes]] = []
    try:
        if pods:
            kubelet.make_network()
        _start_all(version, folder, children, over, kubelet.HOST if pods else "127.0.0.1")
        api = connect_with_kubeconfig(folder / "kubeconfig")
        simulation = Simulation(api, runs_pods=not pods)
        runner = kubelet.Kubelet(api, folder) if pods else None
        if not over.is_set():
            (folder / "ready").touch()
        next_touch = 0.0
        while not over.is_set() and all(one.poll() is None for one in children):
            simulation.changed.clear()
            with suppress(OSError):
                simulation.reconcile()
                if runner:
                    runner.once()
                if time.monotonic() > next_touch:
                    simulation.touch_terminating_crds()
                    next_touch = time.monotonic() + 2
            # handle a burst of changes at once
            over.wait(0.2 if runner else 0.02)
            simulation.changed.wait(0 if runner else 0.2)
        for one in children:
            if not over.is_set() and one.poll() is not None:
                raise RuntimeError(f"{one.args!r} ended with exit code {one.returncode}")
    finally:
        for one in reversed(children):
            one.terminate()
        for one in reversed(children):
            try:
                one.wait(timeout=5)
            except subprocess.TimeoutExpired:
                one.kill()
                one.wait()


def _wait_for_end_of_input(over: threading.Event) -> None:
    sys.stdin.read()
    over.set()


def _start_all(
    version: str, folder: Path, children: list[subprocess.Popen[bytes]], over: threading.Event, address: str
) -> None:
    """Start the programs. The API server listens on `address`."""
    plane = programs.kubernetes(version)
    server, client, peer, controllers = _find_free_ports(4)
    for command in (
        ["openssl", "genrsa", "-out", "accounts.key", "2048"],
        ["openssl", "rsa", "-in", "accounts.key", "-pubout", "-out", "accounts.pub"],
    ):
        subprocess.run(command, cwd=folder, check=True, capture_output=True)
    (folder / "tokens.csv").write_text("".join(f"{user},{user},{user},{group}\n" for user, group in _USERS.items()))
    (folder / "audit-policy.json").write_text(json.dumps(_AUDIT_POLICY))
    config = folder / "kubeconfig"
    url = f"https://{address}:{server}"
    for user in _USERS:
        path = config if user == "admin" else get_kubeconfig(config, user)
        path.write_text(json.dumps(_make_kubeconfig(url, user)))

    # garbage collection would take much of the CPU time
    env = {"GOGC": "200", **os.environ}
    # No pod serves webhooks, and their Service IPs may be real hosts. A proxy that refuses all connections keeps the
    # API server's calls on this machine.
    env |= {"HTTPS_PROXY": "http://127.0.0.1:0", "NO_PROXY": address}

    def run(program: Path, *options: str) -> None:
        with (folder / f"{program.name}.log").open("wb") as log:
            started = subprocess.Popen(
                [str(program), *options], cwd=folder, env=env, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        children.append(started)

    store = f"http://127.0.0.1:{client}"
    between = f"http://127.0.0.1:{peer}"
    run(
        programs.ensure_program(programs.kubernetes(programs.ETCD_OF), "etcd"),
        "--data-dir=etcd",
        f"--listen-client-urls={store}",
        f"--advertise-client-urls={store}",
        f"--listen-peer-urls={between}",
        f"--initial-advertise-peer-urls={between}",
        f"--initial-cluster=default={between}",
        # the data is disposable
        "--unsafe-no-fsync",
    )
    run(
        programs.ensure_program(plane, "kube-apiserver"),
        f"--etcd-servers={store}",
        f"--bind-address={address}",
        f"--advertise-address={address}",
        f"--secure-port={server}",
        "--cert-dir=certificates",
        "--endpoint-reconciler-type=none",
        # wide, because Service IPs in values come from the range of the user's cluster
        "--service-cluster-ip-range=10.0.0.0/8,fd00:10:96::/112",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--service-account-key-file=accounts.pub",
        "--service-account-signing-key-file=accounts.key",
        f"--token-auth-file={folder / 'tokens.csv'}",
        "--authorization-mode=RBAC",
        "--allow-privileged=true",
        "--audit-policy-file=audit-policy.json",
        "--audit-log-path=audit.log",
        # No kubelet mounts tokens, and hooks create accounts and pods at the same moment. No controller would remove
        # the taint of a new node.
        "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition",
    )
    api = Api(url, "admin")
    for _ in range(PATIENCE * 5):
        if over.is_set() or api.ready():
            break
        if failed := next((one for one in children if one.poll() is not None), None):
            log = folder / f"{Path(failed.args[0]).name}.log"  # type: ignore[index,arg-type]
            raise RuntimeError(f"{log.name}:\n{log.read_text(errors='replace')[-2000:]}")
        over.wait(0.2)
    if over.is_set():
        return
    run(
        programs.ensure_program(plane, "kube-controller-manager"),
        f"--kubeconfig={config}",
        f"--authentication-kubeconfig={config}",
        f"--authorization-kubeconfig={config}",
        "--service-account-private-key-file=accounts.key",
        "--bind-address=127.0.0.1",
        f"--secure-port={controllers}",
        "--cert-dir=controllers",
        "--leader-elect=false",
        "--kube-api-qps=500",
        "--kube-api-burst=1000",
        # nodes without heartbeats would be marked as lost
        "--controllers=*,-node-lifecycle-controller",
    )
    run(
        programs.ensure_program(plane, "kube-scheduler"),
        f"--kubeconfig={config}",
        "--secure-port=0",
        "--leader-elect=false",
        "--kube-api-qps=500",
        "--kube-api-burst=1000",
    )
    _create_base_objects(api)


def _make_kubeconfig(url: str, user: str) -> dict[str, Any]:
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "loopback",
        "clusters": [{"name": "loopback", "cluster": {"server": url, "insecure-skip-tls-verify": True}}],
        "users": [{"name": user, "user": {"token": user}}],
        "contexts": [{"name": "loopback", "context": {"cluster": "loopback", "user": user}}],
    }


def _find_free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        found = []
        for _ in range(count):
            one = stack.enter_context(socket.socket())
            one.bind(("127.0.0.1", 0))
            found.append(one.getsockname()[1])
        return found


def _create_base_objects(api: Api) -> None:
    """Create the default nodes and StorageClass, and third-party CRDs."""
    set_infrastructure(api)
    for file in (HERE / "foreign.yaml", programs.fetch_pod_monitor_crd()):
        definitions: Any = yaml12.parse_yaml(file.read_text("utf-8"), multi=True)
        for one in definitions:
            api.apply(one)


def is_alive(pid: int) -> bool:
    """Return whether a process with this ID exists."""
    with suppress(ProcessLookupError):
        os.kill(pid, 0)
        return True
    return False
