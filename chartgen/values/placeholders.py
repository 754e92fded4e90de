"""Placeholders: text that stands for a Helm expression, such as the release's name, until the chart is written.

A placeholder contains its expression as hexadecimal digits between two Unicode noncharacters, which no values file may hold.
So a template can join it, quote it or write it as JSON like any other text.
"""

import json
import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple

OPEN, CLOSE = "\ufdd0", "\ufdd1"
PLACEHOLDER = re.compile(f"{OPEN}([0-9a-f]+){CLOSE}")
# before a placeholder that is the key of a map or an item of a list: Helm writes entries there
_ENTRIES = "\ufdd2"
# the start of the names of the chart's objects
FULL_NAME = 'include "consul.fullname" .'
# what Helm would not print as it is: placeholders, and braces that begin an action
_FOR_HELM = re.compile(rf"{PLACEHOLDER.pattern}|\{{\{{|\{{(?={OPEN})")
_IDENTIFIER = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
# actions of users' templates that yield one word, which YAML reads as text
_NAME = re.compile(r'\{\{ ?(?:(\.Release\.Name(?:space)?)|(?:template|include) ("consul\.(?:full)?name") \.) ?\}\}')


# what text an expression yields: a word without special characters, one line, several lines for a script, or any text
TEXTS = ("word", "line", "lines", "text")


class Expression(NamedTuple):
    """A Go template expression; `plain` ones are written without quotes in YAML.

    `template` is the user's own text that Helm expands there, if there is one. `yields` says which text Helm inserts, as one of
    `TEXTS`.
    """

    text: str
    plain: bool = False
    template: str = ""
    yields: str = "word"


def placeholder(text: str, *, plain: bool = False, template: str = "", yields: str = "word") -> str:
    fields: list[Any] = [text, plain, template, yields]
    while len(fields) > 1 and fields[-1] == Expression._field_defaults[Expression._fields[len(fields) - 1]]:
        del fields[-1]
    return f"{OPEN}{json.dumps(fields).encode().hex()}{CLOSE}"


def entries(template: str, *, is_list: bool, as_is: bool) -> str:
    """The key or item that stands for the entries that Helm makes of the user's template.

    Unless the text can follow other entries `as_is`, Helm reads it and writes it again.
    """
    reader, nothing = ("fromYamlArray", "[]") if is_list else ("fromYaml", "{}")
    again = "" if as_is else f' | {reader} | toYaml | trimPrefix "{nothing}"'
    return _ENTRIES + placeholder(f"tpl {go_quote(template)} .{again}", template=template)


def make_entries_key(text: str) -> str:
    """Return the key that stands for the map entries that an expression prints as YAML."""
    return _ENTRIES + placeholder(text, plain=True)


# a chart has a few expressions, many times each
@lru_cache(2000)
def expression(text: str) -> Expression:
    """The expression of a text that is one placeholder, or the key or item of `entries`."""
    return Expression(*json.loads(bytes.fromhex(text.removeprefix(_ENTRIES)[1:-1])))


def expressions(text: str) -> list[Expression]:
    """The expressions of all placeholders in a text."""
    return [expression(found[0]) for found in PLACEHOLDER.finditer(text)]


def is_entries(entry: object) -> bool:
    """True for a key or an item that stands for entries which Helm makes."""
    return isinstance(entry, str) and entry.startswith(_ENTRIES)


def without_entries(data: Any) -> Any:
    """`data` without the entries that Helm makes."""
    if isinstance(data, dict):
        return {key: without_entries(item) for key, item in data.items() if not is_entries(key)}
    if isinstance(data, list):
        return [without_entries(item) for item in data if not is_entries(item)]
    return data


def is_printable(text: str) -> bool:
    """True if all of the text can be printed, placeholders aside; a line break cannot."""
    return text.isprintable() or text.replace(OPEN, "").replace(CLOSE, "").replace(_ENTRIES, "").isprintable()


def as_template(text: str) -> str:
    """`text` as Helm template source: placeholders become actions, and braces that are data come out as they are."""
    return _FOR_HELM.sub(lambda found: f"{{{{ {_action(found[0])} }}}}", text)


def _action(text: str) -> str:
    """The content of the action that yields some braces, or what a placeholder stands for."""
    if text[0] == "{":
        return f'"{text}"'
    whole = expression(text)
    # the writer of a manifest indents each line, also the second one of this literal
    return f'{whole.text} | replace "\\n" `\n`' if whole.yields == "lines" else whole.text


def scalar_as_template(text: str) -> str:
    """A scalar of a manifest, quotes included, as Helm template source."""
    if is_entries(text):
        return expression(text).text
    if OPEN in text and text[0] == '"':
        if PLACEHOLDER.fullmatch(text[1:-1]) and (whole := expression(text[1:-1])).plain:
            return "{{ " + whole.text + " }}"
        if yields_more_than("word", text):
            return f'{{{{ include "consul.yaml" {go_text(json.loads(text))} }}}}'
    return as_template(text)


def yields_more_than(what: str, text: str) -> bool:
    """Whether a placeholder in the text may yield more than `what`, one of `TEXTS`."""
    return OPEN in text and any(TEXTS.index(each.yields) > TEXTS.index(what) for each in expressions(text))


def go_text(text: str) -> str:
    """A Go expression for a text with placeholders."""
    # every second part is the content of a placeholder
    parts = [go_quote(part) if part else "" for part in PLACEHOLDER.split(text)]
    parts[1::2] = [f"({each.text})" for each in expressions(text)]
    pieces = [part for part in parts if part] or ['""']
    return pieces[0] if len(pieces) == 1 else f"(print {' '.join(pieces)})"


def with_names(text: str) -> str:
    """A user's text with a placeholder for each action that is a name; other braces stay as they are."""
    return _NAME.sub(lambda action: placeholder(action[1] or f"include {action[2]} ."), text)


def only_names(text: str) -> str | None:
    """`with_names` of a text that has no other actions; None for one that has."""
    named = with_names(text)
    return None if "{{" in named else named


def replaced(text: str, by: str | Callable[[Expression], str]) -> str:
    """`text` with each placeholder replaced, for readers: by a word, or by what a function returns."""
    if OPEN not in text:
        return text
    return PLACEHOLDER.sub(lambda found: by if isinstance(by, str) else by(expression(found[0])), text)


def go_quote(text: str) -> str:
    """`text` as a Go string literal (Go and JSON agree on the escapes, except for those of surrogate pairs)."""
    return json.dumps(text, ensure_ascii=False)


def go_entry(map_name: str, key: str) -> str:
    """A Go template's expression for an entry of a map."""
    return f"{map_name}.{key}" if _IDENTIFIER.fullmatch(key) else f"index {map_name} {go_quote(key)}"
