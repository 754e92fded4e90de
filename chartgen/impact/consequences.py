"""The possible consequences of an upgrade, ordered by severity, and the effects that cause them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from string import Template
from typing import Any, Literal, Protocol, TypeVar

from chartgen import bundle
from chartgen.findings import KeyPath
from chartgen.impact.object_diff import Change

Consequence = Literal["refused", "loses-data", "restarts", "reloads", "nothing"]
# most severe first
CONSEQUENCES: tuple[Consequence, ...] = ("refused", "loses-data", "restarts", "reloads", "nothing")
# consequences that no upgrade should have
HARMFUL_CONSEQUENCES = ("refused", "loses-data")


@dataclass(frozen=True, slots=True)
class Effect:
    """One effect of a change to an object."""

    consequence: Consequence
    reason: str
    workaround: str = ""
    # a reference to the documentation of this behavior
    source: str = ""
    # the field that causes the effect
    path: KeyPath = ()
    # the shell commands for the workaround
    commands: tuple[str, ...] = ()
    # whether the effect is harmless only if an operator supervises the upgrade
    needs_operator: bool = False

    @property
    def workaround_with_commands(self) -> str:
        """The workaround with its commands, as one line."""
        commands = "; ".join(f"`{command}`" for command in self.commands)
        return f"{self.workaround}: {commands}" if commands else self.workaround


def create_effect(name: str, change: Change, path: KeyPath = (), **variables: object) -> Effect:
    """Create the named effect from `schema/_effects.yaml`, substituting `variables` into its messages."""
    return create_effect_from_entry(bundle.load_table("effects")["effects"][name], change, path, **variables)


def create_effect_from_entry(row: Mapping[str, Any], change: Change, path: KeyPath = (), **variables: object) -> Effect:
    """Create an effect from an entry of `schema/_effects.yaml`, substituting `variables` into its messages."""
    variables = {
        "kind": change.kind,
        "title": change.title,
        "delete": change.format_kubectl("delete"),
        "orphan": change.format_kubectl("delete", "--cascade=orphan"),
        "keep": change.format_kubectl("annotate", "helm.sh/resource-policy=keep"),
        **variables,
    }
    reason, workaround, source = (
        Template(row.get(key, "")).substitute(variables) for key in ("reason", "workaround", "source")
    )
    commands = tuple(Template(command).substitute(variables) for command in row.get("run", ()))
    return Effect(
        row.get("consequence", "refused"), reason, workaround, source, path, commands, row.get("needs_operator", False)
    )


class _HasConsequence(Protocol):
    @property
    def consequence(self) -> Consequence: ...


RatedT = TypeVar("RatedT", bound=_HasConsequence)


def sort_by_severity(items: Iterable[RatedT]) -> list[RatedT]:
    """Sort effects, impacts or advice by consequence, most severe first."""
    return sorted(items, key=lambda item: CONSEQUENCES.index(item.consequence))


def find_worst_consequence(items: Iterable[_HasConsequence]) -> Consequence:
    """Return the most severe consequence, or "nothing" if there are no items."""
    return min((item.consequence for item in items), key=CONSEQUENCES.index, default="nothing")
