"""Findings as the public Python API returns them. All compatibility code for earlier versions of findings is here.

The module must keep its name: findings pickled by chartgen 0.1 and 0.2 refer to it.
"""

import dataclasses
from collections import namedtuple
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from chartgen.findings import Finding, Fix, Rejected, Severity, Span

__all__ = ["Diagnostic", "Fix", "Mend", "Rejected", "Span", "export_findings", "exporting_rejections"]

# the name of `Fix` in chartgen 0.1
Mend = Fix

_UNSET: Any = object()
_WEIGHTS = {"error": "refused", "warning": "unwise", "note": "note"}
# programs unpack findings, so the names, number and order of the fields stay as in chartgen 0.1
_FIELD_NAMES = "code message weight path spans found expected hint mend meant lenient parts charts"

if TYPE_CHECKING:
    _FindingTuple = tuple[Any, ...]
else:
    _FindingTuple = namedtuple("_FindingTuple", _FIELD_NAMES)


@dataclasses.dataclass
class _FixAliasFields:
    """Extra dataclass fields that make `mend` an alias of `fix`.

    `current_fix` is an InitVar so that `dataclasses.replace` forwards it and `dataclasses.asdict` omits it.
    """

    mend: Fix | None = None
    current_fix: dataclasses.InitVar[Fix | None] = None


class Diagnostic(_FindingTuple, Finding):
    """A finding that is also a named tuple of plain data. `fix` and `mend` are two names for the same field."""

    __dataclass_fields__ = Finding.__dataclass_fields__ | _FixAliasFields.__dataclass_fields__
    mend: Fix | None

    def __new__(cls, *fields: Any, severity: Severity | None = None, **keywords: Any) -> "Diagnostic":
        # commit d029a6f7 had a 14th field, `shown_at`, which was always None outside reports
        arguments = dict(zip(_FIELD_NAMES.split(), fields, strict=False)) | keywords
        if severity is not None:
            arguments["weight"] = _WEIGHTS[severity]
        # `dataclasses.replace` passes both names; the caller changed the one that differs from `current_fix`
        current_fix, mend = arguments.pop("current_fix", _UNSET), arguments.pop("mend", None)
        if arguments.get("fix", current_fix) is current_fix:
            arguments["fix"] = mend
        finding = Finding(**arguments)
        return tuple.__new__(cls, (getattr(finding, name) for name in _FIELD_NAMES.replace("mend", "fix").split()))

    def __init__(self, *_fields: Any, **_keywords: Any) -> None:
        """Do nothing, because `__new__` has already stored the fields."""

    @property
    def current_fix(self) -> Fix | None:
        return self.mend

    if not TYPE_CHECKING:
        fix = current_fix

    @property
    def severity(self) -> Severity:
        # chartgen 0.1 had the weight "told" for notes
        return "note" if str(self.weight) == "told" else super().severity

    def _replace(self, **changes: Any) -> "Diagnostic":
        return dataclasses.replace(self, **changes)

    def _asdict(self) -> dict[str, Any]:
        return {name: getattr(self, name) for name in (*_FIELD_NAMES.split(), "fix")}


def export_findings(findings: Iterable[Finding]) -> tuple[Diagnostic, ...]:
    """Convert findings to the public type. Hints become plain strings, which any serializer accepts."""
    return tuple(map(_export_finding, findings))


@contextmanager
def exporting_rejections() -> Iterator[None]:
    """Convert the findings of a `Rejected` raised in the block to the public type."""
    try:
        yield
    except Rejected as rejected:
        raise Rejected(export_findings(rejected.diagnostics)) from None


def _export_finding(finding: Finding) -> Diagnostic:
    fields = {field.name: getattr(finding, field.name) for field in dataclasses.fields(Finding)}
    strings = {name: str(fields[name]) for name in ("message", "found", "expected", "hint")}
    return Diagnostic(**{**fields, **strings, "parts": export_findings(finding.parts)})


def _allocate_finding(cls: type[Finding], *fields: Any, **_keywords: Any) -> Finding:
    """Allocate a `Finding`, or a `Diagnostic` when loading an old pickle.

    Commit 44062cab pickled findings as `Finding.__new__(Finding, *all_fields)`.
    """
    return Diagnostic(*fields) if len(fields) == len(_FIELD_NAMES.split()) else object.__new__(cls)


Finding.__new__ = _allocate_finding  # type: ignore[assignment]
# let `dataclasses.replace` and `dataclasses.asdict` accept these named tuples
for _named_tuple in (Span, Fix):
    dataclasses.dataclass(_named_tuple, init=False, repr=False, eq=False)
