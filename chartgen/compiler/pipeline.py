"""The pipeline: read → merge → check → render → verify → chart."""

import os
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any, TypeAlias

from chartgen import render, schema, values, verify
from chartgen.chart import Chart, release_size
from chartgen.compiler import adjustments, checks
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.checks import WRONG_TYPE, Checked
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path, Rejected, any_error, in_mode, single
from chartgen.render import scalar
from chartgen.schema import kube_version, releases, unfilled
from chartgen.values import Merged, source, tree
from chartgen.values import files as user_files
from chartgen.values.inputs import Read, read_each
from chartgen.values.reads import SetAside, touches
from chartgen.values.source import Source
from chartgen.verify import refused

Values: TypeAlias = Mapping[str, Any] | str | os.PathLike[str]
# from how many per cent of the largest size on a release's size is reported
_NEAR = 80
# characters of text from which on a release may be that large
_LARGE = 100_000


def compile(
    values: Values | Sequence[Values] | None = None,
    *,
    strict: bool = True,
    late: Sequence[str] = (),
    consul: str | None = None,
    kube_version: str | None = None,
    name: str = "consul",
    version: str = "0.1.0",
    given: Values | Sequence[Values] | None = None,
) -> Chart:
    """Compiles values (a mapping, a file's path, or several of them, the last winning) into a chart.

    `consul` is the release of Consul that the chart is for, such as `2.0`; by default the newest.
    With `strict` off, unknown keys and doubtful values are warnings (`Chart.diagnostics`) instead of errors. If the last file
    has a baseline beside it, the chart keeps that. Raises Rejected with every finding.
    `given` is the name of `values` in chartgen 0.1.
    """
    if values is None:
        values = given
    if values is None:
        raise TypeError("compile() needs values: a mapping, a file's path, or a list of them")
    several = [values] if isinstance(values, (Mapping, str, os.PathLike)) else list(values)
    last = several[-1] if several else {}
    files = () if isinstance(last, Mapping) else (os.fspath(last),)
    all_files = tuple(os.fspath(item) for item in several if not isinstance(item, Mapping))
    options = Options(
        strict=strict, late=tuple(late), consul=consul, kube_version=kube_version, name=name, version=version,
        alterations=baseline_file.with_baseline(files, None), values_files=all_files,
    )  # fmt: skip
    return compile_sources(read(values), options)


def read(given: Values | Sequence[Values]) -> Read:
    """Each input of values as a source, and what cannot be read."""
    several = [given] if isinstance(given, (Mapping, str, os.PathLike)) else list(given)
    return read_each(
        partial(source.from_mapping, item) if isinstance(item, Mapping) else partial(source.read_file, os.fspath(item))
        for item in several
    )


def compile_sources(given: Read, options: Options) -> Chart:
    """The chart of what was read; raises Rejected with every finding."""
    found = check(given, options)
    if found.chart is None:
        raise Rejected(found.findings)
    return found.chart


def check(given: Read, options: Options) -> Checked:
    """Compiles what was read, and finds everything that is wrong with it. A build writes the chart of the result."""
    with releases.use(options.consul):
        # names and types first, as rules and templates rely on them
        found = checks.check(given, options)
        # lenient mode makes a chart of the defaults if a file has no values for Consul
        if found.is_readable or not any_error(found.findings):
            found = _with_objects(found, options)
        found = found._replace(findings=unfilled.summarized(found.findings, found.merged.user))
        # a comment ignores something if one of all these findings is the one that it names
        idle = found.selection.idle(judged=found.chart is not None)
        new = in_mode(filter(found.selection.counts, idle), strict=options.strict)
        if not new:
            return found
        chart = found.chart._replace(diagnostics=(*found.findings, *new)) if found.chart is not None else None
        return found._replace(findings=(*found.findings, *new), chart=chart)


def _with_objects(found: Checked, options: Options) -> Checked:
    """What was checked, with the chart, or else with the findings about its objects."""
    if any_error(found.findings):
        return found._replace(findings=(*found.findings, *_in_right_values(found, options)))
    if options.alterations is not None:
        # before rendering, as templates write the new names
        found = adjustments.with_image_names(found, options.alterations)
    try:
        chart = _chart(found, options)
    except (Rejected, SetAside, AttributeError, KeyError, TypeError, ValueError) as failed:
        return found._replace(findings=_causes(failed, found, options))
    return found._replace(findings=chart.diagnostics, chart=None if any_error(chart.diagnostics) else chart)


def _chart(found: Checked, options: Options) -> Chart:
    """The chart of values without errors. Its `diagnostics` include those about its objects."""
    merged, target = found.merged, kube_version.parsed(options.kube_version)
    rendered = render.render(found.view, found.facts, options.only, target)
    # patches change the objects that are judged
    rendered, done, about_changes = adjustments.adjusted(rendered, found)
    late: Mapping[Path, Any] = {}
    if options.late:
        # it compiles templates for values that are set at the installation, and few charts have some
        from chartgen.compiler import install_values

        rendered, late, about_late = install_values.added(rendered, found, options)
        about_changes = (*about_changes, *about_late)
    # a part of the documents may well refer to the others
    is_whole = not options.only and not any_error(about_changes)
    removed = {each.document.name: each.mark.span for each in (done.gone if done is not None else ()) if each.mark.span}
    broken = verify.check(rendered, found.opened, target, removed, schemas=options.validate) if is_whole else []
    new = (*about_changes, *broken)
    findings = (*found.findings, *in_mode(filter(found.selection.counts, new), strict=options.strict))
    # the objects of a baseline mean the same, so they need no check
    settled = schema.settled(merged.effective)
    rendered, done = adjustments.with_baseline(rendered, done, found, settled, options)
    chart = Chart(
        name=options.name,
        version=options.version,
        values=settled,
        documents=rendered.documents,
        diagnostics=findings,
        texts=rendered.texts,
        guarded=options.strict,
        flags=(*options.flags, *(done.flags if done is not None else ())),
        done=done,
        sign_key=options.sign_key,
        values_files=user_files.portable_names(options.values_files),
        about=options.about,
        consul=releases.current().name,
        late=late,
    )
    too_large = (
        () if options.only or any_error(findings) else in_mode(_release_size(chart, merged), strict=options.strict)
    )
    return chart._replace(diagnostics=(*findings, *too_large)) if too_large else chart


def _in_right_values(found: Checked, options: Options) -> Iterable[Finding]:
    """What Kubernetes refuses of the values without errors, if others have some.

    Wrong values are replaced by their defaults. Nothing is reported that may follow from this: nothing about several fields together,
    nothing near a wrong value, and nothing at all if a switch or a whole section is wrong, which may change every object.
    """
    if any(
        path[-1:] == ("enabled",) or isinstance(tree.at(schema.defaults(), path), (bool, dict)) for path in found.wrong
    ):
        return ()
    wrong = {*found.wrong, *(each.path for each in single(found.findings) if each.severity == "error")}
    right = checks.with_values(found, schema.without(found.merged.effective, found.wrong))
    target = kube_version.parsed(options.kube_version)
    rendered = render.render(right.view, right.facts, options.only, target, partly=True)
    new = [
        finding
        for finding in refused.check(rendered.documents, found.opened, target, comparing=False)
        if finding.path and not any(touches(finding.path, path) for path in wrong)
    ]
    return in_mode(filter(found.selection.counts, new), strict=options.strict)


def _release_size(chart: Chart, merged: Merged) -> Iterable[Finding]:
    """A finding if the Secret that Helm keeps a release in is nearly full."""
    has_baseline = chart.done is not None and chart.done.kept is not None
    # other charts are far below, and to measure one takes as long as to render it
    if sum(len(text) for _, text in values.texts(merged.user)) <= _LARGE and not has_baseline:
        return
    size = release_size.secret_bytes(chart, within=release_size.MOST * _NEAR // 100)
    share = round(100 * size / release_size.MOST)
    if share < _NEAR:
        return
    place, text = max(values.texts(merged.user), key=lambda each: len(each[1]), default=((), ""))
    by_baseline = has_baseline and len(text) < _LARGE
    if by_baseline:
        place = ()
    yield Finding(
        "release-too-large",
        f"Helm would keep this release in a Secret of {size} bytes, {share} % of what a Secret holds",
        "harmful" if share > 100 else "unwise",
        place,
        values.value_spans_of(place, merged.sources),
        expected=f"at most {release_size.MOST} bytes",
        hint="objects of the baseline are in it twice; build without --baseline, and pods restart"
        if by_baseline
        else "keep long text in a ConfigMap or Secret of your own, and mount it",
    )


def _causes(failed: Exception, found: Checked, options: Options) -> tuple[Finding, ...]:
    """The findings that explain why templates or checks failed. Raises the failure again if the fault is chartgen's own."""
    raised = failed.diagnostics if isinstance(failed, Rejected) else ()
    # only lenient mode gets here with values of a wrong type, or of another chart
    wrong = [finding for finding in found.findings if finding.about in (*WRONG_TYPE, "other file")]
    if wrong:
        # without these values it works, or else something else is wrong, too
        right = schema.without(found.merged.effective, found.wrong) if found.is_readable else schema.defaults()
        try:
            _chart(checks.with_values(found, right), options)
            raised = tuple(finding for finding in raised if finding.code != "template-error")
        except Rejected as still:
            raised = tuple(still.diagnostics)
    elif not raised:
        wrong = [*adjustments.patches_that_fail(found, options)]
        if not wrong:
            raise failed
    # a file of another chart is the cause only if no value is named
    causes = [finding._replace(weight="refused") for finding in wrong if not raised or finding.about != "other file"]
    return (*(causes or found.findings), *(_at_value(finding, found.merged.sources) for finding in raised))


def _at_value(finding: Finding, sources: Sequence[Source]) -> Finding:
    """A finding of a template about a value, at the place where the user wrote the value."""
    if finding.code == "bad-pods":
        return finding._replace(spans=values.spans_of(finding.path, sources))
    if finding.code != "unwritable-value":
        return finding
    written = [
        (len(text), path)
        for path, text in values.texts(values.layer(sources))
        if text in finding.found and (text == finding.found or not scalar.is_shellable(text))
    ]
    path = finding.path or max(written, default=(0, ()), key=lambda each: each[0])[1]
    spans = values.value_spans_of(path, sources)
    text = scalar.json_text(finding.found) if not finding.path else finding.found
    return finding._replace(path=path, found=text, spans=spans or finding.spans)
