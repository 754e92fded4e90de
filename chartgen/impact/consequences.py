"""The possible consequences of an upgrade, ordered by severity, and the effects that cause them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from string import Template
from typing import Any, Literal, Protocol, TypeVar

from chartgen import bundle
from chartgen.findings import Path
from chartgen.impact.object_diff import Change

Consequence = Literal["refused", "loses-data", "restarts", "reloads", "nothing"]
# most severe first
CONSEQUENCES: tuple[Consequence, ...] = ("refused", "loses-data", "restarts", "reloads", "nothing")


@dataclass(frozen=True, slots=True)
class Effect:
    """One effect of a change: its reason, a workaround (`way`) if there is one, and the documentation (`source`).

    `commands` belong to the workaround. An effect that `needs_operator` is harmless only if the upgrade is supervised.
    """

    consequence: Consequence
    reason: str
    way: str = ""
    source: str = ""
    path: Path = ()
    commands: tuple[str, ...] = ()
    needs_operator: bool = False

    @property
    def workaround(self) -> str:
        """The workaround with its commands, as one line."""
        return f"{self.way}: {'; '.join(f'`{command}`' for command in self.commands)}" if self.commands else self.way


def effect(name: str, change: Change, path: Path = (), **words: object) -> Effect:
    """Create the named effect from `schema/_effects.yaml`, substituting `words` into its messages."""
    return of_row(bundle.table("effects")["effects"][name], change, path, **words)


def of_row(row: Mapping[str, Any], change: Change, path: Path = (), **words: object) -> Effect:
    """Create an effect from a row of `schema/_effects.yaml`, substituting `words` into its messages."""
    words = {
        "kind": change.kind,
        "title": change.title,
        "delete": change.kubectl("delete"),
        "orphan": change.kubectl("delete", "--cascade=orphan"),
        "keep": change.kubectl("annotate", "helm.sh/resource-policy=keep"),
        **words,
    }
    reason, way, source = (Template(row.get(key, "")).substitute(words) for key in ("reason", "way", "source"))
    commands = tuple(Template(command).substitute(words) for command in row.get("run", ()))
    return Effect(
        row.get("consequence", "refused"), reason, way, source, path, commands, row.get("needs_operator", False)
    )


class _HasConsequence(Protocol):
    @property
    def consequence(self) -> Consequence: ...


Rated = TypeVar("Rated", bound=_HasConsequence)


def worst_first(found: Iterable[Rated]) -> list[Rated]:
    """Sort effects, impacts or advice by consequence, most severe first."""
    return sorted(found, key=lambda item: CONSEQUENCES.index(item.consequence))


def gravest(found: Iterable[_HasConsequence]) -> Consequence:
    """Return the most severe consequence, or "nothing" if there are no items."""
    return min((item.consequence for item in found), key=CONSEQUENCES.index, default="nothing")
