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

from chartgen.findings import Finding, KeyPath, Rejected, format_path
from chartgen.kubernetes.pod_template import find_pod_template_path
from chartgen.render import components
from chartgen.render.document import Document, drop_nulls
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
_POD_FIELDS: Mapping[str, KeyPath] = {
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
_INIT_RESOURCES = "initContainerResources"
_CONTAINER_FIELDS = {
    "resources": "resources",
    _INIT_RESOURCES: "resources",
    "containerSecurityContext": "securityContext",
    "imagePullPolicy": "imagePullPolicy",
    "env": "env",
    "volumeMounts": "volumeMounts",
}
# labels that Services and other selectors use to find pods
_SELECTOR_LABELS = ("app", "component", "release")
# lists that are extended, each with the key that identifies an item
_LIST_MERGE_KEYS = {"tolerations": "", "env": "name", "volumes": "name", "volumeMounts": "mountPath"}


class _PodOption(NamedTuple):
    """A value under `pods` that applies to one workload."""

    path: KeyPath
    value: Any
    # whether the value overrides the pod template instead of only filling in missing fields
    takes_precedence: bool

    @property
    def name(self) -> str:
        return "containerSecurityContext" if self.path == (KEY, RESTRICTED) else str(self.path[-1])

    def build_error(self, message: str, hint: str, *subpath: str | int) -> Rejected:
        return Rejected([Finding("bad-pods", message, path=(*self.path, *subpath), hint=hint)])


def get_workload_name(document: Document) -> str:
    """Return the name of the workload that an object belongs to, such as `serverAclInit`."""
    return _map_templates_to_workloads()[document.template]


@cache
def _map_templates_to_workloads() -> Mapping[str, str]:
    return {
        template.output: re.sub("-(.)", lambda match: match[1].upper(), component.name)
        for component in components.load_components()
        for template in component.templates
    }


def apply_pod_options(documents: Sequence[Document], pods: Mapping[str, Any] | None) -> tuple[Document, ...]:
    """Apply the values in `pods` to the documents. Raise `Rejected` if a value is invalid for a pod."""
    return tuple(_apply_options_to_document(document, pods) for document in documents) if pods else tuple(documents)


def merge_api_gateway_value(name: str, class_value: Any, pods: Mapping[str, Any] | None) -> Any:
    """Return `class_value`, the managed GatewayClass's value for `name`, merged with the matching `pods` options.

    `class_value` may be a YAML string.
    """
    for option in _iter_pod_options(pods or {}, API_GATEWAY):
        if option.name == name:
            class_value = _merge_pod_option(
                option,
                yaml12.parse_yaml(class_value) if isinstance(class_value, str) and class_value else class_value or None,
            )
    return class_value


def iter_changed_pod_paths(new: Mapping[str, Any], old: Mapping[str, Any]) -> Iterator[KeyPath]:
    """Yield the paths under `pods` that differ between two sets of values."""
    paths = {
        path[:3]: None
        for values in (new, old)
        for path in tree.collect_leaves(values.get(KEY), (KEY,))
        if len(path) > 2
    }
    return (path for path in paths if not tree.is_identical(tree.get_value(new, path), tree.get_value(old, path)))


def _iter_pod_options(pods: Mapping[str, Any], workload: str) -> Iterator[_PodOption]:
    """Yield the `pods` values for a workload, in order of increasing precedence."""
    overrides = pods.get(workload) or {}
    if pods.get(RESTRICTED):
        yield _PodOption((KEY, RESTRICTED), _RESTRICTED_CONTEXT, takes_precedence=False)
    # the resources of init containers win over those of all containers: the first default wins, and the last override
    for name, value in sorted((pods.get(DEFAULTS) or {}).items(), key=lambda item: item[0] != _INIT_RESOURCES):
        if value is not None and (name not in overrides or overrides[name] is not None):
            yield _PodOption((KEY, DEFAULTS, name), value, takes_precedence=False)
    for name, value in sorted(overrides.items(), key=lambda item: item[0] == _INIT_RESOURCES):
        if value is not None:
            yield _PodOption((KEY, workload, name), value, takes_precedence=True)


def _apply_options_to_document(document: Document, pods: Mapping[str, Any]) -> Document:
    """Return a document with the `pods` values merged into its pod template, if it has a pod template."""
    pod_path = find_pod_template_path(document.head)
    reads = document.reads
    if (KEY,) in reads:
        # the template read all of `pods` for the gateway class
        gateway_paths = (
            option.path for option in _iter_pod_options(pods, API_GATEWAY) if option.name in _API_GATEWAY_KEYS
        )
        reads = (reads - {(KEY,)}).union(gateway_paths)
    if pod_path is None:
        return document if reads is document.reads else replace(document, reads=reads)
    data = document.head
    options = [*_iter_pod_options(pods, get_workload_name(document))]
    for option in options:
        _validate_option_type(option)
        if option.name == "labels":
            _reject_selector_label_overrides(option, document)
        for path in _iter_target_fields(option.name, tree.get_value(data, pod_path)):
            current = tree.get_value(data, (*pod_path, *path))
            data = tree.replace_value(data, (*pod_path, *path), _merge_pod_option(option, current))
    return replace(document, head=drop_nulls(data), reads=reads.union(option.path for option in options))


def _iter_target_fields(name: str, template: Mapping[str, Any]) -> Iterator[KeyPath]:
    """Yield the paths of the pod template fields that a `pods` key sets. An unknown key yields nothing."""
    if name in _POD_FIELDS:
        yield _POD_FIELDS[name]
    if name not in _CONTAINER_FIELDS:
        return
    for containers in ("initContainers",) if name == _INIT_RESOURCES else ("initContainers", "containers"):
        for index, _ in enumerate(template["spec"].get(containers) or ()):
            yield ("spec", containers, index, _CONTAINER_FIELDS[name])


def _merge_pod_option(option: _PodOption, current: Any) -> Any:
    """Merge a `pods` value into a field's `current` value."""
    value = option.value
    if current is None:
        return value
    if isinstance(value, (dict, list)) and not isinstance(current, (dict, list)):
        message = f"{format_path(option.path)} cannot be merged with an install-time value"
        raise option.build_error(message, "remove this key, or set the other value at build time")
    if option.name in _LIST_MERGE_KEYS:
        return _merge_list_items(option, current)
    if option.name == "containerSecurityContext" and current.get("privileged") and not option.takes_precedence:
        # most restrictions conflict with a privileged container
        return current
    # the pod's own keys stay first
    return merging.merge_layers(current, value if option.takes_precedence else merging.merge_layers(value, current))


def _merge_list_items(option: _PodOption, current: list[Any]) -> list[Any]:
    """Merge the items of a `pods` value into a list, matching items by their merge key."""
    key = _LIST_MERGE_KEYS[option.name]

    def get_identity(item: Any) -> str:
        return str(item.get(key)) if key and isinstance(item, dict) else json.dumps(item, sort_keys=True)

    existing_ids = {get_identity(item) for item in current}
    new_items = {get_identity(item): item for item in option.value}
    if option.name == "volumes":
        for index, name in enumerate(new_items):
            if name in existing_ids and new_items[name] not in current:
                message = f"the pods already have a volume named {name}"
                raise option.build_error(message, "use a different volume name", index, "name")
    existing_items = [new_items.get(get_identity(item), item) if option.takes_precedence else item for item in current]
    return [*existing_items, *(item for item in option.value if get_identity(item) not in existing_ids)]


def _validate_option_type(option: _PodOption) -> None:
    """Raise `Rejected` if `labels` is not a map or a mergeable list is not a list, which `--lenient` lets through."""
    if option.name == "labels" and not isinstance(option.value, Mapping):
        raise option.build_error(f"{format_path(option.path)} is not a map", "write one `name: value` entry per label")
    if option.name in _LIST_MERGE_KEYS and not isinstance(option.value, list):
        raise option.build_error(f"{format_path(option.path)} is not a list", "start each entry with `- `")


def _reject_selector_label_overrides(option: _PodOption, document: Document) -> None:
    """Raise `Rejected` if a `pods` value overrides a selector label."""
    selector = tree.get_value(document.head, ("spec", "selector", "matchLabels")) or {}
    for name in option.value:
        if name in _SELECTOR_LABELS or name in selector:
            message = f"cannot override label {name}: the {document.kind} or a Service selects the pods by this label"
            raise option.build_error(message, "use a different label name", name)
