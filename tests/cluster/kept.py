"""Compare a live object with the chart's. Fields that the server adds are ignored; dropped fields are not."""

import base64
import re
from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any

# Kubernetes, "Quantity": the factors of the suffixes
_FACTORS = {
    **{suffix: Decimal(10) ** power for suffix, power in zip(["n", "u", "m", "", "k", "M", "G", "T", "P", "E"],
                                                             range(-9, 21, 3), strict=True)},
    **{f"{suffix}i": Decimal(1024) ** power for power, suffix in enumerate("KMGTPE", 1)},
}  # fmt: skip
_QUANTITY = re.compile(r"([+-]?[0-9.]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]+)?")


def find_dropped_fields(wanted: Any, live: Any, path: str = "") -> Iterator[str]:
    """Yield each location in `wanted` that differs in `live`, with both values."""
    if isinstance(wanted, Mapping) and isinstance(live, Mapping):
        for key, item in wanted.items():
            yield from find_dropped_fields(item, live.get(key), f"{path}.{key}")
    elif isinstance(wanted, list) and isinstance(live, list) and len(wanted) == len(live):
        for number, (one, other) in enumerate(zip(wanted, live, strict=True)):
            yield from find_dropped_fields(one, other, f"{path}[{number}]")
    elif not (
        wanted == live
        # the server replaces empty values with defaults
        or wanted in (None, "")
        or (live is None and _is_empty(wanted))
        or _is_same_quantity(wanted, live)
    ):
        yield f"{path}: {wanted!r} is {live!r}"


def normalize_as_stored(data: dict[str, Any]) -> dict[str, Any]:
    """Convert an object to the form that the server stores."""
    if data["kind"] == "Secret" and "stringData" in data:
        coded = {key: base64.b64encode(text.encode()).decode() for key, text in data["stringData"].items()}
        rest = {key: item for key, item in data.items() if key != "stringData"}
        return {**rest, "data": {**data.get("data", {}), **coded}}
    return data


def _is_empty(value: Any) -> bool:
    """Return whether Kubernetes treats a value as absent, recursively."""
    if isinstance(value, Mapping):
        return all(_is_empty(item) for item in value.values())
    return not value


def _is_same_quantity(one: Any, other: Any) -> bool:
    left, right = _parse_quantity(one), _parse_quantity(other)
    return left is not None and left == right


def _parse_quantity(value: Any) -> Decimal | None:
    if isinstance(value, bool) or not isinstance(value, (str, int, float)):
        return None
    found = _QUANTITY.fullmatch(str(value))
    if not found:
        return None
    number, suffix = Decimal(found[1]), found[2] or ""
    return number * (_FACTORS[suffix] if suffix in _FACTORS else Decimal(10) ** int(suffix[1:]))
