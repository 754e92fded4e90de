"""HorizontalPodAutoscalers for gateways."""

import pytest

import chartgen
from tests.support.patches import list_patch_findings

ON = {"enabled": True}


def render_objects(values, **options):
    found = chartgen.compile({"connectInject": ON, **values}, **options).objects("mesh", "consul")
    return {
        (data["kind"], data["metadata"]["name"].removeprefix("mesh-consul-")): data["spec"]
        for _, data in found
        if "spec" in data
    }


@pytest.mark.parametrize("consul", ["2.0", "2.1"])
def test_deployment_with_an_autoscaler_has_no_replicas(consul):
    made = render_objects({"meshGateway": {**ON, "replicas": 2, "autoscaling": ON}}, consul=consul)
    assert "replicas" not in made["Deployment", "mesh-gateway"]
    scaler = made["HorizontalPodAutoscaler", "mesh-gateway"]
    assert scaler["scaleTargetRef"]["name"] == "mesh-consul-mesh-gateway"
    assert (scaler["minReplicas"], scaler["maxReplicas"]) == (2, 5)


@pytest.mark.parametrize("section", ["ingressGateways", "terminatingGateways"])
def test_gateway_uses_its_own_values_or_the_defaults(section):
    gateways = [
        {"name": "one"},
        {"name": "two", "replicas": 2, "autoscaling": {"enabled": False}},
        {"name": "three", "autoscaling": {"maxReplicas": 9}},
    ]
    defaults = {"replicas": 3, "autoscaling": {**ON, "maxReplicas": 7}}
    made = render_objects({section: {**ON, "defaults": defaults, "gateways": gateways}})
    scalers = {name: spec["maxReplicas"] for (kind, name), spec in made.items() if kind == "HorizontalPodAutoscaler"}
    assert scalers == {"one": 7, "three": 9}
    assert [made["Deployment", name].get("replicas") for name in ("one", "two", "three")] == [None, 2, None]


@pytest.mark.parametrize(
    ("spec", "found"),
    [
        ("{scaleTargetRef: {kind: Deployment, name: a}, minReplicas: 3, maxReplicas: 2}", "refused-by-kubernetes"),
        ("{scaleTargetRef: {kind: Deployment, name: a}}", "refused-by-kubernetes"),
        ("{scaleTargetRef: {kind: Deployment}, maxReplicas: 2}", "refused-by-kubernetes"),
        (
            "{scaleTargetRef: {kind: Deployment, name: '{{ .Release.Name }}-consul-a'}, maxReplicas: 2}",
            "dangling-reference",
        ),
    ],
)
def test_invalid_extra_autoscaler_is_reported(spec, found):
    scaler = f"{{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {{name: a}}, spec: {spec}}}"
    assert {code for code, _ in list_patch_findings(f"objects: [{scaler}]")} == {found}
