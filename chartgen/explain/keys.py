"""Describe a key of the values: its type, default, effective value, affected objects and rules."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

from chartgen import bundle, rules, schema, values
from chartgen.compiler.checks import CheckResult
from chartgen.explain import affected_objects
from chartgen.explain.layout import format_json_or_yaml, format_row, format_table
from chartgen.explain.lookup import KeySchema
from chartgen.findings import KeyPath, format_path, has_errors
from chartgen.findings.hints import format_file_command
from chartgen.schema import describe, nodes
from chartgen.secrets.redact import redact_data
from chartgen.validation import install_time
from chartgen.values import tree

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
        lines += format_row("" if label == previous_label else label, text, width)
    return lines


def _truncate_rows(label: str, items: Sequence[str], limit: int | None) -> list[tuple[str, str]]:
    """Return rows for the first `limit` items, followed by a count of the rest."""
    rows = [(label, text) for text in items[:limit]]
    omitted = len(items) - len(rows)
    return [*rows, (label, f"and {omitted} more (--format json lists all)")] if omitted else rows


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


def format_section_keys(key_schema: KeySchema, width: int) -> list[str]:
    """Format a table of a section's keys, with the default and a one-sentence description of each."""
    title = "keys of each item" if "items" in key_schema.schema else "keys"
    rows = [summarize_key(key, nodes.resolve_refs(child)) for key, child in key_schema.keys.items()]
    return ["", f"  {title}", *format_table(rows, width)]


def summarize_key(name: str, node: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return a key's name, its default and the first sentence of its description."""
    default = format_json_or_yaml(node["default"]) if "default" in node else ""
    first_sentence = re.split(r"(?<=[.;])\s", node.get("description", ""), maxsplit=1)[0].rstrip(";")
    return name, default if len(default) <= 24 and "\n" not in default else "…", first_sentence


def serialize_key(name: str, node: Mapping[str, Any]) -> dict[str, Any]:
    default = {"default": node["default"]} if "default" in node else {}
    return {"name": name, **default, "description": node.get("description", "")}
