"""One YAML or JSON document of a manifest file, and the locations of its keys."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, NamedTuple

from chartgen.findings import Finding, KeyPath, Rejected, Span, has_errors
from chartgen.secrets.findings import redact_findings
from chartgen.values import tree
from chartgen.values.yaml_reader import YamlReader
from chartgen.values.yaml_text import YamlText

# kubectl accepts these: the last of two equal keys wins, and unknown tags are ignored
_ACCEPTED_BY_KUBECTL = ("duplicate-key", "bad-tag")
# the output of `kubectl get -o yaml` is one document
_MAX_VALUES = 2_000_000
# a longer line, as in minified JSON, may hold other objects and their secrets
_MAX_SHOWN_LINE = 1000


class ParsedDocument(NamedTuple):
    """A document's data, with locations whose lines count from the start of the document."""

    data: Any
    spans: Mapping[KeyPath, Span]
    value_spans: Mapping[KeyPath, Span]


@dataclass(frozen=True, slots=True, eq=False)
class Document:
    """The text of one document. Locations take much memory, so they are computed again when a finding needs one."""

    # the name of the file
    name: str
    text: str
    # the number of lines before the document
    line_offset: int = 0

    def parse(self) -> ParsedDocument:
        """Parse the document as kubectl does. Raise `Rejected` if it is invalid."""
        return _parse_document(self)

    def locate(self, path: KeyPath, *, at_value: bool = False) -> Span:
        """Return the location of the key at a path, or of its nearest ancestor.

        With `at_value`, return the location of the value if it starts on the key's line.
        """
        _, spans, value_spans = self.parse()
        key = next((spans[ancestor] for ancestor in tree.iter_ancestors(path) if ancestor in spans), value_spans[()])
        value = value_spans.get(path) if at_value else None
        return self.shift_span(value if value is not None and value.line == key.line else key)

    def shift_span(self, span: Span) -> Span:
        """Convert a location in the document to a location in its file."""
        text = span.text if len(span.text) <= _MAX_SHOWN_LINE else ""
        return span._replace(line=span.line + self.line_offset, text=text) if span.line else span

    def shift_finding(self, finding: Finding) -> Finding:
        return replace(finding, spans=tuple(map(self.shift_span, finding.spans)))


@lru_cache(maxsize=16)
def _parse_document(document: Document) -> ParsedDocument:
    reader = YamlReader(
        YamlText(document.text, document.name), max_nodes=_MAX_VALUES, ignored_codes=_ACCEPTED_BY_KUBECTL
    )
    try:
        data = reader.parse_document()
        if has_errors(reader.findings):
            raise Rejected(reader.findings)
    except Rejected as rejected:
        errors = (finding for finding in rejected.diagnostics if finding.severity == "error")
        raise Rejected(redact_findings([*map(document.shift_finding, errors)], [document.text])) from None
    return ParsedDocument(data, reader.spans, reader.value_spans)
