"""Trace an object in the chart, or one of its fields, to the values that produce it."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from chartgen import schema, values
from chartgen.chart import install_time
from chartgen.compiler.checks import CheckResult
from chartgen.diff import probe_render
from chartgen.explain import affected_objects
from chartgen.findings import Finding, KeyPath, Rejected, format_path, truncate_text
from chartgen.manifests import origin
from chartgen.render.document import Document, resolve_placeholders
from chartgen.secrets.redact import redact_data
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap
from chartgen.values.placeholders import Expression
from chartgen.values.user_text import replace_nonprintable

# an object reference in kubectl's notation: StatefulSet/consul-server
OBJECT_REFERENCE = re.compile(r"([A-Za-z]+)/([a-zA-Z0-9.-]+)")


@dataclass(frozen=True, slots=True)
class ObjectTrace:
    """The values that produce a Kubernetes object or one of its fields."""

    name: str
    file: str
    # empty if the whole object is traced
    field: str
    # (path, value, origin) of each value that affects the field, or each non-default value that the object reads
    values: tuple[tuple[KeyPath, Any, str], ...]
    # the number of default values that the object reads
    default_count: int = 0
    # (path, value, origin) of each field that a patch, flag or extra manifest sets
    transformed: tuple[tuple[KeyPath, Any, str], ...] = ()


def trace_object(query: str, field: str, checked: CheckResult) -> ObjectTrace:
    """Trace an object such as `StatefulSet/consul-server`, or one of its fields such as `spec.replicas`.

    Raise `Rejected` if the values have errors, or if the object or field does not exist.
    """
    chart, effective = checked.chart, checked.merged.effective
    if chart is None:
        raise Rejected(checked.findings)
    removed = {removal.document: removal.mark for removal in chart.done.removed} if chart.done is not None else {}
    document = _find_document(query, (*chart.documents, *removed), effective)
    marks = (removed[document],) if document in removed else document.changed_fields
    redacted = redact_data(resolve_placeholders(document.data, _format_expression))
    altered = tuple((mark.path, tree.get_value(redacted, mark.path), mark.changed_by) for mark in marks)
    name, file = _format_object_name(document, effective), f"templates/{document.template}"
    if not field:
        rows = [_trace_value(path, checked) for path in sorted(document.reads)]
        overridden = tuple(row for row in rows if row[2] != "default")
        return ObjectTrace(name, file, "", overridden, len(rows) - len(overridden), altered)
    # `spec.containers[0].image`
    steps = re.findall(r"([^.\[\]]+)|\[(\d+)\]", field)
    path = tuple(int(number) if number else name for name, number in steps)
    value = tree.get_value(document.data, path)
    if value is None:
        raise Rejected([_report_unknown_field(field, document, path)])
    if document.field_spans:
        span = origin.locate_field(document.field_spans, path)
        written = (path, tree.get_value(redacted, path), f"{span.source}:{span.line}")
        return ObjectTrace(name, file, field, (), transformed=(written,))
    altered = tuple(mark for mark in altered if paths_overlap(mark[0], path))
    affecting = tuple(_trace_value(read, checked) for read in _iter_affecting_paths(document, path, effective))
    return ObjectTrace(name, file, field, affecting, transformed=altered)


def _format_expression(expression: Expression) -> str:
    return "{{ " + expression.text + " }}"


def format_trace(trace: ObjectTrace) -> str:
    """Format a trace as a table of paths, values and origins."""
    origins = (*trace.values, *trace.transformed)
    rows = [
        tuple(map(replace_nonprintable, (format_path(path), _abbreviate_value(value), set_by)))
        for path, value, set_by in origins
    ]
    path_width, value_width = (max((len(row[column]) for row in rows), default=0) for column in (0, 1))
    lines = [f"{trace.name}  {trace.file}" + (f"  {trace.field}" if trace.field else ""), ""]
    lines += [f"  {path:<{path_width}}  {value:<{value_width}}  {set_by}" for path, value, set_by in rows]
    if trace.field and not rows:
        lines.append("  no value affects this field")
    elif not trace.field and (trace.default_count or not rows):
        lines.append(f"  {'and ' if rows else ''}{trace.default_count} default values")
    return "\n".join(lines) + "\n"


def serialize_trace(trace: ObjectTrace) -> dict[str, Any]:
    """Convert a trace to JSON data (schema/answers/explain.schema.json)."""
    return {
        "kind": "object",
        "object": trace.name,
        "file": trace.file,
        "field": trace.field,
        "values": [
            {"path": format_path(path), "value": value, "setBy": set_by} for path, value, set_by in trace.values
        ],
        "defaults": trace.default_count,
        "altered": [
            {"path": format_path(path), "value": value, "by": set_by} for path, value, set_by in trace.transformed
        ],
    }


def _format_object_name(document: Document, effective: Mapping[str, Any]) -> str:
    """Return an object's kind and name, such as Service/RELEASE-consul-dns."""
    names = install_time.make_name_evaluator(
        effective, affected_objects.PLACEHOLDER_TARGET.release, affected_objects.PLACEHOLDER_TARGET.namespace
    )
    return f"{document.kind}/{resolve_placeholders(document.name, names)}"


def _find_document(query: str, documents: Sequence[Document], effective: Mapping[str, Any]) -> Document:
    """Return the object for a `Kind/name` query, with or without the release prefix.

    Raise `Rejected` unless exactly one object matches.
    """
    kind, _, name = query.partition("/")
    same_kind = [document for document in documents if document.kind.lower() == kind.lower()]
    by_title = {_format_object_name(document, effective): document for document in same_kind}
    for suffix in (f"/{name}", f"-{name}", f"-{name.removeprefix('consul-')}"):
        matches = [document for title, document in by_title.items() if title.endswith(suffix)]
        if len(matches) == 1:
            return matches[0]
    kinds = ", ".join(sorted({document.kind for document in documents}))
    hint = f"objects of this kind: {', '.join(by_title)}" if by_title else f"kinds in the chart: {kinds}"
    message = f"the chart has no object {query} with these values"
    raise Rejected([Finding("unknown-object", message, found=query, hint=hint)])


def _report_unknown_field(field: str, document: Document, path: KeyPath) -> Finding:
    """Return the finding for an unknown field, with a hint about the content of its nearest parent."""
    parent: KeyPath = next(
        (
            ancestor
            for ancestor in tree.iter_ancestors(path[:-1])
            if tree.get_value(document.data, ancestor) is not None
        ),
        (),
    )
    content = tree.get_value(document.data, parent)
    keys = ", ".join(content) if isinstance(content, dict) else ""
    if isinstance(content, list):
        keys = f"{len(content)} items"
    hint = f"{format_path(parent) or 'the object'} has {keys}" if keys else ""
    return Finding("unknown-field", f"the {document.kind} has no field {field}", found=field, hint=hint)


def _iter_affecting_paths(document: Document, path: KeyPath, effective: Mapping[str, Any]) -> Iterator[KeyPath]:
    """Yield the path of each value whose change would alter the field or remove the object."""
    before = probe_render.render_trial(effective, affected_objects.PLACEHOLDER_TARGET, only=document.template)
    if before is None:
        return
    key = probe_render.resolve_identity(document, before.evaluate)
    for read in sorted(document.reads):
        for alternative in affected_objects.iter_alternative_values(effective, read):
            after = probe_render.render_trial(
                tree.replace_value(effective, read, alternative),
                affected_objects.PLACEHOLDER_TARGET,
                only=document.template,
            )
            # if the template still renders other objects, the value only renamed this one
            versions = before.find_changed_documents(after).get(key, ()) if after is not None else ()
            if (versions and after is not None and not after.documents) or (
                len(versions) == 2 and tree.get_value(versions[0].data, path) != tree.get_value(versions[1].data, path)
            ):
                yield read
                break


def _trace_value(path: KeyPath, checked: CheckResult) -> tuple[KeyPath, Any, str]:
    """Return the path, redacted value and origin of a value.

    For a map that is only partly overridden, the origin is the location of an override.
    """
    value, sources = tree.get_value(checked.merged.effective, path), checked.merged.sources
    set_by = values.describe_origin(path, sources)
    if set_by == "default" and value != tree.get_value(schema.load_defaults(), path):
        for span in values.find_key_spans(path, sources, exact=True):
            set_by = f"{span.source}:{span.line}"
    return path, redact_data(value, path), set_by


def _abbreviate_value(value: Any) -> str:
    return truncate_text(value if isinstance(value, str) else json.dumps(value, ensure_ascii=False), 60)
