"""Structured hints: the edits or the command that resolve a finding, from which the hint's text is generated.

    set_to("global.tls.enabled", True) | remove("server.serverCert")
    # "set global.tls.enabled: true, or remove server.serverCert"

The tests apply every hint of every case and validate the values again.
"""

import json
import shlex
from collections.abc import Iterable
from functools import reduce
from operator import and_
from typing import Any, Final, NamedTuple

from chartgen.findings.paths import KeyPath, format_path

# the value of an edit that removes a key
REMOVED: Final = "\0removed"


class Edit(NamedTuple):
    """An edit that sets or removes one key."""

    path: KeyPath
    # the new value, or `REMOVED` to remove the key
    value: Any
    # whether `value` is only an example: the user must choose the value, and the hint's text omits it
    is_example: bool = False

    def __str__(self) -> str:
        """Format the edit without its verb."""
        if self.value == REMOVED or self.is_example:
            return format_path(self.path)
        value = self.value if isinstance(self.value, str) and self.value else json.dumps(self.value, ensure_ascii=False)
        return f"{format_path(self.path)}: {value}"

    @property
    def verb(self) -> str:
        return "remove" if self.value == REMOVED else "set"


class Hint(str):
    """The text of a hint, with the edits or command that the text describes."""

    # the ways to resolve the finding, each a tuple of edits to apply together; empty for a plain-text hint
    alternatives: tuple[tuple[Edit, ...], ...]
    # a suggested command line, or ""
    command: str
    # the first word of generated text, such as `set`; "" for custom wording
    verb: str
    # the text after `verb`
    rest: str

    def __new__(
        cls, rest: str = "", alternatives: Iterable[tuple[Edit, ...]] = (), command: str = "", verb: str = ""
    ) -> "Hint":
        hint = super().__new__(cls, f"{verb} {rest}" if verb else rest)
        hint.alternatives, hint.command, hint.verb, hint.rest = tuple(alternatives), command, verb, rest
        return hint

    def __or__(self, other: "Hint") -> "Hint":
        """Combine two hints as alternatives."""
        return self._join(", or ", other, (*self.alternatives, *other.alternatives))

    def __and__(self, other: "Hint") -> "Hint":
        """Combine two hints that must both be applied. Each must have exactly one alternative."""
        (first,), (second,) = self.alternatives, other.alternatives
        return self._join(" and ", other, [(*first, *second)])

    def _join(self, conjunction: str, other: "Hint", alternatives: Iterable[tuple[Edit, ...]]) -> "Hint":
        """Join two hints with a conjunction, without repeating the verb of the last edit."""
        has_same_verb = bool(self.alternatives) and other.verb == self.alternatives[-1][-1].verb
        return Hint(
            f"{self.rest}{conjunction}{other.rest if has_same_verb else other}",
            alternatives,
            self.command or other.command,
            self.verb,
        )

    def with_text(self, text: str) -> "Hint":
        """Return the same hint with custom wording."""
        return Hint(text, self.alternatives, self.command)

    def with_suffix(self, text: str) -> "Hint":
        """Return the same hint with text appended, such as a reason."""
        return Hint(f"{self.rest}{text}", self.alternatives, self.command, self.verb)


def set_to(path: str | KeyPath, value: Any) -> Hint:
    """Return a hint to set a key to `value`."""
    return _make_edit_hint(Edit(_parse_path(path), value))


def enable(*paths: str) -> Hint:
    """Return a hint to set all of these keys to true."""
    return Hint(f"{' and '.join(paths)}: true", [tuple(Edit(_parse_path(path), True) for path in paths)], verb="set")


def set_to_user_choice(path: str | KeyPath, example: Any) -> Hint:
    """Return a hint to set a key to a value of the user's choice, such as `example`."""
    return _make_edit_hint(Edit(_parse_path(path), example, is_example=True))


def remove(*paths: str | KeyPath) -> Hint:
    """Return a hint to remove keys, so that their defaults apply."""
    edits = tuple(Edit(_parse_path(path), REMOVED) for path in paths)
    return Hint(" and ".join(map(str, edits)), [edits], verb="remove")


def combine_hints(first: Hint, *others: Hint) -> Hint:
    """Combine hints that must all be applied. Each must have exactly one alternative."""
    return reduce(and_, others, first)


def suggest_command(command: str, prefix: str = "") -> Hint:
    """Return a hint to run a command. The hint starts with `prefix`, such as `to correct it, run `."""
    return Hint(f"{prefix}`{command}`", command=command)


def format_file_command(command: str, sources: Iterable[str]) -> str:
    """Format a `chartgen` command for the sources that are files, skipping flags and standard input."""
    # other sources look like "--set a=b" or "<stdin>"
    files = [name for name in dict.fromkeys(sources) if not name.startswith(("--", "<"))]
    return " ".join(["chartgen", command, *map(shlex.quote, files)])


def _make_edit_hint(edit: Edit) -> Hint:
    return Hint(str(edit), [(edit,)], verb=edit.verb)


def _parse_path(path: str | KeyPath) -> KeyPath:
    return tuple(path.split(".")) if isinstance(path, str) else path
