"""Describe a key, finding code, annotation, resource or object for `chartgen explain`."""

import re
from typing import Any

from chartgen import rules, schema, values
from chartgen.compiler.checks import CheckResult
from chartgen.explain import annotations, origins, resources
from chartgen.explain.keys import (
    format_key_details,
    format_section_keys,
    iter_related_rules,
    iter_schema_rows,
    list_affected_objects,
    serialize_key,
    summarize_key,
)
from chartgen.explain.layout import format_markdown, format_row, format_table, wrap_paragraph
from chartgen.explain.lookup import KeySchema, find_key_by_name, split_key_name
from chartgen.explain.origins import ObjectTrace
from chartgen.explain.resources import ResourceField
from chartgen.findings import Finding, Rejected, format_path, has_errors
from chartgen.findings.kinds import OLD_CODES, get_severity
from chartgen.report.terminal import make_painter
from chartgen.schema import nodes, removed, suggest
from chartgen.schema.annotations import PREFIX
from chartgen.secrets.redact import redact_data
from chartgen.validation import unknown_keys
from chartgen.values import tree

# the maximum number of suggested keys
_MAX_CANDIDATES = 12


def explain_as_text(
    query: str, checked: CheckResult, field: str = "", *, width: int = 100, colour: bool = False
) -> str:
    """Describe a key, finding code, annotation, resource or object as text.

    An empty query lists the sections. Raise `Rejected` with suggestions if nothing matches.
    """
    if key := _resolve_annotation(query, field):
        return format_markdown(f"# {key}\n\n{annotations.describe_annotation_key(key)}", width, colour)
    subject = _resolve_query(query, checked, field)
    if isinstance(subject, ObjectTrace):
        return origins.format_trace(subject)
    if isinstance(subject, ResourceField):
        return resources.format_resource_field(subject, width, colour)
    if isinstance(subject, str):
        return format_markdown(rules.load_finding_page(subject), width, colour)
    if isinstance(subject, removed.RemovedValue):
        lines = [query, "", *wrap_paragraph(f"Removed after chart {subject.last}: {subject.why}.", width), ""]
        lines += format_row("instead", _describe_replacement(subject), width)
    elif isinstance(subject, list):
        lines = [f"{query} is not a top-level key. These keys match:", ""]
        lines += format_table([summarize_key(candidate.name, candidate.schema) for candidate in subject], width)
    elif not subject.path:
        lines = ["Top-level sections. To list a section's keys, run `chartgen explain SECTION`.", ""]
        lines += format_section_keys(subject, width)[2:]
    else:
        lines = [
            make_painter(colour)(subject.name, "1"),
            "",
            *wrap_paragraph(subject.schema.get("description", ""), width),
            "",
        ]
        lines += format_key_details(subject, checked, width)
        lines += format_section_keys(subject, width) if subject.keys else []
    return "\n".join(lines) + "\n"


def explain_as_data(query: str, checked: CheckResult, field: str = "") -> dict[str, Any]:
    """Describe a key, finding code, annotation, resource or object as data (explain.schema.json).

    Raise `Rejected` with suggestions if nothing matches.
    """
    if key := _resolve_annotation(query, field):
        return annotations.serialize_annotation_key(key)
    subject = _resolve_query(query, checked, field)
    if isinstance(subject, ObjectTrace):
        return origins.serialize_trace(subject)
    if isinstance(subject, ResourceField):
        return resources.serialize_resource_field(subject)
    if isinstance(subject, str):
        kind = rules.index_finding_kinds()[subject]
        return {
            "kind": "finding", "code": subject, "meaning": kind.text, "page": rules.load_finding_page(subject),
            "severity": get_severity(kind.weight), "lenient": get_severity(kind.weight, lenient=True),
        }  # fmt: skip
    if isinstance(subject, removed.RemovedValue):
        return {
            "kind": "removed",
            "path": query,
            "lastRelease": subject.last,
            "why": subject.why,
            "today": _describe_replacement(subject),
        }
    if isinstance(subject, list):
        return {
            "kind": "candidates",
            "keys": [serialize_key(candidate.name, candidate.schema) for candidate in subject],
        }
    keys = [serialize_key(key, nodes.resolve_refs(child)) for key, child in subject.keys.items()]
    if not subject.path:
        return {"kind": "sections", "keys": keys}
    is_list = "items" in subject.schema
    result: dict[str, Any] = {
        "kind": "section" if subject.keys and not is_list else "setting",
        "path": subject.name,
        "description": subject.schema.get("description", ""),
        "facts": dict(iter_schema_rows(subject)),
        "default": subject.default,
        "rules": [{"code": code, "meaning": reason} for code, reason in iter_related_rules(subject)],
        "keys": keys,
    }
    if not has_errors(checked.findings):
        result["reaches"] = [
            {"object": name, "file": file} for name, file in list_affected_objects(subject, checked)[0]
        ]
    if not is_list and not subject.keys:
        value = redact_data(tree.get_value(checked.merged.effective, subject.path), subject.path)
        result |= {"value": value, "setBy": values.describe_origin(subject.path, checked.merged.sources)}
    return result


def _resolve_annotation(query: str, field: str) -> str:
    """Return the full key of the annotation or label that a query names, or "".

    Raise `Rejected` for an unknown key with one of Consul's prefixes.
    """
    # a single word is the name of a value
    if field or not re.search("[-_/]", query) or query in rules.index_finding_kinds():
        return ""
    key = annotations.resolve_annotation_key(query)
    if not key and PREFIX in query:
        closest = annotations.suggest_annotation_key(query)
        hint = f"did you mean {closest}?" if closest else "see docs/reference/annotations.md"
        raise Rejected([Finding("unknown-key", f"unknown annotation {query}", found=query, hint=hint)])
    return key


def _resolve_query(
    query: str, checked: CheckResult, field: str
) -> ObjectTrace | ResourceField | str | KeySchema | removed.RemovedValue | list[KeySchema]:
    """Resolve a query to an object, a finding code, a current or removed key, a resource, or suffix matches.

    An empty query resolves to the whole schema. Raise `Rejected` with suggestions if nothing matches.
    """
    if origins.OBJECT_REFERENCE.fullmatch(query):
        return origins.trace_object(query, field, checked)
    if field:
        message, expected = (
            f"{query} is not an object, so it has no field {field}",
            "KIND/NAME, such as StatefulSet/consul-server",
        )
        raise Rejected([Finding("unknown-object", message, found=query, expected=expected)])
    if not query:
        return KeySchema("", (), schema.load_full_schema(), None)
    code = OLD_CODES.get(query, query)
    if code in rules.index_finding_kinds():
        return code
    if (key_schema := find_key_by_name(query)) is not None:
        return key_schema
    if (removal := removed.find_removal(tuple(split_key_name(query)))) is not None:
        return removal
    candidates = _find_keys_by_suffix(query)
    # `Gateway` is a kind, while `gateway` may be the end of a key
    if (query[0].isupper() or not candidates) and (resource_field := resources.find_resource_field(query)):
        return resource_field
    if not candidates:
        raise Rejected([_report_unknown_query(query)])
    return candidates if len(candidates) > 1 else candidates[0]


def _find_keys_by_suffix(name: str) -> list[KeySchema]:
    """Return the keys whose paths end with a dotted name, ignoring case."""
    suffix = [key.lower() for key in split_key_name(name)]
    paths = (path for path in schema.index_defaults() if [str(key).lower() for key in path][-len(suffix) :] == suffix)
    return [key_schema for key_schema in map(find_key_by_name, map(format_path, paths)) if key_schema is not None]


def _describe_replacement(removal: removed.RemovedValue) -> str:
    """Describe what to use instead of a removed key."""
    return f"set {format_path(removal.to)}" if removal.to else removal.advice


def _report_unknown_query(query: str) -> Finding:
    """Return the error for a query that matches no key or finding code, with suggestions."""
    if "-" in query and "." not in query:
        codes = [*rules.index_finding_kinds()]
        closest = suggest.find_closest_name(query, codes) or annotations.suggest_annotation_key(query)
        hint = f"did you mean {closest}?" if closest else "`chartgen rules` lists all codes"
        return Finding("unknown-key", f"unknown finding code {query}", found=query, hint=hint)
    if "." not in query and (matches := nodes.find_paths_named(query)):
        ellipsis = ", …" if len(matches) > _MAX_CANDIDATES else ""
        listed = ", ".join(map(format_path, matches[:_MAX_CANDIDATES])) + ellipsis
        hint = f"did you mean {listed}?" if len(matches) == 1 else f"did you mean one of {listed}?"
        return Finding("unknown-key", f"unknown top-level key {query}", found=query, hint=hint)
    # report the first key that does not exist
    keys, siblings = split_key_name(query), schema.load_full_schema()["properties"]
    for length in range(1, len(keys)):
        key_schema = find_key_by_name(".".join(keys[:length]))
        if key_schema is None:
            return unknown_keys.explain_unknown_key(tuple(keys[:length]), siblings)
        siblings = key_schema.keys
    return unknown_keys.explain_unknown_key(tuple(query.split(".")), siblings)
