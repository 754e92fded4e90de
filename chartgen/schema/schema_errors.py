"""Turns the errors of jsonschema into findings that say what to write instead."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, TypeAlias

from chartgen.findings import Finding, Fix, Hint, Path, dotted
from chartgen.schema import EXPECTED, hints, nodes, suggest, words
from chartgen.schema.words import shown, with_type
from chartgen.values.source import Source

# findings about a key, or about everything below it; all others are about a value
ABOUT_KEYS = ("other file", "key", "entry")

# creates the finding for an unknown key from its path, the known keys beside it, and its value
UnknownKey: TypeAlias = Callable[[Path, Mapping[str, Any], Any], Finding]


def explained(errors: Iterable[Any], unknown_key: UnknownKey, sources: Sequence[Source]) -> Iterator[Finding]:
    """The findings for jsonschema's errors, without places. Several errors about one value become one finding.

    `sources` are the files with the values: a hint repeats a number as it is there.
    """
    reported: set[tuple[Path, str]] = set()
    # the type says least about a value, so it comes last
    for error in sorted(errors, key=lambda error: error.validator == "type"):
        for finding in _explain(error, unknown_key, sources):
            mistake = (finding.path, finding.message if finding.about in ABOUT_KEYS else "")
            if mistake not in reported:
                reported.add(mistake)
                yield finding


def _explain(error: Any, unknown_key: UnknownKey, sources: Sequence[Source]) -> Iterator[Finding]:
    path = tuple(error.absolute_path)
    if error.validator == "additionalProperties":
        yield from _unknown_keys(error, path, unknown_key)
    elif error.validator == "required":
        yield from _missing_keys(error, path)
    elif "propertyNames" in error.absolute_schema_path:
        # the key is wrong, and the error has the path of the map
        yield _wrong_value(error, (*path, error.instance), sources)
    elif error.validator == "anyOf":
        yield from _no_alternative(error, path, unknown_key, sources)
    else:
        yield _wrong_value(error, path, sources)


def _unknown_keys(error: Any, path: Path, unknown_key: UnknownKey) -> Iterator[Finding]:
    known, patterns = error.schema.get("properties", {}), error.schema.get("patternProperties", {})
    for key, value in error.instance.items():
        if key not in known and not any(re.search(pattern, key) for pattern in patterns):
            yield unknown_key((*path, key), known, value)


def _missing_keys(error: Any, path: Path) -> Iterator[Finding]:
    properties = error.schema.get("properties", {})
    unknown = [key for key in error.instance if key not in properties]
    for key in error.validator_value:
        # a misspelt key has a finding already
        if key in error.instance or suggest.closest(key, unknown):
            continue
        meaning = properties.get(key, {}).get("description", "").rstrip(".")
        expected = f"{key}: {meaning[:1].lower()}{meaning[1:]}" if meaning else f"{key} with a value"
        yield Finding("missing-key", f"{dotted(path) or 'the document'} has no {key}", path=path, expected=expected)


def _no_alternative(error: Any, path: Path, unknown_key: UnknownKey, sources: Sequence[Source]) -> Iterator[Finding]:
    """The findings for a value that fits none of several schemas: those of the schema with the value's type."""
    alternatives: dict[int, list[Any]] = {}
    for inner in error.context:
        alternatives.setdefault(inner.schema_path[0], []).append(inner)
    same_type = [
        errors
        for errors in alternatives.values()
        if not any(inner.validator == "type" and inner.absolute_path == error.absolute_path for inner in errors)
    ]
    if len(same_type) == 1 or (same_type and isinstance(error.instance, (dict, list))):
        for inner in min(same_type, key=len):
            yield from _explain(inner, unknown_key, sources)
        return
    value, alternatives_of = error.instance, error.validator_value
    types = [name for node in alternatives_of for name in nodes.types_of(node)]
    if hints.is_single_item(value, types):
        yield _not_a_list(path, value, error.schema)
        return
    fix = hints.without_quotes(path, value, types)
    hint = hints.of_fix(fix) if fix else hints.of_slip(path, value, error.schema)
    message, found = f"{dotted(path)} cannot be {shown(value)}", shown(value)
    expected = ", or ".join(dict.fromkeys(map(words.expected, alternatives_of)))
    finding = Finding("wrong-type", message, path=path, found=found, expected=expected, hint=hint, fix=fix)
    yield _warn_about_quoted_false(finding)


def _warn_about_quoted_false(finding: Finding) -> Finding:
    """Withhold a fix that turns a string into `false`: Helm treats the string as true, so the fix would disable something."""
    if finding.fix is None or finding.fix.to is not False or nodes.at(finding.path) is None:
        return finding
    text = (
        "Helm treats every non-empty string as true, so this value is enabled in a running release. "
        "Write true to keep it enabled, or false without quotes to disable it"
    )
    return finding._replace(fix=None, hint=hints.write(finding.path, False, True, text=text))


def _wrong_value(error: Any, path: Path, sources: Sequence[Source]) -> Finding:
    """The finding for a value that breaks one keyword of its schema."""
    value, wanted, node = error.instance, error.validator_value, error.schema
    name, found, hint, fix = dotted(path) or "the document", shown(value), hints.NONE, None
    match error.validator:
        case "type":
            if hints.is_single_item(value, [wanted] if isinstance(wanted, str) else wanted):
                return _not_a_list(path, value, node)
            code, message, found, expected = "wrong-type", "has the wrong type", with_type(value), words.types(wanted)
            fix = hints.without_quotes(path, value, wanted) or hints.with_quotes(path, value, node, sources)
            hint = hints.of_fix(fix) if fix else hints.of_slip(path, value, node)
            hint = hint or hints.single_value(path, value, node) or hints.list_or_map(path, value, node)
        case "enum":
            code, message, expected = "bad-enum", "cannot have this value", "one of " + ", ".join(map(shown, wanted))
            hint, fix = _allowed_value(value, path, wanted, node)
        case "not":
            code, message = "bad-value", "cannot have this value"
            expected = node.get("errorMessage") or "a different value"
        case "pattern":
            code, message = "bad-format", "has the wrong format"
            expected = node.get("patternErrorMessage", f"text that matches {wanted}")
            hint = hints.of_slip(path, value, node)
        case keyword:
            code, message, expected = "out-of-range", "is out of range", f"{words.BOUNDS[keyword]} {wanted}"
    expected = expected.removeprefix(EXPECTED)
    finding = Finding(code, f"{name} {message}", path=path, found=found, expected=expected, hint=hint, fix=fix)
    return _warn_about_quoted_false(finding)


def _not_a_list(path: Path, value: Any, node: Mapping[str, Any]) -> Finding:
    name, found, items = dotted(path), with_type(value), hints.items_in(value)
    if items is None:
        hint = hints.how_it_happened(path, value, node) or hints.write(path, hints.as_items(value, node))
        return Finding("not-a-list", f"{name} is not a list", path=path, found=found, hint=hint)
    message, expected, fix = f"{name} is a list in quotes", "the list without quotes", Fix("replace", path, items)
    hint = hints.write(path, items, text=f"write it without quotes: {shown(items)}")
    return Finding("wrong-type", message, path=path, found=found, expected=expected, hint=hint, fix=fix)


def _allowed_value(value: Any, path: Path, allowed: list[Any], node: Mapping[str, Any]) -> tuple[Hint, Fix | None]:
    """(hint, fix) with the allowed value that was probably meant."""
    if not isinstance(value, str):
        return hints.NONE, None
    is_switch = any(isinstance(option, bool) for option in allowed)
    if is_switch and (fix := hints.without_quotes(path, value, "boolean")):
        return hints.of_fix(fix), fix
    texts = [option for option in allowed if isinstance(option, str)]
    same = [option for option in texts if option.lower() == value.lower()]
    if same:
        return _word_meant(path, same[0]), Fix("replace", path, same[0]) if len(same) == 1 else None
    if meanings := hints.usual_words(value, node):
        return hints.as_usual(path, meanings), Fix("replace", path, meanings[0]) if len(meanings) == 1 else None
    near = suggest.closest(value, texts)
    return _word_meant(path, near) if near else hints.NONE, None


def _word_meant(path: Path, word: str) -> Hint:
    return hints.write(path, word, text=f'did you mean "{word}"?')
