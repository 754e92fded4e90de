"""Renders the templates of all components into Kubernetes objects."""

import re
from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple, TypeVar

from chartgen.findings import Path, Rejected
from chartgen.render import components, context, crds, environment, failures, pods, scalar
from chartgen.render.components import Template
from chartgen.render.context import WrongForm
from chartgen.render.document import Document, data_of
from chartgen.render.environment import ValuesEnvironment
from chartgen.render.template_cache import TemplateCache
from chartgen.schema import releases
from chartgen.schema.facts import Facts
from chartgen.secrets import policy
from chartgen.values.placeholders import PLACEHOLDER
from chartgen.values.reads import Reads, Section

T = TypeVar("T")

_ONLY_IF = re.compile(r"^#\s*helm-if:\s*(.+?)\s*$", re.MULTILINE)
_SEPARATOR = re.compile(r"^---\s*$", re.MULTILINE)
_CACHE = TemplateCache()


class Rendered(NamedTuple):
    """The result of rendering.

    `secrets` are the names of the Secrets that the release's own jobs and controllers create. `texts` are the files in the
    chart's `templates/` that are not objects, such as NOTES.txt (path → text).
    """

    documents: tuple[Document, ...]
    secrets: frozenset[str]
    texts: Mapping[str, str]


class Conditions(NamedTuple):
    """The results of the expressions in the `component.yaml` files.

    By component: whether it is on, the values that its expressions read, and the suffixes of the Secrets that its programs
    create. By condition: whether it is true (`holds`).
    """

    on: Mapping[str, bool]
    reads: Mapping[str, frozenset[Path]]
    secrets: Mapping[str, Sequence[str]]
    holds: Mapping[str, bool]


def render(
    values: Section,
    facts: Facts,
    only: str = "",
    kube_version: tuple[int, int] | None = None,
    templates: ValuesEnvironment | None = None,
    *,
    partly: bool = False,
) -> Rendered:
    """Renders the components that are on, in the order of their folders and files.

    `templates` is the environment for install-time values, if there are some. With `partly`, templates that fail are left out.

    With `only`, renders just the templates whose output file name contains this text. Raises Rejected if a template cannot
    write a value; the finding names the line of the template.
    """
    findings = [*failures.invalid_names(values)]
    if findings and partly:
        return Rendered((), frozenset(), {})
    if findings:
        raise Rejected(findings)

    def list_crds() -> list[str]:
        """Return the names of the chart's CRDs. The calling template depends on every value that selects them."""
        for each in crds.expanded(releases.current().name):
            values.reads.paths |= conditions.reads[components.condition("crds", each.when)]
        return sorted(each.name for each in _select_crds(conditions, facts))

    variables, everywhere = values.reads.of(
        lambda: context.variables(values, facts, kube_version, templates, list_crds)
    )

    def cached(template: Hashable, make: Callable[[], T], read: frozenset[Path] = everywhere) -> T:
        """The result of `make`, cached for all values that it reads. `read` are values that were read for it before."""

        def with_reads() -> T:
            values.reads.paths |= read
            return make()

        if templates is not None:
            return make()
        return _CACHE.get((template, releases.current(), kube_version, read), values, with_reads)

    conditions = cached(
        components.EXPRESSIONS, partial(_conditions, templates or environment.shared(), variables, values.reads)
    )
    documents: list[Document] = []
    for component in components.shipped():
        for template in component.templates if conditions.on[component.name] else ():
            if only not in template.output:
                continue
            read = everywhere | conditions.reads[component.name]
            try:
                documents += cached(template, partial(_documents, template, variables, values.reads, read), read)
            except Exception as error:
                # reported at the line of the template, not as a traceback
                findings.append(failures.finding(template, error, values))
    if conditions.on["crds"]:
        wanted = tuple(each for each in _select_crds(conditions, facts) if only in each.file)
        read = everywhere | conditions.reads["crds"]
        reads = [read | conditions.reads[components.condition("crds", each.when)] for each in wanted]
        files = tuple(each.file for each in wanted)
        documents += cached(files, partial(_definitions, wanted, variables, reads), read.union(*reads))
    texts, with_objects = {}, {document.template for document in documents}
    for template in components.texts() if not only and not findings and not partly else ():
        try:
            texts[template.output] = _text(templates, template, variables, with_objects)
        except Exception as error:
            findings.append(failures.finding(template, error, values))
    if findings and not partly:
        raise Rejected(findings)
    secrets = frozenset(variables["name"](end) for ends in conditions.secrets.values() for end in ends)
    return Rendered(pods.applied(documents, values.get(pods.KEY)), secrets, texts)


def _conditions(templates: ValuesEnvironment, variables: Mapping[str, Any], reads: Reads) -> Conditions:
    read: dict[str, frozenset[Path]] = {}

    def noted(name: str, value: Any) -> bool:
        read[name] = reads.taken()
        return bool(value)

    template = templates.get_template(components.EXPRESSIONS)
    module: Any = template.make_module({**variables, "noted": noted})
    reads.paths.update(*read.values())
    return Conditions(module.when, read, module.secrets, module.conditions)


def _select_crds(conditions: Conditions, facts: Facts) -> list[crds.CrdFile]:
    """Return the CRDs that are enabled and that the cluster does not already have from another owner."""
    return [
        each
        for each in crds.expanded(releases.current().name)
        if conditions.holds[each.when] and each.name not in facts.existing_definitions
    ]


def _documents(
    template: Template, variables: Mapping[str, Any], reads: Reads, besides: frozenset[Path]
) -> tuple[Document, ...]:
    """The documents of a template. `besides` are the values that were read for it before."""
    text, read = reads.of(partial(variables["script"], template.source))
    documents = []
    for piece in _SEPARATOR.split(text):
        data = data_of(piece) if piece.strip() else None
        if isinstance(data, dict) and data:
            _check_form(data)
            condition = _ONLY_IF.search(piece)
            documents.append(Document(data, template.output, condition[1] if condition else "", reads=read | besides))
    return tuple(documents)


def _definitions(
    definitions: Sequence[crds.CrdFile], variables: Mapping[str, Any], reads: Sequence[frozenset[Path]]
) -> tuple[Document, ...]:
    labels = variables["labels"]("crd")
    return tuple(
        replace(crds.document(each, labels), reads=read) for each, read in zip(definitions, reads, strict=True)
    )


def _text(
    templates: ValuesEnvironment | None, template: Template, variables: Mapping[str, Any], files: set[str]
) -> str:
    """A file in the chart's `templates/` that is not an object. `files` are the names of the files with objects."""
    app_version = components.app_version(variables["values"])
    chart = {**components.chart(), **components.NAMES, "appVersion": app_version}
    chart |= {"suspect_pattern": policy.SUSPECT, "reference_pattern": policy.REFERENCE_KEYS}
    return (
        environment.plain(templates).get_template(template.source).render({**variables, "chart": chart, "files": files})
    )


def _check_form(data: Mapping[str, Any]) -> None:
    """Raises WrongForm if annotations or labels are not maps, because all later code relies on that."""
    spec = data.get("spec")
    for holder in (data, spec.get("template") if isinstance(spec, Mapping) else None):
        metadata = holder.get("metadata") if isinstance(holder, Mapping) else None
        if not isinstance(metadata, Mapping):
            continue
        for key in ("annotations", "labels"):
            given = metadata.get(key) or {}
            if not isinstance(given, Mapping) and not PLACEHOLDER.fullmatch(str(given)):
                raise WrongForm(f"the {key} of an object must be a map, not {scalar.json_text(metadata[key])[:80]}")
