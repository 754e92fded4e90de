"""Simulate the chart's Jobs, whose program cannot be built here: create keys, certificates and tokens."""

import base64
import json
import re
import ssl
import subprocess
import tempfile
import time
import urllib.request
from contextlib import suppress
from pathlib import Path
from typing import Any

from tests.cluster import programs
from tests.cluster.api import MERGE, Api

# the servers' certificates do not cover the addresses used here
_TLS = ssl._create_unverified_context()
_AGENT_RULES = 'node_prefix "" { policy = "write" } service_prefix "" { policy = "read" }'


def run(pod: dict[str, Any], container: dict[str, Any], api: Api) -> None:
    """Create what a Job's container would create. Ignore other containers."""
    found = re.search(r"consul-k8s-control-plane ([a-z-]+)", " ".join(container.get("command", [])))
    if found is None or found[1] not in _JOBS:
        return
    prefix = pod["metadata"]["labels"]["job-name"].removesuffix(f"-{found[1]}")
    release = Release(api, pod["metadata"]["namespace"], prefix)
    while True:
        # like the real program, retry while servers restart
        with suppress(OSError, IndexError):
            _JOBS[found[1]](release)
            return
        time.sleep(0.5)


class Release:
    """The Secrets and servers of a release whose object names start with `prefix`."""

    def __init__(self, api: Api, namespace: str, prefix: str) -> None:
        self._api, self._namespace, self._prefix = api, namespace, prefix
        self._secrets = f"/api/v1/namespaces/{namespace}/secrets"

    def secret(self, ending: str) -> dict[str, bytes]:
        found = self._api.get(f"{self._secrets}/{self._prefix}-{ending}")
        return {key: base64.b64decode(text) for key, text in found.get("data", {}).items()}

    def store(self, ending: str, entries: dict[str, str]) -> None:
        name = f"{self._prefix}-{ending}"
        body = {"metadata": {"name": name}, "stringData": entries}
        if not self._api.request(f"{self._secrets}/{name}", "PATCH", body, MERGE).fine:
            assert self._api.request(self._secrets, "POST", body).fine

    def servers(self) -> list[str]:
        """Return the API addresses of the servers."""
        pods = f"/api/v1/namespaces/{self._namespace}/pods?labelSelector=component%3Dserver"
        port = "https://{}:8501" if self.secret("server-cert") else "http://{}:8500"
        addresses = [pod["status"].get("podIP") for pod in self._api.listed(pods)]
        return [port.format(address) for address in addresses if address]


def gossip_encryption_autogenerate(release: Release) -> None:
    if not release.secret("gossip-encryption-key"):
        release.store("gossip-encryption-key", {"key": _run_consul(Path(), "keygen").strip()})


def tls_init(release: Release) -> None:
    """Create a CA if there is none, and a new server certificate signed by it."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        authority, key = folder / "consul-agent-ca.pem", folder / "consul-agent-ca-key.pem"
        if release.secret("ca-cert"):
            authority.write_bytes(release.secret("ca-cert")["tls.crt"])
            key.write_bytes(release.secret("ca-key")["tls.key"])
        else:
            _run_consul(folder, "tls", "ca", "create")
            release.store("ca-cert", {"tls.crt": authority.read_text()})
            release.store("ca-key", {"tls.key": key.read_text()})
        _run_consul(folder, "tls", "cert", "create", "-server", "-days=730")
        made = folder / "dc1-server-consul-0.pem", folder / "dc1-server-consul-0-key.pem"
        release.store("server-cert", {"tls.crt": made[0].read_text(), "tls.key": made[1].read_text()})


def server_acl_init(release: Release) -> None:
    """Create the bootstrap token if there is none, and a token for each server."""
    first = release.servers()[0]
    if not release.secret("bootstrap-acl-token"):
        release.store("bootstrap-acl-token", {"token": _request(first, "acl/bootstrap", {})["SecretID"]})
    token = release.secret("bootstrap-acl-token")["token"].decode()
    if not any(policy["Name"] == "agents" for policy in _request(first, "acl/policies", None, token)):
        _request(first, "acl/policy", {"Name": "agents", "Rules": _AGENT_RULES}, token)
    for server in release.servers():
        agent = _request(first, "acl/token", {"Policies": [{"Name": "agents"}]}, token)
        _request(server, "agent/token/agent", {"Token": agent["SecretID"]}, token)


_JOBS = {
    "gossip-encryption-autogenerate": gossip_encryption_autogenerate,
    "tls-init": tls_init,
    "server-acl-init": server_acl_init,
}


def _run_consul(folder: Path, *words: str) -> str:
    program = programs.ensure_program(programs.consul(), "consul")
    return subprocess.run([program, *words], cwd=folder, check=True, capture_output=True, text=True).stdout


def _request(server: str, question: str, body: Any, token: str = "") -> Any:
    """Send a request to a server; write `body` if given."""
    request = urllib.request.Request(
        f"{server}/v1/{question}", None if body is None else json.dumps(body).encode(),
        {"X-Consul-Token": token}, method="GET" if body is None else "PUT",
    )  # fmt: skip
    with urllib.request.urlopen(request, timeout=10, context=_TLS) as answer:
        text = answer.read()
        return json.loads(text) if text else None
