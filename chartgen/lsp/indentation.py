"""Infer a line's key path from its indentation, even if the YAML is invalid."""

import re
from collections.abc import Iterator, Sequence

import yaml

from chartgen.findings import KeyPath

_DASHES = re.compile(r" *(?:-(?: +|$))*")
_KEY = re.compile(
    r"""("(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s#&*!|>'"%@`\[\]{},:-](?:[^\s#:]|:(?!\s|$)|(?<!\s)\#|[ ](?=[^\s#:]))*)"""
    r"""\s*:(?=\s|$)"""
)
_BLOCK_SCALAR_HEADER = re.compile(r":\s+(?:[&!]\S+\s+)*[|>][-+0-9]*\s*(?:#.*)?$")


def find_parent_path(lines: Sequence[str], row: int, column: int) -> KeyPath | None:
    """Return the path of the map or list that contains the text at a zero-based row and column.

    Return None inside a block scalar.
    """
    path: list[str | int] = []
    limit, dash_column = column, -1
    for number in range(row, -1, -1):
        line = lines[number]
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        for level_column, key, _ in reversed([*iter_nesting_levels(line)]):
            if key is None:
                if level_column < limit:
                    path.append(0)
                    limit = dash_column = level_column
                elif level_column == dash_column and path and isinstance(path[-1], int) and number < row:
                    path[-1] += 1
            elif number < row and (
                level_column < limit or (level_column == limit == dash_column and _is_in_list(path))
            ):
                if _BLOCK_SCALAR_HEADER.search(line):
                    return None
                path.append(key)
                limit, dash_column = level_column, -1
        if limit == 0 and not _is_in_list(path):
            break
    return tuple(reversed(path))


def _is_in_list(path: Sequence[str | int]) -> bool:
    return bool(path) and isinstance(path[-1], int)


def iter_nesting_levels(line: str) -> Iterator[tuple[int, str | None, int]]:
    """Yield (column, None, end) for each list dash on a line, then (column, key, end) if the line has a key.

    Columns are zero-based.
    """
    match = _DASHES.match(line)
    start = match.end() if match else 0
    for column in range(start):
        if line[column] == "-":
            yield column, None, column + 1
    if key_match := _KEY.match(line, start):
        yield start, _unquote(key_match[1]), key_match.end()


def _unquote(key: str) -> str:
    """Remove the quotes from a key."""
    try:
        return str(yaml.safe_load(key)) if key[0] in "\"'" else key
    except yaml.YAMLError:
        return key[1:-1]
