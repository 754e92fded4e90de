"""A Kubernetes object in a chart. Install-time values, such as the name of the release, are placeholders in its data."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, NamedTuple, TypeAlias

import yaml12

from chartgen.findings import Path, Span
from chartgen.render.yaml_writer import block_yaml
from chartgen.values import placeholders
from chartgen.values.placeholders import OPEN, PLACEHOLDER, Expression, go_quote, is_entries

# returns the value of a Helm expression: text, or data for entries that Helm writes
Answer: TypeAlias = Callable[[Expression], Any]


class Mark(NamedTuple):
    """A field that a patch or a flag changed. `by` names the flag, or the file and line of the patch."""

    path: Path
    by: str
    span: Span | None = None


class BaselineObject(NamedTuple):
    """An object of a baseline: the chart has it as it runs in that release."""

    release: str
    namespace: str
    data: Mapping[str, Any]


@dataclass(frozen=True, eq=False, slots=True)
class Document:
    """An object, its template, and the Helm condition for installing it (or "").

    `head` is the whole object. Definitions of custom resources also have a ready `text`; their `head` has only the kind and
    the metadata. `reads` are the values that the template read, `marks` the fields that patches and flags changed.
    `template_data` is the object as the chart contains it, if Helm fills in install-time values. `written` has the places of the
    fields of an object that the user wrote in a file of patches.

    Documents are never modified, so functions can cache results for them.
    """

    head: dict[str, Any]
    template: str
    only_if: str = ""
    text: str = ""
    reads: frozenset[Path] = frozenset()
    marks: tuple[Mark, ...] = ()
    baseline: BaselineObject | None = None
    template_data: dict[str, Any] | None = None
    written: Mapping[Path, Span] | None = None

    @property
    def kind(self) -> str:
        return str(self.head.get("kind"))

    @property
    def name(self) -> str:
        return name_of(self.head)

    @property
    def identity(self) -> tuple[str, str, str, str]:
        metadata = self.head.get("metadata", {})
        return str(self.head.get("apiVersion")), self.kind, str(metadata.get("namespace") or ""), self.name

    @property
    def data(self) -> dict[str, Any]:
        """The whole object. Do not modify it."""
        return _parsed(self.text) if self.text else self.head

    def for_release(self, release: str, namespace: str) -> "Document":
        """Return the document as the chart's template renders it for a release."""
        if self.template_data is not None:
            return replace(self, head=self.template_data, template_data=None)
        if self.baseline is None or (self.baseline.release, self.baseline.namespace) != (release, namespace):
            return self
        return replace(self, head=dict(self.baseline.data), text="", baseline=None)


def name_of(data: Mapping[str, Any]) -> str:
    return str(data.get("metadata", {}).get("name"))


@lru_cache(256)
def _parsed(text: str) -> dict[str, Any]:
    data: Any = yaml12.parse_yaml(text)
    return dict(data)


# the order in which Helm creates objects; all other kinds come after these
INSTALL_ORDER = (
    "PriorityClass", "Namespace", "NetworkPolicy", "ResourceQuota", "LimitRange", "PodSecurityPolicy",
    "PodDisruptionBudget", "ServiceAccount", "Secret", "SecretList", "ConfigMap", "StorageClass", "PersistentVolume",
    "PersistentVolumeClaim", "CustomResourceDefinition", "ClusterRole", "ClusterRoleList", "ClusterRoleBinding",
    "ClusterRoleBindingList", "Role", "RoleList", "RoleBinding", "RoleBindingList", "Service", "DaemonSet", "Pod",
    "ReplicationController", "ReplicaSet", "Deployment", "HorizontalPodAutoscaler", "StatefulSet", "Job", "CronJob",
    "IngressClass", "Ingress", "APIService", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration",
)  # fmt: skip
BEFORE, WITH, AFTER, ELSE = range(4)


def install_order(data: Mapping[str, Any], *, upgrade: bool = False) -> tuple[int, int, int, str]:
    """A sort key for the order in which an install or an upgrade creates objects.

    The first part is BEFORE for hooks that run before the release, WITH for the release, AFTER for hooks that run after it,
    and ELSE for all other hooks, such as tests.
    """
    kind, name = str(data.get("kind")), name_of(data)
    annotations = data.get("metadata", {}).get("annotations") or {}
    rank = INSTALL_ORDER.index(kind) if kind in INSTALL_ORDER else len(INSTALL_ORDER)
    hook = annotations.get("helm.sh/hook")
    if hook is None:
        return WITH, 0, rank, name
    events = {event.strip() for event in str(hook).split(",")}
    moment = "upgrade" if upgrade else "install"
    when = BEFORE if f"pre-{moment}" in events else AFTER if f"post-{moment}" in events else ELSE
    weight = str(annotations.get("helm.sh/hook-weight"))
    # for Helm, text that is not a number is 0
    return when, int(weight) if re.fullmatch(r"[+-]?[0-9]+", weight) else 0, rank, name


def without_nulls(value: Any) -> Any:
    """`value` without keys whose value is null, because Kubernetes treats these as missing."""
    if isinstance(value, dict):
        return {
            key: without_nulls(item) if isinstance(item, (dict, list)) else item
            for key, item in value.items()
            if item is not None
        }
    return [without_nulls(item) for item in value] if isinstance(value, list) else value


def data_of(text: str) -> Any:
    """The data of YAML text, without nulls in maps. Raises ValueError if it is not YAML."""
    return without_nulls(yaml12.parse_yaml(text))


@lru_cache(2000)
def chart_text(document: Document) -> str:
    """The document as Helm template source."""
    if document.text:
        text = placeholders.as_template(document.text)
    else:
        data = document.template_data or document.data
        text = _with_last_line_break(block_yaml(data, placeholders.scalar_as_template), data)
    if document.baseline is not None:
        text = _by_release(document.baseline, text)
    return f"{{{{- if {document.only_if} }}}}\n{text}{{{{- end }}}}\n" if document.only_if else text


def _with_last_line_break(text: str, data: Any) -> str:
    """Adds a comment if the last text ends with a line break, because Helm strips the end of a document."""
    while isinstance(data, (dict, list)) and data:
        data = next(reversed(data.values())) if isinstance(data, dict) else data[-1]
    return text + "# end\n" if isinstance(data, str) and data.endswith("\n") else text


def _by_release(baseline: BaselineObject, own: str) -> str:
    """Template source with the object of the baseline in its release, and the chart's own in all others."""
    release, namespace = go_quote(baseline.release), go_quote(baseline.namespace)
    text = _with_last_line_break(block_yaml(baseline.data, placeholders.as_template), baseline.data)
    return (
        f"{{{{- if and (eq .Release.Name {release}) (eq .Release.Namespace {namespace}) }}}}\n"
        f"{text}{{{{- else }}}}\n{own}{{{{- end }}}}\n"
    )


def installed_text(document: Document, answer: Answer) -> str:
    """The document as plain YAML, with the placeholders replaced."""
    if document.text:
        return str(resolved(document.text, answer))
    return block_yaml(resolved(document.data, answer))


def resolved(data: Any, answer: Answer) -> Any:
    """`data` with the placeholders replaced: with text inside a longer text, else with data."""
    if isinstance(data, str):
        if OPEN not in data:
            return data
        if PLACEHOLDER.fullmatch(data):
            return answer(placeholders.expression(data))
        return placeholders.replaced(data, lambda found: str(answer(found)))
    if isinstance(data, dict):
        out: dict[Any, Any] = {}
        for key, item in data.items():
            if is_entries(key):
                out.update(answer(placeholders.expression(key)) or {})
            else:
                name = placeholders.replaced(key, lambda found: str(answer(found))) if isinstance(key, str) else key
                out[name] = resolved(item, answer)
        return out
    if isinstance(data, list):
        items: list[Any] = []
        for item in data:
            if is_entries(item):
                items += answer(placeholders.expression(item)) or []
            else:
                items.append(resolved(item, answer))
        return items
    return data
