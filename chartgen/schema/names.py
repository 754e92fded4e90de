"""Object names and name prefixes, derived from the values alone."""

from collections.abc import Mapping
from typing import Any

from chartgen.values.helm_scalar import go_text
from chartgen.values.placeholders import OPEN

# the chart's name, unless it is an aliased subchart
CHART = "consul"


def short(text: object) -> str:
    """Truncate a name to the Kubernetes limit of 63 characters and remove a trailing hyphen."""
    return go_text(text)[:63].removesuffix("-")


def app(values: Mapping[str, Any]) -> str:
    """Return the `app` label that the values specify, or "" if it is the chart's name or is set at install time."""
    return _pick_static_name(values.get("nameOverride"))


def given(values: Mapping[str, Any]) -> str:
    """Return the name prefix that the values specify, or "" if it is only known at install time."""
    section = values.get("global")
    # a null in a values file has removed the default
    name = section.get("name") if isinstance(section, Mapping) else None
    return _pick_static_name(values.get("fullnameOverride"), name)


def _pick_static_name(*candidates: Any) -> str:
    """Return the first non-empty name, truncated, or "" if any candidate is an install-time value."""
    names = [go_text(candidate or "") for candidate in candidates]
    return "" if any(OPEN in name for name in names) else short(next(filter(None, names), ""))


def full(values: Mapping[str, Any], release: str) -> str:
    """Return the name prefix for a Helm release of the chart, assuming that the chart has no alias."""
    return given(values) or short(f"{release}-{go_text(values.get('nameOverride') or CHART)}")
