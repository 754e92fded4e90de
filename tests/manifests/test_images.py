"""Images that cannot run the chart's commands, flags or agent configuration."""

from typing import Any

import pytest

from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding, format_path
from chartgen.schema import consul_versions

CONTROL_PLANE = "hashicorp/consul-k8s-control-plane"
NO_SERVERS = {"server": {"enabled": False}, "connectInject": {"enabled": False}}


def find_incompatible(values: dict[str, Any], consul: str) -> list[Finding]:
    findings = pipeline.run_pipeline(pipeline.load_values(values), Options(consul=consul)).findings
    return [finding for finding in findings if finding.code == "incompatible-image"]


@pytest.mark.parametrize(
    ("consul", "key", "image", "feature"),
    [
        ("1.21", "image", "hashicorp/consul:1.14.0", "limits.request_limits"),
        ("1.21", "image", "registry.example.com/consul-enterprise:1.13.2-ent", "ports.grpc_tls"),
        ("1.21", "imageK8S", f"{CONTROL_PLANE}:1.8.13", "-enabe-tcp-route"),
        ("1.21", "imageK8S", f"{CONTROL_PLANE}:1.9.11", "-enabe-tcp-route"),
        ("2.0", "imageK8S", f"{CONTROL_PLANE}:1.8.16", "-enable-gateway-scaling"),
        ("2.1", "imageK8S", f"{CONTROL_PLANE}:2.0.3", "-disable-multiport-registration"),
    ],
)
def test_missing_feature_is_an_error(consul: str, key: str, image: str, feature: str) -> None:
    (finding,) = find_incompatible({"global": {key: image}}, consul)
    assert (finding.severity, finding.path) == ("error", ("global", key))
    assert feature in finding.message


@pytest.mark.parametrize("tag", ["1.8.18", f"1.8.16@sha256:{'0' * 64}"])
def test_unread_patch_release_or_digest_is_a_warning(tag: str) -> None:
    (finding,) = find_incompatible({"global": {"imageK8S": f"{CONTROL_PLANE}:{tag}"}}, "2.1")
    assert finding.severity == "warning"


@pytest.mark.parametrize("image", ["consul:1.15.0", "consul:1.14.0-custom", f"consul@sha256:{'0' * 64}", "other:1.1.0"])
def test_capable_or_unknown_image_is_accepted(image: str) -> None:
    assert find_incompatible({"global": {"image": image}}, "1.21") == []


@pytest.mark.parametrize("consul", consul_versions.load_supported_versions())
def test_default_images_are_accepted(consul: str) -> None:
    assert find_incompatible({"meshGateway": {"enabled": True}, "client": {"enabled": True}}, consul) == []


def test_flag_that_is_not_rendered_is_not_required() -> None:
    values = {"global": {"imageK8S": f"{CONTROL_PLANE}:1.8.11"}, "connectInject": {"enabled": False}}
    assert find_incompatible(values, "2.1") == []


def test_dataplane_flags_are_checked() -> None:
    values = {"global": {"imageConsulDataplane": "hashicorp/consul-dataplane:1.6.3"}, "meshGateway": {"enabled": True}}
    (finding,) = find_incompatible(values, "2.1")
    assert "-graceful-addr" in finding.message


def test_hcl_flags_of_clients_are_checked() -> None:
    values = {**NO_SERVERS, "client": {"enabled": True, "image": "consul:1.13.9", "join": ["consul.example.com"]}}
    (finding,) = find_incompatible(values, "2.1")
    assert finding.path == ("client", "image") and "ports.grpc_tls" in finding.message


@pytest.mark.parametrize("config", [{"disable_kv_key_validation": True}, '{"disable_kv_key_validation": true}'])
def test_option_in_extra_config_is_reported_there(config: Any) -> None:
    (finding,) = find_incompatible({"server": {"extraConfig": config}}, "1.21")
    assert format_path(finding.path) == "server.extraConfig.disable_kv_key_validation"


def test_images_with_one_remedy_are_one_finding() -> None:
    values = {"global": {"image": "consul:1.14.0", "imageK8S": f"{CONTROL_PLANE}:1.0.2"}}
    findings = pipeline.run_pipeline(pipeline.load_values(values), Options()).findings
    (finding,) = [finding for finding in findings if finding.code != "known-hole"]
    assert "consul:1.14.0" in finding.message and f"{CONTROL_PLANE}:1.0.2" in finding.message


def test_image_is_reported_together_with_other_errors() -> None:
    assert find_incompatible({"global": {"image": "consul:1.14.0"}, "server": {"replicas": "many"}}, "2.1")
