"""Expand `charts:` in `chartgen.yaml` into a list of charts. Values files are located, but not read.

An entry with path variables expands to several charts: `clusters/{cluster}.yaml` to one per matching file, and
`clusters/{cluster}/*.yaml` to one per directory. If an entry has several paths, the first path that contains all of its
variables determines the charts.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.compiler.baseline import baseline_file
from chartgen.findings import Finding, KeyPath, Span, has_errors
from chartgen.project import FILE, BuildFile, patterns
from chartgen.project.build import FIELDS_BY_KEY, Build, ProjectCharts
from chartgen.project.file_source import CachedFileSource, DiskFiles, FileSource, normalize_path
from chartgen.project.patterns import VariableBindings
from chartgen.schema import suggest
from chartgen.target import names
from chartgen.values import tree
from chartgen.values.source import Source

# an unescaped dot in a key of `set`, such as server.replicas
_UNESCAPED_DOT = r"(?<!\\)\."


def expand_charts(build_file: BuildFile, tree: FileSource | None = None) -> ProjectCharts:
    """Return the charts of a build file, looking up values files in `tree` (by default, on disk).

    Errors are not raised, but returned in the `findings` of a chart or of the whole list.
    """
    tree = CachedFileSource(tree or DiskFiles())
    findings: list[Finding] = []
    builds: list[Build] = []
    for position in range(len(build_file.source.data.get("charts") or ())):
        entry = _ChartEntry(build_file.source, position, tree)
        builds += entry.iter_builds()
        findings += entry.findings
    # each entry reports the errors in `defaults` again
    findings = [*build_file.source.warnings, *dict.fromkeys(findings)]
    return ProjectCharts(
        tuple(_mark_duplicate_names(builds)), tuple(findings), build_file.selection, build_file.fail_on
    )


class _ValuesLayer(NamedTuple):
    """A file pattern in a chart's `values` list."""

    pattern: str
    optional: bool
    # the key path of the pattern in `chartgen.yaml`
    path: KeyPath


class _ChartEntry:
    """An entry of `charts`, combined with `defaults`. `iter_builds` adds the entry's errors to `findings`."""

    def __init__(self, build_file: Source, position: int, tree: FileSource) -> None:
        self.build_file, self.tree = build_file, tree
        self.path: KeyPath = ("charts", position)
        self.entry: Mapping[str, Any] = build_file.data["charts"][position]
        self.defaults: Mapping[str, Any] = build_file.data.get("defaults") or {}
        self.layers = [*self._parse_layers(self.defaults, ("defaults",)), *self._parse_layers(self.entry, self.path)]
        self.variable_names = patterns.list_variables("\n".join(layer.pattern for layer in self.layers))
        self.findings: list[Finding] = []

    def iter_builds(self) -> Iterator[Build]:
        """Yield a build for each chart that the entry expands to, or nothing if the entry has errors."""
        self._report_unknown_variables()
        bindings = self._find_chart_variables()
        if has_errors(self.findings):
            return
        for variables in bindings:
            yield self._create_build(variables)

    def _parse_layers(self, settings: Mapping[str, Any], path: KeyPath) -> Iterator[_ValuesLayer]:
        """Yield the file patterns in the `values` list of a chart entry or of `defaults`."""
        for position, item in enumerate(settings.get("values") or ()):
            item_path = (*path, "values", position)
            if isinstance(item, str):
                yield _ValuesLayer(normalize_path(item), False, item_path)
            else:
                yield _ValuesLayer(normalize_path(item["file"]), item.get("optional", False), (*item_path, "file"))

    def _add_finding(self, findings: list[Finding], code: str, path: KeyPath, message: str, **details: Any) -> None:
        span = self.build_file.value_spans.get(path) or self.build_file.spans.get(path)
        findings.append(Finding(code, message, path=path, spans=(span,) if span else (), **details))

    def _find_chart_variables(self) -> list[VariableBindings]:
        """Return the variable bindings of each chart that the entry expands to."""
        if not self.variable_names:
            return [()]
        with_variables = [layer for layer in self.layers if patterns.list_variables(layer.pattern)]
        for layer in with_variables:
            if set(patterns.list_variables(layer.pattern)) == set(self.variable_names):
                return self._extract_variables(layer)
        placeholders = [f"{{{name}}}" for name in self.variable_names]
        self._add_finding(
            self.findings,
            "no-deciding-layer",
            with_variables[0].path,
            "cannot determine the charts because no path in `values` contains all of the variables",
            found=", ".join(placeholders),
            expected=f"a path with all variables, such as {'/'.join(placeholders)}.yaml",
        )
        return []

    def _extract_variables(self, layer: _ValuesLayer) -> list[VariableBindings]:
        """Return the distinct variable bindings of the paths that a layer matches."""
        bindings: dict[VariableBindings, None] = {}
        for path in self._find_values_files(patterns.convert_to_glob(layer.pattern)):
            if (variables := patterns.extract_variables(layer.pattern, path)) is None:
                continue
            bindings[variables] = None
            if patterns.is_ambiguous_match(layer.pattern, path):
                message = f"{path} matches the path variables in more than one way"
                hint = "separate the variables with / or with a character that none of their values contains"
                self._add_finding(self.findings, "ambiguous-path", layer.path, message, hint=hint)
        if not bindings and not layer.optional:
            self._report_missing_file(self.findings, layer, layer.pattern)
        return [*bindings]

    def _find_values_files(self, pattern: str) -> list[str]:
        """Return the values files that a glob matches, excluding baseline files (`*.adopted.yaml`)."""
        matching = self.tree.find_matches(pattern)
        return [normalize_path(path) for path in matching if not baseline_file.is_baseline_file(path)]

    def _report_missing_file(self, findings: list[Finding], layer: _ValuesLayer, pattern: str) -> None:
        optional = f"{{file: {_quote_for_flow_style(layer.pattern)}, optional: true}}"
        hint = f"paths are relative to the directory of {FILE}; for an optional file, write {optional}"
        self._add_finding(findings, "values-missing", layer.path, f"no file matches {pattern}", hint=hint)

    def _report_unknown_variables(self) -> None:
        """Report each path variable that the entry uses without defining it in a `values` path."""
        settings = [((*self.path, key), self.entry.get(key)) for key in ("name", "set", *FIELDS_BY_KEY)]
        used_defaults = ("set", *(key for key in FIELDS_BY_KEY if self.entry.get(key) is None))
        settings += [(("defaults", key), self.defaults.get(key)) for key in used_defaults]
        for start, setting in settings:
            for path, text in tree.walk_tree(setting, start):
                for name in patterns.list_variables(text) if isinstance(text, str) else ():
                    if name not in self.variable_names:
                        self._report_unknown_variable(name, path)

    def _report_unknown_variable(self, name: str, path: KeyPath) -> None:
        suggestion = suggest.find_closest_name(name, self.variable_names)
        literal_braces_hint = "for literal braces, set the value in a values file instead"
        self._add_finding(
            self.findings,
            "unknown-variable",
            path,
            f"unknown variable {name}: no path in this chart's `values` defines it",
            found=f"{{{name}}}",
            expected=", ".join(f"{{{known}}}" for known in self.variable_names) or "a string without variables",
            hint=f"did you mean {{{suggestion}}}?" if suggestion else literal_braces_hint,
        )

    def _create_build(self, variables: VariableBindings) -> Build:
        """Create the build for one set of variable bindings."""
        values = dict(variables)
        findings: list[Finding] = []
        files = list(self._iter_values_files(values, findings))
        name = patterns.substitute_variables(self.entry["name"], values)
        if not names.CHART.is_valid(name):
            self._add_finding(
                findings,
                "bad-chart-name",
                (*self.path, "name"),
                f"{name} is not a valid chart name",
                found=name,
                expected=names.CHART.expected,
            )
        settings: dict[str, Any] = {}
        for key, value in (*self.defaults.items(), *self.entry.items()):
            if key in FIELDS_BY_KEY and value is not None:
                substituted = patterns.substitute_in_data(value, values)
                settings[FIELDS_BY_KEY[key]] = tuple(substituted) if isinstance(substituted, list) else substituted
        self._report_invalid_release_names(settings, findings)
        baseline_path = baseline_file.get_baseline_path(files)
        if baseline_path is not None and self.tree.has(baseline_path):
            settings.setdefault("baseline", baseline_path)
        inline_sources = [
            _load_set_values(self.build_file, path, values, findings) for path in (("defaults",), self.path)
        ]
        return Build(
            name=name,
            files=tuple(files),
            inline_values=tuple(source for source in inline_sources if source is not None),
            variables=variables,
            span=self.build_file.value_spans.get((*self.path, "name")),
            findings=tuple(findings),
            **settings,
        )

    def _report_invalid_release_names(self, settings: Mapping[str, Any], findings: list[Finding]) -> None:
        """Report a `release` or `namespace` that is invalid after variable substitution."""
        for rule in (names.RELEASE, names.NAMESPACE):
            key, name = rule.subject, settings.get(rule.subject)
            if name is not None and not rule.is_valid(name):
                path = (*self.path, key) if self.entry.get(key) is not None else ("defaults", key)
                message = f"{name} is not a valid {key} name"
                self._add_finding(findings, "bad-target-name", path, message, found=name, expected=rule.expected)

    def _iter_values_files(self, values: Mapping[str, str], findings: list[Finding]) -> Iterator[str]:
        """Yield the chart's values files. Add an error to `findings` for each required path that matches no file."""
        for layer in self.layers:
            pattern = patterns.substitute_in_path(layer.pattern, values)
            if patterns.is_glob(layer.pattern):
                matches = self._find_values_files(pattern)
            else:
                matches = [pattern] if self.tree.has(pattern) else []
            if not matches and not layer.optional:
                self._report_missing_file(findings, layer, pattern)
            yield from matches


def _quote_for_flow_style(pattern: str) -> str:
    """Quote a path if a YAML flow collection requires it."""
    return f'"{pattern}"' if re.search(r"[][{},*?]", pattern) else pattern


def _load_set_values(
    build_file: Source, parent: KeyPath, variables: Mapping[str, str], findings: list[Finding]
) -> Source | None:
    """Load the `set` values of a chart or of `defaults` as a source. Return None if there are none.

    Dotted keys are expanded: `{server.replicas: 3}` becomes `{server: {replicas: 3}}`.
    """
    set_path = (*parent, "set")
    settings = tree.get_value(build_file.data, set_path)
    if not settings:
        return None
    paths: dict[Any, KeyPath] = {
        key: tuple(part.replace("\\.", ".") for part in re.split(_UNESCAPED_DOT, key)) for key in settings
    }

    def remap_spans(spans: Mapping[KeyPath, Span]) -> dict[KeyPath, Span]:
        located_paths = [path for path, _ in tree.walk_tree(settings) if path and (*set_path, *path) in spans]
        return {(*paths[path[0]], *path[1:]): spans[(*set_path, *path)] for path in located_paths}

    data: dict[str, Any] = {}
    for key, value in settings.items():
        for duplicate in _merge_in_place(
            data, tree.replace_value({}, paths[key], patterns.substitute_in_data(value, variables))
        ):
            span, message = build_file.spans[(*set_path, key)], f"{'.'.join(duplicate)} is set twice"
            findings.append(
                Finding(
                    "duplicate-key", message, path=(*set_path, key), spans=(span,), hint="remove one of the duplicates"
                )
            )
    key_spans = remap_spans(build_file.spans)
    # `server` shares the location of `server.replicas`
    parent_spans = {part: span for path, span in reversed(key_spans.items()) for part in tree.iter_ancestors(path)}
    return Source(
        build_file.name, data, parent_spans | key_spans, remap_spans(build_file.value_spans), lines=build_file.lines
    )


def _merge_in_place(
    data: dict[str, Any], additions: Mapping[str, Any], path: tuple[str, ...] = ()
) -> Iterator[tuple[str, ...]]:
    """Merge `additions` into `data`, and yield the path of each conflict. On a conflict, `data` keeps its value."""
    for key, value in additions.items():
        if key not in data:
            data[key] = value
        elif isinstance(data[key], dict) and isinstance(value, dict):
            yield from _merge_in_place(data[key], value, (*path, key))
        else:
            yield (*path, key)


def _mark_duplicate_names(builds: Iterable[Build]) -> Iterator[Build]:
    """Yield the builds, adding an error to each build that has the same name and output directory as an earlier one."""
    builds_by_name: dict[tuple[str, str], Build] = {}
    for build in builds:
        first = builds_by_name.setdefault((normalize_path(build.output), build.name), build)
        if first is build:
            yield build
            continue
        origin = f" from {build.files[-1]}" if build.files else ""
        finding = Finding(
            "chart-twice",
            f"duplicate chart name {build.name} in {build.output}",
            spans=tuple(dict.fromkeys(span for span in (build.span, first.span) if span is not None)),
            found=build.name + origin,
        )
        yield build._replace(findings=(*build.findings, finding))
