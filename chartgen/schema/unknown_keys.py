"""Finds the setting that was meant by an unknown key.

| unknown key | meant | because |
|---|---|---|
| `server.replica` | server.replicas | one letter is missing |
| `server.replicaCount` | server.replicas | other charts call it so (`schema/_words.yaml`) |
| `server.httpsOnly` | global.tls.httpsOnly | only this section has the name |
| `global.enableNamespaces` | global.enableConsulNamespaces | only this key beside it has all its words |
| `global.tlsEnabled` | global.tls.enabled | the words are the same, but nested differently |
| `global.ports.serflan` | server.ports.serflan | only this section of that name has the keys below it |
| `server.log_json` | server.extraConfig.log_json | the Consul agent has an option of this name |
"""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen import bundle, schema
from chartgen.findings import Finding, Fix, Hint, Path, dotted, shortened
from chartgen.findings.hints import REMOVED, Edit, remove
from chartgen.schema import nodes, removed, suggest
from chartgen.schema.nodes import Fit, Node
from chartgen.schema.words import format_nested
from chartgen.values import tree
from chartgen.values.reads import touches

# longer text is not a name
_MAX_LENGTH = 200
# a hint lists no more settings, and a name in more sections does not show which was meant
_TOO_MANY = 12
# settings with which another value makes another cluster, or which Kubernetes does not change
_LASTING = frozenset((
    "global.name", "global.datacenter", "global.domain", "global.enableConsulNamespaces", "server.storage",
    "server.storageClass",
))  # fmt: skip


class _Key(NamedTuple):
    """An unknown key with its value, the settings of its section, and the values that the user has set."""

    path: Path
    value: Any
    siblings: Mapping[str, Node]
    user: Mapping[str, Any]

    @property
    def name(self) -> str:
        return str(self.path[-1])

    @property
    def parent(self) -> Path:
        return self.path[:-1]

    @property
    def base(self) -> Path:
        """The path of the agent's configuration that contains the key; () for settings of the chart."""
        node: Node = schema.document()
        for length, key in enumerate(self.parent, 1):
            node = nodes.resolved(node).get("properties", {}).get(key, {})
            if "x-holds" in nodes.resolved(node):
                return self.path[:length]
        return ()


class _Place(NamedTuple):
    """A setting that may have been meant: its path, its schema, the value that was meant for it, and whether it is certain."""

    path: Path
    node: Node
    value: Any
    certain: bool = False


def finding(
    path: Path, properties: Mapping[str, Node], value: Any = None, user: Mapping[str, Any] | None = None
) -> Finding:
    """The finding for a key that is not in `properties`. `value` is its value.

    A setting that the `user` has already set is suggested only for a misspelt key beside it.
    """
    key = _Key(path, value, properties, user or {})
    parent, base = key.parent, key.base
    place = _meant(key)
    fix = _fix(key, place) if place is not None else None
    if place is None:
        hint = _hint_without_match(key)
    elif not _is_set(key.user, place.path, place.value):
        hint = _hint(key, place)
    else:
        is_beside = place.certain and place.path[:-1] == parent
        hint = Hint(f"{dotted(place.path)} is set, too: did you mean that?") if is_beside else _hint_without_match(key)
        if all(tree.same(tree.at(key.user, at), leaf) for at, leaf in tree.leaves(place.value, place.path).items()):
            hint = Hint(f"remove it: {dotted(place.path)} has the same value", remove(path).ways)
            fix = Fix("remove", path)
        place = None
    if place is not None and (section := schema.find_not_built(place.path)):
        hint, fix, place = remove(path).in_words(f"remove it: chartgen does not build {section} yet"), None, None
    if instead := _instead(key):
        hint, fix, place = instead, None, None
    message, expected = f"there is no setting {dotted(path)}", f"a key of {dotted(parent) or 'the chart'}"
    if base:
        message = f"the Consul agent has no option {dotted(path[len(base) :])}"
        expected = f"an option of {f'its {dotted(parent[len(base) :])}' if parent != base else 'the agent'}"
    meant, found = () if base or place is None else place.path, shortened(key.name)
    return Finding("unknown-key", message, path=path, found=found, expected=expected, hint=hint, fix=fix, meant=meant)


def _fix(key: _Key, place: _Place) -> Fix | None:
    """Renames or moves the key if only one setting can be meant, and its value fits there."""
    if not place.certain or tree.has(key.user, place.path) or not nodes.fits_at(place.path, place.value):
        return None
    if place.path[:-1] == key.parent:
        return Fix("rename", key.path, place.path[-1])
    return None if _is_lasting(place.path, place.value) else Fix("move", key.path, place.path)


# ---------------------------------------------------------------- hints


def _hint(key: _Key, place: _Place) -> Hint:
    """The hint for an unknown key, for which a setting was probably meant."""
    meant = place.path
    ways = []
    # another image is another program, and so far the key had no effect: users decide that themselves
    if nodes.fits_at(meant, place.value) and dotted(meant) not in schema.referring("imageReference"):
        value = place.value if nodes.accepts(meant, place.value) else nodes.bare(place.value)
        ways = [(Edit(key.path, REMOVED), *(Edit(path, leaf) for path, leaf in tree.leaves(value, meant).items()))]
    inside = meant[len(key.base) :]
    if key.base and len(inside) > 1 and ("." in key.name or meant[:-1] != key.parent):
        return Hint(f"did you mean {format_nested(inside)}?", ways)
    if "." in key.name:
        return Hint(f"dotted keys only work with --set; nest {meant[-1]} under {dotted(meant[:-1])}", ways)
    if meant == (key.name,):
        return Hint(f"{key.name} belongs at the top level, not under {dotted(key.parent)}", ways)
    question = f"did you mean {dotted(_followed(place))}?"
    if _is_lasting(meant, place.value):
        return Hint(f"{question} Set it only before the first installation")
    return Hint(question, ways)


def _is_lasting(path: Path, value: Any) -> bool:
    """Return whether the value, or a part of it, would change something that a running installation has to keep."""
    leaves = tree.leaves(value, path)
    return any(dotted(at) in _LASTING and not tree.same(leaf, schema.leaves().get(at)) for at, leaf in leaves.items())


def _instead(key: _Key) -> Hint | None:
    """What to do instead of a setting that people expect and that this chart does not have (`schema/_words.yaml`)."""
    for path, value in reversed(_only_keys(key.path, key.value)):
        if dotted(path) in bundle.table("words")["paths"]:
            # it has another name here
            return None
        known = bundle.table("words")["instead"].get(dotted(path))
        if known is None:
            continue
        targets = [tuple(target.split(".")) for target in known.get("to", ())]
        also = [Edit(tuple(name.split(".")), wanted) for name, wanted in known.get("also", {}).items()]
        edits = [
            edit
            for edit in (*(Edit(target, value) for target in targets), *also)
            if not tree.same(tree.at(key.user, edit.path), edit.value)
        ]
        text = " and ".join(map(str, edits))
        if not edits or value in known.get("idle", ()):
            return Hint(f"remove it: {known['why']}", remove(key.path).ways)
        return Hint(f"set {text}: {known['why']}", [(Edit(key.path, REMOVED), *edits)])
    return None


def _hint_without_match(key: _Key) -> Hint:
    name, parent = key.name, key.parent
    hint = "" if key.base else _one_text(key) or _formerly(name)
    if not hint and not parent and name[:1] in ("_", "."):
        return anchor_hint(name)
    if not hint and 0 < len(key.siblings) <= _TOO_MANY:
        hint = "available keys: " + ", ".join(key.siblings)
    has_pods = parent and not key.base and dotted(parent) not in bundle.table("words")["without_pods"]
    if has_pods and name in bundle.table("words")["fields"]:
        patch = f"to set {name} in the object itself, use a patch (--patches)"
        hint = f"{hint}; {patch}" if hint else patch
    return Hint(hint)


def anchor_hint(key: str) -> Hint:
    """The hint for an unknown key at the top that is only there for an anchor."""
    return Hint(f"rename it to x-{key.lstrip('_.')}: keys for anchors start with x-")


def _one_text(key: _Key) -> str:
    """The hint for an image whose name is split into parts, as in other charts; "" for other values."""
    target = bundle.table("words")["paths"].get(dotted(key.path), "")
    default = schema.leaves().get(tuple(target.split(".")))
    is_image = isinstance(key.value, Mapping) and {"repository", "tag", "registry"} & key.value.keys()
    return f"{target} is a single text, such as {default}" if is_image and isinstance(default, str) else ""


def _formerly(name: str) -> str:
    """What happened to a removed setting of this name; "" if that is not clear."""
    gone = [entry for known, entry in removed.entries().items() if known[-1] == name]
    # among several, the one for all components
    gone = gone if len(gone) == 1 else [entry for entry in gone if entry.entry[:-1] == ("global",)]
    if len(gone) != 1 or name in nodes.places(()):
        return ""
    instead = gone[0].today or f"set {dotted(gone[0].to)}"
    return f"{dotted(gone[0].entry)} existed until {gone[0].last}: {instead}"


def _only_keys(path: Path, value: Any) -> list[tuple[Path, Any]]:
    """(path, value) of a value and of each only key in it: for `a: {b: {c: 1}}`, of a, a.b and a.b.c."""
    found = [(path, value)]
    while isinstance(value, Mapping) and len(value) == 1:
        ((key, value),) = value.items()
        path = (*path, key)
        found.append((path, value))
    return found


def _followed(place: _Place) -> Path:
    """The path of the only setting in a nested value, as far as the schema has it."""
    followed, node = place.path, place.node
    for path, _ in _only_keys(place.path, place.value)[1:]:
        properties = nodes.resolved(node).get("properties", {})
        if path[-1] not in properties:
            break
        followed, node = path, properties[path[-1]]
    return followed


# ---------------------------------------------------------------- the setting that was meant


def _meant(key: _Key) -> _Place | None:
    """The setting that was probably meant; None if that is not clear.

    The functions below each look for one kind of mistake, and return the same.
    """
    if len(key.name) > _MAX_LENGTH:
        return None
    misspelt = _misspelt(key)
    if misspelt is not None and misspelt.certain:
        return misspelt
    place = _with_dots(key) or _usual_name(key) or _match_nesting(key) or _elsewhere(key) or _match_content(key)
    return place or misspelt or _further(key) or _match_words(key)


def _with_dots(key: _Key) -> _Place | None:
    """The setting for a key such as `server.replicas`, which is a path in a flag but not in a file."""
    path = (*key.parent, *key.name.split("."))
    node = nodes.known(path, key.base) if "." in key.name else None
    return _Place(path, node, key.value, certain=True) if node is not None else None


def _usual_name(key: _Key) -> _Place | None:
    """The setting for a name that other charts use, if the value fits."""
    for path, value in reversed(_only_keys(key.path, key.value)):
        target = tuple(bundle.table("words")["paths"].get(dotted(path), "").split("."))
        node = nodes.known(target)
        if node is not None and nodes.takes(node, value):
            return _Place(target, node, value)
    name = bundle.table("words")["names"].get(key.name)
    if name not in key.siblings or not nodes.takes(key.siblings[name], key.value):
        return None
    return _Place((*key.parent, name), key.siblings[name], key.value)


def _misspelt(key: _Key) -> _Place | None:
    """The setting with the most similar name in the section. It is certain if one letter differs, and no other name is similar."""
    similar = sorted(
        (apart, nodes.how_well_fits(key.siblings[name], key.value), name)
        for apart, name in suggest.similar(key.name, key.siblings)
    )
    similar = [each for each in similar if each[0] == 1 or each[1] != Fit.WRONG]
    if not similar:
        return None
    apart, fits, name = similar[0]
    # http and https differ in a letter, and in their meaning
    is_slip = apart == 1 and fits != Fit.WRONG and ("https" in name.lower()) == ("https" in key.name.lower())
    is_only = len(similar) == 1 or name.lower() == key.name.lower()
    return _Place((*key.parent, name), key.siblings[name], key.value, certain=is_slip and is_only)


def _match_nesting(key: _Key) -> _Place | None:
    """Find the key with the same words but different nesting: `serviceType` for `service.type`, or the reverse."""
    depth = len(key.parent)
    below = {
        _join_keys(path[depth:]): (path, node) for path, node in nodes.settings(key.base) if path[:depth] == key.parent
    }
    for path, value in reversed(_only_keys(key.path, key.value)):
        match = below.get(_join_keys(path[depth:]))
        if match and len(match[0]) != len(path) and nodes.takes(match[1], value):
            return _Place(*match, value)
    return None


def _join_keys(path: Path) -> str:
    return re.sub("[_-]", "", "".join(map(str, path))).lower()


def _match_content(key: _Key) -> _Place | None:
    """Find the only section of this name that has all the keys in the value."""
    # every component has objects with a field such as updateStrategy, so another component's key was not meant
    if not isinstance(key.value, Mapping) or not key.value or key.name in bundle.table("words")["fields"]:
        return None
    places = [
        _Place(path, node, key.value)
        for path, node in nodes.places(key.base).get(key.name, ())
        if key.value.keys() <= nodes.resolved(node).get("properties", {}).keys()
    ]
    return places[0] if len(places) == 1 else None


def _match_words(key: _Key) -> _Place | None:
    """Find the only key in the section that has all the words of the unknown key, and more."""
    words = _split_words(key.name)
    names = [
        name for name, node in key.siblings.items() if words <= _split_words(name) and nodes.takes(node, key.value)
    ]
    return (
        _Place((*key.parent, names[0]), key.siblings[names[0]], key.value)
        if len(words) > 1 and len(names) == 1
        else None
    )


def _split_words(name: str) -> set[str]:
    """Return the words of a camelCase or snake_case name, without the endings that tell `enable` from `enabled`."""
    return {word.lower().rstrip("sd") for word in re.findall("[A-Z]?[a-z]+|[A-Z0-9]+(?![a-z])", name)}


def _further(key: _Key) -> _Place | None:
    """The option or field of this name, in a section that has a setting for further options of agents or fields of a Service."""
    for holder in ("extraConfig", "additionalSpec"):
        node = nodes.resolved(key.siblings.get(holder, {})).get("properties", {}).get(key.name)
        if node is not None and nodes.how_well_fits(node, key.value) == Fit.RIGHT:
            return _Place((*key.parent, holder, key.name), node, key.value)
    return None


def _elsewhere(key: _Key) -> _Place | None:
    """The only setting of this name that may be meant: global.tls.httpsOnly for `server.httpsOnly`.

    A whole section comes first, then a setting above or below the key in its component, then one for all components.
    """
    named = [_Place(*each, key.value) for each in nodes.places(key.base).get(key.name, ()) if each[0] != key.path]
    if len(named) > _TOO_MANY:
        return None
    fitting = [place for place in named if nodes.how_well_fits(place.node, key.value) != Fit.WRONG]
    # all components have objects with such a field
    is_common = key.name in bundle.table("words")["fields"]
    for some in (
        [place for place in fitting if len(place.path) == 1],
        # in `global`, sections have nothing in common
        [place for place in fitting if key.parent != ("global",) and touches(place.path[:-1], key.parent)],
        [place for place in fitting if place.path[0] == "global" and len(place.path) <= 3 and not is_common],
        fitting if len(named) == 1 and not is_common else [],
    ):
        some = [place for place in some if "defaults" in place.path] or some
        if len(some) == 1:
            # a single word such as `protocol` is in many programs, and a setting for all components changes too much
            is_distinct = len(some[0].path) == 1 or (
                some[0].path[:1] == key.path[:1] and re.search("[A-Z]", key.name) is not None
            )
            # a whole component with keys that no other section of this name has
            is_component = len(some[0].path) == 1 and some[0] == _match_content(key)
            return some[0]._replace(certain=is_component or (len(named) == 1 and is_distinct))
    return None


def _is_set(user: Any, path: Path, value: Any) -> bool:
    """True if the path, or a part of the value at it, is set already."""
    there = tree.at(user, path)
    if isinstance(value, Mapping):
        return there is not None and any(_is_set(user, (*path, key), item) for key, item in value.items())
    return there is not None and not (value is None and isinstance(there, Mapping))
