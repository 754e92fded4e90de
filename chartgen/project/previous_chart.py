"""Check that a build with given values and flags reproduces the previous version of a chart."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from chartgen import schema
from chartgen.chart import metadata, reader
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.diff import recompile
from chartgen.findings import Rejected, format_path
from chartgen.project.build import Build
from chartgen.project.targets import TargetFinder
from chartgen.transforms import Transforms
from chartgen.transforms.images import ImageRewrite
from chartgen.values import merge_sources, source, tree
from chartgen.values.source import Source

# the flags that change a chart's objects or the values that it accepts
_COMPARED_FLAGS = ("--mirror", "--digests", "--patches", "--late", "--kube-version")
_MAX_KEYS = 5


class PreviousChart(NamedTuple):
    """The newest version of a chart: its output directory and its index entry."""

    directory: str
    entry: Mapping[str, Any]

    def inherit_flags(self, options: Options) -> Options:
        """Return `options` with omitted flags filled in from this chart.

        Flags that take a file are not inherited, because the chart does not record their paths.
        """
        recorded = recompile.parse_flag_arguments(recompile.read_build_flags(self.entry))
        transforms = options.transforms or Transforms()
        images = transforms.images or ImageRewrite()
        if "--mirror" in recorded and not images.mirror:
            options = options._replace(
                transforms=transforms._replace(images=images._replace(mirror=recorded["--mirror"]))
            )
        return options._replace(
            strict=options.strict and "--lenient" not in recorded,
            late=options.late or recompile.read_install_time_keys(self.entry),
            kube_version=options.kube_version or recorded.get("--kube-version"),
        )

    def describe_difference(self, checked: CheckResult, options: Options, overrides: Sequence[Source]) -> str:
        """Return why a build would not reproduce the chart, or "" if it would. Keys in `overrides` are ignored."""
        name = f"{self.entry['name']} {self.entry['version']} in {self.directory}"
        recorded, passed = (
            recompile.parse_flag_arguments(recompile.read_build_flags(self.entry)),
            recompile.parse_flag_arguments(options.flags),
        )
        if flags := [flag for flag in _COMPARED_FLAGS if recorded.get(flag) != passed.get(flag)]:
            return (
                f"these steps will make unrelated changes to the release because {name} was built with different "
                f"values for {' and '.join(flags)}. "
                "Pass the same flags and files as in that build, or build and install a new version first"
            )
        if "--baseline" in recorded and (options.transforms is None or options.transforms.baseline is None):
            return (
                f"these steps will restart pods because the baseline of {name} is missing. "
                "Restore the *.adopted.yaml file that the chart was built with"
            )
        if keys := self._find_changed_keys(checked, overrides):
            listed = ", ".join(keys[:_MAX_KEYS]) + (", …" if len(keys) > _MAX_KEYS else "")
            return (
                f"these steps will make unrelated changes to the release because {name} has different values "
                f"({listed}). Pass the values of that build, or build and install a new version first"
            )
        return ""

    def _find_changed_keys(self, checked: CheckResult, overrides: Sequence[Source]) -> list[str]:
        """Return the keys whose values differ from the chart's, except for keys that are set in `overrides`.

        If the values differ but the chart's files are missing, the only item is a phrase that says so.
        """
        values = schema.normalize_values(checked.merged.effective)
        digest = f"sha256:{metadata.hash_inputs(values, recompile.read_build_flags(self.entry))}"
        if digest == (self.entry.get("annotations") or {}).get(metadata.INPUTS):
            return []
        if (recorded := self._read_values()) is None:
            return ["its archive is missing, so the keys are unknown"]
        old, new, overridden = (
            tree.collect_leaves(metadata.extract_overrides(recorded)),
            tree.collect_leaves(metadata.extract_overrides(values)),
            merge_sources(overrides),
        )
        changed = [path for path in {**old, **new} if path and not tree.is_identical(old.get(path), new.get(path))]
        return [format_path(path) for path in changed if not tree.has_path(overridden, path)]

    def _read_values(self) -> Mapping[str, Any] | None:
        """Return the values in the chart's archive or directory, or None if neither exists."""
        name, version = self.entry["name"], self.entry["version"]
        for location in (f"{name}-{version}.tgz", f"{name}/{version}", name):
            try:
                files = reader.read_chart_files(Path(self.directory, location))
                return dict(source.read_text(files.get("values.yaml") or b"{}", location).data)
            except Rejected:
                continue
        return None


def find_previous_charts(finder: TargetFinder, build: Build | None, files: Sequence[str]) -> list[PreviousChart]:
    """Return the previous chart version of `build` or, without a build, of every chart that uses `files`."""
    builds = [build] if build is not None else finder.find_builds(files)
    previous = [(chart.output, entry) for chart in builds if (entry := finder.find_previous_version(chart))]
    return [PreviousChart(*found) for found in previous or finder.find_charts_built_from(files)]
