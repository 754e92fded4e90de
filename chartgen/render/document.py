"""A Kubernetes object in a chart. Install-time values, such as the release name, are placeholders in its data."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, NamedTuple, TypeAlias

import yaml12

from chartgen.findings import KeyPath, Span
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.values import placeholders
from chartgen.values.placeholders import (
    PLACEHOLDER,
    PLACEHOLDER_START,
    Expression,
    is_entries_placeholder,
    quote_go_string,
)

# evaluates a Helm expression: to a string, or to data for entries that Helm renders
ExpressionEvaluator: TypeAlias = Callable[[Expression], Any]


class ChangedField(NamedTuple):
    """A field that a patch or a flag changed."""

    path: KeyPath
    # the flag, or the file and line of the patch
    changed_by: str
    span: Span | None = None


class BaselineObject(NamedTuple):
    """A live object from a baseline. The chart renders it verbatim for the given release and namespace."""

    release: str
    namespace: str
    data: Mapping[str, Any]


@dataclass(frozen=True, eq=False, slots=True)
class Document:
    """A Kubernetes object in a chart.

    Documents are never modified, so functions can cache results for each document.
    """

    # the whole object; if `text` is set, only the apiVersion, kind and metadata
    head: dict[str, Any]
    # the file in the chart's `templates/` that contains the object
    template: str
    # the Helm condition under which the object is rendered, or ""
    only_if: str = ""
    # the pregenerated YAML of a CRD, or ""
    text: str = ""
    # the paths of the values that the template read
    reads: frozenset[KeyPath] = frozenset()
    # the fields that patches and flags changed
    changed_fields: tuple[ChangedField, ...] = ()
    # the equivalent live object whose formatting the chart preserves
    baseline: BaselineObject | None = None
    # the object with placeholders for its install-time values, if it has any
    template_data: dict[str, Any] | None = None
    # the location of each field, for an extra manifest from a patch file
    field_spans: Mapping[KeyPath, Span] | None = None

    @property
    def kind(self) -> str:
        return str(self.head.get("kind"))

    @property
    def name(self) -> str:
        return get_object_name(self.head)

    @property
    def identity(self) -> tuple[str, str, str, str]:
        metadata = self.head.get("metadata", {})
        return str(self.head.get("apiVersion")), self.kind, str(metadata.get("namespace") or ""), self.name

    @property
    def data(self) -> dict[str, Any]:
        """The whole object. Do not modify it."""
        return _parse_yaml(self.text) if self.text else self.head

    def resolve_for_release(self, release: str, namespace: str) -> "Document":
        """Return the document as the chart's template renders it for a release."""
        if self.template_data is not None:
            return replace(self, head=self.template_data, template_data=None)
        if self.baseline is None or (self.baseline.release, self.baseline.namespace) != (release, namespace):
            return self
        return replace(self, head=dict(self.baseline.data), text="", baseline=None)


def get_object_name(data: Mapping[str, Any]) -> str:
    return str(data.get("metadata", {}).get("name"))


@lru_cache(256)
def _parse_yaml(text: str) -> dict[str, Any]:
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


def get_install_order(data: Mapping[str, Any], *, upgrade: bool = False) -> tuple[int, int, int, str]:
    """Return a sort key for the order in which an install or upgrade creates objects.

    The first element is BEFORE for hooks that run before the action, WITH for regular objects, AFTER for hooks that run
    after it, and ELSE for all other hooks, such as tests.
    """
    kind, name = str(data.get("kind")), get_object_name(data)
    annotations = data.get("metadata", {}).get("annotations") or {}
    rank = INSTALL_ORDER.index(kind) if kind in INSTALL_ORDER else len(INSTALL_ORDER)
    hook = annotations.get("helm.sh/hook")
    if hook is None:
        return WITH, 0, rank, name
    events = {event.strip() for event in str(hook).split(",")}
    action = "upgrade" if upgrade else "install"
    phase = BEFORE if f"pre-{action}" in events else AFTER if f"post-{action}" in events else ELSE
    weight = str(annotations.get("helm.sh/hook-weight"))
    # Helm treats a non-numeric weight as 0
    return phase, int(weight) if re.fullmatch(r"[+-]?[0-9]+", weight) else 0, rank, name


def drop_nulls(value: Any) -> Any:
    """Return `value` without null-valued keys, recursively, because Kubernetes treats them as missing."""
    if isinstance(value, dict):
        return {key: item if type(item) is str else drop_nulls(item) for key, item in value.items() if item is not None}
    return [drop_nulls(item) for item in value] if isinstance(value, list) else value


def split_manifests(text: str) -> list[str]:
    """Split a template's output into its non-empty YAML documents."""
    # few templates have a separator, and `in` is much faster than a pattern that starts with `^`
    parts = re.split(r"(?m)^---\s*$", text) if "---" in text else [text]
    return [part for part in parts if part.strip()]


def parse_manifest(text: str) -> Any:
    """Parse YAML, dropping null-valued keys. Raise ValueError if it is invalid."""
    return drop_nulls(yaml12.parse_yaml(text))


@lru_cache(2000)
def format_as_template(document: Document) -> str:
    """Format a document as Helm template source."""
    if document.text:
        text = placeholders.convert_to_template(document.text)
    else:
        data = document.template_data or document.data
        text = _protect_trailing_newline(format_block_yaml(data, placeholders.convert_scalar_to_template), data)
    if document.baseline is not None:
        text = _format_baseline_branch(document.baseline, text)
    return f"{{{{- if {document.only_if} }}}}\n{text}{{{{- end }}}}\n" if document.only_if else text


def _protect_trailing_newline(text: str, data: Any) -> str:
    """Append a comment if the last value is a string that ends with a newline, which Helm would otherwise strip."""
    while isinstance(data, (dict, list)) and data:
        data = next(reversed(data.values())) if isinstance(data, dict) else data[-1]
    return text + "# end\n" if isinstance(data, str) and data.endswith("\n") else text


def _format_baseline_branch(baseline: BaselineObject, default_text: str) -> str:
    """Return template source that renders the baseline's object in its Helm release, and `default_text` otherwise."""
    release, namespace = quote_go_string(baseline.release), quote_go_string(baseline.namespace)
    text = _protect_trailing_newline(format_block_yaml(baseline.data, placeholders.convert_to_template), baseline.data)
    return (
        f"{{{{- if and (eq .Release.Name {release}) (eq .Release.Namespace {namespace}) }}}}\n"
        f"{text}{{{{- else }}}}\n{default_text}{{{{- end }}}}\n"
    )


def format_as_manifest(document: Document, evaluate: ExpressionEvaluator) -> str:
    """Format a document as plain YAML, with its placeholders evaluated."""
    if document.text:
        return str(resolve_placeholders(document.text, evaluate))
    return format_block_yaml(resolve_placeholders(document.data, evaluate))


def resolve_placeholders(data: Any, evaluate: ExpressionEvaluator) -> Any:
    """Return `data` with its placeholders evaluated.

    A placeholder within a longer string becomes text. A placeholder that is a whole value can become any type.
    """
    if isinstance(data, str):
        if PLACEHOLDER_START not in data:
            return data
        if PLACEHOLDER.fullmatch(data):
            return evaluate(placeholders.decode_placeholder(data))
        return placeholders.replace_placeholders(data, lambda expression: str(evaluate(expression)))
    if isinstance(data, dict):
        entries: dict[Any, Any] = {}
        for key, item in data.items():
            if not isinstance(key, str) or PLACEHOLDER_START not in key:
                is_literal = isinstance(item, str) and PLACEHOLDER_START not in item
                entries[key] = item if is_literal else resolve_placeholders(item, evaluate)
            elif is_entries_placeholder(key):
                entries.update(evaluate(placeholders.decode_placeholder(key)) or {})
            else:
                name = placeholders.replace_placeholders(key, lambda expression: str(evaluate(expression)))
                entries[name] = resolve_placeholders(item, evaluate)
        return entries
    if isinstance(data, list):
        items: list[Any] = []
        for item in data:
            if is_entries_placeholder(item):
                items += evaluate(placeholders.decode_placeholder(item)) or []
            else:
                items.append(resolve_placeholders(item, evaluate))
        return items
    return data
