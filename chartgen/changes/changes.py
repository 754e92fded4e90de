"""Compares two sequences of Kubernetes objects, object by object and field by field."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Any, Literal

from chartgen.changes import meaning
from chartgen.changes.stored import FIELDS, stored
from chartgen.findings import Path, Span, dotted
from chartgen.secrets.redact import redact_change
from chartgen.secrets.search import name_entry
from chartgen.target.placeholders import Placeholders
from chartgen.values import tree
from chartgen.values.reads import touches

What = Literal["added", "removed", "changed"]
# How much a difference matters.
# meaning: the object does something different.
# spelling: it does the same, but the API server stores a different text, and a changed pod template replaces pods.
# stored: the API server stores the same.
Weight = Literal["meaning", "spelling", "stored"]
_WEIGHTS: tuple[Weight, ...] = ("stored", "spelling", "meaning")


class Item(str):
    """A step of a path into a list whose items have names, such as the name of a container."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Cause:
    """A value that causes a difference, such as `server.replicas`, what set it, and where.

    If the new side has the default, this is what set the value on the old side.
    """

    path: Path
    set_by: str
    span: Span | None = None


@dataclass(frozen=True, slots=True)
class FieldChange:
    """A field that differs between two objects. `old` or `new` is None if the field is missing there."""

    path: Path
    old: Any
    new: Any
    weight: Weight = "meaning"
    causes: tuple[Cause, ...] = ()

    @property
    def meaning(self) -> bool:
        """Whether the object does something different because of it."""
        return self.weight == "meaning"

    @property
    def place(self) -> str:
        """The path as people write it: `spec.template.spec.containers[consul].image`."""
        out = ""
        for step in self.path:
            if isinstance(step, (Item, int)):
                out += f"[{step}]"
            else:
                out += dotted((step,)) if "." in step or not out else f".{step}"
        return out


@dataclass(frozen=True, slots=True)
class Change:
    """An object that is added, removed or changed. `fields` are the fields that differ.

    `causes` are the values that add or remove the object. `new_objects` are all objects of the new side, because the effect
    of a change depends on which other objects use this one.
    """

    what: What
    kind: str
    namespace: str
    name: str
    old: Mapping[str, Any] | None
    new: Mapping[str, Any] | None
    fields: tuple[FieldChange, ...] = ()
    causes: tuple[Cause, ...] = ()
    new_objects: Sequence[Mapping[str, Any]] = field(default=(), repr=False, compare=False)
    # for commands, which must not contain a default release name or namespace
    placeholders: Placeholders = field(default=Placeholders(), repr=False, compare=False)

    @property
    def weight(self) -> Weight:
        """The highest weight of its fields."""
        if self.what != "changed":
            return "meaning"
        return max((changed.weight for changed in self.fields), key=_WEIGHTS.index, default="stored")

    @property
    def title(self) -> str:
        return f"{self.kind}/{self.name}"

    def kubectl(self, verb: str, more: str = "") -> str:
        """The command line for the object, with what follows its name, such as `kubectl delete service dns --namespace consul`."""
        name, namespace = self.placeholders.format_name(self.name), self.placeholders.format_namespace(self.namespace)
        in_namespace = f" --namespace {namespace}" if namespace else ""
        return f"kubectl {verb} {self.kind.lower()} {name}{in_namespace}{more and f' {more}'}"


Identity = tuple[str, str, str, str]


def identity(data: Mapping[str, Any], namespace: str = "") -> Identity:
    """The group, kind, namespace and name of an object. `namespace` is that of the release."""
    kind = str(data.get("kind"))
    metadata = data.get("metadata") or {}
    group = str(data.get("apiVersion", "")).rpartition("/")[0]
    where = "" if kind in FIELDS["cluster_wide"] else str(metadata.get("namespace") or namespace)
    return group, kind, where, str(metadata.get("name"))


def changes(
    old: Iterable[Mapping[str, Any]],
    new: Iterable[Mapping[str, Any]],
    namespace: str = "",
    *,
    others: Iterable[Mapping[str, Any]] = (),
) -> tuple[Change, ...]:
    """The objects that differ, even if only in their formatting, sorted by kind and name.

    If an object is there twice, the last one counts, as for the API server. `others` are further objects of the new side,
    which are not compared.
    """
    before = {identity(object_, namespace): object_ for object_ in old}
    after = {identity(object_, namespace): object_ for object_ in new}
    new_objects = tuple({**{identity(object_, namespace): object_ for object_ in others}, **after}.values())
    found = []
    for key in sorted(before.keys() | after.keys(), key=lambda key: (key[1], key[2], key[3], key[0])):
        first, second = before.get(key), after.get(key)
        if first is not None and second is not None:
            different = fields(first, second) if first != second else ()
            if different:
                found.append(Change("changed", *key[1:], first, second, different, new_objects=new_objects))
        else:
            what: What = "removed" if second is None else "added"
            found.append(Change(what, *key[1:], first, second, new_objects=new_objects))
    return tuple(found)


def fields(old: Mapping[str, Any], new: Mapping[str, Any]) -> tuple[FieldChange, ...]:
    """The fields that differ between two versions of an object. Secrets in them are redacted."""
    kind = str(new.get("kind"))
    found = {changed.path: changed for changed in _walk(kind, stored(old), stored(new), ())}
    # fields that the API server stores alike differ only in the original objects
    for changed in _walk(kind, old, new, ()):
        if not any(touches(changed.path, path) for path in found):
            found[changed.path] = replace(changed, weight="stored")
    return tuple(_redact_field(changed, old, new) for changed in found.values())


def _redact_field(changed: FieldChange, *objects: Mapping[str, Any]) -> FieldChange:
    """Remove the secrets from a field. A value that is secret in either object is redacted in both."""
    for data in objects:
        old, new = redact_change(changed.old, changed.new, _name_field(data, changed.path))
        if (old, new) != (changed.old, changed.new):
            return replace(changed, old=old, new=new)
    return changed


def _name_field(node: Any, path: Path) -> tuple[str, ...]:
    """Return the keys that say what a field is, such as the name of the environment variable for its `value`."""
    keys: list[str] = []
    for step in path:
        keys += name_entry(node, step)
        node = tree.at(node, (step,))
    return tuple(keys)


def means_the_same(old: Mapping[str, Any], new: Mapping[str, Any]) -> bool:
    """Whether two versions of an object do the same in a cluster."""
    return not any(changed.meaning for changed in fields(old, new))


def _walk(kind: str, old: Any, new: Any, path: Path) -> Iterator[FieldChange]:
    if isinstance(old, Mapping) and isinstance(new, Mapping):
        for key in dict.fromkeys((*old, *new)):
            if key == "args" and "image" in old and "image" in new and meaning.same_arguments(old, new):
                if old.get(key) != new.get(key):
                    yield FieldChange((*path, key), old.get(key), new.get(key), "spelling")
            elif old.get(key) != new.get(key) or type(old.get(key)) is not type(new.get(key)):
                yield from _walk(kind, old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list):
        yield from _lists(kind, old, new, path)
    elif old != new or isinstance(old, bool) != isinstance(new, bool):
        yield FieldChange(path, old, new, _weight(kind, old, new, path))


def _weight(kind: str, old: Any, new: Any, path: Path) -> Weight:
    if path == ("apiVersion",) or meaning.is_same_amount(path, old, new):
        return "stored"
    return "spelling" if meaning.is_same_text(kind, path, old, new) else "meaning"


def _lists(kind: str, old: list[Any], new: list[Any], path: Path) -> Iterator[FieldChange]:
    last = str(path[-1])
    old_items, new_items = _named(last, old), _named(last, new)
    if old_items is not None and new_items is not None:
        yield from _named_items(kind, old_items, new_items, path)
        return
    if last in ("command", "args"):
        same = meaning.same_command(last, old, new)
    elif last == "rules" and kind in ("ClusterRole", "Role"):
        same = _permissions(old) == _permissions(new)
    elif meaning.is_set(kind, last):
        first, second = (sorted(_canonical(kind, item, last) for item in items) for items in (old, new))
        same = first == second
    elif len(old) != len(new):
        same = False
    else:
        for number, (item, other) in enumerate(zip(old, new, strict=True)):
            if item != other:
                yield from _walk(kind, item, other, (*path, number))
        return
    yield FieldChange(path, old, new, "spelling" if same else "meaning")


def _named(name: str, items: list[Any]) -> dict[str, Any] | None:
    """The items of a list by name; None if they have no names, or two have the same name."""
    key = meaning.KEYED.get(name)
    if key is None or not all(isinstance(item, Mapping) for item in items):
        return None
    found = {key(item): item for item in items}
    return found if len(found) == len(items) else None


def _named_items(kind: str, old: dict[str, Any], new: dict[str, Any], path: Path) -> Iterator[FieldChange]:
    for name in dict.fromkeys((*old, *new)):
        if old.get(name) != new.get(name):
            yield from _walk(kind, old.get(name), new.get(name), (*path, Item(name)))
    order = [name for name in old if name in new], [name for name in new if name in old]
    if order[0] != order[1]:
        same = meaning.same_in_order(str(path[-1]), [*old.values()], [*new.values()])
        yield FieldChange(path, order[0], order[1], "spelling" if same else "meaning")


def _canonical(kind: str, item: Any, name: str) -> str:
    """An item as text with sorted keys, in which lists without a meaningful order are sorted too."""

    def ordered(node: Any, name: str) -> Any:
        if isinstance(node, Mapping):
            return {str(key): ordered(node[key], str(key)) for key in sorted(node, key=str)}
        if isinstance(node, list):
            items = [ordered(item, "") for item in node]
            return sorted(items, key=json.dumps) if meaning.is_set(kind, name) else items
        return node

    return json.dumps(ordered(item, name), default=str)


def _permissions(rules: list[Any]) -> frozenset[tuple[str, ...]]:
    """The permissions that the rules of a role give, each with one verb and one resource."""
    found: set[tuple[str, ...]] = set()
    for rule in rules:
        if not isinstance(rule, Mapping) or not all(isinstance(entry, list) for entry in rule.values()):
            # not a valid rule
            found.add((json.dumps(rule, sort_keys=True, default=str),))
            continue
        lists = {key: [str(entry) for entry in rule[key]] for key in rule}
        verbs, names = lists.get("verbs", ()), lists.get("resourceNames") or ("",)
        found.update(product(verbs, ("url",), lists.get("nonResourceURLs", ())))
        found.update(product(verbs, lists.get("apiGroups", ()), lists.get("resources", ()), names))
    return frozenset(found)
