"""The `explain` and `rules` commands, which describe values and findings."""

from typing import Any

import click

from chartgen import explain as explanations
from chartgen.cli.build_file import ChartInput, chart_input_options
from chartgen.cli.command import command
from chartgen.cli.complete import complete_topics
from chartgen.cli.options import output_options
from chartgen.cli.output import Output, format_table
from chartgen.compiler import pipeline
from chartgen.compiler.selection import Selection
from chartgen.findings.kinds import get_severity
from chartgen.rules import index_finding_kinds, index_rules

_MAX_WIDTH = 120


@command()
@chart_input_options
@output_options(("text", "json"))
@click.argument(
    "query", metavar="[PATH|CODE|OBJECT]", default="", shell_complete=lambda _, __, typed: complete_topics(typed)
)
@click.argument("field", metavar="[FIELD]", default="")
def explain(chart_input: ChartInput, output: Output, query: str, field: str) -> int:
    """Explain a value, a section, a finding code, an annotation, a resource or an object.

    For a value, print its type, default and description, its effective value and source (with -f or --set), and the
    objects that it affects. For a section or list, print its keys. For an object, or one FIELD of it, print the values
    that produce it and where they are set. A partial path lists the matching keys, and no argument lists the sections.

    \b
      chartgen explain server.replicas
      chartgen explain replicas
      chartgen explain ingressGateways.gateways[].service
      chartgen explain -f values.yaml global.tls
      chartgen explain server-replicas-even
      chartgen explain consul.hashicorp.com/connect-inject
      chartgen explain ServiceDefaults.spec.protocol
      chartgen explain -f values.yaml StatefulSet/consul-server spec.replicas
      chartgen explain --chart consul-production server.replicas
    """
    loaded, options = chart_input.read(output)
    # invalid values can be explained too
    checked = pipeline.run_pipeline(loaded, options._replace(strict=False, selection=Selection()))
    with options.resolve_target(loaded.sources).use_consul():
        if output.format == "json":
            output.write_json((), explained=explanations.explain_as_data(query, checked, field))
        else:
            width = min(output.get_width(), _MAX_WIDTH)
            output.write(
                explanations.explain_as_text(query, checked, field, width=width, colour=output.is_color_enabled())
            )
    return 0


@command()
@output_options(("text", "json"), to_file=True)
def rules(output: Output) -> int:
    """List all finding codes.

    Each code has a severity (strict / lenient, if they differ) and a short description. For details, run
    `chartgen explain CODE`.

    \b
      chartgen rules
      chartgen rules --format json
    """
    entries: list[dict[str, Any]] = [
        {
            "code": code,
            "severity": get_severity(kind.weight),
            "lenient": get_severity(kind.weight, lenient=True),
            "rule": code in index_rules(),
            "meaning": kind.text,
        }
        for code, kind in index_finding_kinds().items()
    ]
    if output.format == "json":
        output.write_json((), rules=entries)
        return 0
    rows = [
        (rule["code"], " / ".join(dict.fromkeys((rule["severity"], rule["lenient"]))), rule["meaning"])
        for rule in entries
    ]
    output.write(format_table(("code", "severity", "description"), rows, output.get_width()) + "\n")
    return 0
