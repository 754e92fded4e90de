"""Hints never lead to a value that chartgen does not build."""

from typing import Any

import pytest

import chartgen


def test_other_ai_image_does_not_suggest_enabling_ai() -> None:
    chart = chartgen.compile({"ai": {"agent": {"image": "registry.example.com/agent:1"}}})
    assert "settings-of-what-is-off" not in [finding.code for finding in chart.diagnostics]


@pytest.mark.parametrize(
    "values",
    [
        {"aii": {"enabled": True}},
        {"terminatingGateways": {"gateways": [{"name": "a", "credentialInjection": {"enabled": True}}]}},
    ],
)
def test_unknown_key_is_not_moved_to_a_section_that_is_not_built(values: dict[str, Any]) -> None:
    with pytest.raises(chartgen.Rejected) as rejected:
        chartgen.compile(values)
    [finding] = [finding for finding in rejected.value.diagnostics if finding.code == "unknown-key"]
    assert "chartgen does not support" in str(finding.hint)
    assert finding.fix is None


def test_newer_consul_version_is_not_suggested_for_a_section_that_is_not_built() -> None:
    with pytest.raises(chartgen.Rejected) as rejected:
        chartgen.compile({"ai": {"enabled": True}}, consul="2.0")
    [finding] = [finding for finding in rejected.value.diagnostics if finding.code == "setting-of-other-release"]
    assert str(finding.hint) == "remove ai"
