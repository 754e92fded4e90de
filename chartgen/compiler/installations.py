"""Describe the Consul installation that users' manifests are checked against."""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

from chartgen import schema, values
from chartgen.chart import metadata, reader
from chartgen.compiler import checks
from chartgen.compiler.options import Options
from chartgen.discovery.compiled_charts import is_compiled_by_chartgen
from chartgen.findings import Rejected
from chartgen.kubernetes.accessors import get_map
from chartgen.mesh.context import Installation
from chartgen.schema.consul_versions import load_supported_versions, parse_version_number
from chartgen.target import Target, TargetCandidate, TargetOrigin, resolve_target
from chartgen.values import source, tree
from chartgen.values.findings import reject
from chartgen.values.inputs import LoadedValues, ValuesArguments


def load_installation(loaded: LoadedValues, options: Options) -> Installation:
    """Return the installation that these values produce. Invalid and install-time values count as unknown."""
    target = options.resolve_target(loaded.sources)
    if options.chart_version is None:
        old_chart_version = None if target.is_known("consul") else _find_old_control_plane_version(loaded)
        is_supported = old_chart_version is None
        if not is_supported:
            target = replace(target, consul=next(iter(load_supported_versions())))
        with target.use_consul():
            merged = values.merge_values(loaded.sources, schema.load_defaults())
    else:
        # imported lazily: only a pinned chart version needs the table of versions
        from chartgen.compiler.official import merge_pinned_values
        from chartgen.schema.chart_pin import resolve_pin

        pin = resolve_pin(options.chart_version)
        merged, is_supported = merge_pinned_values(loaded, pin)[0], pin.is_compiled
        old_chart_version = None if is_supported or pin.resolution in ("newer", "unknown") else pin.version
        target = replace(target, consul=pin.nearest_supported.name)
        # a wildcard stands for whichever version was the newest at install time
        target = _forget_consul_version(target) if pin.text == "*" else target
    with target.use_consul():
        checked = checks.validate_schema(merged, loaded, options._replace(strict=True, selection=Options().selection))
    if not checked.is_readable:
        return Installation(target=target)
    unknown_paths = {*checked.invalid_paths, *(tuple(key.split(".")) for key in options.late)}
    return Installation(merged.effective, unknown_paths, target, is_supported, old_chart_version)


def _find_old_control_plane_version(loaded: LoadedValues) -> str | None:
    """Return the version in `global.imageK8S` if it is older than the chart of every supported Consul version."""
    image = tree.get_value(values.merge_sources(loaded.sources), ("global", "imageK8S"))
    match = re.search(r"consul-k8s[\w-]*:v?([0-9]+\.[0-9]+\.[0-9]+)", str(image))
    oldest = next(iter(load_supported_versions().values())).control_plane
    return match[1] if match and parse_version_number(match[1])[:2] < parse_version_number(oldest)[:2] else None


def load_chart_installation(path: str, overrides: ValuesArguments) -> Installation:
    """Return the installation of a compiled chart. Its install-time values are unknown unless `overrides` set them.

    Raise `Rejected` if the path is not a compiled chart, or the overrides are unreadable.
    """
    files = reader.read_chart_files(Path(path))
    if not is_compiled_by_chartgen(files["Chart.yaml"].decode(errors="replace")):
        hint = "pass the values file that this chart is installed with"
        reject("no-chart", f"{path} was not compiled by chartgen, so it does not contain your values", path, hint=hint)
    loaded = overrides.load_inputs()
    if loaded.findings:
        raise Rejected(loaded.findings)
    meta = source.read_text(files["Chart.yaml"], f"{path}/Chart.yaml").data
    baked = source.read_text(files.get("values.yaml") or b"{}", f"{path}/values.yaml")
    target, installed = resolve_target([metadata.inspect_chart(meta)]), values.merge_sources(loaded.sources)
    flags = str(get_map(meta, "annotations").get(metadata.FLAGS) or "").split()
    late_paths = [tuple(key.split(".")) for flag, key in pairwise(flags) if flag == "--late"]
    unknown_paths = [late_path for late_path in late_paths if not tree.has_path(installed, late_path)]
    return Installation.from_sources((baked, *loaded.sources), target)._replace(unknown_paths=unknown_paths)


def intersect_installations(installations: Sequence[Installation]) -> Installation:
    """Return what is known if manifests belong to any one of these installations: the values on which all agree."""
    first, *others = installations
    target = first.target
    is_supported = all(installation.is_supported for installation in installations)
    old_versions = [installation.old_chart_version for installation in installations if installation.old_chart_version]
    old_chart_version = min(old_versions, key=parse_version_number, default=None)
    if any(other.target.consul != target.consul or not other.target.is_known("consul") for other in others):
        target = resolve_target()
        if not is_supported:
            # an old chart is closer to the oldest of these versions than to the default
            oldest = min((installation.target.consul for installation in installations), key=parse_version_number)
            target = replace(target, consul=oldest)
    if any(installation.effective is None for installation in installations):
        return Installation(target=target, is_supported=is_supported, old_chart_version=old_chart_version)
    unknown_paths = {path for installation in installations for path in installation.unknown_paths}
    for other in others:
        differences = tree.diff_from_defaults(other.effective or {}, first.effective or {})
        unknown_paths.update(tree.collect_leaves(differences) if differences else ())
    return Installation(first.effective, unknown_paths, target, is_supported, old_chart_version)


def _forget_consul_version(target: Target) -> Target:
    return replace(target, sources={**target.sources, "consul": TargetCandidate(TargetOrigin.DEFAULT)})
