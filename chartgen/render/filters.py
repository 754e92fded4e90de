"""Custom Jinja filters. They format values as Go does: `true` for True, and "" for null."""

import json
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from chartgen.render import scalar
from chartgen.render.scalar import Markup
from chartgen.values import helm_scalar


def concatenate_strings(parts: Sequence[Any]) -> str:
    """Concatenate `parts` as strings. The result is Markup if any part is."""
    strings = [helm_scalar.format_go_value(part) for part in parts]
    result = "".join(strings)
    return Markup(result) if any(map(scalar.is_markup, strings)) else result


def indent_value(value: Any, width: int) -> Markup:
    """Format a value for template output, and indent all lines but the first by `width` columns."""
    return Markup(str(scalar.format_expression_result(value)).replace("\n", "\n" + " " * width))


def format_shell_lines(values: Iterable[Any], before: str, after: str = "", globs: bool = True) -> Markup:
    """Format one shell script line per value, quoting the value as one argument between `before` and `after`."""
    quote = scalar.quote_shell if globs else scalar.quote_shell_noglob
    return Markup("\n".join(f"{before}{quote(value)}{after}" for value in values))


def _make_string_filter(transform: Callable[..., str]) -> Callable[..., str]:
    """Create a filter from a string function. Markup stays Markup."""

    def apply_transform(value: Any, *args: Any) -> str:
        text = helm_scalar.format_go_value(value)
        result = transform(str(text), *args)
        return Markup(result) if scalar.is_markup(text) else result

    return apply_transform


FILTERS: dict[str, Callable[..., Any]] = {
    "bool_text": lambda value: value if isinstance(value, str) else "true" if value else "false",
    # the format of Helm's toJson, for programs that compare strings
    "compact_json": lambda value: json.dumps(value, ensure_ascii=False, separators=(",", ":")),
    "sh_lines": format_shell_lines,
    "indented": indent_value,
    "join": lambda values, separator: separator.join(map(helm_scalar.format_go_value, values)),
    "json": lambda value, indent=0: Markup(
        scalar.format_indented_json(value, indent) if indent else scalar.format_inline_json(value)
    ),
    "lower": _make_string_filter(str.lower),
    "safe": lambda value: Markup(helm_scalar.format_go_value(value)),
    "sh": scalar.quote_shell,
    "sh_bare": scalar.quote_shell_minimally,
    "sh_expand": scalar.quote_shell_expanding,
    "sh_noglob": scalar.quote_shell_noglob,
    # converts the Markup that a macro returns to a plain string, which is quoted on output
    "string": lambda value: str(helm_scalar.format_go_value(value)),
    "suffix": lambda value, ending: helm_scalar.format_go_value(value) + ending,
    "trim": _make_string_filter(str.strip),
    "unique": lambda values: list(dict.fromkeys(values or ())),
    "upper": _make_string_filter(str.upper),
}
