"""Diagnose invalid YAML, and valid YAML that does not mean what it appears to.

libyaml only reports where it stopped. These functions look for common causes, such as an encrypted file, an unrendered
template or characters pasted from a web page. Many are listed in `schema/_yaml_mistakes.yaml`.
"""

import re
import shlex
from collections.abc import Sequence
from typing import Any

from yaml.error import YAMLError

from chartgen import bundle
from chartgen.findings import Finding, Span, running_command
from chartgen.values.findings import report_too_deep
from chartgen.values.yaml_text import YamlLoader, YamlText

QUOTE_BRACES_HINT = "quote strings that start with {{"
# a line that is a template action, or has one as its value
_BARE_ACTION = r"(?P<before>\s*(?:-\s+)?(?:[\w./$\"'-]+:\s+)?)(?:\{(?:\{|%|#)|%\{|\$\{[^{}]*\}\s*$)"
_ACTION = r"\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}|[%$]\{.*?\}"
# a line that is a statement of Mako or ERB
_STATEMENT = r"\s*(?:%\s*(?:if|elif|else|endif|for|endfor|while|endwhile)\b|<%.*%>\s*$)"
# actions with these are for Helm, not for another tool
_HELM_OBJECTS = r"\.(Release|Chart|Capabilities|Template)\b"
# a text that begins with a directive, such as `%YAML 1.1`
_DIRECTIVE_FIRST = r"(?:\s|#.*\n)*%"
_MISSING_COLON = "could not find expected ':'"


def diagnose_syntax_error(text: YamlText, error: Any) -> list[Finding]:
    """Convert a PyYAML `MarkedYAMLError` to findings that identify its likely cause."""
    mark, context_mark = error.problem_mark or error.context_mark, error.context_mark
    if context_mark is not None and _MISSING_COLON in str(error.problem):
        # the parser stops below the offending line
        mark = context_mark
    span = text.make_span(mark) if mark is not None else Span(text.name, 1, 1)
    problem = str(error.problem or error.context)
    if "nesting depth" in problem:
        return [report_too_deep(span)]
    if findings := detect_non_values_file(text) or detect_unrendered_template(text) or _detect_pasted_text(text):
        return findings
    if "<document start>" in problem and re.match(_DIRECTIVE_FIRST, text.text) and "\n---" not in text.text:
        hint = "remove the line that starts with %, or add a line with --- after it"
        return [Finding("yaml-syntax", "invalid YAML: a directive must be followed by ---", spans=(span,), hint=hint)]
    if "<document start>" in problem:
        return _check_first_key_indent(text, span) or [
            Finding("several-documents", "unexpected content after the end of the document", spans=(span,))
        ]
    spans = (span,) if context_mark is None or context_mark.line == mark.line else (span, text.make_span(context_mark))
    return [Finding("yaml-syntax", f"invalid YAML: {problem}", spans=spans, hint=_suggest_syntax_fix(problem, span))]


def _suggest_syntax_fix(problem: str, span: Span) -> str:
    """Return a hint for the YAML syntax error at `span`, or "" if the cause is not recognized."""
    rest = span.text[span.column - 1 :]
    indentation = span.text[: len(span.text) - len(span.text.lstrip())]
    if rest.startswith("\t") or indentation.endswith("\t"):
        return "indent with spaces; YAML does not allow tabs"
    if placeholder := re.match(r"([@%]+)[\w.-]+\1", rest):
        return f"another tool must substitute {placeholder[0]} first; pass its output instead"
    if rest[:1] in ("@", "`", "%", "|", ">") and "cannot start" in problem:
        return f"quote strings that start with {rest[0]}"
    if "{{" in span.text:
        return QUOTE_BRACES_HINT
    return next(
        (hint for phrase, hint in bundle.load_table("yaml_mistakes")["syntax_hints"].items() if phrase in problem), ""
    )


def detect_non_values_file(text: YamlText) -> list[Finding]:
    """Return an error if the file is not a values file at all, such as a web page or an encrypted file."""
    file = "FILE" if text.name.startswith("<") else shlex.quote(text.name)
    for row in bundle.load_table("yaml_mistakes")["other_files"]:
        if re.match(row["start"], text.text, re.IGNORECASE):
            span, hint = Span(text.name, 1, 1, 0, text.lines[0]), row["hint"]
            if row["code"] == "encrypted-values":
                hint = running_command.suggest_pipe(hint.format(file=file), file, "decrypt the values first: ")
            return [Finding(row["code"], row["message"], spans=(span,), hint=hint)]
    return []


def _detect_pasted_text(text: YamlText) -> list[Finding]:
    """Return errors for stray pasted characters, if the text is valid YAML without them."""
    findings = []
    repaired = text.text
    for row in bundle.load_table("yaml_mistakes")["pasted_text"]:
        if match := re.search(row["pattern"], text.text):
            line, column = text.locate_offset(match.start("it"))
            span = Span(text.name, line, column, column + 1, text.lines[line - 1])
            findings.append(Finding("yaml-syntax", row["message"], spans=(span,), hint=row["hint"]))
            repaired = re.sub(row["pattern"], row["replacement"], repaired)
    return findings if findings and _is_valid_yaml(repaired.splitlines()) else []


def _check_first_key_indent(text: YamlText, span: Span) -> list[Finding]:
    """Return an error if the file's first key is indented more than the line at `span`, which ends the document."""
    content = (
        (number, line)
        for number, line in enumerate(text.lines, 1)
        if line.strip() and not line.lstrip().startswith(("#", "---", "%"))
    )
    number, first = next(content, (0, ""))
    indent, span_indent = (len(line) - len(line.lstrip(" ")) for line in (first, span.text))
    message = f"line {number} has an indentation of {indent}, but this line has {span_indent}"
    spans = (span, Span(text.name, number, indent + 1, len(first) + 1, first))
    return [Finding("first-key-indented", message, spans=spans)] if indent > span_indent else []


def detect_unrendered_template(text: YamlText) -> list[Finding]:
    """Return an error if the text is a template for another tool and is valid YAML once the actions are removed."""
    lines, action_rows = list(text.lines), []
    for number, line in enumerate(text.lines):
        if re.match(_STATEMENT, line):
            action_rows.append(number)
            lines[number] = ""
            continue
        match = re.match(_BARE_ACTION, line)
        if match and not re.search(_HELM_OBJECTS, line):
            action_rows.append(number)
            # a statement is on its own line; an expression stands for a value
            line = match["before"] + "x" if match["before"].strip() else ""
        lines[number] = re.sub(_ACTION, "x", line)
    if not action_rows or not _is_valid_yaml(lines):
        return []
    # an action in quotes or in a block scalar is valid YAML: show the first that is not
    breaking = (
        number
        for number in action_rows[:100]
        if not _is_valid_yaml([*lines[:number], text.lines[number], *lines[number + 1 :]])
    )
    first = next(breaking, action_rows[0])
    line = text.lines[first]
    is_statement = re.match(_STATEMENT, line) is not None
    column = len(line) - len(line.lstrip()) + 1 if is_statement else line.index("{") + 1
    is_terraform = not is_statement and line[max(column - 2, 0)] in "%$"
    expected = "rendered YAML, such as the output of helmfile or Ansible"
    if is_terraform:
        expected = "rendered YAML, such as the output of Terraform's templatefile()"
    message = "this file is an unrendered template"
    spans = (Span(text.name, first + 1, column - is_terraform, len(line.rstrip()) + 1, line),)
    hint = "render the file first and pass the output; if the template is for Helm, quote the string"
    return [Finding("unrendered-template", message, spans=spans, expected=expected, hint=hint)]


def detect_placeholder_comment(span: Span) -> Finding | None:
    """Return a warning if the value at `span` is `#{x}` or `#{{ x }}`, which YAML reads as a comment.

    Azure DevOps and Octopus use these placeholders.
    """
    match = re.compile(r"\s+(#\{\{[^{}]+\}\}|#\{[^{}]+\}#?)\s*$").match(span.text, span.column - 1)
    if match is None:
        return None
    message = f"YAML reads {match[1]} as a comment, so this key has no value"
    spans = (span._replace(column=match.start(1) + 1, end_column=match.end(1) + 1),)
    hint = f"another tool must substitute {match[1]} first; pass its output instead"
    return Finding("unrendered-template", message, "unwise", spans=spans, hint=hint)


def detect_lookalike_character(value: str, span: Span) -> Finding | None:
    """Return a warning if an unquoted string has a character that only resembles YAML syntax."""
    for row in bundle.load_table("yaml_mistakes")["look_alikes"]:
        if match := re.match(row["pattern"], value):
            message = f"U+{ord(match['it']):04X} only looks like a {row['name']}; YAML reads it as part of the string"
            hint = f"use {row['replacement']}, or quote the string if the character is intended"
            return Finding("look-alike", message, spans=(span,), found=value[:80], hint=hint)
    return None


def _is_valid_yaml(lines: Sequence[str]) -> bool:
    """Return whether the lines are valid YAML in which all keys are scalars."""

    def has_scalar_keys(node: Any) -> bool:
        if node is None or node.id == "scalar":
            return True
        if node.id == "mapping":
            return all(key.id == "scalar" and has_scalar_keys(value) for key, value in node.value)
        return all(map(has_scalar_keys, node.value))

    try:
        return has_scalar_keys(YamlLoader("\n".join(lines)).get_single_node())
    except (YAMLError, ValueError, RecursionError):
        return False
