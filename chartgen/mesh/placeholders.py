"""Recognize text that envsubst, Flux, a template engine or SOPS replaces before a manifest is applied."""

import re

# the injector itself replaces $POD_NAME
_PLACEHOLDER = re.compile(r"\$[{(]|^\$(?!POD_NAME$)[A-Z_]+$|\{\{|<[A-Za-z][\w -]*>|\bENC\[")


def has_placeholder(value: object) -> bool:
    """Return whether a value is a string with a placeholder, such as `${NAME}`."""
    return isinstance(value, str) and _PLACEHOLDER.search(value) is not None
