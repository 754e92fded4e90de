"""Format data as block YAML. Maps are indented by two spaces; lists are not indented."""

import re
from collections.abc import Callable
from typing import Any

from chartgen.render.scalar import format_inline_json
from chartgen.values import helm_scalar
from chartgen.values.placeholders import can_yield_more_than, is_entries_placeholder, is_printable

# converts a scalar, including its quotes, to the output string
ScalarWriter = Callable[[str], str]

# YAML requires the explicit `? key` syntax for longer keys
_MAX_KEY_LENGTH = 1000
_CONTROLS = "[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff\ud800-\udfff]"


def format_block_yaml(value: Any, write: ScalarWriter = str) -> str:
    """Format `value` as block YAML. `write` transforms scalars, for example to turn placeholders into Helm actions."""
    return _format_yaml_node(value, "", "", write) + "\n"


def _format_yaml_node(value: Any, indent: str, prefix: str, write: ScalarWriter) -> str:
    """Format a node. The first line starts with `prefix` (its key or dash), and all others with `indent`."""
    if value and isinstance(value, dict):
        return _format_yaml_map(value, indent, prefix, write)
    if value and isinstance(value, list):
        return _format_yaml_list(value, indent, prefix, write)
    return prefix + (_format_yaml_string(value, indent, write) if isinstance(value, str) else format_inline_json(value))


def _format_yaml_map(value: dict[Any, Any], indent: str, prefix: str, write: ScalarWriter) -> str:
    """Format a nonempty map as block YAML. The first line starts with `prefix`, and all others with `indent`."""
    lines = []
    child_indent = indent + "  "
    for key, item in value.items():
        is_plain = helm_scalar.can_omit_quotes(key)
        name = key if is_plain else write(format_inline_json(str(key)))
        if not is_plain and is_entries_placeholder(key):
            lines.append(_format_entries_action(prefix, indent, key, write))
        elif len(name) > _MAX_KEY_LENGTH:
            lines.append(f"{prefix}? {name}\n{_format_yaml_node(item, child_indent, indent + ': ', write)}")
        elif isinstance(item, str):
            lines.append(f"{prefix}{name}: {_format_yaml_string(item, child_indent, write)}")
        elif item and isinstance(item, dict):
            lines.append(f"{prefix}{name}:\n{_format_yaml_map(item, child_indent, child_indent, write)}")
        elif item and isinstance(item, list):
            lines.append(f"{prefix}{name}:\n{_format_yaml_list(item, indent, indent, write)}")
        else:
            lines.append(_format_yaml_node(item, child_indent, f"{prefix}{name}: ", write))
        prefix = indent
    return "\n".join(lines)


def _format_yaml_list(value: list[Any], indent: str, prefix: str, write: ScalarWriter) -> str:
    """Format a nonempty list as block YAML. The first line starts with `prefix`, and all others with `indent`."""
    lines = []
    for entry in value:
        if is_entries_placeholder(entry):
            lines.append(_format_entries_action(prefix, indent, entry, write))
        else:
            lines.append(_format_yaml_node(entry, indent + "  ", prefix + "- ", write))
        prefix = indent
    return "\n".join(lines)


def _format_entries_action(prefix: str, indent: str, entry: str, write: ScalarWriter) -> str:
    """Format a Helm action that outputs entries on their own lines."""
    return f"{prefix if prefix.strip() else indent}{{{{- {write(entry)} | nindent {len(indent)} }}}}"


def _format_yaml_string(value: str, indent: str, write: ScalarWriter) -> str:
    """Format a string as a plain YAML scalar if possible, and otherwise as a literal block or in double quotes."""
    if helm_scalar.can_omit_quotes(value):
        return value
    if "\n" in value and _can_use_literal_block(value) and not can_yield_more_than("lines", value):
        body = value.rstrip("\n")
        trailing = len(value) - len(body)
        margin = "\n" + indent
        text = write(body).replace("\n", margin)
        # empty lines are not indented; each pass replaces only every other one in a run
        while indent and f"{margin}\n" in text:
            text = text.replace(f"{margin}\n", "\n\n")
        style = "|" if trailing == 1 else "|+" if trailing else "|-"
        return f"{style}{margin}{text}" + "\n" * (trailing - 1)
    return write(format_inline_json(value))


def _can_use_literal_block(text: str) -> bool:
    """Return whether a string fits a literal block: it is printable, and its first line is not empty or indented."""
    if text[0] in " \n\t" or not text.strip("\n"):
        return False
    return is_printable(text.replace("\n", "")) or not re.search(_CONTROLS, text)
