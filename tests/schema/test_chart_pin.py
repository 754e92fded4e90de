"""Resolving the chart version that a deployment pins."""

import pytest

from chartgen.compiler.options import Options
from chartgen.schema.chart_pin import resolve_pin


@pytest.mark.parametrize(
    ("text", "resolution", "is_compiled"),
    [
        ("v1.8.3", "exact", True),
        ("1.7.1", "exact", False),
        ("2.0.x", "range", True),
        ("1.0.0-beta3", "unrecorded", False),
        (">=9", "newer", False),
        ("1.21.x", "unknown", False),
        ("main", "unknown", False),
    ],
)
def test_pin_resolves(text: str, resolution: str, is_compiled: bool) -> None:
    pin = resolve_pin(text)
    assert (pin.resolution, pin.is_compiled) == (resolution, is_compiled)


@pytest.mark.parametrize(("version", "consul"), [("1.8.4", "1.21"), ("2.0.1", "2.0")])
def test_chart_version_supplies_the_consul_version(version: str, consul: str) -> None:
    assert Options(chart_version=version).resolve_target([]).consul == consul
