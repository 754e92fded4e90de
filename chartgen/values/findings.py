"""Findings shared by all values readers, regardless of input format."""

import re
from typing import Any, NoReturn

from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.values import helm_scalar

MAX_DEPTH = 200

# placeholder delimiters and lone surrogates
_FORBIDDEN_CHARACTERS = "[\ufdd0-\ufdd2\ud800-\udfff]"


def reject(code: str, message: str, name: str, **details: Any) -> NoReturn:
    """Raise `Rejected` with one finding, which covers the whole source `name` unless `spans` is passed."""
    spans = details.pop("spans", (Span(name, 0, 0),))
    raise Rejected([Finding(code, message, spans=spans, **details)])


def reject_invalid_characters(text: str, span: Span) -> None:
    """Raise `Rejected` if the string contains a placeholder delimiter or a lone surrogate."""
    if re.search(_FORBIDDEN_CHARACTERS, text):
        message = "the string contains an invalid Unicode character"
        reject("noncharacter", message, span.source, spans=(span,), found=ascii(text)[:80])


def report_too_deep(span: Span) -> Finding:
    """Return the error for values nested deeper than `MAX_DEPTH`."""
    return Finding("nesting-too-deep", f"values are nested more than {MAX_DEPTH} levels deep", spans=(span,))


def report_lost_precision(number: int, spans: tuple[Span, ...], path: KeyPath = ()) -> Finding:
    """Return the warning for an integer that loses precision as a 64-bit float."""
    message = f"Helm will round {number} to {helm_scalar.round_to_float64(number)}, because its numbers have 53 bits of precision"
    return Finding("digits-lost", message, path=path, spans=spans)
