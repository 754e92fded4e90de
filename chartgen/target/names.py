"""The names that Helm and Kubernetes accept for charts, releases and namespaces."""

import re
from typing import NamedTuple

_LABEL = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?"


class NameRule(NamedTuple):
    """What the name of a `subject` looks like."""

    subject: str
    max_length: int = 63
    pattern: str = _LABEL
    characters: str = "digits and hyphens"

    @property
    def expected(self) -> str:
        """The rule in words."""
        return f"at most {self.max_length} lower-case letters, {self.characters}"

    def allows(self, name: str) -> bool:
        """Return whether a name is valid."""
        return len(name) <= self.max_length and re.fullmatch(self.pattern, name) is not None


CHART = NameRule("chart")
NAMESPACE = NameRule("namespace")
RELEASE = NameRule("release", 53, rf"{_LABEL}(\.{_LABEL})*", "digits, hyphens and dots")
