"""Prepare a cluster for a chart, and verify the installed objects."""

import re
from functools import cache
from typing import Any
from uuid import uuid4

import chartgen
from chartgen.chart.requirements import SecretRequirement
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.values import tree
from tests.cluster.api import NAMES, Api
from tests.cluster.infrastructure import DEFAULT_NODES, NODES, make_node, make_storage_class, set_infrastructure
from tests.cluster.kept import find_dropped_fields, normalize_as_stored
from tests.cluster.simulated_programs import make_certificate, make_gossip_key
from tests.support.cluster import Cluster

RELEASE = "mesh"
# one CA for all Secrets, so that keys match their certificates
_make_authority = cache(make_certificate)
_ZONE = "topology.kubernetes.io/zone"
# the most diverse examples; with WHOLE, all examples and compiled sets run
USUAL = ("client-in-cluster-join", "federation-primary", "gateways", "monitoring", "network-policies", "secure", "sync-catalog",
         "vault")  # fmt: skip


def prepare_cluster(api: Api, chart: chartgen.Chart, namespace: str, release: str = RELEASE) -> None:
    """Create what a chart expects to exist: nodes, StorageClasses, PriorityClasses, namespaces, Secrets and ConfigMaps.

    Nodes and StorageClasses are reset to the defaults first.
    """
    objects = [data for _, data in chart.objects(release, namespace, upgrade=True)]
    specs = [dict(spec) for data in objects if (spec := get_pod_spec(data))]
    set_infrastructure(api)
    make_namespaces(api, chart, namespace)
    for labels in {tuple(_get_required_labels(spec).items()) for spec in specs} - {()}:
        prefix = f"pool-{len(api.listed(NODES, NAMES))}"
        for number in range(len(DEFAULT_NODES)):
            api.apply(make_node(f"{prefix}-{number}", labels={_ZONE: f"zone-{number}", **dict(labels)}))
    for data in objects:
        for claim in data["spec"].get("volumeClaimTemplates", ()) if data["kind"] == "StatefulSet" else ():
            if name := claim["spec"].get("storageClassName"):
                api.apply(make_storage_class(name))
    for name in {spec.get("priorityClassName") or "system-" for spec in specs}:
        if not name.startswith("system-"):
            metadata = {"name": name}
            api.apply({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": metadata, "value": 1})
    for secret in chart.requirements(release, namespace).prerequisite_secrets:
        api.make_namespace(secret.namespace)
        api.apply(_make_prerequisite(secret), secret.namespace)


def _get_required_labels(spec: dict[str, Any]) -> dict[str, str]:
    """Return the labels that a node needs for this pod and that the default nodes lack."""
    labels = dict(spec.get("nodeSelector") or {})
    path = ("affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
    for term in (tree.get_value(spec, path) or ())[:1]:
        for expression in term.get("matchExpressions", ()):
            if expression["operator"] in ("In", "Exists"):
                labels[expression["key"]] = expression.get("values", ["true"])[0]
    if any(each["topologyKey"] == _ZONE for each in spec.get("topologySpreadConstraints") or ()):
        labels["zoned"] = "true"
    return {key: value for key, value in labels.items() if key not in DEFAULT_NODES[0]["metadata"]["labels"]}


def _make_prerequisite(secret: SecretRequirement) -> dict[str, Any]:
    """Return a Secret or ConfigMap with plausible content for each key."""
    certificate, private_key = _make_authority()
    contents = {"gossip": make_gossip_key(), "json": "{}", "cakey|tls.key": private_key, "cacert|crt": certificate}
    entries = {
        key.name: next((text for pattern, text in contents.items() if re.search(pattern, key.name, re.I)), str(uuid4()))
        for key in secret.keys
    }
    field = "stringData" if secret.kind == "Secret" else "data"
    return {"apiVersion": "v1", "kind": secret.kind, "metadata": {"name": secret.name}, field: entries}


def make_namespaces(api: Api, chart: chartgen.Chart, namespace: str) -> None:
    """Create the other namespaces in which the chart has objects."""
    for name in {
        str(data["metadata"].get("namespace") or namespace) for _, data in chart.objects(RELEASE, namespace)
    } - {namespace}:
        api.make_namespace(name)


def assert_chart_is_installed(
    cluster: Cluster, chart: chartgen.Chart, namespace: str, moment: str, release: str = RELEASE
) -> None:
    """Assert that each object is on the server as written, and that each hook for the event succeeded."""
    hooks = {f"pre-{moment}", f"post-{moment}"}
    expected_hooks = set()
    for file, data in chart.objects(release, namespace, upgrade=moment == "upgrade"):
        annotations = data["metadata"].get("annotations") or {}
        moments = {one.strip() for one in annotations.get("helm.sh/hook", "").split(",") if one.strip()}
        if moments & hooks:
            expected_hooks.add((data["kind"], data["metadata"]["name"]))
        if moments and (not moments & hooks or "hook-succeeded" in annotations.get("helm.sh/hook-delete-policy", "")):
            continue
        if moment == "rollback" and moments:
            continue
        live = cluster.api.live(data, namespace)
        name = f"{file}: {data['kind']} {data['metadata']['name']}"
        if not live and _is_deleted_by_hook(data):
            continue
        assert live, name
        assert not list(find_dropped_fields(normalize_as_stored(data), live)), name
    told = cluster.helm.status(release, namespace)
    ran = {
        (one["kind"], one["name"])
        for one in told.get("hooks", [])
        if set(one["events"]) & hooks and one["last_run"]["phase"] == "Succeeded"
    }
    assert moment == "rollback" or ran == expected_hooks
    assert told["info"]["status"] == "deployed"


def _is_deleted_by_hook(data: dict[str, Any]) -> bool:
    return bool(data["kind"] == "Job")
