"""Suggest the intended key for an unknown key.

| unknown key | suggestion | reason |
|---|---|---|
| `server.replica` | server.replicas | one letter is missing |
| `server.replicaCount` | server.replicas | other charts use this name (`schema/_words.yaml`) |
| `server.httpsOnly` | global.tls.httpsOnly | only this section has the name |
| `global.enableNamespaces` | global.enableConsulNamespaces | only this sibling key has all its words |
| `global.tlsEnabled` | global.tls.enabled | the words are the same, but nested differently |
| `global.ports.serflan` | server.ports.serflan | only this section of that name has the keys below it |
| `server.log_json` | server.extraConfig.log_json | the Consul agent has an option of this name |
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from textwrap import indent
from typing import Any, NamedTuple

from chartgen import bundle, schema
from chartgen.findings import Finding, Fix, Hint, KeyPath, Rejected, format_path, truncate_text
from chartgen.findings.caveats import warn_of_activation, warn_of_disruption
from chartgen.findings.hints import REMOVED, Edit, remove
from chartgen.schema import consul_versions, nodes, removed, suggest
from chartgen.schema.describe import format_nested_option
from chartgen.schema.nodes import MatchQuality, Node
from chartgen.values import source, tree
from chartgen.values.access_tracking import paths_overlap

# longer keys get no suggestion
_MAX_LENGTH = 200
# the most keys that a hint lists; a name that occurs in more sections than this is too ambiguous to suggest
_MAX_CANDIDATES = 12
# values that define the cluster's identity or are immutable in Kubernetes
_IMMUTABLE_KEYS = frozenset((
    "global.name", "global.datacenter", "global.domain", "global.enableConsulNamespaces", "server.storage",
    "server.storageClass",
))  # fmt: skip


class _UnknownKey(NamedTuple):
    """A key that is not in the schema, with the context needed to suggest a correction."""

    path: KeyPath
    value: Any
    # the schemas of the valid keys in the same map
    siblings: Mapping[str, Node]
    # all of the user's values
    user: Mapping[str, Any]

    @property
    def name(self) -> str:
        return str(self.path[-1])

    @property
    def parent(self) -> KeyPath:
        return self.path[:-1]

    @property
    def agent_config_path(self) -> KeyPath:
        """The path of the agent configuration that contains the key, or () for a chart value."""
        node: Node = schema.load_full_schema()
        for length, key in enumerate(self.parent, 1):
            node = nodes.resolve_refs(node).get("properties", {}).get(key, {})
            if "x-holds" in nodes.resolve_refs(node):
                return self.path[:length]
        return ()


class _KeyCandidate(NamedTuple):
    """A possible correction for an unknown key."""

    # the corrected key path
    path: KeyPath
    # the schema at `path`
    node: Node
    # the user's value for `path`
    value: Any
    # whether the match is reliable enough for an automatic fix
    is_certain: bool = False


def explain_unknown_key(
    path: KeyPath, properties: Mapping[str, Node], value: Any = None, user: Mapping[str, Any] | None = None
) -> Finding:
    """Build the finding for a key that is not in `properties`.

    A key that `user` already sets is suggested only for a misspelled sibling.
    """
    key = _UnknownKey(path, value, properties, user or {})
    parent, base = key.parent, key.agent_config_path
    candidate = _find_intended_key(key)
    fix = _build_rename_or_move_fix(key, candidate) if candidate is not None else None
    if candidate is None:
        hint = _build_fallback_hint(key)
    elif not _is_already_set(key.user, candidate.path, candidate.value):
        hint = _suggest_candidate(key, candidate)
    else:
        is_sibling = candidate.is_certain and candidate.path[:-1] == parent
        hint = _suggest_resolving_duplicate(key, candidate) if is_sibling else _build_fallback_hint(key)
        if all(
            tree.is_identical(tree.get_value(key.user, leaf_path), leaf)
            for leaf_path, leaf in tree.collect_leaves(candidate.value, candidate.path).items()
        ):
            hint = Hint(f"remove it: {format_path(candidate.path)} has the same value", remove(path).alternatives)
            fix = Fix("remove", path)
        candidate = None
    if candidate is not None and (section := schema.find_unsupported_section(candidate.path)):
        hint, fix, candidate = remove(path).with_text(f"remove it: chartgen does not support {section} yet"), None, None
    if alternative := _suggest_substitute_keys(key):
        hint, fix, candidate = alternative, None, None
    message = f"unknown key {format_path(path)}"
    expected = f"a key under {format_path(parent)}" if parent else "a top-level key"
    if base:
        message = f"unknown Consul agent option {format_path(path[len(base) :])}"
        expected = (
            f"an option under {format_path(parent[len(base) :])}" if parent != base else "a top-level agent option"
        )
    meant, found = () if base or candidate is None else candidate.path, truncate_text(key.name)
    return Finding("unknown-key", message, path=path, found=found, expected=expected, hint=hint, fix=fix, meant=meant)


def _build_rename_or_move_fix(key: _UnknownKey, candidate: _KeyCandidate) -> Fix | None:
    """Return a fix that renames or moves the key, if the match is certain and the value is valid there."""
    if (
        not candidate.is_certain
        or tree.has_path(key.user, candidate.path)
        or not nodes.is_valid_when_unquoted(candidate.path, _parse_embedded_yaml(candidate))
    ):
        return None
    if candidate.path[:-1] == key.parent:
        return Fix("rename", key.path, candidate.path[-1])
    return None if _changes_immutable_value(candidate.path, candidate.value) else Fix("move", key.path, candidate.path)


def _parse_embedded_yaml(candidate: _KeyCandidate) -> Any:
    """Return the candidate's value, parsed if it is a string with valid YAML at a key that takes such strings."""
    is_yaml = schema.load_embedded_formats().get(format_path(candidate.path)) == "yaml"
    if is_yaml and isinstance(candidate.value, str) and "{{" not in candidate.value:
        with suppress(Rejected):
            return source.read_text(f"value:\n{indent(candidate.value, '  ')}", "").data["value"]
    return candidate.value


# ---------------------------------------------------------------- hints


def _suggest_candidate(key: _UnknownKey, candidate: _KeyCandidate) -> Hint:
    """Build the hint for an unknown key that has a likely match."""
    target = candidate.path
    alternatives = []
    # the key had no effect so far, and a different image runs different code, so leave that change to the user
    is_image = format_path(target) in schema.list_paths_referencing("imageReference")
    if nodes.is_valid_when_unquoted(target, candidate.value) and not is_image:
        value = (
            candidate.value if nodes.is_valid_at(target, candidate.value) else nodes.unquote_scalars(candidate.value)
        )
        alternatives = [
            (Edit(key.path, REMOVED), *(Edit(path, leaf) for path, leaf in tree.collect_leaves(value, target).items()))
        ]
    relative_path = target[len(key.agent_config_path) :]
    if key.agent_config_path and len(relative_path) > 1 and ("." in key.name or target[:-1] != key.parent):
        return Hint(f"did you mean {format_nested_option(relative_path)}?", alternatives)
    if "." in key.name:
        return Hint(
            f"dotted keys only work with --set; nest {target[-1]} under {format_path(target[:-1])}", alternatives
        )
    if target == (key.name,):
        return Hint(f"{key.name} belongs at the top level, not under {format_path(key.parent)}", alternatives)
    is_section_typo = candidate.is_certain and len(target) == len(key.path) == 1
    question = f"did you mean {format_path(target if is_section_typo else _extend_candidate_path(candidate))}?"
    if _changes_immutable_value(target, candidate.value):
        return warn_of_disruption(Hint(question), format_path(_extend_candidate_path(candidate)))
    return Hint(question, alternatives)


def _suggest_resolving_duplicate(key: _UnknownKey, candidate: _KeyCandidate) -> Hint:
    """Build the hint for a misspelled key whose intended key has a different value."""
    intended = format_path(candidate.path)
    hint = Hint(
        f"this looks like a typo for {intended}, which is already set; "
        f"remove {key.name} to keep that value, or move its value to {intended}"
    )
    return hint if key.agent_config_path else warn_of_activation(hint)


def _changes_immutable_value(path: KeyPath, value: Any) -> bool:
    """Return whether setting `value` at `path` would change an immutable value from its default."""
    leaves = tree.collect_leaves(value, path)
    return any(
        format_path(leaf_path) in _IMMUTABLE_KEYS
        and not tree.is_identical(leaf, schema.index_defaults().get(leaf_path))
        for leaf_path, leaf in leaves.items()
    )


def _suggest_substitute_keys(key: _UnknownKey) -> Hint | None:
    """Return a hint for a commonly expected key that the chart lacks, from `schema/_words.yaml`."""
    for path, value in reversed(_unwrap_single_keys(key.path, key.value)):
        if format_path(path) in bundle.load_table("words")["paths"]:
            # the chart has this key under another name
            return None
        entry = bundle.load_table("words")["instead"].get(format_path(path))
        if entry is None:
            continue
        targets = [tuple(target.split(".")) for target in entry.get("to", ())]
        extra_edits = [Edit(tuple(name.split(".")), extra_value) for name, extra_value in entry.get("also", {}).items()]
        edits = [
            edit
            for edit in (*(Edit(target, value) for target in targets), *extra_edits)
            if not tree.is_identical(tree.get_value(key.user, edit.path), edit.value)
        ]
        text = " and ".join(map(str, edits))
        if not edits or value in entry.get("no_effect", ()):
            return Hint(f"remove it: {entry['why']}", remove(key.path).alternatives)
        return Hint(f"set {text}: {entry['why']}", [(Edit(key.path, REMOVED), *edits)])
    return None


def _build_fallback_hint(key: _UnknownKey) -> Hint:
    """Build the hint for an unknown key without a likely match, usually a list of the available keys."""
    name, parent = key.name, key.parent
    hint = "" if key.agent_config_path else _suggest_image_string(key) or _describe_removed_key(name)
    if not hint and not parent and name[:1] in ("_", "."):
        return suggest_anchor_key(name)
    if not hint and 0 < len(key.siblings) <= _MAX_CANDIDATES:
        hint = "available keys: " + ", ".join(key.siblings)
    has_pods = (
        parent and not key.agent_config_path and format_path(parent) not in bundle.load_table("words")["without_pods"]
    )
    if has_pods and name in bundle.load_table("words")["fields"]:
        patch = f"to set {name} on the Kubernetes object, use a patch (--patches)"
        hint = f"{hint}; {patch}" if hint else patch
    return Hint(hint or "no similar key was found; remove it, or look up the intended key in the reference")


def suggest_anchor_key(key: str) -> Hint:
    """Return the hint for an unknown top-level key that only holds a YAML anchor."""
    return Hint(f"rename it to x-{key.lstrip('_.')}: keys that only hold anchors must start with x-")


def _suggest_image_string(key: _UnknownKey) -> str:
    """Return a hint for an image given as a map with `repository`, `tag` or `registry`; otherwise ""."""
    target = bundle.load_table("words")["paths"].get(format_path(key.path), "")
    default = schema.index_defaults().get(tuple(target.split(".")))
    is_image = isinstance(key.value, Mapping) and {"repository", "tag", "registry"} & key.value.keys()
    return f"{target} is a single string, such as {default}" if is_image and isinstance(default, str) else ""


def _describe_removed_key(name: str) -> str:
    """Describe what replaced a removed key of this name; return "" if there is no such key or the name is ambiguous."""
    removals = [entry for path, entry in removed.load_removed_values().items() if path[-1] == name]
    # among several matches, use the one under `global`
    removals = removals if len(removals) == 1 else [entry for entry in removals if entry.path[:-1] == ("global",)]
    if len(removals) != 1 or name in nodes.index_by_key(()):
        return ""
    advice = removals[0].advice or f"set {format_path(removals[0].to)}"
    return f"{format_path(removals[0].path)} was removed after chart {removals[0].last}: {advice}"


def _unwrap_single_keys(path: KeyPath, value: Any) -> list[tuple[KeyPath, Any]]:
    """Return (path, value) for a value and for each nested single-key map.

    For `a: {b: {c: 1}}`, the paths are `a`, `a.b` and `a.b.c`.
    """
    levels = [(path, value)]
    while isinstance(value, Mapping) and len(value) == 1:
        ((key, value),) = value.items()
        path = (*path, key)
        levels.append((path, value))
    return levels


def _extend_candidate_path(candidate: _KeyCandidate) -> KeyPath:
    """Extend the candidate's path through single-key maps in its value, as far as the schema has the keys."""
    deepest, node = candidate.path, candidate.node
    for path, _ in _unwrap_single_keys(candidate.path, candidate.value)[1:]:
        properties = nodes.resolve_refs(node).get("properties", {})
        if path[-1] not in properties:
            break
        deepest, node = path, properties[path[-1]]
    return deepest


# ---------------------------------------------------------------- finding the intended key


def _find_intended_key(key: _UnknownKey) -> _KeyCandidate | None:
    """Return the key that was probably intended, or None if that is unclear.

    Each `_match_*` function below detects one kind of mistake and has the same return type.
    """
    if len(key.name) > _MAX_LENGTH:
        return None
    misspelled = _match_spelling(key)
    if misspelled is not None and misspelled.is_certain:
        return misspelled
    candidate = (
        _match_dotted_key(key)
        or _match_alias(key)
        or _match_nesting(key)
        or _match_other_section(key)
        or _match_section_by_keys(key)
    )
    return candidate or misspelled or _match_passthrough_option(key) or _match_sibling_by_words(key)


def _match_dotted_key(key: _UnknownKey) -> _KeyCandidate | None:
    """Match a dotted key such as `server.replicas`, which works with `--set` but not in a values file."""
    path = (*key.parent, *key.name.split("."))
    node = nodes.find_documented_node(path, key.agent_config_path) if "." in key.name else None
    return _KeyCandidate(path, node, key.value, is_certain=True) if node is not None else None


def _match_alias(key: _UnknownKey) -> _KeyCandidate | None:
    """Match a key name from other charts, such as `replicaCount` for `replicas`, if the value is plausible."""
    for path, value in reversed(_unwrap_single_keys(key.path, key.value)):
        target = tuple(bundle.load_table("words")["paths"].get(format_path(path), "").split("."))
        node = nodes.find_documented_node(target)
        if node is not None and nodes.is_plausible_value(node, value):
            return _KeyCandidate(target, node, value)
    name = bundle.load_table("words")["names"].get(key.name)
    if name not in key.siblings or not nodes.is_plausible_value(key.siblings[name], key.value):
        return None
    return _KeyCandidate((*key.parent, name), key.siblings[name], key.value)


def _match_spelling(key: _UnknownKey) -> _KeyCandidate | None:
    """Match the most similar sibling key.

    The match is certain if one letter differs, the value fits, and no other name is similar.
    """
    similar = sorted(
        (distance, nodes.rate_match(key.siblings[name], key.value), name)
        for distance, name in suggest.find_similar_names(key.name, key.siblings)
    )
    similar = [match for match in similar if match[0] == 1 or match[1] != MatchQuality.NONE]
    if not similar:
        return None
    distance, rating, name = similar[0]
    # http and https differ in a letter, and in their meaning
    is_typo = (
        distance == 1 and rating != MatchQuality.NONE and ("https" in name.lower()) == ("https" in key.name.lower())
    )
    is_unique = len(similar) == 1 or name.lower() == key.name.lower()
    return _KeyCandidate((*key.parent, name), key.siblings[name], key.value, is_certain=is_typo and is_unique)


def _match_nesting(key: _UnknownKey) -> _KeyCandidate | None:
    """Find the key with the same words but different nesting: `serviceType` for `service.type`, or the reverse."""
    depth = len(key.parent)
    descendants = _index_descendants(key.agent_config_path, key.parent)
    for path, value in reversed(_unwrap_single_keys(key.path, key.value)):
        match = descendants.get(_join_keys(path[depth:]))
        if match and len(match[0]) != len(path) and nodes.is_plausible_value(match[1], value):
            return _KeyCandidate(*match, value)
    return None


@consul_versions.cache_per_version
def _index_descendants(base: KeyPath, parent: KeyPath) -> Mapping[str, tuple[KeyPath, nodes.Node]]:
    """Index the (path, schema) pairs below `parent` by their concatenated lowercase keys, such as `servicetype`."""
    depth = len(parent)
    return {_join_keys(path[depth:]): (path, node) for path, node in nodes.walk_schema(base) if path[:depth] == parent}


def _join_keys(path: KeyPath) -> str:
    return re.sub("[_-]", "", "".join(map(str, path))).lower()


def _match_section_by_keys(key: _UnknownKey) -> _KeyCandidate | None:
    """Match the only section that has the unknown key's name and accepts all keys in its value."""
    # every component has objects with a field such as updateStrategy, so another component's key was not meant
    if not isinstance(key.value, Mapping) or not key.value or key.name in bundle.load_table("words")["fields"]:
        return None
    candidates = [
        _KeyCandidate(path, node, key.value)
        for path, node in nodes.index_by_key(key.agent_config_path).get(key.name, ())
        if key.value.keys() <= nodes.resolve_refs(node).get("properties", {}).keys()
    ]
    return candidates[0] if len(candidates) == 1 else None


def _match_sibling_by_words(key: _UnknownKey) -> _KeyCandidate | None:
    """Match the only sibling key whose name contains every word of the unknown key."""
    words = _split_words(key.name)
    names = [
        name
        for name, node in key.siblings.items()
        if words <= _split_words(name) and nodes.is_plausible_value(node, key.value)
    ]
    return (
        _KeyCandidate((*key.parent, names[0]), key.siblings[names[0]], key.value)
        if len(words) > 1 and len(names) == 1
        else None
    )


def _split_words(name: str) -> set[str]:
    """Return the lowercase words of a camelCase or snake_case name, without any trailing `s` or `d`."""
    return {word.lower().rstrip("sd") for word in re.findall("[A-Z]?[a-z]+|[A-Z0-9]+(?![a-z])", name)}


def _match_passthrough_option(key: _UnknownKey) -> _KeyCandidate | None:
    """Return a candidate under `extraConfig` or `additionalSpec` if the unknown key belongs there."""
    for parent_key in ("extraConfig", "additionalSpec"):
        node = nodes.resolve_refs(key.siblings.get(parent_key, {})).get("properties", {}).get(key.name)
        if node is not None and nodes.rate_match(node, key.value) == MatchQuality.FULL:
            return _KeyCandidate((*key.parent, parent_key, key.name), node, key.value)
    return None


def _match_other_section(key: _UnknownKey) -> _KeyCandidate | None:
    """Match a key of the same name in another section, such as global.tls.httpsOnly for `server.httpsOnly`.

    Prefer a top-level section, then a key above or below the unknown key in its component, then a global key.
    """
    same_name = [
        _KeyCandidate(*entry, key.value)
        for entry in nodes.index_by_key(key.agent_config_path).get(key.name, ())
        if entry[0] != key.path
    ]
    if len(same_name) > _MAX_CANDIDATES:
        return None
    fitting = [candidate for candidate in same_name if nodes.rate_match(candidate.node, key.value) != MatchQuality.NONE]
    # all components have objects with such a field
    is_common = key.name in bundle.load_table("words")["fields"]
    for candidates in (
        [candidate for candidate in fitting if len(candidate.path) == 1],
        # in `global`, sections have nothing in common
        [
            candidate
            for candidate in fitting
            if key.parent != ("global",) and paths_overlap(candidate.path[:-1], key.parent)
        ],
        [
            candidate
            for candidate in fitting
            if candidate.path[0] == "global" and len(candidate.path) <= 3 and not is_common
        ],
        fitting if len(same_name) == 1 and not is_common else [],
    ):
        candidates = [candidate for candidate in candidates if "defaults" in candidate.path] or candidates
        if len(candidates) == 1:
            # a single word such as `protocol` is in many programs, and a global value affects too much
            is_distinct = len(candidates[0].path) == 1 or (
                candidates[0].path[:1] == key.path[:1] and re.search("[A-Z]", key.name) is not None
            )
            # a whole component with keys that no other section of this name has
            is_component = len(candidates[0].path) == 1 and candidates[0] == _match_section_by_keys(key)
            return candidates[0]._replace(is_certain=is_component or (len(same_name) == 1 and is_distinct))
    return None


def _is_already_set(user: Any, path: KeyPath, value: Any) -> bool:
    """Return whether the user already sets `path`. If `value` is a map, only the keys in the map count."""
    existing = tree.get_value(user, path)
    if isinstance(value, Mapping):
        return existing is not None and any(_is_already_set(user, (*path, key), item) for key, item in value.items())
    return existing is not None and not (value is None and isinstance(existing, Mapping))
