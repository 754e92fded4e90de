"""Findings as the public Python API returns them, compatible with programs written for earlier versions.

The module must keep its name: findings pickled by chartgen 0.1 and 0.2 refer to it.
"""

import dataclasses
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any, cast

from chartgen.findings import Finding, Fix, Mend, Rejected, Span

__all__ = ["Diagnostic", "Fix", "Mend", "Rejected", "Span", "export_findings", "exporting_rejections"]

_UNSET: Any = object()


@dataclasses.dataclass
class _Aliases:
    """Dataclass fields that are not in the tuple. `replace` passes an InitVar on, and `asdict` omits it."""

    fix: Fix | None = None
    shown_at: None = None
    current_fix: dataclasses.InitVar[Fix | None] = None


class Diagnostic(Finding):
    """One finding, made of plain strings and tuples. `fix` and `mend` are two names for the same field."""

    __slots__ = ()
    __dataclass_fields__ = vars(Finding)["__dataclass_fields__"] | _Aliases.__dataclass_fields__
    # commit d029a6f7 had this 14th field, which was always None outside reports
    shown_at = None

    def __new__(cls, *fields: Any, current_fix: Any = _UNSET, **keywords: Any) -> "Diagnostic":
        keywords.pop("shown_at", None)
        # `dataclasses.replace` passes both names; the caller changed the one that differs from `current_fix`
        if keywords.get("fix") is current_fix:
            del keywords["fix"]
        return cast("Diagnostic", super().__new__(cls, *fields[: len(cls._fields)], **keywords))

    @property
    def current_fix(self) -> Fix | None:
        return self.fix


def export_findings(findings: Iterable[Finding]) -> tuple[Diagnostic, ...]:
    """Convert findings to the public type. Hints become plain strings, which any serializer accepts."""
    return tuple(
        Diagnostic(
            *finding._replace(
                message=str(finding.message),
                found=str(finding.found),
                expected=str(finding.expected),
                hint=str(finding.hint),
                parts=export_findings(finding.parts),
            )
        )
        for finding in findings
    )


@contextmanager
def exporting_rejections() -> Iterator[None]:
    """Convert the findings of a `Rejected` raised in the block to the public type."""
    try:
        yield
    except Rejected as rejected:
        raise Rejected(export_findings(rejected.diagnostics)) from None
