"""Compare official charts with chartgen: `python -m tools.official CHART... [--values FILE]... [--all]`."""

import sys
from collections.abc import Sequence

import click

from chartgen.schema import consul_versions
from tools.official import defaults, report, trials
from tools.official.objects import OfficialChart, run_trials


@click.command()
@click.option(
    "--values", "files", multiple=True, type=click.Path(exists=True, dir_okay=False), help="Also try this file."
)
@click.option("--all", "whole", is_flag=True, help="Show all rows.")
@click.option(
    "--consul", type=click.Choice([*consul_versions.load_supported_versions()]), help="Compare with this release."
)
@click.argument("charts", nargs=-1, required=True, type=click.Path(exists=True))
def main(charts: Sequence[str], files: Sequence[str], *, whole: bool, consul: str | None) -> None:
    """Print what is different between official charts, folders or archives, and chartgen."""
    for path in charts:
        official = OfficialChart(path)
        release = consul or trials.find_nearest_version(str(official.metadata.get("appVersion")))
        with consul_versions.use_consul_version(release):
            changed_settings = defaults.compare_defaults(official.values, release)
            trial_results = run_trials(path, release, [*trials.generate_trials(files)])
        click.echo(report.format_report(official, release, changed_settings, trial_results, whole=whole))


if __name__ == "__main__":
    sys.exit(main())
