"""Choose the fixes for a values file that suit its chart version and are safe for its releases, and describe them."""

import difflib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import cache

from chartgen import schema, values
from chartgen.compiler import checks, pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Fix, KeyPath, Span, flatten_findings, format_path, truncate_text
from chartgen.rewrite import safety, yaml_edits
from chartgen.rewrite.apply import apply_fixes
from chartgen.rewrite.safety import ReleaseContext
from chartgen.schema import removed
from chartgen.secrets.redact import redact_data, redact_preserving_lines
from chartgen.values import files, merging, source
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source

# a fix can lead to new findings, for example about the value of a key that now has the right name
MAX_PASSES = 5
UNSAFE_FIX, UNSAFE_ROLLBACK = "unsafe-fix", "unsafe-rollback"
# the codes of notes about the edit itself, rather than about the values
EDIT_NOTES = (UNSAFE_FIX, UNSAFE_ROLLBACK)


def read_values_text(path: str) -> str:
    """Read a values file, or standard input for `-`, preserving its line endings and byte order mark.

    Raise `Rejected` if it cannot be read or parsed.
    """
    raw = files.read_input(path)
    source.read_text(raw, files.get_display_name(path))
    return files.decode_text(raw, path)


def fix_values_text(
    text: str,
    name: str,
    codes: Collection[str] = (),
    others: Sequence[Source] | None = None,
    *,
    since: str | None = None,
    likely_version: str | None = None,
    convert: bool = False,
    set_elsewhere: Collection[KeyPath] = (),
    releases: Sequence[ReleaseContext] = (),
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Return the fixed text, the findings that were fixed, and the findings in the new text.

    `codes` limits the fixes to findings with these codes. `others` are the release's other values files, or None if
    they are unknown. In that case, the removed values of a component that the text does not mention stay, because
    another file may enable the component.

    A removed value also stays if an official chart from version `since` on needs it, or if it overrides a path in
    `set_elsewhere`. With `convert`, the removed values that chart `since` reads are converted for the current chart
    anyway. Keys stay if the chart `likely_version` has them, because `check` accepts them.

    A fix that is unsafe for one of the running `releases` is skipped, and reported as `unsafe-fix`. If only the
    rollback is unsafe, the fix is applied and reported as `unsafe-rollback`.

    Raise `Rejected` if the text cannot be read.
    """
    base_sources = (
        () if others is None else (source.read_mapping(removed.collect_prerequisite_defaults(), "defaults"), *others)
    )

    @cache
    def check_draft(draft: str) -> tuple[Finding, ...]:
        return check_values_text(draft, name, base_sources)

    def list_fixable_findings(draft: str) -> list[Finding]:
        """Return the findings in `draft` that have a fix and are selected by `codes`."""
        is_truncated = any(finding.code == "too-many-findings" for finding in check_draft(draft))
        candidates = [
            *flatten_findings(
                _validate_without_limit(draft, name, base_sources) if is_truncated else check_draft(draft)
            )
        ]
        if since is not None:
            sources = [*base_sources, source.read_text(draft, name)]
            candidates = _adjust_removed_value_fixes(candidates, sources, since, convert=convert)
        return [
            candidate
            for candidate in candidates
            if candidate.fix
            and (not codes or candidate.code in codes)
            and not (
                removed.is_removed_value_finding(candidate)
                and (
                    removed.is_affected_by_other_files(candidate.path, set_elsewhere)
                    or (likely_version and removed.is_removed_key_in_chart_version(candidate.path, likely_version))
                )
            )
        ]

    def apply_passes(skipped: Collection[Fix]) -> tuple[str, list[Finding]]:
        """Apply all fixes except `skipped` until the text is stable; return the text and the fixed findings."""
        draft, resolved = text, []
        for _ in range(MAX_PASSES):
            fixable = [finding for finding in list_fixable_findings(draft) if finding.fix not in skipped]
            previous, draft = draft, apply_fixes(draft, list_fixes(fixable))
            if draft == previous:
                break
            remaining = {(finding.code, finding.path) for finding in flatten_findings(check_draft(draft))}
            resolved += [finding for finding in fixable if (finding.code, finding.path) not in remaining]
        return draft, resolved

    initial = list_fixable_findings(text)
    # the running chart reads the old key, so its conversion activates nothing
    conversions = list_fixes(
        finding
        for finding in initial
        if since
        and removed.is_removed_value_finding(finding)
        and removed.is_removed_key_in_chart_version(finding.path, since)
    )
    running = apply_fixes(text, conversions)
    risks = safety.find_unsafe_fixes(
        [fix for fix in list_fixes(initial) if fix not in conversions],
        lambda skipped: find_edit_risk(running, apply_passes(skipped)[0], releases),
    )
    new_text, resolved = apply_passes([fix for fix, _ in risks])
    remaining = [finding for finding in check_draft(new_text) if not base_sources or _is_in_file(finding, name)]
    spans = source.read_text(new_text, name).spans if risks else {}
    unsafe = (report_unsafe_fix(fix, risk, spans.get(fix.path, Span(name, 0, 0))) for fix, risk in risks)
    return new_text, resolved, (*remaining, *unsafe, *_check_rollback(running, new_text, name, releases))


def _check_rollback(before: str, after: str, name: str, releases: Sequence[ReleaseContext]) -> list[Finding]:
    """Return a note if one of the releases cannot safely roll back the edit of a values file."""
    risk = find_edit_rollback_risk(before, after, releases)
    return [report_unsafe_rollback(risk, Span(name, 0, 0))] if risk else []


def report_unsafe_rollback(risk: str, span: Span) -> Finding:
    """Return the note that the applied fixes cannot be rolled back safely."""
    return Finding(UNSAFE_ROLLBACK, f"the fixed values are unsafe to roll back: {risk}", spans=(span,))


def list_fixes(candidates: Iterable[Finding]) -> list[Fix]:
    """Return the fixes of the findings, including nested findings."""
    return [finding.fix for finding in flatten_findings(candidates) if finding.fix is not None]


def find_edit_risk(before: str, after: str, releases: Sequence[ReleaseContext]) -> str:
    """Return why editing a values file is unsafe for one of the releases that use it, or "" if it is safe."""
    if before == after or not releases:
        return ""
    old, new = (source.read_text(text, "").data for text in (before, after))
    return next(filter(None, (safety.find_upgrade_risk(old, new, release) for release in releases)), "")


def find_edit_rollback_risk(before: str, after: str, releases: Sequence[ReleaseContext]) -> str:
    """Return why one of the releases cannot safely roll back a safe edit of a values file, or ""."""
    if before == after:
        return ""
    old, new = (source.read_text(text, "").data for text in (before, after))
    return next(filter(None, (safety.find_rollback_risk(old, new, release) for release in releases)), "")


def report_unsafe_fix(fix: Fix, risk: str, span: Span) -> Finding:
    """Return the note that a fix was skipped because of a risk."""
    message = f"did not {describe_fix(fix)} (unsafe for a running release): {risk}"
    return Finding(UNSAFE_FIX, message, path=fix.path, spans=(span,))


def describe_fix(fix: Fix, *, is_done: bool = False) -> str:
    """Describe a fix, such as "rename server.replica to replicas", in the past tense if `is_done`."""
    key = format_path(fix.path)
    match fix.action:
        case "rename":
            verb, details = "rename", f"{key} to {fix.to}"
        case "move":
            verb, details = "move", f"{key} to {format_path(fix.to)}"
        case "replace":
            verb, details = (
                "change",
                f"{key} to {truncate_text(yaml_edits.format_inline_yaml(redact_data(fix.to, fix.path)), 60)}",
            )
        case "remove":
            verb, details = "remove", key
        case "become":
            entries = ", ".join(
                f"{format_path(path)}: {yaml_edits.format_inline_yaml(redact_data(value, path))}"
                for path, value in fix.to
            )
            verb, details = "replace", f"{key} with {truncate_text(entries, 80)}"
    return f"{verb}{'d' if is_done else ''} {details}"


def _adjust_removed_value_fixes(
    findings: Sequence[Finding], sources: Sequence[Source], since: str, *, convert: bool
) -> list[Finding]:
    """Return the findings, offering fixes for removed values only where chart version `since` allows them.

    A normal check does not know the deployed chart version, so its fixes must be safe for every version.
    """
    _, user, effective = values.merge_values(sources, schema.load_defaults())
    allowed = {}
    for conversion in flatten_findings(removed.find_conversions(user, effective)):
        # moving a value that the chart ignores would enable something; removing it does not
        is_removal = conversion.fix is not None and conversion.fix.action == "remove"
        is_converted = convert and (is_removal or removed.is_removed_key_in_chart_version(conversion.path, since))
        allowed[conversion.path] = conversion if is_converted else removed.drop_unsafe_fix(conversion, effective, since)
    return [
        replace(finding, fix=allowed[finding.path].fix, hint=allowed[finding.path].hint)
        if finding.path in allowed
        else finding
        for finding in findings
    ]


def _is_in_file(finding: Finding, name: str) -> bool:
    """Return whether a finding is located in this file or has no location."""
    spans = [span for part in (finding, *flatten_findings([finding])) for span in part.spans]
    return not spans or any(span.source == name for span in spans)


def check_values_text(text: str, name: str, below: Sequence[Source] = ()) -> tuple[Finding, ...]:
    """Check the text, merged over the sources `below`, and return the findings."""
    return pipeline.run_pipeline(LoadedValues((*below, source.read_text(text, name))), Options()).findings


def _validate_without_limit(text: str, name: str, base_sources: Sequence[Source]) -> list[Finding]:
    """Return all schema findings, without the limit of a normal check."""
    sources = [*base_sources, source.read_text(text, name)]
    effective = merging.apply_defaults(values.merge_sources(sources), schema.load_defaults())
    return checks.find_schema_findings(effective, sources, limit=10**9)


def format_unified_diff(before: str, after: str, name: str, *, context: int = 3) -> str:
    """Return the changes as a unified diff without secrets; empty if there are none."""
    before, after = redact_preserving_lines(before), redact_preserving_lines(after)
    lines = difflib.unified_diff(before.splitlines(True), after.splitlines(True), name, name, n=context)
    return "".join(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in lines)
