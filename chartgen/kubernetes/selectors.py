"""Evaluate label selectors, node selectors and tolerations as Kubernetes does."""

from collections.abc import Iterable, Mapping
from typing import Any

from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items


def list_unmatched_keys(labels: Mapping[str, Any], selector: Any) -> list[str]:
    """Return the label key of each requirement of a selector that the labels do not meet."""
    keys = [key for key, value in get_map(selector, "matchLabels").items() if labels.get(key) != value]
    requirements = (as_map(item) for _, item in iter_list_items(selector, "matchExpressions"))
    return keys + [str(item.get("key")) for item in requirements if not _meets_requirement(labels, item)]


def matches_label_selector(selector: Any, labels: Mapping[str, Any]) -> bool:
    """Return whether labels meet all requirements of a selector. An empty or missing selector matches everything."""
    return not list_unmatched_keys(labels, selector)


def is_selected_by(labels: Mapping[str, Any], selector: Any) -> bool:
    """Return whether a selector matches labels, in the fields where a missing selector matches nothing."""
    return isinstance(selector, dict) and matches_label_selector(selector, labels)


def matches_node_selector_term(node: Mapping[str, Any], term: Any) -> bool:
    """Return whether a NodeSelectorTerm matches a node. An empty term matches nothing."""
    labels, fields = get_map(node["metadata"], "labels"), {"metadata.name": node["metadata"]["name"]}
    results = [
        *(_meets_requirement(labels, requirement) for _, requirement in iter_list_items(term, "matchExpressions")),
        *(_meets_requirement(fields, requirement) for _, requirement in iter_list_items(term, "matchFields")),
    ]
    return bool(results) and all(results)


def _meets_requirement(labels: Mapping[str, Any], requirement: Any) -> bool:
    value, operator = labels.get(str(as_map(requirement).get("key"))), str(as_map(requirement).get("operator"))
    values = [item for _, item in iter_list_items(requirement, "values")]
    match operator:
        case "In" | "NotIn":
            return (value in values) == (operator == "In")
        case "Exists" | "DoesNotExist":
            return (value is not None) == (operator == "Exists")
        case "Gt" | "Lt" if values and all(str(text).removeprefix("-").isdecimal() for text in (value, values[0])):
            difference = int(str(value)) - int(values[0])
            return difference > 0 if operator == "Gt" else difference < 0
    return False


def is_tolerated(taint: Mapping[str, Any], tolerations: Iterable[Mapping[str, Any]]) -> bool:
    """Return whether any of the tolerations matches a taint."""
    return any(
        toleration.get("effect") in (None, "", taint.get("effect"))
        and toleration.get("key") in (None, "", taint.get("key"))
        and (
            toleration.get("operator") not in (None, "", "Equal")
            or (toleration.get("value") or "") == (taint.get("value") or "")
        )
        for toleration in tolerations
    )
