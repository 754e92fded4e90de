"""Gateway API CRDs that the chart leaves to the cluster."""

import json

import pytest

from chartgen.preflight.checks.gateway_api import check_gateway_api_crds
from chartgen.values import tree
from tests.support.preflight import make_object, run_check

GATEWAYS, ROUTES = "gateways.gateway.networking.k8s.io", "httproutes.gateway.networking.k8s.io"
LIVE_CRD = make_object("CustomResourceDefinition", GATEWAYS, api_version="apiextensions.k8s.io/v1")


@pytest.mark.parametrize(
    ("values", "objects", "missing"),
    [
        ({"global": {"crds": {"existing": f"{GATEWAYS} {ROUTES}"}}}, [LIVE_CRD], ROUTES),
        ({"global": {"installK8sNetworkingCRDs": False}}, [], "tcproutes"),
        ({"connectInject": {"apiGateway": {"manageExternalCRDs": False}}}, [], "gatewayclasses"),
    ],
)
def test_missing_crds_are_reported_and_the_hint_installs_them(values, objects, missing):
    (finding,) = run_check(check_gateway_api_crds, json.dumps(values), objects).findings
    assert missing in finding.message
    for edit in finding.hint.alternatives[0]:
        values = tree.replace_value(values, edit.path, edit.value)
    outcome = run_check(check_gateway_api_crds, json.dumps(values), objects)
    assert outcome is None or outcome.status == "passed"
