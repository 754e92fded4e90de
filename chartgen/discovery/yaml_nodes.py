"""A cursor into YAML documents that tolerates missing keys and wrong types, and keeps locations through patches."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from chartgen.discovery.deployment import Layer
from chartgen.discovery.documents import AssembledDocument
from chartgen.discovery.layers import LocatedValue, build_data_layer, extract_layer, parse_text_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.segments import Segment, TextFile
from chartgen.findings import KeyPath, Span
from chartgen.values import tree

# no list has this index, and no map has this key
_MISSING_KEY = -1


class _Scalar(NamedTuple):
    """A scalar that a substitution produced."""

    value: Any
    segments: tuple[Segment, ...]


@dataclass(frozen=True)
class YamlCursor:
    """A cursor to one value in a YAML document, which may have been patched."""

    document: AssembledDocument
    path: KeyPath = ()
    # the value after a patch or substitution; None if the document's value is unchanged
    replacement: "dict[str, YamlCursor] | list[YamlCursor] | _Scalar | None" = None
    # where the key is written, if that is not beside the value
    key_span: Span | None = None

    def get(self, *keys: str) -> "YamlCursor":
        """Return the node at nested keys. If a key is missing, the node's value is None."""
        node = self
        for key in keys:
            if node.replacement is None:
                node = YamlCursor(node.document, (*node.path, key))
            else:
                node = node.entries.get(key) or YamlCursor(node.document, (*node.path, _MISSING_KEY))
        return node

    @property
    def value(self) -> Any:
        """The node's value. Use `entries` or `items` to read the contents of a map or list."""
        if isinstance(self.replacement, _Scalar):
            return self.replacement.value
        return tree.get_value(self.document.data, self.path) if self.replacement is None else self.replacement

    @property
    def is_set(self) -> bool:
        return self.value is not None

    @property
    def entries(self) -> dict[str, "YamlCursor"]:
        """The entries of a map; empty for any other value."""
        if isinstance(self.replacement, dict):
            return self.replacement
        keys = self.value if isinstance(self.value, Mapping) else ()
        return {key: YamlCursor(self.document, (*self.path, key)) for key in keys}

    @property
    def items(self) -> list["YamlCursor"]:
        """The items of a list; empty for any other value."""
        if isinstance(self.replacement, list):
            return self.replacement
        count = len(self.value) if isinstance(self.value, list) else 0
        return [YamlCursor(self.document, (*self.path, index)) for index in range(count)]

    @property
    def unknown(self) -> Segment | None:
        """The scalar's first segment that cannot be evaluated, or None."""
        if isinstance(self.replacement, _Scalar):
            return next((segment for segment in self.replacement.segments if segment.text is None), None)
        return self.document.text.find_unknown(self.value)

    @property
    def text(self) -> str | None:
        """The scalar as a string, or None if it is null, unknown, a map or a list."""
        value = self.value
        if value is None or isinstance(value, (Mapping, list)) or self.unknown:
            return None
        if isinstance(value, bool):
            return str(value).lower()
        # version 1.10 is not 1.1
        written = self.value_span.text[self.value_span.column - 1 : self.value_span.end_column - 1]
        return written if re.fullmatch(r"\d+\.\d+", written) and float(written) == value else str(value)

    @property
    def segments(self) -> list[Segment]:
        """The scalar's text as segments with source locations."""
        if isinstance(self.replacement, _Scalar):
            return list(self.replacement.segments)
        if isinstance(self.value, str) and self.path in self.document.value_spans:
            return self.document.get_segments(self.path)
        return [self.segment]

    @property
    def segment(self) -> Segment:
        """The scalar's text as one segment, or its first unknown segment if it has any."""
        return self.unknown or Segment(self.text or "", self.value_span)

    @property
    def span(self) -> Span:
        """The location of the key, or of its nearest ancestor if it is missing."""
        return self.key_span or self.document.get_span(self.path)

    @property
    def value_span(self) -> Span:
        if isinstance(self.replacement, _Scalar) and len(self.replacement.segments) == 1:
            return self.replacement.segments[0].span
        return self.document.value_spans.get(self.path) or self.span

    def with_children(self, children: "dict[str, YamlCursor] | list[YamlCursor]") -> "YamlCursor":
        return replace(self, replacement=children)

    def with_scalar(self, segments: list[Segment], value: Any = None) -> "YamlCursor":
        """Return a copy of the node that holds `value`, or the joined text of `segments` if `value` is None."""
        text = "".join(segment.text or "" for segment in segments)
        return replace(self, replacement=_Scalar(text if value is None else value, tuple(segments)))

    def rewrite_strings(self, marker: str, rewrite: Callable[["YamlCursor"], "YamlCursor"]) -> "YamlCursor":
        """Return the node with `rewrite` applied to each string in it that contains `marker`."""
        if isinstance(self.value, str):
            return rewrite(self) if marker in self.value else self
        entries = {key: entry.rewrite_strings(marker, rewrite) for key, entry in self.entries.items()}
        items = [item.rewrite_strings(marker, rewrite) for item in self.items]
        return self if (entries, items) == (self.entries, self.items) else self.with_children(entries or items)

    def walk(self) -> Iterator["YamlCursor"]:
        """Yield the node and its descendants."""
        yield self
        for child in (*self.entries.values(), *self.items):
            yield from child.walk()


def read_node(repository: Repository, name: str) -> YamlCursor:
    """Return the root node of a single-document YAML file. Its value is None if the file is missing or invalid."""
    return YamlCursor(AssembledDocument(name, read_segments(repository, name)))


def read_segments(repository: Repository, name: str) -> list[Segment]:
    """Return the lines of a file, or no segments if it cannot be read."""
    return TextFile(name, repository.read_text(name) or "").make_segments()


def get_first_nonempty_node(*nodes: YamlCursor) -> YamlCursor:
    """Return the first node that is neither null nor an empty string, or else the last node."""
    return next((node for node in nodes if node.value not in (None, "")), nodes[-1])


def build_node_layers(node: YamlCursor) -> list[Layer]:
    """Convert a map of values or a YAML string to layers. A patched map yields one layer per source file."""
    if isinstance(node.value, str):
        return [parse_text_layer(node.document.name, node.segments)]
    if node.replacement is None:
        return [extract_layer(node.document, node.path)] if node.is_set else []
    names = dict.fromkeys(descendant.document.name for descendant in node.walk())
    return [build_data_layer(name, _to_located_value(node, name)) for name in names]


def _to_located_value(node: YamlCursor, name: str | None) -> LocatedValue:
    """Convert a node to a `LocatedValue`, keeping only the entries written in file `name` unless it is None."""
    if node.unknown:
        return LocatedValue(None, node.unknown.span, node.span, node.unknown.reason)
    value = node.value
    if isinstance(value, Mapping):
        value = {
            key: _to_located_value(entry, name)
            for key, entry in node.entries.items()
            if _has_values_from_file(entry, name)
        }
    elif isinstance(value, list):
        value = [_to_located_value(item, None) for item in node.items]
    reasons = (block.reason for block in node.document.unknown_blocks if block.path == node.path)
    return LocatedValue(value, node.value_span, node.span, next(reasons, ""))


def _has_values_from_file(node: YamlCursor, name: str | None) -> bool:
    if name is not None and node.entries:
        return any(_has_values_from_file(entry, name) for entry in node.entries.values())
    return name in (None, node.document.name)
