"""Error recovery for values that do not compile: find further errors, and explain why rendering failed."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen import render, schema, values
from chartgen.compiler import checks
from chartgen.compiler.checks import TYPE_SUBJECTS, CheckResult
from chartgen.compiler.options import Options
from chartgen.findings import Finding, KeyPath, Rejected, flatten_findings
from chartgen.manifests import api_validation, images
from chartgen.values import tree
from chartgen.values.access_tracking import InvalidValueError, paths_overlap
from chartgen.values.source import Source


def check_remaining_values(checked: CheckResult, options: Options) -> list[Finding]:
    """Render with the invalid values reset to their defaults, and report what Kubernetes would reject.

    Findings that the reset could cause are omitted: cross-field checks and anything on a path that overlaps an invalid
    value. Nothing is reported if a boolean or a whole section is invalid, because that may affect every object.
    """
    if not checked.is_readable or any(map(checks.can_enable_feature, checked.invalid_paths)):
        return []
    invalid_paths = {
        *checked.invalid_paths,
        *(problem.path for problem in flatten_findings(checked.findings) if problem.severity == "error"),
    }
    repaired = checks.replace_effective_values(
        checked, schema.reset_invalid_values(checked.merged.effective, checked.invalid_paths)
    )
    rendered = render.render_components(
        repaired.view, repaired.facts, options.only, options.parsed_kube_version, skip_failures=True
    )
    findings = api_validation.check_api_constraints(
        rendered.documents, checked.expanded, options.parsed_kube_version, cross_field_checks=False
    )
    findings += images.check_image_compatibility(rendered.documents, checked.expanded)
    return [
        finding
        for finding in findings
        if finding.path and not any(paths_overlap(finding.path, path) for path in invalid_paths)
    ]


def explain_render_failure(
    failure: Rejected | InvalidValueError, checked: CheckResult, options: Options
) -> tuple[Finding, ...]:
    """Return the findings that explain why rendering failed. Re-raise `failure` if no finding explains it."""
    raised = failure.diagnostics if isinstance(failure, Rejected) else ()
    # only lenient mode gets here with values of the wrong type or for another chart
    mismatches = [finding for finding in checked.findings if finding.about in (*TYPE_SUBJECTS, "other file")]
    if mismatches:
        # render without these values; if that still fails, there is another cause
        invalid_paths = {*checked.invalid_paths, *_find_enclosing_strings(mismatches, checked.merged.effective)}
        effective = (
            schema.reset_invalid_values(checked.merged.effective, invalid_paths)
            if checked.is_readable
            else schema.load_defaults()
        )
        repaired = checks.replace_effective_values(checked, effective)
        try:
            render.render_components(repaired.view, repaired.facts, options.only, options.parsed_kube_version)
            raised = tuple(finding for finding in raised if finding.code not in ("template-error", "wrong-type"))
        except Rejected as rejection:
            raised = rejection.diagnostics
    elif not raised:
        raise failure
    # blame a values file for another chart only if no other error remains
    errors = [
        replace(finding, weight="refused") for finding in mismatches if not raised or finding.about != "other file"
    ]
    return (
        *(errors or checked.findings),
        *(_point_finding_at_value(finding, checked.merged.sources) for finding in raised),
    )


def _find_enclosing_strings(findings: Sequence[Finding], effective: Mapping[str, Any]) -> list[KeyPath]:
    """Return the paths of the string values that contain the findings.

    Lenient mode does not mark a string as invalid because of the YAML in it.
    """
    ancestors = (path for finding in findings for path in tree.iter_ancestors(finding.path))
    return [path for path in ancestors if isinstance(tree.get_value(effective, path), str)]


def _point_finding_at_value(finding: Finding, sources: Sequence[Source]) -> Finding:
    """Point a `bad-pods` or `unwritable-value` finding at the user's value. Return other findings unchanged."""
    if finding.code == "bad-pods":
        return replace(finding, spans=values.find_key_spans(finding.path, sources))
    if finding.code == "unwritable-value":
        return replace(finding, spans=values.find_value_spans(finding.path, sources) or finding.spans)
    return finding
