"""Apply the values under `pods` to a chart's pod templates.

`pods.defaults` fills in what a pod lacks. `pods.<workload>` takes precedence over all other values, and a null there
suppresses a default. A workload is a component with pods, named after its directory in `templates/`.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any, NamedTuple

import yaml12

from chartgen.findings import Finding, Path, Rejected, dotted
from chartgen.kubernetes.pod_template import template_path
from chartgen.render import components
from chartgen.render.document import Document, without_nulls
from chartgen.values import merging, tree

KEY, DEFAULTS, RESTRICTED = "pods", "defaults", "restricted"
# what the `restricted` Pod Security Standard requires of a container; most images specify their user by name, which
# Kubernetes cannot verify as non-root
_RESTRICTED_CONTEXT = {
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "runAsNonRoot": True,
    "runAsUser": 100,
    "seccompProfile": {"type": "RuntimeDefault"},
}
# the pods that Consul creates for Gateway API gateways, and the keys that it supports for them
API_GATEWAY, _API_GATEWAY_KEYS = "apiGateway", ("nodeSelector", "tolerations", "resources")

# the pod template field or container field that each key sets
_POD_FIELDS: Mapping[str, Path] = {
    "labels": ("metadata", "labels"),
    "annotations": ("metadata", "annotations"),
    **{
        name: ("spec", name)
        for name in (
            "nodeSelector", "tolerations", "affinity", "topologySpreadConstraints", "priorityClassName",
            "securityContext", "volumes",
        )
    },
}  # fmt: skip
_CONTAINER_FIELDS = {
    "resources": "resources",
    "containerSecurityContext": "securityContext",
    "imagePullPolicy": "imagePullPolicy",
    "env": "env",
    "volumeMounts": "volumeMounts",
}
# labels that Services and other selectors use to find pods
_SELECTOR_LABELS = ("app", "component", "release")
# lists that are extended, each with the key that identifies an item
_LIST_MERGE_KEYS = {"tolerations": "", "env": "name", "volumes": "name", "volumeMounts": "mountPath"}


class _Setting(NamedTuple):
    """A value from `pods` for one workload. If `wins` is true, it takes precedence over the pod's own value."""

    path: Path
    value: Any
    wins: bool

    @property
    def name(self) -> str:
        return "containerSecurityContext" if self.path == (KEY, RESTRICTED) else str(self.path[-1])

    def refused(self, message: str, hint: str, *subpath: str | int) -> Rejected:
        return Rejected([Finding("bad-pods", message, path=(*self.path, *subpath), hint=hint)])


def workload(document: Document) -> str:
    """Return the name of the workload that an object belongs to, such as `serverAclInit`."""
    return _map_templates_to_workloads()[document.template]


@cache
def _map_templates_to_workloads() -> Mapping[str, str]:
    return {
        template.output: re.sub("-(.)", lambda match: match[1].upper(), component.name)
        for component in components.shipped()
        for template in component.templates
    }


def applied(documents: Sequence[Document], pods: Mapping[str, Any] | None) -> tuple[Document, ...]:
    """Apply the values in `pods` to the documents. Raise `Rejected` if a value is invalid for a pod."""
    return tuple(_apply_settings(document, pods) for document in documents) if pods else tuple(documents)


def for_api_gateways(name: str, class_value: Any, pods: Mapping[str, Any] | None) -> Any:
    """Return a value for API gateway pods, merging `pods` into the gateway class's value (data or a YAML string)."""
    for option in _settings(pods or {}, API_GATEWAY):
        if option.name == name:
            class_value = _merge_setting(
                option,
                yaml12.parse_yaml(class_value) if isinstance(class_value, str) and class_value else class_value or None,
            )
    return class_value


def changed(new: Mapping[str, Any], old: Mapping[str, Any]) -> Iterator[Path]:
    """Return the paths under `pods` that differ between two sets of values."""
    paths = {path[:3]: None for values in (new, old) for path in tree.leaves(values.get(KEY), (KEY,)) if len(path) > 2}
    return (path for path in paths if not tree.same(tree.at(new, path), tree.at(old, path)))


def _settings(pods: Mapping[str, Any], workload: str) -> Iterator[_Setting]:
    """Yield the `pods` values for a workload, in order of increasing precedence."""
    overrides = pods.get(workload) or {}
    if pods.get(RESTRICTED):
        yield _Setting((KEY, RESTRICTED), _RESTRICTED_CONTEXT, wins=False)
    for name, value in (pods.get(DEFAULTS) or {}).items():
        if value is not None and (name not in overrides or overrides[name] is not None):
            yield _Setting((KEY, DEFAULTS, name), value, wins=False)
    for name, value in overrides.items():
        if value is not None:
            yield _Setting((KEY, workload, name), value, wins=True)


def _apply_settings(document: Document, pods: Mapping[str, Any]) -> Document:
    pod_path = template_path(document.head)
    reads = document.reads
    if (KEY,) in reads:
        # the template read all of `pods` for the gateway class
        gateway_paths = (option.path for option in _settings(pods, API_GATEWAY) if option.name in _API_GATEWAY_KEYS)
        reads = (reads - {(KEY,)}).union(gateway_paths)
    if pod_path is None:
        return document if reads is document.reads else replace(document, reads=reads)
    data = document.head
    options = [*_settings(pods, workload(document))]
    for option in options:
        _check_type(option)
        if option.name == "labels":
            _check_labels(option, document)
        for path in _fields(option.name, tree.at(data, pod_path)):
            current = tree.at(data, (*pod_path, *path))
            data = tree.replaced(data, (*pod_path, *path), _merge_setting(option, current))
    return replace(document, head=without_nulls(data), reads=reads.union(option.path for option in options))


def _fields(name: str, template: Mapping[str, Any]) -> Iterator[Path]:
    """Yield the pod template fields that a key sets. Unknown keys, which validation reports, set none."""
    if name in _POD_FIELDS:
        yield _POD_FIELDS[name]
    if name not in _CONTAINER_FIELDS:
        return
    for containers in ("initContainers", "containers"):
        for index, _ in enumerate(template["spec"].get(containers) or ()):
            yield ("spec", containers, index, _CONTAINER_FIELDS[name])


def _merge_setting(option: _Setting, current: Any) -> Any:
    """Merge a `pods` value into a field's `current` value."""
    value = option.value
    if current is None:
        return value
    if isinstance(value, (dict, list)) and not isinstance(current, (dict, list)):
        message = f"{dotted(option.path)} cannot be merged with an install-time value"
        raise option.refused(message, "remove this key, or set the other value at build time")
    if option.name in _LIST_MERGE_KEYS:
        return _merge_items(option, current)
    if option.name == "containerSecurityContext" and current.get("privileged") and not option.wins:
        # most restrictions conflict with a privileged container
        return current
    # the pod's own keys stay first
    return merging.merge_layers(current, value if option.wins else merging.merge_layers(value, current))


def _merge_items(option: _Setting, current: list[Any]) -> list[Any]:
    """Merge the items of a `pods` value into a list, keeping one item per identity."""
    key = _LIST_MERGE_KEYS[option.name]

    def get_identity(item: Any) -> str:
        return str(item.get(key)) if key and isinstance(item, dict) else json.dumps(item, sort_keys=True)

    existing_ids = {get_identity(item) for item in current}
    new_items = {get_identity(item): item for item in option.value}
    if option.name == "volumes":
        for index, name in enumerate(new_items):
            if name in existing_ids and new_items[name] not in current:
                message = f"the pods already have a volume named {name}"
                raise option.refused(message, "use a different volume name", index, "name")
    existing_items = [new_items.get(get_identity(item), item) if option.wins else item for item in current]
    return [*existing_items, *(item for item in option.value if get_identity(item) not in existing_ids)]


def _check_type(option: _Setting) -> None:
    """Raise Rejected if a value that is merged item by item has the wrong type, which lenient mode lets through."""
    if option.name == "labels" and not isinstance(option.value, Mapping):
        raise option.refused(f"{dotted(option.path)} is not a map", "write one `name: value` entry per label")
    if option.name in _LIST_MERGE_KEYS and not isinstance(option.value, list):
        raise option.refused(f"{dotted(option.path)} is not a list", "start each entry with `- `")


def _check_labels(option: _Setting, document: Document) -> None:
    """Raise `Rejected` if the value sets a label that a selector uses to find the pods."""
    selector = tree.at(document.head, ("spec", "selector", "matchLabels")) or {}
    for name in option.value:
        if name in _SELECTOR_LABELS or name in selector:
            message = f"label {name} cannot be overridden: the {document.kind} or a Service uses it to select the pods"
            raise option.refused(message, "use a different label name", name)
