"""`chartgen values` neither prints a secret by default nor lets a script install its redacted form."""

import json
from pathlib import Path

import pytest
import yaml

from tests.support.commands import Result, run_chartgen

TOKEN = "6f1c2a34-9d0b-4e57-8a21-3c5d7e9f0b12"
VALUES = {"server": {"extraEnvironmentVars": {"CONSUL_HTTP_TOKEN": TOKEN}}}


def run_values(*options: str) -> Result:
    return run_chartgen("values", "-f", "-", "--changed", *options, stdin=json.dumps(VALUES))


@pytest.mark.parametrize("options", [(), ("--output-file", "/dev/stdout")])
def test_redacted_yaml_is_readable_but_invalid(options: tuple[str, ...], capfd: pytest.CaptureFixture[str]) -> None:
    result = run_values(*options)
    printed = result.stdout + capfd.readouterr().out
    assert result.returncode == 0
    assert "CONSUL_HTTP_TOKEN: " in printed and "(36 characters)" in printed
    assert TOKEN not in printed + result.stderr
    assert "--show-secrets" in result.stderr
    with pytest.raises(yaml.YAMLError):
        yaml.safe_load(printed)


def test_json_with_secrets_is_rejected() -> None:
    result = run_values("--format", "json")
    report = json.loads(result.stdout)
    assert result.returncode == 1
    assert "values" not in report
    assert "redacted-value" in [finding["code"] for finding in report["diagnostics"]]
    assert TOKEN not in result.stdout + result.stderr


def test_show_secrets_prints_usable_values() -> None:
    assert yaml.safe_load(run_values("--show-secrets").stdout) == VALUES
    assert json.loads(run_values("--show-secrets", "--format", "json").stdout)["values"] == VALUES


def test_output_file_gets_usable_values(tmp_path: Path) -> None:
    result = run_values("--output-file", str(tmp_path / "merged.yaml"))
    assert yaml.safe_load((tmp_path / "merged.yaml").read_text()) == VALUES
    assert TOKEN not in result.stdout + result.stderr


def test_provenance_table_is_redacted_in_a_file_too(tmp_path: Path) -> None:
    assert run_values("--provenance", "--output-file", str(tmp_path / "table.txt")).returncode == 0
    table = (tmp_path / "table.txt").read_text()
    assert table.startswith("key ") and "(36 characters)" in table


def test_values_without_secrets_are_valid_yaml() -> None:
    result = run_chartgen("values", "--changed", "--set", "server.replicas=5")
    assert yaml.safe_load(result.stdout) == {"server": {"replicas": 5}}
