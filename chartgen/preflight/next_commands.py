"""The commands that a successful preflight ends with."""

import shlex
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from chartgen.findings import has_errors
from chartgen.preflight.cluster.kubectl import Kubectl
from chartgen.preflight.run import PreflightResult
from chartgen.publishing.version import AUTO, choose_version
from chartgen.target import TargetOrigin


class BuildCommand(NamedTuple):
    """How `chartgen build` turns the checked values into a chart."""

    arguments: tuple[str, ...]
    directory: str = "charts"
    version: str = AUTO
    # if true, only the registry knows the next version
    has_registry: bool = False


def list_next_commands(
    result: PreflightResult, kubectl: Kubectl, source: BuildCommand | Sequence[str]
) -> tuple[str, ...]:
    """Return the Helm command, preceded by a build if the chart does not exist yet; nothing if Helm must wait.

    `source` is the command that builds the chart or, for a built chart, the flags that pass its install-time values.
    """
    helm, candidate, target = result.helm_command, result.candidate, result.target
    if helm is None or candidate is None or target is None or has_errors(result.findings) or result.needs_manual_steps:
        return ()
    if not isinstance(source, BuildCommand):
        return (helm.format_command(candidate.path, kubectl, source),)
    # `build` infers every other origin of the Consul version itself
    needs_flag = target.get_origin("consul") in (TargetOrigin.FLAG, TargetOrigin.MANIFESTS)
    build = shlex.join(("chartgen", "build", *source.arguments, *(("--consul", target.consul) if needs_flag else ())))
    if source.has_registry:
        return build, helm.format_command("ARCHIVE", kubectl)
    chart, _ = candidate.compile_chart(replace(target, install_values=None))
    with chart.target.use_consul():
        decision = choose_version(chart, source.directory, source.version)
    archive = Path(source.directory, f"{decision.chart.name}-{decision.chart.version}.tgz")
    is_built = decision.unchanged and archive.is_file()
    return (*(() if is_built else (build,)), helm.format_command(archive.as_posix(), kubectl))
