"""Compare official charts with chartgen: `python -m tools.official CHART... [--values FILE]... [--all]`."""

import sys
from collections.abc import Sequence

import click

from chartgen.schema import consul_versions
from tools.official import defaults, report, trials
from tools.official.objects import Official, results


@click.command()
@click.option(
    "--values", "files", multiple=True, type=click.Path(exists=True, dir_okay=False), help="Also try this file."
)
@click.option("--all", "whole", is_flag=True, help="Show all rows.")
@click.option("--consul", type=click.Choice([*consul_versions.all_releases()]), help="Compare with this release.")
@click.argument("charts", nargs=-1, required=True, type=click.Path(exists=True))
def main(charts: Sequence[str], files: Sequence[str], *, whole: bool, consul: str | None) -> None:
    """Print what is different between official charts, folders or archives, and chartgen."""
    for path in charts:
        official = Official(path)
        release = consul or trials.nearest(str(official.about.get("appVersion")))
        with consul_versions.use(release):
            changed_settings = defaults.different(official.values, release)
            trial_results = results(path, release, [*trials.all_trials(files)])
        click.echo(report.page(official, release, changed_settings, trial_results, whole=whole))


if __name__ == "__main__":
    sys.exit(main())
