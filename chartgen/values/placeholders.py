"""Placeholders: strings that stand in for Helm expressions, such as the release name, until the chart is written.

A placeholder holds its expression as hexadecimal digits between two Unicode noncharacters, which values files may not
contain. A template can therefore concatenate, quote or JSON-encode it like any other string.
"""

import json
import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple

PLACEHOLDER_START, PLACEHOLDER_END = "\ufdd0", "\ufdd1"
PLACEHOLDER = re.compile(f"{PLACEHOLDER_START}([0-9a-f]+){PLACEHOLDER_END}")
# marks a placeholder, used as a map key or list item, that Helm expands into entries
_ENTRIES_MARKER = "\ufdd2"
# the name prefix of the chart's objects
FULL_NAME = 'include "consul.fullname" .'
# what must be converted for Helm: placeholders, and braces that begin an action
_NEEDS_ACTION = re.compile(rf"{PLACEHOLDER.pattern}|\{{\{{|\{{(?={PLACEHOLDER_START})")
_IDENTIFIER = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
# actions in user templates that yield a single word, which YAML reads as a string
_NAME_ACTION = re.compile(
    r'\{\{ ?(?:(\.Release\.Name(?:space)?)|(?:template|include) ("consul\.(?:full)?name") \.) ?\}\}'
)


# what an expression can yield: a word without special characters, one line, several script lines, or any string
OUTPUT_KINDS = ("word", "line", "lines", "text")


class Expression(NamedTuple):
    """A Go template expression that Helm evaluates at install time."""

    text: str
    # whether the expression is written unquoted in YAML
    plain: bool = False
    # the user's template that the expression expands, or ""
    template: str = ""
    # the kind of string that Helm inserts, one of `OUTPUT_KINDS`
    yields: str = "word"


def make_placeholder(text: str, *, plain: bool = False, template: str = "", yields: str = "word") -> str:
    """Encode a Go template expression as a placeholder. The arguments are the fields of `Expression`."""
    fields: list[Any] = [text, plain, template, yields]
    while len(fields) > 1 and fields[-1] == Expression._field_defaults[Expression._fields[len(fields) - 1]]:
        del fields[-1]
    return f"{PLACEHOLDER_START}{json.dumps(fields).encode().hex()}{PLACEHOLDER_END}"


def make_entries_placeholder(template: str, *, is_list: bool, as_is: bool) -> str:
    """Return a placeholder key or list item that Helm expands into the entries rendered from `template`.

    With `as_is`, Helm inserts the output unchanged. Otherwise, Helm parses and reserializes the output first.
    """
    reader, empty = ("fromYamlArray", "[]") if is_list else ("fromYaml", "{}")
    reformat = "" if as_is else f' | {reader} | toYaml | trimPrefix "{empty}"'
    return _ENTRIES_MARKER + make_placeholder(f"tpl {quote_go_string(template)} .{reformat}", template=template)


def make_entries_key(text: str) -> str:
    """Return a placeholder key that Helm expands into the map entries printed by the expression `text`."""
    return _ENTRIES_MARKER + make_placeholder(text, plain=True)


# cached, because a chart repeats a few expressions many times
@lru_cache(2000)
def decode_placeholder(text: str) -> Expression:
    """Decode a string that is a single placeholder, or a key or list item returned by `make_entries_placeholder`."""
    return Expression(*json.loads(bytes.fromhex(text.removeprefix(_ENTRIES_MARKER)[1:-1])))


def decode_placeholders(text: str) -> list[Expression]:
    """Decode all placeholders in a string."""
    return [decode_placeholder(match[0]) for match in PLACEHOLDER.finditer(text)]


def is_entries_placeholder(entry: object) -> bool:
    """Return whether a key or list item is a placeholder that Helm expands into entries."""
    return isinstance(entry, str) and entry.startswith(_ENTRIES_MARKER)


def strip_entries_placeholders(data: Any) -> Any:
    """Return a copy of `data` without the keys and list items that Helm expands into entries."""
    if isinstance(data, dict):
        return {key: strip_entries_placeholders(item) for key, item in data.items() if not is_entries_placeholder(key)}
    if isinstance(data, list):
        return [strip_entries_placeholders(item) for item in data if not is_entries_placeholder(item)]
    return data


def is_printable(text: str) -> bool:
    """Return whether a string is printable apart from its placeholders. Line breaks are not printable."""
    return (
        text.isprintable()
        or text.replace(PLACEHOLDER_START, "").replace(PLACEHOLDER_END, "").replace(_ENTRIES_MARKER, "").isprintable()
    )


def convert_to_template(text: str) -> str:
    """Convert a string to Helm template source: placeholders become actions, and literal braces are escaped."""
    return _NEEDS_ACTION.sub(lambda match: f"{{{{ {_format_action(match[0])} }}}}", text)


def _format_action(text: str) -> str:
    """Return the body of the action that prints literal braces or a placeholder's expression."""
    if text[0] == "{":
        return f'"{text}"'
    decoded = decode_placeholder(text)
    # the manifest writer indents every line, including the second line of this literal
    return f'{decoded.text} | replace "\\n" `\n`' if decoded.yields == "lines" else decoded.text


def convert_scalar_to_template(text: str) -> str:
    """Convert a manifest scalar, including its quotes, to Helm template source."""
    if is_entries_placeholder(text):
        return decode_placeholder(text).text
    if PLACEHOLDER_START in text and text[0] == '"':
        if PLACEHOLDER.fullmatch(text[1:-1]) and (decoded := decode_placeholder(text[1:-1])).plain:
            return "{{ " + decoded.text + " }}"
        if can_yield_more_than("word", text):
            return f'{{{{ include "consul.yaml" {convert_to_go_expression(json.loads(text))} }}}}'
    return convert_to_template(text)


def can_yield_more_than(kind: str, text: str) -> bool:
    """Return whether any placeholder in `text` has an output kind that comes after `kind` in `OUTPUT_KINDS`."""
    return PLACEHOLDER_START in text and any(
        OUTPUT_KINDS.index(decoded.yields) > OUTPUT_KINDS.index(kind) for decoded in decode_placeholders(text)
    )


def convert_to_go_expression(text: str) -> str:
    """Convert a string with placeholders to a Go template expression."""
    # every second part is the content of a placeholder
    parts = [quote_go_string(part) if part else "" for part in PLACEHOLDER.split(text)]
    parts[1::2] = [f"({decoded.text})" for decoded in decode_placeholders(text)]
    pieces = [part for part in parts if part] or ['""']
    return pieces[0] if len(pieces) == 1 else f"(print {' '.join(pieces)})"


def replace_name_actions(text: str) -> str:
    """Replace name actions, such as `{{ .Release.Name }}`, with placeholders. Other actions are unchanged."""
    return _NAME_ACTION.sub(lambda action: make_placeholder(action[1] or f"include {action[2]} ."), text)


def try_replace_name_actions(text: str) -> str | None:
    """Return `replace_name_actions(text)`, or None if the string contains any other action."""
    converted = replace_name_actions(text)
    return None if "{{" in converted else converted


def replace_placeholders(text: str, replacement: str | Callable[[Expression], str]) -> str:
    """Replace each placeholder with a fixed string, or with the result of calling `replacement` on its expression."""
    if PLACEHOLDER_START not in text:
        return text
    return PLACEHOLDER.sub(
        lambda match: replacement if isinstance(replacement, str) else replacement(decode_placeholder(match[0])), text
    )


def quote_go_string(text: str) -> str:
    """Quote a string as a Go literal. Go and JSON use the same escapes, except for surrogate pairs."""
    return json.dumps(text, ensure_ascii=False)


def format_go_lookup(map_name: str, key: str) -> str:
    """Return the Go template expression that looks up a key in a map."""
    return f"{map_name}.{key}" if _IDENTIFIER.fullmatch(key) else f"index {map_name} {quote_go_string(key)}"
