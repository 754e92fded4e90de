"""The part of `check` that checks values files, whether they were passed or discovered."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from chartgen import schema
from chartgen.cli.check_paths import CheckSubjects
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Span
from chartgen.project.targets import TargetFinder
from chartgen.report import text
from chartgen.report.finding import attach_fallback_locations
from chartgen.values.files import get_display_name, is_empty_pipe
from chartgen.values.inputs import LoadedValues, ValuesArguments

if TYPE_CHECKING:
    from chartgen.cli.check_discovered import DiscoveredFileChecker


class CheckedValues(NamedTuple):
    """The result of checking one values file with its other layers. Manifests are checked against the same values."""

    # one set of values, or one for each Consul subchart of a parent chart
    parts: Sequence[LoadedValues]
    # includes the target and the chart version that the values were checked against
    options: Options
    findings: Sequence[Finding]
    # the name of the file if a search found it; None if the user passed it
    discovered_file: str | None


def check_values_files(
    subjects: CheckSubjects,
    paths: Sequence[str],
    inputs: ValuesArguments,
    options: Options,
    finder: TargetFinder,
    output: Output,
) -> Iterator[CheckedValues]:
    """Check each values file, merged over `inputs`. Less is assumed about a file that is not among `paths`."""
    discovered = {*subjects.files} - {*paths}
    checker = _create_discovered_file_checker(subjects) if discovered else None
    for group in _list_values_groups(subjects, inputs) if paths else [inputs]:
        loaded, candidates = group.load_inputs(), finder.inspect_files(group.files)
        parts, group_options = _split_by_subchart(loaded), options.with_target_candidates(*candidates)
        run_check = partial(_check_parts, parts, group, output)
        name = group.files[-1] if discovered else None
        if checker and name in discovered:
            group_options, findings = checker.check(name, loaded.sources, run_check, group_options)
        else:
            findings = [*_check_empty_pipe(group, loaded, paths)] or run_check(group_options)
        if subjects.deployments and not any(candidate.consul for candidate in candidates):
            # imported lazily: a plain values file is no deployment
            from chartgen.cli.check_deployments import suggest_chart_version

            findings = [*suggest_chart_version(findings)]
        yield CheckedValues(parts, group_options, findings, name if name in discovered else None)


def _create_discovered_file_checker(subjects: CheckSubjects) -> "DiscoveredFileChecker":
    # imported lazily: only a search discovers files
    from chartgen.cli.check_discovered import DiscoveredFileChecker

    return DiscoveredFileChecker(subjects.snapshots)


def _list_values_groups(subjects: CheckSubjects, inputs: ValuesArguments) -> list[ValuesArguments]:
    """Return each values file merged over `inputs`, or `inputs` alone if the other arguments are only manifests."""
    has_other_values = subjects.files or subjects.deployments or subjects.charts
    if subjects.has_manifests and inputs != ValuesArguments() and not has_other_values:
        return [inputs]
    return [inputs._replace(files=(*inputs.files, file)) for file in subjects.files]


def _check_empty_pipe(inputs: ValuesArguments, loaded: LoadedValues, paths: Sequence[str]) -> Iterator[Finding]:
    """Report an empty pipe that is one of the positional `paths` or the only input, but not one -f layer of several."""
    is_positional = bool(inputs.files) and inputs.files[-1] in paths
    required = inputs.files[-1:] if is_positional else () if inputs.flags else inputs.files
    if required and not loaded.findings and all(map(is_empty_pipe, required)):
        name = get_display_name(required[0])
        hint = "check the command that feeds the pipe; to use the defaults, pass `{}`"
        yield Finding("nothing-checked", f"{name} is empty", spans=(Span(name, 0, 0),), hint=hint)


def _check_parts(
    parts: Sequence[LoadedValues], inputs: ValuesArguments, output: Output, options: Options
) -> list[Finding]:
    """Return the findings for the values that were loaded from `inputs`."""
    findings = [finding for part in parts for finding in pipeline.run_pipeline(part, options).findings]
    names = [*inputs.files, *(f"--{kind} {value}" for kind, value in inputs.flags)]
    output.detail(f"checked {', '.join(names)}: {text.format_severity_counts(findings) or 'no findings'}")
    return attach_fallback_locations(findings, inputs.files)


def _split_by_subchart(loaded: LoadedValues) -> list[LoadedValues]:
    """Split a parent chart's values into one set per Consul subchart. Return other values unchanged."""
    file_keys = (source.data.keys() - {"global"} for source in loaded.sources if not source.edits)
    if any(keys and keys <= schema.load_defaults().keys() for keys in file_keys):
        return [loaded]
    # imported lazily: a file that has only the Consul chart's own keys needs no classification
    from chartgen.discovery import parent_values

    return parent_values.split_by_subchart(loaded)
