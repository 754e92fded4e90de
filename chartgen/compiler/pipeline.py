"""The compiler pipeline: read → merge → schema → rules → render → adjust → verify → chart.

`check` runs the stages in order.
"""

import os
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, TypeAlias

from chartgen import manifests, render, schema, values
from chartgen.chart import Chart, release_size
from chartgen.compiler import checks, recovery, transform_stages
from chartgen.compiler.checks import Checked
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path, Rejected, any_error
from chartgen.render import Rendered
from chartgen.schema import consul_versions
from chartgen.transforms import Done
from chartgen.validation import unexpanded_variables
from chartgen.values import files as user_files
from chartgen.values import source
from chartgen.values.access_tracking import SetAside
from chartgen.values.inputs import Read, read_each

Values: TypeAlias = Mapping[str, Any] | str | os.PathLike[str]


def read(given: Values | Sequence[Values]) -> Read:
    """Load each values input; return the sources and any read errors."""
    inputs = [given] if isinstance(given, (Mapping, str, os.PathLike)) else list(given)
    return read_each(
        partial(source.from_mapping, item) if isinstance(item, Mapping) else partial(source.read_file, os.fspath(item))
        for item in inputs
    )


def compile_sources(given: Read, options: Options) -> Chart:
    """Compile loaded sources into a chart. Raise `Rejected` with all findings on errors."""
    checked = check(given, options)
    if checked.chart is None:
        raise Rejected(checked.findings)
    return checked.chart


def check(given: Read, options: Options) -> Checked:
    """Compile loaded sources and collect all findings. The result has a chart unless there are errors."""
    target = options.resolve_target(given.sources)
    with target.use_consul():
        merged = values.merge(given.sources, schema.defaults())
        # validate keys and types first, because the rules rely on both; invalid values are marked
        checked = checks.against_schema(merged, given, options)
        # run the rules before the templates, which rely on consistent values
        checked = checks.check_patches(checks.against_rules(checked), options)
        chart = None
        if any_error(checked.findings):
            # there will be no chart, but one run should report as many errors as possible
            checked = checked.adding(recovery.refused_in_the_rest(checked, options))
        else:
            # before rendering, because templates also write image names into flags
            checked = transform_stages.with_image_names(checked, options.alterations)
            try:
                rendered = render.render(checked.view, checked.facts, options.only, options.cluster)
                # before validating the objects, because patches change them
                rendered, done, transform_findings = transform_stages.adjusted(rendered, checked)
                # after the patches, which may replace an install-time value
                rendered, install_values, install_findings = _add_install_values(rendered, checked, options)
                validated = checked.adding((*transform_findings, *install_findings))
                # only for complete charts, because a subset of the objects may refer to the others
                if not options.only and not any_error((*transform_findings, *install_findings)):
                    validated = validated.adding(_verify_objects(rendered, done, checked, options))
                # after validation, because the baseline's objects are equivalent
                rendered, done = transform_stages.with_baseline(rendered, done, checked, options)
                candidate = _assemble_chart(rendered, done, install_values, checked, options)
                # last, because only a complete chart can be measured
                if not options.only and not any_error(validated.findings):
                    validated = validated.adding(release_size.findings(candidate, checked.merged))
                checked, chart = validated, None if any_error(validated.findings) else candidate
            except (Rejected, SetAside) as rejection:
                checked = checked._replace(findings=recovery.causes(rejection, checked, options))
        checked = checked._replace(findings=unexpanded_variables.summarized(checked.findings, checked.merged.user))
        checked = checked._replace(findings=manifests.images.merge_findings(checked.findings))
        # once all findings are known, because a comment may ignore any of them
        checked = checked.adding(checked.selection.idle(judged=chart is not None))
        checked = checks.redact_secrets(checked, options)
        chart = None if chart is None else chart._replace(diagnostics=checked.findings, target=target)
        return checked._replace(chart=chart)


def _add_install_values(
    rendered: Rendered, checked: Checked, options: Options
) -> tuple[Rendered, Mapping[Path, Any], Sequence[Finding]]:
    """Call `install_values.added` if there are install-time values; otherwise return the documents unchanged."""
    if not options.late:
        return rendered, {}, ()
    # imported lazily: it renders the templates a second time, and few charts have install-time values
    from chartgen.compiler import install_values

    return install_values.added(rendered, checked, options)


def _verify_objects(rendered: Rendered, done: Done | None, checked: Checked, options: Options) -> list[Finding]:
    """Validate the objects of a complete chart."""
    removed = {gone.document.name: gone.mark.span for gone in (done.gone if done is not None else ()) if gone.mark.span}
    return manifests.check(rendered, checked.opened, options.cluster, removed, schemas=options.validate)


def _assemble_chart(
    rendered: Rendered, done: Done | None, install_values: Mapping[Path, Any], checked: Checked, options: Options
) -> Chart:
    """Assemble the chart from the rendered objects. The caller adds the findings."""
    return Chart(
        name=options.name,
        version=options.version,
        values=schema.settled(checked.merged.effective),
        documents=rendered.documents,
        texts=rendered.texts,
        guarded=options.strict,
        flags=(*options.flags, *(done.flags if done is not None else ())),
        done=done,
        sign_key=options.sign_key,
        values_files=user_files.portable_names(options.values_files),
        inputs=options.values_files,
        about=options.about,
        consul=consul_versions.current().name,
        late=install_values,
    )
