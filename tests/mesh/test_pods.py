"""Checks for workloads, beyond the examples in tests/cases/mesh."""

from typing import Any

import pytest

from tests.support.workloads import (
    Object,
    check_all,
    make_deployment,
    make_object,
    make_service,
    qualify_keys,
    summarize,
)

Values = dict[str, Any] | None
ACLS = {"global": {"acls": {"manageSystemACLs": True}}}
NAMESPACES = {"global": {"enableConsulNamespaces": True}}
SERVICE, ADMIN = make_service(), make_service("admin", ports=[{"port": 9090}])
TWO_SERVICES = {"connect-service": "web,admin", "connect-service-port": "8080,9090", "transparent-proxy": "false"}
TWO_PORTS = {"ports": [{"name": "http", "containerPort": 8080}, {"name": "admin", "containerPort": 9090}]}
SKIPPED, INVALID, DUPLICATE = "error injection-skipped", "error upstream-invalid", "error upstream-duplicate"


def make_namespace(labels: dict[str, str]) -> Object:
    return make_object("Namespace", "shop", labels=labels)


def configure_injector(**values: Any) -> dict[str, Any]:
    return {"connectInject": values}


MESH_ONLY = configure_injector(namespaceSelector="matchLabels:\n  mesh: enabled\n")
IN_SHOP = make_deployment(namespace="shop")
DNS_IN_SHOP = make_deployment(namespace="shop", dnsConfig={})
# name: (objects, values, findings)
CASES: dict[str, tuple[list[Object], Values, str]] = {
    "system namespace": ([make_deployment(namespace="kube-public")], None, SKIPPED),
    "default selector": ([make_deployment(namespace="openebs")], {}, SKIPPED),
    "not in the allow list": ([IN_SHOP], configure_injector(k8sAllowNamespaces=["web"]), SKIPPED),
    "namespace not stated": ([SERVICE, make_deployment()], configure_injector(k8sAllowNamespaces=["web"]), ""),
    "injector disabled": ([make_deployment()], configure_injector(enabled=False), SKIPPED),
    "namespace not read": ([SERVICE, IN_SHOP], MESH_ONLY, ""),
    "namespace with another label value": ([make_namespace({"mesh": "no"}), IN_SHOP], MESH_ONLY, SKIPPED),
    "namespace without the label": ([make_namespace({}), SERVICE, IN_SHOP], MESH_ONLY, "warning injection-skipped"),
    "copied status": ([make_deployment({"connect-inject-status": "injected"})], {}, SKIPPED),
    "running pod": ([make_deployment({"connect-inject-status": "injected"}, {"name": "consul-dataplane"})], {}, ""),
    "injected by default": (
        [make_deployment({"connect-inject": None})],
        configure_injector(default=True),
        "warning pod-service-missing",
    ),
    "dnsConfig, namespace read": ([make_namespace({}), SERVICE, DNS_IN_SHOP], {}, "error pod-dns-config"),
    "dnsConfig, namespace not read": ([SERVICE, DNS_IN_SHOP], {}, "warning pod-dns-config"),
    "dnsConfig, values unknown": ([SERVICE, DNS_IN_SHOP], None, ""),
    "dnsConfig, namespace opts out": (
        [make_namespace(qualify_keys({"consul-dns": "false"})), SERVICE, DNS_IN_SHOP],
        {},
        "",
    ),
    "DNS redirection follows the values, not the pod": (
        [SERVICE, make_deployment({"transparent-proxy": "true"}, dnsConfig={})],
        configure_injector(transparentProxy={"defaultEnabled": False}),
        "",
    ),
    "CNI plugin": (
        [make_namespace({"pod-security.kubernetes.io/enforce": "restricted"}), SERVICE, IN_SHOP],
        configure_injector(cni={"enabled": True}),
        "",
    ),
    "account without a token": (
        [make_object("ServiceAccount") | {"automountServiceAccountToken": False}, SERVICE, make_deployment()],
        ACLS,
        "error pod-token-not-mounted",
    ),
    "own auth method": (
        [make_service("default"), make_deployment(serviceAccountName="default")],
        ACLS | configure_injector(overrideAuthMethodName="mine"),
        "",
    ),
    "binding rule excludes the namespace": (
        [SERVICE, IN_SHOP],
        ACLS
        | configure_injector(aclBindingRuleSelector='serviceaccount.name!=default and serviceaccount.namespace=="a"'),
        "error pod-account-excluded",
    ),
    "binding rule has an alternative": (
        [SERVICE, IN_SHOP],
        ACLS | configure_injector(aclBindingRuleSelector="serviceaccount.name==db or serviceaccount.name matches w"),
        "",
    ),
    "deprecated account field": ([SERVICE, make_deployment(serviceAccountName=None, serviceAccount="web")], ACLS, ""),
    "headless Service without ports": ([make_service(ports=[], clusterIP="None"), make_deployment()], {}, ""),
    "Service in another namespace": (
        [make_service(metadata={"namespace": "other"}), IN_SHOP],
        {},
        "warning pod-service-missing",
    ),
    "only target port is unknown": (
        [make_service(ports=[{"port": 80, "targetPort": "https"}]), make_deployment()],
        {},
        "warning pod-service-missing",
    ),
    "first target port is unknown": (
        [
            make_service(ports=[{"port": 443, "targetPort": "https"}, {"port": 8080}]),
            make_deployment({"transparent-proxy": "true"}),
        ],
        {},
        "error pod-port-name-unknown",
    ),
    "one name for two Services": ([SERVICE, ADMIN, make_deployment({"connect-service": "web"})], {}, ""),
    "chosen Service": ([SERVICE, ADMIN, make_deployment({"kubernetes-service": "web"})], {}, ""),
    "chosen Service selects other pods": (
        [SERVICE, make_service("db", selector={"app": "db"}), make_deployment({"kubernetes-service": "db"})],
        {},
        "error pod-service-missing",
    ),
    "two services": ([SERVICE, ADMIN, make_deployment(TWO_SERVICES)], {}, ""),
    "two services, one Service": ([SERVICE, make_deployment(TWO_SERVICES)], {}, "warning pod-service-missing"),
    "two services with a space": (
        [SERVICE, ADMIN, make_deployment(TWO_SERVICES | {"connect-service": "web, admin"})],
        {},
        "error pod-name-conflict",
    ),
    "two services with swapped ports": (
        [SERVICE, ADMIN, make_deployment(TWO_SERVICES | {"connect-service-port": "9090,8080"})],
        {},
        "warning multi-service-ports, warning multi-service-ports",
    ),
    "two services with an unknown port": (
        [SERVICE, ADMIN, make_deployment(TWO_SERVICES | {"connect-service-port": "8080,admin"})],
        {},
        "error annotation-invalid",
    ),
    "own name as metadata": ([SERVICE, make_deployment({"service-meta-pod-name": "$POD_NAME"})], {}, ""),
    "long metadata": ([SERVICE, make_deployment({"service-meta-a": "é" * 257})], {}, "error service-meta-invalid"),
    "58 metadata entries": ([SERVICE, make_deployment({f"service-meta-{n}": "a" for n in range(58)})], {}, ""),
    "59 metadata entries": (
        [SERVICE, make_deployment({f"service-meta-{n}": "a" for n in range(59)})],
        {},
        "error service-meta-invalid",
    ),
    "application on the sidecar's port": (
        [SERVICE, make_deployment(container={"ports": [{"containerPort": 20000}]})],
        None,
        "warning pod-port-conflict",
    ),
    "metrics port declared for a PodMonitor": (
        [
            SERVICE,
            make_deployment({"enable-metrics": "true"}, {"ports": [{"containerPort": n} for n in (8080, 20200)]}),
        ],
        {},
        "",
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_workload(name: str) -> None:
    objects, values, expected = CASES[name]
    assert summarize(check_all(*objects, values=values)) == expected


@pytest.mark.parametrize(
    ("text", "without_namespaces", "with_namespaces"),
    [
        ("db:1,cache:2:dc2,\n api.svc:3", "", ""),
        ("prepared_query:db:1,db:2", "", ""),
        ("db.shop.eu:1", "warning upstream-unreachable", ""),
        ("db.svc.west.peer:1", "", INVALID),
        ("db.svc.shop.ns:1", INVALID, ""),
        ("db.svc.shop.ns.eu.ap:1", INVALID, ""),
        ("db.svc.cluster.local:1", INVALID, INVALID),
        ("db:1:dc2?mesh-gateway-mode=local;port=a", "", ""),
        ("db:1,cache:1:localBindAddress=127.0.0.2", "", ""),
        ("db:1:dc2 cache:2", "warning upstream-unreachable", "warning upstream-unreachable"),
        ("db:1,db.svc:2", DUPLICATE, DUPLICATE),
        ("db:20000", "warning pod-port-conflict", "warning pod-port-conflict"),
        *(
            (text, INVALID, INVALID)
            for text in ("db", "db:0", ":1", "db:1,", "a=b:1", "prepared_query:1", "db:1:a=b", "db:1:meshGatewayMode=x")
        ),
    ],
)
def test_upstream_grammar(text: str, without_namespaces: str, with_namespaces: str) -> None:
    objects = (SERVICE, make_deployment({"connect-service-upstreams": text}))
    assert summarize(check_all(*objects)) == without_namespaces
    assert summarize(check_all(*objects, values=NAMESPACES)) == with_namespaces
    assert summarize(check_all(*objects, values=None)) == (
        with_namespaces if with_namespaces == without_namespaces else ""
    )


@pytest.mark.parametrize(
    ("consul", "ports", "values", "expected"),
    [
        ("1.21", None, {}, ""),
        ("1.21", "http,admin", {}, "error multiport-disabled"),
        ("2.0", None, {}, ""),
        ("2.0", "http,admin", {}, "warning multiport-ignored"),
        ("2.0", "http,admin", {"global": {"image": "hashicorp/consul-enterprise:2.0.3-ent"}}, ""),
        ("2.1", None, {}, "error multiport-disabled"),
        ("2.1", None, configure_injector(multiportServiceRegistration={"enabled": True}), ""),
        (None, None, {}, "warning multiport-disabled"),
    ],
)
def test_several_ports_by_consul_version(consul: str | None, ports: str | None, values: Values, expected: str) -> None:
    deployment = make_deployment({"connect-service-port": ports}, TWO_PORTS)
    assert summarize(check_all(SERVICE, deployment, values=values, consul=consul)) == expected
