"""Following the hint about a secret removes the secret from the chart, and makes the pods read a Secret."""

from typing import Any

import pytest

from chartgen import compile
from chartgen.findings.hints import REMOVED
from chartgen.values import source, tree
from tests.support.checked import check_sources

CODES = ("secret-in-values", "token-in-extra-config")


@pytest.mark.parametrize(
    "values",
    [
        {"server": {"extraEnvironmentVars": {"CONSUL_HTTP_TOKEN": "Zq7"}}},
        {"telemetryCollector": {"enabled": True, "extraEnvironmentVars": {"DD_API_KEY": "Zq7"}}},
        {"pods": {"server": {"env": [{"name": "DB_PASSWORD", "value": "Zq7"}]}}},
        {"server": {"extraConfig": {"encrypt": "Zq7"}}},
        {"client": {"enabled": True, "join": ["provider=aws secret_access_key=Zq7"]}},
    ],
)
def test_hint_moves_the_secret_to_a_secret_object(values: dict[str, Any]) -> None:
    (warning,) = (finding for finding in check_sources([source.read_mapping(values)]).findings if finding.code in CODES)
    (edits,) = warning.hint.alternatives
    for path, value, _ in edits:
        values = tree.remove_value(values, path) if value == REMOVED else tree.replace_value(values, path, value)

    chart = compile(values)

    assert [finding for finding in chart.diagnostics if finding.code in CODES] == []
    manifests = chart.manifests()
    assert "Zq7" not in manifests
    assert any(f"consul-{name}secrets" in manifests for name in ("", "server-", "client-"))
