"""Terraform values, each with the location where it is written."""

import json
import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple, TypeAlias

from chartgen.discovery.terraform.text import UNKNOWN_TEXT, Location, Piece, RedactedTextFile, Text

# larger values are unknown; each character counts as 1, and each item or piece of a string as `_ITEM_SIZE`
MAX_SIZE = 2_000_000
MAX_DEPTH = 40
_ITEM_SIZE = 100

_NUMBER = re.compile(r"-?[0-9]{1,30}(\.[0-9]+)?([eE][-+]?[0-9]{1,2})?")
_WORD = re.compile(r"(?!(?:y|yes|n|no|true|false|on|off|null)$)[a-z][\w./+=-]*", re.IGNORECASE)


@dataclass(frozen=True)
class Opaque:
    """The data of a value that is entirely or partly unknown."""

    reason: str
    # Terraform would fail here too, which `try` and `can` detect
    is_error: bool = False
    # evaluates one attribute on demand, for objects such as `var` and resources
    get_attribute: "Callable[[str, Location], Value] | None" = None
    # for a list that is partly known: its items, where an unknown item stands for any number of items
    items: "tuple[Value, ...]" = ()
    # for a map that is partly known: its entries, where a key may be unknown or occur more than once
    entries: "tuple[Entry, ...]" = ()
    # for one of these items or entries that may be absent: its value if it is present
    possible: "Value | None" = None
    # whether it is a sensitive string that YAML, Helm's --set and Terraform's conversions all keep as a string
    is_word: bool = False


class Entry(NamedTuple):
    """A map entry. The key is a `Value` so that it has a source location."""

    key: "Value"
    value: "Value"


class SetItems(list["Value"]):
    """The items of a Terraform set. In `for` and `for_each`, the key of each item is the item itself."""


Data: TypeAlias = "bool | int | float | Text | list[Value] | dict[str, Entry] | Opaque | None"


class NotKnownError(Exception):
    """Raised when an expression cannot be evaluated from the repository alone."""

    def __init__(self, reason: str, *, is_error: bool = False) -> None:
        super().__init__(reason)
        self.opaque = Opaque(reason, is_error)


@dataclass(eq=False)
class Value:
    """A Terraform value with its source location. Each `as_` method converts it or raises `NotKnownError`."""

    data: Data
    location: Location
    size: int = field(init=False)
    depth: int = field(init=False)

    def __post_init__(self) -> None:
        children = self.children
        self.size = _ITEM_SIZE + sum(child.size for child in children)
        self.depth = 1 + max((child.depth for child in children), default=0)
        if isinstance(self.data, Text):
            self.size += self.data.offsets[-1] + _ITEM_SIZE * len(self.data.pieces)
        if self.size > MAX_SIZE or self.depth > MAX_DEPTH:
            self.data, self.size, self.depth = Opaque("the value is too large to evaluate"), _ITEM_SIZE, 1

    @property
    def children(self) -> "list[Value]":
        if isinstance(self.data, dict):
            return [entry.value for entry in self.data.values()]
        if isinstance(self.data, Opaque):
            possible = [self.data.possible] if self.data.possible else []
            return [*self.data.items, *(entry.value for entry in self.data.entries), *possible]
        return self.data if isinstance(self.data, list) else []

    @property
    def reason(self) -> str:
        """Why the value is unknown, or "" if it is known. A known collection can have unknown items."""
        return self.data.reason if isinstance(self.data, Opaque | Text) else ""

    @property
    def is_error(self) -> bool:
        return isinstance(self.data, Opaque) and self.data.is_error

    def make_error(self, expected: str) -> NotKnownError:
        """Return the exception for a value that is unknown or has the wrong type."""
        if self.reason:
            return NotKnownError(self.reason, is_error=self.is_error)
        return NotKnownError(f"Terraform expects {expected} here", is_error=True)

    def as_text(self) -> Text:
        """Convert the value to a string that may have unknown pieces."""
        if isinstance(self.data, Text):
            return self.data
        if isinstance(self.data, Opaque) and not self.is_error:
            return Text((Piece(UNKNOWN_TEXT, self.location, self.reason, is_word=self.data.is_word),))
        if isinstance(self.data, bool | int | float):
            return Text.from_string(json.dumps(self.data), self.location)
        raise self.make_error("a string")

    def as_string(self) -> str:
        if self.reason:
            raise self.make_error("a string")
        return self.as_text().string

    def as_bool(self) -> bool:
        if self.as_string() not in ("true", "false"):
            raise self.make_error("a boolean")
        return self.as_string() == "true"

    def as_number(self) -> int | float:
        if not _NUMBER.fullmatch(digits := self.as_string()):
            raise self.make_error("a number")
        return int(digits) if digits.lstrip("-").isdigit() else normalize_number(float(digits))

    def as_list(self) -> "list[Value]":
        if not isinstance(self.data, list):
            raise self.make_error("a list")
        return self.data

    def as_map(self) -> dict[str, Entry]:
        if not isinstance(self.data, dict):
            raise self.make_error("a map")
        return self.data

    def as_entries(self) -> list[Entry]:
        """Return the keys and items of a collection, in the order in which Terraform iterates."""
        if isinstance(self.data, dict):
            return [self.data[key] for key in sorted(self.data)]
        if isinstance(self.data, SetItems):
            return [Entry(item, item) for item in self.data]
        return [Entry(Value(index, item.location), item) for index, item in enumerate(self.as_list())]

    def as_partial_list(self) -> "list[Value]":
        """Return the items of a list, where an unknown item stands for any number of items."""
        if isinstance(self.data, Opaque):
            return list(self.data.items) or [self]
        return self.as_list()

    def as_plain(self) -> object:
        """Convert a fully known value to Python data, for comparisons. Booleans never equal numbers."""
        if self.reason:
            raise self.make_error("a value")
        if isinstance(self.data, dict):
            return {key: entry.value.as_plain() for key, entry in self.data.items()}
        if isinstance(self.data, list):
            return [item.as_plain() for item in self.data]
        if isinstance(self.data, bool):
            return (self.data,)
        return self.data.string if isinstance(self.data, Text) else self.data

    def map_children(self, convert: "Callable[[Value], Value]") -> "Value":
        """Return a list or map with each item converted."""
        if isinstance(self.data, dict):
            entries = {name: Entry(key, convert(item)) for name, (key, item) in self.data.items()}
            return Value(entries, self.location)
        return Value([convert(item) for item in self.as_list()], self.location)


def normalize_number(number: int | float) -> int | float:
    """Convert an integral float to an integer. Raise `NotKnownError` if the number is too large."""
    if abs(number) >= 1e30:
        raise NotKnownError("the number is too large to evaluate")
    return int(number) if number == int(number) else number


def make_string(text: str, location: Location) -> Value:
    return Value(Text.from_string(text, location), location)


def make_unknown(reason: str, location: Location) -> Value:
    return Value(Opaque(reason), location)


def make_object(attributes: dict[str, Value], location: Location) -> Value:
    return Value({name: Entry(make_string(name, location), item) for name, item in attributes.items()}, location)


def make_set(items: Iterable[Value], location: Location) -> Value:
    """Return a set of fully known values, without duplicates and in Terraform's order."""
    unique = {repr(item.as_plain()): item for item in items}.values()
    if all(isinstance(item.data, int | float) and not isinstance(item.data, bool) for item in unique):
        return Value(SetItems(sorted(unique, key=Value.as_number)), location)
    if all(isinstance(item.data, Text) for item in unique):
        return Value(SetItems(sorted(unique, key=Value.as_string)), location)
    return Value(SetItems(unique), location)


def find_whole_file(value: Value) -> RedactedTextFile | None:
    """Return the document if a value is the complete, unchanged text of a file; otherwise return None."""
    document = value.location.document
    return (
        document if value.data == Text.from_string(document.text, Location(document, 0, len(document.text))) else None
    )


def redact_value(value: Value) -> Value:
    """Replace each scalar of a sensitive value with an unknown value, and redact its source text."""
    if isinstance(value.data, list | dict):
        return value.map_children(redact_value)
    if value.data is None:
        return value
    for child in value.children:
        redact_value(child)
    pieces = value.data.pieces if isinstance(value.data, Text) else ()
    # an unknown value is usually a reference, but may be a call with a secret as its argument
    if not isinstance(value.data, Opaque) or '"' in value.location.text:
        for document, start, end in (value.location, *(piece.location for piece in pieces)):
            document.secrets.add((start, end))
    if isinstance(value.data, Opaque) and value.data.is_word:
        return value
    return make_sensitive("" if value.reason else value.as_string(), value.location)


def make_sensitive(text: str, location: Location) -> Value:
    """Return the unknown value that replaces a sensitive scalar with this text."""
    return Value(Opaque("the value is sensitive", is_word=bool(_WORD.fullmatch(text))), location)
