"""Report NetworkPolicies that block a port required by Consul."""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any

from chartgen.findings import Finding
from chartgen.kubernetes.accessors import get_map
from chartgen.manifests import origin, reference_extraction
from chartgen.manifests.reference_extraction import PodSummary, get_namespace, mask_placeholders
from chartgen.render.document import Document
from chartgen.values import MergedValues
from chartgen.values.placeholders import PLACEHOLDER

if TYPE_CHECKING:
    from chartgen.network.workloads import Listener, Workload


def check_network_policies(documents: Sequence[Document]) -> Iterator[Finding]:
    """Report each user-written or patched NetworkPolicy that blocks a required port.

    Policies are additive: a port is open if any policy that selects the pod allows it.
    """
    policies = [document for document in documents if document.kind == "NetworkPolicy" and _is_ingress_policy(document)]
    if not any(document.field_spans or document.changed_fields for document in policies):
        return
    # imported lazily: few charts have such a policy
    from chartgen.network.workloads import Workload

    for document in documents:
        pod = reference_extraction.summarize_pod(document)
        if pod is None:
            continue
        selecting = [policy for policy in policies if _is_pod_selected(policy, pod)]
        user_policy = next((policy for policy in selecting if policy.field_spans or policy.changed_fields), None)
        blocked = {
            listener.number: listener.blocked
            for listener in _list_required_listeners(Workload(document.data))
            if not any(_is_port_allowed(policy, listener) for policy in selecting)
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


def _list_required_listeners(workload: "Workload") -> "list[Listener]":
    """Return the ports that Consul requires of a workload. If there is an HTTPS port, components do not use HTTP."""
    unused = "http" if workload.select_listeners("https") else ""
    return [listener for listener in workload.listeners if listener.blocked and listener.name != unused]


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


def _is_port_allowed(policy: Document, listener: "Listener") -> bool:
    """Return whether a policy allows traffic to a port from at least one source."""
    number, protocol = listener.number, listener.protocol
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
                first_port in (None, number, listener.name) or in_range
            ):
                return True
    return False
