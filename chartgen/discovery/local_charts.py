"""Find HashiCorp's Consul chart in a local chart, either as the chart itself or as a dependency at any depth."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen.discovery import charts, subchart_values
from chartgen.discovery.charts import ChartIdentity
from chartgen.discovery.deployment import Deployment, Layer
from chartgen.discovery.layers import read_file_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.yaml_nodes import YamlCursor, read_node
from chartgen.findings import KeyPath, Span
from chartgen.values import tree


class ChartUse(NamedTuple):
    """One instance of HashiCorp's chart in a local chart, and the values that the instance receives."""

    identity: ChartIdentity
    layers: tuple[Layer, ...]
    # the metadata and values files of this chart and its parent charts
    files: frozenset[str] = frozenset()
    # the key of its values in the outermost chart; empty if that is the chart itself
    prefix: tuple[str, ...] = ()
    # the outermost chart's entry in `dependencies`
    span: Span | None = None

    def fill_deployment(self, deployment: Deployment) -> Deployment:
        """Return the deployment with this instance's values, version and files."""
        key = ".".join(self.prefix)
        return replace(
            deployment,
            name=deployment.name if key in ("", "consul") else f"{deployment.name} as {key}",
            layers=self.layers,
            chart_version=self.identity.version,
            chart_version_span=self.identity.version_span,
            files=deployment.files | self.files,
        )


class _Dependency(NamedTuple):
    """A subchart of a local chart."""

    # the subchart's key in the parent's values: its alias or name
    key: str
    # the `dependencies` entry, or the parent's `name` for an undeclared subchart
    entry: YamlCursor
    # None if the subchart is not in the repository
    directory: str | None


def can_contain_consul(repository: Repository, directory: str, parents: tuple[str, ...] = ()) -> bool:
    """Return whether a local chart is HashiCorp's Consul chart or may depend on it, directly or indirectly."""
    identity = charts.identify_local_chart(repository, directory)
    if identity is None or identity.kind == "compiled" or directory in parents:
        return False
    return identity.kind == "official" or any(
        can_contain_consul(repository, dependency.directory, (*parents, directory))
        if dependency.directory
        else _identify_dependency(dependency.entry).kind != "other"
        for dependency in _iter_dependencies(repository, directory)
    )


def find_chart_uses(
    repository: Repository,
    directory: str,
    layers: Sequence[Layer],
    parents: tuple[str, ...] = (),
    *,
    replaces_defaults: bool = False,
) -> Iterator[ChartUse]:
    """Yield each enabled instance of HashiCorp's chart when the chart in `directory` is installed with `layers`.

    With `replaces_defaults`, the chart's own values.yaml applies only if it is one of the layers.
    """
    identity = charts.identify_local_chart(repository, directory)
    if identity is None or not can_contain_consul(repository, directory, parents):
        return
    metadata, defaults = (repository.normalize(f"{directory}/{name}") for name in ("Chart.yaml", "values.yaml"))
    # tools often list the chart's own values.yaml, which changes nothing
    is_listed = bool(layers) and layers[0].source.name == defaults
    if repository.is_file(defaults) and (is_listed or not replaces_defaults):
        overrides = layers[1:] if is_listed else layers
        base = read_file_layer(repository, defaults, Span(metadata, 0, 0))
        if identity.kind == "official":
            base = subchart_values.select_edited_values(base, identity.version)
        layers = [base, *overrides]
    uses = [ChartUse(identity, tuple(layers))] if identity.kind == "official" else []
    dependencies = list(_iter_dependencies(repository, directory))
    for dependency in dependencies:
        if _is_dependency_enabled(dependency.entry, layers):
            uses += _find_dependency_uses(repository, dependency, layers, (*parents, directory), len(dependencies) > 1)
    for use in uses:
        own_paths = _collect_paths_read_by_templates(repository, directory, use.prefix)
        own_layers = subchart_values.remove_custom_keys(use.layers, own_paths, use.identity.version)
        yield use._replace(layers=own_layers, files=use.files | {metadata, defaults})


def _find_dependency_uses(
    repository: Repository,
    dependency: _Dependency,
    layers: Sequence[Layer],
    parents: tuple[str, ...],
    has_siblings: bool,
) -> Iterator[ChartUse]:
    """Yield each instance of HashiCorp's chart in one dependency, with the values that the parent passes."""
    key, entry, directory = dependency
    identity = _identify_dependency(entry)
    if not directory and identity.kind == "other":
        return
    version = None if identity.kind == "other" else identity.version
    layers = subchart_values.extract_subchart_layers(layers, key, version, has_siblings=has_siblings)
    uses = find_chart_uses(repository, directory, layers, parents) if directory else [ChartUse(identity, tuple(layers))]
    for use in uses:
        prefix = (key, *use.prefix)
        conditions = [path[len(prefix) :] for path in _list_conditions(entry) if path[: len(prefix)] == prefix]
        own_layers = subchart_values.remove_custom_keys(use.layers, [("enabled",), *conditions], use.identity.version)
        if charts.is_consul_release(repository, use.identity, own_layers):
            yield use._replace(layers=own_layers, prefix=prefix, span=entry.span)


def _iter_dependencies(repository: Repository, directory: str) -> Iterator[_Dependency]:
    """Yield the declared dependencies, and the charts in `charts/`, which Helm installs without a declaration."""
    names = (repository.normalize(f"{directory}/{name}") for name in ("Chart.yaml", "requirements.yaml"))
    metadata, requirements = (read_node(repository, name) for name in names)
    entries = metadata.get("dependencies").items or requirements.get("dependencies").items
    prefix = repository.normalize(f"{directory}/charts") + "/"
    unpacked = {
        read_node(repository, name).get("name").text: name.removesuffix("/Chart.yaml")
        for name in (repository.find_files("/Chart.yaml") if repository.is_directory(prefix) else ())
        if name.startswith(prefix) and name.count("/") == prefix.count("/") + 1
    }
    for entry in entries:
        name, url = entry.get("name").text, entry.get("repository").text or ""
        path = repository.resolve(directory, url.removeprefix("file://")) if url.startswith("file://") else None
        local = path if path and repository.is_file(f"{path}/Chart.yaml") else unpacked.get(name)
        yield _Dependency(entry.get("alias").text or name or "", entry, local)
    for name, path in unpacked.items():
        if name and all(entry.get("name").text != name for entry in entries):
            yield _Dependency(name, metadata.get("name"), path)


def _identify_dependency(entry: YamlCursor) -> ChartIdentity:
    identity = charts.identify_remote_chart(entry.get("name").text or "", entry.get("repository").text)
    version = entry.get("version")
    return identity._replace(version=charts.normalize_version(version.text), version_span=version.value_span)


def _list_conditions(entry: YamlCursor) -> list[KeyPath]:
    return [tuple(path.strip().split(".")) for path in (entry.get("condition").text or "").split(",")]


def _is_dependency_enabled(entry: YamlCursor, layers: Sequence[Layer]) -> bool:
    """Return whether a dependency's `condition` and `tags` enable it. An unknown value counts as true."""

    def look_up_value(path: KeyPath) -> Any:
        for layer in reversed(layers):
            if any(unknown.path == path[: len(unknown.path)] for unknown in layer.unknown):
                return True
            if tree.has_path(layer.source.data, path):
                return tree.get_value(layer.source.data, path)
        return None

    conditions = [value for value in map(look_up_value, _list_conditions(entry)) if isinstance(value, bool)]
    tags = [look_up_value(("tags", tag.text or "")) for tag in entry.get("tags").items]
    return conditions[0] if conditions else True in tags or False not in tags


def _collect_paths_read_by_templates(repository: Repository, directory: str, prefix: tuple[str, ...]) -> set[KeyPath]:
    """Return the key paths under `prefix` or `global` that the templates in a chart directory read."""
    pattern = rf"\.Values(?:{re.escape('.'.join(('', *prefix)))}|(?=\.global\.))\.([\w.]+)"
    texts = (repository.read_text(name) or "" for name in repository.list_directory(f"{directory}/templates"))
    return {tuple(path.split(".")) for text in texts for path in re.findall(pattern, text)}
