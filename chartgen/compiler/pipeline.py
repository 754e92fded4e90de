"""The compiler pipeline: read → merge → validate → render → transform → check manifests → package."""

import os
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, TypeAlias

from chartgen import manifests, schema, values
from chartgen.chart import Chart
from chartgen.compiler import checks, stages, transform_stages
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.findings import Rejected, has_errors
from chartgen.findings.caveats import add_caveats
from chartgen.target import Target
from chartgen.validation import unexpanded_variables
from chartgen.values import source
from chartgen.values.access_tracking import InvalidValueError
from chartgen.values.inputs import LoadedValues, load_sources

ValuesInput: TypeAlias = Mapping[str, Any] | str | os.PathLike[str]


def load_values(given: ValuesInput | Sequence[ValuesInput]) -> LoadedValues:
    """Load each values input; return the sources and any read errors."""
    inputs = [given] if isinstance(given, (Mapping, str, os.PathLike)) else list(given)
    return load_sources(
        partial(source.read_mapping, item) if isinstance(item, Mapping) else partial(source.read_file, os.fspath(item))
        for item in inputs
    )


def compile_sources(loaded: LoadedValues, options: Options) -> Chart:
    """Compile loaded sources into a chart. Raise `Rejected` with all findings on errors."""
    checked = run_pipeline(loaded, options)
    if checked.chart is None:
        raise Rejected(checked.findings)
    return checked.chart


def run_pipeline(loaded: LoadedValues, options: Options) -> CheckResult:
    """Compile loaded sources and collect all findings.

    The result has a chart unless there are errors, or the values are for a pinned version of the official chart.
    """
    target = options.resolve_target(loaded.sources)
    with target.use_consul():
        if options.chart_version is None:
            checked = _run_stages(values.merge_values(loaded.sources, schema.load_defaults()), loaded, options)
        else:
            # imported lazily: only a pinned chart version needs the table of versions
            from chartgen.compiler import official

            checked = official.check_pinned_values(loaded, options, _run_stages)
        return _finalize_result(checked, target, options)


def _run_stages(merged: values.MergedValues, loaded: LoadedValues, options: Options) -> CheckResult:
    """Validate merged values, and build their chart unless they have errors or are partly unknown."""
    checked = _validate_values(merged, loaded, options)
    if has_errors(checked.findings) or loaded.unreadable_paths:
        # imported lazily: valid values need no recovery
        from chartgen.compiler import recovery

        # there will be no chart, but one run should report as many errors as possible
        checked = checked.with_findings(recovery.check_remaining_values(checked, options))
    else:
        checked = _build_chart(checked, options)
    return checked


def _validate_values(merged: values.MergedValues, loaded: LoadedValues, options: Options) -> CheckResult:
    """Validate keys and types, then run the rules, which rely on both."""
    checked = checks.validate_schema(merged, loaded, options)
    checked = checks.run_rules(checked)
    return checks.check_patches_for_secrets(checked, options)


def _build_chart(checked: CheckResult, options: Options) -> CheckResult:
    """Build a chart from valid values. Return a result with the chart, or with the errors that prevented it."""
    # before rendering, because templates also write image references into flags
    checked = transform_stages.rewrite_value_images(checked, options.transforms)
    try:
        draft = stages.render_templates(checked, options)
        draft = stages.apply_transforms(draft)
        # after the patches, which may replace an install-time value
        draft = stages.add_install_values(draft, options)
        draft = stages.check_manifests(draft, options)
        # after validation, because a baseline changes only formatting
        draft = stages.apply_baseline(draft, options)
        return stages.package_chart(draft, options)
    except (Rejected, InvalidValueError) as rejection:
        from chartgen.compiler import recovery

        return checked._replace(findings=recovery.explain_render_failure(rejection, checked, options))


def _finalize_result(checked: CheckResult, target: Target, options: Options) -> CheckResult:
    """Group related findings, report unused ignore comments, redact secrets, and attach the findings to the chart."""
    findings = unexpanded_variables.summarize_unexpanded_variables(checked.findings, checked.merged.user)
    checked = checked._replace(findings=tuple(map(add_caveats, manifests.images.merge_image_findings(findings))))
    checked = checked.with_findings(checked.selection.check_ignore_comments(has_chart=checked.chart is not None))
    checked = checks.redact_secrets(checked, options)
    if checked.chart is None:
        return checked
    return checked._replace(chart=checked.chart._replace(diagnostics=checked.findings, target=target))
