"""Replace a defaulted release name and namespace with placeholders in printed commands."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen.schema import names
from chartgen.target import Target


class Placeholders(NamedTuple):
    """A formatter that substitutes placeholders for the unknown parts of a target. Without one, names are kept.

    `values` decide whether object names start with the release name.
    """

    target: Target | None = None
    values: Mapping[str, Any] = {}

    def format_namespace(self, namespace: str) -> str:
        """Return an object's namespace for a command."""
        if self.target is None or namespace != self.target.namespace:
            return namespace
        return self.target.printed_namespace

    def format_name(self, name: str) -> str:
        """Return an object's name for a command. The servers' PVCs also have the namespace in their names."""
        if (target := self.target) is None:
            return name
        name = name.replace(f"data-{target.namespace}-", f"data-{target.printed_namespace}-", 1)
        return name.replace(
            names.get_fullname(self.values, target.release), names.get_fullname(self.values, target.printed_release), 1
        )
