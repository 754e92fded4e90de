"""Describe a key, section, finding code or object for `chartgen explain`."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from textwrap import wrap
from typing import Any

from chartgen import bundle, rules, schema, values
from chartgen.compiler.checks import Checked
from chartgen.explain import affected_objects, origins
from chartgen.explain.lookup import Setting, segments, setting_named
from chartgen.explain.origins import Origins
from chartgen.findings import Finding, Path, Rejected, any_error, dotted
from chartgen.findings.hints import on_files
from chartgen.findings.kinds import OLD_CODES, severity
from chartgen.render.yaml_writer import block_yaml
from chartgen.report.terminal import painter
from chartgen.schema import describe, nodes, removed, suggest
from chartgen.secrets.redact import redact
from chartgen.validation import install_time, unknown_keys
from chartgen.values import tree
from chartgen.values.user_text import visible

_LABEL_WIDTH = 11
_CODE = re.compile("`[^`]+`")
# the maximum number of suggested keys
_MAX_CANDIDATES = 12
# the maximum number of rules listed for a value; hundreds of rules read some booleans
_MAX_RULES = 25


def kinds(node: Mapping[str, Any]) -> str:
    """Describe the types that a schema accepts in a few words."""
    return describe.kind(node, schema.document()["$defs"]).replace("`", "")


def rules_about(setting: Setting) -> Iterator[tuple[str, str]]:
    """Yield (code, summary) for each rule that reads the value, part of it, or a section that contains it.

    Rules that read the fewest values come first.
    """
    ancestors = {dotted(path) for path in tree.upwards(setting.path)}
    prefix = f"{dotted(setting.path)}."
    for code, read_paths in sorted(bundle.table("rule_reads").items(), key=lambda entry: (len(entry[1]), entry[0])):
        if not ancestors.isdisjoint(read_paths) or any(path.startswith(prefix) for path in read_paths):
            yield code, rules.kinds()[code].text


def answer(query: str, checked: Checked, field: str = "", *, width: int = 100, colour: bool = False) -> str:
    """Describe a key, section, finding code or object as text. An empty query lists the sections.

    Raise `Rejected` with suggestions if nothing matches.
    """
    subject = _found(query, checked, field)
    if isinstance(subject, Origins):
        return origins.text(subject)
    if isinstance(subject, str):
        return page(rules.page(subject), width, colour)
    if isinstance(subject, removed.Removed):
        lines = [query, "", *_wrap_paragraph(f"Removed after chart {subject.last}: {subject.why}.", width), ""]
        lines += _format_row("instead", _describe_replacement(subject), width)
    elif isinstance(subject, list):
        lines = [f"{query} is not a top-level key. These keys match:", ""]
        lines += _format_table([_summarize_key(candidate.name, candidate.schema) for candidate in subject], width)
    elif not subject.path:
        lines = ["Top-level sections. To list a section's keys, run `chartgen explain SECTION`.", ""]
        lines += _format_keys(subject, width)[2:]
    else:
        lines = [
            painter(colour)(subject.name, "1"),
            "",
            *_wrap_paragraph(subject.schema.get("description", ""), width),
            "",
        ]
        lines += about(subject, checked, width)
        lines += _format_keys(subject, width) if subject.keys else []
    return "\n".join(lines) + "\n"


def about(setting: Setting, checked: Checked | None, width: int, limit: int | None = None) -> list[str]:
    """Format the facts about a key as table lines.

    With `checked`, include its current value and the objects that it affects. `limit` limits the number of objects and
    of rules listed.
    """
    rows = [*facts(setting)]
    if checked is not None:
        rows += [("value", _value(setting, *row)) for row in current(setting, checked)]
        objects, reason = reaches(setting, checked)
        rows += _truncate_rows("affects", [f"{name}  {file}" for name, file in objects] or [reason], limit)
    rows += _truncate_rows("rules", [f"{code}: {text}" for code, text in rules_about(setting)], limit or _MAX_RULES)
    lines = []
    for (previous_label, _), (label, text) in pairwise([("", ""), *rows]):
        lines += _format_row("" if label == previous_label else label, text, width)
    return lines


def _truncate_rows(label: str, items: Sequence[str], limit: int | None) -> list[tuple[str, str]]:
    """Return rows for the first `limit` items, followed by a count of the rest."""
    rows = [(label, text) for text in items[:limit]]
    omitted = len(items) - len(rows)
    return [*rows, (label, f"and {omitted} more (--format json lists all)")] if omitted else rows


def data(query: str, checked: Checked, field: str = "") -> dict[str, Any]:
    """Return the content of `answer` as data (schema/answers/explain.schema.json). Raise `Rejected` likewise."""
    subject = _found(query, checked, field)
    if isinstance(subject, Origins):
        return origins.data(subject)
    if isinstance(subject, str):
        kind = rules.kinds()[subject]
        return {
            "kind": "finding", "code": subject, "meaning": kind.text, "page": rules.page(subject),
            "severity": severity(kind.weight), "lenient": severity(kind.weight, lenient=True),
        }  # fmt: skip
    if isinstance(subject, removed.Removed):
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
    keys = [_serialize_key(key, nodes.resolved(child)) for key, child in subject.keys.items()]
    if not subject.path:
        return {"kind": "sections", "keys": keys}
    is_list = "items" in subject.schema
    result: dict[str, Any] = {
        "kind": "section" if subject.keys and not is_list else "setting",
        "path": subject.name,
        "description": subject.schema.get("description", ""),
        "facts": dict(facts(subject)),
        "default": subject.default,
        "rules": [{"code": code, "meaning": reason} for code, reason in rules_about(subject)],
        "keys": keys,
    }
    if not any_error(checked.findings):
        result["reaches"] = [{"object": name, "file": file} for name, file in reaches(subject, checked)[0]]
    if not is_list and not subject.keys:
        value = redact(tree.at(checked.merged.effective, subject.path), subject.path)
        result |= {"value": value, "setBy": values.set_by(subject.path, checked.merged.sources)}
    return result


def _found(query: str, checked: Checked, field: str) -> Origins | str | Setting | removed.Removed | list[Setting]:
    """Resolve a query to an object, a finding code, a current or removed key, or several suffix matches.

    An empty query resolves to the whole schema. Raise `Rejected` with suggestions if nothing matches.
    """
    if origins.OBJECT.fullmatch(query):
        return origins.origins(query, field, checked)
    if field:
        message, expected = (
            f"{query} is not an object, so it has no field {field}",
            "KIND/NAME, such as StatefulSet/consul-server",
        )
        raise Rejected([Finding("unknown-object", message, found=query, expected=expected)])
    if not query:
        return Setting("", (), schema.document(), None)
    code = OLD_CODES.get(query, query)
    if code in rules.kinds():
        return code
    if (setting := setting_named(query)) is not None:
        return setting
    if (removal := removed.removed(tuple(segments(query)))) is not None:
        return removal
    candidates = _find_by_suffix(query)
    if not candidates:
        raise Rejected([_report_unknown(query)])
    return candidates if len(candidates) > 1 else candidates[0]


def _find_by_suffix(name: str) -> list[Setting]:
    """Return the keys whose paths end with a dotted name, ignoring case."""
    suffix = [key.lower() for key in segments(name)]
    paths = (path for path in schema.leaves() if [str(key).lower() for key in path][-len(suffix) :] == suffix)
    return [setting for setting in map(setting_named, map(dotted, paths)) if setting is not None]


def _describe_replacement(removal: removed.Removed) -> str:
    """Describe what to use instead of a removed key."""
    return f"set {dotted(removal.to)}" if removal.to else removal.advice


def _wrap_paragraph(text: str, width: int) -> list[str]:
    return wrap(text, width - 2, initial_indent="  ", subsequent_indent="  ")


def _format_row(label: str, text: str, width: int) -> list[str]:
    """Format a label and its wrapped text, preserving line breaks."""
    margin = " " * (_LABEL_WIDTH + 2)
    rows: list[str] = []
    for line in map(visible, text.split("\n")):
        rows += wrap(line, width - len(margin), break_on_hyphens=False, replace_whitespace=False) or [""]
    return [f"  {label:<{_LABEL_WIDTH}}{rows[0]}", *(margin + row for row in rows[1:])]


def facts(setting: Setting) -> Iterator[tuple[str, str]]:
    """Yield (label, text) for the type, default, example and similar facts in a key's schema."""
    node = setting.schema
    is_section = bool(setting.keys) and "items" not in node and "default" not in node
    if not is_section:
        bounds = [f"{text} {node[keyword]}" for keyword, text in describe.BOUNDS.items() if keyword in node]
        yield "type", ", ".join([kinds(node), *bounds])
        if "patternErrorMessage" in node:
            yield "written as", node["patternErrorMessage"].removeprefix(schema.EXPECTED)
        if "default" in node:
            yield "default", shown(setting.default)
    examples = [*node.get("examples", ()), *nodes.snippets(node)]
    if examples:
        yield "example", shown(examples[0])
    if node.get("x-templated"):
        yield "templates", "strings are evaluated as Helm templates"
    if setting.path in install_time.settings():
        reason = bundle.table("install_time").get(setting.name)
        restriction = f"must be known at build time: {reason}"
        yield "install", restriction if reason else f"can be an install-time value: --late {setting.name}"
    if node.get("deprecationMessage"):
        yield "deprecated", str(node["deprecationMessage"])


def current(setting: Setting, checked: Checked) -> list[tuple[Path, Any, str]]:
    """Return (path, value, origin) for the effective value, or for each non-default value in a section."""
    merged, path = checked.merged._replace(effective=redact(checked.merged.effective)), setting.path
    value = tree.at(merged.effective, path)
    if isinstance(value, list):
        # `origins` has a row for each item
        return [(path, value, values.set_by(path, merged.sources))]
    rows = values.origins(merged, schema.defaults())
    return [row for row in rows if row[0] == path or (row[0][: len(path)] == path and row[2] != "default")]


def _value(setting: Setting, path: Path, value: Any, set_by: str) -> str:
    """Format the effective value of a key, or of one value in a section."""
    if path != setting.path:
        return f"{dotted(path)}: {shown(value)}  ({set_by})"
    return "the default" if set_by == "default" else f"{shown(value)}\nset by: {set_by}"


def reaches(setting: Setting, checked: Checked) -> tuple[list[tuple[str, str]], str]:
    """Return the (object, file) pairs that the key affects with these values, and a reason if there are none."""
    if any_error(checked.findings):
        files = [source.name for source in checked.merged.sources]
        return [], f"unknown because the values have errors; run {on_files('check', files)}"
    if objects := affected_objects.reached(setting.path, checked.merged.effective):
        return objects, ""
    toggles = [(*ancestor, "enabled") for ancestor in tree.upwards(setting.path[:-1])]
    disabled = next((toggle for toggle in toggles if tree.at(checked.view, toggle) is False), None)
    return [], "nothing with these values" + (f", because {dotted(disabled)} is false" if disabled else "")


def _format_keys(setting: Setting, width: int) -> list[str]:
    """Format a line for each key, with its default and the first sentence of its description."""
    title = "keys of each item" if "items" in setting.schema else "keys"
    rows = [_summarize_key(key, nodes.resolved(child)) for key, child in setting.keys.items()]
    return ["", f"  {title}", *_format_table(rows, width)]


def _summarize_key(name: str, node: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return a key's name, its default and the first sentence of its description."""
    default = shown(node["default"]) if "default" in node else ""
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


def shown(value: Any) -> str:
    """Format a value as one line of JSON or, if that is long, as YAML or a raw string."""
    text = json.dumps(value, ensure_ascii=False)
    if len(text) <= 60:
        return text
    return (value if isinstance(value, str) else block_yaml(value)).rstrip("\n")


def _report_unknown(query: str) -> Finding:
    """Return the finding for an unknown key or finding code, with suggestions."""
    if "-" in query and "." not in query:
        codes = [*rules.kinds()]
        closest = suggest.closest(query, codes)
        hint = f"did you mean {closest}?" if closest else "`chartgen rules` lists all codes"
        return Finding("unknown-key", f"unknown finding code {query}", found=query, hint=hint)
    if "." not in query and (matches := nodes.named(query)):
        ellipsis = ", …" if len(matches) > _MAX_CANDIDATES else ""
        listed = ", ".join(map(dotted, matches[:_MAX_CANDIDATES])) + ellipsis
        hint = f"did you mean {listed}?" if len(matches) == 1 else f"did you mean one of {listed}?"
        return Finding("unknown-key", f"unknown top-level key {query}", found=query, hint=hint)
    # report the first key that does not exist
    keys, siblings = segments(query), schema.document()["properties"]
    for length in range(1, len(keys)):
        setting = setting_named(".".join(keys[:length]))
        if setting is None:
            return unknown_keys.finding(tuple(keys[:length]), siblings)
        siblings = setting.keys
    return unknown_keys.finding(tuple(query.split(".")), siblings)


def page(markdown: str, width: int, colour: bool) -> str:
    """Format Markdown for a terminal with bold headings, indented code and wrapped text."""
    lines: list[str] = []
    is_code = False
    for line in markdown.splitlines():
        if line.startswith("```"):
            is_code = not is_code
        elif is_code:
            lines.append(f"    {line}".rstrip())
        elif line.startswith("#"):
            lines.append(painter(colour)(line.lstrip("# "), "1"))
        else:
            # do not wrap inside code spans
            unbreakable = _CODE.sub(lambda span: span[0].replace(" ", "\xa0"), line)
            indent = "  " if line.startswith("- ") else ""
            wrapped = wrap(unbreakable, width, break_on_hyphens=False, subsequent_indent=indent, break_long_words=False)
            lines += [wrapped_line.replace("\xa0", " ") for wrapped_line in wrapped] or [""]
    return "\n".join(lines) + "\n"
