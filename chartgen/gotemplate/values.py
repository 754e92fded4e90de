"""Go values as Python data: float for float64, int for Go's int, None for nil."""

from collections.abc import Mapping
from typing import Any

from chartgen.gotemplate.errors import CannotEvaluate
from chartgen.values.helm_scalar import go_text
from chartgen.values.placeholders import OPEN

# what Go prints for a missing value. Helm removes it from the result.
NO_VALUE = "<no value>"


class PartialMap(dict[str, Any]):
    """A built-in Helm map, such as `.Release`, of which chartgen knows only some entries."""


def as_go(value: Any, *, in_list: bool = False) -> Any:
    """Convert values to what a template sees: numbers become floats, and null entries outside lists are dropped."""
    if isinstance(value, Mapping):
        return {key: as_go(item, in_list=in_list) for key, item in value.items() if in_list or item is not None}
    if isinstance(value, list):
        return [as_go(item, in_list=True) for item in value]
    return float(value) if isinstance(value, int) and not isinstance(value, bool) else value


def is_incomplete(value: Any) -> bool:
    """Return whether a value contains a placeholder or a `PartialMap`."""
    if isinstance(value, str):
        return OPEN in value
    if isinstance(value, dict):
        return has_incomplete_keys(value) or any(map(is_incomplete, value.values()))
    return isinstance(value, list) and any(map(is_incomplete, value))


def has_incomplete_keys(value: Mapping[str, Any]) -> bool:
    """Return whether a map is partial or has a key that contains a placeholder."""
    return isinstance(value, PartialMap) or any(map(is_incomplete, value))


def shown(value: Any) -> str:
    """Format a scalar as Go's %v does. Raise `CannotEvaluate` for a list or map."""
    if isinstance(value, (list, dict)):
        raise CannotEvaluate("printing a list or map")
    if value is None:
        return "<nil>"
    return str(value) if type(value) is int else go_text(value)
