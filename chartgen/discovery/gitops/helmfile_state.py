"""Load a helmfile for one environment: its YAML documents, bases, environment values and nested helmfiles."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from chartgen.discovery.documents import AssembledDocument, find_document_ranges
from chartgen.discovery.gitops.patches import merge_nodes
from chartgen.discovery.gitops.substitution import replace_matches
from chartgen.discovery.gitops.templates import expand_template
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.segments import Segment, TextFile
from chartgen.discovery.yaml_nodes import YamlCursor, read_segments

# expanded later, for each release
_RELEASE_FIELDS = {name: f"{{{{ .Release.{name} }}}}" for name in ("Name", "Namespace", "Chart")}


@dataclass
class HelmfileState:
    """A helmfile, loaded for one environment."""

    repository: Repository
    # the directory that all relative paths start from, including paths in bases
    directory: str
    environment: str
    # the `values` that a parent helmfile passes
    overrides: list[YamlCursor] = field(default_factory=list)
    # the documents of the helmfile and its bases, in order
    parts: list[YamlCursor] = field(default_factory=list)
    # the input of templates, as `.Values`
    values: YamlCursor = field(default_factory=lambda: YamlCursor(AssembledDocument("", [])).with_children({}))

    def collect_items(self, key: str) -> list[YamlCursor]:
        """Return the items of the top-level list `key` from every document of the helmfile."""
        return [item for part in self.parts for item in part.get(key).items]

    def build_context(self, release: Any = None) -> dict[str, Any]:
        """Return the data that helmfile templates receive as `.`."""
        return {
            "Values": self.values,
            "StateValues": self.values,
            "Environment": {"Name": self.environment, "Values": self.values},
            "Release": release or _RELEASE_FIELDS,
        }

    def resolve_files(self, path: YamlCursor) -> list[str | None]:
        """Return the files that a path or glob matches, or `[None]` if the path is remote or unknown."""
        name = self.repository.resolve(self.directory, path.text) if path.text and "::" not in path.text else None
        matches = self.repository.find_glob_matches(name) if name and "*" in name else []
        return [*matches] or [name]

    def expand_file(self, name: str, release: Any = None) -> list[Segment]:
        """Return a values file's segments, with `.gotmpl` templates expanded and secret references marked unknown."""
        segments = read_segments(self.repository, name)
        if name.endswith(".gotmpl"):
            segments = expand_template(segments, self.build_context(release))
        return _mark_secret_references_unknown(segments)

    def read_values(self, entries: Iterable[YamlCursor]) -> Iterator[YamlCursor]:
        """Yield the map for each entry of a helmfile `values` list, reading the entries that are file paths."""
        for entry in entries:
            names = filter(None, self.resolve_files(entry))
            yield from (
                [entry]
                if entry.entries
                else (YamlCursor(AssembledDocument(name, self.expand_file(name))) for name in names)
            )

    def load_file(self, name: str, parents: tuple[str, ...] = ()) -> None:
        """Load a helmfile's documents and bases. Each document is rendered with the values loaded before it."""
        self._merge_values()
        file = TextFile(name, self.repository.read_text(name) or "")
        for start, end in find_document_ranges(file.text):
            segments = file.make_segments(start, end)
            part = self._render_document(name, segments)
            for base in (base for path in part.get("bases").items for base in self.resolve_files(path)):
                if base and base not in (*parents, name):
                    self.load_file(base, (*parents, name))
            self.parts.append(part)
            if any(part.get(key).is_set for key in ("bases", "environments", "values")):
                self._merge_values()
                # before 1.0, a second pass let a part use its own values
                self.parts[-1] = self._render_document(name, segments)

    def _render_document(self, name: str, segments: list[Segment]) -> YamlCursor:
        return YamlCursor(
            AssembledDocument(name, _mark_secret_references_unknown(expand_template(segments, self.build_context())))
        )

    def _merge_values(self) -> None:
        """Merge the top-level, environment and parent values into `self.values`."""
        environments = [part.get("environments", self.environment) for part in self.parts]
        entries = [
            *self.collect_items("values"),
            *(entry for node in environments for entry in node.get("values").items),
        ]
        for values in self.read_values([*entries, *self.overrides]):
            self.values = merge_nodes(self.values, values) if values.entries else self.values


def load_states(
    repository: Repository,
    name: str,
    environment: str,
    overrides: Iterable[YamlCursor] = (),
    parents: tuple[str, ...] = (),
) -> Iterator[HelmfileState]:
    """Yield the state of a helmfile, and then the states of the helmfiles that it lists."""
    state = HelmfileState(repository, get_directory(name), environment, list(overrides))
    state.load_file(name)
    yield state
    for entry in state.collect_items("helmfiles"):
        values = list(state.read_values(entry.get("values").items))
        for nested in state.resolve_files(entry.get("path") if entry.entries else entry):
            if nested and nested not in (*parents, name):
                yield from load_states(repository, nested, environment, values, (*parents, name))


def _mark_secret_references_unknown(segments: Iterable[Segment]) -> list[Segment]:
    """Make references such as `ref+vault://path` unknown. helmfile resolves them in all values."""
    pattern = r"""(?:secret)?ref\+\w+://[^\s"']*"""
    return replace_matches(
        segments, pattern, lambda _, span: Segment(None, span, "helmfile fetches the value from a secret store")
    )
