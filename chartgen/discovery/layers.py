"""Build the layers of a deployment from files, embedded YAML, located data and assignments.

No function here raises for bad input. What cannot be read becomes unknown, and mistakes become the layer's findings.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Literal, NamedTuple

from chartgen.discovery.deployment import Layer, Unknown
from chartgen.discovery.documents import AssembledDocument
from chartgen.discovery.repository import Repository
from chartgen.discovery.segments import AssembledText, Segment
from chartgen.findings import Finding, KeyPath, Rejected, Span, has_errors
from chartgen.values import set_flag, source, tree
from chartgen.values.source import Source

AssignmentKind = Literal["set", "set-string", "set-literal"]


class LocatedValue(NamedTuple):
    """A value with its source location."""

    # a scalar, a list of `LocatedValue`, or a map from strings to `LocatedValue`
    value: Any
    span: Span
    # the location of the value's key, if the value is in a map
    key_span: Span | None = None
    # if set, why the value is unknown or, for a map, why it may have more entries
    unknown_reason: str = ""


def build_unknown_layer(span: Span, reason: str, findings: Iterable[Finding] = ()) -> Layer:
    """Return the layer for a source that cannot be read, such as a Secret. `span` is the reference to it."""
    return Layer(Source(span.source, {}), (Unknown((), span, reason),), tuple(findings))


def read_file_layer(repository: Repository, name: str | None, reference: Span, *, is_optional: bool = False) -> Layer:
    """Read a values file. `name` comes from `Repository.resolve`, and `reference` is where the deployment lists it.

    A missing file is only a warning, because it may be generated or kept out of git.
    """
    if name is None:
        return build_unknown_layer(reference, "the file is outside the repository")
    if not repository.is_file(name):
        warning = Finding("file-not-found", f"values file not found: {name}", "unwise", spans=(reference,))
        return build_unknown_layer(reference, f"{name} does not exist", () if is_optional else [warning])
    text = repository.read_text(name)
    if text is None or text.startswith("$ANSIBLE_VAULT"):
        return build_unknown_layer(reference, f"{name} is encrypted or cannot be read as text")
    try:
        values = source.read_text(text, name)
    except Rejected as rejected:
        return build_unknown_layer(Span(name, 0, 0), f"{name} is not valid", rejected.diagnostics)
    if isinstance(values.data.get("sops"), Mapping):
        return build_unknown_layer(Span(name, 0, 0), f"{name} is encrypted with SOPS")
    return Layer(values)


def parse_text_layer(name: str, segments: Iterable[Segment]) -> Layer:
    """Parse YAML text that is embedded in or expanded from the file `name`, such as a heredoc or a template."""
    return extract_layer(AssembledDocument(name, segments), ())


def extract_layer(document: AssembledDocument, path: KeyPath) -> Layer:
    """Return the map at a path of a document as a layer. A missing or null value gives an empty layer."""
    span, data = document.get_span(path), tree.get_value(document.data, path)
    unknown_segment = next((segment for segment in document.text.segments if segment.text is None), None)
    findings = _select_findings(document, path)
    if unknown_segment is not None and (not document.is_valid or has_errors(findings)):
        # the text may be valid once the unknown parts are filled in
        return build_unknown_layer(unknown_segment.span, unknown_segment.reason)
    if not document.is_valid or has_errors(findings):
        return build_unknown_layer(span, "the YAML is not valid", findings)
    layer = build_data_layer(document.name, _locate_value(document, path, data))
    blocks = [
        block._replace(path=_truncate_at_list(block.path[len(path) :]))
        for block in document.unknown_blocks
        # a block beside the values can supply them only if they are not written out
        if block.path[: len(path)] == path or (block.path == path[: len(block.path)] and data is None)
    ]
    values = layer.source.data
    for block in blocks:
        if block.path and not isinstance(tree.get_value(values, block.path), Mapping):
            values = tree.remove_value(values, block.path)
    return layer._replace(
        source=layer.source._replace(data=values, warnings=(*layer.source.warnings, *findings)),
        unknown=tuple(dict.fromkeys((*layer.unknown, *blocks))),
    )


def _select_findings(document: AssembledDocument, path: KeyPath) -> Sequence[Finding]:
    """Return the parse findings that are located in the value at `path`."""
    if not path or not document.is_valid or not document.findings:
        return document.findings
    spans = (*document.spans.items(), *document.value_spans.items())
    lines = {span[:2] for key_path, span in spans if key_path[: len(path)] == path}
    return [
        replace(finding, path=finding.path[len(path) :])
        for finding in document.findings
        if any(span[:2] in lines for span in finding.spans)
    ]


def _locate_value(document: AssembledDocument, path: KeyPath, value: Any) -> LocatedValue:
    """Convert the value at a path of a document to a `LocatedValue`, recursively."""
    key_span = document.get_span(path)
    span, unknown = document.value_spans.get(path, key_span), document.text.find_unknown(value)
    if isinstance(value, list):
        value = [_locate_value(document, (*path, index), item) for index, item in enumerate(value)]
    elif isinstance(value, Mapping):
        unknown = next(filter(None, map(document.text.find_unknown, value)), None)
        known_keys = [key for key in value if not document.text.find_unknown(key)]
        value = {key: _locate_value(document, (*path, key), value[key]) for key in known_keys}
    if unknown is None:
        return LocatedValue(value, span, key_span)
    return LocatedValue(value, unknown.span, key_span, unknown.reason or "the value is computed")


def build_data_layer(name: str, root: LocatedValue) -> Layer:
    """Convert a `LocatedValue` tree, such as the argument of `yamlencode`, to a layer for the file `name`.

    One unknown item makes its whole list unknown.
    """
    if not isinstance(root.value, Mapping):
        if root.unknown_reason:
            return build_unknown_layer(root.span, root.unknown_reason)
        if root.value is None:
            return Layer(Source(name, {}, is_embedded=True))
        error = Finding("not-a-mapping", "the values are not a map", spans=(root.span,), expected="keys such as server")
        return build_unknown_layer(root.span, "the values are not a map", [error])
    nodes: dict[KeyPath, LocatedValue] = {}
    data = _strip_locations(root, (), nodes)
    unknown = [
        Unknown(_truncate_at_list(path), node.span, node.unknown_reason)
        for path, node in nodes.items()
        if node.unknown_reason
    ]
    for path, _, _ in unknown:
        if not isinstance(nodes[path].value, Mapping):
            data = tree.remove_value(data, path)
    try:
        values = source.read_mapping(data, name)
    except Rejected as rejected:
        errors = [replace(error, spans=(root.span,)) for error in rejected.diagnostics]
        return build_unknown_layer(root.span, "the values are not valid", errors)
    spans = {path: node.key_span or node.span for path, node in nodes.items() if path}
    value_spans = {path: node.span for path, node in nodes.items()}
    return Layer(values._replace(spans=spans, value_spans=value_spans, is_embedded=True), tuple(unknown))


def _strip_locations(node: LocatedValue, path: KeyPath, nodes: dict[KeyPath, LocatedValue]) -> Any:
    """Return the plain data of a node, and record it and its descendants in `nodes`."""
    nodes[path] = node
    if isinstance(node.value, Mapping):
        return {key: _strip_locations(item, (*path, key), nodes) for key, item in node.value.items()}
    if isinstance(node.value, list):
        return [_strip_locations(item, (*path, index), nodes) for index, item in enumerate(node.value)]
    return node.value


def _truncate_at_list(path: KeyPath) -> KeyPath:
    """Return the path of the outermost list on a path, or the path itself if it has no index."""
    return next((path[:length] for length, key in enumerate(path) if isinstance(key, int)), path)


def parse_assignment_layer(
    key: Segment, value: Segment, kind: AssignmentKind = "set", *, is_sensitive: bool = False
) -> Layer:
    """Parse `key=value` as Helm parses `--set`, `--set-string` or `--set-literal`, depending on `kind`.

    The caller applies the deployment tool's escaping first.
    """
    if key.text is None:
        return build_unknown_layer(key.span, key.reason)
    text = AssembledText([key, Segment("=", value.span), value])
    secrets = (value.text,) if is_sensitive and value.text else ()
    try:
        flag = set_flag.parse_set_flag(kind, text.text, {})
    except Rejected as rejected:
        errors = map(text.locate_finding, rejected.diagnostics)
        return build_unknown_layer(key.span, "the assignment is not valid", errors)._replace(secrets=secrets)
    values = flag._replace(
        name=key.span.source,
        spans={path: text.locate(span) for path, span in flag.spans.items()},
        value_spans={path: text.locate(span) for path, span in flag.value_spans.items()},
        warnings=tuple(map(text.locate_finding, flag.warnings)),
        is_embedded=True,
    )
    if value.text is not None:
        return Layer(values, secrets=secrets)
    paths = [_truncate_at_list(path) for path, _ in flag.edits]
    unknown = tuple(Unknown(path, value.span, value.reason) for path in paths)
    return Layer(values._replace(data={}, edits=()), unknown)
