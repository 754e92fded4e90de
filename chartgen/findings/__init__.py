"""The data types for findings. `chartgen.report` formats them."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import islice
from typing import Any, Literal, NamedTuple, TypeVar, get_args

from chartgen.findings.hints import Hint
from chartgen.findings.kinds import KINDS, About, Kind, Severity, Weight, severity
from chartgen.findings.paths import Path, dotted, shortened

__all__ = [
    "MAX_FINDINGS",
    "Finding",
    "Fix",
    "Hint",
    "Mend",
    "Path",
    "Rejected",
    "Severity",
    "Span",
    "Weight",
    "any_error",
    "bounded",
    "dotted",
    "in_mode",
    "remembered",
    "shortened",
    "single",
    "with_fields",
]

T = TypeVar("T")

MAX_FINDINGS = 500

_WEIGHTS: dict[Severity, Weight] = {"error": "refused", "warning": "unwise", "note": "note"}

# lets `dataclasses.replace` and `dataclasses.asdict` accept a named tuple
with_fields = dataclass(init=False, repr=False, eq=False)


@with_fields
class Span(NamedTuple):
    """A location in a source. `line` and `column` are 1-based; line 0 is the whole source. `text` is the full line."""

    source: str
    line: int
    column: int
    end_column: int = 0
    text: str = ""

    def __str__(self) -> str:
        return f"{self.source}:{self.line}:{self.column}" if self.line else self.source


@with_fields
class Fix(NamedTuple):
    """An edit that resolves a finding: rename the key at `path`, move it, replace its value or remove it.

    `become` removes the entry and sets other values instead; `to` then holds (path, value) pairs.
    """

    action: Literal["rename", "move", "replace", "remove", "become"]
    path: Path
    to: Any = None


# its name in chartgen 0.1
Mend = Fix


@with_fields
class _Fields(NamedTuple):
    """The fields of a `Finding`. Programs unpack them, so their names, number and order stay as in chartgen 0.1."""

    code: str
    message: str
    weight: Weight = "refused"
    path: Path = ()
    spans: tuple[Span, ...] = ()
    found: str = ""
    expected: str = ""
    hint: str = ""
    mend: Fix | None = None
    meant: Path = ()
    lenient: bool = False
    parts: tuple["Finding", ...] = ()
    charts: tuple[str, ...] = ()


@with_fields
class Finding(_Fields):
    """One finding. `code` identifies its kind (see `chartgen explain CODE`), and `path` the value that it is about.

    - `fix` is a change that resolves it. The tuple field keeps its name from chartgen 0.1, `mend`.
    - `meant` is the key path that the user most likely intended.
    - `parts` are findings that are reported together as this one. Their fixes are its fixes.
    - `charts` are the names of the affected charts when several charts are checked.

    `weight`, `expected` and `hint` default to the code's entry in `KINDS`. Callers may pass `severity` instead of
    `weight`. The severity is that of strict mode until `in_mode` changes it.
    """

    __slots__ = ()

    def __new__(cls, *fields: Any, severity: Severity | None = None, **keywords: Any) -> "Finding":
        kind = _get_kind(str(fields[0] if fields else keywords.get("code")))
        defaults = {"weight": kind.weight, "expected": kind.expected, "hint": kind.hint}
        if severity is not None:
            keywords["weight"] = _WEIGHTS[severity]
        for name in defaults.keys() - {*cls._fields[: len(fields)], *keywords}:
            keywords[name] = defaults[name]
        return super().__new__(cls, *fields, **_rename_fix_to_mend(keywords))

    @property
    def severity(self) -> Severity:
        return severity(self.weight, lenient=self.lenient)

    @property
    def about(self) -> About:
        """The subject of the finding, according to its kind."""
        return _get_kind(self.code).about

    @property
    def fix(self) -> Fix | None:
        return self.mend

    def _replace(self, **changes: Any) -> "Finding":
        return super()._replace(**_rename_fix_to_mend(changes))

    def _asdict(self) -> dict[str, Any]:
        return {**super()._asdict(), "fix": self.fix}


def _get_kind(code: str) -> Kind:
    """Return the kind for a code. Codes of rules and of other programs are not in `KINDS` and get a default kind."""
    return KINDS.get(code) or Kind(code)


def _rename_fix_to_mend(fields: dict[str, Any]) -> dict[str, Any]:
    """Rename the key `fix` to the tuple's field name, `mend`, in place, and return the dictionary."""
    if "fix" in fields:
        fields["mend"] = fields.pop("fix")
    return fields


def in_mode(findings: Iterable[Finding], *, strict: bool) -> tuple[Finding, ...]:
    """Return the findings with their severities for strict or lenient mode."""
    if strict:
        return tuple(findings)
    return tuple(finding._replace(lenient=True, parts=in_mode(finding.parts, strict=False)) for finding in findings)


def single(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings, replacing each grouped finding with its parts."""
    for finding in findings:
        yield from single(finding.parts) if finding.parts else (finding,)


def any_error(findings: Iterable[Finding]) -> bool:
    """Return whether any finding is an error."""
    return any(finding.severity == "error" for finding in findings)


def bounded(findings: Iterable[Finding], most: int = MAX_FINDINGS) -> list[Finding]:
    """Return the first `most` findings, followed by `too-many-findings` if there are more. Consume the input lazily."""
    kept = list(islice(findings, most + 1))
    if len(kept) > most:
        kept[-1] = Finding(
            "too-many-findings",
            f"there are more than {most} findings; only the first {most} are shown",
            min((finding.weight for finding in kept), key=get_args(Weight).index),
        )
    return kept


class Rejected(Exception):
    """The input cannot be compiled. `diagnostics` holds all findings of the stage that rejected it."""

    def __init__(self, diagnostics: tuple[Finding, ...] | list[Finding]) -> None:
        self.diagnostics = tuple(diagnostics)
        super().__init__(self.diagnostics)

    def __str__(self) -> str:
        return "; ".join(f"{finding.code}: {finding.message}" for finding in self.diagnostics[:5])


def remembered(cache: dict[str, T | Rejected], key: str, read: Callable[[], T]) -> T:
    """Call `read` once per key and cache the result. A `Rejected` is also cached, and raised on every call."""
    if key not in cache:
        try:
            cache[key] = read()
        except Rejected as rejected:
            cache[key] = rejected
    result = cache[key]
    if isinstance(result, Rejected):
        raise result
    return result
