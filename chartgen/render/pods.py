"""Applies the settings in `pods` to the pods that a chart makes.

`pods.defaults` fills in what a pod does not have. `pods.<workload>` takes precedence over all other settings, and a null there
keeps a default away. A workload is a component with pods, and has the name of its folder in `templates/`.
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
from chartgen.values import tree

KEY, DEFAULTS, RESTRICTED = "pods", "defaults", "restricted"
# what the Pod Security Standard `restricted` requires of a container; most images name their user, which Kubernetes cannot check
_RESTRICTED_CONTEXT = {
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "runAsNonRoot": True,
    "runAsUser": 100,
    "seccompProfile": {"type": "RuntimeDefault"},
}
# the pods that Consul makes for the gateways of the Gateway API, with the settings that it has for them
API_GATEWAY, _OF_API_GATEWAY = "apiGateway", ("nodeSelector", "tolerations", "resources")

# the fields of a pod template and of each container, by setting
_OF_POD: Mapping[str, Path] = {
    "labels": ("metadata", "labels"),
    "annotations": ("metadata", "annotations"),
    **{
        name: ("spec", name)
        for name in (
            "nodeSelector", "tolerations", "affinity", "topologySpreadConstraints", "priorityClassName", "securityContext", "volumes",
        )
    },
}  # fmt: skip
_OF_CONTAINER = {
    "resources": "resources",
    "containerSecurityContext": "securityContext",
    "imagePullPolicy": "imagePullPolicy",
    "env": "env",
    "volumeMounts": "volumeMounts",
}
# labels by which Services and others find pods
_SELECTED = ("app", "component", "release")
# lists to which items are added, with the key that two items cannot share
_ADDED = {"tolerations": "", "env": "name", "volumes": "name", "volumeMounts": "mountPath"}


class _Setting(NamedTuple):
    """A setting for the pods of a workload. `wins` says that it takes precedence over what the pod has."""

    path: Path
    value: Any
    wins: bool

    @property
    def name(self) -> str:
        return "containerSecurityContext" if self.path == (KEY, RESTRICTED) else str(self.path[-1])

    def refused(self, message: str, hint: str, *below: str | int) -> Rejected:
        return Rejected([Finding("bad-pods", message, path=(*self.path, *below), hint=hint)])


def workload(document: Document) -> str:
    """The name of the workload that an object belongs to, such as `serverAclInit`."""
    return _workloads()[document.template]


@cache
def _workloads() -> Mapping[str, str]:
    return {
        template.output: re.sub("-(.)", lambda found: found[1].upper(), component.name)
        for component in components.shipped()
        for template in component.templates
    }


def applied(documents: Sequence[Document], pods: Mapping[str, Any] | None) -> tuple[Document, ...]:
    """The objects, with the settings in `pods`. Raises Rejected if a setting does not fit a pod."""
    return tuple(_with_settings(document, pods) for document in documents) if pods else tuple(documents)


def for_api_gateways(name: str, own: Any, pods: Mapping[str, Any] | None) -> Any:
    """A setting for the pods of API gateways. `own` is its value in the gateway class, which may be YAML in a text."""
    for setting in _settings(pods or {}, API_GATEWAY):
        if setting.name == name:
            own = _combined(setting, yaml12.parse_yaml(own) if isinstance(own, str) and own else own or None)
    return own


def changed(new: Mapping[str, Any], old: Mapping[str, Any]) -> Iterator[Path]:
    """The paths of the settings in `pods` that differ between two sets of values."""
    paths = {path[:3]: None for values in (new, old) for path in tree.leaves(values.get(KEY), (KEY,)) if len(path) > 2}
    return (path for path in paths if not tree.same(tree.at(new, path), tree.at(old, path)))


def _settings(pods: Mapping[str, Any], workload: str) -> Iterator[_Setting]:
    """The settings for a workload, those with precedence last."""
    own = pods.get(workload) or {}
    if pods.get(RESTRICTED):
        yield _Setting((KEY, RESTRICTED), _RESTRICTED_CONTEXT, wins=False)
    for name, value in (pods.get(DEFAULTS) or {}).items():
        if value is not None and (name not in own or own[name] is not None):
            yield _Setting((KEY, DEFAULTS, name), value, wins=False)
    for name, value in own.items():
        if value is not None:
            yield _Setting((KEY, workload, name), value, wins=True)


def _with_settings(document: Document, pods: Mapping[str, Any]) -> Document:
    place = template_path(document.head)
    read = document.reads
    if (KEY,) in read:
        # the template read all of `pods` for the gateway class
        of_gateways = (setting.path for setting in _settings(pods, API_GATEWAY) if setting.name in _OF_API_GATEWAY)
        read = (read - {(KEY,)}).union(of_gateways)
    if place is None:
        return document if read is document.reads else replace(document, reads=read)
    data = document.head
    settings = [*_settings(pods, workload(document))]
    for setting in settings:
        _check_type(setting)
        if setting.name == "labels":
            _check_labels(setting, document)
        for path in _fields(setting.name, tree.at(data, place)):
            own = tree.at(data, (*place, *path))
            data = tree.replaced(data, (*place, *path), _combined(setting, own))
    return replace(document, head=without_nulls(data), reads=read.union(setting.path for setting in settings))


def _fields(name: str, template: Mapping[str, Any]) -> Iterator[Path]:
    """The fields of a pod template that a setting is for. A check has reported unknown settings, which have none."""
    if name in _OF_POD:
        yield _OF_POD[name]
    if name not in _OF_CONTAINER:
        return
    for containers in ("initContainers", "containers"):
        for number, _ in enumerate(template["spec"].get(containers) or ()):
            yield ("spec", containers, number, _OF_CONTAINER[name])


def _combined(setting: _Setting, own: Any) -> Any:
    """The value of a field that has the value `own` without the setting."""
    given = setting.value
    if own is None:
        return given
    if isinstance(given, (dict, list)) and not isinstance(own, (dict, list)):
        message = f"{dotted(setting.path)} cannot be merged with a value that is set at the installation"
        raise setting.refused(message, "remove one of the two")
    if setting.name in _ADDED:
        return _with_items(setting, own)
    if setting.name == "containerSecurityContext" and own.get("privileged") and not setting.wins:
        # most restrictions contradict this
        return own
    # the keys that the pod has stay first
    return tree.merged(own, given if setting.wins else tree.merged(given, own))


def _with_items(setting: _Setting, own: list[Any]) -> list[Any]:
    """The list with the items of a setting. Of two items for the same thing, one remains."""
    key = _ADDED[setting.name]

    def identity(item: Any) -> str:
        return str(item.get(key)) if key and isinstance(item, dict) else json.dumps(item, sort_keys=True)

    there = {identity(item) for item in own}
    given = {identity(item): item for item in setting.value}
    if setting.name == "volumes":
        for number, name in enumerate(given):
            if name in there and given[name] not in own:
                message = f"the pods have a volume {name} already"
                raise setting.refused(message, "choose a different name", number, "name")
    kept = [given.get(identity(item), item) if setting.wins else item for item in own]
    return [*kept, *(item for item in setting.value if identity(item) not in there)]


def _check_type(setting: _Setting) -> None:
    """Raise Rejected if a value that is merged item by item has the wrong type, which lenient mode lets through."""
    if setting.name == "labels" and not isinstance(setting.value, Mapping):
        raise setting.refused(f"{dotted(setting.path)} is not a map", "write one `name: value` entry per label")
    if setting.name in _ADDED and not isinstance(setting.value, list):
        raise setting.refused(f"{dotted(setting.path)} is not a list", "start each entry with `- `")


def _check_labels(setting: _Setting, document: Document) -> None:
    """Raises Rejected if the setting has a label by which others find the pods."""
    selector = tree.at(document.head, ("spec", "selector", "matchLabels")) or {}
    for name in setting.value:
        if name in _SELECTED or name in selector:
            message = f"the label {name} cannot be changed: the {document.kind} or a Service finds its pods by it"
            raise setting.refused(message, "choose a different name for the label", name)
