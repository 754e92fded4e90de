"""Match labels against a LabelSelector."""

from collections.abc import Mapping
from typing import Any

from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items


def list_unmatched_keys(labels: Mapping[str, Any], selector: Any) -> list[str]:
    """Return the label key of each requirement of a selector that the labels do not meet."""
    keys = [key for key, value in get_map(selector, "matchLabels").items() if labels.get(key) != value]
    for _, item in iter_list_items(selector, "matchExpressions"):
        key, operator = str(as_map(item).get("key")), as_map(item).get("operator")
        values = [value for _, value in iter_list_items(item, "values")]
        is_match = labels.get(key) in values if operator in ("In", "NotIn") else key in labels
        if is_match != (operator in ("In", "Exists")):
            keys.append(key)
    return keys


def matches_label_selector(selector: Any, labels: Mapping[str, Any]) -> bool:
    """Return whether labels meet all requirements of a selector. An empty selector matches everything."""
    return not list_unmatched_keys(labels, selector)
