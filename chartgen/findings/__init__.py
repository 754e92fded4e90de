"""The data types for findings. `chartgen.report` formats them."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any, Literal, NamedTuple, TypeVar, get_args

from chartgen.findings.hints import Hint
from chartgen.findings.kinds import KINDS, About, FindingKind, Severity, Weight, get_severity
from chartgen.findings.paths import KeyPath, format_path, truncate_text

__all__ = [
    "MAX_FINDINGS",
    "Finding",
    "Fix",
    "Hint",
    "KeyPath",
    "Rejected",
    "Severity",
    "Span",
    "Weight",
    "apply_strictness",
    "flatten_findings",
    "format_path",
    "has_errors",
    "limit_findings",
    "read_cached",
    "truncate_text",
]

T = TypeVar("T")

MAX_FINDINGS = 500

# stands for an omitted argument of `Finding`, whose default depends on the code
_FROM_KIND: Any = object()


class Span(NamedTuple):
    """A location in a file, a flag or another source of values."""

    # the name of the source
    source: str
    # 1-based; 0 stands for the whole source
    line: int
    # 1-based
    column: int
    # the column after the last character
    end_column: int = 0
    # the full text of the line
    text: str = ""

    def __str__(self) -> str:
        return f"{self.source}:{self.line}:{self.column}" if self.line else self.source


class Fix(NamedTuple):
    """An edit that resolves a finding."""

    # `rename`, `move` and `remove` apply to the key, and `replace` to its value; `become` removes the key and sets
    # other keys instead
    action: Literal["rename", "move", "replace", "remove", "become"]
    path: KeyPath
    # the new name, path or value, depending on `action`; for `become`, (path, value) pairs
    to: Any = None


@dataclass(frozen=True)
class Finding:
    """An error, warning or note about the input.

    `weight`, `expected` and `hint` default to the code's entry in `KINDS`.
    """

    # identifies the kind of finding; see `chartgen explain CODE`
    code: str
    message: str
    weight: Weight = _FROM_KIND
    # the key path of the value that the finding is about
    path: KeyPath = ()
    spans: tuple[Span, ...] = ()
    found: str = ""
    expected: str = _FROM_KIND
    hint: str = _FROM_KIND
    # an edit that resolves the finding
    fix: Fix | None = None
    # the key path that the user most likely intended
    meant: KeyPath = ()
    # whether `severity` is computed for lenient mode
    lenient: bool = False
    # findings that are reported together as this one; their fixes are its fixes
    parts: tuple["Finding", ...] = ()
    # the names of the affected charts, when several charts are checked
    charts: tuple[str, ...] = ()
    # where reports that require a file show the finding if none of its spans is in a file
    shown_at: Span | None = field(default=None, compare=False)

    def __post_init__(self) -> None:
        for name in ("weight", "expected", "hint"):
            if getattr(self, name) is _FROM_KIND:
                object.__setattr__(self, name, getattr(self.kind, name))

    @property
    def kind(self) -> FindingKind:
        """The code's entry in `KINDS`, or a default kind for the codes of rules and of other programs."""
        return KINDS.get(self.code) or FindingKind(self.code)

    @property
    def severity(self) -> Severity:
        return get_severity(self.weight, lenient=self.lenient)

    @property
    def about(self) -> About:
        """The subject of the finding, according to its kind."""
        return self.kind.about


def apply_strictness(findings: Iterable[Finding], *, strict: bool) -> tuple[Finding, ...]:
    """Return the findings with their severities for strict or lenient mode."""
    if strict:
        return tuple(findings)
    return tuple(
        replace(finding, lenient=True, parts=apply_strictness(finding.parts, strict=False)) for finding in findings
    )


def flatten_findings(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings, replacing each grouped finding with its parts."""
    for finding in findings:
        yield from flatten_findings(finding.parts) if finding.parts else (finding,)


def has_errors(findings: Iterable[Finding]) -> bool:
    """Return whether any finding is an error."""
    return any(finding.severity == "error" for finding in findings)


def limit_findings(findings: Iterable[Finding], limit: int = MAX_FINDINGS) -> list[Finding]:
    """Lazily take the first `limit` findings, and append `too-many-findings` if there are more."""
    kept = list(islice(findings, limit + 1))
    if len(kept) > limit:
        kept[-1] = Finding(
            "too-many-findings",
            f"there are more than {limit} findings; only the first {limit} are shown",
            min((finding.weight for finding in kept), key=get_args(Weight).index),
        )
    return kept


class Rejected(Exception):
    """Raised when the input cannot be compiled. `diagnostics` holds the findings that explain why."""

    def __init__(self, diagnostics: tuple[Finding, ...] | list[Finding]) -> None:
        self.diagnostics = tuple(diagnostics)
        super().__init__(self.diagnostics)

    def __str__(self) -> str:
        return "; ".join(f"{finding.code}: {finding.message}" for finding in self.diagnostics[:5])


def read_cached(cache: dict[str, T | Rejected], key: str, read: Callable[[], T]) -> T:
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
