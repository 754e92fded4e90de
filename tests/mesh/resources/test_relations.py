"""The checks of custom resources against their schemas, each other and the values."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.mesh.runner import check_objects
from chartgen.values import tree
from tests.support.mesh import check_manifests, list_codes, make_installation
from tests.support.paths import ROOT
from tests.support.resources import ENTERPRISE, format_resource, format_resources, split_case

CASES = yaml.safe_load(Path(__file__).with_name("relations.yaml").read_text(encoding="utf-8"))
GATEWAY = "apiVersion: gateway.networking.k8s.io/v1\nkind: Gateway\nmetadata: {name: edge}\nspec: {listeners: [%s]}\n"
MALFORMED_VALUES = (None, "", "*", "\ud800", -1, 1e300, 10**400, True, [], [None], [[]], {}, {"a": {"b": 1}})


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['finding']}: {case['says']}")
def test_case_has_one_finding_and_its_near_miss_none(case: dict[str, Any]) -> None:
    values = ENTERPRISE if case.get("values") == "enterprise" else case.get("values", {})
    failing, near_miss = map(format_resources, split_case(case["resources"]))
    findings = check_manifests(failing, values)
    assert [f"{finding.severity} {finding.code}" for finding in findings] == [case["finding"]]
    assert case["says"] in f"{findings[0].message}\n{findings[0].hint}"
    assert list_codes(near_miss, values) == []


def test_unserved_api_version_is_reported() -> None:
    (finding,) = check_manifests(format_resource("Mesh", "{}").replace("v1alpha1", "v1"))
    assert finding.fix and finding.fix.to == "consul.hashicorp.com/v1alpha1"


def test_crds_need_the_injector() -> None:
    (finding,) = check_manifests(format_resource("Mesh", "{}"), {"connectInject": {"enabled": False}})
    assert "connectInject.enabled" in finding.hint


def test_gateway_api_is_validated_only_against_crds_that_the_chart_installs() -> None:
    listener = "{name: web, port: 80, protocol: HTTP}"
    text = GATEWAY % f"{listener}, {listener}"
    assert sorted(finding.message for finding in check_manifests(text)) == [
        "Gateway/edge: spec.gatewayClassName is required",
        "Gateway/edge: spec.listeners[1] has the same name as spec.listeners[0]",
    ]
    assert list_codes(text, {"global": {"installK8sNetworkingCRDs": False}}) == []
    assert list_codes(text, None) == []


def test_terminating_gateways_are_synced_without_the_chart_before_consul_2() -> None:
    text = format_resource("TerminatingGateway", "{}")
    assert list_codes(text, consul="2.0") == ["error terminating-gateways-disabled"]
    assert list_codes(text, consul="1.21") == ["warning gateway-not-deployed"]


def test_schema_and_webhook_errors_are_reported_in_one_run() -> None:
    text = format_resource("ServiceDefaults", "{protocol: udp, externalSNl: a}")
    assert list_codes(text) == ["error resource-rejected", "error resource-field-unknown"]


def test_long_chain_needs_no_recursion() -> None:
    objects = [
        MeshObject(
            {
                "apiVersion": "consul.hashicorp.com/v1alpha1",
                "kind": "ServiceSplitter",
                "metadata": {"name": f"s{index}"},
                "spec": {"splits": [{"weight": 100, "service": f"s{(index + 1) % 1100}"}]},
            }
        )
        for index in range(1100)
    ]
    findings = check_objects(ObjectSet(objects), make_installation()).findings
    assert [entry.finding.code for entry in findings] == ["routing-loop"]


def iter_malformed_variants(data: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield a resource with each field in turn replaced by some values of other types."""
    for index, (path, _) in enumerate(tree.walk_tree(data)):
        for value in MALFORMED_VALUES[index % 4 :: 4] if path and path[0] != "status" else ():
            yield tree.replace_value(data, path, value)


@pytest.mark.slow
def test_malformed_resources_cause_no_exception() -> None:
    texts = (path.read_text(encoding="utf-8") for path in sorted(ROOT.glob("tests/crds/*/valid.yaml")))
    valid = [data for text in texts for data in yaml.safe_load_all(text) if data and data.get("kind")]
    objects = [MeshObject(variant) for data in valid for variant in iter_malformed_variants(data)]
    findings = check_objects(ObjectSet(objects), make_installation(ENTERPRISE)).findings
    assert len(findings) > len(objects) / 2
