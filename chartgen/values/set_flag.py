"""Reads flags of the `--set` family: the assignments that Helm makes, with their places in the text.

Text that Helm ignores without a warning (`=1`, `a[0`, `a[0]`, anything between a `}` and the next comma) is refused.
"""

import itertools
import json
import re
from collections.abc import Mapping
from typing import Any, Literal, TypeAlias

from chartgen.findings import Finding, Path, Rejected, Span, dotted, shortened
from chartgen.secrets.findings import redact_findings
from chartgen.secrets.redact import redact_text
from chartgen.values import files, tree
from chartgen.values.findings import MAX_DEPTH, too_deep
from chartgen.values.source import Edit, Source, from_mapping, read_text

Kind: TypeAlias = Literal["set", "set-string", "set-json", "set-file", "set-literal"]

# Helm's own limits.
MAX_INDEX = 65536
MAX_DOTS = 30

_INTEGER = re.compile(r"[-+]?[0-9]+", re.ASCII)
_WORDS = {"true": True, "false": False, "null": None}


class Blocked(ValueError):
    """An assignment that does not fit the values before it. `step` is the part of the path where it fails."""

    def __init__(self, step: int, found: Any, expected: str) -> None:
        super().__init__(f"{type(found).__name__} instead of {expected}")
        self.step, self.found, self.expected = step, found, expected


def parse(kind: Kind, text: str, onto: Mapping[str, Any]) -> Source:
    """Reads one flag as a source. `onto` are the values before it, which stay unchanged.

    Raises `Rejected` (`bad-set-syntax`, or the codes of reading a file for `--set-file`) with the place in the flag.
    """
    # a byte order mark gets into a flag with the content of a file: key=$(cat FILE)
    text = text.replace("\ufeff", "")
    try:
        return _Flag(kind, text).source(onto)
    except Rejected as rejected:
        raise Rejected(redact_findings(rejected.diagnostics, [text], [onto])) from None


def assign(data: dict[str, Any], edit: Edit) -> None:
    """Assigns a value in `data` as Helm does: creates missing maps and lists, and fills lists with nulls.

    Raises `Blocked` if another value is in the way.
    """
    path, value = edit
    here: Any = data
    for step, part in enumerate(path):
        last = step == len(path) - 1
        if isinstance(part, int):
            here.extend([None] * (part + 1 - len(here)))
        if last:
            here[part] = value
            return
        wants_list = isinstance(path[step + 1], int)
        missing = here[part] is None if isinstance(part, int) else part not in here
        following = None if missing else here[part]
        if missing:
            following = [] if wants_list else {}
        elif wants_list and not isinstance(following, list):
            raise Blocked(step, following, "a list")
        elif not wants_list and not isinstance(following, dict):
            if not isinstance(part, int):
                raise Blocked(step, following, "a map")
            following = {}  # a map replaces an item of a list
        here[part] = following
        here = following


class _Flag:
    """Reads the text of a flag from left to right."""

    def __init__(self, kind: Kind, text: str) -> None:
        self.kind, self.text, self.name = kind, text, f"--{kind} {shortened(redact_text(text), 120)}"
        self.at = 0
        self.spans: dict[Path, Span] = {}
        self.value_spans: dict[Path, Span] = {}
        self.warnings: list[Finding] = []

    def span(self, start: int, end: int) -> Span:
        before = self.text[:start]
        begin = before.rfind("\n") + 1
        line = self.text[begin:].partition("\n")[0]
        column = start - begin + 1
        end_column = max(min(end - begin, len(line)) + 1, column + 1)
        return Span(self.name, before.count("\n") + 1, column, end_column, line)

    def refuse(self, message: str, start: int, end: int, **details: Any) -> Rejected:
        return Rejected([Finding("bad-set-syntax", message, spans=(self.span(start, end),), **details)])

    @property
    def next(self) -> str:
        """The next character, or "" at the end."""
        return self.text[self.at : self.at + 1]

    def source(self, onto: Mapping[str, Any]) -> Source:
        if bad := re.search("[\0\ud800-\udfff]", self.text):
            message = "the flag contains a character that is not text"
            raise self.refuse(message, *bad.span(), found=ascii(bad[0]))
        if self.kind == "set-json" and self.text.lstrip().startswith("{"):
            return self.whole_object()
        data: dict[str, Any] = {}
        edits: list[Edit] = []
        result = tree.copied(onto)
        while self.at < len(self.text):
            start = self.at
            path, parts = self.path()
            if len(path) > MAX_DEPTH:
                raise Rejected([too_deep(self.span(*parts[MAX_DEPTH]))])
            begin = self.at
            value = self.value(path)
            end = self.at
            if self.next not in ("", ","):
                message, expected = "something else follows the value", "a comma, or the end"
                raise self.refuse(message, end, len(self.text), found=self.next, expected=expected)
            self.at += 1
            for length, part in enumerate(parts, 1):
                self.spans[path[:length]] = self.span(*part)
            self.value_spans[path] = self.span(begin, end)
            if value == "" and begin == len(self.text):
                self.warn_of_loss(path, result, start)
            try:
                assign(result, (path, tree.copied(value)))
            except Blocked as error:
                blocked = dotted(path[: error.step + 1])
                raise self.refuse(
                    f"{blocked} is not {error.expected}, so {dotted(path)} cannot be set in it",
                    start,
                    parts[-1][1],
                    path=path,
                    found=shortened(json.dumps(error.found, ensure_ascii=False), 60),
                    expected=error.expected,
                    hint=f"set {blocked} as a whole instead, for example with --set-json",
                ) from None
            assign(data, (path, tree.copied(value)))
            edits.append((path, value))
        return Source(self.name, data, self.spans, self.value_spans, tuple(edits), tuple(self.warnings))

    def warn_of_loss(self, path: Path, onto: Mapping[str, Any], start: int) -> None:
        """Warns of an empty value at the end of a flag that Helm drops: one in a map that is a new item of a list."""
        if self.kind != "set-literal" and any(
            isinstance(part, int) and isinstance(following, str) and tree.at(onto, path[: step + 1]) is None
            for step, (part, following) in enumerate(itertools.pairwise(path))
        ):
            message = f"Helm drops {dotted(path)}, an empty value at the end of a flag"
            spans = (self.span(start, len(self.text)),)
            self.warnings.append(Finding("lost-by-helm", message, path=path, spans=spans))

    def whole_object(self) -> Source:
        """`--set-json '{…}'`: a map, which is merged and not assigned."""
        data = self.json()
        if self.text[self.at :].strip():
            raise self.refuse("text follows the JSON object", self.at, len(self.text))
        try:
            placed = read_text(self.text, self.name)
        except Rejected:
            # JSON that is not YAML: the data is valid, but has no places
            return Source(self.name, data, warnings=tuple(self.warnings))
        return Source(self.name, data, placed.spans, placed.value_spans, warnings=placed.warnings)

    def word(self, stops: str) -> str:
        """The text up to one of `stops`, or to the end, without escapes."""
        out = []
        while self.next and self.next not in stops:
            if self.next == "\\" and self.kind != "set-literal":
                self.at += 1
            out.append(self.next)
            self.at += 1
        return "".join(out)

    def path(self) -> tuple[Path, list[tuple[int, int]]]:
        path: list[str | int] = []
        parts: list[tuple[int, int]] = []
        for _ in range(MAX_DOTS + 1):
            start = self.at
            key = self.word("=[." if self.kind == "set-literal" else "=[,.")
            if self.next in ("", ","):
                written = self.text[start : self.at]
                raise self.refuse(
                    f"{written!r} has no value" if written else "a setting is missing before the comma",
                    start,
                    max(self.at, start + 1),
                    expected="key=value",
                    hint="a comma inside a value is written \\," if self.spans else "",
                )
            if not key:
                raise self.refuse("a key is missing", start, start + 1, expected=f"a name before {self.next!r}")
            path.append(key)
            parts.append((start, self.at))
            while self.next == "[":
                opened = self.at
                path.append(self.index())
                parts.append((opened, self.at))
                if self.next not in ("=", "[", "."):
                    message, found = "something else follows the index of a list", self.next or "the end"
                    raise self.refuse(message, self.at, self.at + 1, found=found, expected="=, [ or .")
            self.at += 1
            if self.text[self.at - 1] == "=":
                return tuple(path), parts
        raise self.refuse(f"the path has more than {MAX_DOTS} dots, which Helm refuses", start, self.at)

    def index(self) -> int:
        start = self.at + 1
        end = self.text.find("]", start)
        if end < 0:
            raise self.refuse("the index of a list is not closed", self.at, len(self.text), expected="]")
        digits = self.text[start:end]
        if not _INTEGER.fullmatch(digits):
            message, hint = "the index of a list is a whole number", "to use [ in a name, write \\["
            raise self.refuse(message, start, end, found=digits or "nothing", hint=hint)
        number = int(digits) if len(digits) < 10 else MAX_INDEX + 1
        if not 0 <= number <= MAX_INDEX:
            raise self.refuse("there can be no such index", start, end, found=digits, expected=f"0 to {MAX_INDEX}")
        self.at = end + 1
        return number

    def value(self, path: Path) -> Any:
        """Reads the value for a path, up to the comma after it."""
        start = self.at
        if self.kind == "set-literal":
            self.at = len(self.text)
            return self.text[start:]
        if self.kind == "set-json":
            return None if self.next in ("", ",") else self.json()
        if self.next == "{":
            return self.items(path)
        word = self.word(",")
        return "" if self.kind == "set-file" and not word and not self.next else self.typed(word, start)

    def items(self, path: Path) -> list[Any]:
        opened = self.at
        out: list[Any] = []
        while self.next != "}":
            self.at += 1
            start = self.at
            word = self.word(",}")
            if not self.next:
                raise self.refuse("the list is not closed", opened, len(self.text), expected="}")
            place = (*path, len(out))
            self.spans[place] = self.value_spans[place] = self.span(start, self.at)
            out.append(self.typed(word, start))
        self.at += 1
        return out

    def typed(self, word: str, start: int) -> Any:
        """The value of a word that begins at `start` and ends here."""
        if self.kind == "set-string":
            return word
        if self.kind == "set-file":
            try:
                # Helm does not remove a byte order mark, and programs refuse certificates and JSON that begin with one
                return files.decoded(files.read(word), word).removeprefix("\ufeff")
            except Rejected as rejected:
                raise Rejected([rejected.diagnostics[0]._replace(spans=(self.span(start, self.at),))]) from None
        folded = word.casefold()
        if folded in _WORDS and len(folded) == len(word):
            return _WORDS[folded]
        if word == "0" or (word[:1] != "0" and _INTEGER.fullmatch(word) and len(word) <= 4000):
            number = int(word)
            return number if -(2**63) <= number < 2**63 else word
        return word

    def json(self) -> Any:
        start = self.after_space()
        try:
            value, self.at = json.JSONDecoder().raw_decode(self.text, start)
        except (ValueError, RecursionError) as error:
            at, found = start, "nested too deep, or no number of JSON"
            if isinstance(error, json.JSONDecodeError):
                at, found = error.pos, error.msg
            at = min(at, max(len(self.text) - 1, 0))
            hint = 'text needs double quotes: key="text"; or use --set-string'
            raise self.refuse("the value is not JSON", at, len(self.text), found=found, hint=hint) from None
        self.at = self.after_space()
        try:
            read = from_mapping({"value": value}, self.name)
        except Rejected as rejected:
            first = rejected.diagnostics[0]
            raise self.refuse(first.message, start, self.at, found=first.found) from None
        spans = (self.span(start, self.at),)
        self.warnings += [warning._replace(path=(), spans=spans) for warning in read.warnings]
        return read.data["value"]

    def after_space(self) -> int:
        """The offset of the next character that is no white space of JSON."""
        return len(self.text) - len(self.text[self.at :].lstrip(" \t\r\n"))
