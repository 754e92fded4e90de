"""Compare the table of merge keys with the Kubernetes schemas."""

import json
from pathlib import Path
from typing import Any

import kubernetes_validate

from chartgen.kubernetes import merge_keys

SCHEMAS = Path(kubernetes_validate.__file__).parent / "kubernetes-json-schema"
# parts that no Consul chart has or that are never patched, such as status
KINDS = {
    "apps/v1": ("Deployment", "StatefulSet", "DaemonSet"),
    "batch/v1": ("Job", "CronJob"),
    "v1": ("Pod", "Service", "ServiceAccount", "ConfigMap", "Secret", "PersistentVolumeClaim", "Namespace"),
    "policy/v1": ("PodDisruptionBudget",),
    "networking.k8s.io/v1": ("Ingress", "NetworkPolicy"),
    "rbac.authorization.k8s.io/v1": ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding"),
    "admissionregistration.k8s.io/v1": ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"),
    "storage.k8s.io/v1": ("StorageClass",),
    "autoscaling/v2": ("HorizontalPodAutoscaler",),
}


def find_newest_schemas() -> Path:
    folders = [path for path in SCHEMAS.iterdir() if path.name.endswith("-local")]
    return max(folders, key=lambda path: [int(part) for part in path.name[1:].split("-")[0].split(".")])


def walk_lists(kind: str, definitions: dict[str, Any], node: Any, path: tuple[Any, ...], seen: tuple[str, ...]) -> Any:
    """Yield the path, merge key and strategy of each list and each replaced map."""
    while "$ref" in node:
        name = node["$ref"].rpartition("/")[2]
        if name in seen:
            return
        node, seen = {**definitions[name], **{key: node[key] for key in node if key != "$ref"}}, (*seen, name)
    if node.get("type") in ("array", ["array", "null"]):
        yield path, node.get("x-kubernetes-patch-merge-key"), node.get("x-kubernetes-patch-strategy", "")
        yield from walk_lists(kind, definitions, node.get("items", {}), (*path, 0), seen)
    elif node.get("x-kubernetes-patch-strategy") == "replace":
        yield path, None, "replace"
    for key, below in node.get("properties", {}).items():
        if key != "status":
            yield from walk_lists(kind, definitions, below, (*path, key), seen)


def test_merge_keys_match_the_kubernetes_schemas() -> None:
    definitions = json.loads((find_newest_schemas() / "_definitions.json").read_text(encoding="utf-8"))["$defs"]
    count = 0
    for version, kinds in KINDS.items():
        assert merge_keys.is_built_in_api_version(version)
        for kind in kinds:
            names = [
                name
                for name, node in definitions.items()
                for each in node.get("x-kubernetes-group-version-kind", ())
                if (each["kind"], f"{each['group']}/{each['version']}".lstrip("/")) == (kind, version)
            ]
            assert names, kind
            for path, key, strategy in walk_lists(kind, definitions, definitions[names[0]], (), ()):
                count += 1
                if strategy == "replace":
                    assert merge_keys.is_map_replaced(kind, path), (kind, path)
                elif key is None:
                    assert merge_keys.is_merged_scalar_list(path) == ("merge" in strategy), (kind, path)
                    assert merge_keys.find_merge_key(kind, path) is None, (kind, path)
                else:
                    assert merge_keys.find_merge_key(kind, path) == key, (kind, path)
    assert count > 300


def test_custom_resources_have_no_merge_keys() -> None:
    assert not merge_keys.is_built_in_api_version("consul.hashicorp.com/v1alpha1")
    assert not merge_keys.is_built_in_api_version("gateway.networking.k8s.io/v1")
