"""Print which target a command used, and the next command to run."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from chartgen.cli.output import Output
from chartgen.publishing.next_step import NextStep
from chartgen.target import Target, TargetField
from chartgen.target.text import describe_newer_consul, describe_placeholders, describe_target

_MAX_NAMES = 3


def print_target(target: Target, output: Output) -> None:
    """Print the target fields that no flag set, and a note if the user could move to a newer Consul version."""
    # a chart does not depend on its release name and namespace, so their defaults are not used
    parts: list[TargetField] = ["consul"]
    parts += filter(target.is_known, ("release", "namespace"))
    if description := describe_target(target, parts):
        output.info(f"target: {description}")
    if newer := describe_newer_consul(target):
        output.info(newer)


def print_chart_targets(targets: Mapping[str, Target], output: Output) -> None:
    """Print the inferred Consul version of each chart, grouping charts with the same version and reason."""
    if len(targets) == 1:
        print_target(next(iter(targets.values())), output)
        return
    names_by_text: dict[str, list[str]] = {}
    for name, target in targets.items():
        if description := describe_target(target, ["consul"], with_locations=False):
            text = ". ".join(filter(None, (description, describe_newer_consul(target))))
            names_by_text.setdefault(text, []).append(name)
    for text, names in names_by_text.items():
        suffix = f" and {len(names) - _MAX_NAMES} more" if len(names) > _MAX_NAMES else ""
        output.info(f"target for {', '.join(names[:_MAX_NAMES])}{suffix}: {text}")


def print_next_step(step: NextStep, archive: str | Path, output: Output) -> None:
    """Print the commands that follow a build: the preflight and, if it is known to be safe, the Helm command."""
    purpose = "preview the upgrade" if step.action == "preflight" else "check the cluster first"
    commands = (f"{step.format_preflight_command(archive)}   # {purpose}", step.format_helm_command(archive))
    print_commands([*filter(None, commands)], step.target, output)


def print_commands(commands: Sequence[str], target: Target, output: Output) -> None:
    """Print commands to run next, and explain their placeholders."""
    output.write("\n" + "".join(f"  {command}\n" for command in commands))
    if explanation := describe_placeholders(target, " ".join(commands)):
        output.info(explanation)
