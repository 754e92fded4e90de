"""Expand an Argo CD ApplicationSet into Applications. Parameters that come from a cluster or an API are unknown."""

import re
from collections.abc import Iterator, Mapping
from itertools import islice
from pathlib import PurePosixPath
from typing import Any

from chartgen.discovery.documents import AssembledDocument
from chartgen.discovery.gitops.patches import merge_nodes
from chartgen.discovery.gitops.substitution import replace_matches
from chartgen.discovery.gitops.template_functions import UNKNOWN, get_field
from chartgen.discovery.gitops.templates import expand_template
from chartgen.discovery.repository import Repository, compile_glob
from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor, read_node
from chartgen.findings import Span

Parameters = Mapping[str, Any]
# bounds the product of a matrix
_MAX_APPLICATIONS = 1_000
# present in a set of parameters that has more parameters than the repository shows
_INCOMPLETE: Parameters = {"(other parameters)": UNKNOWN}


def expand_application_set(repository: Repository, spec: YamlCursor) -> Iterator[YamlCursor]:
    """Yield the Application that an ApplicationSet generates for each set of generator parameters."""
    expander = _GeneratorExpander(repository, is_go_template=spec.get("goTemplate").value is True)
    for generator in spec.get("generators").items:
        template = spec.get("template")
        for options in generator.entries.values():
            template = merge_nodes(template, options.get("template")) if options.get("template").entries else template
        for parameters in islice(expander.generate_parameters(generator), _MAX_APPLICATIONS):
            application = expander.substitute_parameters(template, parameters)
            if spec.get("templatePatch").is_set:
                patch = expander.substitute_parameters(spec.get("templatePatch"), parameters)
                application = _apply_template_patch(application, patch)
            yield application


def _apply_template_patch(application: YamlCursor, patch: YamlCursor) -> YamlCursor:
    document = AssembledDocument(patch.document.name, patch.segments)
    return merge_nodes(application, YamlCursor(document)) if YamlCursor(document).entries else application


class _GeneratorExpander:
    """Runs an ApplicationSet's generators and substitutes their parameters into templates."""

    def __init__(self, repository: Repository, *, is_go_template: bool) -> None:
        self._repository, self._is_go_template = repository, is_go_template

    def substitute_parameters(self, node: YamlCursor, parameters: Parameters) -> YamlCursor:
        """Expand the templates in every string of a node."""

        def look_up_parameter(match: re.Match[str], span: Span) -> Segment:
            name = match[1].strip()
            value = parameters.get(name) or get_field(parameters, re.findall(r"[^.\[\]]+", name))
            if name == "path" and isinstance(value, Mapping):
                value = value["path"]
            if isinstance(value, YamlCursor) and value.text is not None:
                return value.segment
            return Segment(value if isinstance(value, str) else None, span, f"a generator supplies {name}")

        def expand_string(string: YamlCursor) -> YamlCursor:
            if self._is_go_template:
                return string.with_scalar(expand_template(string.segments, parameters))
            return string.with_scalar(replace_matches(string.segments, r"\{\{(.*?)\}\}", look_up_parameter))

        return node.rewrite_strings("{{", expand_string)

    def generate_parameters(self, generator: YamlCursor) -> Iterator[Parameters]:
        """Yield a generator's parameters for each Application, except those that its `selector` certainly rejects."""
        selector = generator.get("selector")
        return (parameters for parameters in self._run_generator(generator) if _can_match(selector, parameters))

    def _run_generator(self, generator: YamlCursor) -> Iterator[Parameters]:
        """Yield each set of a generator's parameters.

        A generator that needs a cluster or an API yields one set of parameters, which contains only its `values`.
        """
        if elements := generator.get("list", "elements").items:
            yield from (element.entries for element in elements)
        elif len(factors := generator.get("matrix", "generators").items) == 2:
            for first in self.generate_parameters(factors[0]):
                yield from (
                    {**second, **first}
                    for second in self.generate_parameters(self.substitute_parameters(factors[1], first))
                )
        elif generator.get("merge", "generators").items:
            yield from self._merge_generators(generator.get("merge"))
        else:
            options = next((node for key, node in generator.entries.items() if key != "selector"), generator)
            for parameters in list(self._run_git_generator(generator.get("git"))) or [_INCOMPLETE]:
                yield {"values": self.substitute_parameters(options.get("values"), parameters), **parameters}

    def _merge_generators(self, options: YamlCursor) -> Iterator[Parameters]:
        """Yield the parameters of a `merge` generator, with the overrides whose merge keys match."""

        def get_merge_key(parameters: Parameters) -> list[Any]:
            values = (get_field(parameters, (key.text or "").split(".")) for key in options.get("mergeKeys").items)
            return [value.text if isinstance(value, YamlCursor) else value for value in values]

        base, *others = options.get("generators").items
        overrides = [parameters for other in others for parameters in self.generate_parameters(other)]
        for parameters in self.generate_parameters(base):
            key, merged = get_merge_key(parameters), dict(parameters)
            for override in overrides:
                if UNKNOWN in (*key, *get_merge_key(override)):
                    merged |= dict.fromkeys(override, UNKNOWN)
                elif get_merge_key(override) == key:
                    merged |= override
            yield merged

    def _run_git_generator(self, options: YamlCursor) -> Iterator[Parameters]:
        """Yield the parameters of a `git` generator for each matching directory or file."""
        if not options.is_set:
            return
        root = PurePosixPath(self._repository.root)
        paths = [PurePosixPath(name) for name in self._repository.files]
        files = [path.relative_to(root) for path in paths if path.is_relative_to(root)]
        directories = sorted({parent for file in files for parent in file.parents[:-1]})
        prefixed = _INCOMPLETE if options.get("pathParamPrefix").is_set else {}
        for directory in _select_paths(directories, options.get("directories")):
            yield {"path": _build_path_parameters(directory), **prefixed}
        for file in _select_paths(files, options.get("files")):
            content = read_node(self._repository, str(root / file))
            path = {**_build_path_parameters(file.parent), "filename": file.name}
            yield from ({**item.entries, "path": path, **prefixed} for item in content.items or [content])


def _can_match(selector: YamlCursor, parameters: Parameters) -> bool:
    """Return whether a generator's parameters may satisfy a label selector. What is unknown may satisfy anything."""
    requirements = [(key, "In", [value.text]) for key, value in selector.get("matchLabels").entries.items()]
    requirements += [
        (
            item.get("key").text or "",
            item.get("operator").text or "",
            [value.text for value in item.get("values").items],
        )
        for item in selector.get("matchExpressions").items
    ]
    for key, operator, values in requirements:
        label = _get_label(parameters, key)
        if key and label is not UNKNOWN and None not in values:
            results = {
                "In": label in values,
                "NotIn": label not in values,
                "Exists": label is not None,
                "DoesNotExist": label is None,
            }
            if not results.get(operator, True):
                return False
    return True


def _get_label(parameters: Parameters, key: str) -> object:
    """Return the text of the parameter with a dotted name, None if it is certainly absent, or `UNKNOWN`."""
    names = [key] if key in parameters else key.split(".")
    if names[0] not in parameters and parameters.keys().isdisjoint(_INCOMPLETE):
        return None
    value = get_field(parameters, names)
    text = value.text if isinstance(value, YamlCursor) else value
    return text if isinstance(text, str) else UNKNOWN


def _select_paths(paths: list[PurePosixPath], rules: YamlCursor) -> list[PurePosixPath]:
    """Return the paths that match at least one include glob and no exclude glob."""
    globs = [(compile_glob(rule.get("path").text or ""), rule.get("exclude").value is True) for rule in rules.items]
    return [path for path in paths if {excludes for glob, excludes in globs if glob.fullmatch(str(path))} == {False}]


def _build_path_parameters(directory: PurePosixPath) -> Parameters:
    """Return the `path` parameters that Argo CD's `git` generator provides for a directory."""
    return {
        "path": str(directory),
        "basename": directory.name,
        "basenameNormalized": re.sub(r"[^a-z0-9.-]", "-", directory.name.lower()),
        "segments": list(directory.parts),
        **{str(index): part for index, part in enumerate(directory.parts)},
    }
