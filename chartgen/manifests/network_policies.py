"""Report NetworkPolicies that block a port required by Consul."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from chartgen.findings import Finding
from chartgen.kubernetes.accessors import get_map
from chartgen.manifests import origin, reference_extraction
from chartgen.manifests.reference_extraction import PodSummary, get_namespace, mask_placeholders
from chartgen.render.document import Document
from chartgen.values import MergedValues
from chartgen.values.placeholders import PLACEHOLDER

_API_BLOCKED = "other components will not reach the servers"
_GOSSIP_OR_RPC_BLOCKED = "servers and client agents will not reach each other"
# the consequence of blocking a port, by component and port name
_REQUIRED_PORTS: Mapping[str, Mapping[str, str]] = {
    "server": {
        "grpc": "proxies will get no configuration",
        "https": _API_BLOCKED,
        "http": _API_BLOCKED,
        "server": _GOSSIP_OR_RPC_BLOCKED,
        "serflan-tcp": _GOSSIP_OR_RPC_BLOCKED,
        "serflan-udp": _GOSSIP_OR_RPC_BLOCKED,
    },
    "connect-injector": {"webhook-server": "Kubernetes will not be able to create injected pods"},
    "mesh-gateway": {"gateway": "no traffic will reach the gateway"},
    "terminating-gateway": {"gateway": "no traffic will reach the gateway"},
}


def check_network_policies(documents: Sequence[Document]) -> Iterator[Finding]:
    """Report each user-written or patched NetworkPolicy that blocks a required port.

    Policies are additive: a port is open if any policy that selects the pod allows it.
    """
    policies = [document for document in documents if document.kind == "NetworkPolicy" and _is_ingress_policy(document)]
    if not any(document.field_spans or document.changed_fields for document in policies):
        return
    for pod in filter(None, map(reference_extraction.summarize_pod, documents)):
        selecting = [policy for policy in policies if _is_pod_selected(policy, pod)]
        user_policy = next((policy for policy in selecting if policy.field_spans or policy.changed_fields), None)
        blocked = {
            port["containerPort"]: reason
            for port, reason in _iter_required_ports(pod)
            if not any(_is_port_allowed(policy, port) for policy in selecting)
        }
        if user_policy is not None and blocked:
            ports, component = ", ".join(map(str, blocked)), pod.labels["component"]
            reasons = "; ".join(dict.fromkeys(blocked.values()))
            message = (
                f"NetworkPolicy {mask_placeholders(user_policy.name)} blocks port {ports} of {component}: {reasons}"
            )
            spans = origin.find_field_origin(user_policy, ("spec", "ingress"), None, MergedValues((), {}, {}))[1]
            yield Finding("network-policy-closes-port", message, spans=spans, found=ports)


def _is_ingress_policy(policy: Document) -> bool:
    return "Ingress" in (get_map(policy.data, "spec").get("policyTypes") or ["Ingress"])


def _iter_required_ports(pod: PodSummary) -> Iterator[tuple[Mapping[str, Any], str]]:
    """Yield each port that the pod's component requires, with the consequence of blocking it."""
    consequences = _REQUIRED_PORTS.get(str(pod.labels.get("component")), {})
    for container in pod.containers:
        for port in container.get("ports") or ():
            name = port.get("name")
            if name in consequences and not (name == "http" and "https" in pod.ports):
                yield port, consequences[name]


def _is_pod_selected(policy: Document, pod: PodSummary) -> bool:
    """Return whether the pod is in the NetworkPolicy's namespace and matches the policy's `podSelector`."""
    selector = get_map(policy.data, "spec").get("podSelector") or {}
    requirements: list[tuple[str, str, Sequence[Any]]] = [
        (key, "In", [value]) for key, value in (selector.get("matchLabels") or {}).items()
    ]
    requirements += [
        (expression["key"], expression["operator"], expression.get("values") or [])
        for expression in selector.get("matchExpressions") or ()
    ]
    return get_namespace(policy) == pod.namespace and all(
        _is_label_match(pod.labels.get(key), operator, values) for key, operator, values in requirements
    )


def _is_label_match(label: Any, operator: str, values: Sequence[Any]) -> bool:
    """Return whether a label meets a selector requirement. A label set at install time always satisfies `In`."""
    if operator in ("Exists", "DoesNotExist"):
        return (label is not None) == (operator == "Exists")
    is_listed = label in values or bool(PLACEHOLDER.search(str(label)))
    return is_listed if operator == "In" else label not in values


def _is_port_allowed(policy: Document, port: Mapping[str, Any]) -> bool:
    """Return whether a policy allows traffic to a port from at least one source."""
    number, protocol = port["containerPort"], port.get("protocol") or "TCP"
    for rule in get_map(policy.data, "spec").get("ingress") or ():
        if not rule.get("ports"):
            return True
        for rule_port in rule["ports"]:
            first_port = rule_port.get("port")
            in_range = (
                isinstance(first_port, int)
                and isinstance(number, int)
                and first_port <= number <= rule_port.get("endPort", first_port)
            )
            if protocol == (rule_port.get("protocol") or "TCP") and (
                first_port in (None, number, port.get("name")) or in_range
            ):
                return True
    return False
