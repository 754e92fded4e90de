"""Replace a defaulted release name and namespace with placeholders in printed commands."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen.schema import names
from chartgen.target import Target


class Placeholders(NamedTuple):
    """A formatter that prints RELEASE and NAMESPACE in commands if the real names are unknown."""

    # None leaves all names unchanged
    target: Target | None = None
    # the chart's values, which determine whether object names start with the release name
    values: Mapping[str, Any] = {}

    def format_namespace(self, namespace: str) -> str:
        """Return the namespace to print in a command. The release namespace becomes NAMESPACE if it is unknown."""
        if self.target is None or namespace != self.target.namespace:
            return namespace
        return self.target.printed_namespace

    def format_name(self, name: str) -> str:
        """Return the object name to print in a command, with placeholders for an unknown release name or namespace.

        The namespace occurs only in the names of the servers' PVCs.
        """
        if (target := self.target) is None:
            return name
        name = name.replace(f"data-{target.namespace}-", f"data-{target.printed_namespace}-", 1)
        return name.replace(
            names.get_fullname(self.values, target.release), names.get_fullname(self.values, target.printed_release), 1
        )
