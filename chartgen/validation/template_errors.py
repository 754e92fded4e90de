"""Validation of Go templates in user values."""

import re
from collections.abc import Mapping
from typing import Any, Literal, NamedTuple

from chartgen import schema
from chartgen.findings import KeyPath, Rejected
from chartgen.gotemplate.errors import GoTemplateSyntaxError, HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.evaluate import BUILTIN_OBJECTS, Expansion, expand_template
from chartgen.gotemplate.functions import FUNCTION_NAMES
from chartgen.gotemplate.nodes import ParsedTemplate
from chartgen.gotemplate.parser import parse_template
from chartgen.schema import suggest, template_results, templated
from chartgen.values import source
from chartgen.values.placeholders import PLACEHOLDER

_UNBALANCED_HINT = "check for an unclosed {{, quote or parenthesis, and for an if, range or with that has no end"
_OTHER_TOOL_HINT = "another tool must substitute #{{ … }} first; pass its output instead"
_ESCAPE_HINT = "if this template is for another program, escape it from Helm: {{ `{{ … }}` }}"

TemplateErrorKind = Literal["malformed", "other-language", "no-yaml", "gap"]


class ValueTemplateError(NamedTuple):
    """An error in a templated value."""

    # Helm fails on `malformed` and `other-language`; it renders the other kinds, but the output is invalid YAML
    # (`no-yaml`) or lacks a value (`gap`)
    kind: TemplateErrorKind
    message: str
    # the position of the error in the value
    offset: int
    hint: str = ""


def find_template_errors(values: Mapping[str, Any], path: KeyPath, text: str) -> list[ValueTemplateError]:
    """Return the template errors in a value. Output that depends on the release is checked with a sample release."""
    try:
        template = parse_template(text)
    except GoTemplateSyntaxError as malformed:
        return [
            ValueTemplateError(
                "malformed", str(malformed), malformed.at, _suggest_syntax_fix(malformed.unknown_function)
            )
        ]
    if missing := _find_undefined_template(template, values):
        return [missing]
    is_yaml = schema.load_embedded_formats().get(templated.format_path_pattern(path)) != "json"
    try:
        expansion = expand_template(template, template_results.create_build_time_context(values))
    except HelmExecutionError as error:
        return [_explain_helm_failure(error, text)]
    except NotEvaluableError:
        for upgrade in (False, True) if is_yaml else ():
            example = template_results.create_install_context(values, "consul", "consul", upgrade=upgrade)
            result = template_results.try_expand_template(text, example)
            if result is not None and (yaml_error := _find_yaml_error(result)):
                return [yaml_error]
        return []
    # a known value may default to null, which is not an error
    template_errors = [
        _report_missing_value(field_path, at)
        for field_path, at in expansion.missing
        if field_path[0] != "Values" or field_path[1:] not in schema.index_defaults()
    ]
    if is_yaml and (yaml_error := _find_yaml_error(expansion)):
        template_errors.append(yaml_error)
    return template_errors


def _find_undefined_template(template: ParsedTemplate, values: Mapping[str, Any]) -> ValueTemplateError | None:
    """Return the error for an included template that neither the chart nor the string defines, if any."""
    chart_templates = template_results.create_build_time_context(values).named_templates
    for name, at in template.iter_includes():
        if name not in chart_templates and name not in template.defined:
            hint = f"use one of {', '.join(sorted(chart_templates))}"
            return ValueTemplateError("malformed", f'template "{name}" is not defined in the chart', at, hint)
    return None


def _suggest_syntax_fix(unknown_function: str) -> str:
    """Return a hint for a syntax error. `unknown_function` is "" unless the error is an undefined function."""
    if not unknown_function:
        return _UNBALANCED_HINT
    suggestion = suggest.find_closest_name(unknown_function, sorted(FUNCTION_NAMES))
    return f"did you mean {suggestion}?" if suggestion else _ESCAPE_HINT


def _explain_helm_failure(error: HelmExecutionError, text: str) -> ValueTemplateError:
    """Convert a Helm failure to an error. A field such as `.Data` indicates a template for another tool, like Vault."""
    field = re.compile(r"\.([A-Z]\w*)").match(text, error.at)
    if field and field[1] not in BUILTIN_OBJECTS:
        start = text.rfind("{{", 0, error.at)
        return ValueTemplateError(
            "other-language", str(error), error.at, _OTHER_TOOL_HINT if text[:start].endswith("#") else _ESCAPE_HINT
        )
    return ValueTemplateError("malformed", str(error), error.at)


def _report_missing_value(path: tuple[str, ...], at: int) -> ValueTemplateError:
    hint = 'set the value, or add a default: {{ … | default "…" }}' if path[0] in BUILTIN_OBJECTS else _ESCAPE_HINT
    return ValueTemplateError("gap", f".{'.'.join(path)} is not set", at, hint)


def _find_yaml_error(expansion: Expansion) -> ValueTemplateError | None:
    """Return an error if the rendered output is not valid YAML."""
    sample = PLACEHOLDER.sub("release", expansion.text)
    try:
        source.read_text(sample, "text", any_shape=True)
    except Rejected as rejected:
        for finding in rejected.diagnostics:
            if finding.code in ("yaml-syntax", "several-documents", "bad-key"):
                offset = 0
                if finding.spans:
                    lines = sample.split("\n")[: finding.spans[0].line - 1]
                    offset = sum(len(line) + 1 for line in lines) + finding.spans[0].column - 1
                at = expansion.find_source_offset(min(offset, max(len(expansion.text) - 1, 0)))
                return ValueTemplateError("no-yaml", finding.message, at, finding.hint)
    return None
