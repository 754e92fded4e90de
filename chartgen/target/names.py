"""The names that Helm and Kubernetes accept for charts, releases and namespaces."""

import re
from typing import NamedTuple

_LABEL = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?"


class NameRule(NamedTuple):
    """The naming constraints for a `subject`: a chart, release or namespace."""

    subject: str
    max_length: int = 63
    pattern: str = _LABEL
    characters: str = "digits and hyphens"

    @property
    def expected(self) -> str:
        """A description of the constraints, for error messages."""
        return f"at most {self.max_length} lowercase letters, {self.characters}"

    def is_valid(self, name: str) -> bool:
        """Return whether a name is valid."""
        return len(name) <= self.max_length and re.fullmatch(self.pattern, name) is not None


CHART = NameRule("chart")
NAMESPACE = NameRule("namespace")
RELEASE = NameRule("release", 53, rf"{_LABEL}(\.{_LABEL})*", "digits, hyphens and dots")
