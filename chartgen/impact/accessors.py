"""Read the parts of Kubernetes objects that have a meaning to Helm or to the chart. Objects may be malformed."""

from collections.abc import Iterable, Mapping
from typing import Any

from chartgen.kubernetes.accessors import get_map, iter_list_items


def list_maps(node: Any, *keys: str) -> list[Any]:
    """Return the maps in the list at `keys`, or an empty list if there is no such list."""
    return [item for _, item in iter_list_items(node, *keys) if isinstance(item, dict)]


def get_component(data: Mapping[str, Any] | None) -> Any:
    """Return an object's `component` label, such as "server", or None."""
    return get_map(get_map(data, "metadata"), "labels").get("component")


def get_annotations(data: Mapping[str, Any] | None) -> Mapping[str, Any]:
    """Return an object's annotations."""
    return get_map(get_map(data, "metadata"), "annotations")


def is_hook(data: Mapping[str, Any] | None) -> bool:
    """Return whether an object has a `helm.sh/hook` annotation."""
    return bool(get_annotations(data).get("helm.sh/hook"))


def index_autoscalers(objects: Iterable[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Map each autoscaled workload, such as `Deployment/gateway`, to its HorizontalPodAutoscaler."""
    autoscalers: dict[str, Mapping[str, Any]] = {}
    for data in objects:
        if data.get("kind") == "HorizontalPodAutoscaler":
            target = get_map(get_map(data, "spec"), "scaleTargetRef")
            autoscalers.setdefault(f"{target.get('kind')}/{target.get('name')}", data)
    return autoscalers
