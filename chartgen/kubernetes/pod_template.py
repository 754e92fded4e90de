"""Locate the pod template of an object."""

from collections.abc import Mapping
from typing import Any

from chartgen.findings import KeyPath
from chartgen.values import tree


def find_pod_template_path(data: Mapping[str, Any]) -> KeyPath | None:
    """Return the path of an object's pod template: () for a Pod, None if the object creates no pods."""
    if data.get("kind") == "Pod":
        return ()
    path = ("spec", "jobTemplate", "spec", "template") if data.get("kind") == "CronJob" else ("spec", "template")
    return path if isinstance(tree.get_value(data, (*path, "spec", "containers")), list) else None


def get_pod_spec(data: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the PodSpec of an object, or an empty map if it creates no pods."""
    path = find_pod_template_path(data)
    spec = tree.get_value(data, (*path, "spec")) if path is not None else None
    return spec if isinstance(spec, Mapping) else {}
