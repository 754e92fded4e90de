"""Find the keys that an official chart's templates read, and the keys that must be strings."""

import re
from collections.abc import Iterable

_COMMENT = re.compile(r"\{\{-?\s*/\*.*?\*/\s*-?\}\}", re.DOTALL)
# the gateway templates read their section's `defaults` through this variable
_DEFAULTS_VARIABLE = re.compile(r"\$defaults := (\.Values[\w.]+)")
_KEY = r"(?:\$\w*)?\.Values\.(\w+(?:\.\w+)*)"
# these functions fail on anything but a string
_STRING_USES = (
    re.compile(rf"\b(?:tpl|n?indent \d+) (?:\(default )?{_KEY}"),
    re.compile(rf"\{{\{{-?\s*{_KEY} \| (?:n?indent|trim)"),
)
_TYPE_TEST = re.compile(rf"\b(?:typeOf|kindOf|(?:typeIs|kindIs) \"\w+\"|toYaml) {_KEY}")


def normalize_templates(templates: Iterable[str]) -> str:
    """Join templates into one string, dropping comments and lines that call `fail`."""
    lines = []
    for template in templates:
        text = _COMMENT.sub("", template)
        if variable := _DEFAULTS_VARIABLE.search(text):
            text = text.replace("$defaults.", f"{variable[1]}.")
        lines += [line for line in text.splitlines() if not re.search(r"\{\{-?\s*fail\b", line)]
    return "\n".join(lines)


def find_read_keys(text: str) -> set[str]:
    """Return the dotted keys that normalized templates read, with their ancestors."""
    paths = [key.split(".") for key in re.findall(_KEY, text)]
    return {".".join(path[:length]) for path in paths for length in range(1, len(path) + 1)}


def find_string_keys(text: str) -> set[str]:
    """Return the dotted keys for which normalized templates accept only a string."""
    return {key for use in _STRING_USES for key in use.findall(text)} - set(_TYPE_TEST.findall(text))
