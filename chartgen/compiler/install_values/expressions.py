"""Go template expressions for data that contains install-time values, and the placeholders that stand for them."""

import json
import re
from collections.abc import Callable, Mapping
from typing import Any

from chartgen.compiler.install_values.value import OPTIONAL_KEY, InstallValue, iter_install_values
from chartgen.render import scalar
from chartgen.render.scalar import Markup
from chartgen.values import placeholders
from chartgen.values.placeholders import make_placeholder

NOT_NULL: Mapping[str, Any] = {"not": {"type": "null"}}
# marks a dict key as an install-time map whose entries belong in the dict
_ENTRIES = object()
_AS_YAML = 'include "consul.yaml" '
_STRING = re.compile(r'"(?:[^"\\]|\\.)*"')


def to_go_expression(data: Any) -> str:
    """Return the Go expression for data that may contain install-time values, such as `(list "a" $.Values.b)`."""
    data = collapse_map(data)
    if isinstance(data, InstallValue):
        return data.go
    if data is None:
        return "nil"
    if isinstance(data, str):
        return placeholders.convert_to_go_expression(data)
    if isinstance(data, dict):
        return f"(dict {' '.join(f'{to_go_expression(key)} {to_go_expression(item)}' for key, item in data.items())})"
    if isinstance(data, (list, tuple)):
        return f"(list {' '.join(map(to_go_expression, data))})"
    return json.dumps(data)


def format_include(helper: str, *arguments: str) -> str:
    """Return an expression that calls one of the chart's named templates."""
    argument = arguments[0] if len(arguments) == 1 else f"(list {' '.join(arguments)})"
    return f'(include "consul.{helper}" {argument})'


def resolve_build_values(data: Any) -> Any:
    """Return `data` with each install-time value replaced by its build-time value."""
    data = collapse_map(data)
    return data.at_build if isinstance(data, InstallValue) else _map_children(data, resolve_build_values)


def _map_children(data: Any, transform: Callable[[Any], Any]) -> Any:
    """Apply `transform` to the keys and values of a map or the items of a list; return other data unchanged."""
    if isinstance(data, dict):
        return {transform(key): transform(item) for key, item in data.items()}
    return [transform(item) for item in data] if isinstance(data, (list, tuple)) else data


# ---------------------------------------------------------------- maps


def merge_maps(*maps: Any) -> InstallValue:
    """Merge maps, at least one of which is an install-time value. Later maps override earlier ones."""
    operands = [operand for operand in maps if isinstance(operand, InstallValue) or operand]
    entries: dict[Any, Any] = {}
    for operand in operands:
        entries |= resolve_build_values(operand) or {}
    arguments = " ".join(
        f"({operand.go} | default dict)" if isinstance(operand, InstallValue) else to_go_expression(operand)
        for operand in operands
    )
    first = next(iter_install_values(operands))
    return first.derive(f'(include "consul.merged" (list {arguments}) | fromJson)', entries, operands)


def update_map(into: dict[Any, Any], more: Any) -> None:
    """Implement `into.update(more)` for templates.

    An install-time map is stored as a marker key, which `collapse_map` resolves later.
    """
    if isinstance(more, InstallValue):
        into[more] = _ENTRIES
        return
    if any(item is _ENTRIES for item in into.values()):
        # move the keys after the install-time maps, which they override
        for key in more:
            into.pop(key, None)
    into.update(more)


def collapse_map(data: Any) -> Any:
    """Merge a dict that contains install-time maps into one `InstallValue`. Return other data unchanged."""
    if not isinstance(data, dict) or all(item is not _ENTRIES for item in data.values()):
        return data
    maps: list[Any] = [{}]
    for key, item in data.items():
        if item is _ENTRIES:
            maps += [key, {}]
        else:
            maps[-1][key] = item
    return merge_maps(*maps)


# ---------------------------------------------------------------- what templates write


def insert_placeholders(data: Any) -> Any:
    """Replace each install-time value with a placeholder that Helm renders as JSON, which is also valid YAML."""
    data = collapse_map(data)
    if isinstance(data, InstallValue):
        return make_placeholder(f"{_AS_YAML}{data.go}", plain=True, yields="line")
    return _map_children(data, insert_placeholders)


def omit_null_entries(data: Any) -> Any:
    """Rewrite a rendered object so that Helm omits each key whose install-time value is null."""
    if not isinstance(data, dict):
        return _map_children(data, omit_null_entries)
    late_expressions = {key: go for key, item in data.items() if (go := _extract_go_expression(item))}
    if late_expressions and len(late_expressions) == len(data):
        # without any entry, a block map would be null instead of empty
        entries = " ".join(f"{to_go_expression(key)} {go}" for key, go in late_expressions.items())
        return make_placeholder(f"{_AS_YAML}(dict {entries})", plain=True, yields="line")
    rewritten = {}
    for key, item in data.items():
        if key in late_expressions:
            rewritten[
                placeholders.make_entries_key(
                    f'include "consul.entry" (list {to_go_expression(key)} {late_expressions[key]})'
                )
            ] = ""
        else:
            rewritten[key] = omit_null_entries(item)
    return rewritten


def _extract_go_expression(data: Any) -> str:
    """Return the Go expression in a placeholder from `insert_placeholders`, or "" for any other data."""
    if not isinstance(data, str) or not placeholders.PLACEHOLDER.fullmatch(data):
        return ""
    parsed = placeholders.decode_placeholder(data)
    return parsed.text.removeprefix(_AS_YAML) if parsed.plain and parsed.text.startswith(_AS_YAML) else ""


def format_template_output(value: Any) -> Any:
    """Format the result of a Jinja `{{ expression }}`, replacing install-time values with placeholders."""
    if isinstance(value, InstallValue) and value.yields in ("line", "lines"):
        return Markup(value)
    return scalar.format_expression_result(insert_placeholders(value))


def rewrite_json_strings(text: str) -> str:
    """Rewrite JSON so that Helm renders each string that contains an install-time value."""

    def replace_string(match: re.Match[str]) -> str:
        if not placeholders.can_yield_more_than("word", match[0]):
            return match[0]
        action = placeholders.convert_scalar_to_template(match[0])
        return make_placeholder(action.removeprefix("{{ ").removesuffix(" }}"), yields="line")

    return _STRING.sub(replace_string, text)


def prepare_for_json(data: Any) -> Any:
    """Replace the install-time values in `data` with placeholders for a JSON string.

    Null keys are omitted from the JSON at build time, so each value in a map must stay non-null.
    """
    data = collapse_map(data)
    if isinstance(data, InstallValue):
        return insert_placeholders(data)
    for item in data.values() if isinstance(data, dict) else ():
        if isinstance(item, InstallValue):
            if item.at_build is None or " nil" in item.go:
                item.reject(OPTIONAL_KEY)
            elif item.is_single_value:
                item.constraints.require(next(iter(item.chart_values)), NOT_NULL)
    return _map_children(data, prepare_for_json)
