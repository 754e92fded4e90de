"""Compare two sequences of Kubernetes objects, object by object and field by field."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Any, Literal

from chartgen.findings import KeyPath, Span, format_path
from chartgen.impact import equivalence
from chartgen.impact.normalize import FIELD_GROUPS, normalize_object
from chartgen.secrets.redact import redact_change
from chartgen.secrets.search import get_entry_names
from chartgen.target.placeholders import Placeholders
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap

ChangeType = Literal["added", "removed", "changed"]
# The significance of a difference.
# meaning: the object behaves differently.
# spelling: formatting only, but the API server stores the difference, so a changed pod template replaces pods.
# stored: the API server stores the same object.
Significance = Literal["meaning", "spelling", "stored"]
_SIGNIFICANCE_ORDER: tuple[Significance, ...] = ("stored", "spelling", "meaning")


class ItemName(str):
    """A path segment that selects a list item by name, such as the name of a container."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Cause:
    """A value, flag or patch that causes a difference."""

    # the key of the value, such as `server.replicas`; empty for a flag or patch
    path: KeyPath
    # a file and line, a flag, or "default"; taken from the old state if the new state uses the default
    set_by: str
    span: Span | None = None


@dataclass(frozen=True, slots=True)
class FieldChange:
    """A field that differs between two versions of an object."""

    path: KeyPath
    # None if the old object lacks the field
    old: Any
    # None if the new object lacks the field
    new: Any
    weight: Significance = "meaning"
    causes: tuple[Cause, ...] = ()

    @property
    def changes_behavior(self) -> bool:
        """Whether the difference changes the object's behavior."""
        return self.weight == "meaning"

    @property
    def display_path(self) -> str:
        """The path formatted for display, such as `spec.template.spec.containers[consul].image`."""
        formatted = ""
        for step in self.path:
            if isinstance(step, (ItemName, int)):
                formatted += f"[{step}]"
            else:
                formatted += format_path((step,)) if "." in step or not formatted else f".{step}"
        return formatted


@dataclass(frozen=True, slots=True)
class Change:
    """An object that is added, removed or changed."""

    what: ChangeType
    kind: str
    namespace: str
    name: str
    # None if the object is added
    old: Mapping[str, Any] | None
    # None if the object is removed
    new: Mapping[str, Any] | None
    # the fields that differ, if the object is changed
    fields: tuple[FieldChange, ...] = ()
    # the values, flags or patches that add or remove the object
    causes: tuple[Cause, ...] = ()
    # all objects of the new state, because the effect of a change depends on the objects that use this object
    new_objects: Sequence[Mapping[str, Any]] = field(default=(), repr=False, compare=False)
    # for commands, which must not contain a default release name or namespace
    placeholders: Placeholders = field(default=Placeholders(), repr=False, compare=False)

    @property
    def weight(self) -> Significance:
        """The highest significance among the fields; always "meaning" for an added or removed object."""
        if self.what != "changed":
            return "meaning"
        return max(
            (field_change.weight for field_change in self.fields), key=_SIGNIFICANCE_ORDER.index, default="stored"
        )

    @property
    def title(self) -> str:
        return f"{self.kind}/{self.name}"

    def format_kubectl(self, verb: str, more: str = "") -> str:
        """Format a kubectl command for the object, such as `kubectl delete service dns --namespace consul`.

        `more` is appended to the command.
        """
        name, namespace = self.placeholders.format_name(self.name), self.placeholders.format_namespace(self.namespace)
        in_namespace = f" --namespace {namespace}" if namespace else ""
        return f"kubectl {verb} {self.kind.lower()} {name}{in_namespace}{more and f' {more}'}"


ObjectIdentity = tuple[str, str, str, str]


def get_identity(data: Mapping[str, Any], namespace: str = "") -> ObjectIdentity:
    """Return the group, kind, namespace and name of an object. `namespace` is the Helm release's namespace."""
    kind = str(data.get("kind"))
    metadata = data.get("metadata") or {}
    group = str(data.get("apiVersion", "")).rpartition("/")[0]
    object_namespace = "" if kind in FIELD_GROUPS["cluster_wide"] else str(metadata.get("namespace") or namespace)
    return group, kind, object_namespace, str(metadata.get("name"))


def diff_objects(
    old: Iterable[Mapping[str, Any]],
    new: Iterable[Mapping[str, Any]],
    namespace: str = "",
    *,
    others: Iterable[Mapping[str, Any]] = (),
) -> tuple[Change, ...]:
    """Return a change for each object that differs, sorted by kind, namespace and name.

    Formatting-only differences count. If an object occurs twice, the last one wins, as on the API server. `others` are
    additional objects of the new side that are not compared.
    """
    before = {get_identity(object_, namespace): object_ for object_ in old}
    after = {get_identity(object_, namespace): object_ for object_ in new}
    new_objects = tuple({**{get_identity(object_, namespace): object_ for object_ in others}, **after}.values())
    object_changes = []
    for key in sorted(before.keys() | after.keys(), key=lambda key: (key[1], key[2], key[3], key[0])):
        old_object, new_object = before.get(key), after.get(key)
        if old_object is not None and new_object is not None:
            field_changes = diff_fields(old_object, new_object) if old_object != new_object else ()
            if field_changes:
                object_changes.append(
                    Change("changed", *key[1:], old_object, new_object, field_changes, new_objects=new_objects)
                )
        else:
            what: ChangeType = "removed" if new_object is None else "added"
            object_changes.append(Change(what, *key[1:], old_object, new_object, new_objects=new_objects))
    return tuple(object_changes)


def diff_fields(old: Mapping[str, Any], new: Mapping[str, Any]) -> tuple[FieldChange, ...]:
    """Return the fields that differ between two versions of an object, with secrets redacted."""
    kind = str(new.get("kind"))
    changes_by_path = {
        field_change.path: field_change
        for field_change in _diff_nodes(kind, normalize_object(old), normalize_object(new), ())
    }
    # fields that the API server stores alike differ only in the original objects
    for field_change in _diff_nodes(kind, old, new, ()):
        if not any(paths_overlap(field_change.path, path) for path in changes_by_path):
            changes_by_path[field_change.path] = replace(field_change, weight="stored")
    return tuple(_redact_field(field_change, old, new) for field_change in changes_by_path.values())


def _redact_field(field_change: FieldChange, *objects: Mapping[str, Any]) -> FieldChange:
    """Redact the secrets in a changed field. A value that is secret in either object is redacted in both."""
    for data in objects:
        old, new = redact_change(field_change.old, field_change.new, _list_field_keys(data, field_change.path))
        if (old, new) != (field_change.old, field_change.new):
            return replace(field_change, old=old, new=new)
    return field_change


def _list_field_keys(node: Any, path: KeyPath) -> tuple[str, ...]:
    """Return the names along a path, for detecting secrets. An EnvVar's `value` is named after the variable."""
    keys: list[str] = []
    for step in path:
        keys += get_entry_names(node, step)
        node = tree.get_value(node, (step,))
    return tuple(keys)


def is_equivalent_object(old: Mapping[str, Any], new: Mapping[str, Any]) -> bool:
    """Return whether two versions of an object behave the same in a cluster."""
    return not any(field_change.changes_behavior for field_change in diff_fields(old, new))


def _diff_nodes(kind: str, old: Any, new: Any, path: KeyPath) -> Iterator[FieldChange]:
    """Recursively yield the fields that differ between two nodes."""
    if isinstance(old, Mapping) and isinstance(new, Mapping):
        for key in dict.fromkeys((*old, *new)):
            if key == "args" and "image" in old and "image" in new and equivalence.has_same_arguments(old, new):
                if old.get(key) != new.get(key):
                    yield FieldChange((*path, key), old.get(key), new.get(key), "spelling")
            elif old.get(key) != new.get(key) or type(old.get(key)) is not type(new.get(key)):
                yield from _diff_nodes(kind, old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list):
        yield from _diff_lists(kind, old, new, path)
    elif old != new or isinstance(old, bool) != isinstance(new, bool):
        yield FieldChange(path, old, new, _classify_difference(kind, old, new, path))


def _classify_difference(kind: str, old: Any, new: Any, path: KeyPath) -> Significance:
    """Return whether two different values are stored identically, differ only in formatting, or differ in meaning."""
    if path == ("apiVersion",) or equivalence.is_same_quantity(path, old, new):
        return "stored"
    return "spelling" if equivalence.is_equivalent_string(kind, path, old, new) else "meaning"


def _diff_lists(kind: str, old: list[Any], new: list[Any], path: KeyPath) -> Iterator[FieldChange]:
    """Yield the differences between two lists, matching items by name if possible and otherwise by position."""
    field_name = str(path[-1])
    old_items, new_items = _index_by_name(field_name, old), _index_by_name(field_name, new)
    if old_items is not None and new_items is not None:
        yield from _diff_named_items(kind, old_items, new_items, path)
        return
    if field_name in ("command", "args"):
        is_equivalent = equivalence.is_same_command(field_name, old, new)
    elif field_name == "rules" and kind in ("ClusterRole", "Role"):
        is_equivalent = expand_permissions(old) == expand_permissions(new)
    elif equivalence.is_unordered_list(kind, field_name):
        old_sorted, new_sorted = (
            sorted(_serialize_canonically(kind, item, field_name) for item in items) for items in (old, new)
        )
        is_equivalent = old_sorted == new_sorted
    elif len(old) != len(new):
        is_equivalent = False
    else:
        for index, (item, new_item) in enumerate(zip(old, new, strict=True)):
            if item != new_item:
                yield from _diff_nodes(kind, item, new_item, (*path, index))
        return
    yield FieldChange(path, old, new, "spelling" if is_equivalent else "meaning")


def _index_by_name(field_name: str, items: list[Any]) -> dict[str, Any] | None:
    """Index the items of a list by name; return None if they have no names or a name occurs twice."""
    get_name = equivalence.LIST_ITEM_KEYS.get(field_name)
    if get_name is None or not all(isinstance(item, Mapping) for item in items):
        return None
    items_by_name = {get_name(item): item for item in items}
    return items_by_name if len(items_by_name) == len(items) else None


def _diff_named_items(kind: str, old: dict[str, Any], new: dict[str, Any], path: KeyPath) -> Iterator[FieldChange]:
    """Yield the differences between list items with the same name, and any change in their order."""
    for name in dict.fromkeys((*old, *new)):
        if old.get(name) != new.get(name):
            yield from _diff_nodes(kind, old.get(name), new.get(name), (*path, ItemName(name)))
    order = [name for name in old if name in new], [name for name in new if name in old]
    if order[0] != order[1]:
        is_equivalent = equivalence.is_reordering_harmless(str(path[-1]), [*old.values()], [*new.values()])
        yield FieldChange(path, order[0], order[1], "spelling" if is_equivalent else "meaning")


def _serialize_canonically(kind: str, item: Any, name: str) -> str:
    """Serialize a list item as JSON with sorted keys, and sort the nested lists whose order is irrelevant."""

    def sort_node(node: Any, name: str) -> Any:
        if isinstance(node, Mapping):
            return {str(key): sort_node(node[key], str(key)) for key in sorted(node, key=str)}
        if isinstance(node, list):
            items = [sort_node(item, "") for item in node]
            return sorted(items, key=json.dumps) if equivalence.is_unordered_list(kind, name) else items
        return node

    return json.dumps(sort_node(item, name), default=str)


def expand_permissions(rules: list[Any]) -> frozenset[tuple[str, ...]]:
    """Expand the RBAC rules of a role into permissions with one verb and one resource each."""
    permissions: set[tuple[str, ...]] = set()
    for rule in rules:
        if not isinstance(rule, Mapping) or not all(isinstance(entry, list) for entry in rule.values()):
            # not a valid rule
            permissions.add((json.dumps(rule, sort_keys=True, default=str),))
            continue
        lists = {key: [str(entry) for entry in rule[key]] for key in rule}
        verbs, names = lists.get("verbs", ()), lists.get("resourceNames") or ("",)
        permissions.update(product(verbs, ("url",), lists.get("nonResourceURLs", ())))
        permissions.update(product(verbs, lists.get("apiGroups", ()), lists.get("resources", ()), names))
    return frozenset(permissions)
