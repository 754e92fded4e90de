"""Hints: what to change or to run about a finding, as data. Their text is made from this data.

    set_to("global.tls.enabled", True) | remove("server.serverCert")
    # "set global.tls.enabled: true, or remove server.serverCert"

Tests follow each hint of each case, and check the values again.
"""

import json
import shlex
from collections.abc import Iterable
from functools import reduce
from operator import and_
from typing import Any, Final, NamedTuple

from chartgen.findings.paths import Path, dotted

# the value of an edit that removes a setting
REMOVED: Final = "\0removed"


class Edit(NamedTuple):
    """A change of the values: the setting at `path` gets a value, or is `REMOVED`.

    If `is_example` is true, users choose the value themselves, and the text does not name it.
    """

    path: Path
    value: Any
    is_example: bool = False

    def __str__(self) -> str:
        """The edit without its verb."""
        if self.value == REMOVED or self.is_example:
            return dotted(self.path)
        value = self.value if isinstance(self.value, str) and self.value else json.dumps(self.value, ensure_ascii=False)
        return f"{dotted(self.path)}: {value}"

    @property
    def verb(self) -> str:
        return "remove" if self.value == REMOVED else "set"


class Hint(str):
    """The text of a hint, with the data that it was made from.

    `ways` are alternatives, each with the edits that belong together. `command` is a command line that helps. A hint that is
    only text has neither. The text is `verb` and `rest`; a hint in words of its own has no `verb`.
    """

    ways: tuple[tuple[Edit, ...], ...]
    command: str
    verb: str
    rest: str

    def __new__(
        cls, rest: str = "", ways: Iterable[tuple[Edit, ...]] = (), command: str = "", verb: str = ""
    ) -> "Hint":
        hint = super().__new__(cls, f"{verb} {rest}" if verb else rest)
        hint.ways, hint.command, hint.verb, hint.rest = tuple(ways), command, verb, rest
        return hint

    def __or__(self, other: "Hint") -> "Hint":
        """One of the two."""
        return self._joined(", or ", other, (*self.ways, *other.ways))

    def __and__(self, other: "Hint") -> "Hint":
        """Both of the two. Each of them has one way."""
        (first,), (then,) = self.ways, other.ways
        return self._joined(" and ", other, [(*first, *then)])

    def _joined(self, word: str, other: "Hint", ways: Iterable[tuple[Edit, ...]]) -> "Hint":
        """Both texts with a word between them. The verb of the last edit is not repeated."""
        repeats = bool(self.ways) and other.verb == self.ways[-1][-1].verb
        return Hint(
            f"{self.rest}{word}{other.rest if repeats else other}", ways, self.command or other.command, self.verb
        )

    def in_words(self, text: str) -> "Hint":
        """The same hint with a text of its own, where that is easier to read."""
        return Hint(text, self.ways, self.command)

    def but(self, text: str) -> "Hint":
        """The same hint with more text after it, such as a reason."""
        return Hint(f"{self.rest}{text}", self.ways, self.command, self.verb)


def set_to(path: str | Path, value: Any) -> Hint:
    """Sets a setting to this value."""
    return _edit(Edit(_path(path), value))


def turn_on(*paths: str) -> Hint:
    """Sets all of these switches to true."""
    return Hint(f"{' and '.join(paths)}: true", [tuple(Edit(_path(path), True) for path in paths)], verb="set")


def choose(path: str | Path, example: Any) -> Hint:
    """Sets a setting to a value that the user has to choose, such as `example`."""
    return _edit(Edit(_path(path), example, is_example=True))


def remove(*paths: str | Path) -> Hint:
    """Removes settings, so that their defaults apply."""
    edits = tuple(Edit(_path(path), REMOVED) for path in paths)
    return Hint(" and ".join(map(str, edits)), [edits], verb="remove")


def together(first: Hint, *others: Hint) -> Hint:
    """All of these. Each of them has one way."""
    return reduce(and_, others, first)


def run(command: str, before: str = "") -> Hint:
    """Runs a command. `before` is the text before it, such as `to correct it, run `."""
    return Hint(f"{before}`{command}`", command=command)


def on_files(command: str, sources: Iterable[str]) -> str:
    """The command line of `chartgen fix` or a similar command for the files among some sources."""
    # the others are flags such as "--set a=b", and "<stdin>"
    files = [name for name in dict.fromkeys(sources) if not name.startswith(("--", "<"))]
    return f"`chartgen {' '.join([command, *map(shlex.quote, files)])}`"


def _edit(edit: Edit) -> Hint:
    return Hint(str(edit), [(edit,)], verb=edit.verb)


def _path(path: str | Path) -> Path:
    return tuple(path.split(".")) if isinstance(path, str) else path
