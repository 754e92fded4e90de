"""Placeholders: strings that stand in for Helm expressions, such as the release name, until the chart is written.

A placeholder holds its expression as hexadecimal digits between two Unicode noncharacters, which values files may not
contain. A template can therefore concatenate, quote or JSON-encode it like any other string.
"""

import json
import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple

OPEN, CLOSE = "\ufdd0", "\ufdd1"
PLACEHOLDER = re.compile(f"{OPEN}([0-9a-f]+){CLOSE}")
# marks a placeholder, used as a map key or list item, that Helm expands into entries
_ENTRIES = "\ufdd2"
# the name prefix of the chart's objects
FULL_NAME = 'include "consul.fullname" .'
# what must be converted for Helm: placeholders, and braces that begin an action
_NEEDS_ACTION = re.compile(rf"{PLACEHOLDER.pattern}|\{{\{{|\{{(?={OPEN})")
_IDENTIFIER = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
# actions in user templates that yield a single word, which YAML reads as a string
_NAME_ACTION = re.compile(
    r'\{\{ ?(?:(\.Release\.Name(?:space)?)|(?:template|include) ("consul\.(?:full)?name") \.) ?\}\}'
)


# what an expression can yield: a word without special characters, one line, several script lines, or any string
TEXTS = ("word", "line", "lines", "text")


class Expression(NamedTuple):
    """A Go template expression.

    A `plain` expression is written unquoted in YAML. `template` is the user's template that Helm expands there, if any.
    `yields` is the kind of string that Helm inserts, one of `TEXTS`.
    """

    text: str
    plain: bool = False
    template: str = ""
    yields: str = "word"


def placeholder(text: str, *, plain: bool = False, template: str = "", yields: str = "word") -> str:
    """Encode a Go template expression as a placeholder. The arguments are the fields of `Expression`."""
    fields: list[Any] = [text, plain, template, yields]
    while len(fields) > 1 and fields[-1] == Expression._field_defaults[Expression._fields[len(fields) - 1]]:
        del fields[-1]
    return f"{OPEN}{json.dumps(fields).encode().hex()}{CLOSE}"


def entries(template: str, *, is_list: bool, as_is: bool) -> str:
    """Return the key or list item that stands for the entries that Helm renders from a user's template.

    Unless the output can follow other entries `as_is`, Helm parses and reserializes it.
    """
    reader, empty = ("fromYamlArray", "[]") if is_list else ("fromYaml", "{}")
    reformat = "" if as_is else f' | {reader} | toYaml | trimPrefix "{empty}"'
    return _ENTRIES + placeholder(f"tpl {go_quote(template)} .{reformat}", template=template)


def make_entries_key(text: str) -> str:
    """Return the key that stands for the map entries that an expression prints as YAML."""
    return _ENTRIES + placeholder(text, plain=True)


# cached, because a chart repeats a few expressions many times
@lru_cache(2000)
def expression(text: str) -> Expression:
    """Decode a string that is a single placeholder, or a key or list item returned by `entries`."""
    return Expression(*json.loads(bytes.fromhex(text.removeprefix(_ENTRIES)[1:-1])))


def expressions(text: str) -> list[Expression]:
    """Decode all placeholders in a string."""
    return [expression(match[0]) for match in PLACEHOLDER.finditer(text)]


def is_entries(entry: object) -> bool:
    """Return whether a key or list item stands for entries that Helm renders."""
    return isinstance(entry, str) and entry.startswith(_ENTRIES)


def without_entries(data: Any) -> Any:
    """Return a copy of `data` without the entries that Helm renders."""
    if isinstance(data, dict):
        return {key: without_entries(item) for key, item in data.items() if not is_entries(key)}
    if isinstance(data, list):
        return [without_entries(item) for item in data if not is_entries(item)]
    return data


def is_printable(text: str) -> bool:
    """Return whether a string is printable apart from its placeholders. Line breaks are not printable."""
    return text.isprintable() or text.replace(OPEN, "").replace(CLOSE, "").replace(_ENTRIES, "").isprintable()


def as_template(text: str) -> str:
    """Convert a string to Helm template source: placeholders become actions, and literal braces are escaped."""
    return _NEEDS_ACTION.sub(lambda match: f"{{{{ {_action(match[0])} }}}}", text)


def _action(text: str) -> str:
    """Return the body of the action that prints literal braces or a placeholder's expression."""
    if text[0] == "{":
        return f'"{text}"'
    decoded = expression(text)
    # the manifest writer indents every line, including the second line of this literal
    return f'{decoded.text} | replace "\\n" `\n`' if decoded.yields == "lines" else decoded.text


def scalar_as_template(text: str) -> str:
    """Convert a manifest scalar, including its quotes, to Helm template source."""
    if is_entries(text):
        return expression(text).text
    if OPEN in text and text[0] == '"':
        if PLACEHOLDER.fullmatch(text[1:-1]) and (decoded := expression(text[1:-1])).plain:
            return "{{ " + decoded.text + " }}"
        if yields_more_than("word", text):
            return f'{{{{ include "consul.yaml" {go_text(json.loads(text))} }}}}'
    return as_template(text)


def yields_more_than(kind: str, text: str) -> bool:
    """Return whether a placeholder in the string can yield more than `kind`, one of `TEXTS`."""
    return OPEN in text and any(TEXTS.index(decoded.yields) > TEXTS.index(kind) for decoded in expressions(text))


def go_text(text: str) -> str:
    """Convert a string with placeholders to a Go template expression."""
    # every second part is the content of a placeholder
    parts = [go_quote(part) if part else "" for part in PLACEHOLDER.split(text)]
    parts[1::2] = [f"({decoded.text})" for decoded in expressions(text)]
    pieces = [part for part in parts if part] or ['""']
    return pieces[0] if len(pieces) == 1 else f"(print {' '.join(pieces)})"


def with_names(text: str) -> str:
    """Replace each action that yields a name with a placeholder, leaving other braces unchanged."""
    return _NAME_ACTION.sub(lambda action: placeholder(action[1] or f"include {action[2]} ."), text)


def only_names(text: str) -> str | None:
    """Return `with_names(text)`, or None if the string contains any other action."""
    converted = with_names(text)
    return None if "{{" in converted else converted


def replaced(text: str, replacement: str | Callable[[Expression], str]) -> str:
    """Replace each placeholder, for display, with a fixed string or the result of a function."""
    if OPEN not in text:
        return text
    return PLACEHOLDER.sub(
        lambda match: replacement if isinstance(replacement, str) else replacement(expression(match[0])), text
    )


def go_quote(text: str) -> str:
    """Quote a string as a Go literal. Go and JSON use the same escapes, except for surrogate pairs."""
    return json.dumps(text, ensure_ascii=False)


def go_entry(map_name: str, key: str) -> str:
    """Return the Go template expression that looks up a key in a map."""
    return f"{map_name}.{key}" if _IDENTIFIER.fullmatch(key) else f"index {map_name} {go_quote(key)}"
