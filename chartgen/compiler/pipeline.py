"""The pipeline: read → merge → schema → rules → render → adjust → verify → chart. `check` has the stages in their order."""

import os
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, TypeAlias

from chartgen import render, schema, values, verify
from chartgen.adjust import Done
from chartgen.chart import Chart, release_size
from chartgen.compiler import adjustments, checks, wrong_values
from chartgen.compiler.checks import Checked
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path, Rejected, any_error
from chartgen.render import Rendered
from chartgen.schema import releases, unfilled
from chartgen.values import files as user_files
from chartgen.values import source
from chartgen.values.inputs import Read, read_each

Values: TypeAlias = Mapping[str, Any] | str | os.PathLike[str]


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
    target = options.resolve_target(given.sources)
    with target.use_consul():
        merged = values.merge(given.sources, schema.defaults())
        # names and types before the rules, which rely on both; a wrong value is set aside
        found = checks.against_schema(merged, given, options)
        # the rules before the templates, which rely on values that fit together
        found = checks.check_patches(checks.against_rules(found), options)
        chart = None
        if any_error(found.findings):
            # there is no chart, but one run reports everything
            found = found.adding(wrong_values.refused_in_the_rest(found, options))
        else:
            # before rendering, as templates write the names of images into flags, too
            found = adjustments.with_image_names(found, options.alterations)
            try:
                rendered = render.render(found.view, found.facts, options.only, options.cluster)
                # before the objects are judged, as patches change them
                rendered, done, about_changes = adjustments.adjusted(rendered, found)
                # after the patches, which may replace an install-time value
                rendered, install_values, about_install_values = _with_install_values(rendered, found, options)
                judged = found.adding((*about_changes, *about_install_values))
                # only whole charts, as a part of the objects may well refer to the others
                if not options.only and not any_error((*about_changes, *about_install_values)):
                    judged = judged.adding(_about_objects(rendered, done, found, options))
                # after the judgement, as the objects of a baseline mean the same
                rendered, done = adjustments.with_baseline(rendered, done, found, options)
                made = _chart(rendered, done, install_values, found, options)
                # last, as only a whole chart has a size
                if not options.only and not any_error(judged.findings):
                    judged = judged.adding(release_size.findings(made, found.merged))
                found, chart = judged, None if any_error(judged.findings) else made
            except Rejected as failed:
                found = found._replace(findings=wrong_values.causes(failed, found, options))
        found = found._replace(findings=unfilled.summarized(found.findings, found.merged.user))
        found = found._replace(findings=verify.images.merge_findings(found.findings))
        # when all findings are known, as a comment may ignore any of them
        found = found.adding(found.selection.idle(judged=chart is not None))
        found = checks.redact_secrets(found, options)
        chart = None if chart is None else chart._replace(diagnostics=found.findings, target=target)
        return found._replace(chart=chart)


def _with_install_values(
    rendered: Rendered, found: Checked, options: Options
) -> tuple[Rendered, Mapping[Path, Any], Sequence[Finding]]:
    """What `install_values.added` returns, also if there are none."""
    if not options.late:
        return rendered, {}, ()
    # it compiles the templates a second time, and few charts have install-time values
    from chartgen.compiler import install_values

    return install_values.added(rendered, found, options)


def _about_objects(rendered: Rendered, done: Done | None, found: Checked, options: Options) -> list[Finding]:
    """The findings about the objects of a whole chart."""
    removed = {each.document.name: each.mark.span for each in (done.gone if done is not None else ()) if each.mark.span}
    return verify.check(rendered, found.opened, options.cluster, removed, schemas=options.validate)


def _chart(
    rendered: Rendered, done: Done | None, install_values: Mapping[Path, Any], found: Checked, options: Options
) -> Chart:
    """The chart with these objects, still without its findings."""
    return Chart(
        name=options.name,
        version=options.version,
        values=schema.settled(found.merged.effective),
        documents=rendered.documents,
        texts=rendered.texts,
        guarded=options.strict,
        flags=(*options.flags, *(done.flags if done is not None else ())),
        done=done,
        sign_key=options.sign_key,
        values_files=user_files.portable_names(options.values_files),
        inputs=options.values_files,
        about=options.about,
        consul=releases.current().name,
        late=install_values,
    )
