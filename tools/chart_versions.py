"""Record the keys and defaults of official charts: `python -m tools.chart_versions DIRECTORY`.

DIRECTORY holds charts as `helm pull` leaves them, as archives or unpacked. Their versions are added to
`schema/chart_versions.json`, or replaced in it. Delete that file first to regenerate it from DIRECTORY alone. It has
three keys:

- `consul`: the Consul version of each chart version, lowest chart version first.
- `from_schema`: the versions that stand in for a Consul version whose official chart has not been recorded. `make
  generate` derives them from chartgen's schema.
- `defaults`: for each dotted key, rows of `[first version, last version, default]`. A map's default is `{}`.
"""

import json
import tarfile
from collections.abc import Iterable, Iterator, Mapping
from itertools import groupby
from pathlib import Path
from typing import Any, NamedTuple

import click
import yaml

from chartgen import schema
from chartgen.schema import bundled_paths, consul_versions
from chartgen.values import tree
from tools.official.trials import is_chartgen_only

TABLE = "schema/chart_versions.json"


class ChartFacts(NamedTuple):
    """What the table records about a chart version. `defaults` has dotted keys."""

    version: str
    consul: str
    defaults: dict[str, Any]


@click.command()
@click.argument("directory", type=click.Path(exists=True, file_okay=False, path_type=Path))
def main(directory: Path) -> None:
    """Add the official charts in DIRECTORY to schema/chart_versions.json."""
    charts = [*read_charts(directory)]
    if not charts:
        raise click.UsageError(f"{directory} contains no released version of the consul chart.")
    table = bundled_paths.ROOT / TABLE
    recorded = parse_table(table.read_text(encoding="utf-8")) if table.exists() else []
    table.write_text(format_table([*recorded, *charts]), encoding="utf-8")
    click.echo(f"recorded {len(charts)} chart versions in {TABLE}")


def generate_files() -> dict[str, str]:
    """Return the table with the versions that come from chartgen's schema updated."""
    return {TABLE: format_table(parse_table((bundled_paths.ROOT / TABLE).read_text(encoding="utf-8")))}


def read_charts(directory: Path) -> Iterator[ChartFacts]:
    """Read the archives and chart directories in a directory, skipping other charts and prereleases."""
    for entry in sorted(directory.iterdir()):
        if entry.suffix != ".tgz" and not (entry / "Chart.yaml").is_file():
            continue
        metadata = _read_yaml(entry, "Chart.yaml")
        if metadata.get("name") == "consul" and "-" not in metadata["version"]:
            defaults = _read_yaml(entry, "values.yaml")
            # the first charts have no appVersion
            consul = metadata.get("appVersion") or defaults["global"]["image"].rpartition(":")[2]
            yield ChartFacts(metadata["version"], consul, _flatten(defaults))


def _read_yaml(chart: Path, name: str) -> Any:
    """Parse a file at the top of a chart directory or archive."""
    if chart.is_dir():
        return yaml.safe_load((chart / name).read_bytes())
    with tarfile.open(chart) as archive:
        for member in archive:
            if member.name.partition("/")[2] == name and (file := archive.extractfile(member)):
                return yaml.safe_load(file)
    raise click.ClickException(f"{chart} is not a chart: it has no {name}")


def _flatten(defaults: Mapping[str, Any]) -> dict[str, Any]:
    return {
        ".".join(map(str, path)): {} if isinstance(default, Mapping) else default
        for path, default in tree.walk(defaults, into_lists=False)
        if path
    }


def _derive_from_schema(recorded: Iterable[str]) -> Iterator[ChartFacts]:
    """Yield a stand-in for each supported Consul version that has no official chart among the recorded versions."""
    minors = {consul_versions.parse_version_number(version)[:2] for version in recorded}
    for release in consul_versions.load_supported_versions().values():
        if consul_versions.parse_version_number(release.control_plane)[:2] not in minors:
            with consul_versions.use_consul_version(release.name):
                defaults = _flatten(schema.load_defaults())
            official = {
                name: default for name, default in defaults.items() if not is_chartgen_only(tuple(name.split(".")))
            }
            yield ChartFacts(release.control_plane, release.version, official)


def parse_table(text: str) -> list[ChartFacts]:
    """Return the official charts in a table, without the stand-ins."""
    table = json.loads(text)
    versions = [*table["consul"]]
    charts = [ChartFacts(version, consul, {}) for version, consul in table["consul"].items()]
    for name, rows in table["defaults"].items():
        for first, last, default in rows:
            for chart in charts[versions.index(first) : versions.index(last) + 1]:
                chart.defaults[name] = default
    return [chart for chart in charts if chart.version not in table["from_schema"]]


def format_table(official: Iterable[ChartFacts]) -> str:
    """Return the table as JSON with one line per key. Of two charts with the same version, the later one counts."""
    by_version = {chart.version: chart for chart in official}
    stand_ins = [*_derive_from_schema(by_version)]
    charts = sorted(
        [*by_version.values(), *stand_ins], key=lambda chart: consul_versions.parse_version_number(chart.version)
    )
    names = sorted({name for chart in charts for name in chart.defaults})
    lines = ",\n".join(f"  {json.dumps(name)}: {json.dumps([*_find_rows(name, charts)])}" for name in names)
    return (
        f'{{\n "consul": {json.dumps({chart.version: chart.consul for chart in charts})},\n'
        f' "from_schema": {json.dumps([chart.version for chart in stand_ins])},\n'
        f' "defaults": {{\n{lines}\n }}\n}}\n'
    )


def _find_rows(name: str, charts: Iterable[ChartFacts]) -> Iterator[tuple[str, str, Any]]:
    """Yield one row for each run of consecutive versions in which a key has the same default."""
    # repr() distinguishes true from 1, and an absent key from null
    for _, group in groupby(charts, lambda chart: name in chart.defaults and repr(chart.defaults[name])):
        run = [*group]
        if name in run[0].defaults:
            yield run[0].version, run[-1].version, run[0].defaults[name]


if __name__ == "__main__":
    main()
