"""Builds the data of YAML text as Helm reads it, and notes where each key and value is.

PyYAML's parser (libyaml) yields events: a map begins, a scalar, an alias, the map ends. The reader makes data from them, and
findings where Helm would refuse the text or read it differently than it looks.
"""

import math
import re
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from itertools import islice
from typing import Any, NamedTuple

import yaml
from yaml.error import MarkedYAMLError, YAMLError

from chartgen.findings import MAX_FINDINGS, Finding, Path, Rejected, Span, bounded, dotted
from chartgen.values import helm_scalar, tree, yaml_errors
from chartgen.values.findings import MAX_DEPTH, check_text, digits_lost, reject, too_deep
from chartgen.values.placeholders import OPEN
from chartgen.values.yaml_text import YamlText, parser

MAX_NODES = 200_000
MAX_ALIASED = 100_000

# returns the value of a scalar that contains a placeholder, from its text and its style (`"`, `'`, `|`, `>` or none)
PlaceholderReader = Callable[[str, str | None], str]

_TAGS = "tag:yaml.org,2002:"
_SCALAR_TAGS = ("str", "int", "float", "bool", "null", "binary")
_TAG_HINT = "remove it, or run the tool that it is meant for first"


@dataclass(slots=True, eq=False, repr=False)
class _Collection:
    """A map or list that has begun and not ended."""

    data: Any
    path: Path
    anchor: str | None
    is_flow: bool
    # how many values it has so far, itself included, and how deep they nest
    nodes: int = 1
    depth: int = 1
    # of a map: the key that has no value yet, and whether it is the `<<` that merges
    key: str | None = None
    merges: bool = False
    # of a map: where each key is, and the number of the finding about each key that is there twice
    keys: dict[str, Span] = field(default_factory=dict)
    duplicates: dict[str, int] = field(default_factory=dict)


class _Anchored(NamedTuple):
    """The value that an anchor names, its path (None for a key), how many values it has and how deep they nest."""

    value: Any
    path: Path | None
    nodes: int = 1
    depth: int = 0


class Reader:
    """Reads one text. It has no recursion over the text, and limits depth and size, so that no text can exhaust it.

    After `read`, `spans` has the places of keys and list items, `value_spans` those of values.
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
        self.spans: dict[Path, Span] = {}
        self.value_spans: dict[Path, Span] = {}
        self.findings: list[Finding] = []
        self._root: Any = None
        # the collections around the next event, the innermost last
        self._open: list[_Collection] = []
        self._anchors: dict[str, _Anchored | _Collection] = {}
        self.node_count = self._aliased = 0

    def read(self) -> Any:
        """The data of the text. Adds to `findings`, and raises Rejected where reading cannot go on."""
        text = self.text
        if "\ufeff" in text.text:
            spans = (text.place_of("\ufeff"),)
            reject("byte-order-mark", "there is a byte order mark inside the text", text.name, spans=spans)
        try:
            self._read_events(parser(text.text).get_event)
        except MarkedYAMLError as error:
            raise Rejected(yaml_errors.syntax_error(text, error)) from None
        except (YAMLError, ValueError) as error:
            message = f"not YAML: {str(error).splitlines()[0]}"
            place = text.place_of("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
            reject("yaml-syntax", message, text.name, spans=(place,))
        return self._root

    def _read_events(self, next_event: Callable[[], Any]) -> None:
        documents = 0
        while not isinstance(event := next_event(), yaml.StreamEndEvent):
            if isinstance(event, yaml.ScalarEvent):
                self._scalar(event)
            elif isinstance(event, (yaml.MappingStartEvent, yaml.SequenceStartEvent)):
                self._begin(event, is_map=isinstance(event, yaml.MappingStartEvent))
            elif isinstance(event, (yaml.MappingEndEvent, yaml.SequenceEndEvent)):
                self._end()
            elif isinstance(event, yaml.AliasEvent):
                self._alias(event)
            elif isinstance(event, yaml.DocumentStartEvent):
                if event.version and event.version != (1, 1):
                    found = "%YAML " + ".".join(map(str, event.version))
                    self._fail("yaml-version", "Helm reads YAML 1.1 only", event, found=found)
                documents += 1
                if documents > 1 and not _is_empty(next_event()):
                    hint = "split the file: some versions of Helm take the first document only, some merge all"
                    if re.search(r"(?m)^kind:", self.text.text):
                        hint = "these are Kubernetes objects: `chartgen diff` reads them, and a file of patches lists them below objects"
                    self._fail("several-documents", "a values file is one YAML document", event, hint=hint)
                    return

    # Collections

    def _begin(self, event: Any, *, is_map: bool) -> None:
        self._check_depth(1, event)
        if self._wants_key():
            span = self.text.span(event.start_mark)
            if findings := yaml_errors.unrendered_template(self.text):
                raise Rejected(findings)
            message, hint = "a key is text, a number or a boolean", yaml_errors.BRACES if "{{" in span.text else ""
            reject("bad-key", message, self.text.name, spans=(span,), found="a map or list", hint=hint)
        allowed = ("map", "set") if is_map else ("seq", "omap", "pairs")
        span = self.text.span(event.start_mark)
        if event.tag and event.tag != "!" and event.tag not in [_TAGS + name for name in allowed]:
            self._add_error(Finding("bad-tag", "Helm ignores this tag", spans=(span,), hint=_TAG_HINT))
        path = self._next_path(event)
        self.value_spans[path] = span
        collection = _Collection({} if is_map else [], path, event.anchor, bool(event.flow_style))
        if event.anchor:
            self._anchors[event.anchor] = collection
        self._open.append(collection)

    def _end(self) -> None:
        ended = self._open.pop()
        # a value inside it may have the same anchor, which then counts
        if ended.anchor and self._anchors[ended.anchor] is ended:
            self._anchors[ended.anchor] = _Anchored(ended.data, ended.path, ended.nodes, ended.depth)
        self._add(ended.data, ended.nodes, ended.depth)

    def _wants_key(self) -> bool:
        return bool(self._open) and isinstance(self._open[-1].data, dict) and self._open[-1].key is None

    def _next_path(self, event: Any) -> Path:
        """The path of the value that begins with the event."""
        if not self._open:
            return ()
        around = self._open[-1]
        if around.key is not None:
            return (*around.path, around.key)
        path = (*around.path, len(around.data))
        self.spans[path] = self._span(event)
        return path

    def _add(self, value: Any, nodes: int = 1, depth: int = 0) -> None:
        """Adds a value that is complete to the collection around it."""
        if not self._open:
            self._root = value
            return
        around = self._open[-1]
        around.nodes += nodes
        around.depth = max(around.depth, depth + 1)
        if around.key is None:
            around.data.append(value)
            return
        if around.merges:
            self._merge(around, value)
        else:
            self._hint_at_empty_duplicate(around, around.key, value)
            around.data[around.key] = value
        around.key, around.merges = None, False

    # Keys

    def _key(self, event: Any) -> None:
        if self.read_placeholder is not None and OPEN in event.value:
            self._add_key(event.value, event)
            return
        value = self._value(event)
        if event.value == "<<" and not event.style and event.tag in (None, "", _TAGS + "merge"):
            self._open[-1].key, self._open[-1].merges = "<<", True
            return
        key = helm_scalar.key(event.value, value)
        if key is None:
            message, found = "Helm cannot take this key as it is written", "null" if value is None else "a number"
            self._fail("bad-key", message, event, found=found, hint="put it in quotes")
            key = event.value
        elif isinstance(value, bool) and event.value.lower() not in ("true", "false"):
            message = f"Helm reads the key {event.value} as {key}"
            self._warn("key-read-as-boolean", message, (self._span(event),))
        if event.anchor:
            self._anchors[event.anchor] = _Anchored(value, None)
        self._add_key(key, event)

    def _add_key(self, key: str, event: Any) -> None:
        around = self._open[-1]
        path = (*around.path, key)
        span = self._span(event)
        if key in around.keys and "duplicate-key" not in self.ignored_codes:
            around.duplicates[key] = len(self.findings)
            message, hint = f"{dotted(path)} is there twice", "keep one of the two: Helm would silently take the last"
            spans = (span, around.keys[key])
            self.findings.append(Finding("duplicate-key", message, path=path, spans=spans, hint=hint))
        self.spans[path] = around.keys[key] = span
        around.key = key

    def _hint_at_empty_duplicate(self, around: _Collection, key: str, value: Any) -> None:
        """Of two keys of one name, names the one that is empty as the one to remove."""
        number = around.duplicates.pop(key, None)
        if number is None:
            return
        if value in (None, {}):
            hint = "remove the second: it is empty, and in Helm it removes all values of the first"
        elif around.data.get(key) in (None, {}):
            hint = "remove the first: it is empty"
        else:
            return
        self.findings[number] = self.findings[number]._replace(hint=hint)

    # Aliases and merges

    def _alias(self, event: Any) -> None:
        named = self._anchors.get(event.anchor)
        if not isinstance(named, _Anchored):
            why = "is inside the value that it names" if named else "has no anchor before it"
            self._fail("unknown-anchor", f"the alias *{event.anchor} {why}", event)
            named = _Anchored(None, None)
        if self._wants_key():
            if not isinstance(named.value, str):
                self._fail("bad-key", "an alias that is a key has to name text", event)
            self._add_key(str(named.value), event)
            return
        if self._open and self._open[-1].merges and not isinstance(named.value, dict):
            self._fail("bad-merge", f"<< takes a map or a list of maps, and *{event.anchor} is neither", event)
            named = _Anchored({}, None)
        self._check_depth(named.depth, event)
        self._count(event, named.nodes, aliased=True)
        path = self._next_path(event)
        self.value_spans[path] = self._span(event)
        if named.path is not None:
            self._copy_places(named.value, named.path, path)
        self._add(named.value, named.nodes, named.depth)

    def _merge(self, around: _Collection, merged: Any) -> None:
        """Merges as Helm does: of a key and a `<<` that has the same key, the later wins; in a list of maps, the first."""
        origin = (*around.path, "<<")
        in_list = isinstance(merged, list)
        together: dict[str, tuple[Any, Path]] = {}
        for number, merged_map in enumerate(merged if in_list else [merged]):
            place = (*origin, number) if in_list else origin
            if isinstance(merged_map, dict):
                together = {**{key: (item, place) for key, item in merged_map.items()}, **together}
                continue
            spans = (self.value_spans[place],)
            self.findings.append(Finding("bad-merge", "<< takes a map or a list of maps", spans=spans))
        for key, (item, place) in together.items():
            if key in around.keys and around.data[key] != item:
                self._warn(
                    "merge-after-key",
                    f"{dotted((*around.path, key))} is overridden by the << below it",
                    (around.keys[key], self.value_spans[origin]),
                )
            around.data[key] = item
            self._copy_places({key: item}, place, around.path)

    def _copy_places(self, value: Any, origin: Path, target: Path) -> None:
        """Gives everything in the value at `target` the place that it has at `origin`, where it is written."""
        for path, _ in islice(tree.walk(value), 1, None):
            for spans in (self.spans, self.value_spans):
                if (*origin, *path) in spans:
                    spans[*target, *path] = spans[*origin, *path]

    # Scalars

    def _scalar(self, event: Any) -> None:
        self._count(event, 1)
        if not event.style and "?" in event.value and self._open and self._open[-1].is_flow:
            message = "Helm's YAML ends text at a ? between brackets"
            self._fail("yaml-syntax", message, event, hint="put it in quotes")
        if self._wants_key():
            self._key(event)
            return
        path = self._next_path(event)
        value = self._value(event)
        if value is None and not event.value and "#{" in self.text.text:
            self._add_warning(yaml_errors.placeholder_in_comment(self.text.span(event.start_mark)))
        if isinstance(value, (int, float)) and not isinstance(value, bool):
            value = self._number(value, event)
        self.value_spans[path] = self._span(event)
        if event.anchor:
            self._anchors[event.anchor] = _Anchored(value, path)
        self._add(value)

    def _number(self, value: int | float, event: Any) -> int | float | None:
        if not math.isfinite(value):
            self._fail("bad-number", "values cannot have this number", event, found=event.value)
            return None
        number = helm_scalar.rounded(value)
        if isinstance(value, int) and number != value:
            self._add_warning(digits_lost(value, (self._span(event),)))
        return number

    def _value(self, event: Any) -> helm_scalar.Scalar:
        """The value of a scalar by its text, quotes and tag."""
        text: str = event.value
        if self.read_placeholder is not None and OPEN in text:
            return self.read_placeholder(text, event.style)
        if not text.isascii():
            check_text(text, self._span(event))
            if not event.style:
                self._add_warning(yaml_errors.look_alike(text, self._span(event)))
        if event.style == '"' and "/" in text:
            written = self.text.text[event.start_mark.index : event.end_mark.index]
            if "\\/" in re.sub(r"\\\\", "", written):
                self._fail("yaml-syntax", "Helm's YAML has no escape \\/", event, hint="write a plain /")
        if event.tag and (event.tag != "!" or not text):
            return self._tagged(event)
        return text if event.tag or event.style else helm_scalar.plain(text)

    def _tagged(self, event: Any) -> helm_scalar.Scalar:
        name = event.tag.removeprefix(_TAGS)
        try:
            if event.tag.startswith(_TAGS) and name in _SCALAR_TAGS:
                return helm_scalar.tagged(event.value, name)
            if event.tag != _TAGS + "merge" or event.value != "<<":
                self._fail("bad-tag", "Helm ignores this tag", event, hint=_TAG_HINT)
        except helm_scalar.BadTag as error:
            self._fail("bad-tag", str(error), event, found=f"!!{name}")
        return str(event.value)

    # Limits and findings

    def _check_depth(self, more: int, event: Any) -> None:
        if len(self._open) + more > MAX_DEPTH:
            raise Rejected([too_deep(self.text.span(event.start_mark))])

    def _count(self, event: Any, nodes: int, *, aliased: bool = False) -> None:
        """Counts values, and raises Rejected if there are too many of them, or too many findings."""
        self.node_count += nodes
        self._aliased += nodes if aliased else 0
        if len(self.findings) > MAX_FINDINGS and self.findings[-1].severity == "error":
            raise Rejected(bounded(self.findings))
        if self._aliased > MAX_ALIASED:
            code, message = "alias-bomb", f"aliases expand to more than {MAX_ALIASED:,} values"
        elif self.node_count > self.max_nodes:
            code, message = "too-many-values", f"{self.text.name} contains more than {self.max_nodes:,} values"
        else:
            return
        hint = "write the values out, or split the file"
        reject(code, message, self.text.name, spans=(self._span(event),), hint=hint)

    def _span(self, event: Any) -> Span:
        return self.text.span(event.start_mark, event.end_mark)

    def _fail(self, code: str, message: str, event: Any, **details: Any) -> None:
        self._add_error(Finding(code, message, spans=(self._span(event),), **details))

    def _add_error(self, error: Finding) -> None:
        if error.code not in self.ignored_codes:
            self.findings.append(error)

    def _warn(self, code: str, message: str, spans: tuple[Span, ...], **details: Any) -> None:
        self._add_warning(Finding(code, message, weight="unwise", spans=spans, **details))

    def _add_warning(self, warning: Finding | None) -> None:
        if warning is not None and len(self.findings) <= MAX_FINDINGS:
            self.findings.append(warning)


def _is_empty(event: Any) -> bool:
    return isinstance(event, yaml.ScalarEvent) and event.value == "" and not event.style
