"""Parse the compact field lists in `templates/crds/*.yaml` into CRDs (see `docs/contributing/crds.md`)."""

import copy
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import yaml12

from chartgen.render.yaml_writer import format_block_yaml
from chartgen.schema import consul_versions

Schema = dict[str, Any]


class NotationError(ValueError):
    """Raised when a file in `templates/crds/` is invalid. The message includes the file and line if they are known."""


_SCALARS: dict[str, Schema] = {
    "string": {"type": "string"},
    "boolean": {"type": "boolean"},
    "integer": {"type": "integer"},
    "int32": {"type": "integer", "format": "int32"},
    "int64": {"type": "integer", "format": "int64"},
    "number": {"type": "number"},
    "date-time": {"type": "string", "format": "date-time"},
    "duration": {"type": "string", "format": "duration"},
    "byte": {"type": "string", "format": "byte"},
    "object": {"type": "object"},
    "any": {"x-kubernetes-preserve-unknown-fields": True},
    "int-or-string": {"anyOf": [{"type": "integer"}, {"type": "string"}], "x-kubernetes-int-or-string": True},
}
_LIMITS = {
    "string": ("minLength", "maxLength"),
    "array": ("minItems", "maxItems"),
    "object": ("minProperties", "maxProperties"),
    "integer": ("minimum", "maximum"),
    "number": ("minimum", "maximum"),
}
_NAME = re.compile(r"(\$?[A-Za-z_][\w.$/-]*)(!?)((?: (?:since|until|in):\S+)*)(?=\s|$)")
_WORD = re.compile(r'(?:"[^"]*"|[^\s\[\]{}|"#]+)(?:\|(?:"[^"]*"|[^\s\[\]{}|"#]+))*')
_RANGE = re.compile(r"(-?\d+)?\.\.(-?\d+)?(?=[\s\]}]|$)")
_PATTERN = re.compile(r"/(.*?)/(?=[\s\]}]|$)")
_FLAGS = re.compile(r"(atomic|set|keyed:[\w,]+|format:[\w-]+|open|nullable)(?=[\s\]}]|$)")
_BARE = re.compile(r"[^\s\]}]+")
_COLUMN = re.compile(r"(.+?) (string|integer|number|boolean|date) (\.\S.*?)(?: priority (\d+))?")
_KEYS = """
    description type format nullable enum default pattern minimum maximum minLength maxLength minItems
    maxItems minProperties maxProperties anyOf oneOf x-kubernetes-int-or-string x-kubernetes-preserve-unknown-fields
    x-kubernetes-list-type x-kubernetes-list-map-keys x-kubernetes-map-type x-kubernetes-validations required
    properties additionalProperties items
"""
_KEYWORD_RANKS = {key: position for position, key in enumerate(_KEYS.split())}


@dataclass(frozen=True, slots=True)
class _Line:
    """One line of a field list, with the lines indented below it."""

    location: str
    text: str
    children: tuple["_Line", ...]


class _Scope:
    """The named types and defaults that the lines of a field list can refer to."""

    def __init__(self, types: tuple[_Line, ...], defaults: Mapping[str, Any]) -> None:
        self.lines = {line.text.split()[0]: line for line in types}
        if len(self.lines) < len(types):
            names = [line.text.split()[0] for line in types]
            raise NotationError(f"duplicate type {max(names, key=names.count)}")
        self.defaults = defaults
        self.expanding: list[str] = []

    def expand_type(self, name: str, location: str) -> Schema:
        """Expand a named type. Raise `NotationError` if it is unknown or recursive."""
        if name in self.expanding:
            raise NotationError(f"{location}: type {name} is recursive")
        if name not in self.lines:
            raise NotationError(f"{location}: unknown type {name}")
        self.expanding.append(name)
        _, _, schema = _parse_field(self.lines[name], self)
        self.expanding.pop()
        return schema


class _TypeParser:
    """A left-to-right parser for the part of a line after the field name."""

    def __init__(self, text: str, location: str, scope: _Scope) -> None:
        self.text, self.location, self.scope = text, location, scope
        self.offset = 0

    def make_error(self, problem: str) -> NotationError:
        return NotationError(f"{self.location}: {problem} in “{self.text.strip()}”")

    def consume_pattern(self, pattern: re.Pattern[str]) -> re.Match[str] | None:
        """Match a pattern at the current offset, and consume it if it matches."""
        match = pattern.match(self.text, self.offset)
        if match:
            self.offset = match.end()
        return match

    def skip_spaces(self) -> None:
        while self.text[self.offset : self.offset + 1] == " ":
            self.offset += 1

    def consume_end(self, closing: str) -> bool:
        """Return whether the type ends at the current offset, and consume `closing` if it is there.

        Without `closing`, a type ends at a description or at the end of the line.
        """
        self.skip_spaces()
        if self.offset >= len(self.text) and not closing:
            return True
        if closing and self.text.startswith(closing, self.offset):
            self.offset += len(closing)
            return True
        return self.text.startswith("# ", self.offset) and not closing

    def parse_type(self, closing: str = "") -> Schema:
        """Parse a type and its constraints, up to `closing`, the description or the end of the line."""
        self.skip_spaces()
        opening = self.text[self.offset : self.offset + 1]
        if opening == "[":
            self.offset += 1
            schema: Schema = {"type": "array", "items": self.parse_type("]")}
        elif opening == "{":
            self.offset += 1
            schema = {"type": "object", "additionalProperties": self.parse_type("}")}
        elif word := self.consume_pattern(_WORD):
            schema = self.resolve_word(word[0])
        else:
            raise self.make_error("missing type")
        while not self.consume_end(closing):
            if self.offset >= len(self.text):
                raise self.make_error(f"missing {closing}")
            self.parse_constraint(schema)
        return schema

    def resolve_word(self, word: str) -> Schema:
        """Return the schema for an enum, a scalar type or a named type."""
        if "|" in word or word.startswith('"'):
            choices = [_parse_literal(choice) for choice in re.findall(r'"[^"]*"|[^|"]+', word)]
            is_numeric = all(type(choice) is int for choice in choices)
            return {"type": "integer" if is_numeric else "string", "enum": choices}
        if word in _SCALARS:
            return copy.deepcopy(_SCALARS[word])
        return self.scope.expand_type(word, self.location)

    def parse_constraint(self, schema: Schema) -> None:
        """Parse one range, pattern, default or flag, and add it to `schema`."""
        kind = schema.get("type", "")
        if self.text.startswith("= ", self.offset):
            self.offset += 2
            schema["default"] = self.parse_default()
        elif limits := self.consume_pattern(_RANGE):
            if kind not in _LIMITS:
                raise self.make_error(f"the range {limits[0]} requires a string, array, object or numeric type")
            for key, bound in zip(_LIMITS[kind], limits.groups(), strict=True):
                if bound is not None:
                    schema[key] = int(bound)
        elif pattern := self.consume_pattern(_PATTERN):
            schema["pattern"] = pattern[1]
        elif flag := self.consume_pattern(_FLAGS):
            schema |= _translate_flag(flag[0], kind)
        else:
            raise self.make_error(f"unexpected “{self.text[self.offset :].split()[0]}”")

    def parse_default(self) -> Any:
        """Parse a default: JSON, a bare word, or `$name`.

        `$group` is the API group. Other names refer to the file's `defaults`.
        """
        rest = self.text[self.offset :]
        if rest[:1] in '{["':
            value, length = json.JSONDecoder().raw_decode(rest)
            self.offset += length
            return value
        word = self.consume_pattern(_BARE)
        if not word:
            raise self.make_error("missing default after =")
        if not word[0].startswith("$"):
            return _parse_literal(word[0])
        if word[0][1:] not in self.scope.defaults:
            raise self.make_error(f"unknown default {word[0]}")
        return copy.deepcopy(self.scope.defaults[word[0][1:]])


def _parse_literal(word: str) -> Any:
    """Parse a boolean, number or quoted string as JSON. Return any other word as a string."""
    return json.loads(word) if re.fullmatch(r'true|false|-?\d+(\.\d+)?|".*"', word) else word


def _translate_flag(flag: str, kind: str) -> Schema:
    """Return the schema keywords for a field flag, such as `nullable` or `keyed:name`."""
    if flag == "open":
        return {"x-kubernetes-preserve-unknown-fields": True}
    if flag == "nullable":
        return {"nullable": True}
    if flag.startswith("format:"):
        return {"format": flag[7:]}
    if flag.startswith("keyed:"):
        return {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": flag[6:].split(",")}
    return {"x-kubernetes-list-type" if kind == "array" else "x-kubernetes-map-type": flag}


def _parse_lines(block: str, name: str, first_line_number: int = 1) -> tuple[_Line, ...]:
    """Parse an indented block into a tree, with two spaces per level."""
    rows = [
        (len(row) - len(row.lstrip(" ")), row.strip(), f"{name}:{number}")
        for number, row in enumerate(block.splitlines(), first_line_number)
        if row.strip() and not row.lstrip().startswith("# ")
    ]

    def parse_level(start: int, end: int, indent: int) -> Iterator[_Line]:
        heads = [position for position in range(start, end) if rows[position][0] == indent]
        if start == end:
            return
        if not heads or heads[0] != start:
            raise NotationError(f"{rows[start][2]}: indented by {rows[start][0]} instead of {indent}")
        for position, next_head in zip(heads, [*heads[1:], end], strict=True):
            yield _Line(rows[position][2], rows[position][1], tuple(parse_level(position + 1, next_head, indent + 2)))

    return tuple(parse_level(0, len(rows), 0))


def _filter_lines(lines: Sequence[_Line], consul_version: str, version: str) -> tuple[_Line, ...]:
    """Keep the lines whose markers (`since`, `until`, `in`) allow the given Consul version and API version."""
    kept = []
    for line in lines:
        name_match = _NAME.match(line.text)
        markers = dict(marker.split(":") for marker in name_match[3].split()) if name_match else {}
        if markers.get("in", version) == version and _is_version_in_range(consul_version, markers, line.location):
            kept.append(replace(line, children=_filter_lines(line.children, consul_version, version)))
    return tuple(kept)


def _is_version_in_range(consul_version: str, markers: Mapping[str, Any], location: str) -> bool:
    """Return whether `consul_version` is between the `since` and `until` markers, inclusive."""
    known = list(consul_versions.load_supported_versions())
    since, until = markers.get("since", known[0]), markers.get("until", known[-1])
    for bound in (since, until):
        if bound not in known:
            raise NotationError(
                f"{location}: unknown Consul version {json.dumps(bound)}; expected one of {json.dumps(known)}"
            )
    return known.index(since) <= known.index(consul_version) <= known.index(until)


def _parse_field(line: _Line, scope: _Scope) -> tuple[str, bool, Schema]:
    """Parse a line and its children. Return the field's name, whether it is required, and its schema."""
    head = _NAME.match(line.text)
    if not head:
        raise NotationError(f"{line.location}: missing field name in “{line.text}”")
    parser = _TypeParser(line.text, line.location, scope)
    parser.offset = head.end()
    schema = parser.parse_type()
    if parser.text.startswith("# ", parser.offset):
        schema["description"] = parser.text[parser.offset + 2 :].strip()
    fields = [child for child in line.children if not child.text.startswith(("rule: ", "oneOf: "))]
    rules = [_parse_rule(child) for child in line.children if child.text.startswith("rule: ")]
    if rules:
        schema["x-kubernetes-validations"] = rules
    for child in line.children:
        if child.text.startswith("oneOf: "):
            schema["oneOf"] = _parse_one_of(child)
    if fields:
        inner = _find_innermost_schema(schema)
        if inner.get("type") != "object":
            raise NotationError(f"{line.location}: {head[1]} has nested fields but is not an object")
        added = _parse_properties(fields, scope)
        inner["properties"] = inner.get("properties", {}) | added["properties"]
        if required := [*inner.get("required", []), *added.get("required", [])]:
            inner["required"] = list(dict.fromkeys(required))
    return head[1], bool(head[2]), schema


def _find_innermost_schema(schema: Schema) -> Schema:
    """Return the innermost item schema of nested arrays and maps, such as the object in `[{object}]`."""
    while inner := schema.get("items") or schema.get("additionalProperties"):
        schema = inner
    return schema


def _parse_properties(lines: Sequence[_Line], scope: _Scope) -> Schema:
    """Parse field lines into the `properties` and `required` keywords of an object schema."""
    properties: Schema = {}
    required = []
    for line in lines:
        name, is_required, schema = _parse_field(line, scope)
        if name in properties:
            raise NotationError(f"{line.location}: duplicate field {name}")
        properties[name] = schema
        if is_required:
            required.append(name)
    return {"properties": properties} | ({"required": required} if required else {})


def _parse_rule(line: _Line) -> dict[str, str]:
    rule, _, message = line.text.removeprefix("rule: ").partition("  # ")
    return {"rule": rule.strip()} | ({"message": message.strip()} if message else {})


def _parse_one_of(line: _Line) -> Any:
    try:
        return json.loads(line.text.removeprefix("oneOf: "))
    except ValueError as error:
        raise NotationError(f"{line.location}: oneOf is not valid JSON: {error}") from error


def _sort_keywords(schema: Schema) -> Schema:
    """Return a schema with its keywords in canonical order, recursively."""
    ordered = {key: schema[key] for key in sorted(schema, key=_KEYWORD_RANKS.__getitem__)}
    for key in ("items", "additionalProperties"):
        if key in ordered:
            ordered[key] = _sort_keywords(ordered[key])
    if "properties" in ordered:
        ordered["properties"] = {name: _sort_keywords(entry) for name, entry in ordered["properties"].items()}
    return ordered


# Assembling the CRDs of a file

_FILE_KEYS = {
    "kind",
    "about",
    "scope",
    "columns",
    "subresources",
    "crds",
    "defaults",
    "types",
    "fields",
    "since",
    "until",
}
_ENTRY_KEYS = {"file", "when", "name", "kind", "singular", "short", "categories", "versions", "annotations"}
_ENTRY_KEYS |= {"labels", "chart-labels", "since", "until"}
# Kubernetes owns metadata: the API server rejects a schema that specifies more than its type
_STANDARD_FIELDS = """\
apiVersion string  # Version of the API that this object is written in, as group/version.
kind string        # Name of the resource type; it cannot change.
metadata object"""


@dataclass(frozen=True, slots=True)
class Crd:
    """A CustomResourceDefinition, with the condition and labels that it is installed with."""

    file: str
    when: str
    labels: Mapping[str, str]
    chart_labels: bool
    body: dict[str, Any]

    @property
    def name(self) -> str:
        return str(self.body["metadata"]["name"])

    @property
    def kind(self) -> str:
        return str(self.body["spec"]["names"]["kind"])

    def to_yaml(self, labels_line: str) -> str:
        """Return the CRD as YAML, with `labels_line` in place of its labels if `chart_labels` is true."""
        body = self.body
        if not self.chart_labels:
            metadata = {"name": self.name, "labels": dict(self.labels)} | body["metadata"]
            return format_block_yaml(body | {"metadata": metadata})
        head, name, tail = format_block_yaml(body).partition(f"\n  name: {self.name}\n")
        return f"{head}{name}{labels_line}\n{tail}"


def load_crds(source: Path, consul_version: str) -> list[Crd]:
    """Load the CRDs that a file in `templates/crds/` defines for a Consul version. Raise `NotationError` on errors."""
    shared = _read_crd_source(source.with_name("_shared.yaml"))
    document = _read_crd_source(source)
    if unknown := document.keys() - _FILE_KEYS:
        raise NotationError(f"{source.name}: unknown key {min(unknown)}")
    return [
        _build_crd(document, entry, shared, consul_version)
        for entry in document["crds"]
        if _is_version_in_range(consul_version, {**document, **entry}, source.name)
    ]


def _build_crd(
    file: Mapping[str, Any], entry: Mapping[str, Any], shared: Mapping[str, Any], consul_version: str
) -> Crd:
    """Build the CRD for one entry of `crds`. The entry's keys override the file's top-level keys."""
    if unknown := entry.keys() - _ENTRY_KEYS:
        raise NotationError(f"{entry.get('file')}: unknown key {min(unknown)}")
    options = {**file, **entry}
    plural, _, group = options["name"].partition(".")
    kind = options["kind"]
    names = {
        "kind": kind,
        "listKind": f"{kind}List",
        "plural": plural,
        "singular": options.get("singular", kind.lower()),
        "shortNames": options.get("short"),
        "categories": options.get("categories"),
    }
    spec = {
        "group": group,
        "names": {key: value for key, value in names.items() if value},
        "scope": options.get("scope", "Namespaced"),
        "versions": [
            _build_api_version(options, file["kind"], version, shared, consul_version)
            for version in options["versions"]
        ],
    }
    body = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": options["name"], "annotations": shared["annotations"][options["annotations"]]},
        "spec": spec,
    }
    labels = {"component": "crd"} | options.get("labels", {})
    return Crd(options["file"], options["when"], labels, options.get("chart-labels", True), body)


def _build_api_version(
    options: Mapping[str, Any], kind: str, version: str, shared: Mapping[str, Any], consul_version: str
) -> dict[str, Any]:
    """Build one entry of `spec.versions`."""
    (storage_version,) = (name for name, state in options["versions"].items() if "stored" in state.split())
    state = options["versions"][version]
    entry: dict[str, Any] = {"name": version, "served": "unserved" not in state, "storage": version == storage_version}
    if "deprecated" in state:
        warning = shared["deprecation"].format(version=version, kind=kind, stored=storage_version)
        entry |= {"deprecated": True, "deprecationWarning": warning}
    if columns := [_parse_column(shared["columns"].get(column, column)) for column in options.get("columns", [])]:
        entry["additionalPrinterColumns"] = columns
    group = options["name"].partition(".")[2]
    types = _filter_lines(shared["types"] + options["types"], consul_version, version)
    fields = _filter_lines(_parse_lines(_STANDARD_FIELDS, "frame") + options["fields"], consul_version, version)
    scope = _Scope(types, options.get("defaults", {}) | {"group": group})
    schema = _sort_keywords({"description": options["about"], "type": "object"} | _parse_properties(fields, scope))
    if "subresources" in options or "status" in schema["properties"]:
        entry["subresources"] = options.get("subresources", {"status": {}})
    return entry | {"schema": {"openAPIV3Schema": schema}}


def _parse_column(text: str) -> dict[str, Any]:
    """Parse `Heading type .json.path [priority N]` into an entry of `additionalPrinterColumns`."""
    match = _COLUMN.fullmatch(text)
    if not match:
        raise NotationError(f"invalid printer column “{text}”; expected “Heading type .json.path [priority N]”")
    column: dict[str, Any] = {"name": match[1], "type": match[2], "jsonPath": match[3]}
    return column | ({"priority": int(match[4])} if match[4] else {})


def _read_crd_source(path: Path) -> dict[str, Any]:
    """Read a file in `templates/crds/`, parsing its `types` and `fields` blocks into trees of lines."""
    text = path.read_text("utf-8")
    try:
        loaded: Any = yaml12.parse_yaml(text)
    except ValueError as error:
        raise NotationError(f"{path.name}: {error}") from error
    if not isinstance(loaded, dict):
        raise NotationError(f"{path.name}: expected a map")
    rows = text.splitlines()
    blocks = {
        key: _parse_lines(loaded[key], path.name, rows.index(f"{key}: |") + 2) if key in loaded else ()
        for key in ("types", "fields")
    }
    return loaded | blocks
