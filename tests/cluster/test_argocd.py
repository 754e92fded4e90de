"""Deleting a release with Argo CD, which applies `helm template` output and starts all pre-delete Jobs at once."""

import json
import time
from pathlib import Path

import yaml12

import chartgen
from tests.cluster import jobs
from tests.cluster.api import MERGE
from tests.cluster.inventory import list_objects, wipe
from tests.support.cluster import Cluster

NAMESPACE = "of-argocd"
CONSUL = "/apis/consul.hashicorp.com/v1alpha1"
FINALIZERS = ["finalizers.consul.hashicorp.com", "example.com/kept"]
# CRDs that belong to other releases: one in another namespace, and one with another name
OTHERS = {
    "servicerouters": {
        "annotations": {"meta.helm.sh/release-name": "consul", "meta.helm.sh/release-namespace": "elsewhere"}
    },
    "servicesplitters": {"labels": {"release": "other"}},
}
RESOURCES = {
    "servicedefaults": {"kind": "ServiceDefaults", "spec": {"protocol": "http"}},
    "servicerouters": {"kind": "ServiceRouter", "spec": {}},
    "servicesplitters": {"kind": "ServiceSplitter", "spec": {"splits": [{"weight": 100}]}},
}


def test_custom_resources_are_saved_and_finalizers_removed(cluster: Cluster, tmp_path: Path) -> None:
    api = cluster.api
    chart = chartgen.compile({"global": {"name": "consul"}, "server": {"replicas": 1}}).write_archive(
        tmp_path / "chart.tgz"
    )
    text = cluster.helm.run("template", "consul", str(chart), "--namespace", NAMESPACE)
    objects = [data for data in yaml12.parse_yaml(text, multi=True) if data]
    moments = [(data["metadata"].get("annotations") or {}).get("helm.sh/hook") for data in objects]
    before = list_objects(api, NAMESPACE)
    api.make_namespace(NAMESPACE)
    try:
        for data, moment in zip(objects, moments, strict=True):
            # the injector, which serves the webhooks, does not run here
            if moment is None and not data["kind"].endswith("WebhookConfiguration"):
                annotations = {**data["metadata"].get("annotations", {}), "argocd.argoproj.io/tracking-id": "consul"}
                api.apply({**data, "metadata": {**data["metadata"], "annotations": annotations}}, NAMESPACE)
        for plural, resource in RESOURCES.items():
            definition = f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{plural}.consul.hashicorp.com"
            assert api.request(definition, "PATCH", {"metadata": OTHERS.get(plural, {})}, MERGE).fine
            metadata = {"name": "web", "finalizers": FINALIZERS}
            api.apply({"apiVersion": "consul.hashicorp.com/v1alpha1", **resource, "metadata": metadata}, NAMESPACE)

        hooks = {
            data["metadata"]["name"]: data
            for data, moment in zip(objects, moments, strict=True)
            if moment == "pre-delete"
        }
        # Argo CD 3.3 gives each hook a namespace, and does not find a ClusterRole again that it has created
        assert {data["kind"] for data in hooks.values()} == {"Job"}
        first = hooks["consul-gateway-cleanup"]
        api.apply({**first, "spec": {**first["spec"], "suspend": True}}, NAMESPACE)
        process = jobs.start(cluster, hooks["consul-uninstall"], NAMESPACE, tmp_path / "account")
        time.sleep(3)
        injector = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/consul-connect-injector"
        assert process.poll() is None and api.get(injector)
        waiting = f"/apis/batch/v1/namespaces/{NAMESPACE}/jobs/consul-gateway-cleanup"
        assert api.request(waiting, "PATCH", {"spec": {"suspend": False}}, MERGE).fine
        printed, _ = process.communicate(timeout=120)
        assert process.returncode == 0, printed
        assert not api.get(injector)

        left = {
            plural: api.get(f"{CONSUL}/namespaces/{NAMESPACE}/{plural}/web")["metadata"]["finalizers"]
            for plural in RESOURCES
        }
        assert left == {"servicedefaults": FINALIZERS[1:], "servicerouters": FINALIZERS, "servicesplitters": FINALIZERS}
        saved = api.listed(f"/api/v1/namespaces/{NAMESPACE}/configmaps?labelSelector=component%3Dsaved-resources")
        kept = [json.loads(copy["data"]["resources.json"]) for copy in saved]
        assert [(one["kind"], one["spec"]) for one in kept] == [("ServiceDefaults", {"protocol": "http"})]
    finally:
        for plural in RESOURCES:
            api.request(
                f"{CONSUL}/namespaces/{NAMESPACE}/{plural}/web", "PATCH", {"metadata": {"finalizers": None}}, MERGE
            )
        wipe(api, NAMESPACE, before)
