"""Validate that the objects of a chart are consistent with each other.

References must resolve, selectors must match pods, and no object may be defined twice. A violation is a mistake in a
template or in a name that the user set.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.findings import Finding, KeyPath, Span
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.merge_keys import is_built_in_api_version
from chartgen.manifests import origin, reference_extraction
from chartgen.manifests.reference_extraction import (
    CLUSTER_CA,
    ObjectReference,
    PodSummary,
    format_selector,
    get_namespace,
    mask_placeholders,
)
from chartgen.render import components
from chartgen.render.document import Document
from chartgen.values import MergedValues, tree
from chartgen.values.placeholders import FULL_NAME, make_placeholder
from chartgen.values.source import Source

# the SecurityContextConstraints built into OpenShift (see "Managing security context constraints" in its documentation)
_OPENSHIFT_SCCS = frozenset((
    "anyuid", "hostaccess", "hostmount-anyuid", "hostmount-anyuid-v2", "hostnetwork", "hostnetwork-v2",
    "nested-container", "node-exporter", "nonroot", "nonroot-v2", "privileged", "restricted", "restricted-v2",
    "restricted-v3",
))  # fmt: skip


class _DanglingReference(NamedTuple):
    """A reference to a missing object, port or variable, or a selector that matches no pod."""

    # the object that contains the reference
    document: Document
    kind: str
    name: str
    # the label keys, if the reference is a pod selector
    selector: Collection[str] = ()

    def to_finding(self, chart: "_ChartIndex", sources: Sequence[Source]) -> Finding:
        """Build the finding, located at the value or patch that produced the reference."""
        document = self.document
        path = next(chart.find_value_paths(self.name, document), ())
        spans = values.find_value_spans(path, sources) if path else _locate_patch(document, self.name)
        if not spans:
            # a patch that removed the object, or changed the labels of the pods
            spans = tuple(chart.patched[key] for key in (self.name, *self.selector) if key in chart.patched)[:1]
        message = mask_placeholders(f"{document.kind} {document.name} references a {self.kind} that does not exist")
        hint = f"the reference is in {spans[0].source if document.field_spans and spans else document.template}"
        if self.kind == "Secret":
            hint += "; if the Secret already exists in the cluster, set its name in your values"
        return Finding(
            "dangling-reference", message, path=path, spans=spans, found=mask_placeholders(self.name), hint=hint
        )


def _locate_patch(document: Document, name: str) -> tuple[Span, ...]:
    """Return the location of the patch or extra manifest that refers to a name; () if there is none."""
    if document.field_spans:
        return origin.locate_string(document, name)
    for mark in reversed(document.changed_fields):
        # a mark without a location comes from a flag
        if mark.span is not None and str(name) in json.dumps(
            tree.get_value(document.data, mark.path), ensure_ascii=False
        ):
            return (mark.span,)
    return ()


def _is_external_name(document: Document, name: str) -> bool:
    """Return whether `document` is an extra manifest and `name` lacks the chart's name prefix."""
    return bool(document.field_spans) and not name.startswith(make_placeholder(FULL_NAME))


class _ChartIndex(NamedTuple):
    """An index of everything that a chart's objects can refer to."""

    # the chart's objects, and the Secrets that its jobs and controllers create
    existing: Collection[ObjectReference]
    # the pod templates by (namespace, label key, label value)
    pods: Mapping[tuple[str, str, str], Sequence[PodSummary]]
    # the port numbers and port names of each Service
    services: Mapping[str, Collection[str | int]]
    # the key paths of each non-default string that the user set
    user_strings: Mapping[str, Sequence[KeyPath]]
    # the locations of the patches that removed an object (by object name) or changed a label (by label key)
    patched: Mapping[str, Span]

    def find_dangling(self, document: Document, references: Iterable[ObjectReference]) -> Iterator[_DanglingReference]:
        """Yield each of the `references` that does not resolve."""
        for reference in references:
            if reference not in self.existing and not (reference.is_object and self._is_external(reference, document)):
                yield _DanglingReference(document, reference.kind, str(reference.name or ""))

    def _is_external(self, reference: ObjectReference, document: Document) -> bool:
        """Return whether the referenced object may exist outside the chart: it is built in, or the user named it."""
        is_openshift_scc = reference.kind == "SecurityContextConstraints" and reference.name in _OPENSHIFT_SCCS
        if is_openshift_scc or reference.name == CLUSTER_CA or _is_external_name(document, str(reference.name)):
            return True
        return any(self.find_value_paths(reference.name, document))

    def find_value_paths(self, text: Any, document: Document) -> Iterator[KeyPath]:
        """Yield the path of each user value that equals `text` and was read by the document's template."""
        paths = self.user_strings.get(text, ())
        return (path for path in paths if any(ancestor in document.reads for ancestor in tree.iter_ancestors(path)))

    def select_pods(self, selector: Mapping[str, Any], document: Document) -> list[PodSummary]:
        """Return the pods in the document's namespace that match a selector."""
        document_namespace = get_namespace(document)
        by_label = (self.pods.get((document_namespace, key, str(value)), ()) for key, value in selector.items())
        return [pod for pod in min(by_label, key=len) if selector.items() <= pod.labels.items()]


def check_object_references(
    documents: Sequence[Document],
    merged: MergedValues,
    created_secrets: Collection[str] = (),
    broken: Collection[Document] = (),
    removed: Mapping[str, Span] = {},
) -> list[Finding]:
    """Report duplicate objects, dangling references, and selectors that match no pod.

    `created_secrets` are Secrets that the release's jobs and controllers create. An object whose name comes from a
    user's value may exist outside the chart, so it does not count as missing; neither does a reference that a component
    declares as `dangling`. Objects in `broken` count as existing, but their references are not checked. `removed` maps
    the name of each object that a patch removed to the location of that patch.
    """
    valid = [document for document in documents if document not in broken]
    built_in = [document for document in valid if is_built_in_api_version(str(document.head.get("apiVersion")))]
    pods = [
        (document, pod) for document in built_in if (pod := reference_extraction.summarize_pod(document)) is not None
    ]
    chart = _ChartIndex(
        existing={
            *(ObjectReference(document.kind, document.name) for document in documents),
            *(ObjectReference("Secret", name) for name in created_secrets),
        },
        pods=_index_pods_by_label(pod for _, pod in pods),
        services={
            document.name: _collect_service_ports(document) for document in built_in if document.kind == "Service"
        },
        user_strings=_index_user_strings(merged.user),
        patched={**_locate_patched_labels(documents), **removed},
    )
    with_variables = [text for text in chart.user_strings if "$(" in text]
    missing: list[_DanglingReference] = []
    for document in built_in:
        missing += [
            *chart.find_dangling(document, reference_extraction.find_object_references(document)),
            *_find_dangling_selectors_and_services(document, chart),
        ]
    for document, pod in pods:
        missing += chart.find_dangling(document, pod.references)
        # variables in the user's strings may be defined where chartgen cannot see them
        texts = [
            text for text in with_variables if pod.undefined_variables and any(chart.find_value_paths(text, document))
        ]
        defined = {name for text in texts for name in reference_extraction.list_variable_references(text)}
        missing += chart.find_dangling(
            document, [reference for reference in pod.undefined_variables if reference.name not in defined]
        )
    expected = (
        {dangling for component in components.load_components() for dangling in component.dangling} if missing else ()
    )
    return [
        *_check_duplicate_objects(documents),
        *_check_resources_of_bundled_crds(documents),
        *(
            reference.to_finding(chart, merged.sources)
            for reference in missing
            if (reference.document.template, reference.kind) not in expected
        ),
    ]


def _locate_patched_labels(documents: Iterable[Document]) -> dict[str, Span]:
    """Return the location of each patch that changes a label, by label key."""
    marks = (mark for document in documents for mark in document.changed_fields)
    return {str(mark.path[-1]): mark.span for mark in marks if "labels" in mark.path and mark.span is not None}


def _index_pods_by_label(pods: Iterable[PodSummary]) -> dict[tuple[str, str, str], list[PodSummary]]:
    """Group pods by (namespace, label key, label value)."""
    index: dict[tuple[str, str, str], list[PodSummary]] = {}
    for pod in pods:
        for key, value in pod.labels.items():
            index.setdefault((pod.namespace, key, str(value)), []).append(pod)
    return index


def _collect_service_ports(document: Document) -> set[str | int]:
    """Return the numbers and names of a Service's ports."""
    ports = document.data["spec"].get("ports") or []
    return {identifier for port in ports for identifier in (port.get("port"), port.get("name"))}


def _index_user_strings(user: Mapping[str, Any]) -> dict[str, list[KeyPath]]:
    """Return the key paths of the user's non-default strings, keyed by string."""
    paths: dict[str, list[KeyPath]] = {}
    for path, value in tree.walk_tree(user):
        if isinstance(value, str) and value != tree.get_value(schema.load_defaults(), path):
            paths.setdefault(value, []).append(path)
    return paths


def _check_duplicate_objects(documents: Sequence[Document]) -> Iterator[Finding]:
    """Report each object with the same API group, kind, namespace and name as an earlier object."""
    first_seen: dict[tuple[str, str, str, str], Document] = {}
    for document in documents:
        version, kind, _, name = document.identity
        other = first_seen.setdefault((version.rpartition("/")[0], kind, get_namespace(document), name), document)
        if other is not document:
            prefix = "the chart already contains" if document.field_spans else "two templates create"
            message, spans = f"{prefix} {document.kind} {document.name}", origin.locate_string(document, document.name)
            origins = (
                f"{other.changed_fields[0].changed_by if other.field_spans else other.template} and {document.template}"
            )
            hint = "use a patch to change one of the chart's objects" if document.field_spans else ""
            yield Finding("object-twice", mask_placeholders(message), spans=spans, found=origins, hint=hint)


def _check_resources_of_bundled_crds(documents: Sequence[Document]) -> Iterator[Finding]:
    """Report extra manifests whose CRD is in the same chart. Helm resolves all kinds before it installs anything."""
    for document in documents:
        is_custom = document.field_spans and not is_built_in_api_version(str(document.head.get("apiVersion")))
        if not is_custom or (document.head["metadata"].get("annotations") or {}).get("helm.sh/hook"):
            continue
        group = str(document.head["apiVersion"]).partition("/")[0]
        bundled_kinds = (
            tree.get_value(other.data, ("spec", "names", "kind"))
            for other in documents
            if other.kind == "CustomResourceDefinition" and other.name.endswith(f".{group}")
        )
        if document.kind in bundled_kinds:
            name = f"{document.kind} {mask_placeholders(document.name)}"
            message = f"Helm cannot install {name} because its CRD is in the same chart"
            yield Finding("object-before-definition", message, spans=origin.locate_string(document, document.kind))


def _find_dangling_selectors_and_services(document: Document, chart: _ChartIndex) -> Iterator[_DanglingReference]:
    """Yield the unresolved selectors and Service references of an object, depending on its kind."""
    match document.kind:
        case "Service":
            yield from _find_dangling_in_service(document, chart)
        case "Ingress":
            yield from _find_dangling_in_ingress(document, chart)
        case "PodDisruptionBudget":
            selector = (get_map(document.data, "spec").get("selector") or {}).get("matchLabels") or {}
            if "release" in selector and not chart.select_pods(selector, document):
                yield _DanglingReference(document, "pod", format_selector(selector), selector)
        case "StatefulSet":
            if name := document.data["spec"].get("serviceName"):
                yield from _find_dangling_service_port(document, chart, name)
        case "MutatingWebhookConfiguration" | "ValidatingWebhookConfiguration":
            for webhook in document.data.get("webhooks") or ():
                if service := webhook["clientConfig"].get("service"):
                    yield from _find_dangling_service_port(document, chart, service["name"], service.get("port", 443))


def _find_dangling_in_service(document: Document, chart: _ChartIndex) -> Iterator[_DanglingReference]:
    """Yield the Service's selector if it matches no pod, or else each named target port that the pods lack."""
    spec = document.data["spec"]
    selector = spec.get("selector")
    # a selector without the release label is the user's own
    if not isinstance(selector, dict) or "release" not in selector:
        return
    selected = chart.select_pods(selector, document)
    if not selected:
        yield _DanglingReference(document, "pod", format_selector(selector), selector)
        return
    for port in spec.get("ports") or ():
        target = port.get("targetPort")
        if isinstance(target, str) and not any(target in pod.ports for pod in selected):
            yield _DanglingReference(document, "target port", target)


def _find_dangling_in_ingress(document: Document, chart: _ChartIndex) -> Iterator[_DanglingReference]:
    """Yield each backend Service or Service port of an Ingress that does not exist."""
    for rule in get_map(document.data, "spec").get("rules") or ():
        for path in rule.get("http", {}).get("paths") or ():
            if "service" in path["backend"]:
                service = path["backend"]["service"]
                port = service["port"].get("number") or service["port"].get("name")
                yield from _find_dangling_service_port(document, chart, service["name"], port)


def _find_dangling_service_port(
    document: Document, chart: _ChartIndex, name: str, port: str | int = ""
) -> Iterator[_DanglingReference]:
    """Yield a dangling reference if a Service, or the given port on it, does not exist."""
    if name not in chart.services:
        if not _is_external_name(document, name):
            yield _DanglingReference(document, "Service", name)
    elif port and port not in chart.services[name]:
        yield _DanglingReference(document, "Service port", f"{name}:{port}")
