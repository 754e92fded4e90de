"""Describe a key, section, finding code or object for `chartgen explain`."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from textwrap import wrap
from typing import Any

from chartgen import bundle, rules, schema, values
from chartgen.compiler.checks import CheckResult
from chartgen.explain import affected_objects, annotations, origins
from chartgen.explain.lookup import KeySchema, find_key_by_name, split_key_name
from chartgen.explain.origins import ObjectTrace
from chartgen.findings import Finding, KeyPath, Rejected, format_path, has_errors
from chartgen.findings.hints import format_file_command
from chartgen.findings.kinds import OLD_CODES, get_severity
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.report.terminal import make_painter
from chartgen.schema import describe, nodes, removed, suggest
from chartgen.schema.annotations import PREFIX
from chartgen.secrets.redact import redact_data
from chartgen.validation import install_time, unknown_keys
from chartgen.values import tree
from chartgen.values.user_text import replace_nonprintable

_LABEL_WIDTH = 11
_CODE_SPAN = re.compile("`[^`]+`")
# the maximum number of suggested keys
_MAX_CANDIDATES = 12
# the maximum number of rules listed for a value; hundreds of rules read some booleans
_MAX_RULES = 25


def describe_types(node: Mapping[str, Any]) -> str:
    """Return a short description of the types that a schema node accepts."""
    return describe.format_type_name(node, schema.load_full_schema()["$defs"]).replace("`", "")


def iter_related_rules(key_schema: KeySchema) -> Iterator[tuple[str, str]]:
    """Yield (code, summary) for each rule that reads a key, one of its children or one of its parents.

    Rules that read the fewest values come first.
    """
    ancestors = {format_path(path) for path in tree.iter_ancestors(key_schema.path)}
    prefix = f"{format_path(key_schema.path)}."
    for code, read_paths in sorted(
        bundle.load_table("rule_reads").items(), key=lambda entry: (len(entry[1]), entry[0])
    ):
        if not ancestors.isdisjoint(read_paths) or any(path.startswith(prefix) for path in read_paths):
            yield code, rules.index_finding_kinds()[code].text


def explain_as_text(
    query: str, checked: CheckResult, field: str = "", *, width: int = 100, colour: bool = False
) -> str:
    """Describe a key, section, finding code or object as text. An empty query lists the sections.

    Raise `Rejected` with suggestions if nothing matches.
    """
    if key := _resolve_annotation(query, field):
        return format_markdown(f"# {key}\n\n{annotations.describe_annotation_key(key)}", width, colour)
    subject = _resolve_query(query, checked, field)
    if isinstance(subject, ObjectTrace):
        return origins.format_trace(subject)
    if isinstance(subject, str):
        return format_markdown(rules.load_finding_page(subject), width, colour)
    if isinstance(subject, removed.RemovedValue):
        lines = [query, "", *_wrap_paragraph(f"Removed after chart {subject.last}: {subject.why}.", width), ""]
        lines += _format_row("instead", _describe_replacement(subject), width)
    elif isinstance(subject, list):
        lines = [f"{query} is not a top-level key. These keys match:", ""]
        lines += _format_table([_summarize_key(candidate.name, candidate.schema) for candidate in subject], width)
    elif not subject.path:
        lines = ["Top-level sections. To list a section's keys, run `chartgen explain SECTION`.", ""]
        lines += _format_section_keys(subject, width)[2:]
    else:
        lines = [
            make_painter(colour)(subject.name, "1"),
            "",
            *_wrap_paragraph(subject.schema.get("description", ""), width),
            "",
        ]
        lines += format_key_details(subject, checked, width)
        lines += _format_section_keys(subject, width) if subject.keys else []
    return "\n".join(lines) + "\n"


def format_key_details(
    key_schema: KeySchema, checked: CheckResult | None, width: int, limit: int | None = None
) -> list[str]:
    """Format a key's type, default and related rules as table lines.

    With `checked`, also include the key's current value and affected objects. `limit` caps the number of objects and
    rules listed.
    """
    rows = [*iter_schema_rows(key_schema)]
    if checked is not None:
        rows += [
            ("value", _format_effective_value(key_schema, *row)) for row in list_effective_values(key_schema, checked)
        ]
        objects, reason = list_affected_objects(key_schema, checked)
        rows += _truncate_rows("affects", [f"{name}  {file}" for name, file in objects] or [reason], limit)
    rows += _truncate_rows(
        "rules", [f"{code}: {text}" for code, text in iter_related_rules(key_schema)], limit or _MAX_RULES
    )
    lines = []
    for (previous_label, _), (label, text) in pairwise([("", ""), *rows]):
        lines += _format_row("" if label == previous_label else label, text, width)
    return lines


def _truncate_rows(label: str, items: Sequence[str], limit: int | None) -> list[tuple[str, str]]:
    """Return rows for the first `limit` items, followed by a count of the rest."""
    rows = [(label, text) for text in items[:limit]]
    omitted = len(items) - len(rows)
    return [*rows, (label, f"and {omitted} more (--format json lists all)")] if omitted else rows


def explain_as_data(query: str, checked: CheckResult, field: str = "") -> dict[str, Any]:
    """Describe a key, section, finding code or object as data (schema/answers/explain.schema.json).

    Raise `Rejected` with suggestions if nothing matches.
    """
    if key := _resolve_annotation(query, field):
        return annotations.serialize_annotation_key(key)
    subject = _resolve_query(query, checked, field)
    if isinstance(subject, ObjectTrace):
        return origins.serialize_trace(subject)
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
            "keys": [_serialize_key(candidate.name, candidate.schema) for candidate in subject],
        }
    keys = [_serialize_key(key, nodes.resolve_refs(child)) for key, child in subject.keys.items()]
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
) -> ObjectTrace | str | KeySchema | removed.RemovedValue | list[KeySchema]:
    """Resolve a query to an object, a finding code, a current or removed key, or several suffix matches.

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


def _wrap_paragraph(text: str, width: int) -> list[str]:
    return wrap(text, width - 2, initial_indent="  ", subsequent_indent="  ")


def _format_row(label: str, text: str, width: int) -> list[str]:
    """Format a label and its wrapped text, preserving line breaks."""
    margin = " " * (_LABEL_WIDTH + 2)
    rows: list[str] = []
    for line in map(replace_nonprintable, text.split("\n")):
        rows += wrap(line, width - len(margin), break_on_hyphens=False, replace_whitespace=False) or [""]
    return [f"  {label:<{_LABEL_WIDTH}}{rows[0]}", *(margin + row for row in rows[1:])]


def iter_schema_rows(key_schema: KeySchema) -> Iterator[tuple[str, str]]:
    """Yield a (label, text) row for each property of a key, such as its type, default and example."""
    node = key_schema.schema
    is_section = bool(key_schema.keys) and "items" not in node and "default" not in node
    if not is_section:
        bounds = [f"{text} {node[keyword]}" for keyword, text in describe.BOUND_PHRASES.items() if keyword in node]
        yield "type", ", ".join([describe_types(node), *bounds])
        if "patternErrorMessage" in node:
            yield "written as", node["patternErrorMessage"].removeprefix(schema.EXPECTED_PREFIX)
        if "default" in node:
            yield "default", format_json_or_yaml(key_schema.default)
    examples = [*node.get("examples", ()), *nodes.expand_snippets(node)]
    if examples:
        yield "example", format_json_or_yaml(examples[0])
    if node.get("x-templated"):
        yield "templates", "strings are evaluated as Helm templates"
    if key_schema.path in install_time.list_value_paths():
        reason = bundle.load_table("install_time").get(key_schema.name)
        restriction = f"must be known at build time: {reason}"
        yield "install", restriction if reason else f"can be an install-time value: --late {key_schema.name}"
    if node.get("deprecationMessage"):
        yield "deprecated", str(node["deprecationMessage"])


def list_effective_values(key_schema: KeySchema, checked: CheckResult) -> list[tuple[KeyPath, Any, str]]:
    """Return (path, value, origin) for a key's effective value, or for each non-default value in a section."""
    merged, path = checked.merged._replace(effective=redact_data(checked.merged.effective)), key_schema.path
    value = tree.get_value(merged.effective, path)
    if isinstance(value, list):
        # `origins` has a row for each item
        return [(path, value, values.describe_origin(path, merged.sources))]
    rows = values.iter_origins(merged, schema.load_defaults())
    return [row for row in rows if row[0] == path or (row[0][: len(path)] == path and row[2] != "default")]


def _format_effective_value(key_schema: KeySchema, path: KeyPath, value: Any, set_by: str) -> str:
    """Format the effective value of a key, or of one value in a section."""
    if path != key_schema.path:
        return f"{format_path(path)}: {format_json_or_yaml(value)}  ({set_by})"
    return "the default" if set_by == "default" else f"{format_json_or_yaml(value)}\nset by: {set_by}"


def list_affected_objects(key_schema: KeySchema, checked: CheckResult) -> tuple[list[tuple[str, str]], str]:
    """Return the (object, file) pairs that the key affects with these values, and a reason if there are none."""
    if has_errors(checked.findings):
        files = [source.name for source in checked.merged.sources]
        return [], f"unknown because the values have errors; run `{format_file_command('check', files)}`"
    if objects := affected_objects.find_affected_objects(key_schema.path, checked.merged.effective):
        return objects, ""
    toggles = [(*ancestor, "enabled") for ancestor in tree.iter_ancestors(key_schema.path[:-1])]
    disabled = next((toggle for toggle in toggles if tree.get_value(checked.view, toggle) is False), None)
    return [], "nothing with these values" + (f", because {format_path(disabled)} is false" if disabled else "")


def _format_section_keys(key_schema: KeySchema, width: int) -> list[str]:
    """Format a table of a section's keys, with the default and a one-sentence description of each."""
    title = "keys of each item" if "items" in key_schema.schema else "keys"
    rows = [_summarize_key(key, nodes.resolve_refs(child)) for key, child in key_schema.keys.items()]
    return ["", f"  {title}", *_format_table(rows, width)]


def _summarize_key(name: str, node: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return a key's name, its default and the first sentence of its description."""
    default = format_json_or_yaml(node["default"]) if "default" in node else ""
    first_sentence = re.split(r"(?<=[.;])\s", node.get("description", ""), maxsplit=1)[0].rstrip(";")
    return name, default if len(default) <= 24 and "\n" not in default else "…", first_sentence


def _format_table(rows: Sequence[tuple[str, str, str]], width: int) -> list[str]:
    key_width, default_width = (max(len(row[column]) for row in rows) for column in (0, 1))
    lines = []
    for key, default, summary in rows:
        line = f"    {key:<{key_width}}  {default:<{default_width}}  {summary}"
        lines.append(line.rstrip() if len(line) <= width else line[: width - 1].rstrip() + "…")
    return lines


def _serialize_key(name: str, node: Mapping[str, Any]) -> dict[str, Any]:
    default = {"default": node["default"]} if "default" in node else {}
    return {"name": name, **default, "description": node.get("description", "")}


def format_json_or_yaml(value: Any) -> str:
    """Format a value as one line of JSON or, if that is long, as YAML or a raw string."""
    text = json.dumps(value, ensure_ascii=False)
    if len(text) <= 60:
        return text
    return (value if isinstance(value, str) else format_block_yaml(value)).rstrip("\n")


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


def format_markdown(markdown: str, width: int, colour: bool) -> str:
    """Format Markdown for a terminal with bold headings, indented code and wrapped text."""
    lines: list[str] = []
    is_code = False
    for line in markdown.splitlines():
        if line.startswith("```"):
            is_code = not is_code
        elif is_code:
            lines.append(f"    {line}".rstrip())
        elif line.startswith("#"):
            lines.append(make_painter(colour)(line.lstrip("# "), "1"))
        else:
            # do not wrap inside code spans
            unbreakable = _CODE_SPAN.sub(lambda span: span[0].replace(" ", "\xa0"), line)
            indent = "  " if line.startswith("- ") else ""
            wrapped = wrap(unbreakable, width, break_on_hyphens=False, subsequent_indent=indent, break_long_words=False)
            lines += [wrapped_line.replace("\xa0", " ") for wrapped_line in wrapped] or [""]
    return "\n".join(lines) + "\n"
