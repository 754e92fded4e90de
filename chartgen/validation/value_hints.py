"""Hints that guess the intent of an invalid value.

They cover unexpanded placeholders, extra or missing quotes, and conventions of other charts. A hint carries the
suggested value as data, if there is one.
"""

import json
import re
import shlex
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chartgen import bundle, values
from chartgen.findings import Fix, Hint, KeyPath, Rejected, format_path
from chartgen.findings.hints import REMOVED, Edit
from chartgen.schema import fast_validator, load_defaults, load_full_schema, nodes
from chartgen.schema.describe import format_value
from chartgen.schema.nodes import MatchQuality, get_types, resolve_refs
from chartgen.validation import unexpanded_variables
from chartgen.values import helm_scalar, source
from chartgen.values.source import Source

# placeholders of helmfile, Jinja and others
_TEMPLATE_PATTERN = r"\{\{.*\}\}|\{%.*%\}|<%.*%>"
# longer strings are not looked up as words
_MAX_LENGTH = 200
# keys that contain the value itself in other charts
_VALUE_KEYS = ("size", "value", "enabled", "name")
NO_HINT = Hint()


def suggest_values(path: KeyPath, *candidates: Any, text: str = "") -> Hint:
    """Build a hint that sets `path` to one of the candidates. `text` overrides the default `use …` message.

    A candidate that is itself invalid is mentioned but gets no edit; the next check reports its errors.
    """
    text = text or "use " + " or ".join(map(format_value, candidates))
    return (
        Hint(text, [(Edit(path, value),) for value in candidates if _is_accepted_at(path, value)])
        if candidates
        else NO_HINT
    )


def _is_accepted_at(path: KeyPath, value: Any) -> bool:
    """Return whether the schema accepts the value. Paths outside the schema, such as build file keys, always pass."""
    return nodes.find_node(path) is None or nodes.is_valid_at(path, value)


def diagnose_misread_value(path: KeyPath, value: Any, node: Mapping[str, Any]) -> Hint:
    """Return a hint for an unexpanded placeholder or a value that YAML misread; otherwise an empty hint."""
    types = get_types(node)
    if isinstance(value, str) and re.search(unexpanded_variables.VARIABLE_PATTERN, value):
        return unexpanded_variables.UNEXPANDED_HINT
    if isinstance(value, str) and re.search(_TEMPLATE_PATTERN, value):
        return Hint("Helm does not render templates in this value; another tool must substitute {{ … }} first")
    if isinstance(value, str) and "\n" in value and "object" in types and "string" not in types:
        content = _parse_yaml(value)
        text = "remove the | after the key: these lines must be a map, not a string"
        return suggest_values(path, content, text=text) if isinstance(content, dict) else NO_HINT
    if isinstance(value, dict) and list(value.values()) == [None] and "string" in types:
        name = f"{{{next(iter(value))}}}"
        if _is_accepted_at(path, name):
            return suggest_values(path, name, text=f"quote it: YAML reads {name} as a map")
        return Hint(f"another tool must substitute {name} first; pass its output instead")
    return NO_HINT


def build_unquote_fix(path: KeyPath, value: Any, types: str | Sequence[str]) -> Fix | None:
    """Return a fix that unquotes an integer or boolean, or None if `types` does not allow the result."""
    if not isinstance(value, str):
        return None
    accepted_types = {types} if isinstance(types, str) else {*types}
    if accepted_types & {"integer", "number"} and re.fullmatch("-?[0-9]{1,18}", value):
        return Fix("replace", path, int(value))
    if "boolean" in accepted_types and value in ("true", "false"):
        return Fix("replace", path, value == "true")
    return None


def build_quote_fix(path: KeyPath, value: Any, node: Mapping[str, Any], sources: Sequence[Source]) -> Fix | None:
    """Return a fix that quotes a number or boolean as it is written, such as "1.20", if a string is accepted."""
    if not isinstance(value, (bool, int, float)) or "string" not in get_types(node):
        return None
    # Helm reads 2.0 as 2
    if not any(
        fast_validator.matches_pattern(node.get("pattern", ""), text) for text in (format_value(value), f"{value}.0")
    ):
        return None
    return Fix("replace", path, _get_source_literal(path, sources) or format_value(value))


def _get_source_literal(path: KeyPath, sources: Sequence[Source]) -> str:
    """Return a number or boolean as it is written in the file, or "" if it is not found."""
    spans = values.find_value_spans(path, sources)
    match = re.match(r"[\w.+-]+", spans[0].text[spans[0].column - 1 :]) if spans else None
    return match[0] if match and helm_scalar.parse_plain_scalar(match[0]) != match[0] else ""


def describe_quoting_fix(fix: Fix) -> Hint:
    """Build the hint for a fix from `build_unquote_fix` or `build_quote_fix`."""
    text = "quote it" if isinstance(fix.to, str) else "remove the quotes"
    return suggest_values(fix.path, fix.to, text=f"{text}: {format_value(fix.to)}")


def find_intended_values(value: Any, node: Mapping[str, Any]) -> list[Any]:
    """Return the valid values that a common spelling, such as `on` or `10 GB`, may stand for."""
    return [meaning for meaning in _guess_meanings(value) if _matches_node(meaning, node)]


def _guess_meanings(value: Any) -> list[Any]:
    """Return the values that an invalid string may stand for, based on common words and units."""
    if not isinstance(value, str) or len(value) > _MAX_LENGTH:
        return []
    text, vocabulary = value.strip(), bundle.load_table("words")
    candidates: list[Any] = [word for word in (vocabulary["values"].get(text.lower()),) if isinstance(word, str)]
    candidates += [
        state == "true" for state in ("true", "false") if text.lower() in (state, *vocabulary["values"][state])
    ]
    if quantity := re.fullmatch(r"([0-9]+(?:\.[0-9]+)?)\s*([A-Za-z]*)", text):
        number, unit = quantity.groups()
        candidates += [
            number + valid_unit for valid_unit in vocabulary["units"].get(unit, [unit] if " " in text else [])
        ]
    return [word for word in (*candidates, text) if word != value]


def suggest_intended_values(path: KeyPath, meanings: Sequence[Any]) -> Hint:
    """Build a hint that suggests the likely intended values from `find_intended_values`."""
    return suggest_values(
        path, *meanings, text="use " + " or ".join(format_value(meaning).strip('"') for meaning in meanings)
    )


def _matches_node(value: Any, node: Mapping[str, Any]) -> bool:
    """Return whether a value is valid under a schema node."""
    import jsonschema

    return bool(jsonschema.Draft7Validator({**node, "$defs": load_full_schema()["$defs"]}).is_valid(value))


def suggest_correction(path: KeyPath, value: Any, node: Mapping[str, Any]) -> Hint:
    """Return a hint for an unexpanded or misread value, or for a common spelling of a valid value."""
    return diagnose_misread_value(path, value, node) or suggest_intended_values(path, find_intended_values(value, node))


def suggest_list_or_map(path: KeyPath, value: Any, node: Mapping[str, Any]) -> Hint:
    """Return a hint for a list without `-`, a map with `-`, or a bare name where a map is expected."""
    types, items = get_types(node), resolve_refs(node).get("items", {})
    if isinstance(value, Mapping) and value and "array" in types:
        if get_types(items) == ["string"]:
            return _suggest_names_only(path, [*value], node)
        if {"name", "value"} <= _get_properties(items).keys() and "name" not in value:
            return suggest_values(path, [{"name": name, "value": item} for name, item in value.items()])
        return suggest_values(
            path, [value], text="make it a list: add a - before the first key and indent the other keys"
        )
    if isinstance(value, list) and value and "object" in types and all(isinstance(item, Mapping) for item in value):
        if all(item.keys() == {"name", "value"} for item in value):
            return suggest_values(path, {str(item["name"]): item["value"] for item in value})
        merged = {key: part for item in value for key, part in item.items()}
        return suggest_values(path, merged, text="make it a map: remove the -")
    return suggest_values(path, item) if "object" in types and (item := _wrap_scalar(value, node)) != value else NO_HINT


def _suggest_names_only(path: KeyPath, names: Any, node: Mapping[str, Any]) -> Hint:
    """Return a hint to replace name-value pairs with `names`, or an empty hint if the schema rejects `names`."""
    if not _matches_node(names, node):
        return NO_HINT
    key_path = tuple(part for part in path if isinstance(part, str))
    reason = bundle.load_table("words")["names_only"].get(format_path(key_path), "")
    text = f"specify only the name{'s' * isinstance(names, list)}: {format_value(names)}"
    return suggest_values(path, names, text=f"{text}; {reason}" if reason else text)


def suggest_scalar(path: KeyPath, value: Any, node: Mapping[str, Any]) -> Hint:
    """Return a hint for a map where the chart expects a scalar, such as an image split into repository and tag."""
    if not isinstance(value, Mapping):
        return NO_HINT
    is_item = len(path) > 1 and isinstance(path[-1], int)
    # for example, an item of `paths` may hold its value under the key `path`
    keys = (*([str(path[-2]).removesuffix("s")] if is_item else []), *_VALUE_KEYS)
    prefix = "use " if is_item else f"use a single value: {path[-1]}: "
    for key in keys:
        if key in value and _matches_node(value[key], node):
            return suggest_values(path, value[key], text=prefix + format_value(value[key]))
    if is_item and len(value) == 1:
        return _suggest_names_only(path, next(iter(value)), node)
    if isinstance(value.get("repository"), str) and "tag" in value:
        image = f"{value['repository']}:{value['tag']}"
        return suggest_values(path, image, text=f"use a single string: {path[-1]}: {format_value(image)}")
    if {"repository", "tag", "registry"} & value.keys():
        return Hint(f"use a single string, such as {load_defaults()['global']['image']}")
    return NO_HINT


def suggest_section_key(path: KeyPath, value: Any) -> Hint:
    """Return a hint for a scalar given for a section, such as `tls: true` for `tls.enabled: true`."""
    if not isinstance(value, (bool, int, str)):
        return NO_HINT
    # treat a word such as `on` as a boolean
    value = next((meaning for meaning in _guess_meanings(value) if isinstance(meaning, bool)), value)
    edits = [Edit(target, value) for target in _find_candidate_keys(path, value)]
    text = " or ".join(f"{format_path(edit.path)}: {format_value(value)}" for edit in edits)
    return Hint(f"did you mean {text}?", [(edit,) for edit in edits]) if edits else NO_HINT


def _find_candidate_keys(section: KeyPath, value: Any) -> list[KeyPath]:
    """Return the paths in a section that could take the value; [] if there are more than two."""
    properties = {
        name: resolve_refs(child) for name, child in _get_properties(nodes.find_documented_node(section) or {}).items()
    }
    names: list[str]
    if isinstance(value, bool):
        names = [name for name in ("enabled", "defaultEnabled", "manageSystemACLs") if name in properties]
    else:
        names = [name for name, child in properties.items() if value in child.get("enum", ())]
        names = names or [
            name
            for name, child in properties.items()
            if nodes.rate_match(child, value) == MatchQuality.FULL and not {"object", "array"} & {*get_types(child)}
        ]
    return [(*section, name) for name in names] if len(names) <= 2 else []


def is_scalar_instead_of_list(value: Any, types: Iterable[str]) -> bool:
    """Return whether a non-empty scalar was given where only a list is accepted."""
    return bool(value) and not isinstance(value, (dict, list)) and {*types} - {"null"} == {"array"}


def parse_quoted_list(text: Any) -> list[Any] | None:
    """Parse a string such as `[a, b]` as a list; return None for any other value."""
    data = _parse_yaml(text) if isinstance(text, str) and text.strip().startswith("[") else None
    return data if isinstance(data, list) else None


def _parse_yaml(text: str) -> Any:
    """Parse a string as YAML; return None on failure."""
    try:
        return source.read_text(text, "text", any_shape=True).data
    except Rejected:
        return None


def convert_to_list(value: Any, node: Mapping[str, Any]) -> list[Any]:
    """Convert a value to a list for a schema node, splitting a string such as `a, b` into items."""
    words = re.split(r"\s*,\s*", value) if isinstance(value, str) else []
    is_word_list = words and all(re.fullmatch(r"[\w.:/*-]+", word) for word in words)
    return [_wrap_scalar(item, node.get("items", {})) for item in (words if is_word_list else [value])]


def _wrap_scalar(value: Any, node: Mapping[str, Any]) -> Any:
    """Wrap a scalar in a map under the first property that accepts it; otherwise return the value unchanged."""
    is_scalar = not isinstance(value, (Mapping, list))
    return next(
        ({key: value} for key, child in _get_properties(node).items() if is_scalar and _matches_node(value, child)),
        value,
    )


def _get_properties(node: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the properties of a schema node."""
    properties: Mapping[str, Any] = resolve_refs(node).get("properties", {})
    return properties


# ---------------------------------------------------------------- flags


def adapt_hint_to_flag(hint: str, path: KeyPath, flag_value: str) -> Hint | str:
    """Adapt a hint to a value from a `--set` flag, suggesting the corrected flag where possible."""
    if path == ("consul",):
        return Hint("omit the consul. prefix, which only a parent chart's values have")
    if not hint and flag_value.startswith("{"):
        return Hint("this flag reads braces as a list; use --set-json for a map")
    # no flag removes a value
    alternatives = (
        [edits for edits in hint.alternatives if all(edit.value != REMOVED for edit in edits)]
        if isinstance(hint, Hint)
        else []
    )
    if alternatives and all(len(edits) == 1 and edits[0].path == path for edits in alternatives):
        return Hint("use " + " or ".join(_format_set_flag(edits[0]) for edits in alternatives), alternatives)
    return hint


def _format_set_flag(edit: Edit) -> str:
    name = "".join(f"[{part}]" if isinstance(part, int) else "." + part.replace(".", "\\.") for part in edit.path)[1:]
    if isinstance(edit.value, str):
        text = edit.value.replace("\\", "\\\\").replace(",", "\\,")
        return f"--set-string {shlex.quote(f'{name}={text}')}"
    if isinstance(edit.value, (dict, list)):
        return f"--set-json {shlex.quote(f'{name}={json.dumps(edit.value, ensure_ascii=False)}')}"
    return f"--set {shlex.quote(f'{name}={json.dumps(edit.value)}')}"
