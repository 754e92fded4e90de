"""Record the keys and defaults of official charts: `python -m tools.chart_versions SOURCE...`.

A SOURCE is a Git clone of consul-k8s or consul-helm, whose release tags are read, or a directory with charts as `helm
pull` leaves them. Their versions are added to `schema/chart_versions.json`, or replaced in it. Delete that file first
to regenerate it from the sources alone. Its keys are:

- `consul`: the Consul version of each chart version, lowest chart version first.
- `from_schema`: the versions that chartgen compiles, if their official chart has not been recorded. `make generate`
  derives them from chartgen's schema.
- `defaults`: for each dotted key, rows of `[first version, last version, default]`. A map's default is `{}`.
- `undocumented`: the same rows, with `true`, for the keys that the templates read but values.yaml lacks.
- `strings`: the same rows, with `true`, for the keys that the templates accept only as strings.
"""

import io
import json
import re
import subprocess
import tarfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from pathlib import Path
from typing import Any, NamedTuple

import click
import yaml

from chartgen import schema
from chartgen.schema import bundled_paths, consul_versions
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.schema.consul_versions import parse_version_number
from chartgen.values import tree
from tools import chart_templates

TABLE = "schema/chart_versions.json"
_KEY_TABLES = ("defaults", "undocumented", "strings")
_CHART_FILES = ("Chart.yaml", "values.yaml", "templates")


class ChartFacts(NamedTuple):
    """The Consul version, defaults and keys of one official chart version. The maps have dotted keys."""

    version: str
    consul: str
    defaults: dict[str, Any]
    undocumented: dict[str, bool]
    strings: dict[str, bool]


@click.command()
@click.argument("sources", nargs=-1, required=True, type=click.Path(exists=True, file_okay=False, path_type=Path))
def main(sources: Sequence[Path]) -> None:
    """Add the official charts in each Git clone or directory to schema/chart_versions.json."""
    charts = [chart for source in sources for chart in read_charts(source)]
    if not charts:
        raise click.UsageError("The sources contain no released version of the consul chart.")
    table = bundled_paths.ROOT / TABLE
    recorded = parse_chart_versions(table.read_text(encoding="utf-8")) if table.exists() else []
    table.write_text(format_chart_versions([*recorded, *charts]), encoding="utf-8")
    click.echo(f"recorded {len(charts)} chart versions in {TABLE}")


def generate_files() -> dict[str, str]:
    """Return the content of `schema/chart_versions.json`, with the schema-derived versions refreshed."""
    return {
        TABLE: format_chart_versions(parse_chart_versions((bundled_paths.ROOT / TABLE).read_text(encoding="utf-8")))
    }


def read_charts(source: Path) -> Iterator[ChartFacts]:
    """Read the charts in a Git clone or a directory, skipping other charts and prereleases."""
    is_clone = (source / ".git").exists() or (source / "HEAD").is_file()
    for tag, files in _read_tagged_charts(source) if is_clone else _read_chart_directory(source):
        metadata = yaml.safe_load(files.get("Chart.yaml", "{}"))
        # at some tags, Chart.yaml has the previous version or a development version
        if metadata.get("name") == "consul" and "-" not in (version := tag or metadata["version"]):
            yield _inspect_chart(version, metadata, files)


def _read_tagged_charts(clone: Path) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the version and the chart's files for each release tag that has a chart."""
    git = ["git", "-C", str(clone)]
    tags = subprocess.run([*git, "tag"], capture_output=True, text=True, check=True).stdout
    for version in re.findall(r"^v(\d+\.\d+\.\d+)$", tags, re.MULTILINE):
        for directory in ("charts/consul", ""):
            command = [*git, "archive", "--prefix=consul/", f"v{version}:{directory}", *_CHART_FILES]
            archive = subprocess.run(command, capture_output=True, check=False)
            if archive.returncode == 0:
                yield version, _read_archive(archive.stdout)
                break


def _read_chart_directory(directory: Path) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield ("", files) for each chart archive and chart directory. Only Git tags supply a version."""
    for entry in sorted(directory.iterdir()):
        if entry.suffix == ".tgz":
            yield "", _read_archive(entry.read_bytes())
        elif (entry / "Chart.yaml").is_file():
            files = {path.relative_to(entry).as_posix(): path for path in entry.rglob("*") if path.is_file()}
            yield "", {name: path.read_text("utf-8") for name, path in files.items() if name.startswith(_CHART_FILES)}


def _read_archive(content: bytes) -> dict[str, str]:
    """Return the text of Chart.yaml, values.yaml and the templates in a tar archive, by path in the chart."""
    with tarfile.open(fileobj=io.BytesIO(content)) as archive:
        return {
            name: file.read().decode()
            for member in archive
            if (name := member.name.partition("/")[2]).startswith(_CHART_FILES)
            and (file := archive.extractfile(member))
        }


def _inspect_chart(version: str, metadata: Mapping[str, Any], files: Mapping[str, str]) -> ChartFacts:
    """Extract the Consul version, defaults, undocumented keys and string-only keys from a chart's files."""
    defaults = _flatten_defaults(yaml.load(files["values.yaml"], yaml.CSafeLoader))
    # the first charts have no appVersion
    consul = metadata.get("appVersion") or defaults["global.image"].rpartition(":")[2]
    templates = chart_templates.normalize_templates(
        text for name, text in files.items() if name.startswith("templates/") and ".Values" in text
    )
    undocumented = dict.fromkeys(chart_templates.find_read_keys(templates) - defaults.keys(), True)
    strings = dict.fromkeys(chart_templates.find_string_keys(templates), True)
    return ChartFacts(version, consul, defaults, undocumented, strings)


def _flatten_defaults(defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Map each dotted key in nested defaults to its value. The value of a map is `{}`."""
    return {
        ".".join(map(str, path)): {} if isinstance(default, Mapping) else default
        for path, default in tree.walk_tree(defaults, into_lists=False)
        if path
    }


def _derive_from_schema(recorded: Mapping[str, ChartFacts]) -> Iterator[ChartFacts]:
    """Yield facts derived from chartgen's schema for each supported chart version that is not recorded.

    Facts about templates are copied from the previous version. A patch version also keeps the previous patch's keys.
    """
    for supported in consul_versions.load_supported_versions().values():
        if supported.control_plane in recorded:
            continue
        with consul_versions.use_consul_version(supported.name):
            defaults = _flatten_defaults(schema.load_defaults())
        official = {name: value for name, value in defaults.items() if not is_chartgen_only(tuple(name.split(".")))}
        derived = ChartFacts(supported.control_plane, supported.version, official, {}, {})
        if earlier := [v for v in recorded if parse_version_number(v) < parse_version_number(derived.version)]:
            previous = recorded[max(earlier, key=parse_version_number)]
            derived = derived._replace(undocumented=previous.undocumented, strings=previous.strings)
            if parse_version_number(previous.version)[:2] == parse_version_number(derived.version)[:2]:
                derived = derived._replace(defaults=previous.defaults | official)
        yield derived


def parse_chart_versions(text: str) -> list[ChartFacts]:
    """Parse `schema/chart_versions.json` into its recorded charts, omitting the versions derived from the schema."""
    table = json.loads(text)
    versions = [*table["consul"]]
    charts = [ChartFacts(version, consul, {}, {}, {}) for version, consul in table["consul"].items()]
    for field in _KEY_TABLES:
        for name, rows in table[field].items():
            for first, last, value in rows:
                for chart in charts[versions.index(first) : versions.index(last) + 1]:
                    getattr(chart, field)[name] = value
    return [chart for chart in charts if chart.version not in table["from_schema"]]


def format_chart_versions(official: Iterable[ChartFacts]) -> str:
    """Format the charts as `schema/chart_versions.json`. If two charts have the same version, the later chart wins."""
    by_version = {chart.version: chart for chart in official}
    derived_charts = [*_derive_from_schema(by_version)]
    charts = sorted([*by_version.values(), *derived_charts], key=lambda chart: parse_version_number(chart.version))
    parts = [
        f' "consul": {json.dumps({chart.version: chart.consul for chart in charts})}',
        f' "from_schema": {json.dumps([chart.version for chart in derived_charts])}',
    ]
    for field in _KEY_TABLES:
        by_chart = {chart.version: getattr(chart, field) for chart in charts}
        names = sorted({name for values in by_chart.values() for name in values})
        lines = ",\n".join(
            f"  {json.dumps(name)}: {json.dumps([*_iter_version_ranges(name, by_chart)])}" for name in names
        )
        parts.append(f' "{field}": {{\n{lines}\n }}')
    return "{\n" + ",\n".join(parts) + "\n}\n"


def _iter_version_ranges(name: str, by_chart: Mapping[str, Mapping[str, Any]]) -> Iterator[tuple[str, str, Any]]:
    """Yield (first version, last version, value) for each run of chart versions in which a key has the same value."""
    # repr() distinguishes true from 1, and an absent key from null
    for _, group in groupby(by_chart, lambda version: name in by_chart[version] and repr(by_chart[version][name])):
        run = [*group]
        if name in by_chart[run[0]]:
            yield run[0], run[-1], by_chart[run[0]][name]


if __name__ == "__main__":
    main()
