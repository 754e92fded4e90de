"""Calculate what pods and other objects count against a ResourceQuota."""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.kubernetes.resources import UNIT, Amounts, parse_amount, sum_pod_amounts
from chartgen.preflight.cluster.snapshot import KubernetesObject
from chartgen.values import tree

# the kinds that also have a quota name without `count/`
_CORE_COUNTS = (
    "configmaps",
    "persistentvolumeclaims",
    "replicationcontrollers",
    "resourcequotas",
    "secrets",
    "services",
)


def measure_pod(spec: Mapping[str, Any]) -> Amounts:
    """Return the usage of one pod, by the names that a quota can use."""
    usage = Counter({"pods": UNIT, "count/pods": UNIT})
    for name, amount in sum_pod_amounts(spec, "requests").items():
        usage[name] = usage[f"requests.{name}"] = amount
    for name, amount in sum_pod_amounts(spec, "limits").items():
        usage[f"limits.{name}"] = amount
    return usage


def measure_object(data: KubernetesObject) -> Amounts:
    """Return the usage of an object, without the pods and PVCs that it creates."""
    kind, group = data["kind"].lower(), str(data.get("apiVersion", "")).rpartition("/")[0]
    plural = f"{kind}es" if kind.endswith("s") else f"{kind[:-1]}ies" if kind.endswith("cy") else f"{kind}s"
    usage = Counter({f"count/{plural}{'.' + group if group else ''}": UNIT})
    if not group and plural in _CORE_COUNTS:
        usage[plural] = UNIT
    spec = get_map(data, "spec")
    if plural == "services" and spec.get("type") in ("NodePort", "LoadBalancer"):
        has_all_ports = spec.get("allocateLoadBalancerNodePorts") is not False
        ports = [port for port in spec.get("ports") or () if has_all_ports or port.get("nodePort")]
        usage["services.nodeports"] = len(ports) * UNIT
        usage["services.loadbalancers"] = (spec["type"] == "LoadBalancer") * UNIT
    return usage


def measure_claim(spec: Mapping[str, Any], default_class: str) -> Amounts:
    """Return the usage of one PVC."""
    size = parse_amount(tree.get_value(spec, ("resources", "requests", "storage")) or 0)
    usage = Counter({"persistentvolumeclaims": UNIT, "requests.storage": size})
    storage_class = default_class if spec.get("storageClassName") is None else spec["storageClassName"]
    by_class = {f"{storage_class}.storageclass.storage.k8s.io/{name}": amount for name, amount in usage.items()}
    return Counter({**usage, **(by_class if storage_class else {}), "count/persistentvolumeclaims": UNIT})


def list_scopes(quota: KubernetesObject) -> Iterator[Mapping[str, Any]]:
    """Yield a quota's scopes as selector expressions."""
    yield from ({"scopeName": name, "operator": "Exists"} for _, name in iter_list_items(quota, "spec", "scopes"))
    yield from (scope for _, scope in iter_list_items(quota, "spec", "scopeSelector", "matchExpressions"))


def is_in_scope(spec: Mapping[str, Any], quota: KubernetesObject) -> bool:
    """Return whether a quota covers a pod."""
    return all(_matches_scope(spec, scope) for scope in list_scopes(quota))


def _matches_scope(spec: Mapping[str, Any], scope: Mapping[str, Any]) -> bool:
    scope_name = str(scope["scopeName"])
    match scope_name:
        case "Terminating" | "NotTerminating":
            return (spec.get("activeDeadlineSeconds") is not None) == (scope_name == "Terminating")
        case "BestEffort" | "NotBestEffort":
            amounts = sum_pod_amounts(spec, "requests") + sum_pod_amounts(spec, "limits")
            return bool(amounts["cpu"] or amounts["memory"]) == (scope_name == "NotBestEffort")
        case "PriorityClass":
            name, operator = spec.get("priorityClassName"), scope["operator"]
            is_match = name in scope.get("values", ()) if operator in ("In", "NotIn") else bool(name)
            return is_match == (operator in ("In", "Exists"))
        case "CrossNamespacePodAffinity":
            fields = (path[-1] for path, _ in tree.walk_tree(get_map(spec, "affinity")) if path)
            return any(field in ("namespaces", "namespaceSelector") for field in fields)
    return False
