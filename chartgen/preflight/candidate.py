"""The chart to check: values that are compiled now, or a chart that was built earlier."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from chartgen import diff
from chartgen.chart import Chart, metadata, reader
from chartgen.compiler import pipeline
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.diff import charts, recompile, upgrade
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, KeyPath, Rejected, format_path
from chartgen.kubernetes.accessors import get_map
from chartgen.manifests import api_validation
from chartgen.preflight.cluster.helm_storage import HelmRelease
from chartgen.schema import consul_versions
from chartgen.secrets.findings import redact_findings
from chartgen.target import Target, TargetCandidate, TargetOrigin, resolve_target
from chartgen.target.inputs import inspect_manifests
from chartgen.values import find_key_spans, merge_sources, source, tree
from chartgen.values.findings import reject
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source
from chartgen.version import require_supported_format


class Candidate(NamedTuple):
    """The input of a preflight."""

    # the values that are baked into the chart
    loaded: LoadedValues
    options: Options
    # the directory or archive of a chart that is already built, or ""
    path: str = ""
    # the values that will be passed to Helm
    overrides: tuple[Source, ...] = ()
    # whether the Consul version defaults to that of the running release, as in `diff`
    follows_release: bool = False

    def with_running_release(self, existing: HelmRelease) -> "Candidate":
        """Return the candidate with the release's Consul version as a default, if it follows the release."""
        running = inspect_manifests(existing.objects)._replace(release=None, namespace=None)
        return self._replace(options=self.options.with_target_candidates(running)) if self.follows_release else self

    def compile_chart(self, target: Target) -> tuple[Chart, CheckResult]:
        """Compile the values that Helm will use, including install-time values. Raise `Rejected` on errors."""
        kept = charts.select_install_values(target, self.options.late)
        # the findings about a built chart's values were reported when it was built
        options = self.options._replace(selection=Selection(ignore=("*",))) if self.path else self.options
        loaded = self.loaded._replace(sources=(*self.loaded.sources, *kept, *self.overrides))
        checked = pipeline.run_pipeline(loaded, options)
        if checked.chart is None:
            raise Rejected(checked.findings)
        if not options.strict:
            # lenient mode only warns about these, but the install will fail
            findings = api_validation.check_api_constraints(
                checked.chart.documents, checked.expanded, options.parsed_kube_version
            )
            if rejections := [finding for finding in findings if finding.code == "refused-by-kubernetes"]:
                raise Rejected(redact_findings(rejections, data=[checked.chart.values]))
        return checked.chart, checked

    def assess_upgrade(self, existing: HelmRelease, target: Target) -> tuple[UpgradeDiff, tuple[KeyPath, ...]]:
        """Return the verdict of `diff`, and the keys of the release's values that the chart would reject."""
        running = target.with_consul_of(resolve_target([inspect_manifests(existing.objects)]))
        old = ReleaseState(f"release {target.release}", "manifests", existing.objects, target=running)
        new_target = replace(target, install_values=merge_sources([Source("", existing.values), *self.overrides]))
        if self.path:
            new = charts.load_chart_state(self.path, new_target, with_causes=True)
        else:
            new = diff.compile_values_state("the values", self.loaded, self.options, new_target)
        # the printed Helm command drops the rejected values
        accepted = replace(new, rejected_keys=())
        return upgrade.assess_upgrade(diff.compare_states(old, accepted, new.target), old, accepted), new.rejected_keys


def load_built_chart(path: str, overrides: LoadedValues, selection: Selection) -> Candidate:
    """Load a compiled chart and the values for its installation. Raise `Rejected` on errors."""
    files = reader.read_chart_files(Path(path))
    meta = source.read_text(files["Chart.yaml"], f"{path}/Chart.yaml").data
    annotations = get_map(meta, "annotations")
    if metadata.COMPILER not in annotations:
        reject("no-chart", f"{path} was not built by chartgen", path, hint="pass the chart's values with -f instead")
    require_supported_format(annotations.get(metadata.CHART_FORMAT), path)
    if overrides.findings:
        raise Rejected(overrides.findings)
    consul = metadata.get_consul_version(meta)
    with consul_versions.use_consul_version(consul):
        built = source.read_text(files.get("values.yaml") or b"{}", f"{path}/values.yaml")
        options = recompile.read_build_options(path, files, meta)._replace(consul=consul, selection=selection)
        _reject_baked_in_overrides(overrides.sources, built.data, meta)
        # values.yaml also contains the defaults
        user_values = metadata.extract_overrides(built.data)
    spans = {key: span for key, span in built.spans.items() if tree.has_path(user_values, key)}
    if baseline := metadata.parse_baseline_release(annotations):
        options = options.with_target_candidates(TargetCandidate(TargetOrigin.BASELINE, path, None, *baseline))
    return Candidate(LoadedValues((built._replace(data=user_values, spans=spans),)), options, path, overrides.sources)


def _reject_baked_in_overrides(
    overrides: tuple[Source, ...], built: Mapping[str, Any], meta: Mapping[str, Any]
) -> None:
    """Raise `Rejected` if the overrides change a value that the chart does not accept at install time."""
    install_keys = recompile.read_install_time_keys(meta)
    renamed_images = metadata.parse_renamed_images(get_map(meta, "annotations"))
    target = Target(install_values=merge_sources(overrides))
    findings = [
        Finding(
            "value-baked-in",
            f"Helm will reject {format_path(key)}, because the value is baked into the chart",
            path=key,
            spans=find_key_spans(key, overrides),
            expected=f"an install-time value: {', '.join(install_keys)}" if install_keys else "",
        )
        for key in charts.find_rejected_release_keys(target, built, install_keys, renamed_images)
    ]
    if findings:
        raise Rejected(findings)
