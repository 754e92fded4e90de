"""The `render` command."""

import errno
from collections.abc import Sequence
from pathlib import Path

import click

from chartgen.cli.build_file import ChartInput, chart_input_options
from chartgen.cli.command import command
from chartgen.cli.options import CompileFlags, compile_options, output_options, target_options
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.schema import suggest
from chartgen.target import TargetCandidate
from chartgen.values.writing import write_file


@command()
@chart_input_options
@compile_options
@target_options
@click.option("--upgrade", is_flag=True, help="Render as `helm upgrade` would, instead of `helm install`.")
@click.option(
    "--every-hook", is_flag=True, help="Include delete and test hooks, which must not be applied with kubectl."
)
@click.option(
    "-s", "--show-only", multiple=True, metavar="TEMPLATE",
    help="Render only this template, such as templates/server-service.yaml. Can be repeated.",
)  # fmt: skip
@click.option(
    "--output-dir", metavar="DIRECTORY", type=click.Path(), help="Write files to this directory instead of printing."
)
@output_options(())
def render(
    chart_input: ChartInput,
    output: Output,
    compiling: CompileFlags,
    target_flags: TargetCandidate,
    upgrade: bool,
    every_hook: bool,
    show_only: Sequence[str],
    output_dir: str | None,
) -> int:
    """Print plain manifests for review or kubectl.

    Objects appear in Helm's install order. Hooks that do not run during an install are omitted. The release name
    defaults to `consul` and the namespace to `default`, unless a flag or chartgen.yaml specifies them.

    \b
      chartgen render -f values.yaml --release consul --namespace consul | kubectl apply -f -
      chartgen render -f values.yaml --show-only templates/server-service.yaml
      chartgen render -f values.yaml --output-dir manifests
      chartgen render -f values.yaml --upgrade | kubectl diff -f -
      chartgen render --chart consul-production
    """
    loaded, options = chart_input.read(output, require_values=True, **compiling._asdict())
    chart = pipeline.compile_sources(loaded, options.with_target_candidates(target_flags))
    release, namespace = chart.target.release, chart.target.namespace
    name_limit = chart.release_name
    if name_limit is not None and not name_limit.fits(release):
        raise click.BadParameter(
            f"the release name must have at most {name_limit.most} characters and no dots, because the chart has a "
            f"{name_limit.kind} named {release}-…{name_limit.ending}",
            param_hint="--release",
        )
    manifests = chart.manifests_by_file(release, namespace, upgrade=upgrade, every_hook=every_hook)
    output.warn(chart.diagnostics)
    if show_only:
        wanted = _resolve_template_names(show_only, {file for file, _ in manifests})
        manifests = [(file, text) for file, text in manifests if file in wanted]
    if output_dir is None:
        output.write("---\n" + "---\n".join(f"# {file}\n{text}" for file, text in manifests))
        return 0
    directory = Path(output_dir) / chart.name / "templates"
    written = _write_manifests(manifests, directory)
    output.write("".join(f"wrote {path}\n" for path in written))
    leftovers = sorted({path.as_posix() for path in directory.rglob("*.yaml")} - {*written})
    if leftovers and not show_only:
        output.info(f"leftover files that these values did not produce: {', '.join(leftovers)}")
    return 0


def _resolve_template_names(names: Sequence[str], existing: set[str]) -> set[str]:
    """Normalize --show-only arguments to template file names. Raise BadParameter for an unknown template."""
    files = {name.removeprefix("./").removeprefix("templates/") for name in names}
    for file in files - existing:
        suggestion = suggest.find_closest_name(file, sorted(existing))
        hint = f"; did you mean templates/{suggestion}?" if suggestion else ""
        raise click.BadParameter(f"the chart has no templates/{file}{hint}", param_hint="--show-only")
    return files


def _write_manifests(manifests: Sequence[tuple[str, str]], directory: Path) -> list[str]:
    """Write manifests to files as `helm template --output-dir` does, and return the paths.

    Raise FileExistsError, before writing anything, if that would overwrite a file that `render` did not write.
    """
    texts: dict[str, str] = {}
    for file, text in manifests:
        texts[file] = texts.get(file, "") + f"---\n# {file}\n{text}"
    for file in texts:
        if (directory / file).is_file() and not _is_rendered_manifest(directory / file, file):
            problem = "was not replaced because `chartgen render` did not write it. Choose another --output-dir"
            raise FileExistsError(errno.ENOTEMPTY, problem, str(directory / file))
    for file, text in texts.items():
        (directory / file).parent.mkdir(parents=True, exist_ok=True)
        write_file(directory / file, text.encode())
    return [(directory / file).as_posix() for file in texts]


def _is_rendered_manifest(path: Path, template: str) -> bool:
    """Return whether a file is empty, or has the header that `render` or `helm template` writes."""
    head = path.read_text("utf-8", errors="replace").splitlines()[:2]
    return not head or (head[0] == "---" and head[-1].startswith("# ") and head[-1].endswith(template))
