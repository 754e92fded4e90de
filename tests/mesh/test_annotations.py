"""Checks for annotations and labels, beyond the examples in tests/cases/mesh."""

import re
from typing import Any

import pytest

from chartgen.explain.lookup import find_key_by_name
from chartgen.findings import Fix
from chartgen.mesh.annotation_values import is_valid_value
from chartgen.mesh.context import MeshContext
from chartgen.mesh.features import is_feature_enabled
from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.schema.annotations import PREFIX, list_annotations
from tests.support.mesh import make_installation
from tests.support.workloads import check_all, make_deployment, make_object, make_service, qualify_keys, summarize

ERROR, WARNING, UNUSED = "error annotation-invalid", "warning annotation-invalid", "warning annotation-unused"
ANNOTATIONS = ("spec", "template", "metadata", "annotations")
GRACE_PERIOD = "sidecar-proxy-lifecycle-shutdown-grace-period-seconds"
GRACEFUL_PORT = "sidecar-proxy-lifecycle-graceful-port"


def test_every_entry_of_the_table_is_implemented() -> None:
    object_ = MeshObject(make_deployment())
    context = MeshContext(ObjectSet([object_]), make_installation(consul="2.1"))
    for entry in list_annotations():
        assert all(is_valid_value(text, entry.type, object_, None) for text in entry.type.suggestions), entry.key
        assert is_valid_value("?", entry.type, object_, None) in (True, False)
        assert entry.needs is None or is_feature_enabled(entry.needs, object_, context) is not None
        assert all(map(find_key_by_name, re.findall(r"`(\w+\.[\w.]+)`", entry.default))), entry.key


@pytest.mark.parametrize(
    ("name", "valid", "invalid", "expected"),
    [
        ("connect-inject", ["1", "t", "TRUE", "F", "${INJECT}"], ["yes", "", "tRUE", "true "], ERROR),
        ("enable-metrics", ["", "False"], ["on"], ERROR),
        ("use-proxy-health-check", ["True"], ["yes"], WARNING),
        (GRACE_PERIOD, ["0", "007"], ["", "+1", "-1", "30s", "1_0", "٣", str(2**64)], ERROR),
        (GRACEFUL_PORT, ["1024", "0x7000", "20_601", "+2000", ""], ["1023", "01024", "09000", "65536", " 2000"], ERROR),
        ("sidecar-proxy-startup-failure-seconds", ["+30"], ["30s", "-1"], WARNING),
        ("sidecar-proxy-memory-limit", ["1e9", ".5Gi", "1.", "1k", "Mi"], ["1K", "1mi", "-1", "1 Gi", ""], ERROR),
        ("connect-service-port", ["http", "8080", ""], ["https", "8080/TCP", " 8080"], ERROR),
        ("connect-service-port", [], ["70000"], WARNING),
        ("envoy-extra-args", ["-l 'a b'", "a\\'b", "a # it's", '"a\\"b"'], ["-l 'a", 'a"', "a\\", "a#'"], ERROR),
        ("proxy-config-map", ["{}", ""], ["[]", "{a: 1}", '{"a": NaN}', "[" * 5000], WARNING),
        (
            "consul-sidecar-user-volume",
            ["[]", "null", '[{"Name": "a", "other": 1}]'],
            ["", "{}", '["a"]', '[{"name": 1}]', "[{}]", '[{"name": "A_"}]', '[{"name": "a", "secret": "b"}]'],
            ERROR,
        ),
        ("consul-sidecar-user-volume-mount", [], ['[{"name": "consul-connect-inject-data"}]'], ERROR),
        ("transparent-proxy-exclude-inbound-ports", ["80,8000:8010"], ["80, 81", "80-81", "80,"], WARNING),
        ("transparent-proxy-exclude-outbound-cidrs", ["10.0.0.1/8,::1"], ["10.0.0.0/33", "10.0.0.256"], WARNING),
        ("transparent-proxy-exclude-uids", ["0,1000"], ["0, 1000"], WARNING),
        ("connect-inject-mount-volume", ["web"], ["web,logs"], WARNING),
        ("prometheus-scrape-path", ["/stats"], ["stats"], WARNING),
    ],
)
def test_values_are_parsed_as_in_go(name: str, valid: list[str], invalid: list[str], expected: str) -> None:
    results = {text: summarize(check_all(make_service(), make_deployment({name: text}))) for text in valid + invalid}
    assert results == dict.fromkeys(valid, "") | dict.fromkeys(invalid, expected)


@pytest.mark.parametrize(
    ("annotations", "expected"),
    [
        # the injector does not read these values
        ({"connect-inject": "false", "transparent-proxy": "yes"}, WARNING),
        ({"enable-sidecar-proxy-lifecycle": "false", GRACE_PERIOD: "30s"}, f"{WARNING}, {UNUSED}"),
        ({"merged-metrics-port": "80"}, f"{WARNING}, {UNUSED}"),
        # it reads this value even without metrics
        ({"prometheus-scrape-port": "80"}, f"{ERROR}, {UNUSED}"),
        ({"connect-inject": None, "connect-service": "web", "service-tags": "a"}, UNUSED),
        ({"connect-inject": "false", "connect-service": "web"}, ""),
        ({"transparent-proxy": "false", "consul-dns": "false"}, ""),
        ({"consul-namespace": "shop"}, UNUSED),
        ({"service-metrics-endpoints": "9090"}, "warning annotation-unsupported"),
        ({"mesh-inject": "false"}, ""),
        ({"service-name": "web"}, "warning annotation-misplaced"),
        ({"example.com/connect-inject": "maybe", "vault.hashicorp.com/agent-inject": "true"}, ""),
        ({"prometheus.io/scrape": True}, "error annotation-malformed"),
        ({"service-meta-" + "a" * 51: "b"}, "error annotation-malformed"),
    ],
)
def test_pod_annotations(annotations: dict[str, Any], expected: str) -> None:
    assert summarize(check_all(make_service(), make_deployment(annotations))) == expected


@pytest.mark.parametrize(
    ("key", "meant", "is_fixed"),
    [
        (f"{PREFIX}connect_inject", "connect-inject", True),
        (f"{PREFIX}Connect-Inject", "connect-inject", True),
        (f"{PREFIX}connect-service-upstream", "connect-service-upstreams", True),
        ("consul.hashicorp.io/connect-inject", "connect-inject", True),
        ("hashicorp.consul.com/connect-inject", "connect-inject", True),
        ("consul.hashicorp.com.connect-inject", "connect-inject", True),
        ("connect-inject", "connect-inject", True),
        (f"{PREFIX}inject", "connect-inject", False),
        (f"{PREFIX}upstreams", "connect-service-upstreams", False),
    ],
)
def test_misspelled_key_is_fixed_only_if_certain(key: str, meant: str, is_fixed: bool) -> None:
    deployment = make_deployment()
    deployment["spec"]["template"]["metadata"]["annotations"] = {key: "true"}
    (finding,) = check_all(deployment)
    assert finding.hint == f"did you mean {PREFIX}{meant}?"
    assert finding.fix == (Fix("rename", (*ANNOTATIONS, key), PREFIX + meant) if is_fixed else None)


@pytest.mark.parametrize(
    ("name", "value", "fixed"),
    [("connect-inject", True, "true"), ("connect-service-port", 8080, "8080"), ("transparent-proxy", "off", "false")],
)
def test_value_is_fixed(name: str, value: Any, fixed: str) -> None:
    (finding,) = check_all(make_service(), make_deployment({name: value}))
    assert finding.fix == Fix("replace", (*ANNOTATIONS, PREFIX + name), fixed)


def test_annotation_on_the_workload_is_moved_to_its_template() -> None:
    deployment, key = make_deployment({"connect-inject": None}), f"{PREFIX}connect-inject"
    deployment["metadata"]["annotations"] = {key: "true"}
    (finding,) = check_all(deployment)
    assert finding.fix == Fix("move", ("metadata", "annotations", key), (*ANNOTATIONS, key))


def test_copies_of_a_pod_annotation_are_not_misplaced() -> None:
    metadata = {"annotations": qualify_keys({"connect-inject": "true"})}
    deployment = make_deployment()
    deployment["metadata"] |= metadata
    assert check_all(deployment, make_service(metadata=metadata), make_object("ServiceAccount", **metadata)) == []
    other = make_service("other", metadata, selector={"app": "other"})
    assert summarize(check_all(deployment, make_service(), other)) == "warning annotation-misplaced"


SYNC = {"syncCatalog": {"enabled": True}}
SCALING = {"connectInject": {"apiGateway": {"managedGatewayClass": {"scaling": {"enabled": True}}}}}
SELECTOR = {"connectInject": {"namespaceSelector": {"matchLabels": {f"{PREFIX}connect-inject": "true"}}}}
GATEWAY = "gateway.networking.k8s.io/v1"


def summarize_annotation_findings(object_: dict[str, Any], values: dict[str, Any] | None) -> str:
    """Summarize the findings of an object, except those about its incomplete spec."""
    return summarize(
        [finding for finding in check_all(object_, values=values) if not finding.code.startswith("resource-")]
    )


@pytest.mark.parametrize(
    ("api_version", "kind", "field", "entries", "values", "expected"),
    [
        ("v1", "Service", "annotations", {"service-sync": "true"}, {}, UNUSED),
        ("v1", "Service", "annotations", {"service-sync": "true"}, None, ""),
        ("v1", "Service", "annotations", {"service-sync": "true", "service-port": "80"}, SYNC, ""),
        ("v1", "Service", "annotations", {"service-weight": "1"}, SYNC, WARNING),
        ("v1", "Service", "annotations", {"service-name": " "}, SYNC, ERROR),
        ("v1", "Service", "annotations", {"service-meta-a.b": "c"}, SYNC, "error service-meta-invalid"),
        ("v1", "Namespace", "labels", {"transparent-proxy": "off"}, {}, ERROR),
        ("v1", "Namespace", "labels", {"connect-inject": "true"}, {}, "warning annotation-misplaced"),
        ("v1", "Namespace", "labels", {"connect-inject": "true"}, SELECTOR, ""),
        (GATEWAY, "Gateway", "annotations", {"default-replicas": "0"}, SCALING, ERROR),
        (GATEWAY, "Gateway", "annotations", {"default-replicas": "2"}, {}, UNUSED),
        (GATEWAY, "Gateway", "annotations", {"liveness-probe": "{}"}, {}, WARNING),
        (GATEWAY, "HTTPRoute", "annotations", {"ext-authz": "true"}, {}, WARNING),
        # an operator may copy its annotations to pods
        ("example.com/v1", "Database", "annotations", {"connect-inject": "true"}, {}, ""),
    ],
)
def test_keys_of_other_kinds(
    api_version: str, kind: str, field: str, entries: dict[str, str], values: dict[str, Any] | None, expected: str
) -> None:
    object_ = make_object(kind, "web", api_version, **{field: qualify_keys(entries)})
    assert summarize_annotation_findings(object_, values) == expected


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"tls_min_version": "1.2"}, ERROR),
        ({"tls_cipher_suites": "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_RSA_WITH_AES_256_CBC_SHA"}, ""),
        ({"tls_cipher_suites": "TLS_AES_128_GCM_SHA256"}, ERROR),
        (
            {"tls_min_version": "TLSv1_3", "tls_cipher_suites": "TLS_RSA_WITH_AES_256_CBC_SHA"},
            "error gateway-annotation-conflict",
        ),
        ({"tls_sds_cluster_name": "sds"}, "error gateway-annotation-conflict"),
        ({"tls_sds_cluster_name": "sds", "tls_sds_cert_resource": "edge"}, ""),
    ],
)
def test_listener_options(options: dict[str, str], expected: str) -> None:
    tls = {"options": {f"api-gateway.{PREFIX}{name}": value for name, value in options.items()}}
    gateway = make_object("Gateway", "edge", GATEWAY) | {"spec": {"listeners": [{"name": "https", "tls": tls}]}}
    assert summarize_annotation_findings(gateway, {}) == expected
