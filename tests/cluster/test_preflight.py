"""Kubernetes and Helm judge `preflight`: it predicts a failure, the failure happens, and its hint removes it.

These tests cover the checks on the cluster, the release and upgrades. Each has several faults, to save installations.
"""

import json
import os
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml12

import chartgen
from chartgen.preflight import checks, queries
from chartgen.preflight.cluster import reader
from chartgen.preflight.cluster.kubectl import Kubectl
from chartgen.preflight.cluster.snapshot import Unreadable
from tests.cluster import programs
from tests.cluster.api import APPLY, MERGE
from tests.cluster.helm import HelmFailed
from tests.cluster.infrastructure import wait_until
from tests.cluster.inventory import list_objects, wipe
from tests.journeys.pages import blocks
from tests.support.cluster import Cluster
from tests.support.commands import run_chartgen
from tests.support.compiled import EXAMPLES
from tests.support.json_output import parse_json_output
from tests.support.mesh import make_deployment, make_service
from tests.support.preflight import make_helm_metadata, make_installation, make_object, make_pod_webhook

NAMESPACE = "consul"
SERVERS_ONLY = {"connectInject.enabled": False, "server.replicas": 3}
SERVERS = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/consul-consul-server"
RBAC = "rbac.authorization.k8s.io/v1"


class Operator:
    """A user who runs preflight, Helm and the commands in hints. `values` has dotted keys."""

    def __init__(self, cluster: Cluster, directory: Path) -> None:
        self.cluster, self.directory = cluster, directory
        self.values: dict[str, Any] = {}
        # more flags for both `preflight` and `build`
        self.flags: list[str] = []
        self.report: dict[str, Any] = {}

    def _list_flags(self) -> list[str]:
        return [*(f"--set-json={key}={json.dumps(value)}" for key, value in self.values.items()), *self.flags]

    def run_preflight(self, user: str = "admin", *flags: str) -> dict[str, Any]:
        """Return the findings by code."""
        options = ("--kubeconfig", str(self.cluster.get_kubeconfig(user)), "--ignore", "cluster-version-unsupported")
        result = run_chartgen(
            "preflight", *self._list_flags(), *options, *flags, "--format", "json", cwd=self.directory
        )
        self.report = parse_json_output("preflight", result.stdout)
        assert result.returncode == (1 if self.report["errors"] else 0), result
        return {finding["code"]: finding for finding in self.report["diagnostics"]}

    def build_chart(self) -> Path:
        result = run_chartgen("build", *self._list_flags(), "--format", "json", cwd=self.directory)
        return self.directory / json.loads(result.stdout)["chart"]["archive"]

    def install(self, *options: str) -> None:
        self.cluster.helm.install("consul", self.build_chart(), NAMESPACE, *options, wait=False)

    def upgrade(self) -> None:
        self.cluster.helm.upgrade("consul", self.build_chart(), NAMESPACE, wait=False)

    def run_shell(self, command: str) -> None:
        environment = {**os.environ, **self.cluster.helm.environment}
        process = subprocess.run(
            command, shell=True, cwd=self.directory, env=environment, capture_output=True, text=True, check=False
        )
        assert process.returncode == 0, process.stderr

    def follow_hint(self, finding: dict[str, Any]) -> None:
        """Run the hint's command or, if it has none, set its value."""
        if "`" in (hint := finding["hint"]):
            self.run_shell(hint.split("`")[-2])
        else:
            key, _, value = hint.removeprefix("set ").partition(": ")
            self.values[key] = yaml12.parse_yaml(value.partition(";")[0])

    def run_printed_commands(self) -> None:
        """Run the commands of the last preflight, and wait for the servers."""
        *build, helm = self.report["preflights"][0]["commands"]
        for command in build:
            assert run_chartgen(*shlex.split(command)[1:], cwd=self.directory).returncode == 0
        self.run_shell(helm)
        self.wait_for_servers(3)

    def wait_for_servers(self, count: int) -> None:
        wait_until(lambda: self.cluster.api.get(SERVERS).get("status", {}).get("readyReplicas") == count)

    def wait_for_event(self, text: str) -> None:
        wait_until(lambda: text in json.dumps(self.cluster.api.listed(f"/api/v1/namespaces/{NAMESPACE}/events")))

    def grant_to_visitor(self, role: dict[str, Any]) -> None:
        binding = {
            "roleRef": {"kind": role["kind"], "name": role["metadata"]["name"]},
            "subjects": [{"kind": "User", "name": "visitor"}],
        }
        self.cluster.api.apply(role)
        self.cluster.api.apply(
            {**binding, "apiVersion": RBAC, "kind": f"{role['kind']}Binding", "metadata": role["metadata"]}
        )


@pytest.fixture
def operator(cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Operator]:
    directories = (cluster.helm.program.parent, programs.ensure_program(programs.kubectl(), "kubectl").parent)
    monkeypatch.setenv("PATH", os.pathsep.join((*map(str, directories), os.environ["PATH"])))
    monkeypatch.setenv("KUBECACHEDIR", str(tmp_path / "cache"))
    before = list_objects(cluster.api, NAMESPACE)
    cluster.api.make_namespace(NAMESPACE)
    yield Operator(cluster, tmp_path)
    wipe(cluster.api, NAMESPACE, before)


def get_crd(name: str) -> dict[str, Any]:
    """Return a copy of one of the default chart's CRDs."""
    return json.loads(
        json.dumps(next(data for _, data in chartgen.compile({}).objects() if data["metadata"]["name"] == name))
    )


def test_owned_objects_and_missing_namespace_then_deleted_crds(operator: Operator) -> None:
    api = operator.cluster.api
    api.apply(get_crd("referencegrants.gateway.networking.k8s.io"))
    api.apply(make_object("ServiceAccount", "consul-consul-server", NAMESPACE))
    operator.values = {
        "server.replicas": 3,
        "connectInject.cni.enabled": True,
        "connectInject.cni.namespace": "plugins",
    }
    findings = operator.run_preflight()
    failures = {
        "object-owned": "ServiceAccount",
        "gateway-api-owned": "referencegrants",
        "namespace-missing": '"plugins" not found',
    }
    assert findings.keys() == failures.keys()
    try:
        for code, message in failures.items():
            with pytest.raises(HelmFailed, match=message):
                operator.install()
            operator.follow_hint(findings[code])
        assert operator.run_preflight().keys() == {"release-failed"}
        operator.run_printed_commands()

        objects = [
            make_object(kind, "mine", NAMESPACE, api_version="consul.hashicorp.com/v1alpha1", spec={})
            for kind in ("MeshService", "RouteRetryFilter")
        ]
        for data in objects:
            api.apply(data)
        paths = [api.paths(data, NAMESPACE)[1] for data in objects]
        operator.values = {**SERVERS_ONLY}
        operator.run_preflight()
        errors = [finding for finding in operator.report["diagnostics"] if finding["severity"] == "error"]
        assert [finding["code"] for finding in errors] == ["crd-in-use"] * 2
        for_first = next(finding for finding in errors if "meshservices" in finding["message"])
        operator.follow_hint(for_first)
        operator.upgrade()
        wait_until(lambda: not api.get(paths[1]))
        assert api.get(paths[0])
    finally:
        api.request("/api/v1/namespaces/plugins", "DELETE")


def test_crds_left_by_an_earlier_installation(operator: Operator) -> None:
    api = operator.cluster.api
    newer, deleted = get_crd("meshes.consul.hashicorp.com"), get_crd("meshservices.consul.hashicorp.com")
    newer["spec"]["versions"][0]["name"] = "v9"
    for crd in (newer, deleted):
        crd["metadata"].update(make_helm_metadata())
        assert api.request(f"{api.paths(crd, '')[1]}?fieldManager=helm", "PATCH", crd, APPLY).fine
    api.wait_for_kind("consul.hashicorp.com/v1alpha1", "MeshService")
    stuck = make_object("MeshService", "stuck", NAMESPACE, api_version="consul.hashicorp.com/v1alpha1")
    held = {**stuck, "metadata": {**stuck["metadata"], "finalizers": ["example.com/hold"]}}
    wait_until(lambda: api.request(api.paths(stuck, NAMESPACE)[0], "POST", held).fine)
    api.request(api.paths(deleted, "")[1], "DELETE")
    operator.values = {"server.replicas": 3}
    try:
        assert operator.run_preflight().keys() == {"crd-stored-version", "crd-terminating"}
        with pytest.raises(HelmFailed, match="storedVersions"):
            operator.install()
        assert "terminating" in api.request(api.paths(stuck, NAMESPACE)[0], "POST", stuck).data["message"]
    finally:
        api.request(api.paths(stuck, NAMESPACE)[1], "PATCH", {"metadata": {"finalizers": None}}, MERGE)


def test_kind_that_kubernetes_has_removed(operator: Operator) -> None:
    operator.values, operator.flags = (
        {**SERVERS_ONLY, "global.enablePodSecurityPolicies": True},
        ["--kube-version=1.24"],
    )
    finding = operator.run_preflight()["api-not-served"]
    with pytest.raises(HelmFailed, match='no matches for kind "PodSecurityPolicy"'):
        operator.install()
    operator.follow_hint(finding)
    operator.run_preflight()
    operator.run_printed_commands()


def test_pods_that_are_rejected_after_helm_succeeds(operator: Operator) -> None:
    operator.cluster.api.apply(make_pod_webhook(kind="ValidatingWebhookConfiguration"))
    operator.values = {**SERVERS_ONLY, "server.priorityClassName": "high"}
    findings = operator.run_preflight()
    events = {
        "priority-class-missing": "no PriorityClass with name high",
        "webhook-without-backend": "failed calling webhook",
    }
    assert findings.keys() == events.keys()
    operator.install()
    for code, event in events.items():
        operator.wait_for_event(event)
        operator.follow_hint(findings[code])
        # a change ends the controller's backoff
        operator.cluster.api.request(SERVERS, "PATCH", {"metadata": {"annotations": {"fixed": code}}}, MERGE)
    operator.wait_for_servers(3)
    assert operator.run_preflight() == {}


def test_interrupted_and_rejected_upgrades(operator: Operator) -> None:
    helm = operator.cluster.helm
    operator.values = {**SERVERS_ONLY}
    operator.install()
    operator.wait_for_servers(3)
    operator.values["server.nodeSelector"] = "disk: none"
    command = [helm.program, "upgrade", "consul", operator.build_chart(), "--namespace", NAMESPACE, "--wait"]
    with subprocess.Popen(command, env={**os.environ, **helm.environment}) as process:
        try:
            operator.wait_for_servers(2)
        finally:
            process.kill()
    operator.values = {**SERVERS_ONLY, "global.logLevel": "debug", "server.storage": "20Gi"}
    findings = operator.run_preflight()
    assert {"release-busy", "servers-unhealthy", "upgrade-unsafe"} <= findings.keys()
    with pytest.raises(HelmFailed, match="another operation"):
        operator.upgrade()
    operator.follow_hint(findings["release-busy"])
    operator.run_shell(f"kubectl delete pod consul-consul-server-2 --namespace {NAMESPACE} --ignore-not-found")
    operator.wait_for_servers(3)
    with pytest.raises(HelmFailed, match=r"Forbidden|immutable"):
        operator.upgrade()
    del operator.values["server.storage"]
    assert operator.run_preflight().keys() == {"release-failed"}
    operator.run_printed_commands()


def test_live_release_is_not_taken_over_then_manual_edits_and_pending_pods(operator: Operator) -> None:
    helm, kubectl = operator.cluster.helm, f"kubectl --namespace {NAMESPACE}"
    operator.values = {**SERVERS_ONLY, "global.name": "consul-consul"}
    operator.install()
    operator.wait_for_servers(3)

    # a second release with the same names
    finding = operator.run_preflight("admin", "--release=two")["object-owned"]
    assert "Helm release consul in namespace consul" in finding["message"] and "kubectl" not in finding["hint"]
    with pytest.raises(HelmFailed, match="invalid ownership metadata"):
        helm.install("two", operator.build_chart(), NAMESPACE, wait=False)
    assert "set global.name" in finding["hint"]
    operator.values["global.name"] = "two"
    assert operator.run_preflight("admin", "--release=two") == {}
    helm.install("two", operator.build_chart(), NAMESPACE, wait=False)
    helm.run("uninstall", "two", "--namespace", NAMESPACE)
    operator.values["global.name"] = "consul-consul"

    # manual edits
    operator.run_shell(f"{kubectl} set resources statefulset consul-consul-server -c consul --limits=memory=400Mi")
    operator.run_shell(f"{kubectl} scale statefulset consul-consul-server --replicas=2")
    operator.wait_for_servers(2)
    if helm.version.startswith("3"):
        findings = operator.run_preflight()
        assert "field-conflict" not in findings and "spec.replicas" in findings["manual-change-reverted"]["message"]
    else:
        message = operator.run_preflight()["field-conflict"]["message"]
        assert "spec.replicas" in message and "containers[consul].resources.limits.memory" in message
        with pytest.raises(HelmFailed, match=r"(?s)conflict.*\.spec\.replicas"):
            operator.upgrade()
        operator.run_preflight("admin", "--ignore=field-conflict")
    operator.run_printed_commands()
    assert not {"field-conflict", "manual-change-reverted"} & operator.run_preflight().keys()

    # pods that are Pending although their template is unchanged
    operator.run_shell("kubectl taint nodes --all team=db:NoSchedule")
    try:
        operator.run_shell(f"{kubectl} delete pods --all --force")
        operator.wait_for_event("untolerated taint")
        finding = operator.run_preflight()["no-eligible-node"]
        assert finding["hint"].startswith("add 3 nodes")
        with pytest.raises(HelmFailed, match=r"not ready|deadline"):
            helm.upgrade("consul", operator.build_chart(), NAMESPACE, "--timeout=1s")
        operator.follow_hint({"hint": finding["hint"].partition(", or ")[2]})
        operator.run_preflight()
        operator.run_printed_commands()
    finally:
        operator.run_shell("kubectl taint nodes --all team-")


def test_missing_permission_stops_helm(operator: Operator) -> None:
    rules = [
        {"apiGroups": ["*"], "resources": ["*"], "verbs": ["get", "list"]},
        {"apiGroups": ["", "apps", "batch", "rbac.authorization.k8s.io"], "resources": ["*"], "verbs": ["*"]},
    ]
    operator.grant_to_visitor(make_object("ClusterRole", "almost-admin", api_version=RBAC, rules=rules))
    operator.values = {**SERVERS_ONLY}
    (finding,) = operator.run_preflight("visitor").values()
    assert finding["message"].endswith("create, patch PodDisruptionBudget")
    with pytest.raises(HelmFailed, match=r"poddisruptionbudgets.* is forbidden"):
        operator.install("--kubeconfig", str(operator.cluster.get_kubeconfig("visitor")))


def test_live_workload_that_the_upgrade_breaks_is_named(operator: Operator) -> None:
    operator.values = {**SERVERS_ONLY}
    operator.install()
    manifests = f"{make_deployment('web')}      securityContext: {{runAsUser: 5995}}\n{make_service('web')}"
    manifests += "  ports: [{port: 80}]\n"
    for data in yaml12.parse_yaml(manifests, multi=True):
        operator.cluster.api.apply(data, NAMESPACE)
    assert "Deployment/web" not in str(operator.run_preflight())
    operator.values["connectInject.enabled"] = True
    errors = [finding["message"] for finding in operator.run_preflight().values() if finding["severity"] == "error"]
    assert any(message.startswith("after the upgrade, Deployment/web in namespace consul: ") for message in errors)


def test_documented_roles_suffice_and_nothing_is_written(operator: Operator) -> None:
    cluster = operator.cluster
    operator.values = {**SERVERS_ONLY}
    assert {"not-checked", "release-unreadable"} <= operator.run_preflight("visitor").keys()
    (roles,) = blocks("docs/reference/preflight.md", "Permissions", "yaml")
    for role in yaml12.parse_yaml(roles, multi=True):
        operator.grant_to_visitor(role)
    operator.install()
    operator.wait_for_servers(3)
    start = len(cluster.read_audit_log())
    operator.values["global.tls.enabled"] = True
    findings = operator.run_preflight("visitor")
    assert "not-checked" not in findings and findings["permissions-missing"]["severity"] == "warning"

    requests = []
    for example in EXAMPLES:
        installation = make_installation(example.read_text(encoding="utf-8"))
        requests += queries.list_requests(checks.list_checks(), installation)
    kubectl = Kubectl(kubeconfig=str(cluster.get_kubeconfig("visitor")))
    snapshot = reader.connect_to_cluster(kubectl, kubectl.find_connection()).read_snapshot([*dict.fromkeys(requests)])
    assert [query for query, result in snapshot.results.items() if isinstance(result, Unreadable)] == []

    events = cluster.read_audit_log()[start:]
    actions = {(event["verb"], event.get("objectRef", {}).get("resource")) for event in events}
    assert {action for action in actions if action[0] not in ("get", "list")} == {
        ("create", "selfsubjectaccessreviews")
    }
    secret_lists = [
        event["requestURI"] for event in events if event["verb"] == "list" and "/secrets" in event["requestURI"]
    ]
    assert secret_lists and all("owner%3Dhelm" in uri for uri in secret_lists)
