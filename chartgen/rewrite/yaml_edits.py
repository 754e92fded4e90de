"""Rename, replace, move and remove entries in YAML text, changing only the lines of those entries."""

import itertools
import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any

import yaml

from chartgen.findings import Fix, KeyPath
from chartgen.values import helm_scalar
from chartgen.values.yaml_text import YamlLoader, comment_out_helm_title

_COMMENT = re.compile(r"[ \t]*#")
# a node's anchor or tag, with the space and comments after it
_PROPERTY = re.compile(r"([&!][^\s,\[\]{}]*)((?:\s+#.*)*\s*)")

_JSON_LITERAL = re.compile(r"true|false|null|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?")


class NotEditable(Exception):
    """Raised when the text uses YAML that cannot be edited safely, such as an alias or `- key:`."""


def edit_yaml(text: str, fixes: Sequence[Fix]) -> str:
    """Apply all fixes to the text. Raise `NotEditable` for unsupported YAML."""
    for in_place, group in itertools.groupby(fixes, lambda fix: fix.action in ("rename", "replace")):
        if in_place:
            text = _replace_in_place(text, group)
            continue
        for fix in group:
            text = _apply_structural_fix(text, fix)
    return text


def _replace_in_place(text: str, fixes: Iterable[Fix]) -> str:
    """Apply `rename` and `replace` fixes. Raise `NotEditable` for a value that is a collection or a block scalar."""
    root = compose_nodes(text)
    replacements = []
    for fix in fixes:
        key, value, _ = find_entry(root, fix.path)
        if fix.action == "rename":
            # in compact JSON, no space follows the colon, so the key needs its quotes
            name = json.dumps(fix.to, ensure_ascii=False) if key.style == '"' else _format_scalar(fix.to)
            replacements.append((key.start_mark.index, key.end_mark.index, _replace_scalar_text(text, key, name)))
        elif value.id == "scalar" and value.style not in ("|", ">"):
            replacements.append(
                (
                    value.start_mark.index,
                    find_value_end(text, key, value),
                    _replace_scalar_text(text, value, format_inline_yaml(fix.to)),
                )
            )
        else:
            raise NotEditable
    parts, end = [], 0
    for start, stop, replacement in sorted(replacements):
        parts += [text[end:start], replacement]
        end = stop
    return "".join((*parts, text[end:]))


def _replace_scalar_text(text: str, node: Any, new: str) -> str:
    """Return the replacement text for a scalar node, keeping its anchor but dropping a type tag such as `!!str`."""
    kept, position = "", node.start_mark.index
    while match := _PROPERTY.match(text, position, node.end_mark.index):
        is_type = match[1] == "!" or match[1].startswith("!!")
        kept += match[2].lstrip(" ") if is_type else match[0]
        position = match.end()
    return kept + new


def _apply_structural_fix(text: str, fix: Fix) -> str:
    """Remove an entry, move it, or replace it with other entries."""
    if fix.action == "remove":
        return _remove_entry(text, fix.path)
    if fix.action == "move":
        entries = [(fix.to, _extract_entry(text, fix.path, fix.to[-1]))]
    else:
        entries = [(target, [f"{_format_scalar(target[-1])}: {format_inline_yaml(item)}\n"]) for target, item in fix.to]
    new_text = text
    for target, lines in entries:
        new_text = _insert_entry(new_text, target, lines, fix.path)
    return _restore_comments(text, _remove_entry(new_text, fix.path), entries[0][0])


def _restore_comments(before: str, after: str, path: KeyPath) -> str:
    """Reinsert the comments that an edit dropped, above the entry at `path`."""
    lost = Counter(_find_comments(before)) - Counter(_find_comments(after)) if "#" in before else Counter()
    if not lost:
        return after
    key, value, _ = find_entry(compose_nodes(after), path)
    start, _ = find_entry_lines(after, key, value)
    return _insert_lines(after, start, key.start_mark.column, 0, path[-1:], [*lost.elements()])


def _find_comments(text: str) -> Iterator[str]:
    """Yield the text of each YAML comment."""
    end = 0
    for token in yaml.scan(comment_out_helm_title(text), YamlLoader):
        yield from (comment.rstrip() for comment in re.findall("#.*", text[end : token.start_mark.index]))
        end = max(end, token.end_mark.index)


def _splice(text: str, start: int, stop: int, replacement: str) -> str:
    return text[:start] + replacement + text[stop:]


def compose_nodes(text: str) -> Any:
    """Parse the text into a tree of YAML nodes."""
    return yaml.compose(comment_out_helm_title(text), YamlLoader)


def find_entry(root: Any, path: KeyPath) -> tuple[Any, Any, Any]:
    """Return the key, value and parent YAML nodes at a key path. Raise `NotEditable` if a key is missing."""
    key, value, parent = None, root, None
    for step in path:
        parent = value
        if parent.id == "sequence" and isinstance(step, int):
            key = value = parent.value[step]
            continue
        if parent.id != "mapping" or step not in _index_entries(parent):
            raise NotEditable
        key, value = _index_entries(parent)[step]
    return key, value, parent


# cached because many fixes apply to the same map
@lru_cache(100)
def _index_entries(mapping: Any) -> dict[Any, tuple[Any, Any]]:
    """Index a map's (key, value) nodes by key. The last duplicate wins."""
    return {pair[0].value: pair for pair in mapping.value if pair[0].id == "scalar"}


def find_value_end(text: str, key: Any, value: Any) -> int:
    """Return the offset after a value, excluding trailing comments and blank lines."""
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
        return find_value_end(text, *last)
    if last.start_mark.index < value.start_mark.index:
        raise NotEditable
    return find_value_end(text, last, last)


def _find_line_start(text: str, index: int) -> int:
    """Return the start offset of the line that contains `index`."""
    return text.rfind("\n", 0, index) + 1


def _find_next_line(text: str, index: int) -> int:
    """Return the start offset of the line after `index`, or the length of the text on the last line."""
    newline = text.find("\n", index)
    return len(text) if newline < 0 else newline + 1


def _measure_indent(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def find_entry_lines(text: str, key: Any, value: Any) -> tuple[int, int]:
    """Return the start and end offsets of an entry's lines, including the comments that belong to it.

    A comment belongs to the entry if it is directly above the key, or indented below the value.
    """
    column = key.start_mark.column
    start = key.start_mark.index - column
    if text[start : key.start_mark.index].strip(" "):
        raise NotEditable
    stop = _find_next_line(text, max(find_value_end(text, key, value), key.end_mark.index))
    while stop < len(text):
        line = text[stop : _find_next_line(text, stop)]
        if not _COMMENT.match(line) or _measure_indent(line) <= column:
            break
        stop = _find_next_line(text, stop)
    comment_start = start
    while comment_start > 0:
        line = text[_find_line_start(text, comment_start - 1) : comment_start]
        if not _COMMENT.match(line) or _measure_indent(line) != column:
            return comment_start, stop
        comment_start = _find_line_start(text, comment_start - 1)
    # a comment at the beginning of the file is about the whole file
    return start, stop


def _extract_entry(text: str, path: KeyPath, name: str) -> list[str]:
    """Return an entry's lines, renamed and dedented, for insertion elsewhere."""
    key, value, parent = find_entry(compose_nodes(text), path)
    if parent.flow_style:
        return [
            f"{_replace_scalar_text(text, key, _format_scalar(name))}: {text[value.start_mark.index : find_value_end(text, key, value)]}\n"
        ]
    start, stop = find_entry_lines(text, key, value)
    renamed = (
        text[start : key.start_mark.index]
        + _replace_scalar_text(text, key, _format_scalar(name))
        + text[key.end_mark.index : stop]
    )
    column = key.start_mark.column
    return [line[min(column, _measure_indent(line)) :] for line in renamed.splitlines(keepends=True)]


def _insert_entry(text: str, target: KeyPath, new_lines: list[str], neighbor: KeyPath) -> str:
    """Insert an entry at `target`: next to `neighbor` if they share a section, otherwise at the section's end."""
    root = compose_nodes(text)
    key, node, depth = _find_deepest_section(root, target)
    rest = target[depth:]
    if not rest:
        # the entry already exists, with the same value
        return text
    if node.id == "mapping" and node.flow_style:
        return _insert_flow_entry(text, node, rest, new_lines)
    step = _detect_indent_width(root)
    if node.id == "mapping":
        column = node.value[0][0].start_mark.column
        if depth < len(neighbor) and neighbor[:depth] == target[:depth]:
            offset = find_entry_lines(text, *find_entry(root, neighbor[: depth + 1])[:2])[0]
        else:
            offset = find_entry_lines(text, *node.value[-1])[1]
    elif node.id == "scalar" and not node.value.strip("~nulNUL") and key is not None:
        # an empty section
        column = key.start_mark.column + step
        anchor = f" {_replace_scalar_text(text, node, '')}".rstrip()
        text = _splice(text, text.index(":", key.end_mark.index) + 1, find_value_end(text, key, node), anchor)
        offset = _find_next_line(text, key.end_mark.index)
    else:
        raise NotEditable
    return _insert_lines(text, offset, column, step, rest, new_lines)


def _find_deepest_section(root: Any, target: KeyPath) -> tuple[Any, Any, int]:
    """Return the key node, value node and depth of the longest existing prefix of `target`."""
    for depth in range(len(target), 0, -1):
        with suppress(NotEditable):
            key, node, _ = find_entry(root, target[:depth])
            return key, node, depth
    return None, root, 0


def _insert_flow_entry(text: str, node: Any, names: KeyPath, new_lines: list[str]) -> str:
    """Append an entry to a flow mapping. Raise `NotEditable` if the entry has several lines."""
    if len(new_lines) > 1:
        raise NotEditable
    value = new_lines[0].partition(":")[2].strip()
    for name in reversed(names[1:]):
        value = f"{{{_format_scalar(name)}: {value}}}"
    close = int(node.end_mark.index) - 1
    offset = len(text[:close].rstrip())
    return _splice(text, offset, offset, f"{', ' if node.value else ''}{_format_scalar(names[0])}: {value}")


def _insert_lines(text: str, offset: int, column: int, step: int, names: KeyPath, new_lines: list[str]) -> str:
    """Insert an entry's lines at an offset, preceded by the keys of its missing parent sections."""
    newline = "\r\n" if "\r\n" in text else "\n"
    lines = []
    for name in names[:-1]:
        lines.append(" " * column + f"{_format_scalar(name)}:")
        column += step
    lines += [" " * column + line if line.strip() else line for line in new_lines]
    insertion = "".join(line.rstrip("\r\n") + newline for line in lines)
    if offset and text[offset - 1] != "\n":
        insertion = newline + insertion
    return _splice(text, offset, offset, insertion)


def _remove_entry(text: str, path: KeyPath) -> str:
    """Remove an entry and any sections left empty."""
    root = compose_nodes(text)
    key, value, parent = find_entry(root, path)
    while len(path) > 1 and len(parent.value) == 1:
        path = path[:-1]
        key, value, parent = find_entry(root, path)
    if parent.flow_style:
        return _remove_flow_entry(text, key, value, parent)
    start, stop = find_entry_lines(text, key, value)
    before, after = text[:start], text[stop:]
    # there are blank lines above and below
    if (not after.strip() or after[:1] in "\r\n") and before.endswith(("\n\n", "\n\r\n")):
        before = before[: _find_line_start(before, len(before) - 1)]
    return before + after


def _remove_flow_entry(text: str, key: Any, value: Any, parent: Any) -> str:
    """Remove an entry from a flow mapping, keeping the comments of its neighbors."""
    position = [pair[0] for pair in parent.value].index(key)
    start, stop = key.start_mark.index, find_value_end(text, key, value)
    if position + 1 < len(parent.value):
        gap = text[stop : parent.value[position + 1][0].start_mark.index]
        # a comment on a later line belongs to the next entry
        later_comment = re.search(r"\n\s*#", gap)
        stop += later_comment.end() - 1 if later_comment else len(gap)
    elif position and "#" not in text[(previous := find_value_end(text, *parent.value[position - 1])) : start]:
        start = previous
    elif comma := re.match(r"\s*,", text[stop:]):
        stop += comma.end()
    return _splice(text, start, stop, "")


def _detect_indent_width(root: Any) -> int:
    """Return the indentation width of the file's first block section, or 2 if there is none."""
    for key, value in root.value if root is not None and root.id == "mapping" else ():
        if value.id == "mapping" and not value.flow_style and value.start_mark.index > key.end_mark.index:
            # the map itself starts at its anchor or tag
            return int(value.value[0][0].start_mark.column - key.start_mark.column)
    return 2


def _format_scalar(value: Any) -> str:
    """Format a scalar on one line, quoted if necessary."""
    if isinstance(value, str) and helm_scalar.can_omit_quotes(value):
        return value
    return json.dumps(value, ensure_ascii=False)


def format_inline_yaml(value: Any) -> str:
    """Format a scalar or a list of scalars on one line."""
    return f"[{', '.join(map(_format_scalar, value))}]" if isinstance(value, list) else _format_scalar(value)


def is_json_object(text: str) -> bool:
    """Return whether the text is a JSON object."""
    try:
        return isinstance(json.loads(text), dict)
    except ValueError:
        return False


def quote_plain_scalars(text: str) -> str:
    """Quote all unquoted keys and strings, so that an edited JSON file remains JSON."""
    for event in reversed([*yaml.parse(text, YamlLoader)]):
        if isinstance(event, yaml.ScalarEvent) and not event.style and not _JSON_LITERAL.fullmatch(event.value):
            text = _splice(text, event.start_mark.index, event.end_mark.index, json.dumps(event.value))
    return text
