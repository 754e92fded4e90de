"""The uninstall Job does its work before `helm uninstall`, and nothing when it is applied like an ordinary object."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml12

import chartgen
from tests.cluster import jobs
from tests.cluster.api import MERGE, Api
from tests.cluster.inventory import list_objects, wipe
from tests.support.cluster import Cluster

NAMESPACE = "uninstall"
INJECTOR = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/consul-connect-injector"
WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/consul-connect-injector"
SAVED = f"/api/v1/namespaces/{NAMESPACE}/configmaps?labelSelector=component%3Dsaved-resources"
CONSUL_FINALIZER, OTHER_FINALIZER = "finalizers.consul.hashicorp.com", "example.com/kept"
# The script edits JSON line by line, so these have keys and strings that look like its patterns.
AWKWARD = {"status": {"metadata": {"name": "x"}}, "text": 'a "b" \\ \\n <ü> %s $HOME,\n  },\n', "list": [{}, [], 1.5]}
RESOURCES: list[dict[str, Any]] = [
    {
        "apiVersion": "consul.hashicorp.com/v1alpha1",
        "kind": "ProxyDefaults",
        "metadata": {"name": "global", "namespace": NAMESPACE, "labels": {"name": "x"}, "annotations": {"a": "{"}},
        "spec": {"config": AWKWARD},
    },
    {
        "apiVersion": "consul.hashicorp.com/v1alpha1",
        "kind": "ServiceDefaults",
        "metadata": {"name": "api", "namespace": NAMESPACE, "annotations": {"a": "b"}},
    },
    {
        "apiVersion": "consul.hashicorp.com/v1alpha1",
        "kind": "ServiceDefaults",
        "metadata": {"name": "web", "namespace": "default", "annotations": {"z": "b"}},
        "spec": {"protocol": "http"},
    },
    {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": "GatewayClass",
        "metadata": {"name": "own", "annotations": {"a": "b"}},
        "spec": {"controllerName": "consul.hashicorp.com/gateway-controller"},
    },
]
# It has the chart's label, but belongs to another project.
FOREIGN_CRD = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "widgets.example.com", "labels": {"component": "crd"}},
    "spec": {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"kind": "Widget", "plural": "widgets"},
        "versions": [
            {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        ],
    },
}


@pytest.fixture
def chart(cluster: Cluster, tmp_path: Path) -> Iterator[Path]:
    """Yield a chart archive, and remove everything that the test installs from it."""
    before = list_objects(cluster.api, NAMESPACE)
    cluster.api.make_namespace(NAMESPACE)
    values = {"global": {"name": "consul"}, "server": {"replicas": 1}}
    try:
        yield chartgen.compile(values).write_archive(tmp_path / "chart.tgz")
    finally:
        wipe(cluster.api, NAMESPACE, before)


def render_objects(cluster: Cluster, chart: Path) -> dict[tuple[str, str], dict[str, Any]]:
    """Return the output of `helm template`, with all hooks, by kind and name."""
    text = cluster.helm.run(
        "template", "consul", str(chart), "--namespace", NAMESPACE, "--kube-version", cluster.version
    )
    return {(data["kind"], data["metadata"]["name"]): data for data in yaml12.parse_yaml(text, multi=True) if data}


def set_finalizers(api: Api, resource: dict[str, Any], finalizers: list[str]) -> None:
    patch = {"metadata": {"finalizers": finalizers}}
    assert api.request(api.paths(resource, NAMESPACE)[1], "PATCH", patch, MERGE).fine


def create_resources(api: Api) -> None:
    """Create `RESOURCES` with the fields that kubectl and controllers add."""
    for resource in RESOURCES:
        api.apply(resource, NAMESPACE)
        path = api.paths(resource, NAMESPACE)[1]
        applied = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(resource)}
        assert api.request(path, "PATCH", {"metadata": {"annotations": applied}}, MERGE).fine
        assert api.request(f"{path}/status", "PATCH", {"status": {"conditions": []}}, MERGE).fine
        set_finalizers(api, resource, [CONSUL_FINALIZER])


def parse_json_stream(text: str) -> Iterator[Any]:
    while text := text.lstrip():
        value, end = json.JSONDecoder().raw_decode(text)
        yield value
        text = text[end:]


def test_resources_are_saved_and_freed_before_helm_uninstall(cluster: Cluster, chart: Path, tmp_path: Path) -> None:
    api, objects = cluster.api, render_objects(cluster, chart)
    job, webhooks = (
        objects["Job", "consul-uninstall"],
        objects["MutatingWebhookConfiguration", "consul-connect-injector"],
    )
    cluster.helm.install("consul", chart, NAMESPACE)
    api.apply(FOREIGN_CRD)
    # No injector answers here, so its webhooks reject every change until the Job deletes them.
    api.request(WEBHOOKS, "DELETE")
    create_resources(api)
    set_finalizers(api, RESOURCES[0], [OTHER_FINALIZER, CONSUL_FINALIZER])
    api.apply(webhooks)
    lease = {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": "consul-controller-lock"},
        "spec": {"holderIdentity": "consul-connect-injector-abc"},
    }
    api.apply(lease, NAMESPACE)

    jobs.run(cluster, job, NAMESPACE, tmp_path / "first")

    saved = [value for copy in api.listed(SAVED) for value in parse_json_stream(copy["data"]["resources.json"])]
    assert sorted(saved, key=lambda data: (data["kind"], data["metadata"]["name"])) == [RESOURCES[3], *RESOURCES[:3]]
    finalizers = [api.live(resource, NAMESPACE)["metadata"].get("finalizers") for resource in RESOURCES]
    assert finalizers == [[OTHER_FINALIZER], None, None, None]
    assert not (api.get(INJECTOR) or api.get(WEBHOOKS) or api.live(lease, NAMESPACE))
    # An uninstall that failed later can run again.
    jobs.run(cluster, job, NAMESPACE, tmp_path / "second")
    set_finalizers(api, RESOURCES[0], [])
    cluster.helm.uninstall("consul", NAMESPACE)


def test_job_does_nothing_when_hooks_are_applied(cluster: Cluster, chart: Path, tmp_path: Path) -> None:
    api, objects = cluster.api, render_objects(cluster, chart)
    job, marker = objects["Job", "consul-uninstall"], objects.pop(("ConfigMap", "consul-uninstall-disabled"))

    def assert_harmless(step: str) -> None:
        assert "nothing to do" in jobs.run(cluster, job, NAMESPACE, tmp_path / step)
        assert api.get(INJECTOR) and api.get(WEBHOOKS) and not api.listed(SAVED)

    for (kind, _), data in objects.items():
        # Pods need the injector, which does not answer here.
        if kind != "Pod":
            api.apply(data, NAMESPACE)
    assert_harmless("before-the-marker")
    api.apply(marker, NAMESPACE)
    assert_harmless("applied")

    # Helm takes the release over, and removes the marker with its own hooks.
    client_side = () if cluster.helm.version.startswith("3") else ("--server-side=false",)
    cluster.helm.install("consul", chart, NAMESPACE, "--take-ownership", *client_side, wait=False)
    assert not api.live(marker, NAMESPACE)
    api.apply(marker, NAMESPACE)
    assert_harmless("applied-over-a-helm-release")
