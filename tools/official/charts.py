"""Find the official charts that a developer has downloaded with `helm pull`, and render them with Helm's engine."""

import json
import os
import tarfile
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from chartgen import Rejected
from chartgen.kubernetes import manifest_reader
from chartgen.schema import consul_versions

DIRECTORY_VARIABLE = "CHARTGEN_OFFICIAL_CHARTS"
RELEASE, NAMESPACE = "consul", "consul"
IMAGE_KEYS = ("image", "imageK8S", "imageConsulDataplane")
_REPOSITORY = "https://helm.releases.hashicorp.com"


class ChartReadError(Exception):
    """Raised when a directory or archive is not a readable Helm chart."""


class RenderError(Exception):
    """Raised when the official chart rejects the values or renders invalid manifests."""


def get_official_charts_directory() -> Path:
    """Return the directory of the official charts. It may not exist."""
    cache_home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return Path(os.environ.get(DIRECTORY_VARIABLE) or cache_home / "chartgen-official-charts").absolute()


def find_official_charts(directory: Path | None = None) -> dict[str, Path]:
    """Return the archives and chart directories by chart version, oldest first. Skip other charts and prereleases."""
    directory = directory or get_official_charts_directory()
    charts = {}
    for entry in sorted(directory.glob("*")):
        if entry.suffix == ".tgz" or (entry / "Chart.yaml").is_file():
            metadata = read_chart_file(entry, "Chart.yaml")
            if metadata.get("name") == "consul" and "-" not in metadata["version"]:
                charts[metadata["version"]] = entry
    return {version: charts[version] for version in sorted(charts, key=consul_versions.parse_version_number)}


def describe_missing_chart(version: str = "") -> str:
    """Return the error message for a missing official chart, including the command that downloads it."""
    directory = get_official_charts_directory()
    subject, flag = (f"official chart {version}", f" --version {version}") if version else ("official chart", "")
    return (
        f"no {subject} in {directory}; set {DIRECTORY_VARIABLE} to another directory, or download the chart:\n"
        f"  mkdir -p {directory} && helm pull consul --repo {_REPOSITORY}{flag} --destination {directory}"
    )


def get_default_images(defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Return the images in a chart's defaults, by their key under `global`."""
    global_values = defaults.get("global") or {}
    return {key: global_values[key] for key in IMAGE_KEYS if key in global_values}


def read_chart_file(chart: Path, name: str) -> Any:
    """Parse a YAML file at the top of a chart directory or archive. Raise `ChartReadError` if that fails."""
    try:
        if chart.is_dir():
            return yaml.safe_load((chart / name).read_bytes())
        with tarfile.open(chart) as archive:
            for member in archive:
                if member.name.partition("/")[2] == name and (file := archive.extractfile(member)):
                    return yaml.safe_load(file)
    except (OSError, EOFError, tarfile.TarError, yaml.YAMLError) as error:
        raise ChartReadError(f"cannot read {name} of {chart}: {error}") from error
    raise ChartReadError(f"{chart} is not a chart: it has no {name}")


class OfficialChart:
    """An official chart, loaded into Helm's engine."""

    def __init__(self, path: Path) -> None:
        """Load a chart directory or archive. Raise `ChartReadError` if Helm cannot."""
        from helm_python import HelmError
        from helm_python.chart import Chart

        try:
            self._chart = Chart.load(str(path))
        except HelmError as error:
            raise ChartReadError(f"Helm cannot load {path}: {error}") from error
        self.path = path
        self.metadata: Mapping[str, Any] = self._chart.metadata
        self.defaults: Mapping[str, Any] = self._chart.values or {}

    def render(self, values: Mapping[str, Any]) -> list[tuple[str, Mapping[str, Any]]]:
        """Return a (template, object) pair for each object. Raise `RenderError` where `helm template` would fail."""
        return [*self._iter_objects(values)]

    def _iter_objects(self, values: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
        """Render the chart with Helm's engine and yield a (template, object) pair for each object."""
        from helm_python import HelmError, _native

        options = {"name": RELEASE, "namespace": NAMESPACE, "is_upgrade": False, "is_install": True}
        try:
            rendered = _native.call_string("helm_render", self._chart._raw(), json.dumps(values), json.dumps(options))
        except HelmError as error:
            raise RenderError(" ".join(str(error).split())) from error
        for path, text in sorted(json.loads(rendered).items()):
            template = path.partition("/")[2]
            if not template.endswith("NOTES.txt") and "/_" not in template:
                yield from ((template, data) for data in _parse_manifests(template, text))


@cache
def _parse_manifests(template: str, text: str) -> list[Mapping[str, Any]]:
    """Parse a template's output. The result is cached, because most values leave most templates unchanged."""
    try:
        return manifest_reader.parse_manifests(template, text)
    except Rejected as rejected:
        raise RenderError(f"{template} is rendered incorrectly: {rejected.diagnostics[0].message}") from rejected
