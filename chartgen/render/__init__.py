"""Render the templates of all components into Kubernetes objects."""

import re
from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple, TypeVar

from chartgen.findings import KeyPath, Rejected
from chartgen.kubernetes.accessors import get_map
from chartgen.render import components, context, crds, environment, failures, pods, scalar
from chartgen.render.components import TemplateFile
from chartgen.render.context import EmbeddedTypeError
from chartgen.render.document import Document, parse_manifest, split_manifests
from chartgen.render.environment import ValuesEnvironment
from chartgen.render.template_cache import TemplateCache
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts
from chartgen.secrets import policy
from chartgen.values.access_tracking import ReadTracker, Section
from chartgen.values.placeholders import PLACEHOLDER

T = TypeVar("T")

_ONLY_IF = re.compile(r"^#\s*helm-if:\s*(.+?)\s*$", re.MULTILINE)
_CACHE = TemplateCache()


class RenderResult(NamedTuple):
    """The result of rendering a chart's templates."""

    documents: tuple[Document, ...]
    # the names of the Secrets that the release's Jobs and controllers create at run time
    secrets: frozenset[str]
    # the content of each file in `templates/` that has no objects, such as NOTES.txt, by path
    text_files: Mapping[str, str]


class ComponentConditions(NamedTuple):
    """The results of the expressions in the `component.yaml` files."""

    # whether each component is enabled
    enabled: Mapping[str, bool]
    # the value paths that each expression read, by component name or `components.format_condition_key`
    reads: Mapping[str, frozenset[KeyPath]]
    # the name suffixes of the Secrets that each component creates at run time
    secrets: Mapping[str, Sequence[str]]
    # whether each named condition is true
    results: Mapping[str, bool]

    def list_secrets(self, *, only_remaining: bool = False) -> list[str]:
        """Return the name suffixes of the generated Secrets: all, or only those that remain after an uninstall."""
        selected = (each for each in components.load_components() if each.secrets_remain or not only_remaining)
        return [suffix for component in selected for suffix in self.secrets[component.name]]


def render_components(
    values: Section,
    facts: Facts,
    only: str = "",
    kube_version: tuple[int, int] | None = None,
    templates: ValuesEnvironment | None = None,
    *,
    skip_failures: bool = False,
) -> RenderResult:
    """Render the enabled components, ordered by directory and file name.

    `templates` is the environment for install-time values, if there are any. With `skip_failures`, templates that fail
    are skipped. With `only`, just the templates whose output file name contains that string are rendered.

    Raise `Rejected` if a template cannot write a value; the finding points to the template line.
    """
    findings = [*failures.check_name_overrides(values)]
    if findings and skip_failures:
        return RenderResult((), frozenset(), {})
    if findings:
        raise Rejected(findings)

    def list_crds() -> list[str]:
        """Return the names of the chart's CRDs, and record the values that select them as read."""
        for crd in crds.load_crds(consul_versions.get_current_version().name):
            values.reads.paths |= conditions.reads[components.format_condition_key("crds", crd.when)]
        return sorted(crd.name for crd in _select_crds(conditions, facts))

    variables, common_reads = values.reads.track_reads(
        lambda: context.build_template_context(values, facts, kube_version, templates, list_crds)
    )

    def compute_cached(
        template: Hashable, compute: Callable[[], T], read_paths: frozenset[KeyPath] = common_reads
    ) -> T:
        """Return the result of `compute`, reusing an earlier result if the values it depends on are unchanged."""

        def compute_with_reads() -> T:
            values.reads.paths |= read_paths
            return compute()

        if templates is not None:
            return compute()
        return _CACHE.get_or_compute(
            (template, consul_versions.get_current_version(), kube_version, read_paths), values, compute_with_reads
        )

    conditions = compute_cached(
        components.EXPRESSIONS_TEMPLATE,
        partial(_evaluate_conditions, templates or environment.get_shared_environment(), variables, values.reads),
    )
    documents: list[Document] = []
    for component in components.load_components():
        for template in component.templates if conditions.enabled[component.name] else ():
            if only not in template.output:
                continue
            earlier_reads = common_reads | conditions.reads[component.name]
            try:
                render_template = partial(_render_documents, template, variables, values.reads, earlier_reads)
                documents += compute_cached(template, render_template, earlier_reads)
            except Exception as error:
                # report it at the template line instead of as a traceback
                findings.append(failures.convert_template_error(template, error, values))
    if conditions.enabled["crds"]:
        selected_crds = tuple(crd for crd in _select_crds(conditions, facts) if only in crd.file)
        earlier_reads = common_reads | conditions.reads["crds"]
        reads = [
            earlier_reads | conditions.reads[components.format_condition_key("crds", crd.when)] for crd in selected_crds
        ]
        files = tuple(crd.file for crd in selected_crds)
        documents += compute_cached(
            files, partial(_render_crds, selected_crds, variables, reads), earlier_reads.union(*reads)
        )
    texts = {}
    summary = {
        "files": {document.template for document in documents},
        "remaining_hooks": _list_remaining_hooks(documents),
        "remaining_secrets": conditions.list_secrets(only_remaining=True),
    }
    for template in components.list_text_templates() if not only and not findings and not skip_failures else ():
        try:
            texts[template.output] = _render_text_file(templates, template, {**variables, **summary})
        except Exception as error:
            findings.append(failures.convert_template_error(template, error, values))
    if findings and not skip_failures:
        raise Rejected(findings)
    secrets = frozenset(variables["name"](suffix) for suffix in conditions.list_secrets())
    return RenderResult(pods.apply_pod_options(documents, values.get(pods.KEY)), secrets, texts)


def list_generated_secrets(values: Section, facts: Facts, *, only_remaining: bool = False) -> list[str]:
    """Return the name suffixes of the Secrets that the release creates at run time, as `list_secrets` does."""
    variables = context.build_template_context(values, facts)
    conditions = _evaluate_conditions(environment.get_shared_environment(), variables, values.reads)
    return conditions.list_secrets(only_remaining=only_remaining)


def _evaluate_conditions(
    templates: ValuesEnvironment, variables: Mapping[str, Any], reads: ReadTracker
) -> ComponentConditions:
    """Evaluate the expressions in all `component.yaml` files, recording the values that each expression reads."""
    paths_by_name: dict[str, frozenset[KeyPath]] = {}

    def record_reads(name: str, value: Any) -> bool:
        paths_by_name[name] = reads.pop_paths()
        return bool(value)

    template = templates.get_template(components.EXPRESSIONS_TEMPLATE)
    module: Any = template.make_module({**variables, "record_reads": record_reads})
    reads.paths.update(*paths_by_name.values())
    return ComponentConditions(module.when, paths_by_name, module.secrets, module.conditions)


def _select_crds(conditions: ComponentConditions, facts: Facts) -> list[crds.CrdFile]:
    """Return the enabled CRDs, except CRDs that another owner has already installed."""
    return [
        crd
        for crd in crds.load_crds(consul_versions.get_current_version().name)
        if conditions.results[crd.when] and crd.name not in facts.existing_crds
    ]


def _render_documents(
    template: TemplateFile, variables: Mapping[str, Any], reads: ReadTracker, earlier_reads: frozenset[KeyPath]
) -> tuple[Document, ...]:
    """Render a template into documents. `earlier_reads` is added to the `reads` of each document."""
    text, read_paths = reads.track_reads(partial(variables["script"], template.source))
    documents = []
    for manifest in split_manifests(text):
        data = parse_manifest(manifest)
        if isinstance(data, dict) and data:
            _validate_metadata_types(data)
            condition = _ONLY_IF.search(manifest) if "helm-if:" in manifest else None
            documents.append(
                Document(data, template.output, condition[1] if condition else "", reads=read_paths | earlier_reads)
            )
    return tuple(documents)


def _render_crds(
    crd_files: Sequence[crds.CrdFile], variables: Mapping[str, Any], reads: Sequence[frozenset[KeyPath]]
) -> tuple[Document, ...]:
    """Return a labeled document for each CRD. `reads` holds the value paths that each CRD depends on."""
    labels = variables["labels"]("crd")
    return tuple(
        replace(crds.build_crd_document(crd, labels), reads=read_paths)
        for crd, read_paths in zip(crd_files, reads, strict=True)
    )


def _list_remaining_hooks(documents: Sequence[Document]) -> dict[str, list[str]]:
    """Return the kinds of the hook objects that Helm never deletes, by object name."""
    kinds: dict[str, list[str]] = {}
    for document in documents:
        annotations = get_map(document.head.get("metadata"), "annotations")
        if "helm.sh/hook" in annotations and "hook-succeeded" not in str(annotations.get("helm.sh/hook-delete-policy")):
            kinds.setdefault(document.name, []).append(document.kind)
    return kinds


def _render_text_file(templates: ValuesEnvironment | None, template: TemplateFile, variables: Mapping[str, Any]) -> str:
    """Render a chart file without Kubernetes objects, such as NOTES.txt."""
    app_version = components.get_app_version(variables["values"])
    chart = {**components.load_chart_metadata(), **components.CHART_CONSTANTS, "appVersion": app_version}
    chart |= {"suspect_pattern": policy.SUSPECT, "reference_pattern": policy.REFERENCE_KEYS}
    return (
        environment.get_helm_file_environment(templates)
        .get_template(template.source)
        .render({**variables, "chart": chart})
    )


def _validate_metadata_types(data: Mapping[str, Any]) -> None:
    """Raise `EmbeddedTypeError` if an object's annotations or labels are not maps."""
    spec = data.get("spec")
    for owner in (data, spec.get("template") if isinstance(spec, Mapping) else None):
        metadata = owner.get("metadata") if isinstance(owner, Mapping) else None
        if not isinstance(metadata, Mapping):
            continue
        for key in ("annotations", "labels"):
            entries = metadata.get(key) or {}
            if not isinstance(entries, Mapping) and not PLACEHOLDER.fullmatch(str(entries)):
                raise EmbeddedTypeError(
                    f"`metadata.{key}` must be a map, not {scalar.format_inline_json(metadata[key])[:80]}"
                )
