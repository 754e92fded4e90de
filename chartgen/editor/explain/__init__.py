"""Describes a setting, a section, the code of a finding or an object: the answers of `chartgen explain`."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from textwrap import wrap
from typing import Any

from chartgen import bundle, rules, schema, values
from chartgen.compiler.checks import Checked
from chartgen.editor.explain import origins, reach
from chartgen.editor.explain.origins import Origins
from chartgen.editor.explain.setting import Setting, segments, setting_named
from chartgen.findings import Finding, Path, Rejected, any_error, dotted
from chartgen.findings.hints import on_files
from chartgen.findings.kinds import OLD_CODES, severity
from chartgen.render.yaml_writer import block_yaml
from chartgen.report.terminal import painter
from chartgen.schema import install_time, nodes, removed, suggest, unknown_keys, words
from chartgen.secrets.redact import redact
from chartgen.values import tree
from chartgen.values.user_text import visible

_LABEL_WIDTH = 11
_CODE = re.compile("`[^`]+`")
# how many settings with the same name are listed
_MAX_CANDIDATES = 12
# how many rules are listed for a setting; hundreds read some switches
_MAX_RULES = 25


def kinds(node: Mapping[str, Any]) -> str:
    """The types that a schema accepts, in a few words."""
    return words.kind(node, schema.document()["$defs"]).replace("`", "")


def rules_about(found: Setting) -> Iterator[tuple[str, str]]:
    """(slug, reason) of each rule that reads the value, a part of it, or a section with it. Rules that read few settings come first."""
    above = {dotted(path) for path in tree.upwards(found.path)}
    inside = f"{dotted(found.path)}."
    for slug, read in sorted(bundle.table("rule_reads").items(), key=lambda each: (len(each[1]), each[0])):
        if not above.isdisjoint(read) or any(path.startswith(inside) for path in read):
            yield slug, rules.kinds()[slug].text


def answer(what: str, checked: Checked, field: str = "", *, width: int = 100, colour: bool = False) -> str:
    """The description of a setting, a section, a code or an object as text. If `what` is empty, lists the sections.

    Raises Rejected with suggestions if there is nothing with this name.
    """
    found = _found(what, checked, field)
    if isinstance(found, Origins):
        return origins.text(found)
    if isinstance(found, str):
        return page(rules.page(found), width, colour)
    if isinstance(found, removed.Removed):
        lines = [what, "", *_paragraph(f"Removed after release {found.last}: {found.why}.", width), ""]
        lines += _row("today", _today(found), width)
    elif isinstance(found, list):
        lines = [f"There is no top-level setting {what}. These settings contain the name:", ""]
        lines += _lines([_row_of(each.name, each.schema) for each in found], width)
    elif not found.path:
        lines = ["The sections of the values. `chartgen explain server` lists the settings of a section.", ""]
        lines += _keys(found, width)[2:]
    else:
        lines = [painter(colour)(found.name, "1"), "", *_paragraph(found.schema.get("description", ""), width), ""]
        lines += about(found, checked, width)
        lines += _keys(found, width) if found.keys else []
    return "\n".join(lines) + "\n"


def about(found: Setting, checked: Checked | None, width: int, most: int | None = None) -> list[str]:
    """The facts about a setting as lines of a table. With `checked` values, this includes its own and the objects that it changes.

    `most` is the number of objects, and of rules, that are listed.
    """
    rows = [*facts(found)]
    if checked is not None:
        rows += [("value", _value(found, *row)) for row in current(found, checked)]
        objects, reason = reaches(found, checked)
        rows += _first("affects", [f"{name}  {file}" for name, file in objects] or [reason], most)
    rows += _first("rules", [f"{slug}: {text}" for slug, text in rules_about(found)], most or _MAX_RULES)
    lines = []
    for (above, _), (label, text) in pairwise([("", ""), *rows]):
        lines += _row("" if label == above else label, text, width)
    return lines


def _first(label: str, texts: Sequence[str], most: int | None) -> list[tuple[str, str]]:
    """Rows with the first texts, and with the number of the others."""
    rows = [(label, text) for text in texts[:most]]
    more = len(texts) - len(rows)
    return [*rows, (label, f"and {more} more, which --format json lists")] if more else rows


def data(what: str, checked: Checked, field: str = "") -> dict[str, Any]:
    """The same as data (schema/answers/explain.schema.json). Raises Rejected as `answer` does."""
    found = _found(what, checked, field)
    if isinstance(found, Origins):
        return origins.data(found)
    if isinstance(found, str):
        kind = rules.kinds()[found]
        return {
            "kind": "finding", "code": found, "meaning": kind.text, "page": rules.page(found),
            "severity": severity(kind.weight), "lenient": severity(kind.weight, lenient=True),
        }  # fmt: skip
    if isinstance(found, removed.Removed):
        return {"kind": "removed", "path": what, "lastRelease": found.last, "why": found.why, "today": _today(found)}
    if isinstance(found, list):
        return {"kind": "candidates", "keys": [_key_data(each.name, each.schema) for each in found]}
    keys = [_key_data(key, nodes.resolved(child)) for key, child in found.keys.items()]
    if not found.path:
        return {"kind": "sections", "keys": keys}
    is_list = "items" in found.schema
    answer: dict[str, Any] = {
        "kind": "section" if found.keys and not is_list else "setting",
        "path": found.name,
        "description": found.schema.get("description", ""),
        "facts": dict(facts(found)),
        "default": found.default,
        "rules": [{"code": slug, "meaning": reason} for slug, reason in rules_about(found)],
        "keys": keys,
    }
    if not any_error(checked.findings):
        answer["reaches"] = [{"object": name, "file": file} for name, file in reaches(found, checked)[0]]
    if not is_list and not found.keys:
        value = redact(tree.at(checked.merged.effective, found.path), found.path)
        answer |= {"value": value, "setBy": values.set_by(found.path, checked.merged.sources)}
    return answer


def _found(what: str, checked: Checked, field: str) -> Origins | str | Setting | removed.Removed | list[Setting]:
    """What has this name: an object, the code of a finding, a setting, one of older charts, or several settings whose paths end
    with it. The whole schema if the name is empty.

    Raises Rejected with suggestions if there is nothing.
    """
    if origins.OBJECT.fullmatch(what):
        return origins.origins(what, field, checked)
    if field:
        message, expected = f"{what} is not an object, so it has no field {field}", "such as StatefulSet/consul-server"
        raise Rejected([Finding("unknown-object", message, found=what, expected=f"a kind and a name, {expected}")])
    if not what:
        return Setting("", (), schema.document(), None)
    code = OLD_CODES.get(what, what)
    if code in rules.kinds():
        return code
    if (setting := setting_named(what)) is not None:
        return setting
    if (old := removed.removed(tuple(segments(what)))) is not None:
        return old
    candidates = _ending_with(what)
    if not candidates:
        raise Rejected([_unknown(what)])
    return candidates if len(candidates) > 1 else candidates[0]


def _ending_with(name: str) -> list[Setting]:
    """The settings whose paths end with these keys, in upper or lower case."""
    wanted = [key.lower() for key in segments(name)]
    paths = (path for path in schema.leaves() if [str(key).lower() for key in path][-len(wanted) :] == wanted)
    return [found for found in map(setting_named, map(dotted, paths)) if found is not None]


def _today(old: removed.Removed) -> str:
    """What to use instead of a setting that only older charts have."""
    return f"set {dotted(old.to)}" if old.to else old.today


def _paragraph(text: str, width: int) -> list[str]:
    return wrap(text, width - 2, initial_indent="  ", subsequent_indent="  ")


def _row(label: str, text: str, width: int) -> list[str]:
    """A label and its text, wrapped. Line breaks in the text stay."""
    margin = " " * (_LABEL_WIDTH + 2)
    rows: list[str] = []
    for line in map(visible, text.split("\n")):
        rows += wrap(line, width - len(margin), break_on_hyphens=False, replace_whitespace=False) or [""]
    return [f"  {label:<{_LABEL_WIDTH}}{rows[0]}", *(margin + row for row in rows[1:])]


def facts(found: Setting) -> Iterator[tuple[str, str]]:
    """(label, text) of the type, default, example and similar facts in the schema of a setting."""
    node = found.schema
    section = bool(found.keys) and "items" not in node and "default" not in node
    if not section:
        bounds = [f"{text} {node[keyword]}" for keyword, text in words.BOUNDS.items() if keyword in node]
        yield "type", ", ".join([kinds(node), *bounds])
        if "patternErrorMessage" in node:
            yield "written as", node["patternErrorMessage"].removeprefix(schema.EXPECTED)
        if "default" in node:
            yield "default", shown(found.default)
    examples = [*node.get("examples", ()), *nodes.snippets(node)]
    if examples:
        yield "example", shown(examples[0])
    if node.get("x-templated"):
        yield "templates", "text in it is evaluated as a Helm template"
    if found.path in install_time.settings():
        reason = bundle.table("install_time").get(found.name)
        fixed = f"its value must be known at the build: {reason}"
        yield "install", fixed if reason else f"can be an install-time value: --late {found.name}"
    if node.get("deprecationMessage"):
        yield "deprecated", str(node["deprecationMessage"])


def current(found: Setting, checked: Checked) -> list[tuple[Path, Any, str]]:
    """(path, value, what set it) of the effective value. For a section, of each value in it that is not the default."""
    merged, path = checked.merged._replace(effective=redact(checked.merged.effective)), found.path
    value = tree.at(merged.effective, path)
    if isinstance(value, list):
        # `origins` has a row for each item
        return [(path, value, values.set_by(path, merged.sources))]
    rows = values.origins(merged, schema.defaults())
    return [row for row in rows if row[0] == path or (row[0][: len(path)] == path and row[2] != "default")]


def _value(found: Setting, path: Path, value: Any, set_by: str) -> str:
    """An effective value of a setting, or of one in a section, as text."""
    if path != found.path:
        return f"{dotted(path)}: {shown(value)}  ({set_by})"
    return "the default" if set_by == "default" else f"{shown(value)}\nset by: {set_by}"


def reaches(found: Setting, checked: Checked) -> tuple[list[tuple[str, str]], str]:
    """(object, file) of each object that the setting changes with these values, or else the reason why there is none."""
    if any_error(checked.findings):
        files = [source.name for source in checked.merged.sources]
        return [], f"unknown, because the values have errors: {on_files('check', files)} lists them"
    if objects := reach.reached(found.path, checked.merged.effective):
        return objects, ""
    switches = [(*above, "enabled") for above in tree.upwards(found.path[:-1])]
    off = next((switch for switch in switches if tree.at(checked.view, switch) is False), None)
    return [], "nothing with these values" + (f", because {dotted(off)} is false" if off else "")


def _keys(found: Setting, width: int) -> list[str]:
    """A line for each key, with its default and the first sentence of its description."""
    title = "keys of an entry" if "items" in found.schema else "keys"
    rows = [_row_of(key, nodes.resolved(child)) for key, child in found.keys.items()]
    return ["", f"  {title}", *_lines(rows, width)]


def _row_of(name: str, node: Mapping[str, Any]) -> tuple[str, str, str]:
    """A name, its default, and the first sentence of its description."""
    default = shown(node["default"]) if "default" in node else ""
    first_sentence = re.split(r"(?<=[.;])\s", node.get("description", ""), maxsplit=1)[0].rstrip(";")
    return name, default if len(default) <= 24 and "\n" not in default else "…", first_sentence


def _lines(rows: Sequence[tuple[str, str, str]], width: int) -> list[str]:
    first, second = (max(len(row[column]) for row in rows) for column in (0, 1))
    lines = []
    for key, default, about in rows:
        line = f"    {key:<{first}}  {default:<{second}}  {about}"
        lines.append(line.rstrip() if len(line) <= width else line[: width - 1].rstrip() + "…")
    return lines


def _key_data(name: str, node: Mapping[str, Any]) -> dict[str, Any]:
    default = {"default": node["default"]} if "default" in node else {}
    return {"name": name, **default, "description": node.get("description", "")}


def shown(value: Any) -> str:
    """A value on one line, or as YAML if it is long."""
    text = json.dumps(value, ensure_ascii=False)
    if len(text) <= 60:
        return text
    return (value if isinstance(value, str) else block_yaml(value)).rstrip("\n")


def _unknown(what: str) -> Finding:
    """The finding that there is no such setting or code, with suggestions."""
    if "-" in what and "." not in what:
        codes = [*rules.kinds()]
        near = suggest.closest(what, codes)
        hint = f"did you mean {near}?" if near else "`chartgen rules` lists all rules"
        return Finding("unknown-key", f"there is no rule {what}", found=what, hint=hint)
    if "." not in what and (named := nodes.named(what)):
        more = ", …" if len(named) > _MAX_CANDIDATES else ""
        listed = ", ".join(map(dotted, named[:_MAX_CANDIDATES])) + more
        hint = f"did you mean {listed}?" if len(named) == 1 else f"did you mean one of {listed}?"
        return Finding("unknown-key", f"there is no top-level value {what}", found=what, hint=hint)
    # report the first key that does not exist
    keys, siblings = segments(what), schema.document()["properties"]
    for length in range(1, len(keys)):
        setting = setting_named(".".join(keys[:length]))
        if setting is None:
            return unknown_keys.finding(tuple(keys[:length]), siblings)
        siblings = setting.keys
    return unknown_keys.finding(tuple(what.split(".")), siblings)


def page(markdown: str, width: int, colour: bool) -> str:
    """A Markdown page for a terminal: bold headings, indented code, wrapped text."""
    lines: list[str] = []
    code = False
    for line in markdown.splitlines():
        if line.startswith("```"):
            code = not code
        elif code:
            lines.append(f"    {line}".rstrip())
        elif line.startswith("#"):
            lines.append(painter(colour)(line.lstrip("# "), "1"))
        else:
            # no line ends inside of code
            whole = _CODE.sub(lambda code: code[0].replace(" ", "\xa0"), line)
            indent = "  " if line.startswith("- ") else ""
            wrapped = wrap(whole, width, break_on_hyphens=False, subsequent_indent=indent, break_long_words=False)
            lines += [each.replace("\xa0", " ") for each in wrapped] or [""]
    return "\n".join(lines) + "\n"
