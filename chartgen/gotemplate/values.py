"""Go values as Python data: float for float64, int for Go's int, None for nil."""

from collections.abc import Mapping
from typing import Any

from chartgen.gotemplate.errors import NotEvaluableError
from chartgen.values.helm_scalar import format_go_value
from chartgen.values.placeholders import PLACEHOLDER_START

# what Go prints for a missing value. Helm removes it from the result.
NO_VALUE = "<no value>"


class PartialMap(dict[str, Any]):
    """A built-in Helm map, such as `.Release`, with only the entries that are known at build time."""


def convert_to_go(value: Any, *, in_list: bool = False) -> Any:
    """Convert values as Helm passes them to a template: integers become floats, and null map entries are dropped.

    Null entries are kept inside lists, and everywhere if `in_list` is true.
    """
    if isinstance(value, Mapping):
        return {key: convert_to_go(item, in_list=in_list) for key, item in value.items() if in_list or item is not None}
    if isinstance(value, list):
        return [convert_to_go(item, in_list=True) for item in value]
    return float(value) if isinstance(value, int) and not isinstance(value, bool) else value


def is_incomplete(value: Any) -> bool:
    """Return whether a value contains a placeholder or a `PartialMap`."""
    if isinstance(value, str):
        return PLACEHOLDER_START in value
    if isinstance(value, dict):
        return has_incomplete_keys(value) or any(map(is_incomplete, value.values()))
    return isinstance(value, list) and any(map(is_incomplete, value))


def has_incomplete_keys(value: Mapping[str, Any]) -> bool:
    """Return whether a map is partial or has a key that contains a placeholder."""
    return isinstance(value, PartialMap) or any(map(is_incomplete, value))


def format_go_scalar(value: Any) -> str:
    """Format a scalar as Go's %v does. Raise `NotEvaluableError` for a list or map."""
    if isinstance(value, (list, dict)):
        raise NotEvaluableError("printing a list or map is not implemented")
    if value is None:
        return "<nil>"
    return str(value) if type(value) is int else format_go_value(value)
