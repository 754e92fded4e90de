"""Parse YAML as Helm does, recording the location of each key and value.

The reader builds data from the events of PyYAML's parser (libyaml), and reports findings where Helm would reject the
text or read it differently than it looks.
"""

import math
import re
from collections.abc import Callable, Collection
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any, NamedTuple

import yaml
from yaml.error import MarkedYAMLError, YAMLError

from chartgen.findings import MAX_FINDINGS, Finding, KeyPath, Rejected, Span, format_path, limit_findings
from chartgen.values import helm_scalar, tree, yaml_errors
from chartgen.values.findings import (
    MAX_DEPTH,
    reject,
    reject_invalid_characters,
    report_lost_precision,
    report_too_deep,
)
from chartgen.values.placeholders import PLACEHOLDER_START
from chartgen.values.yaml_text import FORBIDDEN_CHARACTER, YamlLoader, YamlText

MAX_NODES = 200_000
MAX_ALIASED_NODES = 100_000

# returns the value of a scalar that contains a placeholder, from its text and its style (`"`, `'`, `|`, `>` or none)
PlaceholderReader = Callable[[str, str | None], str]

_TAG_PREFIX = "tag:yaml.org,2002:"
_SCALAR_TAGS = ("str", "int", "float", "bool", "null", "binary")
_TAG_HINT = "remove the tag, or first run the tool that handles it"


@dataclass(slots=True, eq=False, repr=False)
class _OpenCollection:
    """A map or list that is still being parsed."""

    data: Any
    path: KeyPath
    anchor: str | None
    is_flow: bool
    # the node count so far, including the collection itself, and the nesting depth
    nodes: int = 1
    depth: int = 1
    # maps only: the key awaiting its value, and whether it is the merge key `<<`
    key: str | None = None
    is_merge_key: bool = False
    # maps only: the location of each key, and the index of the finding for each duplicate key
    keys: dict[str, Span] = field(default_factory=dict)
    duplicates: dict[str, int] = field(default_factory=dict)


class _AnchoredValue(NamedTuple):
    """The value that a YAML anchor refers to."""

    value: Any
    # None if the anchor is on a key
    path: KeyPath | None
    # the number of nodes in the value
    nodes: int = 1
    # the nesting depth of the value
    depth: int = 0


class YamlReader:
    """A non-recursive reader for one YAML text, with depth and size limits against resource exhaustion.

    After `parse_document`, `spans` locates keys and list items, and `value_spans` locates values.
    """

    def __init__(
        self,
        text: YamlText,
        read_placeholder: PlaceholderReader | None = None,
        max_nodes: int = MAX_NODES,
        ignored_codes: Collection[str] = (),
    ) -> None:
        self.text, self.read_placeholder, self.max_nodes = text, read_placeholder, max_nodes
        self.ignored_codes = ignored_codes
        self.spans: dict[KeyPath, Span] = {}
        self.value_spans: dict[KeyPath, Span] = {}
        self.findings: list[Finding] = []
        self._root: Any = None
        # the stack of open collections, innermost last
        self._open_collections: list[_OpenCollection] = []
        self._anchors: dict[str, _AnchoredValue | _OpenCollection] = {}
        self.node_count = self._aliased_count = 0

    def parse_document(self) -> Any:
        """Parse the text and return its data. Append to `findings`, and raise `Rejected` on a fatal error."""
        text = self.text
        if "\ufeff" in text.text:
            spans = (text.locate_pattern("\ufeff"),)
            reject("byte-order-mark", "unexpected byte order mark inside the file", text.name, spans=spans)
        try:
            self._read_events(YamlLoader(text.text).get_event)
        except MarkedYAMLError as error:
            raise Rejected(yaml_errors.diagnose_syntax_error(text, error)) from None
        except (YAMLError, ValueError) as error:
            message = f"invalid YAML: {str(error).splitlines()[0]}"
            span = text.locate_pattern(FORBIDDEN_CHARACTER)
            reject("yaml-syntax", message, text.name, spans=(span,))
        return self._root

    def _read_events(self, next_event: Callable[[], Any]) -> None:
        """Process parser events until the input ends, reporting a second nonempty document as an error."""
        documents = 0
        while not isinstance(event := next_event(), yaml.StreamEndEvent):
            if isinstance(event, yaml.ScalarEvent):
                self._read_scalar(event)
            elif isinstance(event, (yaml.MappingStartEvent, yaml.SequenceStartEvent)):
                self._begin_collection(event, is_map=isinstance(event, yaml.MappingStartEvent))
            elif isinstance(event, (yaml.MappingEndEvent, yaml.SequenceEndEvent)):
                self._end_collection()
            elif isinstance(event, yaml.AliasEvent):
                self._read_alias(event)
            elif isinstance(event, yaml.DocumentStartEvent):
                if event.version and event.version != (1, 1):
                    found = "%YAML " + ".".join(map(str, event.version))
                    self._report_error("yaml-version", "Helm only supports YAML 1.1", event, found=found)
                documents += 1
                if documents > 1 and not _is_empty_scalar(next_event()):
                    hint = "split the file: some Helm versions read only the first document, and others merge them all"
                    if re.search(r"(?m)^kind:", self.text.text):
                        hint = "pass manifests to `chartgen diff`, or list them under `objects` in a patches file"
                    self._report_error(
                        "several-documents", "a values file must contain only one YAML document", event, hint=hint
                    )
                    return

    # Collections

    def _begin_collection(self, event: Any, *, is_map: bool) -> None:
        """Start a map or list. Raise `Rejected` if the collection is used as a key."""
        self._reject_if_too_deep(1, event)
        if self._is_expecting_key():
            span = self.text.make_span(event.start_mark)
            if findings := yaml_errors.detect_unrendered_template(self.text):
                raise Rejected(findings)
            message, hint = (
                "a key must be a string, number or boolean",
                yaml_errors.QUOTE_BRACES_HINT if "{{" in span.text else "",
            )
            reject("bad-key", message, self.text.name, spans=(span,), found="a map or list", hint=hint)
        allowed = ("map", "set") if is_map else ("seq", "omap", "pairs")
        span = self.text.make_span(event.start_mark)
        if event.tag and event.tag != "!" and event.tag not in [_TAG_PREFIX + name for name in allowed]:
            self._add_error(Finding("bad-tag", "Helm will ignore this YAML tag", spans=(span,), hint=_TAG_HINT))
        path = self._start_value(event)
        self.value_spans[path] = span
        collection = _OpenCollection({} if is_map else [], path, event.anchor, bool(event.flow_style))
        if event.anchor:
            self._anchors[event.anchor] = collection
        self._open_collections.append(collection)

    def _end_collection(self) -> None:
        """Finish the innermost map or list, record its anchor and add the collection to its parent."""
        collection = self._open_collections.pop()
        # a nested value may have redefined the anchor, and then takes precedence
        if collection.anchor and self._anchors[collection.anchor] is collection:
            self._anchors[collection.anchor] = _AnchoredValue(
                collection.data, collection.path, collection.nodes, collection.depth
            )
        self._add_value(collection.data, collection.nodes, collection.depth)

    def _is_expecting_key(self) -> bool:
        return (
            bool(self._open_collections)
            and isinstance(self._open_collections[-1].data, dict)
            and self._open_collections[-1].key is None
        )

    def _start_value(self, event: Any) -> KeyPath:
        """Return the path of the value that the event starts, recording its location if it is a list item."""
        if not self._open_collections:
            return ()
        parent = self._open_collections[-1]
        if parent.key is not None:
            return (*parent.path, parent.key)
        path = (*parent.path, len(parent.data))
        self.spans[path] = self._get_event_span(event)
        return path

    def _add_value(self, value: Any, nodes: int = 1, depth: int = 0) -> None:
        """Add a complete value to its parent collection."""
        if not self._open_collections:
            self._root = value
            return
        parent = self._open_collections[-1]
        parent.nodes += nodes
        parent.depth = max(parent.depth, depth + 1)
        if parent.key is None:
            parent.data.append(value)
            return
        if parent.is_merge_key:
            self._apply_merge_key(parent, value)
        else:
            self._refine_duplicate_hint(parent, parent.key, value)
            parent.data[parent.key] = value
        parent.key, parent.is_merge_key = None, False

    # Keys

    def _read_key(self, event: Any) -> None:
        """Read a scalar as a map key, reporting keys that Helm rejects or converts."""
        if self.read_placeholder is not None and PLACEHOLDER_START in event.value:
            self._add_key(event.value, event)
            return
        value = self._parse_scalar(event)
        if event.value == "<<" and not event.style and event.tag in (None, "", _TAG_PREFIX + "merge"):
            self._open_collections[-1].key, self._open_collections[-1].is_merge_key = "<<", True
            return
        key = helm_scalar.convert_key_to_string(event.value, value)
        if key is None:
            message, found = "Helm will reject or alter this key", "null" if value is None else "a number"
            self._report_error("bad-key", message, event, found=found, hint="quote it")
            key = event.value
        elif isinstance(value, bool) and event.value.lower() not in ("true", "false"):
            message = f"Helm will read the key {event.value} as {key}"
            self._report_warning("key-read-as-boolean", message, (self._get_event_span(event),))
        if event.anchor:
            self._anchors[event.anchor] = _AnchoredValue(value, None)
        self._add_key(key, event)

    def _add_key(self, key: str, event: Any) -> None:
        """Record a key and its location in the innermost map, reporting a duplicate key."""
        parent = self._open_collections[-1]
        path = (*parent.path, key)
        span = self._get_event_span(event)
        if key in parent.keys and "duplicate-key" not in self.ignored_codes:
            parent.duplicates[key] = len(self.findings)
            message, hint = f"duplicate key {format_path(path)}", "remove one; Helm will silently use the last value"
            spans = (span, parent.keys[key])
            self.findings.append(Finding("duplicate-key", message, path=path, spans=spans, hint=hint))
        self.spans[path] = parent.keys[key] = span
        parent.key = key

    def _refine_duplicate_hint(self, parent: _OpenCollection, key: str, value: Any) -> None:
        """If either occurrence of a duplicate key has an empty value, change the hint to suggest removing that one."""
        index = parent.duplicates.pop(key, None)
        if index is None:
            return
        if value in (None, {}):
            hint = "remove the second key: it is empty, so Helm will discard all values of the first"
        elif parent.data.get(key) in (None, {}):
            hint = "remove the first key: it is empty"
        else:
            return
        self.findings[index] = replace(self.findings[index], hint=hint)

    # Aliases and merges

    def _read_alias(self, event: Any) -> None:
        """Resolve an alias such as `*name`, and add the anchored value as a key or value."""
        anchored = self._anchors.get(event.anchor)
        if not isinstance(anchored, _AnchoredValue):
            reason = "refers to a value that contains it" if anchored else "has no preceding anchor"
            self._report_error("unknown-anchor", f"the alias *{event.anchor} {reason}", event)
            anchored = _AnchoredValue(None, None)
        if self._is_expecting_key():
            if not isinstance(anchored.value, str):
                self._report_error("bad-key", "an alias used as a key must refer to a string", event)
            self._add_key(str(anchored.value), event)
            return
        if self._open_collections and self._open_collections[-1].is_merge_key and not isinstance(anchored.value, dict):
            self._report_error(
                "bad-merge", f"<< requires a map or a list of maps, but *{event.anchor} is neither", event
            )
            anchored = _AnchoredValue({}, None)
        self._reject_if_too_deep(anchored.depth, event)
        self._count_nodes(event, anchored.nodes, aliased=True)
        path = self._start_value(event)
        self.value_spans[path] = self._get_event_span(event)
        if anchored.path is not None:
            self._copy_spans(anchored.value, anchored.path, path)
        self._add_value(anchored.value, anchored.nodes, anchored.depth)

    def _apply_merge_key(self, parent: _OpenCollection, merged: Any) -> None:
        """Apply the merge key `<<` as Helm does.

        Merged entries override the keys above the `<<`. In a list of maps to merge, the first map with a key wins.
        """
        origin = (*parent.path, "<<")
        in_list = isinstance(merged, list)
        entries: dict[str, tuple[Any, KeyPath]] = {}
        for index, merged_map in enumerate(merged if in_list else [merged]):
            map_path = (*origin, index) if in_list else origin
            if isinstance(merged_map, dict):
                entries = {**{key: (item, map_path) for key, item in merged_map.items()}, **entries}
                continue
            spans = (self.value_spans[map_path],)
            self.findings.append(Finding("bad-merge", "<< requires a map or a list of maps", spans=spans))
        for key, (item, map_path) in entries.items():
            if key in parent.keys and parent.data[key] != item:
                self._report_warning(
                    "merge-after-key",
                    f"{format_path((*parent.path, key))} is overridden by the << below it",
                    (parent.keys[key], self.value_spans[origin]),
                )
            parent.data[key] = item
            self._copy_spans({key: item}, map_path, parent.path)

    def _copy_spans(self, value: Any, origin: KeyPath, target: KeyPath) -> None:
        """Copy the locations of everything nested in `value` from the path `origin` to the path `target`."""
        for path, _ in islice(tree.walk_tree(value), 1, None):
            for spans in (self.spans, self.value_spans):
                if (*origin, *path) in spans:
                    spans[*target, *path] = spans[*origin, *path]

    # Scalars

    def _read_scalar(self, event: Any) -> None:
        """Read a scalar as the next key or value, and record its location."""
        self._count_nodes(event, 1)
        if not event.style and "?" in event.value and self._open_collections and self._open_collections[-1].is_flow:
            message = "Helm does not allow ? in an unquoted string inside brackets or braces"
            self._report_error("yaml-syntax", message, event, hint="quote it")
        if self._is_expecting_key():
            self._read_key(event)
            return
        path = self._start_value(event)
        value = self._parse_scalar(event)
        if value is None and not event.value and "#{" in self.text.text:
            self._add_warning(yaml_errors.detect_placeholder_comment(self.text.make_span(event.start_mark)))
        if isinstance(value, (int, float)) and not isinstance(value, bool):
            value = self._convert_number(value, event)
        self.value_spans[path] = self._get_event_span(event)
        if event.anchor:
            self._anchors[event.anchor] = _AnchoredValue(value, path)
        self._add_value(value)

    def _convert_number(self, value: int | float, event: Any) -> int | float | None:
        """Round a number to a 64-bit float, warning if digits are lost. Report infinity and NaN, returning None."""
        if not math.isfinite(value):
            self._report_error("bad-number", "Helm does not support infinity or NaN", event, found=event.value)
            return None
        number = helm_scalar.round_to_float64(value)
        if isinstance(value, int) and number != value:
            self._add_warning(report_lost_precision(value, (self._get_event_span(event),)))
        return number

    def _parse_scalar(self, event: Any) -> helm_scalar.Scalar:
        """Return a scalar's value based on its text, quoting and tag."""
        text: str = event.value
        if self.read_placeholder is not None and PLACEHOLDER_START in text:
            return self.read_placeholder(text, event.style)
        if not text.isascii():
            reject_invalid_characters(text, self._get_event_span(event))
            if not event.style:
                self._add_warning(yaml_errors.detect_lookalike_character(text, self._get_event_span(event)))
        if event.style == '"' and "/" in text:
            raw = self.text.text[event.start_mark.index : event.end_mark.index]
            if "\\/" in re.sub(r"\\\\", "", raw):
                self._report_error(
                    "yaml-syntax", "Helm does not support the escape \\/", event, hint="use / without the backslash"
                )
        if event.tag and (event.tag != "!" or not text):
            return self._parse_tagged_scalar(event)
        return text if event.tag or event.style else helm_scalar.parse_plain_scalar(text)

    def _parse_tagged_scalar(self, event: Any) -> helm_scalar.Scalar:
        """Parse a scalar with a tag such as `!!int`. Report an unsupported or mismatched tag."""
        name = event.tag.removeprefix(_TAG_PREFIX)
        try:
            if event.tag.startswith(_TAG_PREFIX) and name in _SCALAR_TAGS:
                return helm_scalar.parse_tagged_scalar(event.value, name)
            if event.tag != _TAG_PREFIX + "merge" or event.value != "<<":
                self._report_error("bad-tag", "Helm will ignore this YAML tag", event, hint=_TAG_HINT)
        except helm_scalar.YamlTagError as error:
            self._report_error("bad-tag", str(error), event, found=f"!!{name}")
        return str(event.value)

    # Limits and findings

    def _reject_if_too_deep(self, added_depth: int, event: Any) -> None:
        if len(self._open_collections) + added_depth > MAX_DEPTH:
            raise Rejected([report_too_deep(self.text.make_span(event.start_mark))])

    def _count_nodes(self, event: Any, nodes: int, *, aliased: bool = False) -> None:
        """Count nodes, and raise `Rejected` if there are too many nodes or findings."""
        self.node_count += nodes
        self._aliased_count += nodes if aliased else 0
        if len(self.findings) > MAX_FINDINGS and self.findings[-1].severity == "error":
            raise Rejected(limit_findings(self.findings))
        if self._aliased_count > MAX_ALIASED_NODES:
            code, message = "alias-bomb", f"aliases expand to more than {MAX_ALIASED_NODES:,} values"
        elif self.node_count > self.max_nodes:
            code, message = "too-many-values", f"{self.text.name} contains more than {self.max_nodes:,} values"
        else:
            return
        hint = "replace the aliases with their values, or split the file"
        reject(code, message, self.text.name, spans=(self._get_event_span(event),), hint=hint)

    def _get_event_span(self, event: Any) -> Span:
        return self.text.make_span(event.start_mark, event.end_mark)

    def _report_error(self, code: str, message: str, event: Any, **details: Any) -> None:
        self._add_error(Finding(code, message, spans=(self._get_event_span(event),), **details))

    def _add_error(self, error: Finding) -> None:
        if error.code not in self.ignored_codes:
            self.findings.append(error)

    def _report_warning(self, code: str, message: str, spans: tuple[Span, ...], **details: Any) -> None:
        self._add_warning(Finding(code, message, weight="unwise", spans=spans, **details))

    def _add_warning(self, warning: Finding | None) -> None:
        if warning is not None and len(self.findings) <= MAX_FINDINGS:
            self.findings.append(warning)


def _is_empty_scalar(event: Any) -> bool:
    return isinstance(event, yaml.ScalarEvent) and event.value == "" and not event.style
