"""Follow docs/guides/vault.md with a real Vault, and check that pods can read the secrets in their annotations."""

import os
import re
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.journeys.pages import Reader, blocks
from tests.support.paths import ROOT

VAULT = shutil.which("vault")
pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(VAULT is None, reason="`vault` is not installed; conda-forge has it"),
]
PREFIX = "vault.hashicorp.com/"


@pytest.fixture
def reader(tmp_path: Path) -> Iterator[Reader]:
    """Yield a shell that administers a new Vault."""
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{free.getsockname()[1]}"
    options = ("-dev", "-dev-root-token-id=root", f"-dev-listen-address={address}", "-dev-no-store-token")
    server = subprocess.Popen(
        [str(VAULT), "server", *options], stdout=subprocess.DEVNULL, env={**os.environ, "HOME": str(tmp_path)}
    )
    administrator = Reader(tmp_path, HOME=str(tmp_path), VAULT_ADDR=f"http://{address}", VAULT_TOKEN="root")
    try:
        for _ in range(60):
            try:
                administrator.run("vault status")
                break
            except AssertionError:
                time.sleep(0.5)
        yield administrator
    finally:
        server.terminate()
        server.wait()


def list_injected_pods() -> Iterator[tuple[str, dict[str, str]]]:
    """Return the service account and annotations of each pod that Vault's injector changes."""
    for _, data in chartgen.compile(ROOT / "examples" / "vault.yaml").objects("consul", "consul"):
        template: Any = data if data["kind"] == "Pod" else (data.get("spec") or {}).get("template") or {}
        annotations = (template.get("metadata") or {}).get("annotations") or {}
        if f"{PREFIX}role" in annotations:
            yield template["spec"].get("serviceAccountName", "default"), annotations


def test_pods_can_read_their_secrets(reader: Reader) -> None:
    for block in blocks("docs/guides/vault.md"):
        # outside a cluster, Vault does not find its CA
        reader.run(block.replace("kubernetes_host=", "disable_local_ca_jwt=true kubernetes_host="))
    found = [*list_injected_pods()]
    assert len(found) > 2
    for account, annotations in found:
        role = annotations[f"{PREFIX}role"]
        assert account in reader.run(f"vault read -field=bound_service_account_names auth/kubernetes/role/{role}")
        policy = reader.run(f"vault read -field=policies auth/kubernetes/role/{role}").strip("[]\n")
        reader.run(f"vault token create -policy={policy} -field=token > token")
        for name, template in annotations.items():
            if name.startswith(f"{PREFIX}agent-inject-template-"):
                asked = re.search(r'with secret "([^"]+)"((?: "[^"]+")*)', template)
                assert asked, template
                verb = "write" if asked[2] else "read"
                reader.run(f"VAULT_TOKEN=$(cat token) vault {verb} {asked[1]}{asked[2]}")
