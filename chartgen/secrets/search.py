"""Find secrets in data and in text.

Text is scanned for `name: value` and `name=value` instead of being parsed, so that one scanner covers YAML, JSON, HCL,
shell scripts, cloud auto-join strings and `--set` flags, even when they have syntax errors or are truncated.
"""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.secrets.policy import SECRET_KIND, can_contain_secret, find_secret_content, is_secret

# A name and what separates it from its value. The last alternatives accept a missing colon or space.
_ASSIGNMENT = r"""(?mx)
    (?<![\w.:/$-]) (?P<name> [\w-] (?:[\w./-]|\[\d+\]|\\\.)*+ ) (?P<quote> \\{0,3}["'] )?
    (?: [ \t]*+ (?P<separator> = | :(?=[\s"'\\{\[]|$) | (?=\{) ) | (?P<typo> : | [ \t]++ ) ) [ \t]*+
"""
_QUOTED = r"""(?m)(?P<quote>\\{0,3}["'])(?P<value>(?:''|\\.|.)*?)(?:(?P=quote)(?!['\w])|$)"""
# An unquoted value ends at a comment or at the next entry; in a shell word it also ends at a space.
_NEXT_ENTRY = r""",[ \t]*["']?[\w.\[\]\\/-]++["']?[:=]|[ \t]?[}\]]++(?:[,\s"']|$)|\r|$"""
_YAML_VALUE = rf"(?m)(?P<value>.*?)(?=[ \t]#|{_NEXT_ENTRY})"
_SHELL_VALUE = rf"""(?m)(?P<value>.*?)(?=\s|{_NEXT_ENTRY})"""
_BLOCK_HEADER = r"(?m)(?:[&!]\S+[ \t]*)?(?P<style>[|>][-+\d]*)?[ \t]*(?:#.*)?\r?$"
# A word, such as a Secret's name, that has no assignment and is too short to be a secret because of its content.
_SHORT_WORD = r"[\w-]{1,20}"
# Keys that matter for what is nested in them, although they do not name a secret.
_CONTAINER_KEYS = ("data", "json")
# How far apart the name and the value of an environment variable may be, in characters.
_MAX_NAME_DISTANCE = 400
# Each parent costs a search for its end, so more deeply nested entries are classified by their own name only.
_MAX_PARENTS = 16


class Secret(NamedTuple):
    """A secret found in a scalar. The secret may be the whole scalar or a substring."""

    # the path of the scalar
    path: KeyPath
    # the secret's key, or a description such as "a private key"
    name: str
    text: str
    # the offset of `text` in the scalar
    start: int = 0

    @property
    def end(self) -> int:
        return self.start + len(self.text)


def find_secrets(data: Any, keys: KeyPath = ()) -> Iterator[Secret]:
    """Yield the secrets in data or text.

    `keys` is the key path of `data` itself. The path of each secret is relative to `data`.
    """
    return _walk_secrets(data, (), tuple(key for key in keys if isinstance(key, str)))


def get_entry_names(parent: Any, key: str | int) -> tuple[str, ...]:
    """Return the names that determine whether `parent[key]` is secret.

    A name may come from a sibling: the `name` of an environment variable, or the flag before a list item.
    """
    if isinstance(parent, list) and isinstance(key, int):
        previous = parent[key - 1] if 0 < key <= len(parent) else None
        return (previous,) if isinstance(previous, str) and re.fullmatch(r"--?[\w-]+", previous) else ()
    if not isinstance(parent, Mapping):
        return (str(key),)
    # An environment variable or HTTP header has a name; a JSON patch operation has a path.
    name = (parent.get("name") or parent.get("path") or key) if key == "value" else key
    return (SECRET_KIND, str(name)) if parent.get("kind") == SECRET_KIND else (str(name),)


def _walk_secrets(node: Any, path: KeyPath, keys: tuple[str, ...]) -> Iterator[Secret]:
    """Recursively yield the secrets under `node`. `keys` are the names that determine whether a value is secret."""
    if isinstance(node, (Mapping, list)):
        for key, item in node.items() if isinstance(node, Mapping) else enumerate(node):
            yield from _walk_secrets(item, (*path, key), (*keys, *get_entry_names(node, key)))
    elif node and not isinstance(node, bool) and can_contain_secret(" ".join((*keys, text := str(node)))):
        if is_secret(keys, text):
            yield Secret(path, keys[-1], text)
            return
        if re.fullmatch(_SHORT_WORD, text):
            return
        end = 0
        candidates = (*_scan_assignments(text, keys), *_scan_json(text, keys), *find_secret_content(text))
        for start, stop, name in sorted(candidates, key=lambda candidate: (candidate[0], -candidate[1])):
            if stop > end:
                start, end = max(start, end), stop
                yield Secret(path, name, text[start:end], start)


def _scan_json(text: str, keys: tuple[str, ...]) -> Iterator[tuple[int, int, str]]:
    """Yield the start, end and name of each secret in a string that parses as a JSON object."""
    try:
        secrets = [*_walk_secrets(json.loads(text), (), keys)] if text.lstrip().startswith("{") else []
    except (ValueError, RecursionError):
        return
    names = {secret.text: secret.name for secret in secrets}
    for string in re.finditer(r'"((?:[^"\\]|\\.)*+)"', text) if names else ():
        if name := names.get(json.loads(string[0])):
            yield *string.span(1), name


def _scan_assignments(text: str, keys: tuple[str, ...]) -> Iterator[tuple[int, int, str]]:
    """Yield the start, end and name of each value in the text that is secret because of its name."""
    has_secret_object = re.search(r"""kind\\{0,3}["']?: *\\{0,3}["']?Secret\b""", text) is not None
    outer = (*keys, SECRET_KIND) if has_secret_object else keys
    # The names of the maps and lists around the current position, each with the offset where it ends.
    parents: list[tuple[str, int]] = []
    scanned = 0
    for match in re.finditer(_ASSIGNMENT, text):
        if match.start() < scanned or not _is_assignment(match):
            continue
        parents = [parent for parent in parents if parent[1] > match.start()]
        name = _get_assignment_name(match)
        if not parents and name not in _CONTAINER_KEYS and not can_contain_secret(f"{outer[-1:]} {name}"):
            continue
        if len(parents) >= _MAX_PARENTS and text.startswith(("{", "["), match.end()):
            continue
        start, end, is_nested = _locate_assigned_value(match)
        if is_nested:
            parents.append((name, end))
        elif is_secret((*outer, *(parent for parent, _ in parents), name), text[start:end]):
            scanned = end
            yield start, end, name.rpartition(".")[2]


def _is_assignment(match: re.Match[str]) -> bool:
    """Return whether a match is a name followed by its value, rather than a word in a sentence or command."""
    if match["typo"] is None:
        return True
    text, name, following = match.string, match["name"], match.string[match.end() : match.end() + 1]
    if name.startswith("-"):
        return following not in "-\\|&;<>"
    if match["quote"]:
        return match["typo"] == ":" or following == '"'
    return name.isupper() and (match["typo"] == ":" or not _get_line_prefix(text, match.start()).strip())


def _get_assignment_name(match: re.Match[str]) -> str:
    """Return the name of an assignment. For a `value` key, this is the `name` or `path` beside it."""
    text, name = match.string, match["name"]
    if re.search(r"env\[\d+\]\.value$", name):
        # The variable's name may be in another --set flag, so assume the worst.
        return "token"
    if name != "value":
        return name
    sibling = r"""\b(?:name|path)\\{0,3}["']?: *\\{0,3}["']?([\w./~-]+)"""
    before, after = (
        text[max(0, match.start() - _MAX_NAME_DISTANCE) : match.start()],
        text[match.end() : match.end() + _MAX_NAME_DISTANCE],
    )
    if re.search(r"""[-{]\s*\\{0,3}["']?$""", before):
        return next(iter(re.findall(sibling, after)), name)
    return next(reversed(re.findall(sibling, before)), name)


def _locate_assigned_value(match: re.Match[str]) -> tuple[int, int, bool]:
    """Return the start and end offsets of an assignment's value, and whether the value has nested entries."""
    text, start = match.string, match.end()
    if header := re.compile(_BLOCK_HEADER).match(text, start):
        indent = len(_get_line_prefix(text, match.start()).rstrip("\"'"))
        block = re.compile(rf"(?:\s*?\n(?: {{{indent + 1}}}| {{{indent}}}- ).*)*+").match(text, header.end())
        content = block[0].lstrip() if block else ""
        end = block.end() if block else header.end()
        has_entries = not header["style"] and re.search(r"(?m):(?:\s|$)", content) is not None
        if content:
            return end - len(content), end, has_entries
    if text.startswith(("{", "["), start) and not text.startswith("{{", start):
        end = _find_closing_bracket(text, start)
        if re.search('[:=]|" +"', text[start:end]):
            return start, end, True
        return start + 1, end, False
    is_shell_word = match["separator"] != ":" and ("." not in match["name"] or match["name"].startswith("-"))
    patterns = (_QUOTED, _SHELL_VALUE if is_shell_word else _YAML_VALUE)
    value = next(filter(None, (re.compile(pattern).match(text, start) for pattern in patterns)))
    return value.start("value"), value.start("value") + len(value["value"].rstrip()), False


def _find_closing_bracket(text: str, start: int) -> int:
    """Return the offset of the bracket matching the bracket at `start`, or the text length if it is unclosed."""
    depth = 0
    for bracket in re.compile(r"[][{}]").finditer(text, start):
        depth += 1 if bracket[0] in "[{" else -1
        if depth == 0:
            return bracket.start()
    return len(text)


def _get_line_prefix(text: str, offset: int) -> str:
    return text[text.rfind("\n", 0, offset) + 1 : offset]
