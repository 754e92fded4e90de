"""The commands `explain` and `rules`, which describe values and findings."""

from typing import Any

import click

from chartgen import explain as explanations
from chartgen.cli.build_file import OneChart, one_chart_options
from chartgen.cli.command import command
from chartgen.cli.complete import topics
from chartgen.cli.options import output_options
from chartgen.cli.output import Output, table
from chartgen.compiler import pipeline
from chartgen.compiler.selection import Selection
from chartgen.findings.kinds import severity
from chartgen.rules import by_slug, kinds

_MAX_WIDTH = 120


@command()
@one_chart_options
@output_options(("text", "json"))
@click.argument("what", metavar="[PATH|CODE|OBJECT]", default="", shell_complete=lambda _, __, typed: topics(typed))
@click.argument("field", metavar="[FIELD]", default="")
def explain(chart_input: OneChart, output: Output, what: str, field: str) -> int:
    """Explain a setting, a section, a finding's code or an object.

    Without PATH, it lists the sections; for a part of a path, the settings that contain it.
    For a setting: its type, default and effect, its value and what sets it (with -f and --set), and the objects that it changes.
    For a section or a list: its keys. For an object of the chart, or a FIELD of it: the values that it comes from, and their
    lines.

    \b
      chartgen explain server.replicas
      chartgen explain replicas
      chartgen explain ingressGateways.gateways[].service
      chartgen explain -f values.yaml global.tls
      chartgen explain server-replicas-even
      chartgen explain -f values.yaml StatefulSet/consul-server spec.replicas
      chartgen explain --chart consul-production server.replicas
    """
    loaded, options = chart_input.read(output)
    # invalid values can be explained too
    checked = pipeline.check(loaded, options._replace(strict=False, selection=Selection()))
    with options.resolve_target(loaded.sources).use_consul():
        if output.format == "json":
            output.data((), explained=explanations.data(what, checked, field))
        else:
            width = min(output.columns(), _MAX_WIDTH)
            output.write(explanations.answer(what, checked, field, width=width, colour=output.wants_colour()))
    return 0


@command()
@output_options(("text", "json"), to_file=True)
def rules(output: Output) -> int:
    """List the codes of all findings.

    Each with its severity (in strict and in lenient mode, if they differ) and a short description. `chartgen explain CODE`
    prints more.

    \b
      chartgen rules
      chartgen rules --format json
    """
    entries: list[dict[str, Any]] = [
        {
            "code": code,
            "severity": severity(kind.weight),
            "lenient": severity(kind.weight, lenient=True),
            "rule": code in by_slug(),
            "meaning": kind.text,
        }
        for code, kind in kinds().items()
    ]
    if output.format == "json":
        output.data((), rules=entries)
        return 0
    rows = [
        (rule["code"], " / ".join(dict.fromkeys((rule["severity"], rule["lenient"]))), rule["meaning"])
        for rule in entries
    ]
    output.write(table(("code", "severity", "meaning"), rows, output.columns()) + "\n")
    return 0
