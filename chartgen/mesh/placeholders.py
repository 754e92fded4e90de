"""Recognize text that envsubst, Flux, a template engine or SOPS replaces before a manifest is applied."""

import re

_PLACEHOLDER = re.compile(r"\$\{|\$\([A-Z]|\{\{|<[A-Za-z][\w -]*>|\bENC\[")


def is_substituted_later(value: object) -> bool:
    """Return whether a value is a string with a placeholder, such as `${NAME}`."""
    return isinstance(value, str) and _PLACEHOLDER.search(value) is not None
