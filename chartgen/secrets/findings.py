"""Redact secrets in findings.

A message may quote a value without its name, so the secrets are first collected from the input and then searched for
in the finding. Fixes and the edits of hints stay complete, because they are applied to files and never printed.
"""

import json
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile
from operator import eq
from typing import Any

from chartgen.findings import Finding, Hint, Span
from chartgen.secrets.policy import MASK
from chartgen.secrets.redact import format_redacted_length, redact_text
from chartgen.secrets.search import Secret, find_secrets, get_entry_names

# A shorter secret could be an ordinary word, so it is only removed from findings about its own key or line.
_MIN_DISTINCTIVE_LENGTH = 12
# A truncated secret is recognized by this many leading characters.
_PREFIX_LENGTH = 6


def redact_findings(
    findings: Sequence[Finding], texts: Iterable[str] = (), data: Sequence[Any] = (), known: Iterable[Secret] = ()
) -> tuple[Finding, ...]:
    """Return the findings with all secrets redacted.

    Secrets are collected from the findings' source lines, `texts` and `data`. `known` holds additional secrets that
    only the caller can recognize.
    """
    if not findings:
        return ()
    by_line = [row for text in texts for row in _find_secrets_by_line(text)]
    secrets = [secret for _, secret in by_line] + [secret for values in data for secret in find_secrets(values)]
    secrets += [
        secret for finding in findings for values in data for secret in _find_misplaced_secrets(finding, values)
    ]
    secrets += known
    distinctive = {
        part
        for secret in secrets
        for part in _collect_quoted_forms(secret.text)
        if len(part) >= _MIN_DISTINCTIVE_LENGTH
    }

    def redact_finding(finding: Finding) -> Finding:
        lines = {span.text for span in finding.spans}
        related = [secret for line in lines for secret in find_secrets(line)]
        related += [secret for line, secret in by_line if line in lines]
        related += [secret for secret in secrets if _is_about_secret(finding, secret)]
        related += _find_secrets_in_hint(finding.hint)
        parts = distinctive | {part for secret in related for part in _collect_quoted_forms(secret.text)}
        redacted = _redact_fields(finding, sorted(parts, key=lambda part: (-len(part), part)))
        redacted = replace(redacted, parts=tuple(map(redact_finding, finding.parts)))
        return finding if redacted == finding else redacted

    return tuple(map(redact_finding, findings))


def collapse_masks(span: Span) -> Span:
    """Return a copy of a span for display, with each masked secret in its line replaced by the secret's length."""
    text, column, end_column = span.text, span.column, span.end_column
    for mask in reversed([*re.finditer(f"{MASK}+", text)]):
        length = format_redacted_length(len(mask[0]))
        text, growth = text[: mask.start()] + length + text[mask.end() :], len(length) - len(mask[0])
        column = column + growth if column > mask.end() else min(column, mask.start() + 1)
        if end_column > mask.start() + 1:
            end_column = max(end_column, mask.end() + 1) + growth
    return span._replace(text=text, column=column, end_column=end_column)


def _find_secrets_by_line(text: str) -> Iterator[tuple[str, Secret]]:
    """Yield a (line, secret) pair for each line of each secret in a text."""
    for secret in find_secrets(text):
        end = text.find("\n", secret.end)
        for line in text[text.rfind("\n", 0, secret.start) + 1 : end if end >= 0 else None].splitlines():
            yield line, secret


def _find_misplaced_secrets(finding: Finding, data: Any) -> Iterator[Secret]:
    """Yield the values under a misspelled key that would be secret if the key were spelled correctly."""
    if not finding.meant or not finding.path:
        return
    *parents, key = finding.path
    parent = data
    for step in parents:
        entries = dict(enumerate(parent)) if isinstance(parent, list) else parent
        parent = entries.get(step) if isinstance(entries, dict) else None
    if isinstance(parent, dict) and key in parent:
        keys = (*finding.meant[:-1], *get_entry_names(parent, finding.meant[-1]))
        for secret in find_secrets(parent[key], keys):
            yield secret._replace(path=(*finding.path, *secret.path))


def _find_secrets_in_hint(hint: str) -> Iterator[Secret]:
    """Yield the secrets among the values that a hint suggests setting."""
    for edits in hint.alternatives if isinstance(hint, Hint) else ():
        for edit in edits:
            if edit.verb == "set" and not edit.is_example:
                yield from find_secrets(edit.value, edit.path)


def _is_about_secret(finding: Finding, secret: Secret) -> bool:
    """Return whether a finding's key path is at, above or below the path of a secret."""
    shared = min(len(secret.path), len(finding.path))
    return shared > 0 and secret.path[:shared] == finding.path[:shared]


def _collect_quoted_forms(secret: str) -> set[str]:
    """Return the forms in which a finding may quote a secret: whole or by line, plain or escaped.

    YAML and --set give a meaning to commas and some leading characters, so errors may quote the rest alone.
    """
    parts = {secret, *secret.splitlines(), *secret.split(","), secret.lstrip("*&!")}
    parts = {part.strip() for part in parts} - {""}
    return parts | {json.dumps(part, ensure_ascii=False)[1:-1] for part in parts}


def _redact_fields(finding: Finding, secrets: Sequence[str]) -> Finding:
    """Return a finding with the secrets redacted from its message, path, source lines, values and hint."""

    def redact_known(text: str) -> str:
        return _redact_secrets(text, secrets, format_redacted_length)

    def mask_line(line: str) -> str:
        return _redact_secrets(line, secrets, lambda length: MASK * length)

    hint = finding.hint
    if (text := redact_known(hint)) != hint:
        hint = Hint(text, hint.alternatives, redact_known(hint.command)) if isinstance(hint, Hint) else text
    return replace(
        finding,
        message=redact_known(finding.message),
        path=tuple(redact_text(key) if isinstance(key, str) else key for key in finding.path),
        spans=tuple(
            span._replace(source=redact_known(span.source), text=mask_line(span.text)) for span in finding.spans
        ),
        found=redact_text(redact_known(finding.found)),
        expected=redact_known(finding.expected),
        hint=hint,
    )


def _redact_secrets(text: str, secrets: Iterable[str], describe: Callable[[int], str]) -> str:
    """Replace each secret in the text, including truncated secrets, with `describe(length)`."""
    for secret in secrets:
        start = text.find(secret[:_PREFIX_LENGTH])
        while start >= 0:
            end = start + sum(takewhile(bool, map(eq, secret, text[start : start + len(secret)])))
            is_truncated = end == len(text) or text.startswith(("...", "…"), end)
            is_inside_word = re.search(r"\w", text[start - 1 : start] + text[end : end + 1]) is not None
            if (end - start == len(secret) or is_truncated) and (
                len(secret) >= _MIN_DISTINCTIVE_LENGTH or not is_inside_word
            ):
                replacement = describe(end - start)
                text, end = text[:start] + replacement + text[end:], start + len(replacement)
            start = text.find(secret[:_PREFIX_LENGTH], end)
    return text
