"""Compare official charts with chartgen: `python -m tools.official [CHART]... [--values FILE]... [--all]`."""

import sys
from collections.abc import Sequence
from pathlib import Path

import click

from chartgen import Rejected
from chartgen.schema import consul_versions
from tools.official import charts, defaults, objects, report, trials


@click.command()
@click.option(
    "--values",
    "files",
    multiple=True,
    type=click.Path(exists=True, dir_okay=False),
    help="Also render both charts with this values file.",
)
@click.option("--all", "show_all", is_flag=True, help="List every difference instead of truncating long sections.")
@click.option(
    "--consul",
    type=click.Choice([*consul_versions.load_supported_versions()]),
    help="Compile for this Consul version instead of the official chart's version.",
)
@click.argument("names", metavar="[CHART]...", nargs=-1)
def main(names: Sequence[str], files: Sequence[str], *, show_all: bool, consul: str | None) -> None:
    """Report the differences between official charts and chartgen, and exit with 1 if there are any.

    CHART is an archive, a chart directory, or the version of a chart in $CHARTGEN_OFFICIAL_CHARTS. The default is every
    chart in that directory.
    """
    try:
        official_charts = [charts.OfficialChart(path) for path in _resolve_charts(names)]
        matches = [_compare_chart(official, consul, files, show_all) for official in official_charts]
    except (charts.ChartReadError, Rejected) as error:
        raise click.UsageError(str(error)) from error
    sys.exit(0 if all(matches) else 1)


def _resolve_charts(names: Sequence[str]) -> list[Path]:
    """Return the paths of the charts given by path or version, or of all downloaded charts if `names` is empty."""
    if names:
        return [Path(name) if Path(name).exists() else _find_chart_by_version(name) for name in names]
    if downloaded := charts.find_official_charts():
        return [*downloaded.values()]
    raise click.UsageError(charts.describe_missing_chart())


def _find_chart_by_version(name: str) -> Path:
    """Return the path of a downloaded chart version. Raise `click.UsageError` if it is not downloaded."""
    if not name.replace(".", "").isdecimal():
        raise click.UsageError(f"{name} is neither an existing path nor a chart version")
    if path := charts.find_official_charts().get(name):
        return path
    raise click.UsageError(charts.describe_missing_chart(name))


def _compare_chart(official: charts.OfficialChart, consul: str | None, files: Sequence[str], show_all: bool) -> bool:
    """Print the report for a chart. Return whether its defaults and objects match chartgen's."""
    consul = consul or trials.find_nearest_version(str(official.metadata.get("appVersion") or 0))
    with consul_versions.use_consul_version(consul):
        changed_defaults = defaults.compare_defaults(official.defaults, consul)
        # the official chart ignores the values that it lacks
        missing = [difference.path for difference in changed_defaults if difference.kind == "removed"]
        results = objects.run_trials(official.path, consul, [*trials.generate_trials(files, skipped=missing)])
        click.echo(report.format_comparison_report(official, consul, changed_defaults, results, show_all=show_all))
    if _is_older_patch(official, consul):
        changed_defaults = [difference for difference in changed_defaults if difference.kind != "removed"]
    return not changed_defaults and not any(result.differences for result in results)


def _is_older_patch(official: charts.OfficialChart, consul: str) -> bool:
    """Return whether an official chart is older than the chart version that chartgen implements for `consul`."""
    version = str(official.metadata["version"]).partition("-")[0]
    implemented = consul_versions.get_supported_version(consul).control_plane
    return consul_versions.parse_version_number(version) < consul_versions.parse_version_number(implemented)


if __name__ == "__main__":
    main()
