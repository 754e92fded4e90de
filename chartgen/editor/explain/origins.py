"""Finds the values that an object of the chart, or a field of an object, comes from."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from chartgen import schema, values
from chartgen.chart import install_time
from chartgen.compiler.checks import Checked
from chartgen.diff import trials
from chartgen.editor.explain import reach
from chartgen.findings import Finding, Path, Rejected, dotted
from chartgen.render.document import Document, resolved
from chartgen.secrets.redact import redact
from chartgen.values import tree
from chartgen.values.placeholders import Expression
from chartgen.values.reads import touches
from chartgen.values.user_text import visible
from chartgen.verify import origin

# an object as kubectl writes it: StatefulSet/consul-server
OBJECT = re.compile(r"([A-Za-z]+)/([a-zA-Z0-9.-]+)")


@dataclass(frozen=True, slots=True)
class Origins:
    """The values that an object, or a field of it, comes from: (path, value, what set it) of each.

    For an object, these are the values that its template reads, without the defaults; `defaults` is the number of those. For
    a field, these are the values that change it. `altered` are the fields that patches and flags changed: (path, value, patch
    or flag).
    """

    name: str
    file: str
    field: str
    values: tuple[tuple[Path, Any, str], ...]
    defaults: int = 0
    altered: tuple[tuple[Path, Any, str], ...] = ()


def origins(what: str, field: str, checked: Checked) -> Origins:
    """The origins of an object such as `StatefulSet/consul-server`, or of a field in it such as `spec.replicas`.

    Raises Rejected if the values have errors, or if there is no such object or field.
    """
    chart, effective = checked.chart, checked.merged.effective
    if chart is None:
        raise Rejected(checked.findings)
    removed = {each.document: each.mark for each in chart.done.gone} if chart.done is not None else {}
    document = _named(what, (*chart.documents, *removed), effective)
    marks = (removed[document],) if document in removed else document.marks
    redacted = redact(resolved(document.data, _readable))
    altered = tuple((mark.path, tree.at(redacted, mark.path), mark.by) for mark in marks)
    name, file = _title(document, effective), f"templates/{document.template}"
    if not field:
        rows = [_row(path, checked) for path in sorted(document.reads)]
        own = tuple(row for row in rows if row[2] != "default")
        return Origins(name, file, "", own, len(rows) - len(own), altered)
    # `spec.containers[0].image`
    steps = re.findall(r"([^.\[\]]+)|\[(\d+)\]", field)
    path = tuple(int(number) if number else name for name, number in steps)
    value = tree.at(document.data, path)
    if value is None:
        raise Rejected([_no_field(field, document, path)])
    if document.written:
        span = origin.written_at(document.written, path)
        written = (path, tree.at(redacted, path), f"{span.source}:{span.line}")
        return Origins(name, file, field, (), altered=(written,))
    altered = tuple(mark for mark in altered if touches(mark[0], path))
    changing = tuple(_row(read, checked) for read in _changing(document, path, effective))
    return Origins(name, file, field, changing, altered=altered)


def _readable(expression: Expression) -> str:
    return "{{ " + expression.text + " }}"


def text(found: Origins) -> str:
    origins = (*found.values, *found.altered)
    rows = [tuple(map(visible, (dotted(path), _short(value), by))) for path, value, by in origins]
    first, second = (max((len(row[column]) for row in rows), default=0) for column in (0, 1))
    lines = [f"{found.name}  {found.file}" + (f"  {found.field}" if found.field else ""), ""]
    lines += [f"  {path:<{first}}  {value:<{second}}  {by}" for path, value, by in rows]
    if found.field and not rows:
        lines.append("  no value changes this field")
    elif not found.field and (found.defaults or not rows):
        lines.append(f"  {'and ' if rows else ''}{found.defaults} values with their defaults")
    return "\n".join(lines) + "\n"


def data(found: Origins) -> dict[str, Any]:
    """The origins as data (the shape of schema/answers/explain.schema.json)."""
    return {
        "kind": "object",
        "object": found.name,
        "file": found.file,
        "field": found.field,
        "values": [{"path": dotted(path), "value": value, "setBy": by} for path, value, by in found.values],
        "defaults": found.defaults,
        "altered": [{"path": dotted(path), "value": value, "by": by} for path, value, by in found.altered],
    }


def _title(document: Document, effective: Mapping[str, Any]) -> str:
    """The kind and name of an object, such as Service/RELEASE-consul-dns."""
    names = install_time.named(effective, reach.TARGET.release, reach.TARGET.namespace)
    return f"{document.kind}/{resolved(document.name, names)}"


def _named(what: str, documents: Sequence[Document], effective: Mapping[str, Any]) -> Document:
    """The object with this kind and name. The name may be without the prefix of the release."""
    kind, _, name = what.partition("/")
    same_kind = [document for document in documents if document.kind.lower() == kind.lower()]
    of_kind = {_title(document, effective): document for document in same_kind}
    for ending in (f"/{name}", f"-{name}", f"-{name.removeprefix('consul-')}"):
        alike = [document for title, document in of_kind.items() if title.endswith(ending)]
        if len(alike) == 1:
            return alike[0]
    kinds = ", ".join(sorted({document.kind for document in documents}))
    hint = f"objects of this kind: {', '.join(of_kind)}" if of_kind else f"kinds in the chart: {kinds}"
    message = f"with these values the chart has no object {what}"
    raise Rejected([Finding("unknown-object", message, found=what, hint=hint)])


def _no_field(field: str, document: Document, path: Path) -> Finding:
    """The finding that an object has no such field, with what there is at the nearest field above it."""
    parent: Path = next((above for above in tree.upwards(path[:-1]) if tree.at(document.data, above) is not None), ())
    content = tree.at(document.data, parent)
    keys = ", ".join(content) if isinstance(content, dict) else ""
    if isinstance(content, list):
        keys = f"{len(content)} items"
    hint = f"{dotted(parent) or 'it'} has {keys}" if keys else ""
    return Finding("unknown-field", f"the {document.kind} has no field {field}", found=field, hint=hint)


def _changing(document: Document, path: Path, effective: Mapping[str, Any]) -> Iterator[Path]:
    """The values that change the field, or the chart without the object, if they are different."""
    before = trials.rendered(effective, reach.TARGET, only=document.template)
    if before is None:
        return
    key = trials.installed(document, before.answer)
    for read in sorted(document.reads):
        for other in reach.others(effective, read):
            after = trials.rendered(tree.replaced(effective, read, other), reach.TARGET, only=document.template)
            # with other objects only, the name changes
            both = before.different(after).get(key, ()) if after is not None else ()
            if (both and after is not None and not after.documents) or (
                len(both) == 2 and tree.at(both[0].data, path) != tree.at(both[1].data, path)
            ):
                yield read
                break


def _row(path: Path, checked: Checked) -> tuple[Path, Any, str]:
    """The path, the value, and what set it, or else the first value in it that is not the default."""
    value, sources = tree.at(checked.merged.effective, path), checked.merged.sources
    by = values.set_by(path, sources)
    if by == "default" and value != tree.at(schema.defaults(), path):
        for span in values.spans_of(path, sources, exact=True):
            by = f"{span.source}:{span.line}"
    return path, redact(value, path), by


def _short(value: Any) -> str:
    text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    return text if len(text) <= 60 else text[:57] + "..."
