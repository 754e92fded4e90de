"""Adapt the values schema for editors. The result accepts the same values, with better hover text and completion.

The changes target yaml-language-server, which VS Code, Neovim and other editors use.
"""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from types import MappingProxyType
from typing import Any

from chartgen.render.yaml_writer import format_block_yaml
from chartgen.schema import EDITOR_ONLY_KEYWORD, EXPECTED_PREFIX
from chartgen.schema.describe import list_display_options
from chartgen.values import helm_scalar

Node = dict[str, Any]

TEMPLATED_NOTE = "A string is evaluated as a Helm template."

_REF = "#/$defs/"
# the JSON type of each Python type
_JSON_TYPES = {
    str: "string", bool: "boolean", int: "integer", float: "number", list: "array", dict: "object",
    type(None): "null",
}  # fmt: skip


# an unknown key gets the keys of its section as quick fixes only if there are at most this many
_MAX_QUICK_FIXES = 8


def adapt_for_editors(
    root: Node,
    kind: Callable[[Node], str],
    removal_messages: Mapping[str, str] = MappingProxyType({}),
    words: Mapping[str, str] = MappingProxyType({}),
) -> Node:
    """Return the root schema, adapted for editors.

    `kind` describes the type that a node accepts. `removal_messages` maps the dotted path of each removed value to a
    message. `words` maps commonly mistaken keys to the correct keys.
    """
    definitions: Mapping[str, Node] = root["$defs"]

    def adapt_node(original: Node, name: str) -> Node:
        """Adapt a schema node for editors. `name` is the value's dotted path, or "" in a shared definition."""
        node = _inline_reference(_add_hover_text(original, name, kind(original)), definitions)
        for keyword in ("properties", "patternProperties"):
            if keyword in node:
                prefix = f"{name}." if name and keyword == "properties" else ""
                node[keyword] = {
                    key: adapt_node(child, f"{prefix}{key}" if prefix else "") for key, child in node[keyword].items()
                }
        if isinstance(node.get("items"), dict):
            node["items"] = adapt_node(node["items"], f"{name}[]" if name else "")
        if isinstance(node.get("additionalProperties"), dict):
            node["additionalProperties"] = adapt_node(node["additionalProperties"], "")
        for keyword in ("allOf", "anyOf", "oneOf"):
            if keyword in node:
                node[keyword] = [adapt_node(branch, "") for branch in node[keyword]]
        node = _tune_completion(_rewrite_error_messages(node))
        return _explain_unknown_keys(node, name, removal_messages, words) if name else node

    root = _add_gateway_examples(root)
    adapted_root = {
        **root,
        "properties": {key: adapt_node(child, key) for key, child in root["properties"].items()},
        "$defs": {key: adapt_node(child, "") for key, child in definitions.items()},
    }
    return _explain_unknown_keys(adapted_root, "", removal_messages, {})


def _add_gateway_examples(root: Node) -> Node:
    """Copy each integer default in a gateway section's `defaults` to the items of `gateways`, as an example."""
    sections = dict(root["properties"])
    for name, section in sections.items():
        match section.get("properties"):
            case {
                "defaults": {"properties": defaults},
                "gateways": {"items": {"properties": entry}} as gateways,
            }:
                filled = {
                    key: {"examples": [defaults[key]["default"]], **child}
                    if isinstance(defaults.get(key, {}).get("default"), int) and "default" not in child
                    else child
                    for key, child in entry.items()
                }
                items = {**gateways["items"], "properties": filled}
                properties = {**section["properties"], "gateways": {**gateways, "items": items}}
                sections[name] = {**section, "properties": properties}
    return {**root, "properties": sections}


def _explain_unknown_keys(
    node: Node, name: str, removal_messages: Mapping[str, str], corrections: Mapping[str, str]
) -> Node:
    """Add error messages for removed and commonly mistaken keys to a section's schema.

    For an unknown key, the language server offers every key of the section as a quick fix. In a large section, a
    pattern rejects unknown keys instead, so that the server offers none.
    """
    if node.get("additionalProperties") is not False or "properties" not in node:
        return node
    known = node["properties"]
    prefix = f"{name}." if name else ""
    removed = {
        key: message for path, message in removal_messages.items() if path.startswith(prefix)
        for key in [path.removeprefix(prefix)] if "." not in key and key not in known
    }  # fmt: skip
    mistaken = {
        word: correct_key
        for word, correct_key in corrections.items()
        if correct_key in known and word not in known and word not in removed
    }
    if not removed and not mistaken and len(known) <= _MAX_QUICK_FIXES:
        return node
    # messages must be in `propertyNames`: for the value of an unknown key, the server always uses its own message
    conditions = [
        *(({"const": key}, {"pattern": "^$", "errorMessage": message}) for key, message in removed.items()),
        *(({"const": word}, {"enum": [correct_key], "errorMessage": f"Use {correct_key} instead of {word}."})
          for word, correct_key in mistaken.items()),
    ]  # fmt: skip
    names = "|".join(map(re.escape, (*known, *removed, *mistaken)))
    part: Node = {
        EDITOR_ONLY_KEYWORD: {"additionalProperties": False},
        "patternProperties": {f"^({names})$": True, **dict.fromkeys(node.get("patternProperties", ()), True)},
        "additionalProperties": False,
    }
    if conditions:
        part["propertyNames"] = {"allOf": [{"if": key, "then": message} for key, message in conditions]}
    open_node = {keyword: value for keyword, value in node.items() if keyword != "additionalProperties"}
    return {**open_node, "allOf": [*node.get("allOf", ()), part]}


def _add_hover_text(original: Node, name: str, kind: str) -> Node:
    """Add hover text to a node: its path, description, type, default and an example."""
    if not name and "$ref" in original:
        return original
    # keywords next to a $ref are ignored
    node: Node = {"allOf": [original]} if "$ref" in original else dict(original)
    if name:
        node["title"] = name
    if "description" not in node:
        return node
    paragraphs = [node["description"]]
    if node.get("x-templated"):
        paragraphs.append(TEMPLATED_NOTE)
    is_section = "properties" in node and "default" not in node
    # the server already lists the members of an enum
    facts = [] if is_section or not name or "`" in kind else [f"Type: {kind}"]
    if "default" in node:
        default_json = json.dumps(node["default"], ensure_ascii=False)
        if len(default_json) < 80:
            facts.append(f"{'default' if facts else 'Default'}: `{default_json}`")
        else:
            paragraphs.append(_format_code_block("Default", node["default"]))
    if facts:
        paragraphs.insert(1, ", ".join(facts))
    paragraphs += [
        _format_code_block("Example", example) for example in node.get("examples", ())[:1] if _is_collection(example)
    ]
    if "deprecationMessage" in node:
        paragraphs.append(f"**Deprecated:** {node['deprecationMessage']}")
    # where there is nothing to add, the plain description will do
    return {**node, "markdownDescription": "\n\n".join(paragraphs)} if len(paragraphs) > 1 else node


def _format_code_block(label: str, value: Any) -> str:
    text = value if isinstance(value, str) else format_block_yaml(value)
    return f"{label}:\n```yaml\n{text.rstrip()}\n```"


def _is_collection(value: Any) -> bool:
    return isinstance(value, (list, dict))


def _inline_reference(node: Node, definitions: Mapping[str, Node]) -> Node:
    """Replace a reference with its definition, because completion needs the type in the node itself.

    A definition with properties stays a reference, unless the default is a string.
    """
    match node.get("allOf"):
        case [{"$ref": reference}]:
            definition = definitions[reference.removeprefix(_REF)]
        case _:
            return node
    if "properties" in definition and not isinstance(node.get("default"), str):
        return node if "default" in node else {**node, "type": definition["type"]}
    merged = definition | {keyword: value for keyword, value in node.items() if keyword != "allOf"}
    for part in merged.get("allOf", ()):
        # if a part of the definition has the same type, the server would report a wrong type twice
        if "$ref" in part and definitions[part["$ref"].removeprefix(_REF)].get("type") == merged.get("type"):
            merged.pop("type", None)
    return merged


def _rewrite_error_messages(node: Node) -> Node:
    """Rewrite a node's error messages as sentences that state the expected value."""
    if "patternErrorMessage" in node:
        node["patternErrorMessage"] = EXPECTED_PREFIX + node["patternErrorMessage"]
    if "enum" in node:
        node["errorMessage"] = (
            EXPECTED_PREFIX + "one of " + ", ".join(map(json.dumps, list_display_options(node["enum"])))
        )
        # with a type, completion quotes only strings, and only where necessary
        node.setdefault("type", list(dict.fromkeys(_JSON_TYPES[type(choice)] for choice in node["enum"])))
    match node.get("not"):
        case {"pattern": str(pattern)} if re.fullmatch(r"\^[A-Za-z=]+", pattern):
            # the server has only a general message for `not`
            del node["not"]
            message = {"patternErrorMessage": node.pop("errorMessage")} if "errorMessage" in node else {}
            node["allOf"] = [*node.get("allOf", []), {"pattern": _build_negated_prefix_pattern(pattern[1:]), **message}]
    if node.get("type") in ("object", "array"):
        # for a single type, the server would show the title instead of the type
        node["type"] = [node["type"]]
    return node


def _build_negated_prefix_pattern(prefix: str) -> str:
    """Return a pattern for strings that do not start with `prefix`. Helm's engine does not support lookahead."""
    pattern = ""
    for char in reversed(prefix):
        pattern = f"($|[^{char}]|{char}{pattern})" if pattern else f"($|[^{char}])"
    return f"^{pattern}"


def _tune_completion(node: Node) -> Node:
    """Adjust a schema node so that editor completion inserts useful values."""
    default = node.get("default")
    _convert_examples_to_snippets(node)
    types = node.get("type", ())
    if _is_numeric_type(types) and not node.keys() & {"default", "examples", "enum", "anyOf"}:
        # for a number without a default or examples, the server inserts 0, which is rarely intended
        del node["type"]
        return {**node, "anyOf": [{EDITOR_ONLY_KEYWORD: {"type": types}, "type": types}]}
    if isinstance(node.get("type"), list) and ("default" in node or "enum" in node):
        node["type"] = sorted(node["type"], key=lambda kind: kind != _choose_first_type(node))
    if default is None or default == {}:
        return node
    if isinstance(default, list):
        if not default or "items" not in node:
            return node
        return _hide_from_completion(node, ("items", "type"))
    # Completing a key inserts its default only if there is no other suggestion. Completing a section's key inserts
    # every default whose type the server can see. A string that needs quotes must keep its type visible.
    needs_quotes = (
        isinstance(default, str)
        and default
        and not re.search(r"[\n$]", default)
        and not helm_scalar.is_plain_in_yaml_11(default)
    )
    keywords = () if default == "" else ("examples", "enum")
    return _hide_from_completion(node, keywords if needs_quotes else (*keywords, "type"))


def _is_numeric_type(types: str | Sequence[str]) -> bool:
    return ({types} if isinstance(types, str) else set(types)) - {"null"} in ({"integer"}, {"number"})


def _convert_examples_to_snippets(node: Node) -> None:
    """Convert list and map examples to snippets in place, or the language server would insert "[object Object]"."""
    nested = [proposal for proposal in node.get("examples", ()) if _is_collection(proposal)]
    snippets = list(node.get("defaultSnippets", ()))
    if nested:
        del node["examples"]
        entries = [entry for proposal in nested if isinstance(proposal, list) for entry in proposal]
        if entries and isinstance(node.get("items"), dict) and not any(map(_is_collection, entries)):
            node["items"] = {"examples": entries, **node["items"]}
        elif not snippets:
            snippets = [{"label": "example", "body": _convert_to_snippet_body(proposal)} for proposal in nested]
    if isinstance(node.get("default"), list) and node["default"] and "items" in node and not snippets:
        snippets = [{"label": "default", "body": _convert_to_snippet_body(node["default"])}]
    if snippets:
        node["defaultSnippets"] = [_reduce_to_item_snippet(proposal) for proposal in snippets]


def _reduce_to_item_snippet(snippet: Node) -> Node:
    """Reduce a snippet for a list of maps to the item with the most keys.

    The language server adds the dash.
    """
    body = snippet["body"]
    if not isinstance(body, list) or not all(isinstance(item, dict) for item in body):
        return snippet
    return {**snippet, "type": "array", "body": max(body, key=len)}


def _choose_first_type(node: Node) -> str:
    """Return the JSON type to list first in a node's `type`, because the first type controls completion.

    With `string` first, completion quotes strings. With `null` first, it does not insert `[]`.
    """
    if "default" not in node:
        return "string"
    return "null" if node["default"] == [] and "null" in node["type"] else _JSON_TYPES[type(node["default"])]


def _hide_from_completion(node: Node, keywords: Sequence[str]) -> Node:
    """Move keywords into an `allOf`, which the language server uses for validation but not for completion."""
    inner = {keyword: node.pop(keyword) for keyword in keywords if keyword in node}
    if "enum" in inner and "type" in node:
        inner["type"] = node["type"]
    if inner.keys() & {"enum", "type"} and "errorMessage" in node:
        # use the same message in both places, so that it is shown once
        inner["errorMessage"] = node["errorMessage"]
    return {**node, "allOf": [*node.get("allOf", []), inner]} if inner else node


def _convert_to_snippet_body(value: Any) -> Any:
    """Convert a value to a snippet body, quoting and escaping strings where necessary."""
    if isinstance(value, dict):
        return {key: _convert_to_snippet_body(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_convert_to_snippet_body(item) for item in value]
    if not isinstance(value, str) or helm_scalar.is_plain_in_yaml_11(value):
        return value
    return re.sub(r"([\\$}])", r"\\\1", json.dumps(value, ensure_ascii=False))
