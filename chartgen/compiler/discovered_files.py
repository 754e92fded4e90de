"""Check a values file that a search found, and that no deployment or chartgen.yaml refers to.

Nothing states that such a file is complete or which chart version it is for, so an error that depends on either is only
a warning.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from chartgen import rules
from chartgen.compiler.official.relevance import is_about_image_version
from chartgen.discovery.placeholders import has_placeholder
from chartgen.discovery.version_pins import VersionPin
from chartgen.findings import Finding, Span, flatten_findings, has_errors
from chartgen.schema import removed
from chartgen.schema.chart_pin import resolve_pin
from chartgen.schema.consul_versions import parse_version_number
from chartgen.values import tree
from chartgen.values.source import Source

# takes a pin, or None for the chart that chartgen compiles; returns the file's findings
FileChecker = Callable[[VersionPin | None], list[Finding]]

# each attempt is a whole check
_MAX_ATTEMPTS = 6


def check_with_pins(
    name: str, check: FileChecker, own_pins: Sequence[VersionPin], other_pins: Sequence[VersionPin]
) -> tuple[VersionPin | None, list[Finding]]:
    """Check a file against the chart version that fits it best; return its pin, if any, and the findings.

    `own_pins` are the commands that pass the file. If none has a version, and the file does not fit the current
    chart, try `other_pins`, which are the repository's other uses of the official chart.
    """
    pin = None
    if stated := _select_distinct_versions(own_pins):
        pin, findings = _find_best_fit(check, stated)
    elif _count_mismatches(findings := check(None)) and (own_pins or other_pins):
        if better := find_better_fit(check, findings, other_pins):
            pin, findings = better[0], [*_mark_as_assumed(name, *better)]
        findings = _downgrade_errors(findings, _is_about_chart_version, "the file's chart version is unknown")
    if own_pins and all(pin.has_layers for pin in own_pins):
        location = f"{own_pins[0].span.source}:{own_pins[0].span.line}"
        findings = _downgrade_errors(findings, _is_about_combination, f"{location} passes other values too")
    return pin, findings


def find_better_fit(
    check: FileChecker, findings: Sequence[Finding], pins: Sequence[VersionPin]
) -> tuple[VersionPin, list[Finding]] | None:
    """Return the pin that fits a file best, and its findings, if they have fewer mismatches than `findings`."""
    if not (mismatches := _count_mismatches(findings)) or not (likely := _select_distinct_versions(pins)):
        return None
    pin, pinned_findings = _find_best_fit(check, likely)
    return (pin, pinned_findings) if _count_mismatches(pinned_findings) < mismatches else None


def excuse_placeholders(name: str, findings: Sequence[Finding], sources: Sequence[Source]) -> list[Finding]:
    """If placeholders cause errors, replace these errors with a note, and turn the other errors into warnings."""
    if not has_errors(findings):
        return [*findings]
    # a parent chart's values have the same paths one level down
    documents = [section for source in sources for section in (source.data, *source.data.values())]
    caused = [
        finding
        for finding in findings
        if finding.severity == "error"
        and finding.about != "key"
        and (
            finding.code == "unrendered-template"
            or any(has_placeholder(tree.get_value(document, finding.path)) for document in documents)
        )
    ]
    if not caused:
        return [*findings]
    message = f"{name} is a template; the values with placeholders were not checked"
    hint = "to check all values, fill in the placeholders and pass the result"
    note = Finding("file-skipped", message, spans=caused[0].spans[:1], hint=hint)
    others = [finding for finding in findings if finding not in caused and finding.code != "rules-wait"]
    return [*_downgrade_errors(others, lambda _: True, "the file is a template"), note]


def _select_distinct_versions(pins: Iterable[VersionPin]) -> list[VersionPin]:
    """Return one pin for each chart version that exists, newest first."""
    by_version = {
        parse_version_number(resolved.version): pin
        for pin in reversed([*pins])
        if pin.version and (resolved := resolve_pin(pin.version)).resolution != "unknown"
    }
    ordered = [by_version[number] for number in sorted(by_version, reverse=True)]
    return [*ordered[: _MAX_ATTEMPTS - 1], *ordered[_MAX_ATTEMPTS - 1 :][-1:]]


def _find_best_fit(check: FileChecker, pins: Sequence[VersionPin]) -> tuple[VersionPin, list[Finding]]:
    """Return the first pin with the fewest mismatches, and its findings."""
    attempts = []
    for pin in pins:
        attempts.append((pin, check(pin)))
        if not _count_mismatches(attempts[-1][1]):
            break
    return min(attempts, key=lambda attempt: _count_mismatches(attempt[1]))


def _count_mismatches(findings: Sequence[Finding]) -> int:
    """Count the errors, and the warnings that point to another chart version."""
    return sum(
        finding.severity == "error" or _is_about_chart_version(finding) for finding in flatten_findings(findings)
    )


def _mark_as_assumed(name: str, pin: VersionPin, findings: Iterable[Finding]) -> Iterable[Finding]:
    """Yield the findings about the file itself, and a note that says which chart version was assumed."""
    yield from (finding for finding in findings if finding.code not in ("chart-outdated", "chart-version-assumed"))
    message = f"no deployment refers to {name}; checked against chart {pin.version} ({pin.span.source}:{pin.span.line})"
    hint = "to use another version, pass the file with --chart-version"
    yield Finding("chart-version-assumed", message, spans=(Span(name, 0, 0),), hint=hint)


def _is_about_chart_version(finding: Finding) -> bool:
    """Return whether a finding is about a key or an image that another version of the official chart accepts."""
    codes = ("key-not-in-chart", "removed-value", "not-built-yet")
    return finding.code in codes or removed.is_removed_value_finding(finding) or is_about_image_version(finding)


def _is_about_combination(finding: Finding) -> bool:
    """Return whether values from another source may resolve a finding."""
    is_rule = finding.code in rules.index_rules() and not removed.is_removed_value_finding(finding)
    return is_rule or finding.about == "object"


def _downgrade_errors(
    findings: Iterable[Finding], is_uncertain: Callable[[Finding], bool], reason: str
) -> list[Finding]:
    """Turn the uncertain errors into warnings that state the reason."""

    def downgrade(finding: Finding) -> Finding:
        return replace(finding, weight="unwise", fix=None, parts=tuple(map(downgrade, finding.parts)))

    return [
        replace(downgrade(finding), message=f"{finding.message} (not verified: {reason})")
        if finding.severity == "error" and is_uncertain(finding)
        else finding
        for finding in findings
    ]
