"""`chartgen explain` for custom resources and their fields."""

import pytest

from chartgen.explain import resources
from chartgen.mesh.resources import definitions
from tests.support.commands import run_chartgen
from tests.support.json_output import parse_json_output


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("ServiceDefaults.spec.protocol", "type       tcp, http, http2, grpc\n"),
        ("ProxyDefaults.spec.config.protocol", "ProxyDefaults.spec.config\n"),
        ("servicedefaults.spec", "upstreamConfig"),
        ("ServiceIntentions.spec.sources.action", "ServiceIntentions.spec.sources[].action"),
        ("ServiceResolver.spec.subsets.v1.filter", "type       string"),
        ("Gateway.spec.listeners[0].port", "required   yes"),
        ("Gateway", "apiVersion gateway.networking.k8s.io/v1\n"),
    ],
)
def test_field_is_explained(query: str, expected: str) -> None:
    assert expected in run_chartgen("explain", query).stdout


@pytest.mark.parametrize("query", ["ServiceDefaults.spec.protocl", "ServiceDefaults.protocol"])
def test_unknown_field_gets_a_suggestion(query: str) -> None:
    result = run_chartgen("explain", query)
    assert result.returncode == 1
    assert "did you mean ServiceDefaults.spec.protocol?" in result.stderr


def test_json_lists_the_nested_fields() -> None:
    output = run_chartgen("explain", "ServiceDefaults.spec.destination", "--format", "json").stdout
    assert [key["name"] for key in parse_json_output("explain", output)["explained"]["keys"]] == ["addresses", "port"]


def test_every_kind_is_explained() -> None:
    for _, kind in definitions.index_definitions():
        field = resources.find_resource_field(f"{kind}.spec")
        assert field is not None and kind in resources.format_resource_field(field, 100, colour=False)
