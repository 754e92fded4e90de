"""Read the releases of helmfiles, in each of their environments."""

import re
from collections.abc import Iterator
from pathlib import PurePosixPath

from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.gitops.helmfile_state import HelmfileState, load_states
from chartgen.discovery.gitops.releases import (
    Chart,
    GitOpsRelease,
    collect_deployments,
    format_deployment_name,
    identify_versioned_chart,
)
from chartgen.discovery.gitops.templates import expand_template
from chartgen.discovery.layers import build_unknown_layer, parse_assignment_layer, parse_text_layer, read_file_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor, build_node_layers
from chartgen.findings import Finding, Span

_SUFFIXES = (".yaml", ".yml", ".gotmpl")


def read_deployments(repository: Repository) -> Discovery:
    """Return the Consul deployments that helmfiles declare, one for each distinct environment."""
    names = [
        name
        for name in repository.find_files(_SUFFIXES, "releases:", "helmfiles:", "bases:")
        if _is_helmfile(repository, name)
    ]
    states = {name: list(_load_environments(repository, name)) for name in names}
    included = {
        part.document.name
        for name in names
        for state in states[name]
        for part in state.parts
        if part.document.name != name
    }
    roots = [state for name in names if name not in included for state in states[name]]
    releases = [release for state in roots for release in _read_releases(state)]
    invalid = {
        part.document.name: part.document for state in roots for part in state.parts if not part.document.is_valid
    }
    findings = [
        finding
        for name, document in invalid.items()
        # a template may be valid once its unknown parts are filled in
        if "consul" in document.text.text and "{{" not in (repository.read_text(name) or "")
        for finding in document.findings
    ]
    findings += dict.fromkeys(finding for state in roots for finding in _report_remote_helmfiles(state))
    return collect_deployments(repository, releases, findings)


def _report_remote_helmfiles(state: HelmfileState) -> Iterator[Finding]:
    """Yield a note for each nested helmfile that is included by a URL that mentions Consul."""
    for entry in state.collect_items("helmfiles"):
        path = entry.get("path") if entry.entries else entry
        if re.search(r"(?i)(?:://|^git::).*consul", path.text or ""):
            # without the source line, because a URL may contain credentials
            spans = (Span(path.span.source, path.span.line, path.span.column),)
            message = "a remote helmfile was not read, so its releases and the values passed to it were not checked"
            hint = "if that helmfile is in this repository, include it by its relative path"
            yield Finding("file-skipped", message, spans=spans, hint=hint)


def _is_helmfile(repository: Repository, name: str) -> bool:
    text = repository.read_text(name) or ""
    if re.search(r"(?m)^helmfiles:", text) or (re.search(r"(?m)^releases:", text) and "chart:" in text):
        return True
    return PurePosixPath(name).name.startswith("helmfile") or "helmfile.d/" in name


def _load_environments(repository: Repository, name: str) -> Iterator[HelmfileState]:
    """Yield the states of each declared environment, or of `default` if there are none."""
    defaults = list(load_states(repository, name, "default"))
    declared = [key for state in defaults for part in state.parts for key in part.get("environments").entries]
    for environment in dict.fromkeys(declared or ["default"]):
        yield from defaults if environment == "default" else load_states(repository, name, environment)


def _read_releases(state: HelmfileState) -> Iterator[GitOpsRelease]:
    for entry in state.collect_items("releases"):
        release = _HelmfileRelease(state, _inherit_templates(state, entry))
        if release.is_installed():
            yield release.read_release()


def _inherit_templates(state: HelmfileState, entry: YamlCursor, parents: tuple[str, ...] = ()) -> YamlCursor:
    """Return a release entry merged with the templates that it inherits. Inherited list items come first."""
    fields = dict(entry.entries)
    for parent in reversed(entry.get("inherit").items):
        name = parent.get("template").text or ""
        templates = [
            node for part in state.parts if (node := part.get("templates", name)).is_set and name not in parents
        ]
        excluded = {item.text for item in parent.get("except").items}
        inherited = _inherit_templates(state, templates[-1], (*parents, name)).entries if templates else {}
        for key, node in inherited.items():
            if key not in excluded:
                own = fields.setdefault(key, node)
                fields[key] = own.with_children([*node.items, *own.items]) if own is not node and node.items else own
    return entry.with_children(fields)


class _HelmfileRelease:
    """An entry of `releases` in one environment."""

    def __init__(self, state: HelmfileState, entry: YamlCursor) -> None:
        self._state, self._repository, self._entry = state, state.repository, entry
        self._fields = {key.capitalize(): entry.get(key) for key in ("name", "namespace", "chart", "labels")}
        self._fields = {key: self._expand_templates(node) for key, node in self._fields.items()}

    def _expand_templates(self, node: YamlCursor) -> YamlCursor:
        """Expand the release templates in a node's strings."""
        context = self._state.build_context(self._fields)
        return node.rewrite_strings("{{", lambda string: string.with_scalar(expand_template(string.segments, context)))

    def is_installed(self) -> bool:
        """Return False if `installed`, `installedTemplate` or `condition` disables the release."""
        condition = (self._entry.get("condition").text or "").split(".")
        conditions = (
            self._entry.get("installed"),
            self._entry.get("installedTemplate"),
            self._state.values.get(*condition),
        )
        return all(self._expand_templates(flag).text != "false" for flag in conditions)

    def read_release(self) -> GitOpsRelease:
        name, environment = self._fields["Name"].text, self._state.environment
        overrides = [node for part in self._state.parts if (node := part.get("namespace")).is_set]
        deployment = Deployment(
            "helmfile",
            format_deployment_name("releases", name) + ("" if environment == "default" else f" in {environment}"),
            self._entry.span,
            release=name,
            namespace=(overrides[-1] if overrides else self._fields["Namespace"]).text,
            files=frozenset(part.document.name for part in self._state.parts),
        )
        paths = [*self._list_values_entries(), *self._expand_templates(self._entry.get("secrets")).items]
        files = [name for path in paths for name in self._state.resolve_files(path)]
        return GitOpsRelease(deployment, self._identify_chart(), self._read_layers, files)

    def _identify_chart(self) -> Chart:
        """Return the local chart's directory, the remote chart's identity, or None if the chart is unknown."""
        chart, version = self._fields["Chart"].text, self._expand_templates(self._entry.get("version"))
        if chart is None:
            return None
        directory = self._repository.resolve(self._state.directory, chart)
        if directory and self._repository.is_file(f"{directory}/Chart.yaml"):
            return directory
        alias, _, name = chart.partition("/")
        urls = {entry.get("name").text: entry.get("url").text for entry in self._state.collect_items("repositories")}
        url = urls.get(alias)
        return identify_versioned_chart(name if url else chart, url, version)

    def _list_values_entries(self) -> list[YamlCursor]:
        values = [
            self._expand_templates(item) if isinstance(item.value, str) else item
            for item in self._entry.get("values").items
        ]
        return [*self._expand_templates(self._entry.get("valuesTemplate")).items, *values]

    def _read_layers(self) -> Iterator[Layer]:
        """Yield the layers from `values`, `secrets`, `set` and `setString`, lowest precedence first."""
        yield from self._iter_unknown_layers()
        for item in self._list_values_entries():
            if item.unknown:
                yield build_unknown_layer(item.value_span, item.unknown.reason)
            elif isinstance(item.value, str):
                yield from (
                    layer for name in self._state.resolve_files(item) for layer in self._read_values_file(name, item)
                )
            else:
                yield from build_node_layers(item)
        for secret in self._entry.get("secrets").items:
            yield build_unknown_layer(secret.value_span, "the file is encrypted")
        for item in (*self._expand_templates(self._entry.get("setTemplate")).items, *self._entry.get("set").items):
            yield from _read_set_entry(item, is_string=False)
        for item in self._entry.get("setString").items:
            yield from _read_set_entry(item, is_string=True)

    def _iter_unknown_layers(self) -> Iterator[Layer]:
        """Yield an unknown layer for each unevaluated template expression that may add values to the release."""
        lists = [self._entry.get(key) for key in ("values", "valuesTemplate", "set", "setTemplate", "setString")]
        for node in (self._entry, *lists):
            if node.unknown:
                yield build_unknown_layer(node.unknown.span, node.unknown.reason)
            blocks = (block for block in node.document.unknown_blocks if block.path == node.path)
            yield from (build_unknown_layer(block.span, block.reason) for block in blocks)

    def _read_values_file(self, name: str | None, path: YamlCursor) -> Iterator[Layer]:
        """Yield the layer for a values file, expanding `.gotmpl` templates. Skip a missing optional file."""
        text = self._repository.read_text(name) if name else None
        if name and text is not None and (name.endswith(".gotmpl") or "ref+" in text):
            yield parse_text_layer(name, self._state.expand_file(name, self._fields))
            return
        handlers = [node.get("missingFileHandler").text for node in (self._entry, *self._state.parts)]
        is_optional = next(filter(None, handlers), "Error") != "Error"
        if not (is_optional and name and text is None):
            yield read_file_layer(self._repository, name, path.value_span)


def _read_set_entry(item: YamlCursor, *, is_string: bool) -> Iterator[Layer]:
    """Yield the layer for a `set` or `setString` entry, or nothing if the entry's value is empty."""
    value, items = item.get("value"), item.get("values")
    if value.unknown or value.text:
        segment = value.segment._replace(text=value.text and _escape_set_value(value.text))
    elif item.get("file").is_set:
        segment = Segment(None, item.get("file").value_span, "the value is read from a file")
    elif items.value:
        text = ",".join(_escape_set_value(node.text or "") for node in items.items)
        segment = next(
            (node.unknown for node in items.walk() if node.unknown), Segment(f"{{{text}}}", items.value_span)
        )
    else:
        return
    yield parse_assignment_layer(item.get("name").segment, segment, "set-string" if is_string else "set")


def _escape_set_value(text: str) -> str:
    return re.sub(r"[,{}]", r"\\\g<0>", text)
