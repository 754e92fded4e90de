"""Generates the JSON Schema, the defaults, a complete values file and `docs/values.md` from `schema/*.yaml`.

Run it with `python -m tools.schema_build [--check]`. The source files have the type, default and description of each value.
"""

import json
import sys
import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from chartgen.schema import fit, paths
from chartgen.schema.releases import number
from chartgen.schema.words import kind
from chartgen.values import helm_scalar
from tools import agent_options
from tools.editor_schema import TEMPLATED, for_editors

Node = dict[str, Any]

# the permanent id of the schema, which is also its address at SchemaStore (editors/schemastore)
ADDRESS = "https://json.schemastore.org/chartgen-consul-values.json"
# the same for the schema of chartgen.yaml
BUILD_FILE_ADDRESS = "https://json.schemastore.org/chartgen.json"

_REF = "#/$defs/"
_WIDTH = 100
# the order in which the keywords of a node are written
_ORDER = (
    "$schema", "$id", "title", "description", "markdownDescription", "type", "enum", "const", "errorMessage",
    "default",
    "deprecated", "deprecationMessage", "examples", "allOf", "anyOf", "oneOf", "properties",
    "patternProperties", "propertyNames", "required", "additionalProperties", "items", "$defs",
)  # fmt: skip

# replaces `{subject}` in the texts of a shared definition
_SUBJECT = "x-subject"
# texts of a definition that are copied to each reference
_MOVED = ("description", "examples", "defaultSnippets")
# keywords that do not affect which values are valid
_TEXTS = {
    "$id", "title", "description", "markdownDescription", "default", "examples", "defaultSnippets", "deprecated",
    "deprecationMessage", "patternErrorMessage", "enumDescriptions", "markdownEnumDescriptions", "errorMessage",
    "doNotSuggest", "x-templated", "x-holds", "not_built",
}  # fmt: skip


# the releases that a value is there for
_MARKERS = ("since", "until")
_BEFORE = "before"


@dataclass(frozen=True, slots=True)
class Leaf:
    """A value with a default, its path, and its schema."""

    path: tuple[str, ...]
    default: Any
    node: Node


def sources(folder: Path) -> dict[str, Node]:
    """The data of the source files in `folder`, by file name without extension."""
    from ruamel.yaml import YAML

    reader = YAML(typ="safe")
    files = sorted(path for path in folder.glob("*.yaml") if path.name != "values.yaml")
    return {path.stem: reader.load(path) for path in files}


def of_release(read: Mapping[str, Node], release: str) -> dict[str, Node]:
    """The sources for a release: without the values that it does not have, and with the versions of its images in place of
    `{version}`, `{control_plane}` and `{dataplane}`.

    A value that says `since: "2.1"` is there from that release on, one that says `until: "2.0"` up to it. `before: {"2.0":
    {default: []}}` says what is different in releases before 2.0.
    """
    row = {"control_plane": read["_releases"][release]["version"], **read["_releases"][release]}

    def is_there(node: Any) -> bool:
        since, until = (node.get(marker, release) if isinstance(node, dict) else release for marker in _MARKERS)
        return number(since) <= number(release) <= number(until)

    def chosen(node: Any) -> Any:
        if isinstance(node, dict):
            for later, older in node.get(_BEFORE, {}).items():
                node = {**node, **(older if number(release) < number(later) else {})}
            return {
                key: chosen(item) for key, item in node.items() if key not in (*_MARKERS, _BEFORE) and is_there(item)
            }
        if isinstance(node, list):
            return [chosen(item) for item in node]
        if isinstance(node, str):
            for image in ("version", "control_plane", "dataplane"):
                node = node.replace(f"{{{image}}}", row[image])
        return node

    return {
        name: node if name.startswith("_") and name not in ("_defs", "_top") else chosen(node)
        for name, node in read.items()
        if name.startswith("_") or is_there(node)
    }


def schema(read: Mapping[str, Node], release: str) -> Node:
    """The JSON Schema of a release's values (draft-07) from what `sources` read.

    Raises KeyError if a section or a definition is missing.
    """
    options = agent_options.of_release(read["_agent"], release)
    read = of_release(read, release)
    definitions = {**read["_defs"], **agent_options.definitions(options)}
    properties = {key: _built(read[key], definitions) for key in _sections(read)}
    properties |= {key: _built(node, definitions) for key, node in read["_top"]["properties"].items()}
    whole: Node = _ordered(
        {
            "$schema": "http://json-schema.org/draft-07/schema#",
            "$id": ADDRESS,
            "title": "Values of Consul on Kubernetes",
            "description": "What chartgen compiles into a Helm chart that installs Consul.",
            "type": "object",
            "properties": properties,
            "patternProperties": {
                "^x-": {"description": "A place of yours, for YAML anchors: no setting, and left out of the chart."}
            },
            "additionalProperties": False,
            "$defs": {name: _shape(_built(_about(definitions[name]), definitions)) for name in definitions},
        }
    )
    return whole


def build_file(read: Mapping[str, Node]) -> Node:
    """The JSON Schema of `chartgen.yaml`. It has no references."""
    whole: Node = _ordered(
        {"$schema": "http://json-schema.org/draft-07/schema#", "$id": BUILD_FILE_ADDRESS, **read["_chartgen"]}
    )
    return whole


def _sections(read: Mapping[str, Node]) -> list[str]:
    """The top-level keys with a source file, in the order of the documentation."""
    order = read["_top"]["order"]
    known = [key for key in read if not key.startswith("_")]
    return sorted(known, key=lambda key: (order.index(key) if key in order else len(order), key))


def _built(source: Node, definitions: Mapping[str, Node]) -> Node:
    """Converts a source node to JSON Schema: resolves references, forbids unknown keys, and adds defaults and descriptions."""
    node = dict(source)
    if "$ref" in node:
        node = _resolved(node, definitions)
        if "$ref" in node:
            return node
        if "allOf" in node:
            return _with_description(node, source, definitions)
    default = node.get("default")
    if "properties" in node:
        node.setdefault("type", "object")
        node.setdefault("additionalProperties", False)
        children = node["properties"]
        if isinstance(default, dict) and default:
            unknown = default.keys() - children.keys()
            if unknown:
                raise KeyError(f"defaults without a description: {sorted(unknown)}")
            children = {
                key: {**child, "default": default[key]} if key in default else child for key, child in children.items()
            }
            # the children carry it now
            del node["default"]
        node["properties"] = {key: _built(child, definitions) for key, child in children.items()}
    for keyword in ("items", "additionalProperties", "propertyNames"):
        if isinstance(node.get(keyword), dict):
            node[keyword] = _built(node[keyword], definitions)
    if "patternProperties" in node:
        patterns = node["patternProperties"].items()
        node["patternProperties"] = {pattern: _built(child, definitions) for pattern, child in patterns}
    for keyword in ("anyOf", "oneOf", "allOf"):
        if keyword in node:
            node[keyword] = [_built(item, definitions) for item in node[keyword]]
    return _with_description(node, node, definitions)


def _resolved(node: Node, definitions: Mapping[str, Node]) -> Node:
    """Converts a `$ref` with other keywords beside it, which draft-07 would ignore.

    If the node changes defaults or descriptions of the definition's properties, the definition is copied. Otherwise the
    reference moves into an `allOf`. The texts of the definition are copied, so that editors show them.
    """
    definition = _about(definitions[node["$ref"].removeprefix(_REF)], node.get(_SUBJECT))
    texts = {keyword: definition[keyword] for keyword in _MOVED if keyword in definition}
    beside = texts | {keyword: value for keyword, value in node.items() if keyword not in ("$ref", _SUBJECT)}
    if not beside:
        return {"$ref": node["$ref"]}
    if "properties" in beside or (isinstance(beside.get("default"), dict) and beside["default"]):
        return _overlaid({key: value for key, value in definition.items() if key != "title"}, beside)
    return {"allOf": [{"$ref": node["$ref"]}], **beside}


def _about(definition: Node, subject: str | None = None) -> Node:
    """The definition with `{subject}` in its texts replaced, by its own subject if none is given."""
    subject = subject or definition.get(_SUBJECT)
    if subject is None:
        return definition

    def replaced(part: Any) -> Any:
        if isinstance(part, dict):
            return {key: replaced(value) for key, value in part.items() if key != _SUBJECT}
        if isinstance(part, list):
            return [replaced(value) for value in part]
        return part.replace("{subject}", subject) if isinstance(part, str) else part

    result: Node = replaced(definition)
    return result


def _shape(definition: Node) -> Node:
    """A definition without the texts that are copied to its references."""
    dropped = {"title", "markdownDescription", *_MOVED}
    return {keyword: value for keyword, value in definition.items() if keyword not in dropped}


def _overlaid(base: Node, upper: Node) -> Node:
    """`base` merged with `upper`, property by property."""
    whole = {**base, **upper}
    if "properties" in base and "properties" in upper:
        mine, theirs = base["properties"], upper["properties"]
        order = [*mine, *(key for key in theirs if key not in mine)]
        whole["properties"] = {key: _overlaid(mine.get(key, {}), theirs.get(key, {})) for key in order}
    return whole


def _with_description(node: Node, source: Node, definitions: Mapping[str, Node]) -> Node:
    text = _described(source, definitions)
    return {**node, "description": text} if text else node


def _described(node: Node, definitions: Mapping[str, Node]) -> str:
    own = node.get("description")
    if own is None and "$ref" in node:
        own = definitions[node["$ref"].removeprefix(_REF)].get("description")
    return " ".join(own.split()) if own else ""


def _ordered(node: Any, *, names: bool = False) -> Any:
    """The node with sorted keywords. The order of properties stays."""
    if isinstance(node, list):
        return [_ordered(item) if isinstance(item, dict) else item for item in node]
    if names:
        return {key: _ordered(value) if isinstance(value, dict) else value for key, value in node.items()}
    rank = {keyword: place for place, keyword in enumerate(_ORDER)}
    # other keywords come between the texts and the properties, in the order of the source
    middle = rank["allOf"] - 0.5
    done: Node = {}
    for keyword in sorted(node, key=lambda keyword: rank.get(keyword, middle)):
        value = node[keyword]
        if keyword in ("properties", "patternProperties", "$defs"):
            value = _ordered(value, names=True)
        elif keyword in ("items", "additionalProperties", "allOf", "anyOf", "oneOf") and not isinstance(value, bool):
            value = _ordered(value)
        done[keyword] = value
    return done


def _about_removed(name: str, entry: Mapping[str, Any]) -> str:
    """An entry of `schema/_removed.yaml` in one line."""
    return (
        f"{name} was removed after release {entry['last']}: {entry['why']}. "
        f"Instead: {entry.get('today') or 'set ' + entry['to']}."
    )


def editor_form(
    whole: Node, gone: Mapping[str, Mapping[str, Any]] | None = None, words: Mapping[str, str] | None = None
) -> Node:
    """The schema for editors, with messages about removed values (`gone`) and common wrong keys (`words`)."""
    told = {path: _about_removed(path, item) for path, item in (gone or {}).items()}
    ordered: Node = _ordered(for_editors(whole, lambda node: kind(node, whole["$defs"]), told, words or {}))
    return ordered


def shapes(whole: Node) -> Node:
    """The schema without texts: only what decides which values are valid. It has a sixth of the size."""
    kept = {keyword: value for keyword, value in whole.items() if keyword not in _TEXTS}
    for keyword in ("properties", "patternProperties", "$defs"):
        if keyword in kept:
            kept[keyword] = {key: shapes(child) for key, child in kept[keyword].items()}
    for keyword in ("items", "additionalProperties", "propertyNames"):
        if isinstance(kept.get(keyword), dict):
            kept[keyword] = shapes(kept[keyword])
    for keyword in ("allOf", "anyOf", "oneOf"):
        if keyword in kept:
            kept[keyword] = [shapes(child) for child in kept[keyword]]
    return kept


def unread_keywords(shape: Any) -> set[str]:
    """The keywords in a schema that `fit` does not support."""
    if isinstance(shape, bool):
        return set()
    found = set(shape) - fit.KEYWORDS.keys()
    for keyword, wanted in shape.items():
        if keyword in ("properties", "patternProperties", "$defs"):
            found.update(*map(unread_keywords, wanted.values()))
        elif keyword in ("allOf", "anyOf"):
            found.update(*map(unread_keywords, wanted))
        elif keyword in ("items", "additionalProperties", "propertyNames", "not"):
            found |= unread_keywords(wanted)
    return found


def _shapes_file(whole: Node) -> str:
    kept = shapes(whole)
    if unread := unread_keywords(kept):
        sys.exit(f"schema: chartgen/schema/fit.py has to learn {', '.join(sorted(unread))}")
    return json.dumps(kept, separators=(",", ":")) + "\n"


def leaves(whole: Node) -> Iterator[Leaf]:
    """All values with a default, in the order of the schema."""

    def walk(node: Node, path: tuple[str, ...]) -> Iterator[Leaf]:
        for key, child in node.get("properties", {}).items():
            here = (*path, key)
            if "default" in child:
                yield Leaf(here, child["default"], child)
            else:
                yield from walk(child, here)

    yield from walk(whole, ())


def defaults(whole: Node) -> Node:
    """The defaults of all values as nested maps."""
    nested: Node = {}
    for leaf in leaves(whole):
        node = nested
        for key in leaf.path[:-1]:
            node = node.setdefault(key, {})
        node[leaf.path[-1]] = leaf.default
    return nested


def sections(whole: Node) -> Node:
    """The names of all sections as nested maps."""
    properties: Mapping[str, Node] = whole.get("properties", {})
    return {
        key: sections(child)
        for key, child in properties.items()
        # a map that may be null, such as the resources of a container, is a value and not a section
        if child.get("type") == "object" and "default" not in child and any(leaves(child))
    }


def texts(whole: Node) -> dict[str, str]:
    """The format (`yaml` or `json`) of each map or list that may also be written as text, by dotted path.

    `[]` in a path means each item of a list.
    """
    return {
        path: node.get("x-holds", "yaml")
        for path, node in _whole_nodes(whole)
        if {"string"} < set(node.get("type", ())) & {"string", "object", "array"}
    }


def templated(whole: Node) -> list[str]:
    """The dotted paths of the values that may contain Helm templates."""
    return [path for path, node in _whole_nodes(whole) if node.get("x-templated")]


def not_built(whole: Node) -> list[str]:
    """The dotted paths of the values that are accepted at their default only."""
    return [path for path, node in _whole_nodes(whole) if node.get("not_built")]


def _whole_nodes(whole: Node) -> Iterator[tuple[str, Node]]:
    """(dotted path, schema with references resolved) of each value and section, without the fields of Kubernetes objects."""
    definitions = whole["$defs"]

    def whole_node(node: Node) -> Node:
        for inner in (*node.get("allOf", ()), *([node] if "$ref" in node else [])):
            if "$ref" in inner:
                node = {**whole_node(definitions[inner["$ref"].removeprefix(_REF)]), **node}
        return node

    def walk(node: Node, path: str) -> Iterator[tuple[str, Node]]:
        node = whole_node(node)
        yield path, node
        if "x-holds" in node:
            return
        for key, child in node.get("properties", {}).items():
            yield from walk(child, f"{path}.{key}" if path else key)
        if isinstance(node.get("items"), dict):
            yield from walk(node["items"], f"{path}[]")

    for key, node in whole["properties"].items():
        yield from walk(node, key)


def values_file(whole: Node) -> str:
    """A values file with all defaults, and the description above each value."""
    lines = [
        "# Every value of Consul on Kubernetes with its default.",
        "# Keep only what you change: a value that is left out has the default written here.",
    ]

    def comment(text: str, indent: str) -> None:
        prefix = f"{indent}# "
        lines.extend(textwrap.wrap(text, _WIDTH, initial_indent=prefix, subsequent_indent=prefix,
                                   break_long_words=False, break_on_hyphens=False))  # fmt: skip

    def walk(node: Node, depth: int) -> None:
        indent = "  " * depth
        for key, child in node["properties"].items():
            if "default" not in child and not any(leaves(child)):
                continue
            lines.append("")
            text = child.get("description", "")
            if child.get("x-templated"):
                text += f" {TEMPLATED}"
            comment(text, indent)
            if "default" in child:
                lines.extend(_entry(key, child["default"], indent))
            else:
                lines.append(f"{indent}{_scalar(key)}:")
                walk(child, depth + 1)

    walk(whole, 0)
    return "\n".join(lines) + "\n"


def _entry(key: str, value: Any, indent: str) -> list[str]:
    """The lines of one key. Text with several lines is a block."""
    if isinstance(value, str) and "\n" in value.rstrip("\n") and value.endswith("\n"):
        block = (f"{indent}  {line}".rstrip() for line in value[:-1].split("\n"))
        return [f"{indent}{_scalar(key)}: |", *block]
    return [f"{indent}{_scalar(key)}: {_scalar(value)}"]


def _scalar(value: Any) -> str:
    """A value on one line that YAML 1.1 and 1.2 read alike."""
    if isinstance(value, str) and helm_scalar.is_plain(value):
        return value
    return json.dumps(value, ensure_ascii=False)


_TABLE = ("", "| value | type | default | what it does |", "|---|---|---|---|")


def reference(whole: Node) -> str:
    """The reference of all values in Markdown, with a table for each section."""
    definitions = whole["$defs"]
    lines = [
        "# Values",
        "",
        "<!-- made by `make generate` from schema/*.yaml: edit there -->",
        "",
        "Every value, what it may be, its default and what it does. `null` as a value removes a default.",
        "A map or list in the Kubernetes form may stand wherever text that holds YAML may.",
        "",
        *(f"- [`{key}`](#{key.lower()})" for key in whole["properties"]),
    ]

    def table(node: Node, path: str, level: int) -> None:
        plain, sections = _split(node)
        if plain:
            lines.extend(_TABLE)
            lines.extend(_row(f"{path}.{key}", child, definitions) for key, child in plain)
        for key, child in sections:
            lines.extend(["", f"{'#' * min(level, 5)} {path}.{key}"])
            if child.get("description"):
                lines.extend(["", child["description"]])
            table(child, f"{path}.{key}", level + 1)

    for key, node in whole["properties"].items():
        lines.extend(["", f"## {key}", "", node.get("description", "")])
        if "default" in node:
            lines.extend([*_TABLE, _row(key, node, definitions)])
        table(node, key, 3)
    return "\n".join(lines) + "\n"


def _split(node: Node) -> tuple[list[tuple[str, Node]], list[tuple[str, Node]]]:
    """The values of a section, including those of small sections such as a secret, and its other sections."""
    plain: list[tuple[str, Node]] = []
    sections: list[tuple[str, Node]] = []
    for key, child in node.get("properties", {}).items():
        below = list(leaves(child))
        if "default" in child or not below:
            plain.append((key, child))
        elif len(below) <= 4 and all(len(leaf.path) <= 2 for leaf in below):
            plain.extend((".".join((key, *leaf.path)), leaf.node) for leaf in below)
        else:
            sections.append((key, child))
    return plain, sections


def _row(path: str, node: Node, definitions: Mapping[str, Node]) -> str:
    default = f"`{_shown(node['default'])}`" if "default" in node else ""
    text = [node.get("description", "")]
    if node.get("x-templated"):
        text.append(TEMPLATED)
    if node.get("deprecated"):
        text.append(f"**Deprecated:** {node.get('deprecationMessage', '')}".rstrip(": "))
    example = _example(node)
    if example:
        text.append(f"Example: `{example}`")
    cells = [f"`{path}`", kind(node, definitions), default, " ".join(text).replace("|", "\\|")]
    return "| " + " | ".join(cells) + " |"


def _example(node: Node) -> str:
    examples = node.get("examples", ())
    shown = json.dumps(examples[0], ensure_ascii=False) if examples else ""
    return shown if len(shown) <= 160 else ""


def _shown(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return (text if len(text) <= 60 else "(see schema/values.yaml)").replace("|", "\\|")


def _json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, indent=1) + "\n"


# source files whose data the program reads as it is
_TABLES = (
    "consul_changes", "effects", "fields", "findings", "helm_functions", "image_features",
    "kubernetes_types", "other_charts", "picture", "releases", "stored", "upgrades", "versions",
    "words", "yaml_mistakes",
)  # fmt: skip


def outputs() -> dict[str, str]:
    """The text of each derived file, by its path below the root of the project.

    Files of the newest release are in `schema/` and `docs/`, those of an older one in a folder there with its name.
    """
    read = sources(paths.SCHEMA)
    found = {
        **{f"schema/{name}.json": _json(read[f"_{name}"]) for name in _TABLES},
        "schema/renamed_options.json": _json(agent_options.renamed(read["_agent"])),
        "schema/holes.json": _json(read["_holes"]["holes"]),
        "schema/chartgen.schema.json": _json(build_file(read)),
        "schema/build_file.json": _shapes_file(build_file(read)),
    }
    newest = max(read["_releases"], key=number)
    for release in read["_releases"]:
        folder = "" if release == newest else f"{release}/"
        whole = schema(read, release)
        found |= {
            f"schema/{folder}values.schema.json": _json(editor_form(whole, read["_removed"], read["_words"]["names"])),
            f"schema/{folder}shapes.json": _shapes_file(whole),
            f"schema/{folder}defaults.json": _json(defaults(whole)),
            f"schema/{folder}sections.json": _json(sections(whole)),
            f"schema/{folder}texts.json": _json(texts(whole)),
            f"schema/{folder}templated.json": _json(templated(whole)),
            f"schema/{folder}not_built.json": _json(not_built(whole)),
            f"schema/{folder}values.yaml": values_file(whole),
            f"docs/{folder}values.md": reference(whole),
        }
    return found
