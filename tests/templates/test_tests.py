"""The script of the `helm test` pod that checks the servers, with a stand-in for curl."""

import subprocess
from pathlib import Path

import pytest

import chartgen
from tests.support.image import link_programs

HOSTS = ["consul.example.com", "2001:db8::1", 'exec=discover label="a, b"']
CURL = """#!/bin/sh
case "$*" in
  */leader) echo "$LEADER_RESPONSE" ;;
  */peers) echo "$PEERS_RESPONSE" ;;
esac
"""


def run_script(directory: Path, leader: str, peers: str) -> subprocess.CompletedProcess[str]:
    values = {"server": {"enabled": False}, "externalServers": {"enabled": True, "hosts": HOSTS}}
    objects = chartgen.compile(values, strict=False).objects()
    [pod] = [data for _, data in objects if data["metadata"]["name"].endswith("-test-servers")]
    [container] = pod["spec"]["containers"]
    programs = link_programs(directory)
    (programs / "curl").unlink(missing_ok=True)
    (programs / "curl").write_text(CURL)
    (programs / "curl").chmod(0o755)
    environment = {variable["name"]: variable.get("value", "") for variable in container["env"]}
    environment |= {"PATH": str(programs), "LEADER_RESPONSE": leader, "PEERS_RESPONSE": peers}
    return subprocess.run(container["command"], env=environment, capture_output=True, text=True, check=False)


def test_each_external_host_is_checked(tmp_path: Path) -> None:
    result = run_script(tmp_path, '"192.0.2.1:8300"', '["192.0.2.1:8300","[2001:db8::1]:8300"]')
    assert (result.returncode, result.stderr) == (0, "")
    hosts = [line.partition(": the leader")[0] for line in result.stdout.splitlines()]
    assert hosts == ["consul.example.com", "[2001:db8::1]"]


@pytest.mark.parametrize(
    ("leader", "peers"), [('""', '["a:8300","b:8300"]'), ('"a:8300"', '["a:8300"]'), ('"a:8300"', "[]")]
)
def test_missing_leader_or_server_fails(tmp_path: Path, leader: str, peers: str) -> None:
    result = run_script(tmp_path, leader, peers)
    assert (result.returncode, result.stderr) == (1, "Failed: there must be a leader and at least 2 servers\n")
