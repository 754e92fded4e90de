"""Finds what the API server refuses in the objects of a chart, and names that a release makes too long."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple, TypeAlias

from chartgen import schema, values
from chartgen.findings import Finding, Path, dotted
from chartgen.kubernetes import fields, names, relations
from chartgen.kubernetes.parts import items, mapped
from chartgen.kubernetes.relations import ObjectFinding
from chartgen.render.document import Document
from chartgen.schema.kube_version import MAINTAINED
from chartgen.values import Merged, tree
from chartgen.values.placeholders import OPEN, PLACEHOLDER, expressions
from chartgen.verify import origin
from chartgen.verify.needs import readable

# settings with the start of all names
_PREFIXES: tuple[Path, ...] = (("fullnameOverride",), ("global", "name"))
# the length of the shortest start that a release can give to names, without nameOverride
_SHORTEST_START = len("r-consul")
_GATEWAYS = ("ingressGateways", "terminatingGateways")


def check(
    documents: Sequence[Document], merged: Merged, version: tuple[int, int] | None, *, comparing: bool = True
) -> list[Finding]:
    """What a version of Kubernetes refuses, or any maintained one. Custom resources are not checked.

    Without `comparing`, findings about several fields together are left out.
    """
    found: dict[tuple[Path, str], Finding] = {}
    # documents with a fixed text are definitions of custom resources
    checked = [(document, _checked(document, version)) for document in documents if not document.text]
    longest = max(values.texts(merged.user), key=lambda each: len(each[1]), default=((), ""))
    for document, (about_fields, _, _) in checked:
        if not about_fields:
            continue
        long = {text for text, limit in names.lengths(document.data) if len(text) > limit}
        for one in about_fields:
            part = _part(document.data, one.path)
            if (isinstance(part, str) and part in long) or (one.compares and not comparing):
                # _names reports what is too long
                continue
            place, spans = origin.find(document, one.path, part, merged)
            if not place and not spans and isinstance(part, str) and len(part) > relations.MAX_DATA // 2:
                place = longest[0]
                spans = values.value_spans_of(place, merged.sources)
            if not place and not spans and (removed := schema.removed_defaults(merged.user)):
                # global.image: null is why a container has no image
                similar = [path for path in removed if str(path[-1]).startswith(str(one.path[-1]))]
                place = (similar or removed)[0]
                spans = values.value_spans_of(place, merged.sources)
            name = readable(f"{document.kind} {document.name}")
            if one.code == "no-such-field":
                message, field = f"the {name} has no field {one.path[-1]} in Kubernetes", dotted(one.path)
                expected = f"a field of {dotted(one.path[:-1])}"
                hint = f"did you mean {one.expected}?" if one.expected else ""
            else:
                message, field = one.message, readable(dotted(one.path)) + (f" in the {name}" if place else "")
                if one.code == "refused-by-kubernetes":
                    message = f"Kubernetes refuses {dotted(place) or f'the {name}'}: {readable(one.message)}"
                expected, hint = readable(one.expected), origin.hint(document, place, spans)
            finding = Finding(one.code, message, path=place, spans=spans, found=field, expected=expected, hint=hint)
            found.setdefault((place or tuple(map(str, spans)), one.message), finding)
    return [*found.values(), *_names(checked, merged)]


# (text, maximum length, number of fixed characters, how often the start of the release's names occurs in it)
_LongText: TypeAlias = tuple[str, int, int, int]


class _Checked(NamedTuple):
    """The findings about an object's fields, texts that may be too long, and the format that an invalid name should have."""

    about_fields: Sequence[ObjectFinding]
    long_texts: Sequence[_LongText]
    expected: str | None


# charts of a fleet share most objects: with this cache, a chart takes 15 % less time
@lru_cache(2000)
def _checked(document: Document, version: tuple[int, int] | None) -> _Checked:
    name_format = names.name_format(document.head, version or MAINTAINED)
    expected = name_format(document.name) if name_format and not PLACEHOLDER.search(document.name) else None
    about_fields = [*fields.findings(document.data, version)]
    return _Checked(about_fields, [*_long_texts(names.lengths(document.data))], expected)


def broken(documents: Iterable[Document], version: tuple[int, int] | None) -> list[Document]:
    """The objects of the user that Kubernetes refuses. They may lack fields that all others have."""
    return [document for document in documents if document.written and _checked(document, version).about_fields]


def has_malformed_object(documents: Iterable[Document], version: tuple[int, int] | None) -> bool:
    """Return whether a value or a patch gave one of the chart's own objects a shape that other checks cannot read."""
    own = (document for document in documents if not document.text and not document.written)
    return any(finding.is_malformed for document in own for finding in _checked(document, version).about_fields)


def _part(node: Any, path: Path) -> Any:
    """Return the value at a path, or the deepest part of it that exists."""
    for key in path:
        is_item = isinstance(node, list) and isinstance(key, int) and key < len(node)
        if not is_item and not (isinstance(node, Mapping) and key in node):
            break
        node = node[key]
    return node


def _names(checked: Iterable[tuple[Document, _Checked]], merged: Merged) -> Iterator[Finding]:
    """Names that are too long or invalid: for each value that causes them, the worst one."""
    worst: dict[Path, tuple[int, Finding]] = {}
    # the shortest start, for a release whose name is one letter
    shortest = f"r-{merged.effective.get('nameOverride') or 'consul'}"[:63]
    for document, (_, long_texts, expected) in checked:
        sizes = [(text, limit, fixed + count * len(shortest), count) for text, limit, fixed, count in long_texts]
        too_long = [each for each in sizes if each[2] > each[1]]
        if document.written:
            wrong = [(text, f"at most {limit} characters") for text, limit, _, _ in too_long]
            for text, wanted in [*wrong, *([(document.name, expected)] if expected else [])]:
                message = f"Kubernetes refuses the {document.kind} {readable(document.name)}: invalid name or label"
                spans = origin.spans_of_text(document, text)
                yield Finding("refused-by-kubernetes", message, spans=spans, found=readable(text), expected=wanted)
            continue
        for text, limit, size, count in too_long:
            place = _cause(text, merged.effective)
            if count and len(shortest) > _SHORTEST_START and place[0] not in _GATEWAYS:
                place = ("nameOverride",)
            finding = _too_long(document, text, limit, place, merged, size)
            worst[place] = max(worst.get(place, (0, finding)), (size - limit, finding), key=lambda each: each[0])
        if expected and len(document.name) <= 63:
            place = _cause(document.name, merged.effective)
            message = f"Kubernetes refuses the name of the {document.kind} {document.name}"
            spans = values.value_spans_of(place, merged.sources)
            finding = Finding("refused-by-kubernetes", message, path=place, spans=spans, expected=expected)
            worst.setdefault(place, (0, finding))
    yield from (finding for _, finding in worst.values())


def _long_texts(bounded: Iterable[tuple[str, int]]) -> Iterator[_LongText]:
    """The texts that may be longer than their limit."""
    for text, limit in bounded:
        fixed, count = len(text), 0
        if OPEN in text:
            without, placeholders = PLACEHOLDER.subn("", text)
            fixed = len(without)
            if any("consul.fullname" in each.text for each in expressions(text)):
                count = placeholders
        # the start of names has at most 63 characters
        if fixed + 63 * count > limit:
            yield text, limit, fixed, count


def _cause(text: str, values_given: Mapping[str, Any]) -> Path:
    """The value from which most of a name comes: the start of all names, or the name of a gateway."""
    given = [(tree.at(values_given, path), path) for path in _PREFIXES]
    starts = ((start, path) for start, path in given if isinstance(start, str) and start)
    lengths = [(len(start), path) for start, path in starts if text.startswith(start[:63].removesuffix("-"))][:1]
    for section in _GATEWAYS:
        for path, gateway in items(values_given, section, "gateways"):
            name = mapped(gateway).get("name")
            if isinstance(name, str) and name and text.endswith(name):
                lengths.append((len(name), (*path, "name")))
    return max(lengths, default=(0, ("global", "name")), key=lambda each: each[0])[1]


def _too_long(document: Document, text: str, limit: int, place: Path, merged: Merged, size: int) -> Finding:
    value, is_open = _part(merged.effective, place), bool(PLACEHOLDER.search(text))
    fits = limit - len(text) + min(len(value), 63) if isinstance(value, str) and not is_open else 0
    message = f"{dotted(place)} makes the name of the {document.kind} {readable(text)} too long"
    spans = values.value_spans_of(place, merged.sources)
    found = f"{size} characters" + (" with a release name of one letter" if is_open else "")
    expected = f"at most {limit}" + (f", so at most {fits} for {dotted(place)}" if fits > 0 else "")
    return Finding("name-too-long", message, path=place, spans=spans, found=found, expected=expected)
