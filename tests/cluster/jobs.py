"""Run a Job's script locally with its service account's permissions, because no containers run."""

import subprocess
from pathlib import Path
from typing import Any

from tests.support.cluster import Cluster
from tests.support.image import link_programs

_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"


def start(cluster: Cluster, job: dict[str, Any], namespace: str, folder: Path) -> subprocess.Popen[str]:
    """Start the Job's first container as a process, writing its token to `folder`."""
    pod = job["spec"]["template"]["spec"]
    (container,) = pod["containers"]
    account = f"/api/v1/namespaces/{namespace}/serviceaccounts/{pod['serviceAccountName']}/token"
    request = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}}
    folder.mkdir()
    (folder / "token").write_text(cluster.api.request(account, "POST", request).data["status"]["token"])
    authority = Path(cluster.helm.environment["KUBECONFIG"]).parent / "certificates" / "apiserver.crt"
    (folder / "ca.crt").write_bytes(authority.read_bytes())
    host, _, port = cluster.api.url.removeprefix("https://").partition(":")
    environment = {
        **{each["name"]: each.get("value", namespace) for each in container["env"]},
        "KUBERNETES_SERVICE_HOST": host, "KUBERNETES_SERVICE_PORT": port, "PATH": str(link_programs(folder)), "NO_PROXY": "*",
    }  # fmt: skip
    *shell, script = container["command"]
    return subprocess.Popen(
        [*shell, script.replace(_ACCOUNT, str(folder))],
        env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
    )  # fmt: skip


def run(cluster: Cluster, job: dict[str, Any], namespace: str, folder: Path) -> str:
    """Return the Job's output, asserting success."""
    process = start(cluster, job, namespace, folder)
    printed, _ = process.communicate(timeout=120)
    assert process.returncode == 0, printed
    return printed
