"""Recompile a chart from the values, build flags and patches that it contains."""

from collections.abc import Mapping
from typing import Any

from chartgen.chart import Chart, metadata
from chartgen.chart.models import PATCHES
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.kubernetes.accessors import part
from chartgen.schema import consul_versions
from chartgen.transforms import Alterations, Baseline
from chartgen.transforms import patch_files as patches
from chartgen.transforms.images import Renaming
from chartgen.transforms.patch_files import Patches
from chartgen.values import source
from chartgen.values.inputs import Read

IMAGE_FLAGS = ("--mirror", "--digests")


def compiled(path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], baseline: Baseline | None = None) -> Chart:
    """Recompile a chart from its files. `meta` is its Chart.yaml, and `path` is its name in findings.

    With a `baseline`, equivalent objects keep the baseline's formatting. Raise `Rejected` on errors.
    """
    values = source.read_text(files.get("values.yaml") or b"{}", f"{path}/values.yaml").data
    build_flags = flags(meta)
    image_flags = flags_of_images(build_flags)
    annotations = meta.get("annotations") or {}
    options = Options(
        strict="--lenient" not in build_flags,
        kube_version=pairs(build_flags).get("--kube-version"),
        late=install_values(meta),
        name=str(meta.get("name")),
        version=str(meta.get("version")),
        # findings were reported when the chart was built
        selection=Selection(ignore=("*",)),
        about={key: meta.get(key) for key in metadata.ABOUT},
        alterations=Alterations(
            Renaming(known=metadata.renamed_in(annotations), known_flags=image_flags) if image_flags else None,
            _read_patches(path, files),
            baseline,
        ),
    )
    with consul_versions.use(metadata.release_in(meta)):
        return pipeline.compile_sources(Read((source.from_mapping(metadata.own(values)),), ()), options)


def flags(meta: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the `chartgen build` flags recorded in a Chart.yaml, with their arguments."""
    return tuple(str(part(meta, "annotations").get(metadata.FLAGS) or "").split())


def install_values(meta: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the keys of the chart's install-time values."""
    return tuple(pairs(flags(meta)).get("--late", "").split())


def flags_of_images(build_flags: tuple[str, ...]) -> tuple[str, ...]:
    """Return the flags that rewrite image names, with their arguments."""
    arguments = pairs(build_flags)
    return tuple(word for flag in IMAGE_FLAGS if flag in arguments for word in (flag, arguments[flag]))


def pairs(build_flags: tuple[str, ...]) -> dict[str, str]:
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


def _read_patches(path: str, files: Mapping[str, bytes]) -> tuple[Patches, ...]:
    """Read the patch files stored in a chart, in order. Raise `Rejected` if one is invalid."""
    patch_files: list[Patches] = []
    while (name := f"{PATCHES}/{len(patch_files) + 1}.yaml") in files:
        text = files[name].decode("utf-8", errors="replace")
        patch_files.append(patches.of(source.read_text(files[name], f"{path}/{name}"), text))
    return tuple(patch_files)
