"""The `images` command."""

from collections.abc import Iterable, Sequence
from typing import Any

import click

from chartgen import diff, optional_deps
from chartgen.chart.images import Image, collect_images
from chartgen.cli.build_file import ChartInput, chart_input_options
from chartgen.cli.command import command
from chartgen.cli.options import KUBE_VERSION, STRICT, output_options
from chartgen.cli.output import Output
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Rejected, Span, format_path
from chartgen.target import Target
from chartgen.values.files import get_display_name, is_empty_pipe


@command()
@chart_input_options
@KUBE_VERSION
@STRICT
@output_options(("text", "json", "cyclonedx"), to_file=True)
@click.argument("chart", required=False, type=click.Path(allow_dash=True))
def images(chart_input: ChartInput, output: Output, kube_version: str | None, strict: bool, chart: str | None) -> int:
    """List the container images that a chart runs.

    Also shows where each image is referenced: in pod specs, and in the flags, environment variables, annotations and
    configuration of controllers that create pods. Takes values (-f, --set) or CHART: a chart directory, an archive, a
    manifest file, or - for manifests on standard input. --format cyclonedx prints an SBOM for vulnerability scanners.

    \b
      chartgen images -f values.yaml
      chartgen images -q charts/consul-0.1.0.tgz
      chartgen images -f values.yaml --format cyclonedx --output-file consul.cdx.json
      helm get manifest consul -n consul | chartgen images -
      chartgen images --chart consul-production

    After a failed upgrade, pass the deployed revision to `helm get` with --revision.
    """
    target = Target("RELEASE", "NAMESPACE")
    if chart_input.chart_name is not None and chart is not None:
        raise click.UsageError("--chart and the CHART argument cannot be used together.")
    loaded, options = chart_input.read(output, require_values=chart is None, strict=strict, kube_version=kube_version)
    if chart is None:
        state = diff.compile_values_state(options.name, loaded, options, target)
    else:
        if is_empty_pipe(chart):
            # a scanner must not get the default images in place of those that run
            hint = "check the command that feeds the pipe; to use the defaults, pass `{}`"
            raise Rejected([Finding("nothing-checked", f"{get_display_name(chart)} is empty", hint=hint)])
        state = diff.load_state(chart, chart_input.inputs, options, target)
    _print_images(state, collect_images(state.objects), output)
    return 0


def _print_images(state: ReleaseState, used_images: Sequence[Image], output: Output) -> None:
    """Print the images and the findings in the selected output format."""
    # for values, validation has already reported floating tags
    findings = state.findings
    if state.kind != "values":
        findings = (*findings, *_check_floating_tags(state.name, used_images))
    if output.format == "json":
        output.write_json(findings, images=[_serialize_image(image) for image in used_images])
        return
    output.warn(findings)
    if output.format == "cyclonedx":
        output.write(_format_sbom(state, used_images))
    elif output.quiet:
        output.write("".join(f"{image.name}\n" for image in used_images))
    else:
        output.write("".join(map(_format_image, used_images)))


def _format_sbom(state: ReleaseState, used_images: Sequence[Image]) -> str:
    """Return the images as a CycloneDX SBOM. Raise UsageError if the `sbom` extra is not installed."""
    try:
        from chartgen.chart import sbom
    except ModuleNotFoundError as error:
        if error.name not in ("cyclonedx", "packageurl"):
            raise
        raise click.UsageError(
            f"--format cyclonedx requires the sbom extra; {optional_deps.suggest_installing_extra('sbom')}"
        ) from None
    return sbom.format_cyclonedx(used_images, state.chart or state.name, state.version)


def _format_image(image: Image) -> str:
    """Format an image, followed by the objects that reference it."""
    by_object: dict[str, list[str]] = {}
    for use in image.uses:
        by_object.setdefault(use.object, []).append(use.by)
    width = max(map(len, by_object))
    rows = [f"  {name:<{width}}  {', '.join(dict.fromkeys(references))}" for name, references in by_object.items()]
    return "\n".join([image.name, *rows]) + "\n"


def _serialize_image(image: Image) -> dict[str, Any]:
    """Convert an image and its uses to data for `images --format json`."""
    reference = image.reference
    registry, repository, tag, digest = (
        (*reference.qualified_name, reference.tag, reference.digest) if reference is not None else ("",) * 4
    )
    return {
        "image": image.name,
        "registry": registry,
        "repository": repository,
        "tag": tag,
        "digest": digest,
        "floating": image.is_floating,
        "objects": image.objects,
        "uses": [{"object": use.object, "by": use.by, "path": format_path(use.path)} for use in image.uses],
    }


def _check_floating_tags(name: str, used_images: Iterable[Image]) -> Sequence[Finding]:
    """Return a warning for each image with a floating tag, such as `latest`, which can move to another image."""
    return [
        Finding(
            "image-without-version",
            f"{image.name} has a floating tag, so the image can change without a chart upgrade",
            "unwise",
            spans=(Span(name, 0, 0),),
            found=f"{image.uses[0].object}, {image.uses[0].by}",
            hint="pin a full version or a digest",
        )
        for image in used_images
        if image.is_floating
    ]
