"""Generate the JSON Schema, the defaults, a complete values file and `docs/reference/values.md` from `schema/*.yaml`.

The source files specify the type, default and description of each value. `python -m tools` runs this generator.
"""

import json
import sys
import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from chartgen.schema import bundled_paths, fast_validator
from chartgen.schema.consul_versions import parse_version_number
from chartgen.schema.describe import format_type_name
from chartgen.values import helm_scalar
from tools import agent_options
from tools.editor_schema import TEMPLATED_NOTE, adapt_for_editors

Node = dict[str, Any]

# the permanent ID of the schema, which is also its URL at SchemaStore (editors/schemastore)
SCHEMA_URL = "https://json.schemastore.org/chartgen-consul-values.json"
# the same for the schema of chartgen.yaml
BUILD_FILE_SCHEMA_URL = "https://json.schemastore.org/chartgen.json"

_REF = "#/$defs/"
_WIDTH = 100
# the order in which the keywords of a node are written
_KEYWORD_ORDER = (
    "$schema", "$id", "title", "description", "markdownDescription", "type", "enum", "const", "errorMessage",
    "default",
    "deprecated", "deprecationMessage", "examples", "allOf", "anyOf", "oneOf", "properties",
    "patternProperties", "propertyNames", "required", "additionalProperties", "items", "$defs",
)  # fmt: skip

# the keyword whose value replaces `{subject}` in the strings of a shared definition
_SUBJECT = "x-subject"
# annotations of a definition that are copied to each reference
_COPIED_KEYWORDS = ("description", "examples", "defaultSnippets")
# keywords that do not affect which values are valid
_ANNOTATION_KEYWORDS = {
    "$id", "title", "description", "markdownDescription", "default", "examples", "defaultSnippets", "deprecated",
    "deprecationMessage", "patternErrorMessage", "enumDescriptions", "markdownEnumDescriptions", "errorMessage",
    "doNotSuggest", "x-templated", "x-holds", "not_built",
}  # fmt: skip


# keywords that limit a value to a range of Consul versions
_MARKERS = ("since", "until")
_BEFORE = "before"


@dataclass(frozen=True, slots=True)
class SchemaLeaf:
    """A value with a default, its path, and its schema."""

    path: tuple[str, ...]
    default: Any
    node: Node


def load_schema_sources(directory: Path) -> dict[str, Node]:
    """Load the schema's YAML files in a directory, keyed by file name without extension."""
    from ruamel.yaml import YAML

    reader = YAML(typ="safe")
    files = sorted(path for path in directory.glob("*.yaml") if path.name != "values.yaml")
    return {path.stem: reader.load(path) for path in files}


def select_sources_for_version(documents: Mapping[str, Node], consul_version: str) -> dict[str, Node]:
    """Return the schema sources as they apply to one Consul version.

    Values that the version lacks are dropped, and its image versions replace `{version}`, `{control_plane}` and
    `{dataplane}`. A value with `since: "2.1"` exists from that version on, and one with `until: "2.0"` up to and
    including that version. `before: {"2.0": {default: []}}` overrides keywords for versions before 2.0.
    """
    row = {
        "control_plane": documents["_consul_versions"][consul_version]["version"],
        **documents["_consul_versions"][consul_version],
    }

    def is_available(node: Any) -> bool:
        since, until = (
            node.get(marker, consul_version) if isinstance(node, dict) else consul_version for marker in _MARKERS
        )
        return parse_version_number(since) <= parse_version_number(consul_version) <= parse_version_number(until)

    def select_node(node: Any) -> Any:
        if isinstance(node, dict):
            for boundary, overrides in node.get(_BEFORE, {}).items():
                node = {
                    **node,
                    **(overrides if parse_version_number(consul_version) < parse_version_number(boundary) else {}),
                }
            return {
                key: select_node(item)
                for key, item in node.items()
                if key not in (*_MARKERS, _BEFORE) and is_available(item)
            }
        if isinstance(node, list):
            return [select_node(item) for item in node]
        if isinstance(node, str):
            for image in ("version", "control_plane", "dataplane"):
                node = node.replace(f"{{{image}}}", row[image])
        return node

    return {
        name: node if name.startswith("_") and name not in ("_defs", "_top") else select_node(node)
        for name, node in documents.items()
        if name.startswith("_") or is_available(node)
    }


def build_values_schema(documents: Mapping[str, Node], consul_version: str) -> Node:
    """Build the JSON Schema (draft-07) of the values for a Consul version. `documents` come from `load_schema_sources`.

    Raise `KeyError` if a section or a definition is missing.
    """
    options = agent_options.select_options_for_version(documents["_agent"], consul_version)
    documents = select_sources_for_version(documents, consul_version)
    definitions = {**documents["_defs"], **agent_options.build_agent_definitions(options)}
    properties = {key: _build_schema_node(documents[key], definitions) for key in _list_sections(documents)}
    properties |= {key: _build_schema_node(node, definitions) for key, node in documents["_top"]["properties"].items()}
    root: Node = _sort_keywords(
        {
            "$schema": "http://json-schema.org/draft-07/schema#",
            "$id": SCHEMA_URL,
            "title": "Consul on Kubernetes values",
            "description": "The values that chartgen compiles into a Consul Helm chart.",
            "type": "object",
            "properties": properties,
            "patternProperties": {
                "^x-": {"description": "An extension key for YAML anchors. It is not a chart value and is ignored."}
            },
            "additionalProperties": False,
            "$defs": {
                name: _strip_copied_annotations(_build_schema_node(_substitute_subject(definitions[name]), definitions))
                for name in definitions
            },
        }
    )
    return root


def build_project_schema(documents: Mapping[str, Node]) -> Node:
    """Build the JSON Schema of `chartgen.yaml`. It has no `$ref` to resolve."""
    root: Node = _sort_keywords(
        {"$schema": "http://json-schema.org/draft-07/schema#", "$id": BUILD_FILE_SCHEMA_URL, **documents["_chartgen"]}
    )
    return root


def _list_sections(documents: Mapping[str, Node]) -> list[str]:
    """Return the top-level keys that have their own source file, in documentation order."""
    order = documents["_top"]["order"]
    known = [key for key in documents if not key.startswith("_")]
    return sorted(known, key=lambda key: (order.index(key) if key in order else len(order), key))


def _build_schema_node(source: Node, definitions: Mapping[str, Node]) -> Node:
    """Convert a source node to JSON Schema: resolve references, forbid unknown keys, add defaults and descriptions."""
    node = dict(source)
    if "$ref" in node:
        node = _resolve_reference(node, definitions)
        if "$ref" in node:
            return node
        if "allOf" in node:
            return _add_description(node, source, definitions)
    default = node.get("default")
    if "properties" in node:
        node.setdefault("type", "object")
        node.setdefault("additionalProperties", False)
        children = node["properties"]
        if isinstance(default, dict) and default:
            unknown = default.keys() - children.keys()
            if unknown:
                raise KeyError(f"defaults without a description: {sorted(unknown)}; add these keys to `properties`")
            children = {
                key: {**child, "default": default[key]} if key in default else child for key, child in children.items()
            }
            # the children carry it now
            del node["default"]
        node["properties"] = {key: _build_schema_node(child, definitions) for key, child in children.items()}
    for keyword in ("items", "additionalProperties", "propertyNames"):
        if isinstance(node.get(keyword), dict):
            node[keyword] = _build_schema_node(node[keyword], definitions)
    if "patternProperties" in node:
        patterns = node["patternProperties"].items()
        node["patternProperties"] = {pattern: _build_schema_node(child, definitions) for pattern, child in patterns}
    for keyword in ("anyOf", "oneOf", "allOf"):
        if keyword in node:
            node[keyword] = [_build_schema_node(item, definitions) for item in node[keyword]]
    return _add_description(node, node, definitions)


def _resolve_reference(node: Node, definitions: Mapping[str, Node]) -> Node:
    """Rewrite a `$ref` with sibling keywords, which draft-07 would ignore.

    If the node overrides defaults or descriptions of the definition's properties, the definition is copied. Otherwise
    the reference moves into an `allOf`. The definition's annotations are copied, so that editors show them.
    """
    definition = _substitute_subject(definitions[node["$ref"].removeprefix(_REF)], node.get(_SUBJECT))
    annotations = {keyword: definition[keyword] for keyword in _COPIED_KEYWORDS if keyword in definition}
    siblings = annotations | {keyword: value for keyword, value in node.items() if keyword not in ("$ref", _SUBJECT)}
    if not siblings:
        return {"$ref": node["$ref"]}
    if "properties" in siblings or (isinstance(siblings.get("default"), dict) and siblings["default"]):
        return _merge_nodes({key: value for key, value in definition.items() if key != "title"}, siblings)
    return {"allOf": [{"$ref": node["$ref"]}], **siblings}


def _substitute_subject(definition: Node, subject: str | None = None) -> Node:
    """Replace `{subject}` in a definition's strings. `subject` defaults to the definition's own `x-subject`."""
    subject = subject or definition.get(_SUBJECT)
    if subject is None:
        return definition

    def substitute_node(part: Any) -> Any:
        if isinstance(part, dict):
            return {key: substitute_node(value) for key, value in part.items() if key != _SUBJECT}
        if isinstance(part, list):
            return [substitute_node(value) for value in part]
        return part.replace("{subject}", subject) if isinstance(part, str) else part

    result: Node = substitute_node(definition)
    return result


def _strip_copied_annotations(definition: Node) -> Node:
    """Return a definition without its title, description, examples and snippets."""
    dropped = {"title", "markdownDescription", *_COPIED_KEYWORDS}
    return {keyword: value for keyword, value in definition.items() if keyword not in dropped}


def _merge_nodes(base: Node, override: Node) -> Node:
    """Merge `override` into a copy of `base`, property by property."""
    merged = {**base, **override}
    if "properties" in base and "properties" in override:
        base_properties, override_properties = base["properties"], override["properties"]
        order = [*base_properties, *(key for key in override_properties if key not in base_properties)]
        merged["properties"] = {
            key: _merge_nodes(base_properties.get(key, {}), override_properties.get(key, {})) for key in order
        }
    return merged


def _add_description(node: Node, source: Node, definitions: Mapping[str, Node]) -> Node:
    """Return `node` with the description of `source` or of the definition that `source` references."""
    text = _find_description(source, definitions)
    return {**node, "description": text} if text else node


def _find_description(node: Node, definitions: Mapping[str, Node]) -> str:
    """Return a node's description on one line, falling back to the referenced definition's description."""
    description = node.get("description")
    if description is None and "$ref" in node:
        description = definitions[node["$ref"].removeprefix(_REF)].get("description")
    return " ".join(description.split()) if description else ""


def _sort_keywords(node: Any, *, names: bool = False) -> Any:
    """Sort a node's keywords recursively, preserving the order of properties.

    `names` means that the node's keys are property names, not keywords.
    """
    if isinstance(node, list):
        return [_sort_keywords(item) if isinstance(item, dict) else item for item in node]
    if names:
        return {key: _sort_keywords(value) if isinstance(value, dict) else value for key, value in node.items()}
    rank = {keyword: position for position, keyword in enumerate(_KEYWORD_ORDER)}
    # other keywords go between the annotations and the properties, in source order
    middle = rank["allOf"] - 0.5
    ordered: Node = {}
    for keyword in sorted(node, key=lambda keyword: rank.get(keyword, middle)):
        value = node[keyword]
        if keyword in ("properties", "patternProperties", "$defs"):
            value = _sort_keywords(value, names=True)
        elif keyword in ("items", "additionalProperties", "allOf", "anyOf", "oneOf") and not isinstance(value, bool):
            value = _sort_keywords(value)
        ordered[keyword] = value
    return ordered


def _describe_removed_value(name: str, entry: Mapping[str, Any]) -> str:
    """Describe an entry of `schema/_removed.yaml` in one line."""
    return (
        f"{name} was removed after chart version {entry['last']}: {entry['why']}. "
        f"Instead: {entry.get('advice') or 'set ' + entry['to']}."
    )


def build_editor_schema(
    root: Node, removed_values: Mapping[str, Mapping[str, Any]] | None = None, words: Mapping[str, str] | None = None
) -> Node:
    """Return the schema for editors, with messages for removed values and commonly mistaken keys (`words`)."""
    messages = {path: _describe_removed_value(path, item) for path, item in (removed_values or {}).items()}
    ordered: Node = _sort_keywords(
        adapt_for_editors(root, lambda node: format_type_name(node, root["$defs"]), messages, words or {})
    )
    return ordered


def strip_annotations(root: Node) -> Node:
    """Strip a schema of annotations, leaving only what affects validation. The result is about a sixth of the size."""
    kept = {keyword: value for keyword, value in root.items() if keyword not in _ANNOTATION_KEYWORDS}
    for keyword in ("properties", "patternProperties", "$defs"):
        if keyword in kept:
            kept[keyword] = {key: strip_annotations(child) for key, child in kept[keyword].items()}
    for keyword in ("items", "additionalProperties", "propertyNames"):
        if isinstance(kept.get(keyword), dict):
            kept[keyword] = strip_annotations(kept[keyword])
    for keyword in ("allOf", "anyOf", "oneOf"):
        if keyword in kept:
            kept[keyword] = [strip_annotations(child) for child in kept[keyword]]
    return kept


def find_unsupported_keywords(shape: Any) -> set[str]:
    """Return the keywords in a schema that `fast_validator` does not support."""
    if isinstance(shape, bool):
        return set()
    unsupported = set(shape) - fast_validator.KEYWORD_VALIDATORS.keys()
    for keyword, argument in shape.items():
        if keyword in ("properties", "patternProperties", "$defs"):
            unsupported.update(*map(find_unsupported_keywords, argument.values()))
        elif keyword in ("allOf", "anyOf"):
            unsupported.update(*map(find_unsupported_keywords, argument))
        elif keyword in ("items", "additionalProperties", "propertyNames", "not"):
            unsupported |= find_unsupported_keywords(argument)
    return unsupported


def _format_validation_schema(root: Node) -> str:
    """Format a schema as compact JSON without annotations. Exit if `fast_validator` lacks one of its keywords."""
    stripped = strip_annotations(root)
    if unsupported := find_unsupported_keywords(stripped):
        sys.exit(
            f"schema: chartgen/schema/fast_validator.py does not support these keywords yet: {', '.join(sorted(unsupported))}"
        )
    return json.dumps(stripped, separators=(",", ":")) + "\n"


def iter_schema_leaves(root: Node) -> Iterator[SchemaLeaf]:
    """Yield every value that has a default, in schema order."""

    def walk_section(node: Node, path: tuple[str, ...]) -> Iterator[SchemaLeaf]:
        for key, child in node.get("properties", {}).items():
            child_path = (*path, key)
            if "default" in child:
                yield SchemaLeaf(child_path, child["default"], child)
            else:
                yield from walk_section(child, child_path)

    yield from walk_section(root, ())


def extract_defaults(root: Node) -> Node:
    """Return the defaults of all values as nested maps."""
    nested: Node = {}
    for leaf in iter_schema_leaves(root):
        node = nested
        for key in leaf.path[:-1]:
            node = node.setdefault(key, {})
        node[leaf.path[-1]] = leaf.default
    return nested


def extract_sections(root: Node) -> Node:
    """Return the names of all sections as nested maps."""
    properties: Mapping[str, Node] = root.get("properties", {})
    return {
        key: extract_sections(child)
        for key, child in properties.items()
        # a map that may be null, such as the resources of a container, is a value and not a section
        if child.get("type") == "object" and "default" not in child and any(iter_schema_leaves(child))
    }


def find_embedded_formats(root: Node) -> dict[str, str]:
    """Map each value that accepts both a string and a map or list to the string's format, `yaml` or `json`.

    `[]` in a path stands for every item of a list.
    """
    return {
        path: node.get("x-holds", "yaml")
        for path, node in _iter_resolved_nodes(root)
        if {"string"} < set(node.get("type", ())) & {"string", "object", "array"}
    }


def find_templated_paths(root: Node) -> list[str]:
    """Return the dotted paths of the values that may contain Helm templates."""
    return [path for path, node in _iter_resolved_nodes(root) if node.get("x-templated")]


def find_unsupported_paths(root: Node) -> list[str]:
    """Return the dotted paths of the values that chartgen accepts only at their default."""
    return [path for path, node in _iter_resolved_nodes(root) if node.get("not_built")]


def _iter_resolved_nodes(root: Node) -> Iterator[tuple[str, Node]]:
    """Yield the dotted path and resolved schema of each value and section, skipping fields of Kubernetes objects."""
    definitions = root["$defs"]

    def resolve_references(node: Node) -> Node:
        for inner in (*node.get("allOf", ()), *([node] if "$ref" in node else [])):
            if "$ref" in inner:
                node = {**resolve_references(definitions[inner["$ref"].removeprefix(_REF)]), **node}
        return node

    def walk_section(node: Node, path: str) -> Iterator[tuple[str, Node]]:
        node = resolve_references(node)
        yield path, node
        if "x-holds" in node:
            return
        for key, child in node.get("properties", {}).items():
            yield from walk_section(child, f"{path}.{key}" if path else key)
        if isinstance(node.get("items"), dict):
            yield from walk_section(node["items"], f"{path}[]")

    for key, node in root["properties"].items():
        yield from walk_section(node, key)


def render_values_file(root: Node) -> str:
    """Return a values file with all defaults, and each value's description as a comment above it."""
    lines = [
        "# All Consul on Kubernetes values, with their defaults.",
        "# Keep only the values that you change; omitted values use the defaults shown here.",
    ]

    def append_comment(text: str, indent: str) -> None:
        prefix = f"{indent}# "
        lines.extend(textwrap.wrap(text, _WIDTH, initial_indent=prefix, subsequent_indent=prefix,
                                   break_long_words=False, break_on_hyphens=False))  # fmt: skip

    def walk_section(node: Node, depth: int) -> None:
        indent = "  " * depth
        for key, child in node["properties"].items():
            if "default" not in child and not any(iter_schema_leaves(child)):
                continue
            lines.append("")
            text = child.get("description", "")
            if child.get("x-templated"):
                text += f" {TEMPLATED_NOTE}"
            append_comment(text, indent)
            if "default" in child:
                lines.extend(_format_yaml_entry(key, child["default"], indent))
            else:
                lines.append(f"{indent}{_format_scalar(key)}:")
                walk_section(child, depth + 1)

    walk_section(root, 0)
    return "\n".join(lines) + "\n"


def _format_yaml_entry(key: str, value: Any, indent: str) -> list[str]:
    """Format one key and its value as YAML lines. A multiline string becomes a block scalar."""
    if isinstance(value, str) and "\n" in value.rstrip("\n") and value.endswith("\n"):
        block = (f"{indent}  {line}".rstrip() for line in value[:-1].split("\n"))
        return [f"{indent}{_format_scalar(key)}: |", *block]
    return [f"{indent}{_format_scalar(key)}: {_format_scalar(value)}"]


def _format_scalar(value: Any) -> str:
    """Format a value on one line, so that YAML 1.1 and 1.2 parse it identically."""
    if isinstance(value, str) and helm_scalar.can_omit_quotes(value):
        return value
    return json.dumps(value, ensure_ascii=False)


_TABLE_HEADER = ("", "| Value | Type | Default | Description |", "|---|---|---|---|")


def render_values_reference(root: Node) -> str:
    """Return the reference of all values as Markdown, with a table for each section."""
    definitions = root["$defs"]
    lines = [
        "# Values",
        "",
        "<!-- Generated by `make generate`. Edit schema/*.yaml instead. -->",
        "",
        "This page lists every value with its type, default and description. Set a value to `null` to remove its default.",
        "Every value that accepts a YAML string also accepts the equivalent map or list.",
        "",
        *(f"- [`{key}`](#{key.lower()})" for key in root["properties"]),
    ]

    def add_table(node: Node, path: str, level: int) -> None:
        rows, sections = _split_section(node)
        if rows:
            lines.extend(_TABLE_HEADER)
            lines.extend(_format_value_row(f"{path}.{key}", child, definitions) for key, child in rows)
        for key, child in sections:
            lines.extend(["", f"{'#' * min(level, 5)} {path}.{key}"])
            if child.get("description"):
                lines.extend(["", child["description"]])
            add_table(child, f"{path}.{key}", level + 1)

    for key, node in root["properties"].items():
        lines.extend(["", f"## {key}", "", node.get("description", "")])
        if "default" in node:
            lines.extend([*_TABLE_HEADER, _format_value_row(key, node, definitions)])
        add_table(node, key, 3)
    return "\n".join(lines) + "\n"


def _split_section(node: Node) -> tuple[list[tuple[str, Node]], list[tuple[str, Node]]]:
    """Split a section into table rows and subsections. Small subsections, such as a secret reference, become rows."""
    rows: list[tuple[str, Node]] = []
    sections: list[tuple[str, Node]] = []
    for key, child in node.get("properties", {}).items():
        child_leaves = list(iter_schema_leaves(child))
        if "default" in child or not child_leaves:
            rows.append((key, child))
        elif len(child_leaves) <= 4 and all(len(leaf.path) <= 2 for leaf in child_leaves):
            rows.extend((".".join((key, *leaf.path)), leaf.node) for leaf in child_leaves)
        else:
            sections.append((key, child))
    return rows, sections


def _format_value_row(path: str, node: Node, definitions: Mapping[str, Node]) -> str:
    """Format a value as a row of the Markdown reference: its key, type, default and description."""
    default = f"`{_format_default(node['default'])}`" if "default" in node else ""
    text = [node.get("description", "")]
    if node.get("x-templated"):
        text.append(TEMPLATED_NOTE)
    if node.get("deprecated"):
        text.append(f"**Deprecated:** {node.get('deprecationMessage', '')}".rstrip(": "))
    example = _format_example(node)
    if example:
        text.append(f"Example: `{example}`")
    cells = [f"`{path}`", format_type_name(node, definitions), default, " ".join(text).replace("|", "\\|")]
    return "| " + " | ".join(cells) + " |"


def _format_example(node: Node) -> str:
    examples = node.get("examples", ())
    example_json = json.dumps(examples[0], ensure_ascii=False) if examples else ""
    return example_json if len(example_json) <= 160 else ""


def _format_default(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return (text if len(text) <= 60 else "(see schema/values.yaml)").replace("|", "\\|")


def _format_json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, indent=1) + "\n"


# source files that are converted to JSON unchanged
_TABLES = (
    "annotations", "api_server_defaults", "component_options", "consul_changes", "consul_versions", "effects", "fields",
    "findings", "helm_functions", "image_features", "kubernetes_types", "network", "other_charts", "safe_changes",
    "upgrades", "versions", "words", "yaml_mistakes",
)  # fmt: skip


def generate_files() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root.

    Files for the newest Consul version go in `schema/` and `docs/`, and those for an older version in a subdirectory
    named after it.
    """
    documents = load_schema_sources(bundled_paths.SCHEMA)
    files = {
        **{f"schema/{name}.json": _format_json(documents[f"_{name}"]) for name in _TABLES},
        "schema/renamed_options.json": _format_json(agent_options.collect_option_replacements(documents["_agent"])),
        "schema/vulnerabilities.json": _format_json(documents["_vulnerabilities"]["vulnerabilities"]),
        "schema/chartgen.schema.json": _format_json(build_project_schema(documents)),
        "schema/build_file.json": _format_validation_schema(build_project_schema(documents)),
    }
    newest = max(documents["_consul_versions"], key=parse_version_number)
    for consul_version in documents["_consul_versions"]:
        prefix = "" if consul_version == newest else f"{consul_version}/"
        root = build_values_schema(documents, consul_version)
        files |= {
            f"schema/{prefix}values.schema.json": _format_json(
                build_editor_schema(root, documents["_removed"], documents["_words"]["names"])
            ),
            f"schema/{prefix}shapes.json": _format_validation_schema(root),
            f"schema/{prefix}defaults.json": _format_json(extract_defaults(root)),
            f"schema/{prefix}sections.json": _format_json(extract_sections(root)),
            f"schema/{prefix}texts.json": _format_json(find_embedded_formats(root)),
            f"schema/{prefix}templated.json": _format_json(find_templated_paths(root)),
            f"schema/{prefix}not_built.json": _format_json(find_unsupported_paths(root)),
            f"schema/{prefix}values.yaml": render_values_file(root),
            f"docs/reference/{prefix}values.md": render_values_reference(root),
        }
    return files
