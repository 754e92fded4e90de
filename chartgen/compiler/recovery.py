"""Error recovery for values that do not compile: find further errors, and explain why rendering failed."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen import render, schema, values
from chartgen.compiler import checks
from chartgen.compiler.checks import WRONG_TYPE, Checked
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path, Rejected, single
from chartgen.manifests import api_validation, images
from chartgen.values import tree
from chartgen.values.access_tracking import SetAside, touches
from chartgen.values.source import Source


def refused_in_the_rest(found: Checked, options: Options) -> list[Finding]:
    """Report what Kubernetes would reject in the remaining values when some values are invalid.

    Invalid values are replaced by their defaults. Findings that this could cause are omitted: cross-field checks and
    anything on a path that overlaps an invalid value. Nothing is reported if a boolean or a whole section is invalid,
    because that may affect every object.
    """
    if not found.is_readable or any(
        path[-1:] == ("enabled",) or isinstance(tree.at(schema.defaults(), path), (bool, dict)) for path in found.wrong
    ):
        return []
    invalid_paths = {*found.wrong, *(problem.path for problem in single(found.findings) if problem.severity == "error")}
    repaired = checks.with_values(found, schema.without(found.merged.effective, found.wrong))
    rendered = render.render(repaired.view, repaired.facts, options.only, options.cluster, partly=True)
    findings = api_validation.check(rendered.documents, found.opened, options.cluster, comparing=False)
    findings += images.check(rendered.documents, found.opened)
    return [
        finding
        for finding in findings
        if finding.path and not any(touches(finding.path, path) for path in invalid_paths)
    ]


def causes(failed: Rejected | SetAside, found: Checked, options: Options) -> tuple[Finding, ...]:
    """Return the findings that explain why rendering was rejected."""
    raised = failed.diagnostics if isinstance(failed, Rejected) else ()
    # only lenient mode gets here with values of the wrong type or for another chart
    mismatches = [finding for finding in found.findings if finding.about in (*WRONG_TYPE, "other file")]
    if mismatches:
        # render without these values; if that still fails, there is another cause
        invalid_paths = {*found.wrong, *_find_enclosing_strings(mismatches, found.merged.effective)}
        effective = schema.without(found.merged.effective, invalid_paths) if found.is_readable else schema.defaults()
        repaired = checks.with_values(found, effective)
        try:
            render.render(repaired.view, repaired.facts, options.only, options.cluster)
            raised = tuple(finding for finding in raised if finding.code not in ("template-error", "wrong-type"))
        except Rejected as rejection:
            raised = rejection.diagnostics
    elif not raised:
        raise failed
    # blame a values file for another chart only if no other error remains
    errors = [
        replace(finding, weight="refused") for finding in mismatches if not raised or finding.about != "other file"
    ]
    return (*(errors or found.findings), *(_locate_at_value(finding, found.merged.sources) for finding in raised))


def _find_enclosing_strings(findings: Sequence[Finding], effective: Mapping[str, Any]) -> list[Path]:
    """Return the paths of the strings that the findings are about or inside of.

    Lenient mode does not mark a string as invalid because of the YAML in it.
    """
    ancestors = (path for finding in findings for path in tree.upwards(finding.path))
    return [path for path in ancestors if isinstance(tree.at(effective, path), str)]


def _locate_at_value(finding: Finding, sources: Sequence[Source]) -> Finding:
    """Move a rendering finding about a value to the location where the user wrote that value."""
    if finding.code == "bad-pods":
        return replace(finding, spans=values.spans_of(finding.path, sources))
    if finding.code == "unwritable-value":
        return replace(finding, spans=values.value_spans_of(finding.path, sources) or finding.spans)
    return finding
