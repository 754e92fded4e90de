"""What can still be said about values that make no chart: what else is wrong with them, and why the templates failed."""

from collections.abc import Mapping, Sequence
from typing import Any

from chartgen import render, schema, values
from chartgen.compiler import checks
from chartgen.compiler.checks import WRONG_TYPE, Checked
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path, Rejected, single
from chartgen.values import tree
from chartgen.values.reads import touches
from chartgen.values.source import Source
from chartgen.verify import images, refused


def refused_in_the_rest(found: Checked, options: Options) -> list[Finding]:
    """What Kubernetes refuses of the values without errors, if others have some.

    Wrong values are replaced by their defaults. Nothing is reported that may follow from this: nothing about several fields together,
    nothing near a wrong value, and nothing at all if a switch or a whole section is wrong, which may change every object.
    """
    if not found.is_readable or any(
        path[-1:] == ("enabled",) or isinstance(tree.at(schema.defaults(), path), (bool, dict)) for path in found.wrong
    ):
        return []
    wrong = {*found.wrong, *(each.path for each in single(found.findings) if each.severity == "error")}
    right = checks.with_values(found, schema.without(found.merged.effective, found.wrong))
    rendered = render.render(right.view, right.facts, options.only, options.cluster, partly=True)
    findings = refused.check(rendered.documents, found.opened, options.cluster, comparing=False)
    findings += images.check(rendered.documents, found.opened)
    return [finding for finding in findings if finding.path and not any(touches(finding.path, path) for path in wrong)]


def causes(failed: Rejected, found: Checked, options: Options) -> tuple[Finding, ...]:
    """Return the findings that explain why rendering was rejected."""
    raised = failed.diagnostics
    # only lenient mode gets here with values of a wrong type, or of another chart
    wrong = [finding for finding in found.findings if finding.about in (*WRONG_TYPE, "other file")]
    if wrong:
        # without these values the templates work, or else something else is wrong, too
        aside = {*found.wrong, *_texts_with(wrong, found.merged.effective)}
        effective = schema.without(found.merged.effective, aside) if found.is_readable else schema.defaults()
        right = checks.with_values(found, effective)
        try:
            render.render(right.view, right.facts, options.only, options.cluster)
            raised = tuple(finding for finding in raised if finding.code not in ("template-error", "wrong-type"))
        except Rejected as still:
            raised = still.diagnostics
    # a file of another chart is the cause only if no value is named
    named = [finding._replace(weight="refused") for finding in wrong if not raised or finding.about != "other file"]
    return (*(named or found.findings), *(_at_value(finding, found.merged.sources) for finding in raised))


def _texts_with(findings: Sequence[Finding], effective: Mapping[str, Any]) -> list[Path]:
    """The paths of the texts that findings are about or are in. Lenient mode does not set text with wrong YAML in it aside."""
    above = (path for finding in findings for path in tree.upwards(finding.path))
    return [path for path in above if isinstance(tree.at(effective, path), str)]


def _at_value(finding: Finding, sources: Sequence[Source]) -> Finding:
    """A finding of a template about a value, at the place where the user wrote the value."""
    if finding.code == "bad-pods":
        return finding._replace(spans=values.spans_of(finding.path, sources))
    if finding.code == "unwritable-value":
        return finding._replace(spans=values.value_spans_of(finding.path, sources) or finding.spans)
    return finding
