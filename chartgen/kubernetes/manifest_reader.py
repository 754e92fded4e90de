"""Parse manifests, and strip the fields that a cluster adds to objects."""

import re
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any

from chartgen.discovery.installers import reject_deployment_objects
from chartgen.findings import Finding, Rejected, Span, has_errors
from chartgen.kubernetes.accessors import get_map
from chartgen.values.files import detect_encoding
from chartgen.values.findings import reject
from chartgen.values.yaml_reader import YamlReader
from chartgen.values.yaml_text import YamlText

# Limits for a whole file. The largest Consul release has about 150 objects and 30,000 values.
MAX_OBJECTS = 5_000
MAX_VALUES = 500_000
# Errors in a values file that Helm accepts in manifests: the last of two equal keys wins, and unknown tags are ignored.
_ACCEPTED_BY_HELM = ("duplicate-key", "bad-tag")
_CONTENT = re.compile(r"^[ \t]*[^\s#]", re.MULTILINE)
_DOCUMENT_SEPARATOR = re.compile(r"^---(?=\s|$).*$", re.MULTILINE)
# fields that the API server, controllers, Helm and kubectl add to an object
_ADDED_METADATA = (
    "creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "finalizers", "generation", "managedFields",
    "ownerReferences", "resourceVersion", "selfLink", "uid",
)  # fmt: skip
_ADDED_ANNOTATIONS = (
    "deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation",
    "kubectl.kubernetes.io/last-applied-configuration", "meta.helm.sh/release-name", "meta.helm.sh/release-namespace",
)  # fmt: skip
_ADDED_TO_SERVICES = ("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort")


def parse_if_manifests(name: str, data: bytes) -> list[Mapping[str, Any]]:
    """Parse a file with `parse_manifests` if it looks like manifests; otherwise return an empty list.

    Raise `Rejected` for the objects of a deployment tool, such as a HelmRelease.
    """
    text = data.decode(detect_encoding(data), errors="replace").removeprefix("\ufeff")
    objects = parse_manifests(name, text) if _is_likely_manifest(text) else []
    reject_deployment_objects(name, objects)
    return objects


def parse_manifests(name: str, text: str) -> list[Mapping[str, Any]]:
    """Parse manifests as Helm does, expanding Lists. Raise `Rejected` on invalid or oversized input."""
    documents = [*islice(_split_documents(text), MAX_OBJECTS + 1)]
    if len(documents) > MAX_OBJECTS:
        raise _make_limit_error(name, f"{MAX_OBJECTS:,} objects")
    parsed: list[Mapping[str, Any]] = []
    values_left = MAX_VALUES
    for line_offset, document in documents:
        data, value_count = _parse_document(name, document, line_offset, values_left)
        values_left -= value_count
        parsed += _flatten_lists(name, data)
        if len(parsed) > MAX_OBJECTS:
            raise _make_limit_error(name, f"{MAX_OBJECTS:,} objects")
    return parsed


def _parse_document(name: str, text: str, line_offset: int, max_values: int) -> tuple[Any, int]:
    """Parse one YAML document; return its data and its number of values."""
    reader = YamlReader(YamlText(text, name), max_nodes=max_values, ignored_codes=_ACCEPTED_BY_HELM)
    try:
        data = reader.parse_document()
        if has_errors(reader.findings):
            raise Rejected(reader.findings)
    except Rejected as rejected:
        if rejected.diagnostics[0].code == "too-many-values":
            raise _make_limit_error(name, f"{MAX_VALUES:,} values") from None
        if not line_offset:
            raise
        # parse again with padding to get the file's line numbers; padding every document would be quadratic
        return _parse_document(name, "\n" * line_offset + text, 0, max_values)
    return data, reader.node_count


def _make_limit_error(name: str, limit: str) -> Rejected:
    message = f"{name} exceeds the limit of {limit} for manifests"
    hint = "pass only the Consul release's manifests, as printed by `helm get manifest`"
    return Rejected([Finding("too-many-values", message, spans=(Span(name, 0, 0),), hint=hint)])


def _is_likely_manifest(text: str) -> bool:
    """Return whether the first million characters of YAML or JSON text have both an `apiVersion` and a `kind` key."""
    start = text[:1_000_000]
    # JSON documents can be manifests too
    if start.lstrip()[:1] == "{" or re.search(r"^\{", start, re.MULTILINE):
        return '"apiVersion"' in start and '"kind"' in start
    return bool(re.search(r"^apiVersion:", start, re.MULTILINE) and re.search(r"^kind:", start, re.MULTILINE))


def _split_documents(text: str) -> Iterator[tuple[int, str]]:
    """Yield each nonempty YAML document with the number of lines before it."""
    line_offset = 0
    for document in _DOCUMENT_SEPARATOR.split(text):
        if _CONTENT.search(document):
            yield line_offset, document
        line_offset += document.count("\n")


def _flatten_lists(name: str, data: Any) -> Iterator[Mapping[str, Any]]:
    """Yield an object, or the items of a List object. Raise `Rejected` if the data is not a Kubernetes object."""
    if data is None:
        return
    is_list = isinstance(data, Mapping) and str(data.get("kind", "")).endswith("List")
    if is_list and isinstance(data.get("items"), list):
        for object_ in data["items"]:
            yield from _flatten_lists(name, object_)
        return
    if not isinstance(data, Mapping) or not data.get("kind") or not get_map(data, "metadata").get("name"):
        message = f"{name} contains a document that is not a Kubernetes object"
        reject("no-object", message, name)
    yield data


def strip_cluster_fields_if_live(data: Mapping[str, Any]) -> Mapping[str, Any]:
    """Strip cluster-added fields from a live object; return any other object unchanged."""
    return strip_cluster_fields(data) if _is_live_object(data) else data


def _is_live_object(data: Mapping[str, Any]) -> bool:
    """Return whether an object was read from a cluster."""
    return not get_map(data, "metadata").keys().isdisjoint(("uid", "resourceVersion"))


def strip_cluster_fields(data: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return an object from `kubectl get -o yaml` without the fields that the cluster added."""
    metadata = get_map(data, "metadata")
    helm_label = ("app.kubernetes.io/managed-by", "Helm")
    labels = dict(label for label in get_map(metadata, "labels").items() if label != helm_label)
    annotations = {
        key: value for key, value in get_map(metadata, "annotations").items() if key not in _ADDED_ANNOTATIONS
    }
    kept = {key: value for key, value in metadata.items() if key not in _ADDED_METADATA}
    for key, remaining in (("labels", labels), ("annotations", annotations)):
        kept.pop(key, None)
        if remaining:
            kept[key] = remaining
    stripped = {key: value for key, value in data.items() if key != "status"} | {"metadata": kept}
    if _is_live_object(data) and data.get("kind") == "Service":
        stripped["spec"] = {
            key: value
            for key, value in get_map(data, "spec").items()
            if key not in _ADDED_TO_SERVICES or (key, value) == ("clusterIP", "None")
        }
    return stripped
