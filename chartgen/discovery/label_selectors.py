"""Evaluate label selectors that are written as one string, as in the target of a kustomize patch."""

import re
from collections.abc import Callable

_REQUIREMENT = re.compile(r"(!?)([\w./-]+)\s*(?:(!=|==?|notin\b|in\b)\s*(\([^)]*\)|[^,]*))?")


def matches_selector_string(selector: str, get_label: Callable[[str], object]) -> bool:
    """Return whether labels satisfy a selector such as `app=web,tier notin (db)`. `get_label` returns None if unset."""
    for negation, key, operator, operand in _REQUIREMENT.findall(selector):
        label = get_label(key)
        is_match = label in re.findall(r"[\w.-]+", operand) if operator else label is not None
        if is_match == bool(negation or operator in ("!=", "notin")):
            return False
    return True
