"""Conversion of jsonschema errors into findings with actionable hints."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeAlias

from chartgen.findings import Finding, Fix, Hint, KeyPath, format_path
from chartgen.findings.kinds import KEY_SUBJECTS
from chartgen.schema import EXPECTED_PREFIX, describe, nodes, suggest
from chartgen.schema.describe import format_value, format_with_type
from chartgen.validation import value_hints
from chartgen.values.source import Source

# builds the finding for an unknown key from its path, its known sibling keys, and its value
UnknownKeyReporter: TypeAlias = Callable[[KeyPath, Mapping[str, Any], Any], Finding]


def explain_schema_errors(
    errors: Iterable[Any], report_unknown_key: UnknownKeyReporter, sources: Sequence[Source]
) -> Iterator[Finding]:
    """Yield findings, without locations, for jsonschema errors. Multiple errors about one value become one finding.

    `sources` lets a hint repeat a number exactly as it is written in the file.
    """
    reported: set[tuple[KeyPath, str]] = set()
    # type errors are the least specific, so they come last
    for error in sorted(errors, key=lambda error: error.validator == "type"):
        for finding in _explain_error(error, report_unknown_key, sources):
            identity = (finding.path, finding.message if finding.about in KEY_SUBJECTS else "")
            if identity not in reported:
                reported.add(identity)
                yield finding


def _explain_error(error: Any, report_unknown_key: UnknownKeyReporter, sources: Sequence[Source]) -> Iterator[Finding]:
    """Yield the findings for one jsonschema error, depending on the keyword that failed."""
    path = tuple(error.absolute_path)
    if error.validator == "additionalProperties":
        yield from _report_unknown_keys(error, path, report_unknown_key)
    elif error.validator == "required":
        yield from _report_missing_keys(error, path)
    elif "propertyNames" in error.absolute_schema_path:
        # the key is invalid, but the error has the path of the enclosing map
        yield _report_invalid_value(error, (*path, error.instance), sources)
    elif error.validator == "anyOf":
        yield from _report_any_of_error(error, path, report_unknown_key, sources)
    else:
        yield _report_invalid_value(error, path, sources)


def _report_unknown_keys(error: Any, path: KeyPath, report_unknown_key: UnknownKeyReporter) -> Iterator[Finding]:
    """Yield a finding for each key that matches neither `properties` nor `patternProperties`."""
    properties, patterns = error.schema.get("properties", {}), error.schema.get("patternProperties", {})
    for key, value in error.instance.items():
        if key not in properties and not any(re.search(pattern, key) for pattern in patterns):
            yield report_unknown_key((*path, key), properties, value)


def _report_missing_keys(error: Any, path: KeyPath) -> Iterator[Finding]:
    """Yield a finding for each missing required key, unless the map has a misspelling of that key."""
    properties = error.schema.get("properties", {})
    unknown_keys = [key for key in error.instance if key not in properties]
    for key in error.validator_value:
        # a misspelled key already has a finding
        if key in error.instance or suggest.find_closest_name(key, unknown_keys):
            continue
        description = properties.get(key, {}).get("description", "").rstrip(".")
        expected = f"{key}: {description[:1].lower()}{description[1:]}" if description else f"a value for {key}"
        yield Finding(
            "missing-key",
            f"{format_path(path) or 'the document'} is missing the key {key}",
            path=path,
            expected=expected,
        )


def _report_any_of_error(
    error: Any, path: KeyPath, report_unknown_key: UnknownKeyReporter, sources: Sequence[Source]
) -> Iterator[Finding]:
    """Yield the findings for a failed `anyOf`, preferring the subschema that matches the value's type."""
    errors_by_subschema: dict[int, list[Any]] = {}
    for suberror in error.context:
        errors_by_subschema.setdefault(suberror.schema_path[0], []).append(suberror)
    same_type = [
        errors
        for errors in errors_by_subschema.values()
        if not any(
            suberror.validator == "type" and suberror.absolute_path == error.absolute_path for suberror in errors
        )
    ]
    if len(same_type) == 1 or (same_type and isinstance(error.instance, (dict, list))):
        for suberror in min(same_type, key=len):
            yield from _explain_error(suberror, report_unknown_key, sources)
        return
    value, subschemas = error.instance, error.validator_value
    types = [name for node in subschemas for name in nodes.get_types(node)]
    if value_hints.is_scalar_instead_of_list(value, types):
        yield _report_non_list(path, value, error.schema)
        return
    fix = value_hints.build_unquote_fix(path, value, types)
    hint = value_hints.describe_quoting_fix(fix) if fix else value_hints.suggest_correction(path, value, error.schema)
    message, found = f"{format_path(path)} cannot be {format_value(value)}", format_value(value)
    expected = ", or ".join(dict.fromkeys(map(describe.describe_expected, subschemas)))
    finding = Finding("wrong-type", message, path=path, found=found, expected=expected, hint=hint, fix=fix)
    yield _withhold_quoted_false_fix(finding)


def _withhold_quoted_false_fix(finding: Finding) -> Finding:
    """Withhold a fix that turns a string into `false`: Helm treats the string as true, so behavior would change."""
    if finding.fix is None or finding.fix.to is not False or nodes.find_node(finding.path) is None:
        return finding
    text = (
        "Helm treats every non-empty string as true, so this value is enabled in a running release. "
        "Use true to keep it enabled, or false without quotes to disable it"
    )
    return replace(finding, fix=None, hint=value_hints.suggest_values(finding.path, False, True, text=text))


def _report_invalid_value(error: Any, path: KeyPath, sources: Sequence[Source]) -> Finding:
    """Build the finding for a value that violates one schema keyword."""
    value, constraint, node = error.instance, error.validator_value, error.schema
    name, found, hint, fix = format_path(path) or "the document", format_value(value), value_hints.NO_HINT, None
    match error.validator:
        case "type":
            if value_hints.is_scalar_instead_of_list(
                value, [constraint] if isinstance(constraint, str) else constraint
            ):
                return _report_non_list(path, value, node)
            code, message, found, expected = (
                "wrong-type",
                "has the wrong type",
                format_with_type(value),
                describe.describe_types(constraint),
            )
            fix = value_hints.build_unquote_fix(path, value, constraint) or value_hints.build_quote_fix(
                path, value, node, sources
            )
            hint = value_hints.describe_quoting_fix(fix) if fix else value_hints.suggest_correction(path, value, node)
            hint = (
                hint
                or value_hints.suggest_scalar(path, value, node)
                or value_hints.suggest_list_or_map(path, value, node)
            )
        case "enum":
            code, message, expected = (
                "bad-enum",
                "has an invalid value",
                "one of " + ", ".join(map(format_value, constraint)),
            )
            hint, fix = _suggest_enum_value(value, path, constraint, node)
        case "not":
            code, message = "bad-value", "has an invalid value"
            expected = node.get("errorMessage") or "a different value"
        case "pattern":
            code, message = "bad-format", "has an invalid format"
            expected = node.get("patternErrorMessage", f"a string that matches {constraint}")
            hint = value_hints.suggest_correction(path, value, node)
        case keyword:
            code, message, expected = (
                "out-of-range",
                "is out of range",
                f"{describe.BOUND_PHRASES[keyword]} {constraint}",
            )
    expected = expected.removeprefix(EXPECTED_PREFIX)
    finding = Finding(code, f"{name} {message}", path=path, found=found, expected=expected, hint=hint, fix=fix)
    return _withhold_quoted_false_fix(finding)


def _report_non_list(path: KeyPath, value: Any, node: Mapping[str, Any]) -> Finding:
    """Return the finding for a scalar or quoted list where the schema expects a list."""
    name, found, items = format_path(path), format_with_type(value), value_hints.parse_quoted_list(value)
    if items is None:
        hint = value_hints.diagnose_misread_value(path, value, node) or value_hints.suggest_values(
            path, value_hints.convert_to_list(value, node)
        )
        return Finding("not-a-list", f"{name} must be a list", path=path, found=found, hint=hint)
    message, expected, fix = (
        f"{name} is a quoted list, which YAML reads as a string",
        "a list",
        Fix("replace", path, items),
    )
    hint = value_hints.suggest_values(path, items, text=f"remove the quotes: {format_value(items)}")
    return Finding("wrong-type", message, path=path, found=found, expected=expected, hint=hint, fix=fix)


def _suggest_enum_value(
    value: Any, path: KeyPath, allowed: list[Any], node: Mapping[str, Any]
) -> tuple[Hint, Fix | None]:
    """Return a hint and, if it is unambiguous, a fix for the enum value that was probably intended."""
    if not isinstance(value, str):
        return value_hints.NO_HINT, None
    allows_boolean = any(isinstance(option, bool) for option in allowed)
    if allows_boolean and (fix := value_hints.build_unquote_fix(path, value, "boolean")):
        return value_hints.describe_quoting_fix(fix), fix
    strings = [option for option in allowed if isinstance(option, str)]
    case_variants = [option for option in strings if option.lower() == value.lower()]
    if case_variants:
        fix = Fix("replace", path, case_variants[0]) if len(case_variants) == 1 else None
        return _suggest_option(path, case_variants[0]), fix
    if meanings := value_hints.find_intended_values(value, node):
        fix = Fix("replace", path, meanings[0]) if len(meanings) == 1 else None
        return value_hints.suggest_intended_values(path, meanings), fix
    suggestion = suggest.find_closest_name(value, strings)
    return _suggest_option(path, suggestion) if suggestion else value_hints.NO_HINT, None


def _suggest_option(path: KeyPath, word: str) -> Hint:
    return value_hints.suggest_values(path, word, text=f'did you mean "{word}"?')
