"""Makes the list of charts from `charts:` in `chartgen.yaml`. It looks which files exist, but does not read them.

An entry with variables in its paths makes several charts: `clusters/{cluster}.yaml` one for each file that matches, and
`clusters/{cluster}/*.yaml` one for each folder. If there are several paths, the first with all variables of the entry decides.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.compiler.baseline import baseline_file
from chartgen.findings import Finding, Path, Span, any_error
from chartgen.project import FILE, BuildFile, patterns
from chartgen.project.build import KEYS, Build, Charts
from chartgen.project.patterns import Variables
from chartgen.project.trees import CachedTree, Disk, Tree, normal
from chartgen.schema import suggest
from chartgen.target import names
from chartgen.values import tree
from chartgen.values.source import Source

# a dot in a key of `set`, such as server.replicas; not \.
_DOT = r"(?<!\\)\."


def charts_in(build_file: BuildFile, tree: Tree | None = None) -> Charts:
    """The charts of a build file, with the files of a tree or, without one, of the disk.

    Errors are in the `findings` of a chart or of the whole list. Nothing is raised.
    """
    tree = CachedTree(tree or Disk())
    findings: list[Finding] = []
    builds: list[Build] = []
    for number in range(len(build_file.source.data.get("charts") or ())):
        entry = _Entry(build_file.source, number, tree)
        builds += entry.builds()
        findings += entry.findings
    # each entry reports the errors in `defaults` again
    findings = [*build_file.source.warnings, *dict.fromkeys(findings)]
    return Charts(tuple(_with_unique_names(builds)), tuple(findings), build_file.selection, build_file.fail_on)


class _Layer(NamedTuple):
    """An item of `values`: the path of one or more files. `path` is its place in `chartgen.yaml`."""

    pattern: str
    optional: bool
    path: Path


class _Entry:
    """An entry of `charts`, with the settings of `defaults`. `builds` adds the errors to `findings`."""

    def __init__(self, build_file: Source, number: int, tree: Tree) -> None:
        self.build_file, self.tree = build_file, tree
        self.path: Path = ("charts", number)
        self.entry: Mapping[str, Any] = build_file.data["charts"][number]
        self.defaults: Mapping[str, Any] = build_file.data.get("defaults") or {}
        self.layers = [*self._layers(self.defaults, ("defaults",)), *self._layers(self.entry, self.path)]
        self.variable_names = patterns.variables("\n".join(layer.pattern for layer in self.layers))
        self.findings: list[Finding] = []

    def builds(self) -> Iterator[Build]:
        self._report_unknown_variables()
        variables_of_charts = self._variables_of_charts()
        if any_error(self.findings):
            return
        for variables in variables_of_charts:
            yield self._build(variables)

    def _layers(self, settings: Mapping[str, Any], path: Path) -> Iterator[_Layer]:
        for number, item in enumerate(settings.get("values") or ()):
            here = (*path, "values", number)
            if isinstance(item, str):
                yield _Layer(normal(item), False, here)
            else:
                yield _Layer(normal(item["file"]), item.get("optional", False), (*here, "file"))

    def _report(self, to: list[Finding], code: str, path: Path, message: str, **details: Any) -> None:
        span = self.build_file.value_spans.get(path) or self.build_file.spans.get(path)
        to.append(Finding(code, message, path=path, spans=(span,) if span else (), **details))

    def _variables_of_charts(self) -> list[Variables]:
        """The values of the variables for each chart of the entry."""
        if not self.variable_names:
            return [()]
        with_variables = [layer for layer in self.layers if patterns.variables(layer.pattern)]
        for layer in with_variables:
            if set(patterns.variables(layer.pattern)) == set(self.variable_names):
                return self._variables_of_files(layer)
        every = [f"{{{name}}}" for name in self.variable_names]
        self._report(
            self.findings,
            "no-deciding-layer",
            with_variables[0].path,
            "no path in this chart's `values` has all variables, so it is unclear which charts there are",
            found=", ".join(every),
            expected=f"a path with all of them, such as {'/'.join(every)}.yaml",
        )
        return []

    def _variables_of_files(self, layer: _Layer) -> list[Variables]:
        """The values of the variables in the paths that a layer matches, without repetitions."""
        found: dict[Variables, None] = {}
        for path in self._matching_files(patterns.as_glob(layer.pattern)):
            if (variables := patterns.extracted(layer.pattern, path)) is None:
                continue
            found[variables] = None
            if patterns.is_ambiguous(layer.pattern, path):
                message = f"the variables have more than one possible value in {path}"
                hint = "separate them with / or with a character that is in no name"
                self._report(self.findings, "ambiguous-path", layer.path, message, hint=hint)
        if not found and not layer.optional:
            self._report_missing(self.findings, layer, layer.pattern)
        return [*found]

    def _matching_files(self, pattern: str) -> list[str]:
        """The files of values that a glob matches, without `*.adopted.yaml`."""
        matching = self.tree.matching(pattern)
        return [normal(path) for path in matching if not baseline_file.is_baseline_file(path)]

    def _report_missing(self, to: list[Finding], layer: _Layer, pattern: str) -> None:
        optional = f"{{file: {_quoted(layer.pattern)}, optional: true}}"
        hint = f"paths are relative to the folder of {FILE}; for an optional file, write {optional}"
        self._report(to, "values-missing", layer.path, f"no file matches {pattern}", hint=hint)

    def _report_unknown_variables(self) -> None:
        """Reports each variable in the entry's settings that is in none of its paths."""
        settings = [((*self.path, key), self.entry.get(key)) for key in ("name", "set", *KEYS)]
        used_defaults = ("set", *(key for key in KEYS if self.entry.get(key) is None))
        settings += [(("defaults", key), self.defaults.get(key)) for key in used_defaults]
        for start, setting in settings:
            for path, text in tree.walk(setting, start):
                for name in patterns.variables(text) if isinstance(text, str) else ():
                    if name not in self.variable_names:
                        self._report_unknown_variable(name, path)

    def _report_unknown_variable(self, name: str, path: Path) -> None:
        near = suggest.closest(name, self.variable_names)
        in_text = "if the braces belong to the text, set the value in a file of values"
        self._report(
            self.findings,
            "unknown-variable",
            path,
            f"no path in this chart's `values` has the variable {name}",
            found=f"{{{name}}}",
            expected=", ".join(f"{{{known}}}" for known in self.variable_names) or "a text without variables",
            hint=f"did you mean {{{near}}}?" if near else in_text,
        )

    def _build(self, variables: Variables) -> Build:
        """The chart for these values of the variables."""
        values = dict(variables)
        findings: list[Finding] = []
        files = list(self._files(values, findings))
        name = patterns.filled(self.entry["name"], values)
        if not names.CHART.allows(name):
            self._report(
                findings,
                "bad-chart-name",
                (*self.path, "name"),
                f"{name} is not a valid chart name",
                found=name,
                expected=names.CHART.expected,
            )
        settings: dict[str, Any] = {}
        for key, value in (*self.defaults.items(), *self.entry.items()):
            if key in KEYS and value is not None:
                filled = patterns.filled_in(value, values)
                settings[KEYS[key]] = tuple(filled) if isinstance(filled, list) else filled
        self._validate_helm_release(settings, findings)
        baseline_path = baseline_file.path_for(files)
        if baseline_path is not None and self.tree.has(baseline_path):
            settings.setdefault("baseline", baseline_path)
        sets = [_source_of_set(self.build_file, path, values, findings) for path in (("defaults",), self.path)]
        return Build(
            name=name,
            files=tuple(files),
            sets=tuple(source for source in sets if source is not None),
            variables=variables,
            span=self.build_file.value_spans.get((*self.path, "name")),
            findings=tuple(findings),
            **settings,
        )

    def _validate_helm_release(self, settings: Mapping[str, Any], findings: list[Finding]) -> None:
        """Report an invalid `release` or `namespace`, whose variables are filled in."""
        for rule in (names.RELEASE, names.NAMESPACE):
            key, name = rule.subject, settings.get(rule.subject)
            if name is not None and not rule.allows(name):
                path = (*self.path, key) if self.entry.get(key) is not None else ("defaults", key)
                message = f"{name} is not a valid {key} name"
                self._report(findings, "bad-target-name", path, message, found=name, expected=rule.expected)

    def _files(self, values: Mapping[str, str], findings: list[Finding]) -> Iterator[str]:
        """The chart's files of values. If a path has none and is not optional, an error is added to `findings`."""
        for layer in self.layers:
            pattern = patterns.filled_path(layer.pattern, values)
            if patterns.is_glob(layer.pattern):
                found = self._matching_files(pattern)
            else:
                found = [pattern] if self.tree.has(pattern) else []
            if not found and not layer.optional:
                self._report_missing(findings, layer, pattern)
            yield from found


def _quoted(pattern: str) -> str:
    """A path as YAML in braces or brackets."""
    return f'"{pattern}"' if re.search(r"[][{},*?]", pattern) else pattern


def _source_of_set(
    build_file: Source, parent: Path, variables: Mapping[str, str], findings: list[Finding]
) -> Source | None:
    """The values in the `set` of a chart or of `defaults`, with their places in `chartgen.yaml`; None if there are none.

    A key may be a path: `{server.replicas: 3}` becomes `{server: {replicas: 3}}`.
    """
    place = (*parent, "set")
    settings = tree.at(build_file.data, place)
    if not settings:
        return None
    paths: dict[Any, Path] = {key: tuple(part.replace("\\.", ".") for part in re.split(_DOT, key)) for key in settings}

    def moved(spans: Mapping[Path, Span]) -> dict[Path, Span]:
        inside = [path for path, _ in tree.walk(settings) if path and (*place, *path) in spans]
        return {(*paths[path[0]], *path[1:]): spans[(*place, *path)] for path in inside}

    data: dict[str, Any] = {}
    for key, value in settings.items():
        for twice in _merge(data, tree.replaced({}, paths[key], patterns.filled_in(value, variables))):
            span, message = build_file.spans[(*place, key)], f"{'.'.join(twice)} is set twice"
            findings.append(
                Finding("duplicate-key", message, path=(*place, key), spans=(span,), hint="keep one of the two")
            )
    keys = moved(build_file.spans)
    # `server` in `server.replicas` has the same place
    above = {part: span for path, span in reversed(keys.items()) for part in tree.upwards(path)}
    return Source(build_file.name, data, above | keys, moved(build_file.value_spans), lines=build_file.lines)


def _merge(data: dict[str, Any], more: Mapping[str, Any], path: tuple[str, ...] = ()) -> Iterator[tuple[str, ...]]:
    """Adds values to a map. Yields the path of each that is there already; the old value stays."""
    for key, value in more.items():
        if key not in data:
            data[key] = value
        elif isinstance(data[key], dict) and isinstance(value, dict):
            yield from _merge(data[key], value, (*path, key))
        else:
            yield (*path, key)


def _with_unique_names(builds: Iterable[Build]) -> Iterator[Build]:
    """The builds, with an error for each that has the same name and output folder as an earlier one."""
    builds_by_name: dict[tuple[str, str], Build] = {}
    for build in builds:
        first = builds_by_name.setdefault((normal(build.output), build.name), build)
        if first is build:
            yield build
            continue
        which = f" of {build.files[-1]}" if build.files else ""
        found = Finding(
            "chart-twice",
            f"two charts in {build.output} have the name {build.name}",
            spans=tuple(dict.fromkeys(span for span in (build.span, first.span) if span is not None)),
            found=build.name + which,
        )
        yield build._replace(findings=(*build.findings, found))
