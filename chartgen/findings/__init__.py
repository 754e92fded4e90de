"""The findings of chartgen as data. `chartgen.report` formats them."""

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

# lets `dataclasses.replace` and `dataclasses.asdict` take a named tuple
with_fields = dataclass(init=False, repr=False, eq=False)


@with_fields
class Span(NamedTuple):
    """A place in a source. `line` and `column` count from 1; line 0 means the whole source. `text` is the whole line."""

    source: str
    line: int
    column: int
    end_column: int = 0
    text: str = ""

    def __str__(self) -> str:
        return f"{self.source}:{self.line}:{self.column}" if self.line else self.source


@with_fields
class Fix(NamedTuple):
    """A change of the values that resolves a finding: rename the key at `path`, move it, replace its value or remove it.

    `become` removes the entry and sets other values instead: `to` has pairs of path and value.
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
    """One finding. `code` names its kind (`chartgen explain CODE` describes it), `path` is the value that it is about.

    - `fix` is a change that resolves it. In the tuple, it has its name of chartgen 0.1, `mend`.
    - `meant` is the path of the setting that the user most likely wanted.
    - `parts` are findings that are reported together as this one. Their fixes are its fixes.
    - `charts` are the names of the affected charts when several charts are checked.

    Its usual weight, `expected` and `hint` are in the table of findings. Programs may pass `severity` instead. The severity is that of strict mode until `in_mode` changes it.
    """

    __slots__ = ()

    def __new__(cls, *fields: Any, severity: Severity | None = None, **named: Any) -> "Finding":
        kind = _kind(str(fields[0] if fields else named.get("code")))
        usual = {"weight": kind.weight, "expected": kind.expected, "hint": kind.hint}
        if severity is not None:
            named["weight"] = _WEIGHTS[severity]
        for name in usual.keys() - {*cls._fields[: len(fields)], *named}:
            named[name] = usual[name]
        return super().__new__(cls, *fields, **_with_mend(named))

    @property
    def severity(self) -> Severity:
        return severity(self.weight, lenient=self.lenient)

    @property
    def about(self) -> About:
        """What it is about, by the table of findings."""
        return _kind(self.code).about

    @property
    def fix(self) -> Fix | None:
        return self.mend

    def _replace(self, **changes: Any) -> "Finding":
        return super()._replace(**_with_mend(changes))

    def _asdict(self) -> dict[str, Any]:
        return {**super()._asdict(), "fix": self.fix}


def _kind(code: str) -> Kind:
    """The kind of a finding. Codes of rules and of other programs are not in the table."""
    return KINDS.get(code) or Kind(code)


def _with_mend(named: dict[str, Any]) -> dict[str, Any]:
    """Fields by their names in the tuple."""
    if "fix" in named:
        named["mend"] = named.pop("fix")
    return named


def in_mode(findings: Iterable[Finding], *, strict: bool) -> tuple[Finding, ...]:
    """The findings with their severities in strict or lenient mode."""
    if strict:
        return tuple(findings)
    return tuple(finding._replace(lenient=True, parts=in_mode(finding.parts, strict=False)) for finding in findings)


def single(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Each finding; of findings that are reported together, each part."""
    for finding in findings:
        yield from single(finding.parts) if finding.parts else (finding,)


def any_error(findings: Iterable[Finding]) -> bool:
    """Whether one of the findings is an error."""
    return any(finding.severity == "error" for finding in findings)


def bounded(findings: Iterable[Finding], most: int = MAX_FINDINGS) -> list[Finding]:
    """At most `most` findings. If there are more, another finding says so. Reads no more findings than it needs."""
    first = list(islice(findings, most + 1))
    if len(first) > most:
        first[-1] = Finding(
            "too-many-findings",
            f"there are more than {most} findings; only the first {most} are shown",
            min((each.weight for each in first), key=get_args(Weight).index),
        )
    return first


class Rejected(Exception):
    """The input cannot be compiled. `diagnostics` are all findings of the stage that refused it."""

    def __init__(self, diagnostics: tuple[Finding, ...] | list[Finding]) -> None:
        self.diagnostics = tuple(diagnostics)
        super().__init__(self.diagnostics)

    def __str__(self) -> str:
        return "; ".join(f"{finding.code}: {finding.message}" for finding in self.diagnostics[:5])


def remembered(cache: dict[str, T | Rejected], key: str, read: Callable[[], T]) -> T:
    """Calls `read` once for each key and caches the result. A `Rejected` is cached too, and raised again."""
    if key not in cache:
        try:
            cache[key] = read()
        except Rejected as rejected:
            cache[key] = rejected
    result = cache[key]
    if isinstance(result, Rejected):
        raise result
    return result
