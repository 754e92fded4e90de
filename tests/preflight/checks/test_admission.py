"""The checks on admission and Services, in the cases that the cluster tests do not install."""

import pytest

from chartgen.preflight.checks.limit_ranges import check_limit_ranges
from chartgen.preflight.checks.pod_security import check_mesh_namespaces, check_pod_security, check_test_pods
from chartgen.preflight.checks.quotas import check_quotas
from chartgen.preflight.checks.service_addresses import check_cluster_ips, check_node_ports
from tests.support.preflight import make_installation, make_release, run_check
from tests.support.preflight_objects import OTHERS, make_limit_range, make_namespace, make_pod, make_quota, make_service

SERVER = "connectInject: {enabled: false}\n"
NODE_PORT = SERVER + "ui: {service: {type: NodePort, nodePort: {http: %d}}}"
INJECT = "consul.hashicorp.com/connect-inject"


@pytest.mark.parametrize(
    ("scope", "status"),
    [
        ({"scopeName": "NotTerminating", "operator": "Exists"}, "failed"),
        ({"scopeName": "Terminating", "operator": "Exists"}, "passed"),
        ({"scopeName": "NotBestEffort", "operator": "Exists"}, "failed"),
        ({"scopeName": "BestEffort", "operator": "Exists"}, "passed"),
        ({"scopeName": "PriorityClass", "operator": "In", "values": ["high"]}, "passed"),
        ({"scopeName": "PriorityClass", "operator": "NotIn", "values": ["high"]}, "failed"),
        ({"scopeName": "CrossNamespacePodAffinity", "operator": "Exists"}, "passed"),
    ],
)
def test_quota_covers_only_the_pods_in_its_scope(scope, status):
    quota = make_quota({"pods": "0"}, scopeSelector={"matchExpressions": [scope]})
    assert run_check(check_quotas, SERVER, [quota]).status == status


def test_exceeded_quota_is_irrelevant_if_nothing_of_its_kind_is_created():
    quota = {**make_quota({"services.loadbalancers": "1"}), "status": {"used": {"services.loadbalancers": "2"}}}
    assert run_check(check_quotas, SERVER, [quota]).status == "passed"


@pytest.mark.parametrize(
    ("acls", "limit", "status"),
    [("false", "0", "failed"), ("false", "1", "passed"), ("true", "1", "failed"), ("true", "2", "passed")],
)
def test_job_quota_counts_one_hook_at_a_time(acls, limit, status):
    values = (
        SERVER
        + f"global: {{tls: {{enabled: true}}, gossipEncryption: {{autoGenerate: true}}, acls: {{manageSystemACLs: {acls}}}}}"
    )
    assert run_check(check_quotas, values, [make_quota({"count/jobs.batch": limit})]).status == status


@pytest.mark.parametrize(
    ("restarted", "limit", "status"),
    [
        ("syncCatalog", "2", "failed"),
        ("defaults", "2", "warning"),
        ("defaults", "3", "passed"),
        ("server", "2", "passed"),
    ],
)
def test_extra_pod_may_take_the_quota_of_a_restarting_server(restarted, limit, status):
    values = SERVER + "syncCatalog: {enabled: true}\n"
    release = make_release(values)
    pods = [
        {
            **make_pod("node"),
            "metadata": {**data["spec"]["template"]["metadata"], "name": data["kind"], "namespace": "consul"},
        }
        for data in release.objects
        if data["kind"] in ("Deployment", "StatefulSet")
    ]
    quota = {**make_quota({"pods": limit}), "status": {"used": {"pods": "2"}}}
    upgrade = make_installation(f"{values}pods: {{{restarted}: {{annotations: {{restart: now}}}}}}", existing=release)
    assert run_check(check_quotas, upgrade, [quota, *pods]).status == status


def test_missing_resources_are_not_reported_if_limit_ranges_are_unreadable():
    outcome = run_check(check_quotas, SERVER, [make_quota({"cpu": "9"})], forbidden=["LimitRange"])
    assert (outcome.status, outcome.findings) == ("not checked", ())


def test_hint_for_the_init_container_leaves_the_server_alone():
    (finding,) = run_check(check_quotas, SERVER, [make_quota({"requests.cpu": "9"})]).findings
    assert finding.message.endswith("container locality-init lacks requests.cpu")
    assert finding.hint == 'set pods.server.initContainerResources: {"requests": {"cpu": "100m"}}'


def test_competing_default_limits_give_only_a_warning():
    values = SERVER + "pods: {server: {initContainerResources: {requests: {cpu: 50m}}}}"
    low, high = (make_limit_range(default={"cpu": cpu}) for cpu in ("10m", "1"))
    assert run_check(check_limit_ranges, values, [low]).status == "failed"
    assert run_check(check_limit_ranges, values, [low, high]).status == "warning"


def test_violation_of_pods_that_keep_running_is_a_warning():
    values = SERVER + "client: {enabled: true}"
    labels = {"app": "consul", "chart": "consul-helm", "release": "consul", "component": "client", "hasDNS": "true"}
    agent = {**make_pod("node"), "metadata": {"name": "agent", "namespace": "consul", "labels": labels}}
    objects = [make_namespace("consul", "baseline"), agent]
    assert run_check(check_pod_security, values, objects).status == "failed"
    upgrade = make_installation(values, existing=make_release(values))
    assert run_check(check_pod_security, upgrade, objects).status == "warning"


@pytest.mark.parametrize(("version", "status"), [("latest", "failed"), ("v1.30", "failed"), ("v1.18", "warning")])
def test_old_version_of_the_restricted_standard_may_admit_the_pods(version, status):
    namespace = make_namespace("consul", "restricted")
    namespace["metadata"]["labels"]["pod-security.kubernetes.io/enforce-version"] = version
    values = SERVER + "pods: {server: {containerSecurityContext: {capabilities: {drop: [NET_RAW]}}}}"
    assert run_check(check_pod_security, values, [namespace]).status == status


@pytest.mark.parametrize(
    ("values", "annotations", "status"),
    [
        ("{}", {}, "passed"),
        ("{}", {INJECT: "true"}, "failed"),
        ("{}", {INJECT: "true", "consul.hashicorp.com/transparent-proxy": "false"}, "passed"),
        ("connectInject: {default: true}", {}, "failed"),
        ("connectInject: {default: true}", {INJECT: "false"}, "warning"),
        ("connectInject: {default: true, k8sDenyNamespaces: [others]}", {}, "passed"),
        ("connectInject: {default: true, namespaceSelector: 'matchLabels: {mesh: enabled}'}", {}, "passed"),
    ],
)
def test_mesh_namespace_must_admit_the_init_container(values, annotations, status):
    pod = make_pod("node")
    pod["metadata"]["annotations"] = annotations
    assert run_check(check_mesh_namespaces, values, [make_namespace(OTHERS, "baseline"), pod]).status == status


def test_cni_plugin_makes_the_init_container_unprivileged():
    assert run_check(check_mesh_namespaces, "connectInject: {default: true, cni: {enabled: true}}") is None


def test_unusual_node_port_is_a_warning_unless_the_cluster_uses_that_range():
    assert run_check(check_node_ports, NODE_PORT % 8500).status == "warning"
    assert run_check(check_node_ports, NODE_PORT % 8500, [make_service("low", node_port=80)]).status == "passed"


def test_taken_node_port_is_reported_at_its_value():
    (finding,) = run_check(check_node_ports, NODE_PORT % 30000, [make_service("web", node_port=30000)]).findings
    assert finding.hint == "set ui.service.nodePort.http: 30001, which is free"


def test_service_keeps_its_own_node_port():
    own = {**make_service("", node_port=30080), "metadata": {"name": "consul-consul-ui", "namespace": "consul"}}
    assert run_check(check_node_ports, NODE_PORT % 30080, [own]).status == "passed"


def test_cluster_ip_is_not_checked_if_the_ranges_are_forbidden():
    values = "dns: {clusterIP: 10.0.0.53}"
    assert run_check(check_cluster_ips, values, forbidden=["ServiceCIDR"]).status == "not checked"


@pytest.mark.parametrize(("level", "status"), [("restricted", "warning"), ("baseline", "passed")])
def test_pod_of_helm_test_is_checked(level: str, status: str) -> None:
    assert run_check(check_test_pods, "{}", [make_namespace("consul", level)]).status == status
