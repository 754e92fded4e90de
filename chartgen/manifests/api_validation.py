"""Report objects that the API server rejects, including names that exceed their length limit."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Any, NamedTuple, TypeAlias

from chartgen import schema, values
from chartgen.findings import Finding, KeyPath, format_path
from chartgen.kubernetes import cross_field, fields, names
from chartgen.kubernetes.accessors import as_map, iter_list_items
from chartgen.kubernetes.cross_field import ObjectFinding
from chartgen.kubernetes.kube_version import OLDEST_MAINTAINED
from chartgen.manifests import origin
from chartgen.manifests.reference_extraction import mask_placeholders
from chartgen.render.document import Document
from chartgen.values import MergedValues, tree
from chartgen.values.placeholders import PLACEHOLDER, PLACEHOLDER_START, decode_placeholders

# the values that set the prefix of all object names
_PREFIXES: tuple[KeyPath, ...] = (("fullnameOverride",), ("global", "name"))
# the length of the shortest name prefix that a release can have without nameOverride
_MIN_PREFIX_LENGTH = len("r-consul")
_GATEWAYS = ("ingressGateways", "terminatingGateways")


def check_api_constraints(
    documents: Sequence[Document],
    merged: MergedValues,
    version: tuple[int, int] | None,
    *,
    cross_field_checks: bool = True,
) -> list[Finding]:
    """Report the fields and names that Kubernetes rejects. `version` defaults to the oldest maintained version.

    Only the metadata of custom resources is validated. If `cross_field_checks` is false, cross-field findings are
    omitted.
    """
    findings: dict[tuple[KeyPath, str], Finding] = {}
    # pre-rendered documents are CRDs
    checked = [(document, _validate_document(document, version)) for document in documents if not document.text]
    longest = max(values.iter_strings(merged.user), key=lambda entry: len(entry[1]), default=((), ""))
    for document, (field_findings, _, _) in checked:
        if not field_findings:
            continue
        too_long = {text for text, limit in names.iter_length_limits(document.data) if len(text) > limit}
        for field_finding in field_findings:
            value = _get_deepest_value(document.data, field_finding.path)
            if (isinstance(value, str) and value in too_long) or (
                field_finding.is_cross_field and not cross_field_checks
            ):
                # _check_object_names reports strings that are too long
                continue
            value_path, spans = origin.find_field_origin(document, field_finding.path, value, merged)
            if not value_path and not spans and isinstance(value, str) and len(value) > cross_field.MAX_DATA_BYTES // 2:
                value_path = longest[0]
                spans = values.find_value_spans(value_path, merged.sources)
            if not value_path and not spans and (removed := schema.find_nulled_defaults(merged.user)):
                # for example, a container has no image because of `global.image: null`
                similar = [path for path in removed if str(path[-1]).startswith(str(field_finding.path[-1]))]
                value_path = (similar or removed)[0]
                spans = values.find_value_spans(value_path, merged.sources)
            name = mask_placeholders(f"{document.kind} {document.name}")
            if field_finding.code == "no-such-field":
                message, field = (
                    f"unknown field {field_finding.path[-1]} in {name}",
                    format_path(field_finding.path),
                )
                expected = f"a field of {format_path(field_finding.path[:-1])}"
                hint = f"did you mean {field_finding.expected}?" if field_finding.expected else ""
            else:
                message, field = (
                    field_finding.message,
                    mask_placeholders(format_path(field_finding.path)) + (f" in {name}" if value_path else ""),
                )
                if field_finding.code == "refused-by-kubernetes":
                    subject = format_path(value_path) or name
                    message = f"Kubernetes will reject {subject}: {mask_placeholders(field_finding.message)}"
                expected, hint = (
                    mask_placeholders(field_finding.expected),
                    origin.suggest_bug_report(document, value_path, spans),
                )
            finding = Finding(
                field_finding.code, message, path=value_path, spans=spans, found=field, expected=expected, hint=hint
            )
            # not even lenient mode compiles a pod whose container is not a map
            if field_finding.is_malformed and field_finding.path[-2:-1] in (("containers",), ("initContainers",)):
                finding = replace(finding, weight="refused")
            findings.setdefault((value_path or tuple(map(str, spans)), field_finding.message), finding)
    return [*findings.values(), *_check_object_names(checked, merged)]


# (string, maximum length, number of literal characters, occurrences of the release's name prefix)
_LongString: TypeAlias = tuple[str, int, int, int]


class _ObjectValidation(NamedTuple):
    """The result of validating one object."""

    field_findings: Sequence[ObjectFinding]
    # the name and label values that may exceed their length limit at install time
    long_strings: Sequence[_LongString]
    # a description of the required name format, or None if the name is valid
    expected_name_format: str | None


# the charts of a fleet share most objects; this cache saves 15% of the time per chart
@lru_cache(2000)
def _validate_document(document: Document, version: tuple[int, int] | None) -> _ObjectValidation:
    """Validate the fields and name of one object, and collect the strings that may be too long."""
    name_format = names.get_name_format(document.head, version or OLDEST_MAINTAINED)
    expected = name_format(document.name) if name_format and not PLACEHOLDER.search(document.name) else None
    field_findings = [*fields.validate_object(document.data, version)]
    return _ObjectValidation(field_findings, [*_iter_long_strings(names.iter_length_limits(document.data))], expected)


def find_invalid_extra_manifests(documents: Iterable[Document], version: tuple[int, int] | None) -> list[Document]:
    """Return the extra manifests that have invalid fields. They may lack fields that other checks rely on."""
    return [
        document
        for document in documents
        if document.field_spans and _validate_document(document, version).field_findings
    ]


def has_malformed_object(documents: Iterable[Document], version: tuple[int, int] | None) -> bool:
    """Return whether an object has a field of the wrong type or lacks a required field."""
    return any(
        finding.is_malformed
        for document in documents
        # pre-rendered documents are CRDs
        if not document.text
        for finding in _validate_document(document, version).field_findings
    )


def _get_deepest_value(node: Any, path: KeyPath) -> Any:
    """Return the value at a path, or at the longest prefix of the path that exists."""
    for key in path:
        is_item = isinstance(node, list) and isinstance(key, int) and key < len(node)
        if not is_item and not (isinstance(node, Mapping) and key in node):
            break
        node = node[key]
    return node


def _check_object_names(
    checked: Iterable[tuple[Document, _ObjectValidation]], merged: MergedValues
) -> Iterator[Finding]:
    """Report invalid names, and names and label values that are too long.

    Every name in an extra manifest is reported. For rendered objects, only the worst name per value is reported.
    """
    worst: dict[KeyPath, tuple[int, Finding]] = {}
    # the prefix for a one-letter release name
    shortest_prefix = f"r-{merged.effective.get('nameOverride') or 'consul'}"[:63]
    for document, (_, long_texts, expected) in checked:
        sizes = [(text, limit, fixed + count * len(shortest_prefix), count) for text, limit, fixed, count in long_texts]
        too_long = [entry for entry in sizes if entry[2] > entry[1]]
        if document.field_spans:
            problems = [(text, f"at most {limit} characters") for text, limit, _, _ in too_long]
            for text, requirement in [*problems, *([(document.name, expected)] if expected else [])]:
                name = mask_placeholders(document.name)
                message = f"Kubernetes will reject {document.kind} {name}: invalid name or label"
                spans = origin.locate_string(document, text)
                yield Finding(
                    "refused-by-kubernetes", message, spans=spans, found=mask_placeholders(text), expected=requirement
                )
            continue
        for text, limit, size, count in too_long:
            value_path = _find_name_source(text, merged.effective)
            if count and len(shortest_prefix) > _MIN_PREFIX_LENGTH and value_path[0] not in _GATEWAYS:
                value_path = ("nameOverride",)
            finding = _report_long_name(document, text, limit, value_path, merged, size)
            worst[value_path] = max(
                worst.get(value_path, (0, finding)), (size - limit, finding), key=lambda entry: entry[0]
            )
        if expected and len(document.name) <= 63:
            value_path = _find_name_source(document.name, merged.effective)
            message = f"Kubernetes will reject the name of {document.kind} {document.name}"
            spans = values.find_value_spans(value_path, merged.sources)
            finding = Finding("refused-by-kubernetes", message, path=value_path, spans=spans, expected=expected)
            worst.setdefault(value_path, (0, finding))
    yield from (finding for _, finding in worst.values())


def _iter_long_strings(limits: Iterable[tuple[str, int]]) -> Iterator[_LongString]:
    """Yield the strings that may exceed their length limit at install time."""
    for text, limit in limits:
        fixed, count = _measure_string(text) if PLACEHOLDER_START in text else (len(text), 0)
        # the name prefix has at most 63 characters
        if fixed + 63 * count > limit:
            yield text, limit, fixed, count


# cached, because the objects of a chart repeat the same names and labels
@lru_cache(1000)
def _measure_string(text: str) -> tuple[int, int]:
    """Return a string's number of literal characters, and of placeholders if one of them is the name prefix."""
    literal, placeholders = PLACEHOLDER.subn("", text)
    has_prefix = any("consul.fullname" in expression.text for expression in decode_placeholders(text))
    return len(literal), placeholders if has_prefix else 0


def _find_name_source(text: str, effective: Mapping[str, Any]) -> KeyPath:
    """Return the path of the value that contributes most to a name: the name prefix or a gateway's name."""
    candidates = [(tree.get_value(effective, path), path) for path in _PREFIXES]
    prefixes = ((prefix, path) for prefix, path in candidates if isinstance(prefix, str) and prefix)
    lengths = [(len(prefix), path) for prefix, path in prefixes if text.startswith(prefix[:63].removesuffix("-"))][:1]
    for section in _GATEWAYS:
        for path, gateway in iter_list_items(effective, section, "gateways"):
            name = as_map(gateway).get("name")
            if isinstance(name, str) and name and text.endswith(name):
                lengths.append((len(name), (*path, "name")))
    return max(lengths, default=(0, ("global", "name")), key=lambda entry: entry[0])[1]


def _report_long_name(
    document: Document, text: str, limit: int, value_path: KeyPath, merged: MergedValues, size: int
) -> Finding:
    """Return the finding for a name of `size` characters that exceeds `limit` because of `value_path`."""
    value, has_placeholder = _get_deepest_value(merged.effective, value_path), bool(PLACEHOLDER.search(text))
    max_value_length = limit - len(text) + min(len(value), 63) if isinstance(value, str) and not has_placeholder else 0
    message = f"{format_path(value_path)} makes the {document.kind} name {mask_placeholders(text)} too long"
    spans = values.find_value_spans(value_path, merged.sources)
    actual = f"{size} characters" + (" with a one-letter release name" if has_placeholder else "")
    expected = f"at most {limit}" + (
        f", so at most {max_value_length} for {format_path(value_path)}" if max_value_length > 0 else ""
    )
    return Finding("name-too-long", message, path=value_path, spans=spans, found=actual, expected=expected)
