"""What each step of an upgrade path changes."""

import pytest

from chartgen.cli import commands
from chartgen.rewrite.upgrade_steps import describe_upgrade_steps
from chartgen.schema import consul_versions


def test_each_change_is_listed_at_its_step() -> None:
    user = {"controller": {"enabled": True}, "apiGateway": {"enabled": False}, "server": {"logLevel": "info"}}
    steps = {
        change: step.partition("(")[2]
        for finding in describe_upgrade_steps(user, "0.49.8")
        for step, _, change in [finding.message.partition("): ")]
    }
    assert steps["controller will no longer be read"] == "chart 0.49.8 → 1.1.18"
    assert steps["server.logLevel will take effect"] == "chart 0.49.8 → 1.1.18"
    assert steps["the default of server.replicas will change from 3 to 1"] == "chart 0.49.8 → 1.1.18"
    assert steps["apiGateway will no longer be read"] == "chart 1.3.9 → 1.5.9"
    assert "controller.enabled will no longer be read" not in steps


@pytest.mark.parametrize("parent_values", ["", "global: {datacenter: eu}\n"])
def test_changed_defaults_are_reported_for_a_parent_chart(tmp_path, capsys, parent_values):
    file = tmp_path / "values.yaml"
    file.write_text(f"{parent_values}consul:\n  connectInject:\n    enabled: true\n")
    commands.run_command(["migrate", "--from", "0.49.8", str(file)])
    assert "the default of server.replicas has changed since chart 0.49.8" in "".join(capsys.readouterr())


@pytest.mark.parametrize(("since", "expected"), [("1.6.3", ["1.8"]), ("1.8.3", ["1.8"]), ("2.0.3", [])])
def test_steps_end_at_the_consul_version_of_the_target(since: str, expected: list[str]) -> None:
    with consul_versions.use_consul_version("1.21"):
        steps = {finding.message.partition("→ ")[2][:3] for finding in describe_upgrade_steps({}, since)}
    assert sorted(steps) == expected
