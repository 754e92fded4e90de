"""`chartgen explain` for annotations and labels."""

import pytest

from tests.support.commands import run_chartgen
from tests.support.json_output import parse_json_output


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("consul.hashicorp.com/connect-inject", "If invalid: the pod will be rejected"),
        ("service-ignore", "Set as: a label of a Service"),
        ("service-meta-team", "One metadata entry"),
        ("tls_min_version", "api-gateway.consul.hashicorp.com/tls_min_version"),
        ("connect-service-protocol", "ServiceDefaults"),
        ("original-pod", "Do not set it yourself"),
    ],
)
def test_key_is_explained(query: str, expected: str) -> None:
    assert expected in run_chartgen("explain", query).stdout


@pytest.mark.parametrize("query", ["consul.hashicorp.com/conect-inject", "conect-inject"])
def test_misspelled_key_gets_a_suggestion(query: str) -> None:
    assert "did you mean consul.hashicorp.com/connect-inject?" in run_chartgen("explain", query).stderr


def test_json_lists_each_placement() -> None:
    output = parse_json_output("explain", run_chartgen("explain", "transparent-proxy", "--format", "json").stdout)
    locations = [placement["location"] for placement in output["explained"]["placements"]]
    assert locations == ["an annotation of a pod or pod template", "a label of a Namespace"]
