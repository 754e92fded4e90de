"""The possible consequences of an upgrade, from the worst to none, and the effects that have them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from string import Template
from typing import Any, Literal, Protocol, TypeVar

from chartgen import bundle
from chartgen.changes.changes import Change
from chartgen.findings import Path

Consequence = Literal["refused", "loses-data", "restarts", "reloads", "nothing"]
# the worst first
CONSEQUENCES: tuple[Consequence, ...] = ("refused", "loses-data", "restarts", "reloads", "nothing")


@dataclass(frozen=True, slots=True)
class Effect:
    """One effect of a change: the reason, the safe way to make the change if there is one, and the page that says so.

    `commands` belong to the workaround in `way`. An effect that `needs_operator` is harmless only if somebody attends the upgrade.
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
    """The effect of a change with a name in `schema/_effects.yaml`, with these words in its texts."""
    return of_row(bundle.table("effects")["effects"][name], change, path, **words)


def of_row(row: Mapping[str, Any], change: Change, path: Path = (), **words: object) -> Effect:
    """The effect in a row of that file."""
    words = {"kind": change.kind, "title": change.title, "delete": change.kubectl("delete"), **words}
    reason, way, source = (Template(row.get(text, "")).substitute(words) for text in ("reason", "way", "source"))
    commands = tuple(Template(command).substitute(words) for command in row.get("run", ()))
    return Effect(
        row.get("consequence", "refused"), reason, way, source, path, commands, row.get("needs_operator", False)
    )


class _Rated(Protocol):
    @property
    def consequence(self) -> Consequence: ...


Rated = TypeVar("Rated", bound=_Rated)


def worst_first(found: Iterable[Rated]) -> list[Rated]:
    """Effects, changes or advice, sorted by their consequences."""
    return sorted(found, key=lambda each: CONSEQUENCES.index(each.consequence))


def gravest(found: Iterable[_Rated]) -> Consequence:
    """The worst consequence among them; "nothing" if there are none."""
    return min((each.consequence for each in found), key=CONSEQUENCES.index, default="nothing")
