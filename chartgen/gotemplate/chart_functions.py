"""The Helm functions that compiled charts call for install-time values, in addition to those in `functions`.

Each function handles the arguments that it implements exactly as Helm does. For any others it raises
`NotEvaluableError`.
"""

import hashlib
import json
import re
from collections.abc import Sequence
from typing import Any

from chartgen.findings import Rejected
from chartgen.gotemplate import functions
from chartgen.gotemplate.errors import NotEvaluableError
from chartgen.gotemplate.values import convert_to_go, format_go_scalar
from chartgen.values import source

_TYPES_BY_KIND: dict[str, type] = {"invalid": type(None), "map": dict, "slice": list, "string": str}
_MAX_COUNT = 10_000
# The patterns in `_install-values.tpl` mean the same in Go and Python. Users' patterns may not, and may take
# exponential time here.
_KNOWN_PATTERNS = {
    r"[\x00-\x1f\x7f-\x9f\x{2028}\x{2029}\x{feff}]": r"[\x00-\x1f\x7f-\x9f\u2028\u2029\ufeff]",
    r"^[A-Za-z0-9_@%+=:,./-]+$": r"^[A-Za-z0-9_@%+=:,./-]+\Z",
    r"^[A-Za-z0-9_@%+=:,./-]*$": r"^[A-Za-z0-9_@%+=:,./-]*\Z",
    r"^[A-Za-z0-9_@%+=:,./*-]+$": r"^[A-Za-z0-9_@%+=:,./*-]+\Z",
    r"^[A-Za-z_][A-Za-z0-9_]*$": r"^[A-Za-z_][A-Za-z0-9_]*\Z",
    r"\$([^{A-Za-z_]|\{[^A-Za-z_]|\{?$)": r"\$([^{A-Za-z_]|\{[^A-Za-z_]|\{?\Z)",
    r"\$\{[A-Za-z_][A-Za-z0-9_]*\}": r"\$\{[A-Za-z_][A-Za-z0-9_]*\}",
    r'([\\"`])': r'([\\"`])',
}


def call_chart_function(name: str, arguments: Sequence[Any], at: int) -> Any:
    """Call a Helm function that compiled charts use, falling back to `functions.call_function`.

    `at` is the offset of the call in its template.
    """
    match name, arguments:
        case "int", [value]:
            return _convert_to_int(value)
        case "add", [left, right]:
            return _convert_to_int(left) + _convert_to_int(right)
        case "sub", [left, right]:
            return _convert_to_int(left) - _convert_to_int(right)
        case "div", [left, right] if _convert_to_int(right):
            return int(_convert_to_int(left) / _convert_to_int(right))
        case "until", [int(count)] if 0 <= count <= _MAX_COUNT:
            return [*range(count)]
        case "kindIs", [str(kind), value] if kind in _TYPES_BY_KIND:
            return isinstance(value, _TYPES_BY_KIND[kind])
        case "append", [list(items), item]:
            return [*items, item]
        case "concat", [list(first), list(second)]:
            return first + second
        case "first", [list(items)]:
            return items[0] if items else None
        case "join", [str(separator), list() | None as items]:
            return separator.join(format_go_scalar(item) for item in items or () if item is not None)
        case "dig", [str(key), default, dict(entries)]:
            return functions.get_map_entry(entries, key, default)
        case "set", [dict(entries), str(key), value]:
            entries[key] = value
            return entries
        case "unset", [dict(entries), str(key)]:
            entries.pop(key, None)
            return entries
        case "toRawJson", [value]:
            return functions.format_json(value, escape_html=False)
        case "fromJson", [str(text)]:
            return _parse_json(text)
        case "fromYaml", [str(text)]:
            return _parse_yaml(text, dict)
        case "fromYamlArray", [str(text)]:
            return _parse_yaml(text, list)
        case "sha256sum", [str(text)]:
            return hashlib.sha256(text.encode()).hexdigest()
        case "contains", [str(part), str(text)]:
            return part in text
        case "replace", [str(old), str(new), str(text)]:
            return functions.replace_substring(old, new, text)
        case "trimAll", [str(characters), str(text)]:
            return text.strip(characters)
        case "regexMatch", [str(pattern), str(text)] if pattern in _KNOWN_PATTERNS:
            return re.search(_KNOWN_PATTERNS[pattern], text) is not None
        case "regexReplaceAll", [str(pattern), str(text), str(replacement)] if pattern in _KNOWN_PATTERNS:
            return re.sub(_KNOWN_PATTERNS[pattern], lambda match: _expand_groups(replacement, match), text)
    return functions.call_function(name, arguments, at)


def _convert_to_int(value: Any) -> int:
    if value is None or isinstance(value, (int, float)):
        return int(value or 0)
    if isinstance(value, str) and re.fullmatch(r"0|-?[1-9][0-9]{0,17}", value):
        return int(value)
    raise NotEvaluableError("the value is not a number or a plain decimal string")


def _parse_json(text: str) -> dict[str, Any]:
    try:
        data = json.loads(text, parse_int=float)
    except ValueError:
        data = None
    if not isinstance(data, dict):
        raise NotEvaluableError("a string that is not a JSON object")
    return data


def _parse_yaml(text: str, expected_type: type) -> Any:
    """Implement `fromYaml` or `fromYamlArray`. Raise `NotEvaluableError` for invalid YAML or the wrong type."""
    try:
        data = source.read_text(text, "text", any_shape=True).data
    except Rejected:
        raise NotEvaluableError("the YAML is invalid or uses unsupported features") from None
    if data is None:
        return expected_type()
    if not isinstance(data, expected_type):
        raise NotEvaluableError("fromYaml requires a map, and fromYamlArray requires a list")
    return convert_to_go(data, in_list=True)


def _expand_groups(replacement: str, match: re.Match[str]) -> str:
    """Replace `$$` and `${1}` as Go's regexp package does."""
    groups = {"$$": "$", "${1}": "".join(match.groups("")[:1])}
    return re.sub(r"\$\$|\$\{1\}", lambda reference: groups[reference[0]], replacement)
