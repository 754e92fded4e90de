"""Load the state of a chart. Compiled charts are rendered directly if possible, and all others by Helm's engine."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from chartgen import optional_deps, schema
from chartgen.chart import frozen, install_time, metadata, reader
from chartgen.diff import causes, recompile
from chartgen.diff.state import ReleaseState
from chartgen.findings import KeyPath, Rejected
from chartgen.kubernetes import manifest_reader
from chartgen.kubernetes.accessors import as_map
from chartgen.kubernetes.images import find_images
from chartgen.render import components
from chartgen.schema import consul_versions
from chartgen.secrets.redact import redact_text
from chartgen.target import Target, TargetCandidate, resolve_target
from chartgen.transforms import Baseline, images
from chartgen.values import merge_sources, merging, source, tree
from chartgen.values.findings import reject
from chartgen.values.inputs import ValuesArguments
from chartgen.values.source import Source
from chartgen.version import require_supported_format

# the name of the source that has a release's install-time values
RELEASE_VALUES = "the release's values"
_CHART, _VALUES, _SCHEMA = "Chart.yaml", "values.yaml", "values.schema.json"
_NO_INPUTS = ValuesArguments()
# templates of compiled charts that only validate the installation and produce no object
_VALIDATION_TEMPLATES = ("frozen.yaml", "release-name.yaml")


def load_chart_state(
    path: str,
    target: Target,
    inputs: ValuesArguments = _NO_INPUTS,
    all_inputs: ValuesArguments = _NO_INPUTS,
    *,
    with_causes: bool = False,
) -> ReleaseState:
    """Load the state of the chart in a directory or archive.

    A compiled chart has its values baked in, so only the values in `inputs` are added. Other charts are rendered with
    `all_inputs`, which includes the values for both states. `with_causes` adds the data needed to attribute differences
    to their causes.

    Raise `Rejected` if the path is not a chart or Helm cannot render it.
    """
    files = reader.read_chart_files(Path(path))
    meta: Mapping[str, Any] = source.read_text(files[_CHART], f"{path}/{_CHART}").data
    chart_state = ReleaseState(path, "chart", (), chart=str(meta.get("name", "")), version=str(meta.get("version", "")))
    chart_state = replace(chart_state, target=target.with_consul_of(resolve_target([metadata.inspect_chart(meta)])))
    annotations = as_map(meta.get("annotations"))
    is_compiled = components.CHART_CONSTANTS["name_annotation"] in annotations
    with consul_versions.use_consul_version(metadata.get_consul_version(meta)):
        values = source.read_text(files.get(_VALUES) or b"{}", f"{path}/{_VALUES}")
        if is_compiled:
            require_supported_format(annotations.get(metadata.CHART_FORMAT), path)
        loaded = (inputs if is_compiled else all_inputs).load_inputs()
        if loaded.findings:
            raise Rejected(loaded.findings)
        if not is_compiled:
            return replace(chart_state, objects=tuple(_render_with_helm(path, merge_sources(loaded.sources), target)))
        install_keys = recompile.read_install_time_keys(meta)
        sources = (*select_install_values(target, install_keys), *loaded.sources)
        effective_values = merging.apply_defaults(merge_sources(sources), values.data) if sources else values.data
        objects = None
        if not sources or _is_certain_to_accept_values(effective_values, values.data, files, install_keys):
            objects = _render_compiled_chart(path, files, meta, effective_values, target)
        if objects is None:
            objects = _render_with_helm(path, merge_sources(sources), target)
        chart_state = replace(chart_state, objects=tuple(objects), values=effective_values, sources=(values, *sources))
        rejected_keys = find_rejected_release_keys(
            target, values.data, install_keys, metadata.parse_renamed_images(annotations)
        )
        chart_state = replace(chart_state, rejected_keys=rejected_keys)
        return _add_build_details(chart_state, path, files, meta, target) if with_causes else chart_state


def inspect_chart_path(path: str) -> TargetCandidate:
    """Return the target, such as the Consul version, recorded in a chart. Raise `Rejected` if `path` is not a chart."""
    chart_yaml = reader.read_chart_files(Path(path))[_CHART]
    return metadata.inspect_chart(source.read_text(chart_yaml, f"{path}/{_CHART}").data)


def is_chart_path(path: str) -> bool:
    """Return whether a path is a directory or has the extension of a chart archive."""
    return path != "" and (Path(path).is_dir() or path.endswith((".tgz", ".tar.gz")))


def render_baseline(path: str, release: str | None, namespace: str | None) -> Baseline:
    """Render the chart in a directory or archive as the baseline of a Helm release.

    Raise `Rejected` as `load_chart_state` does, or if the release name or namespace is missing.
    """
    if release is None or namespace is None:
        reader.read_chart_files(Path(path))
        reject(
            "baseline-without-release",
            f"{path} is a chart, which does not record a Helm release name or namespace",
            path,
            hint="pass --release and --namespace, or use the output of `helm get manifest` instead",
        )
    return Baseline(release, namespace, load_chart_state(path, Target(release, namespace)).objects)


def select_install_values(target: Target, keys: Iterable[str]) -> tuple[Source, ...]:
    """Return the release's values for the install-time `keys` as one source, or no source if none is set."""
    selected: dict[str, Any] = {}
    for key_path in (tuple(key.split(".")) for key in keys):
        if tree.has_path(target.install_values, key_path):
            selected = tree.replace_value(selected, key_path, tree.get_value(target.install_values, key_path))
    return (Source(RELEASE_VALUES, selected),) if selected else ()


def find_rejected_release_keys(
    target: Target, built: Mapping[str, Any], install_keys: Iterable[str], renamed_images: Mapping[str, str]
) -> tuple[KeyPath, ...]:
    """Return the keys of the release's values that conflict with the values baked into a chart (`built`)."""
    if not target.install_values:
        return ()
    install_paths = [tuple(key.split(".")) for key in install_keys]
    return frozen.find_rejected_keys(
        merging.apply_defaults(target.install_values, built), built, install_paths, renamed_images
    )


def _is_certain_to_accept_values(
    values: Mapping[str, Any], built: Mapping[str, Any], files: Mapping[str, bytes], install_keys: Iterable[str]
) -> bool:
    """Return whether a compiled chart is certain to accept the values. If not, Helm must validate the values."""
    chart_schema = source.read_text(files.get(_SCHEMA) or b"{}", _SCHEMA).data
    install_paths = [tuple(key.split(".")) for key in install_keys]
    return frozen.is_accepted_override(values, built, install_paths, chart_schema)


def _render_compiled_chart(
    path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], values: Mapping[str, Any], target: Target
) -> list[Mapping[str, Any]] | None:
    """Render the templates of a compiled chart without Helm; return None if a template requires Helm.

    Recompiling the values could give different objects, because another chartgen version may have built the chart.
    """
    helpers = [data.decode(errors="replace") for file, data in files.items() if file.endswith(".tpl")]
    name, version = str(meta.get("name")), str(meta.get("version"))
    render = install_time.make_template_renderer(
        values, helpers, target.release, target.namespace, upgrade=True, chart=name, version=version
    )
    objects: list[Mapping[str, Any]] = []
    for file, data in files.items():
        if not file.startswith("templates/") or not file.endswith(".yaml") or file.endswith(_VALIDATION_TEMPLATES):
            continue
        text = data.decode("utf-8", errors="replace")
        rendered = render(text) if "{{" in text else text
        if rendered is None:
            return None
        objects += manifest_reader.parse_manifests(f"{path}/{file}", rendered)
    return objects


def _add_build_details(
    state: ReleaseState, path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], target: Target
) -> ReleaseState:
    """Return the state with the chart's build flags and the fields that flags and patches changed.

    Return the state unchanged if the chart cannot be recompiled.
    """
    try:
        chart = recompile.recompile_chart(path, files, meta)
        marks = causes.collect_changed_fields(chart, target)
    except Rejected:
        return state
    old_names = {new: old for old, new in metadata.parse_renamed_images(meta["annotations"]).items()}
    renamed: dict[str, list[tuple[Any, str]]] = {}
    for use in find_images(chart.values):
        if use.image in old_names:
            set_by = images.format_rewrite_flags(
                old_names[use.image], use.image, recompile.select_image_flags(chart.flags)
            )
            renamed.setdefault(set_by, []).append((use.path, use.image))
    values, *install_sources = state.sources
    # values.yaml also contains the defaults
    user_values = metadata.extract_overrides(chart.values)
    spans = {
        key_path: span for key_path, span in values.spans.items() if tree.get_value(user_values, key_path) is not None
    }
    return replace(
        state,
        values=schema.normalize_values(merging.apply_defaults(merge_sources(install_sources), chart.values)),
        sources=(values._replace(data=user_values, spans=spans), *install_sources),
        flags=recompile.read_build_flags(meta),
        image_flag_sources=tuple(Source(set_by, {}, edits=tuple(edits)) for set_by, edits in renamed.items()),
        marks=marks,
    )


def _render_with_helm(path: str, values: Mapping[str, Any], target: Target) -> list[Mapping[str, Any]]:
    """Render a chart's objects with Helm's engine. Raise `Rejected` if the engine is missing or fails."""
    try:
        import helm_python
        from helm_python import _native
        from helm_python.chart import Chart
    except ImportError:
        reject(
            "needs-helm-engine",
            f"rendering {path}{' with these values' if values else ''} requires Helm's engine, which is not installed",
            path,
            hint=optional_deps.suggest_installing_extra("helm").with_suffix(
                ", or use the output of `helm template` instead"
            ),
        )
    options = {"name": target.release, "namespace": target.namespace, "is_upgrade": True, "is_install": False}
    try:
        chart = Chart.load(path)
        rendered = json.loads(_native.call_string("helm_render", chart._raw(), json.dumps(values), json.dumps(options)))
        crds = [(str(crd["filename"]), str(crd["data"])) for crd in chart.crds]
    except helm_python.HelmError as error:
        reject("helm-refuses", f"Helm cannot render {path}: {' '.join(redact_text(str(error)).split())}", path)
    objects: list[Mapping[str, Any]] = []
    for file, text in [*crds, *sorted(rendered.items())]:
        if not file.endswith("NOTES.txt") and "/_" not in file:
            objects += manifest_reader.parse_manifests(file, text)
    return objects
