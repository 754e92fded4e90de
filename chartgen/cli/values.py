"""The `values` command."""

import click

from chartgen import schema
from chartgen.cli.build_file import ChartInput, chart_input_options
from chartgen.cli.command import command, format_command_line
from chartgen.cli.missing_values import find_local_values_files
from chartgen.cli.options import STRICT, output_options
from chartgen.cli.output import Output, format_table
from chartgen.compiler import pipeline
from chartgen.findings import Finding, Rejected, format_path, has_errors
from chartgen.render import scalar
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.secrets.redact import redact_data
from chartgen.values import iter_origins, tree
from chartgen.values.inputs import ValuesArguments
from chartgen.values.writing import is_stream

# No YAML token starts with @. A failing exit code would not be enough, because Helm still runs at the end of a pipe.
_REDACTED_HEADER = "@ Secrets are redacted. This line is invalid YAML, so that Helm cannot install these values.\n"
_SHOW_SECRETS_HINT = "pass --show-secrets to print the secrets, or write the values to a file with --output-file"


@command()
@chart_input_options
@STRICT
@click.option("--provenance", is_flag=True, help="Show which file and line, flag or default sets each value.")
@click.option("--changed", is_flag=True, help="Show only values that differ from the defaults.")
@click.option("--show-secrets", is_flag=True, help="Print secrets instead of redacting them.")
@output_options(("text", "json"), to_file=True)
def values(
    chart_input: ChartInput, output: Output, strict: bool, provenance: bool, changed: bool, show_secrets: bool
) -> int:
    """Print the effective values: yours merged over the defaults.

    Secrets are redacted unless you pass --show-secrets or write the values to --output-file. So that a redacted secret
    is never installed, redacted YAML starts with a line that Helm rejects, and --format json fails.

    \b
      chartgen values -f values.yaml --set client.enabled=true
      chartgen values -f values.yaml --changed
      chartgen values -f base.yaml -f production.yaml --provenance
      chartgen values --chart consul-production --changed
      chartgen values --chart consul-production --output-file merged.yaml
    """
    if (
        chart_input.chart_name is None
        and chart_input.inputs == ValuesArguments()
        and (files := find_local_values_files())
    ):
        output.info(
            f"These are the defaults. To use your values, run:\n\n  {format_command_line(extra_arguments=('-f', files[0]))}\n"
        )
    loaded, options = chart_input.read(output, strict=strict)
    result = pipeline.run_pipeline(loaded, options)
    if has_errors(result.findings):
        raise Rejected(result.findings)
    with options.resolve_target(loaded.sources).use_consul():
        defaults = schema.load_defaults()
    is_table = provenance and output.format == "text"
    # standard output often ends up in a log, but a values file is useless without its secrets
    is_values_file = output.file is not None and not is_stream(output.file) and not is_table
    actual = result.merged.effective
    effective = actual if show_secrets or is_values_file else redact_data(actual)
    is_redacted = effective != actual
    shown = tree.diff_from_defaults(effective, defaults) if changed else effective
    if is_redacted and output.format == "json":
        message = "the values contain secrets, and redacting them would produce JSON that is unsafe to install"
        raise Rejected([*result.findings, Finding("redacted-value", message, hint=_SHOW_SECRETS_HINT)])
    rows = []
    if provenance:
        # a path is listed if it or one of its parent maps is shown
        paths = set(tree.collect_leaves(shown)) if changed else {()}
        rows = [
            {"path": format_path(path), "value": value, "setBy": origin}
            for path, value, origin in iter_origins(result.merged._replace(effective=effective), defaults)
            if any(path[:length] in paths for length in range(len(path) + 1))
        ]
    if output.format == "json":
        output.write_json(result.findings, values=shown, **({"origins": rows} if provenance else {}))
        return 0
    output.warn(result.findings)
    if is_redacted:
        output.info("warning: secrets are redacted; to print them, pass --show-secrets")
    if provenance:
        cells = [(row["path"], scalar.format_truncated_json(row["value"]), row["setBy"]) for row in rows]
        output.write(format_table(("key", "value", "set by"), cells) + "\n")
    else:
        output.write((_REDACTED_HEADER if is_redacted else "") + (format_block_yaml(shown) if shown else "{}\n"))
    return 0
