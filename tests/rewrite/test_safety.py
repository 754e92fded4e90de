"""`fix` leaves the edits that would harm a running release."""

from pathlib import Path

import pytest

from chartgen.compiler import pipeline
from chartgen.rewrite.safety import ReleaseContext, find_upgrade_risk
from tests.support.commands import run_chartgen

HARMLESS = "syncCatalog:\n  logLeve: debug\n"


def fix(directory: Path, text: str, *options: str) -> tuple[str, str]:
    """Run `fix` on values.yaml; return the new text and the messages."""
    (directory / "values.yaml").write_text(text)
    result = run_chartgen("fix", *options, "values.yaml", cwd=directory)
    return (directory / "values.yaml").read_text(), result.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    "unsafe",
    [
        "fullnameoverride: mesh\n",
        "connectInject:\n  enable: false\n",
        "global:\n  datacentre: eu1\n",
        "server:\n  storageclass: fast\n",
        "global:\n  tls:\n    enable: true\n",
    ],
)
def test_only_harmless_fixes_are_applied(unsafe: str, tmp_path: Path) -> None:
    text, messages = fix(tmp_path, unsafe + HARMLESS, "--from", "2.0.3")
    assert text == unsafe + "syncCatalog:\n  logLevel: debug\n"
    assert "note[unsafe-fix]" in messages
    assert "--unsafe-fixes" in messages


def test_flag_applies_unsafe_fixes(tmp_path: Path) -> None:
    assert fix(tmp_path, "fullnameoverride: mesh\n", "--unsafe-fixes")[0] == "fullnameOverride: mesh\n"


def test_subchart_values_are_protected(tmp_path: Path) -> None:
    before = "consul:\n  fullnameoverride: mesh\n  server:\n    replicas: 3\n  connectInject:\n    enabled: true\n"
    text, messages = fix(tmp_path, before)
    assert text == before
    assert "note[unsafe-fix]" in messages


@pytest.mark.parametrize(("version", "is_fixed"), [("0.49.8", False), ("2.0.3", True)])
def test_default_of_the_deployed_chart_counts(version: str, is_fixed: bool, tmp_path: Path) -> None:
    assert ("replicas" in fix(tmp_path, "server:\n  replica: 1\n", "--from", version)[0]) == is_fixed


@pytest.mark.parametrize("known_from", ["build file", "directory"])
def test_lower_layer_counts(known_from: str, tmp_path: Path) -> None:
    (tmp_path / "consul-base.yaml").write_text("server:\n  replicas: 5\nconnectInject:\n  enabled: true\n")
    if known_from == "build file":
        (tmp_path / "chartgen.yaml").write_text("charts:\n- name: east\n  values: [consul-base.yaml, values.yaml]\n")
    text, messages = fix(tmp_path, "server:\n  replica: 1\n", "--from", "2.0.3")
    assert text == "server:\n  replica: 1\n"
    assert "note[unsafe-fix]" in messages


def test_check_counts_only_the_fixes_that_are_applied(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("fullnameoverride: mesh\n" + HARMLESS)
    assert "1 of them" in run_chartgen("check", "values.yaml", cwd=tmp_path).stderr


def test_consul_version_of_the_build_file_is_used(tmp_path: Path) -> None:
    (tmp_path / "chartgen.yaml").write_text("charts:\n- name: east\n  consul: '2.0'\n  values: [values.yaml]\n")
    (tmp_path / "values.yaml").write_text("server:\n  replicas: 3\n")
    for command in ("fix", "migrate", "tidy"):
        stated = run_chartgen(command, "--consul", "2.0", "values.yaml", cwd=tmp_path).stderr
        assert "known-hole" in stated
        assert run_chartgen(command, "values.yaml", cwd=tmp_path).stderr == stated


def test_change_that_is_not_known_to_be_safe_is_a_risk() -> None:
    before, after = ({"ui": {"service": {key: "LoadBalancer"}}} for key in ("typ", "type"))
    assert "Service/consul-consul-ui spec.type" in find_upgrade_risk(before, after)


def test_unknown_effect_is_a_risk() -> None:
    assert "cannot be determined" in find_upgrade_risk({}, {"server": {"replicas": 3, "bootstrapExpect": 1}})


def test_nothing_is_compiled_unless_helm_reads_another_value(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pipeline, "run_pipeline", lambda *_: pytest.fail("compiled"))
    assert find_upgrade_risk({"server": {"replicas": "3"}}, {"server": {"replicas": 3}}) == ""


@pytest.mark.parametrize(("since", "is_safe"), [("0.49.8", True), ("2.0.3", False)])
def test_change_is_assessed_with_the_replicas_of_the_deployed_chart(since: str, is_safe: bool) -> None:
    risk = find_upgrade_risk({}, {"server": {"bootstrapExpect": 3}}, ReleaseContext(since=since))
    assert (risk == "") == is_safe


def test_fix_that_introduces_an_error_is_skipped(tmp_path: Path) -> None:
    before = "server:\n  resources:\n    requests:\n      memry: 1Gi\n"
    text, messages = fix(tmp_path, before)
    assert text == before
    assert "note[unsafe-fix]" in messages and "than its limit" in messages
    assert "memry" not in fix(tmp_path, before + "    limits:\n      memory: 1Gi\n")[0]


def test_fix_that_adds_servers_warns_about_the_rollback(tmp_path: Path) -> None:
    text, messages = fix(tmp_path, "server:\n  replica: 3\n", "--from", "2.0.3")
    assert text == "server:\n  replicas: 3\n"
    assert "note[unsafe-rollback]" in messages and "Disable automatic rollbacks" in messages
    assert "1 fixed, 0 remaining" in messages
    assert "unsafe-rollback" not in fix(tmp_path, HARMLESS)[1]


def test_key_with_embedded_yaml_is_renamed(tmp_path: Path) -> None:
    text, _ = fix(tmp_path, "server:\n  nodeselector: |\n    pool: consul\n", "--unsafe-fixes")
    assert text == "server:\n  nodeSelector: |\n    pool: consul\n"


def test_suggestion_that_is_not_applied_is_explained(tmp_path: Path) -> None:
    _, messages = fix(tmp_path, "server:\n  replicaCount: 3\n", "--unsafe-fixes")
    assert "not fixed: server.replicaCount. The suggested key is a guess" in messages
