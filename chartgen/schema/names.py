"""Object names and name prefixes, derived from the values alone."""

from collections.abc import Mapping
from typing import Any

from chartgen.values.helm_scalar import format_go_value
from chartgen.values.placeholders import PLACEHOLDER_START

# the chart's name, unless it is an aliased subchart
CHART_NAME = "consul"


def truncate_name(text: object) -> str:
    """Truncate a name to the Kubernetes limit of 63 characters and remove a trailing hyphen."""
    return format_go_value(text)[:63].removesuffix("-")


def get_app_label(values: Mapping[str, Any]) -> str:
    """Return the `app` label from `nameOverride`, or "" if that value is unset or is set at install time."""
    return _pick_static_name(values.get("nameOverride"))


def get_static_fullname(values: Mapping[str, Any]) -> str:
    """Return the name prefix that the values specify, or "" if it is only known at install time."""
    section = values.get("global")
    # a null in a values file has removed the default
    name = section.get("name") if isinstance(section, Mapping) else None
    return _pick_static_name(values.get("fullnameOverride"), name)


def _pick_static_name(*candidates: Any) -> str:
    """Return the first non-empty name, truncated, or "" if any candidate is an install-time value."""
    names = [format_go_value(candidate or "") for candidate in candidates]
    return "" if any(PLACEHOLDER_START in name for name in names) else truncate_name(next(filter(None, names), ""))


def get_fullname(values: Mapping[str, Any], release: str) -> str:
    """Return the name prefix for a Helm release of the chart, assuming that the chart has no alias."""
    return get_static_fullname(values) or truncate_name(
        f"{release}-{format_go_value(values.get('nameOverride') or CHART_NAME)}"
    )
