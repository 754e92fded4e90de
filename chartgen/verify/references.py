"""Checks that the objects of a chart fit together.

References lead to an object, selectors match pods, and no object exists twice. An error is a mistake in a template, or in
names that the user has set.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.findings import Finding, Path, Span
from chartgen.kubernetes.merge_keys import is_built_in
from chartgen.kubernetes.parts import part
from chartgen.render import components
from chartgen.render.document import Document
from chartgen.values import Merged, tree
from chartgen.values.placeholders import FULL_NAME, placeholder
from chartgen.values.source import Source
from chartgen.verify import needs, origin
from chartgen.verify.needs import Need, Pod, namespace, readable, readable_labels

# a ConfigMap with the cluster's CA, which Kubernetes creates in every namespace
_CLUSTER_CA = "kube-root-ca.crt"
# the constraints that OpenShift creates itself (see its documentation, "Managing security context constraints")
_OF_OPENSHIFT = frozenset((
    "anyuid", "hostaccess", "hostmount-anyuid", "hostmount-anyuid-v2", "hostnetwork", "hostnetwork-v2",
    "nested-container", "node-exporter", "nonroot", "nonroot-v2", "privileged", "restricted", "restricted-v2",
    "restricted-v3",
))  # fmt: skip


class _Missing(NamedTuple):
    """Something that an object refers to and that does not exist. Of pods, `selector` has the labels that none has."""

    document: Document
    kind: str
    name: str
    selector: Collection[str] = ()

    def finding(self, chart: "_Chart", sources: Sequence[Source]) -> Finding:
        """The finding, at the value or patch that the reference comes from."""
        document = self.document
        place = next(chart.read_paths(self.name, document), ())
        spans = values.value_spans_of(place, sources) if place else _patch_of(document, self.name)
        if not spans:
            # a patch that removed the object, or changed the labels of the pods
            spans = tuple(chart.patched[key] for key in (self.name, *self.selector) if key in chart.patched)[:1]
        message = readable(f"the {document.kind} {document.name} needs a {self.kind} that does not exist")
        hint = f"{spans[0].source if document.written and spans else document.template} refers to it"
        if self.kind == "Secret":
            hint += "; if the cluster already has it, set its name in your values"
        return Finding("dangling-reference", message, path=place, spans=spans, found=readable(self.name), hint=hint)


def _patch_of(document: Document, name: str) -> tuple[Span, ...]:
    """The place of the patch or the user's object with the reference to this name; () if there is none."""
    if document.written:
        return origin.spans_of_text(document, name)
    for mark in reversed(document.marks):
        # a mark without a place is from a flag
        if mark.span is not None and str(name) in json.dumps(tree.at(document.data, mark.path), ensure_ascii=False):
            return (mark.span,)
    return ()


def _is_elsewhere(document: Document, name: str) -> bool:
    """True if an object that the user wrote refers to a name that does not begin as those of the chart."""
    return bool(document.written) and not name.startswith(placeholder(FULL_NAME))


class _Chart(NamedTuple):
    """Everything that objects can refer to.

    `pods` has the pods with a label, by their namespace, the label's name and its value. `services` has the ports of each Service,
    by number and by name. `user_texts` has the paths of each text that the user has set. `patched` has the places of the patches
    that removed an object, by its name, and of those that changed a label, by its key.
    """

    existing: Collection[Need]
    pods: Mapping[tuple[str, str, str], Sequence[Pod]]
    services: Mapping[str, Collection[str | int]]
    user_texts: Mapping[str, Sequence[Path]]
    patched: Mapping[str, Span]

    def missing(self, document: Document, needed: Iterable[Need]) -> Iterator[_Missing]:
        """Everything in `needed` that does not exist."""
        for need in needed:
            if need not in self.existing and not (need.is_object and self._is_outside(need, document)):
                yield _Missing(document, need.kind, str(need.name or ""))

    def _is_outside(self, need: Need, document: Document) -> bool:
        """True for an object that all clusters have, or whose name comes from the user."""
        of_openshift = need.kind == "SecurityContextConstraints" and need.name in _OF_OPENSHIFT
        if of_openshift or need.name == _CLUSTER_CA or _is_elsewhere(document, str(need.name)):
            return True
        return any(self.read_paths(need.name, document))

    def read_paths(self, text: Any, document: Document) -> Iterator[Path]:
        """The paths of the user's values with this text that the document read."""
        paths = self.user_texts.get(text, ())
        return (path for path in paths if any(each in document.reads for each in tree.upwards(path)))

    def selected(self, selector: Mapping[str, Any], document: Document) -> list[Pod]:
        """The pods with all labels of a selector, in the namespace of the document."""
        place = namespace(document)
        by_label = (self.pods.get((place, key, str(value)), ()) for key, value in selector.items())
        return [pod for pod in min(by_label, key=len) if selector.items() <= pod.labels.items()]


def check(
    documents: Sequence[Document],
    merged: Merged,
    created_secrets: Collection[str] = (),
    broken: Collection[Document] = (),
    removed: Mapping[str, Span] = {},
) -> list[Finding]:
    """Finds objects that exist twice, references to missing objects, and selectors that match no pod.

    `created_secrets` are Secrets that jobs and controllers of the release create. Objects whose name comes from a value of
    the user may exist outside the chart, so they do not count as missing. The same is true for references that a
    component declares as `dangling`. Objects in `broken` exist, but nothing else in them is checked. `removed` has the places of the
    patches that removed objects, by the objects' names.
    """
    whole = [document for document in documents if document not in broken]
    built_in = [document for document in whole if is_built_in(str(document.head.get("apiVersion")))]
    pods = [(document, pod) for document in built_in if (pod := needs.pod(document)) is not None]
    chart = _Chart(
        existing={
            *(Need(document.kind, document.name) for document in documents),
            *(Need("Secret", name) for name in created_secrets),
        },
        pods=_by_label(pod for _, pod in pods),
        services={document.name: _service_ports(document) for document in built_in if document.kind == "Service"},
        user_texts=_user_texts(merged.user),
        patched={**_changed_labels(documents), **removed},
    )
    with_variables = [text for text in chart.user_texts if "$(" in text]
    missing: list[_Missing] = []
    for document in built_in:
        missing += [*chart.missing(document, needs.of_object(document)), *_of_its_kind(document, chart)]
    for document, pod in pods:
        missing += chart.missing(document, pod.needs)
        # variables in text of the user may be defined where chartgen cannot see it
        texts = [text for text in with_variables if pod.undefined and any(chart.read_paths(text, document))]
        defined = {name for text in texts for name in needs.variables(text)}
        missing += chart.missing(document, [need for need in pod.undefined if need.name not in defined])
    expected = {dangling for component in components.shipped() for dangling in component.dangling} if missing else ()
    return [
        *_duplicates(documents),
        *_too_early(documents),
        *(
            each.finding(chart, merged.sources)
            for each in missing
            if (each.document.template, each.kind) not in expected
        ),
    ]


def _changed_labels(documents: Iterable[Document]) -> dict[str, Span]:
    marks = (mark for document in documents for mark in document.marks)
    return {str(mark.path[-1]): mark.span for mark in marks if "labels" in mark.path and mark.span is not None}


def _by_label(pods: Iterable[Pod]) -> dict[tuple[str, str, str], list[Pod]]:
    found: dict[tuple[str, str, str], list[Pod]] = {}
    for pod in pods:
        for key, value in pod.labels.items():
            found.setdefault((pod.namespace, key, str(value)), []).append(pod)
    return found


def _service_ports(document: Document) -> set[str | int]:
    ports = document.data["spec"].get("ports") or []
    return {part for port in ports for part in (port.get("port"), port.get("name"))}


def _user_texts(user: Mapping[str, Any]) -> dict[str, list[Path]]:
    """The paths of each text that differs from the default."""
    found: dict[str, list[Path]] = {}
    for path, value in tree.walk(user):
        if isinstance(value, str) and value != tree.at(schema.defaults(), path):
            found.setdefault(value, []).append(path)
    return found


def _duplicates(documents: Sequence[Document]) -> Iterator[Finding]:
    first: dict[tuple[str, str, str, str], Document] = {}
    for document in documents:
        version, kind, _, name = document.identity
        other = first.setdefault((version.rpartition("/")[0], kind, namespace(document), name), document)
        if other is not document:
            what = "the chart has two objects" if document.written else "two templates create the"
            message, spans = f"{what} {document.kind} {document.name}", origin.spans_of_text(document, document.name)
            found = f"{other.marks[0].by if other.written else other.template} and {document.template}"
            hint = "to change an object of the chart, use a patch" if document.written else ""
            yield Finding("object-twice", readable(message), spans=spans, found=found, hint=hint)


def _too_early(documents: Sequence[Document]) -> Iterator[Finding]:
    """Custom resources of the user whose definition is in the same chart. Helm looks for it before it installs anything."""
    for document in documents:
        is_custom = document.written and not is_built_in(str(document.head.get("apiVersion")))
        if not is_custom or (document.head["metadata"].get("annotations") or {}).get("helm.sh/hook"):
            continue
        group = str(document.head["apiVersion"]).partition("/")[0]
        definitions = (
            each.data["spec"]
            for each in documents
            if each.kind == "CustomResourceDefinition" and each.name.endswith(f".{group}")
        )
        if any(document.kind == spec["names"]["kind"] for spec in definitions):
            name = f"{document.kind} {readable(document.name)}"
            message = f"Helm cannot install the {name}: the same chart defines this kind"
            yield Finding("object-before-definition", message, spans=origin.spans_of_text(document, document.kind))


def _of_its_kind(document: Document, chart: _Chart) -> Iterator[_Missing]:
    """Missing pods and Services that objects of some kinds refer to."""
    match document.kind:
        case "Service":
            yield from _service(document, chart)
        case "Ingress":
            yield from _ingress(document, chart)
        case "PodDisruptionBudget":
            selector = (part(document.data, "spec").get("selector") or {}).get("matchLabels") or {}
            if "release" in selector and not chart.selected(selector, document):
                yield _Missing(document, "pod of the chart", readable_labels(selector), selector)
        case "StatefulSet":
            if name := document.data["spec"].get("serviceName"):
                yield from _missing_port(document, chart, name)
        case "MutatingWebhookConfiguration" | "ValidatingWebhookConfiguration":
            for webhook in document.data.get("webhooks") or ():
                if service := webhook["clientConfig"].get("service"):
                    yield from _missing_port(document, chart, service["name"], service.get("port", 443))


def _service(document: Document, chart: _Chart) -> Iterator[_Missing]:
    spec = document.data["spec"]
    selector = spec.get("selector")
    # without the release's label, it is a selector of the user
    if not isinstance(selector, dict) or "release" not in selector:
        return
    selected = chart.selected(selector, document)
    if not selected:
        yield _Missing(document, "pod of the chart", readable_labels(selector), selector)
        return
    for port in spec.get("ports") or ():
        target = port.get("targetPort")
        if isinstance(target, str) and not any(target in pod.ports for pod in selected):
            yield _Missing(document, "port of its pods", target)


def _ingress(document: Document, chart: _Chart) -> Iterator[_Missing]:
    for rule in part(document.data, "spec").get("rules") or ():
        for path in rule.get("http", {}).get("paths") or ():
            if "service" in path["backend"]:
                service = path["backend"]["service"]
                port = service["port"].get("number") or service["port"].get("name")
                yield from _missing_port(document, chart, service["name"], port)


def _missing_port(document: Document, chart: _Chart, name: str, port: str | int = "") -> Iterator[_Missing]:
    """A port that the Service does not have, or the Service itself."""
    if name not in chart.services:
        if not _is_elsewhere(document, name):
            yield _Missing(document, "Service", name)
    elif port and port not in chart.services[name]:
        yield _Missing(document, "port of a Service", f"{name}:{port}")
