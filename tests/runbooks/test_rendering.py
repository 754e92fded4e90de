"""Rendering runbooks. tests/consul/test_runbooks.py runs their commands."""

import re
import subprocess

import pytest

from chartgen import runbooks
from tests.support.commands import run_chartgen
from tests.support.paths import ROOT
from tests.support.shellcheck import SHELLCHECK

SECURE = (
    "--set",
    "global.tls.enabled=true,global.acls.manageSystemACLs=true,global.gossipEncryption.autoGenerate=true",
)


@pytest.mark.slow
@pytest.mark.parametrize("name", runbooks.list_runbook_names())
def test_runbook_commands_pass_shellcheck(name):
    values = ("--set", "client.enabled=true") if name.startswith("enable-") else SECURE
    done = run_chartgen("runbook", name, *values, "--set", "server.replicas=3", "--format", "markdown")
    assert done.returncode == 0, done.stderr
    commands = "\n".join(re.findall(r"^```sh\n(.*?)^```", done.stdout, re.M | re.S))
    assert commands
    checked = subprocess.run(
        [SHELLCHECK, "--shell=bash", "--severity=warning", "-"],
        input=commands,
        text=True,
        capture_output=True,
        check=False,
    )
    assert checked.returncode == 0, checked.stdout


def test_runbook_renders_with_invalid_values():
    done = run_chartgen("runbook", "rotate-ca", *SECURE, "--set", "server.replicas=3,server.nope=1", "--consul", "2.0")
    assert done.returncode == 0, done.stderr
    assert "warning[known-hole]" in done.stderr and "warning[unknown-key]" in done.stderr
    assert "--lenient --consul 2.0" in done.stdout
    assert run_chartgen("runbook", "rotate-ca", "--set", "consul.server.replicas=3").returncode == 1


def test_every_runbook_is_documented():
    text = (ROOT / "docs" / "guides" / "runbooks.md").read_text(encoding="utf-8")
    assert [name for name in runbooks.list_runbook_names() if f"| `{name}` |" not in text] == []


def test_runbook_uses_the_values_of_a_build_file(tmp_path):
    (tmp_path / "chartgen.yaml").write_text(
        "charts:\n- name: east\n  values: [base.yaml]\n  set: {global.datacenter: east}\n  mirror: mirror.example.com\n"
    )
    (tmp_path / "base.yaml").write_text("server: {replicas: 3}\n")
    done = run_chartgen("runbook", "resize-storage", "--chart", "east", cwd=tmp_path)
    options = """-f base.yaml --set-json 'global.datacenter="east"' --mirror mirror.example.com"""
    assert f"chartgen build {options} --consul CONSUL_VERSION --set server.storage=" in done.stdout
