"""Parse `--set` and related flags into Helm's assignments and their locations.

Input that Helm silently ignores (`=1`, `a[0`, `a[0]`, anything between a `}` and the next comma) is rejected.
"""

import itertools
import json
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Literal, TypeAlias

from chartgen.findings import Finding, KeyPath, Rejected, Span, format_path, truncate_text
from chartgen.secrets.findings import redact_findings
from chartgen.secrets.redact import redact_text
from chartgen.values import files, tree
from chartgen.values.findings import MAX_DEPTH, report_too_deep
from chartgen.values.source import Assignment, Source, read_mapping, read_text

FlagKind: TypeAlias = Literal["set", "set-string", "set-json", "set-file", "set-literal"]

# Helm's own limits.
MAX_INDEX = 65536
MAX_DOTS = 30

_INTEGER = re.compile(r"[-+]?[0-9]+", re.ASCII)
_KEYWORDS = {"true": True, "false": False, "null": None}


class AssignmentConflictError(ValueError):
    """Raised when an assignment conflicts with an existing value. `step` is the failing index in the path."""

    def __init__(self, step: int, found: Any, expected: str) -> None:
        super().__init__(f"{type(found).__name__} instead of {expected}")
        self.step, self.found, self.expected = step, found, expected


def parse_set_flag(kind: FlagKind, text: str, base: Mapping[str, Any]) -> Source:
    """Parse one flag as a source. `base` holds the preceding values and is not modified.

    Raise `Rejected` (`bad-set-syntax`, or a file error for `--set-file`) with the location in the flag.
    """
    # key=$(cat FILE) passes the file's byte order mark along
    text = text.replace("\ufeff", "")
    try:
        return _FlagParser(kind, text).parse_flag(base)
    except Rejected as rejected:
        raise Rejected(redact_findings(rejected.diagnostics, [text], [base])) from None


def assign_value(data: dict[str, Any], edit: Assignment) -> None:
    """Assign a value in `data` as Helm does, creating missing maps and lists and padding lists with nulls.

    Raise `AssignmentConflictError` if an existing value conflicts with the path.
    """
    path, value = edit
    node: Any = data
    for step, part in enumerate(path):
        is_last = step == len(path) - 1
        if isinstance(part, int):
            node.extend([None] * (part + 1 - len(node)))
        if is_last:
            node[part] = value
            return
        wants_list = isinstance(path[step + 1], int)
        is_missing = node[part] is None if isinstance(part, int) else part not in node
        child = None if is_missing else node[part]
        if is_missing:
            child = [] if wants_list else {}
        elif wants_list and not isinstance(child, list):
            raise AssignmentConflictError(step, child, "a list")
        elif not wants_list and not isinstance(child, dict):
            if not isinstance(part, int):
                raise AssignmentConflictError(step, child, "a map")
            child = {}  # a map replaces an item of a list
        node[part] = child
        node = child


class _FlagParser:
    """A left-to-right parser for the text of one flag."""

    def __init__(self, kind: FlagKind, text: str) -> None:
        self.kind, self.text, self.name = kind, text, f"--{kind} {truncate_text(redact_text(text), 120)}"
        self.offset = 0
        self.spans: dict[KeyPath, Span] = {}
        self.value_spans: dict[KeyPath, Span] = {}
        self.warnings: list[Finding] = []

    def make_span(self, start: int, end: int) -> Span:
        """Return the location of the flag text between two offsets."""
        before = self.text[:start]
        begin = before.rfind("\n") + 1
        line = self.text[begin:].partition("\n")[0]
        column = start - begin + 1
        end_column = max(min(end - begin, len(line)) + 1, column + 1)
        return Span(self.name, before.count("\n") + 1, column, end_column, line)

    def make_error(self, message: str, start: int, end: int, **details: Any) -> Rejected:
        """Return a `bad-set-syntax` exception for the text between two offsets."""
        return Rejected([Finding("bad-set-syntax", message, spans=(self.make_span(start, end),), **details)])

    @property
    def next_char(self) -> str:
        """The next character, or "" at the end."""
        return self.text[self.offset : self.offset + 1]

    def parse_flag(self, base: Mapping[str, Any]) -> Source:
        """Parse the whole flag, validating its assignments against the preceding values in `base`."""
        if invalid := re.search("[\0\ud800-\udfff]", self.text):
            message = "the flag contains an invalid character"
            raise self.make_error(message, *invalid.span(), found=ascii(invalid[0]))
        if self.kind == "set-json" and self.text.lstrip().startswith("{"):
            return self.parse_json_object()
        data: dict[str, Any] = {}
        edits: list[Assignment] = []
        result = tree.copy_tree(base)
        while self.offset < len(self.text):
            start = self.offset
            path, part_ranges = self.parse_path()
            if len(path) > MAX_DEPTH:
                raise Rejected([report_too_deep(self.make_span(*part_ranges[MAX_DEPTH]))])
            value_start = self.offset
            value = self.parse_value(path)
            end = self.offset
            if self.next_char not in ("", ","):
                message, expected = "unexpected text after the value", "a comma or the end of the flag"
                raise self.make_error(message, end, len(self.text), found=self.next_char, expected=expected)
            self.offset += 1
            for length, part_range in enumerate(part_ranges, 1):
                self.spans[path[:length]] = self.make_span(*part_range)
            self.value_spans[path] = self.make_span(value_start, end)
            if value == "" and value_start == len(self.text):
                self.warn_if_dropped(path, result, start)
            try:
                assign_value(result, (path, tree.copy_tree(value)))
            except AssignmentConflictError as error:
                blocked = format_path(path[: error.step + 1])
                raise self.make_error(
                    f"cannot set {format_path(path)} because {blocked} is not {error.expected}",
                    start,
                    part_ranges[-1][1],
                    path=path,
                    found=truncate_text(json.dumps(error.found, ensure_ascii=False), 60),
                    expected=error.expected,
                    hint=f"set {blocked} as a whole instead, for example with --set-json",
                ) from None
            assign_value(data, (path, tree.copy_tree(value)))
            edits.append((path, value))
        return Source(self.name, data, self.spans, self.value_spans, tuple(edits), tuple(self.warnings))

    def warn_if_dropped(self, path: KeyPath, base: Mapping[str, Any], start: int) -> None:
        """Warn about a trailing empty value that Helm drops because its map is a new list item."""
        if self.kind != "set-literal" and any(
            isinstance(part, int) and isinstance(following, str) and tree.get_value(base, path[: step + 1]) is None
            for step, (part, following) in enumerate(itertools.pairwise(path))
        ):
            message = f"Helm will drop {format_path(path)} because it is an empty value at the end of the flag"
            spans = (self.make_span(start, len(self.text)),)
            self.warnings.append(Finding("lost-by-helm", message, path=path, spans=spans))

    def parse_json_object(self) -> Source:
        """Parse `--set-json '{…}'`, whose map is merged instead of assigned."""
        data = self.parse_json()
        if self.text[self.offset :].strip():
            raise self.make_error("unexpected text after the JSON object", self.offset, len(self.text))
        try:
            located = read_text(self.text, self.name)
        except Rejected:
            # JSON that is not YAML: the data is valid, but has no locations
            return Source(self.name, data, warnings=tuple(self.warnings))
        return Source(self.name, data, located.spans, located.value_spans, warnings=located.warnings)

    def parse_word(self, stops: str) -> str:
        """Consume and unescape the text up to one of `stops` or the end."""
        chars = []
        while self.next_char and self.next_char not in stops:
            if self.next_char == "\\" and self.kind != "set-literal":
                self.offset += 1
            chars.append(self.next_char)
            self.offset += 1
        return "".join(chars)

    def parse_path(self) -> tuple[KeyPath, list[tuple[int, int]]]:
        """Consume a key path and its `=`; return the path and the start and end offsets of each part."""
        path: list[str | int] = []
        parts: list[tuple[int, int]] = []
        for _ in range(MAX_DOTS + 1):
            start = self.offset
            key = self.parse_word("=[." if self.kind == "set-literal" else "=[,.")
            if self.next_char in ("", ","):
                raw_key = self.text[start : self.offset]
                raise self.make_error(
                    f"key {raw_key!r} has no value" if raw_key else "missing key=value before the comma",
                    start,
                    max(self.offset, start + 1),
                    expected="key=value",
                    hint="escape a comma inside a value as \\," if self.spans else "",
                )
            if not key:
                raise self.make_error("missing key", start, start + 1, expected=f"a key before {self.next_char!r}")
            path.append(key)
            parts.append((start, self.offset))
            while self.next_char == "[":
                bracket_offset = self.offset
                path.append(self.parse_index())
                parts.append((bracket_offset, self.offset))
                if self.next_char not in ("=", "[", "."):
                    message, found = "unexpected text after the list index", self.next_char or "the end"
                    raise self.make_error(message, self.offset, self.offset + 1, found=found, expected="=, [ or .")
            self.offset += 1
            if self.text[self.offset - 1] == "=":
                return tuple(path), parts
        raise self.make_error(f"the key exceeds Helm's limit of {MAX_DOTS} dots", start, self.offset)

    def parse_index(self) -> int:
        """Consume a list index in brackets."""
        start = self.offset + 1
        end = self.text.find("]", start)
        if end < 0:
            raise self.make_error("unclosed list index", self.offset, len(self.text), expected="]")
        digits = self.text[start:end]
        if not _INTEGER.fullmatch(digits):
            message, hint = "a list index must be an integer", "escape a [ inside a key as \\["
            raise self.make_error(message, start, end, found=digits or "nothing", hint=hint)
        number = int(digits) if len(digits) < 10 else MAX_INDEX + 1
        if not 0 <= number <= MAX_INDEX:
            raise self.make_error("list index out of range", start, end, found=digits, expected=f"0 to {MAX_INDEX}")
        self.offset = end + 1
        return number

    def parse_value(self, path: KeyPath) -> Any:
        """Consume the value for a path, up to the next comma."""
        start = self.offset
        if self.kind == "set-literal":
            self.offset = len(self.text)
            return self.text[start:]
        if self.kind == "set-json":
            return None if self.next_char in ("", ",") else self.parse_json()
        if self.next_char == "{":
            return self.parse_list(path)
        word = self.parse_word(",")
        return "" if self.kind == "set-file" and not word and not self.next_char else self.convert_word(word, start)

    def parse_list(self, path: KeyPath) -> list[Any]:
        """Consume a list in braces."""
        bracket_offset = self.offset
        items: list[Any] = []
        while self.next_char != "}":
            self.offset += 1
            start = self.offset
            word = self.parse_word(",}")
            if not self.next_char:
                raise self.make_error("unclosed list", bracket_offset, len(self.text), expected="}")
            item_path = (*path, len(items))
            self.spans[item_path] = self.value_spans[item_path] = self.make_span(start, self.offset)
            items.append(self.convert_word(word, start))
        self.offset += 1
        return items

    def convert_word(self, word: str, start: int) -> Any:
        """Convert the word between `start` and the current offset to a value. For `--set-file`, read that file."""
        if self.kind == "set-string":
            return word
        if self.kind == "set-file":
            try:
                # Helm does not remove a byte order mark, and programs reject certificates and JSON that begin with one
                return files.decode_text(files.read_input(word), word).removeprefix("\ufeff")
            except Rejected as rejected:
                raise Rejected(
                    [replace(rejected.diagnostics[0], spans=(self.make_span(start, self.offset),))]
                ) from None
        folded = word.casefold()
        if folded in _KEYWORDS and len(folded) == len(word):
            return _KEYWORDS[folded]
        if word == "0" or (word[:1] != "0" and _INTEGER.fullmatch(word) and len(word) <= 4000):
            number = int(word)
            return number if -(2**63) <= number < 2**63 else word
        return word

    def parse_json(self) -> Any:
        """Consume a JSON value and the whitespace around it."""
        start = self.find_next_nonspace()
        try:
            value, self.offset = json.JSONDecoder().raw_decode(self.text, start)
        except (ValueError, RecursionError) as error:
            at, found = start, "excessive nesting or an invalid number"
            if isinstance(error, json.JSONDecodeError):
                at, found = error.pos, error.msg
            at = min(at, max(len(self.text) - 1, 0))
            hint = 'put strings in double quotes (key="value"), or use --set-string'
            raise self.make_error("the value is not valid JSON", at, len(self.text), found=found, hint=hint) from None
        self.offset = self.find_next_nonspace()
        try:
            parsed = read_mapping({"value": value}, self.name)
        except Rejected as rejected:
            first = rejected.diagnostics[0]
            raise self.make_error(first.message, start, self.offset, found=first.found) from None
        spans = (self.make_span(start, self.offset),)
        self.warnings += [replace(warning, path=(), spans=spans) for warning in parsed.warnings]
        return parsed.data["value"]

    def find_next_nonspace(self) -> int:
        """Return the offset of the next character that is not JSON whitespace."""
        return len(self.text) - len(self.text[self.offset :].lstrip(" \t\r\n"))
