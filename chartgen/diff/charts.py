"""Reads the state of a chart. Charts of chartgen are rendered here, all others by Helm's engine."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from chartgen import schema
from chartgen.adjust import Baseline, images
from chartgen.chart import existing, frozen, install_time, metadata
from chartgen.diff import causes, recompile
from chartgen.diff.state import State
from chartgen.findings import Path as KeyPath
from chartgen.findings import Rejected, extras
from chartgen.kubernetes import images as named_in
from chartgen.kubernetes import manifests
from chartgen.kubernetes.parts import mapped
from chartgen.schema import releases
from chartgen.secrets.redact import redact_text
from chartgen.target import Candidate, Target, resolve_target
from chartgen.values import effective, layer, source, tree
from chartgen.values.findings import reject
from chartgen.values.inputs import Inputs
from chartgen.values.source import Source
from chartgen.version import check_format

_CHART, _VALUES, _SCHEMA = "Chart.yaml", "values.yaml", "values.schema.json"
_NONE = Inputs()
# the annotation of charts that chartgen compiled
_OWN = "chartgen/name"
# templates of chartgen's charts that only check the installation, and produce no object
_GUARDS = ("frozen.yaml", "release-name.yaml")


def state(
    path: str, target: Target, given: Inputs = _NONE, all_given: Inputs = _NONE, *, with_causes: bool = False
) -> State:
    """The state of the chart in a folder or archive.

    A chart of chartgen already has its values, so only the values in `given` are added. All other charts are rendered with
    `all_given`, which includes the values for both states. `with_causes` adds what the comparison needs to name causes.

    Raises Rejected if it is not a chart, or if Helm refuses to render it.
    """
    files = existing.files(Path(path))
    meta: Mapping[str, Any] = source.read_text(files[_CHART], f"{path}/{_CHART}").data
    found = State(path, "chart", (), chart=str(meta.get("name", "")), version=str(meta.get("version", "")))
    found = replace(found, target=target.with_consul_of(resolve_target([metadata.inspect_chart(meta)])))
    annotations = mapped(meta.get("annotations"))
    own = _OWN in annotations
    with releases.use(metadata.release_in(meta)):
        values = source.read_text(files.get(_VALUES) or b"{}", f"{path}/{_VALUES}")
        if own:
            check_format(annotations.get(metadata.CHART_FORMAT), path)
        read = (given if own else all_given).read()
        if read.findings:
            raise Rejected(read.findings)
        if not own:
            return replace(found, objects=tuple(_by_helm(path, layer(read.sources), target)))
        sources = (*select_install_values(target, recompile.install_values(meta)), *read.sources)
        effective_values = effective(layer(sources), values.data) if sources else values.data
        objects = None
        if not sources or _are_accepted(effective_values, values.data, files, meta):
            objects = _render_compiled_chart(path, files, meta, effective_values, target)
        if objects is None:
            objects = _by_helm(path, layer(sources), target)
        found = replace(found, objects=tuple(objects), values=effective_values, sources=(values, *sources))
        rejected_keys = check_release_values(
            target, values.data, recompile.install_values(meta), metadata.renamed_in(annotations)
        )
        found = replace(found, rejected_keys=rejected_keys)
        return _with_causes(found, path, files, meta, target) if with_causes else found


def inspect(path: str) -> Candidate:
    """Return what the chart in a directory or archive knows about its target. Raise `Rejected` if it is not a chart."""
    chart_yaml = existing.files(Path(path))[_CHART]
    return metadata.inspect_chart(source.read_text(chart_yaml, f"{path}/{_CHART}").data)


def is_named(path: str) -> bool:
    """Whether a path is a folder or has the name of a chart archive."""
    return path != "" and (Path(path).is_dir() or path.endswith((".tgz", ".tar.gz")))


def as_it_runs(path: str, release: str | None, namespace: str | None) -> Baseline:
    """The objects of the chart in a folder or archive as they run in a release.

    Raises Rejected as `state` does, and if the release has no name or namespace.
    """
    if release is None or namespace is None:
        existing.files(Path(path))
        reject(
            "baseline-without-release",
            f"{path} is a chart, and does not contain the name of its release",
            path,
            hint="add --release and --namespace, or use the output of `helm get manifest` instead",
        )
    return Baseline(release, namespace, state(path, Target(release, namespace)).objects)


def select_install_values(target: Target, keys: Iterable[str]) -> tuple[Source, ...]:
    """Return the release's values for these install-time keys."""
    selected: dict[str, Any] = {}
    for key_path in (tuple(key.split(".")) for key in keys):
        if tree.has(target.install_values, key_path):
            selected = tree.replaced(selected, key_path, tree.at(target.install_values, key_path))
    return (Source("the release's values", selected),) if selected else ()


def check_release_values(
    target: Target, built: Mapping[str, Any], install_keys: Iterable[str], renamed_images: Mapping[str, str]
) -> tuple[KeyPath, ...]:
    """Return the keys of the release's values that a chart with the `built` values rejects."""
    if not target.install_values:
        return ()
    install_paths = [tuple(key.split(".")) for key in install_keys]
    return frozen.find_rejected_keys(effective(target.install_values, built), built, install_paths, renamed_images)


def _list_install_paths(meta: Mapping[str, Any]) -> list[tuple[str, ...]]:
    return [tuple(name.split(".")) for name in recompile.install_values(meta)]


def _are_accepted(
    values: Mapping[str, Any], built: Mapping[str, Any], files: Mapping[str, bytes], meta: Mapping[str, Any]
) -> bool:
    """Return whether Helm certainly accepts the values for a compiled chart. If not, Helm decides and says why."""
    chart_schema = source.read_text(files.get(_SCHEMA) or b"{}", _SCHEMA).data
    return frozen.are_accepted(values, built, _list_install_paths(meta), chart_schema)


def _render_compiled_chart(
    path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], values: Mapping[str, Any], target: Target
) -> list[Mapping[str, Any]] | None:
    """Render the templates of a compiled chart; return None if one of them needs Helm.

    Compiling its values again would not do: another version of chartgen may have built it.
    """
    helpers = [data.decode(errors="replace") for file, data in files.items() if file.endswith(".tpl")]
    name, version = str(meta.get("name")), str(meta.get("version"))
    render = install_time.make_renderer(
        values, helpers, target.release, target.namespace, upgrade=True, chart=name, version=version
    )
    objects: list[Mapping[str, Any]] = []
    for file, data in files.items():
        if not file.startswith("templates/") or not file.endswith(".yaml") or file.endswith(_GUARDS):
            continue
        text = data.decode("utf-8", errors="replace")
        made = render(text) if "{{" in text else text
        if made is None:
            return None
        objects += manifests.objects(f"{path}/{file}", made)
    return objects


def _with_causes(state: State, path: str, files: Mapping[str, bytes], meta: Mapping[str, Any], target: Target) -> State:
    """Adds the flags that the chart was built with, and what these flags and its patches changed.

    Returns the state unchanged if the chart cannot be compiled again.
    """
    try:
        chart = recompile.compiled(path, files, meta)
        marks = causes.marks(chart, target)
    except Rejected:
        return state
    old_names = {new: old for old, new in metadata.renamed_in(meta["annotations"]).items()}
    renamed: dict[str, list[tuple[Any, str]]] = {}
    for use in named_in.uses(chart.values):
        if use.image in old_names:
            by = images.flags_between(old_names[use.image], use.image, recompile.flags_of_images(chart.flags))
            renamed.setdefault(by, []).append((use.path, use.image))
    values, *install_sources = state.sources
    # values.yaml also contains the defaults
    own = metadata.own(chart.values)
    spans = {place: span for place, span in values.spans.items() if tree.at(own, place) is not None}
    return replace(
        state,
        values=schema.settled(effective(layer(install_sources), chart.values)),
        sources=(values._replace(data=own, spans=spans), *install_sources),
        flags=recompile.flags(meta),
        renamed=tuple(Source(by, {}, edits=tuple(edits)) for by, edits in renamed.items()),
        marks=marks,
    )


def _by_helm(path: str, values: Mapping[str, Any], target: Target) -> list[Mapping[str, Any]]:
    try:
        import helm_python
        from helm_python import _native
        from helm_python.chart import Chart
    except ImportError:
        reject(
            "needs-helm-engine",
            f"rendering {path}{' with these values' if values else ''} needs Helm's engine, which is not installed",
            path,
            hint=extras.install("helm").but(", or use the output of `helm template` instead"),
        )
    options = {"name": target.release, "namespace": target.namespace, "is_upgrade": True, "is_install": False}
    try:
        chart = Chart.load(path)
        out = json.loads(_native.call_string("helm_render", chart._raw(), json.dumps(values), json.dumps(options)))
        definitions = [(str(definition["filename"]), str(definition["data"])) for definition in chart.crds]
    except helm_python.HelmError as error:
        reject("helm-refuses", f"Helm cannot render {path}: {' '.join(redact_text(str(error)).split())}", path)
    objects: list[Mapping[str, Any]] = []
    for file, text in [*definitions, *sorted(out.items())]:
        if not file.endswith("NOTES.txt") and "/_" not in file:
            objects += manifests.objects(file, text)
    return objects
