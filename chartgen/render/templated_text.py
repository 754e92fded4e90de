"""Evaluate string values that contain Helm templates, such as `server.nodeSelector` and `server.extraConfig`.

Templates that depend only on the values are evaluated here (`chartgen.schema.templated`). The release name and
namespace become placeholders. If the YAML structure depends on an install-time value, Helm evaluates the whole string.
"""

from collections.abc import Mapping
from typing import Any

from chartgen.findings import Rejected
from chartgen.render.scalar import format_inline_json
from chartgen.schema import templated
from chartgen.values import source
from chartgen.values.placeholders import (
    PLACEHOLDER,
    PLACEHOLDER_START,
    decode_placeholder,
    make_entries_placeholder,
    make_placeholder,
    quote_go_string,
    try_replace_name_actions,
)

_NUMBER_CHARACTERS = frozenset("0123456789abcdefABCDEFxXoO_+-.")
# all other words are strings in YAML
_YAML_KEYWORDS = (
    "y", "n", "yes", "no", "on", "off", "true", "false", "null", "nan", ".nan", "inf", ".inf", "-.inf", "+.inf", "~",
)  # fmt: skip
# the result for a string that only Helm can parse
_UNKNOWN: Any = object()


class _UnknownTypeError(Exception):
    """Raised when the type of a YAML scalar depends on an install-time value."""


def parse_collection(value: Any, values: Mapping[str, Any], *, is_list: bool = False) -> Any:
    """Return a value as a map or list, parsing it if it is a YAML string. Return None for an empty value.

    If only Helm can evaluate the string, the result's only entry is a Helm expression.
    """
    if not isinstance(value, str) or not value.strip():
        return value or None
    # accept these even after a tab, which YAML rejects
    if value.strip() in ("{}", "[]"):
        return {} if value.strip() == "{}" else []
    data = _parse_with_placeholders(try_replace_name_actions(value))
    if data is _UNKNOWN:
        # imported lazily, because few values contain templates with more than names
        from chartgen.schema import template_results

        data = _parse_with_placeholders(
            template_results.try_render_template(value, template_results.create_build_time_context(values))
        )
        if data is _UNKNOWN:
            helm_entries = make_entries_placeholder(
                value, is_list=is_list, as_is=template_results.is_unindented_block(values, value)
            )
            return [helm_entries] if is_list else {helm_entries: ""}
    return data


def format_config_file(value: Any, values: Mapping[str, Any]) -> str:
    """Return the content of a configuration file, with its templates evaluated and enclosing quotes stripped."""
    if not isinstance(value, str):
        return format_inline_json(value)
    evaluated = templated.render_config(values, value)
    if evaluated is not None:
        return evaluated.text
    return make_placeholder(f'tpl {quote_go_string(value)} . | trimAll "\\" \\n" | toJson', plain=True, template=value)


def _parse_with_placeholders(text: str | None) -> Any:
    """Parse YAML that contains placeholders. Return `_UNKNOWN` if only Helm can parse it."""

    def read_scalar(text: str, style: str | None) -> str:
        if style:
            return text
        if PLACEHOLDER.fullmatch(text):
            # unquoted, as the user wrote it: its type depends on the value that Helm inserts
            return make_placeholder(decode_placeholder(text).text, plain=True)
        if _can_resolve_to_non_string(text):
            raise _UnknownTypeError
        return text

    if text is None:
        return _UNKNOWN
    try:
        return source.read_text(
            text, "text", any_shape=True, read_placeholder=read_scalar if PLACEHOLDER_START in text else None
        ).data
    except (_UnknownTypeError, Rejected):
        return _UNKNOWN


def _can_resolve_to_non_string(text: str) -> bool:
    """Return whether a scalar could be a number, a boolean or null once Helm has replaced its placeholders."""
    # the parts between the placeholders; `split` also returns their expressions
    literals = PLACEHOLDER.split(text)[::2]
    if set("".join(literals)) <= _NUMBER_CHARACTERS:
        return True
    return any(word.startswith(literals[0]) and word.endswith(literals[-1]) for word in _YAML_KEYWORDS)
