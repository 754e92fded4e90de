"""Find the context for editing a values file: related values files, the target, and the Helm releases that use it."""

import os
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import cached_property
from pathlib import Path

from chartgen.compiler.options import Options
from chartgen.discovery import classify, parent_values
from chartgen.discovery.deployment import Deployment
from chartgen.discovery.walk import find_git_root, is_project_directory, walk_files
from chartgen.findings import KeyPath, Rejected
from chartgen.project import FILE, BuildFile, load_build_file
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.file_users import FileUser, FileUserFinder
from chartgen.project.targets import TargetFinder
from chartgen.rewrite import deployment_values, tidy
from chartgen.rewrite.safety import ReleaseContext
from chartgen.schema import consul_versions
from chartgen.target import TargetOrigin
from chartgen.values import merge_sources, source
from chartgen.values.inputs import LoadedValues, ValuesArguments
from chartgen.values.source import Source


def load_values_files(files: Sequence[str]) -> Sequence[Source]:
    """Load values files. Raise `Rejected` if one cannot be read."""
    loaded = ValuesArguments(tuple(files)).load_inputs()
    if loaded.findings:
        raise Rejected(loaded.findings)
    return loaded.sources


class EditContext:
    """The other values files, targets and Helm releases that are relevant to editing the files at `paths`.

    `others` are the release's other values files, if the user passed any. `since` is the deployed chart version, if the
    user passed it. `deployments` are the repository's deployments. With `search_repository`, a file whose layers are
    unknown may override any values file in its repository, and not only its neighbors. `find_script_version` returns the
    chart version that a `helm install` command pins for a file.
    """

    def __init__(
        self,
        paths: Sequence[str],
        others: Sequence[str],
        build_file: BuildFile,
        since: str | None = None,
        deployments: Sequence[Deployment] = (),
        *,
        search_repository: bool = False,
        find_script_version: Callable[[str], str | None] = lambda _: None,
    ) -> None:
        self._find_script_version = find_script_version
        self._since, self._deployments = since, deployments
        self._others, self._charts = others, FileUserFinder()
        # by the real path of the directory of their chartgen.yaml
        self._finders = {os.path.realpath("."): TargetFinder(build_file)}
        self._values_files: dict[str, ValuesFiles] = {}
        self._neighbors = _read_consul_values(_list_neighbors(paths))
        self._undeclared = [path for path in paths if search_repository and not self.has_known_layers(path)]

    def has_known_layers(self, file: str) -> bool:
        """Return whether the command line, a chart of `chartgen.yaml` or a deployment states a file's layers."""
        return bool(self._others or self.is_in_build_file(file) or self._find_deployment_layers(file))

    def find_chart_version(self, file: str) -> str | None:
        """Return the oldest chart version that a file is deployed with, or None if that is unknown."""
        if self._since is None and not self.has_known_layers(file):
            return self._find_script_version(file)
        return deployment_values.find_pinned_version(self.list_deployments(file), Options(chart_version=self._since))

    def list_deployments(self, file: str) -> list[Deployment]:
        """Return the deployments that take values from a file."""
        return [deployment for deployment, _ in self._find_deployment_layers(file)]

    def is_in_build_file(self, file: str) -> bool:
        """Return whether a chart of `chartgen.yaml` uses a file."""
        return bool(self._charts.find_users(file))

    def _load_chart_layers(self, chart: FileUser, file: str) -> tuple[LoadedValues, LoadedValues]:
        """Load a chart's values below and above `file`."""
        values_files = self._values_files.setdefault(chart.root, ValuesFiles(DiskFiles(chart.root)))
        build, index = chart.build, chart.layers.index(os.path.realpath(file))
        below, above = build._replace(files=build.files[:index], inline_values=()), build.files[index + 1 :]
        return below.load_values(values_files), build._replace(files=above).load_values(values_files)

    def _find_deployment_layers(self, file: str) -> list[tuple[Deployment, int]]:
        """Return each deployment that has a file as a layer, with the index of that layer."""
        return [
            (deployment, index)
            for deployment in self._deployments
            for index, layer in enumerate(deployment.layers)
            if _is_same_file(layer.source.name, file)
        ]

    def _list_lower_layer_paths(self, file: str) -> list[KeyPath]:
        """Return the key paths that layers below `file` override. The path `()` means that a layer is unknown."""
        layers = [
            layer for deployment, index in self._find_deployment_layers(file) for layer in deployment.layers[:index]
        ]
        in_charts = [self._load_chart_layers(chart, file)[0] for chart in self._charts.find_users(file)]
        sources = [*(layer.source for layer in layers), *(lower for loaded in in_charts for lower in loaded.sources)]
        return [
            *(path for lower in sources for path in tidy.find_changed_defaults(lower.data)),
            *(() for loaded in in_charts if loaded.findings),
            *(unknown.path for layer in layers for unknown in layer.unknown),
        ]

    def read_other_sources(self, file: str) -> Sequence[Source] | None:
        """Load the release's other values files, or return None if they are unknown."""
        if not self._others:
            return None
        return load_values_files([other for other in self._others if not _is_same_file(other, file)])

    def list_overrides(self, file: str) -> list[KeyPath]:
        """Return the key paths whose defaults are overridden by other values files that may precede `file`."""
        if (others := self.read_other_sources(file)) is not None:
            return [*tidy.find_changed_defaults(merge_sources(others))]
        own_paths = self._changed_defaults.get(os.path.realpath(file), ())
        in_neighbors = [path for path, count in self._override_counts.items() if count > (path in own_paths)]
        return [*in_neighbors, *self._list_lower_layer_paths(file)]

    def list_releases(self, file: str) -> list[ReleaseContext]:
        """Return the Helm releases that use a file.

        If the user passed other values files, they form one release. Otherwise each chart of `chartgen.yaml` that uses
        the file is a release. Failing that, return one release whose layers are unknown.
        """
        options, since = self._build_options(file), self.find_chart_version(file)
        if (others := self.read_other_sources(file)) is not None:
            return [ReleaseContext(others, since=since, options=options)]
        releases = [
            deployment_values.build_release_context(deployment, Options(chart_version=self._since))._replace(
                below=[Source("", deployment_values.merge_known_values(deployment.layers[:index]))],
                above=[Source("", deployment_values.merge_known_values(deployment.layers[index + 1 :]))],
            )
            for deployment, index in self._find_deployment_layers(file)
        ]
        for chart in self._charts.find_users(file):
            previous = self._get_finder(chart.root).add_previous_version(chart.build)
            candidates = (chart.build.configured_target, *previous.candidates)
            below, above = (loaded.sources for loaded in self._load_chart_layers(chart, file))
            releases.append(ReleaseContext(below, above, since=since, options=Options(candidates=candidates)))
        real_path = os.path.realpath(file)
        neighbors = [other for path, sources in self._neighbors.items() if path != real_path for other in sources]
        return releases or [ReleaseContext(neighbors=neighbors, since=since, options=options)]

    def use_consul(self, text: str, file: str) -> AbstractContextManager[None]:
        """Activate the Consul version that `chartgen.yaml` or the previous chart version specifies for a file."""
        target = self._build_options(file).resolve_target([source.read_text(text, file)])
        is_configured = target.get_origin("consul") in (TargetOrigin.BUILD_FILE, TargetOrigin.PREVIOUS_VERSION)
        return consul_versions.use_consul_version(target.consul) if is_configured else nullcontext()

    def _build_options(self, file: str) -> Options:
        """Return options with the target from the nearest `chartgen.yaml` that lists a file, or else the current one."""
        files = [*(other for other in self._others if not _is_same_file(other, file)), file]
        root = next((chart.root for chart in self._charts.find_users(file)), ".")
        return Options(candidates=tuple(self._get_finder(root).inspect_files(files)))

    def _get_finder(self, root: str) -> TargetFinder:
        if (path := os.path.realpath(root)) not in self._finders:
            self._finders[path] = TargetFinder(load_build_file(str(Path(path, FILE))), path)
        return self._finders[path]

    @cached_property
    def _changed_defaults(self) -> dict[str, frozenset[KeyPath]]:
        roots = {_find_search_root(Path(path)) for path in self._undeclared if Path(path).is_file()}
        distant = _read_consul_values(file for root in roots for file in _iter_yaml_files(root))
        return {
            path: frozenset().union(*(tidy.find_changed_defaults(merge_sources([values])) for values in sources))
            for path, sources in (distant | self._neighbors).items()
        }

    @cached_property
    def _override_counts(self) -> Counter[KeyPath]:
        return Counter(path for paths in self._changed_defaults.values() for path in paths)


def _is_same_file(left: str, right: str) -> bool:
    return os.path.realpath(left) == os.path.realpath(right)


def _list_neighbors(paths: Sequence[str]) -> list[Path]:
    """Return `paths` and the YAML files in the same directories."""
    files = [Path(path) for path in paths if path != "-"]
    return sorted({*files, *(sibling for path in files for sibling in path.parent.glob("*.y*ml"))})


def _find_search_root(file: Path) -> Path:
    """Return a file's git repository, or else the current directory if it contains the file, or else its directory."""
    directory = file.parent.resolve()
    return find_git_root(directory) or (Path.cwd() if directory.is_relative_to(Path.cwd()) else directory)


def _iter_yaml_files(root: Path) -> Iterator[Path]:
    if is_project_directory(root):
        yield from (file for file in walk_files(root, skip_unreadable=True) if file.suffix in (".yaml", ".yml"))


def _read_consul_values(files: Iterable[Path]) -> dict[str, list[Source]]:
    """Load the files that hold Consul values, keyed by real path."""
    neighbors = {}
    for file in files:
        try:
            loaded = source.read_file(str(file))
        except Rejected:
            continue
        if classify.classify_file(file, loaded.data).verdict == "ours":
            charts = parent_values.split_by_subchart(LoadedValues((loaded,)))
            neighbors[os.path.realpath(file)] = [
                source.read_mapping(merge_sources(chart.sources), str(file)) for chart in charts
            ]
    return neighbors
