"""Recompile a chart from the values, build flags and patches that it contains."""

from collections.abc import Mapping
from typing import Any

from chartgen.chart import Chart, metadata
from chartgen.chart.models import PATCHES
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.kubernetes.accessors import get_map
from chartgen.schema import consul_versions
from chartgen.transforms import Baseline, Transforms
from chartgen.transforms.images import ImageRewrite
from chartgen.transforms.patch_files import PatchFile, parse_patch_file
from chartgen.values import source
from chartgen.values.inputs import LoadedValues

IMAGE_FLAGS = ("--mirror", "--digests")


def recompile_chart(
    path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], baseline: Baseline | None = None
) -> Chart:
    """Recompile a chart from its files. `meta` is its Chart.yaml, and `path` is its name in findings.

    With a `baseline`, equivalent objects keep the baseline's formatting. Raise `Rejected` on errors.
    """
    values = source.read_text(files.get("values.yaml") or b"{}", f"{path}/values.yaml").data
    options = read_build_options(path, files, meta, baseline)
    with consul_versions.use_consul_version(metadata.get_consul_version(meta)):
        return pipeline.compile_sources(
            LoadedValues((source.read_mapping(metadata.extract_overrides(values)),), ()), options
        )


def read_build_options(
    path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], baseline: Baseline | None = None
) -> Options:
    """Return the options that a chart was compiled with. The arguments are those of `recompile_chart`."""
    build_flags = read_build_flags(meta)
    image_flags = select_image_flags(build_flags)
    annotations = meta.get("annotations") or {}
    return Options(
        strict="--lenient" not in build_flags,
        kube_version=parse_flag_arguments(build_flags).get("--kube-version"),
        late=read_install_time_keys(meta),
        name=str(meta.get("name")),
        version=str(meta.get("version")),
        # findings were reported when the chart was built
        selection=Selection(ignore=("*",)),
        about={key: meta.get(key) for key in metadata.USER_FIELDS},
        transforms=Transforms(
            ImageRewrite(known=metadata.parse_renamed_images(annotations), known_flags=image_flags)
            if image_flags
            else None,
            _read_patches(path, files),
            baseline,
        ),
    )


def read_build_flags(meta: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the `chartgen build` flags recorded in a Chart.yaml, with their arguments."""
    return tuple(str(get_map(meta, "annotations").get(metadata.FLAGS) or "").split())


def read_install_time_keys(meta: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the keys of the chart's install-time values."""
    return tuple(parse_flag_arguments(read_build_flags(meta)).get("--late", "").split())


def select_image_flags(build_flags: tuple[str, ...]) -> tuple[str, ...]:
    """Return the flags that rewrite image names, with their arguments."""
    arguments = parse_flag_arguments(build_flags)
    return tuple(word for flag in IMAGE_FLAGS if flag in arguments for word in (flag, arguments[flag]))


def parse_flag_arguments(build_flags: tuple[str, ...]) -> dict[str, str]:
    """Map each flag to its space-separated arguments, or to "" if it has none."""
    arguments: dict[str, str] = {}
    flag = ""
    for word in build_flags:
        if word.startswith("--"):
            flag = word
            arguments.setdefault(flag, "")
        elif flag:
            arguments[flag] = f"{arguments[flag]} {word}".strip()
    return arguments


def _read_patches(path: str, files: Mapping[str, bytes]) -> tuple[PatchFile, ...]:
    """Read the patch files stored in a chart, in order. Raise `Rejected` if one is invalid."""
    patch_files: list[PatchFile] = []
    while (name := f"{PATCHES}/{len(patch_files) + 1}.yaml") in files:
        text = files[name].decode("utf-8", errors="replace")
        patch_files.append(parse_patch_file(source.read_text(files[name], f"{path}/{name}"), text))
    return tuple(patch_files)
