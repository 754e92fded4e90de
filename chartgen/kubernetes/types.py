"""The API server's constraints on the fields of each Kubernetes type, beyond the field types.

The constraints are defined and documented in `schema/_kubernetes_types.yaml`.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

from chartgen import bundle
from chartgen.kubernetes import cross_field, formats
from chartgen.kubernetes.cross_field import ObjectFinding
from chartgen.kubernetes.formats import FormatCheck

_TABLE = bundle.load_table("kubernetes_types")
# ranges and enums that apply to a field name in every type
NUMBER_RANGES: Mapping[str, Sequence[int]] = _TABLE["numbers"]
CHOICES: Mapping[str, Sequence[str]] = _TABLE["choices"]


class TypeConstraints(NamedTuple):
    """The API server's constraints on the fields of one Kubernetes type."""

    required: Sequence[str] = ()
    formats: Mapping[str, FormatCheck] = {}
    numbers: Mapping[str, Sequence[int]] = {}
    choices: Mapping[str, Sequence[str]] = {}
    unique: Sequence[Sequence[str]] = ()
    since: Mapping[str, Mapping[str, int]] = {}
    dropped_before: Mapping[str, int] = {}
    cross_field_check: Callable[[Mapping[str, Any]], Iterable[ObjectFinding]] = lambda _: ()
    compares: bool = False


@cache
def get_constraints(name: str) -> TypeConstraints:
    """Return the constraints of a type, such as `Container`."""
    row = _TABLE["types"].get(name, {})
    functions: dict[str, Any] = {
        "formats": {field: getattr(formats, format) for field, format in row.get("formats", {}).items()}
    }
    if "cross_field_check" in row:
        functions["cross_field_check"] = getattr(cross_field, row["cross_field_check"])
    return TypeConstraints(**{**row, **functions})


@cache
def list_constrained_fields(name: str) -> frozenset[str]:
    """Return the names of the fields whose values may have a constraint in a type, such as `Container`."""
    own = get_constraints(name)
    tables = (own.formats, own.numbers, own.choices, own.since, own.dropped_before)
    return frozenset().union(*tables, NUMBER_RANGES, CHOICES, _TABLE["user_keys"])


@cache
def get_entry_formats(field: str) -> tuple[FormatCheck | None, FormatCheck | None]:
    """Return the key and value formats of a map with user-defined keys; None accepts any string."""
    keys, values = (getattr(formats, name) if name else None for name in _TABLE["user_keys"].get(field, (None, None)))
    return keys, values
