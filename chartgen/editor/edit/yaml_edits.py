"""Changes entries in the text of a YAML file: renames, replaces, moves and removes them.

Only the lines of these entries change.
"""

import itertools
import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any

import yaml

from chartgen.findings import Fix, Path
from chartgen.values import helm_scalar
from chartgen.values.yaml_text import parser, without_helm_title

_COMMENT = re.compile(r"[ \t]*#")
# a node's anchor or tag, with the space and comments after it
_PROPERTY = re.compile(r"([&!][^\s,\[\]{}]*)((?:\s+#.*)*\s*)")


class NotEditable(Exception):
    """The text uses YAML that these edits do not support, such as an alias or `- key:`."""


def edited(text: str, fixes: Sequence[Fix]) -> str:
    """The text with all fixes. Raises NotEditable."""
    for in_place, group in itertools.groupby(fixes, lambda fix: fix.action in ("rename", "replace")):
        if in_place:
            text = _rewritten(text, group)
            continue
        for fix in group:
            text = _moved(text, fix)
    return text


def _rewritten(text: str, fixes: Iterable[Fix]) -> str:
    """The text with keys and scalars replaced."""
    root = composed(text)
    places = []
    for fix in fixes:
        key, value, _ = entry(root, fix.path)
        if fix.action == "rename":
            places.append((key.start_mark.index, key.end_mark.index, _respell(text, key, _scalar(fix.to))))
        elif value.id == "scalar" and value.style not in ("|", ">"):
            places.append((value.start_mark.index, end_of(text, key, value), _respell(text, value, inline(fix.to))))
        else:
            raise NotEditable
    parts, end = [], 0
    for start, stop, new in sorted(places):
        parts += [text[end:start], new]
        end = stop
    return "".join((*parts, text[end:]))


def _respell(text: str, node: Any, new: str) -> str:
    """Return the replacement for a scalar node, with the node's anchor. A tag such as `!!str` goes with the old type."""
    kept, position = "", node.start_mark.index
    while match := _PROPERTY.match(text, position, node.end_mark.index):
        is_type = match[1] == "!" or match[1].startswith("!!")
        kept += match[2].lstrip(" ") if is_type else match[0]
        position = match.end()
    return kept + new


def _moved(text: str, fix: Fix) -> str:
    """The text without an entry, which is moved or replaced by other entries."""
    if fix.action == "remove":
        return _without(text, fix.path)
    if fix.action == "move":
        entries = [(fix.to, _taken(text, fix.path, fix.to[-1]))]
    else:
        entries = [(target, [f"{_scalar(target[-1])}: {inline(item)}\n"]) for target, item in fix.to]
    after = text
    for target, lines in entries:
        after = _added(after, target, lines, fix.path)
    return _restore_comments(text, _without(after, fix.path), entries[0][0])


def _restore_comments(before: str, after: str, path: Path) -> str:
    """Write the comments that an edit dropped, such as those of an emptied section, above the entry at a path."""
    lost = Counter(_find_comments(before)) - Counter(_find_comments(after)) if "#" in before else Counter()
    if not lost:
        return after
    key, value, _ = entry(composed(after), path)
    start, _ = lines_of(after, key, value)
    return _with_lines(after, start, key.start_mark.column, 0, path[-1:], [*lost.elements()])


def _find_comments(text: str) -> Iterator[str]:
    """Yield the comments, which are between the tokens."""
    end = 0
    for token in yaml.scan(without_helm_title(text), parser):
        yield from (comment.rstrip() for comment in re.findall("#.*", text[end : token.start_mark.index]))
        end = max(end, token.end_mark.index)


def _spliced(text: str, start: int, stop: int, new: str) -> str:
    return text[:start] + new + text[stop:]


def composed(text: str) -> Any:
    return yaml.compose(without_helm_title(text), parser)


def entry(root: Any, path: Path) -> tuple[Any, Any, Any]:
    """The YAML nodes of the key and the value at a path, and of the collection that contains them."""
    key, value, parent = None, root, None
    for step in path:
        parent = value
        if parent.id == "sequence" and isinstance(step, int):
            key = value = parent.value[step]
            continue
        if parent.id != "mapping" or step not in _pairs(parent):
            raise NotEditable
        key, value = _pairs(parent)[step]
    return key, value, parent


# many fixes are in the same map
@lru_cache(100)
def _pairs(mapping: Any) -> dict[Any, tuple[Any, Any]]:
    """The key and value of each entry of a map. Of several with the same key, the last one counts."""
    return {pair[0].value: pair for pair in mapping.value if pair[0].id == "scalar"}


def end_of(text: str, key: Any, value: Any) -> int:
    """The index after the value, without the comments and blank lines that follow it."""
    if value is not key and value.start_mark.index < key.end_mark.index:
        # an alias: the node is that of its anchor
        raise NotEditable
    if value.id == "scalar":
        if value.start_mark.index == value.end_mark.index:
            return text.index(":", key.end_mark.index) + 1
        return len(text[: value.end_mark.index].rstrip()) if value.style in ("|", ">") else value.end_mark.index
    if value.flow_style:
        return int(value.end_mark.index)
    last = value.value[-1]
    if value.id == "mapping":
        return end_of(text, *last)
    if last.start_mark.index < value.start_mark.index:
        raise NotEditable
    return end_of(text, last, last)


def _line(text: str, index: int) -> int:
    """The index at which the line of a character begins."""
    return text.rfind("\n", 0, index) + 1


def _after(text: str, index: int) -> int:
    """The index at which the next line begins."""
    newline = text.find("\n", index)
    return len(text) if newline < 0 else newline + 1


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def lines_of(text: str, key: Any, value: Any) -> tuple[int, int]:
    """The start and end of an entry's lines, with the comments directly above it and the indented comments below it."""
    column = key.start_mark.column
    start = key.start_mark.index - column
    if text[start : key.start_mark.index].strip(" "):
        raise NotEditable
    stop = _after(text, max(end_of(text, key, value), key.end_mark.index))
    while stop < len(text):
        line = text[stop : _after(text, stop)]
        if not _COMMENT.match(line) or _indent(line) <= column:
            break
        stop = _after(text, stop)
    above = start
    while above > 0:
        line = text[_line(text, above - 1) : above]
        if not _COMMENT.match(line) or _indent(line) != column:
            return above, stop
        above = _line(text, above - 1)
    # a comment at the beginning of the file is about the whole file
    return start, stop


def _taken(text: str, path: Path, name: str) -> list[str]:
    """The lines of an entry with a new name and without indentation, to be inserted at a different place."""
    key, value, parent = entry(composed(text), path)
    if parent.flow_style:
        return [f"{_respell(text, key, _scalar(name))}: {text[value.start_mark.index : end_of(text, key, value)]}\n"]
    start, stop = lines_of(text, key, value)
    named = text[start : key.start_mark.index] + _respell(text, key, _scalar(name)) + text[key.end_mark.index : stop]
    column = key.start_mark.column
    return [line[min(column, _indent(line)) :] for line in named.splitlines(keepends=True)]


def _added(text: str, target: Path, new_lines: list[str], near: Path) -> str:
    """The text with a new entry at `target`: beside the entry `near` if it is in the same section, else at the section's end."""
    root = composed(text)
    key, node, depth = _deepest_section(root, target)
    rest = target[depth:]
    if not rest:
        # the entry already exists, with the same value
        return text
    if node.id == "mapping" and node.flow_style:
        return _added_inline(text, node, rest, new_lines)
    step = _step(root)
    if node.id == "mapping":
        column = node.value[0][0].start_mark.column
        if depth < len(near) and near[:depth] == target[:depth]:
            at = lines_of(text, *entry(root, near[: depth + 1])[:2])[0]
        else:
            at = lines_of(text, *node.value[-1])[1]
    elif node.id == "scalar" and not node.value.strip("~nulNUL") and key is not None:
        # an empty section
        column = key.start_mark.column + step
        anchor = f" {_respell(text, node, '')}".rstrip()
        text = _spliced(text, text.index(":", key.end_mark.index) + 1, end_of(text, key, node), anchor)
        at = _after(text, key.end_mark.index)
    else:
        raise NotEditable
    return _with_lines(text, at, column, step, rest, new_lines)


def _deepest_section(root: Any, target: Path) -> tuple[Any, Any, int]:
    """The key and value of the deepest existing section on the way to `target`, and its depth."""
    for depth in range(len(target), 0, -1):
        with suppress(NotEditable):
            key, node, _ = entry(root, target[:depth])
            return key, node, depth
    return None, root, 0


def _added_inline(text: str, node: Any, names: Path, new_lines: list[str]) -> str:
    """The text with a new entry at the end of a map in braces."""
    if len(new_lines) > 1:
        raise NotEditable
    value = new_lines[0].partition(":")[2].strip()
    for name in reversed(names[1:]):
        value = f"{{{_scalar(name)}: {value}}}"
    close = int(node.end_mark.index) - 1
    at = len(text[:close].rstrip())
    return _spliced(text, at, at, f"{', ' if node.value else ''}{_scalar(names[0])}: {value}")


def _with_lines(text: str, at: int, column: int, step: int, names: Path, new_lines: list[str]) -> str:
    """The text with an entry's lines inserted at an index, below the sections that do not exist yet."""
    newline = "\r\n" if "\r\n" in text else "\n"
    lines = []
    for name in names[:-1]:
        lines.append(" " * column + f"{_scalar(name)}:")
        column += step
    lines += [" " * column + line if line.strip() else line for line in new_lines]
    new = "".join(line.rstrip("\r\n") + newline for line in lines)
    if at and text[at - 1] != "\n":
        new = newline + new
    return _spliced(text, at, at, new)


def _without(text: str, path: Path) -> str:
    """The text without an entry, and without the sections that are empty then."""
    root = composed(text)
    key, value, parent = entry(root, path)
    while len(path) > 1 and len(parent.value) == 1:
        path = path[:-1]
        key, value, parent = entry(root, path)
    if parent.flow_style:
        return _cut_inline(text, key, value, parent)
    start, stop = lines_of(text, key, value)
    before, after = text[:start], text[stop:]
    # there are blank lines above and below
    if (not after.strip() or after[:1] in "\r\n") and before.endswith(("\n\n", "\n\r\n")):
        before = before[: _line(before, len(before) - 1)]
    return before + after


def _cut_inline(text: str, key: Any, value: Any, parent: Any) -> str:
    """Remove an entry from a map in braces, but not the comments of its neighbors."""
    place = [pair[0] for pair in parent.value].index(key)
    start, stop = key.start_mark.index, end_of(text, key, value)
    if place + 1 < len(parent.value):
        gap = text[stop : parent.value[place + 1][0].start_mark.index]
        # a comment on a later line belongs to the next entry
        later_comment = re.search(r"\n\s*#", gap)
        stop += later_comment.end() - 1 if later_comment else len(gap)
    elif place and "#" not in text[(previous := end_of(text, *parent.value[place - 1])) : start]:
        start = previous
    elif comma := re.match(r"\s*,", text[stop:]):
        stop += comma.end()
    return _spliced(text, start, stop, "")


def _step(root: Any) -> int:
    """By how many spaces the file indents its sections."""
    for key, value in root.value if root is not None and root.id == "mapping" else ():
        if value.id == "mapping" and not value.flow_style and value.start_mark.index > key.end_mark.index:
            # the map itself starts at its anchor or tag
            return int(value.value[0][0].start_mark.column - key.start_mark.column)
    return 2


def _scalar(value: Any) -> str:
    """A scalar in one line, with quotes if it needs them."""
    if isinstance(value, str) and helm_scalar.is_plain(value):
        return value
    return json.dumps(value, ensure_ascii=False)


def inline(value: Any) -> str:
    """A scalar, or a list of scalars, in one line."""
    return f"[{', '.join(map(_scalar, value))}]" if isinstance(value, list) else _scalar(value)


def is_json(text: str) -> bool:
    """Whether the text is a map in JSON, which is YAML, too."""
    try:
        return isinstance(json.loads(text), dict)
    except ValueError:
        return False


def with_quotes(text: str) -> str:
    """The text with quotes around all keys and texts, so that a JSON file stays one."""
    for event in reversed([*yaml.parse(text)]):
        plain = isinstance(event, yaml.ScalarEvent) and event.style is None
        if plain and not re.fullmatch(r"true|false|null|-?[0-9.]+", event.value):
            text = _spliced(text, event.start_mark.index, event.end_mark.index, json.dumps(event.value))
    return text
