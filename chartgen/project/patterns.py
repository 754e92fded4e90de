"""Path patterns with variables and globs, such as `clusters/{region}/{cluster}.yaml` and `shared/*.yaml`.

`*`, `?`, `[a-z]` and `**` work as in a shell. A variable matches one or more characters within a path segment. Hidden
files match only if the pattern spells out the leading dot.
"""

import fnmatch
import glob
import re
from collections.abc import Mapping
from functools import cache
from typing import Any

VariableBindings = tuple[tuple[str, str], ...]
# not ${…} and {{ … }}, which belong to other tools
VARIABLE = re.compile(r"(?<![{$])\{([A-Za-z][A-Za-z0-9_]*)\}(?!\})")
_GLOB = r"[*?[]"
# a variable, a character class or a single character
_TOKEN = re.compile(rf"{VARIABLE.pattern}|(?P<class>\[!?+.[^]]*\])|.", re.DOTALL)


def list_variables(text: str) -> tuple[str, ...]:
    """Return the distinct variable names in a string, in order of appearance."""
    return tuple(dict.fromkeys(VARIABLE.findall(text)))


def is_glob(pattern: str) -> bool:
    """Return whether a pattern has wildcards, so that it can match several files with the same variable values."""
    return re.search(_GLOB, pattern) is not None


def substitute_variables(text: str, values: Mapping[str, str]) -> str:
    """Substitute the path variables in a string. Variables missing from `values` are left unchanged."""
    return VARIABLE.sub(lambda match: values.get(match[1], match[0]), text)


def substitute_in_path(pattern: str, values: Mapping[str, str]) -> str:
    """Substitute the variables in a path pattern. If it is a glob, escape wildcards in their values."""
    if not is_glob(pattern):
        return substitute_variables(pattern, values)
    return substitute_variables(pattern, {name: glob.escape(value) for name, value in values.items()})


def substitute_in_data(data: Any, values: Mapping[str, str]) -> Any:
    """Substitute the variables in all strings of nested data, except in keys."""
    if isinstance(data, str):
        return substitute_variables(data, values)
    if isinstance(data, dict):
        return {key: substitute_in_data(item, values) for key, item in data.items()}
    return [substitute_in_data(item, values) for item in data] if isinstance(data, list) else data


def convert_to_glob(pattern: str) -> str:
    """Convert a pattern to a glob by replacing each variable with `*`."""
    return VARIABLE.sub("*", pattern)


@cache
def _compile_pattern(pattern: str, lazy_suffix: str) -> re.Pattern[str]:
    """Compile a pattern to a regular expression. `lazy_suffix` is "?" for non-greedy variables, otherwise ""."""
    names: set[str] = set()
    parts = []
    segments = pattern.split("/")
    for position, segment in enumerate(segments):
        is_last = position == len(segments) - 1
        if segment == "**":
            parts.append(r"(?:(?!\.)[^/]+/)*" + (r"(?!\.)[^/]+" if is_last else ""))
            continue
        leading_wildcard = re.match(r"[*?[]|" + VARIABLE.pattern, segment)
        parts.append(
            (r"(?!\.)" if leading_wildcard else "")
            + _translate_segment(segment, names, lazy_suffix)
            + ("" if is_last else "/")
        )
    return re.compile("".join(parts))


def _translate_segment(segment: str, names: set[str], lazy_suffix: str) -> str:
    """Translate one path segment to a regular expression, and add its variables to `names`."""

    def translate_token(token: re.Match[str]) -> str:
        if name := token[1]:
            is_known = name in names
            names.add(name)
            return f"(?P={name})" if is_known else f"(?P<{name}>[^/]+{lazy_suffix})"
        if token["class"]:
            # without the end-of-string anchor, which has two characters
            return f"(?!/){fnmatch.translate(token[0])[:-2]}"
        return {"*": "[^/]*", "?": "[^/]"}.get(token[0], re.escape(token[0]))

    return _TOKEN.sub(translate_token, segment)


def is_pattern_match(pattern: str, path: str) -> bool:
    """Return whether a pattern matches a path."""
    return _compile_pattern(pattern, "?").fullmatch(path) is not None


def extract_variables(pattern: str, path: str, *, shortest: bool = True) -> VariableBindings | None:
    """Return the variable bindings for a path, sorted by name, or None if the pattern does not match.

    Earlier variables take the shortest possible values, or the longest if `shortest` is false.
    """
    match = _compile_pattern(pattern, "?" if shortest else "").fullmatch(path)
    return None if match is None else tuple(sorted(match.groupdict().items()))


def is_ambiguous_match(pattern: str, path: str) -> bool:
    """Return whether a path matches a pattern in more than one way, as `x-y-z` matches `{a}-{b}`."""
    return extract_variables(pattern, path, shortest=False) != extract_variables(pattern, path)
