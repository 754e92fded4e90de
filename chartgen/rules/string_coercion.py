"""Report numbers and booleans that change when converted to strings: Helm reads `1.10` as 1.1 and `yes` as true."""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from chartgen import values
from chartgen.findings import Finding, Fix, KeyPath, format_path
from chartgen.schema import nodes
from chartgen.values import helm_scalar, tree
from chartgen.values.source import Source

# maps whose values the chart converts to strings; elsewhere, the schema and Kubernetes require strings
_STRING_MAPS = ("extraEnvironmentVars", "nodeMeta")


def check_string_coercion(user: Mapping[str, Any], sources: Sequence[Source]) -> Iterator[Finding]:
    """Warn about numbers and booleans whose spelling changes when Helm converts them to strings."""
    for path, value in _iter_coerced_values(user):
        spans = values.find_value_spans(path, sources)
        match = re.match(r"[\w.+-]+", spans[0].text[spans[0].column - 1 :]) if spans and spans[0].text else None
        written, converted = match[0] if match else "", helm_scalar.format_go_value(value)
        # only if the file has the literal value at this location, not an anchor or alias
        if written and written != converted and helm_scalar.parse_plain_scalar(written) == value:
            message = f"Helm will change {written} to {converted} when it converts {format_path(path)} to a string"
            hint = f'quote it: "{written}"'
            yield Finding("text-respelt", message, path=path, spans=spans, hint=hint, fix=Fix("replace", path, written))


def _iter_coerced_values(user: Mapping[str, Any]) -> Iterator[tuple[KeyPath, Any]]:
    """Yield (path, value) for each number or boolean in `extraEnvironmentVars` and `nodeMeta`."""
    for path, value in tree.walk_tree(user, into_lists=False):
        is_number = isinstance(value, (bool, int, float))
        if is_number and len(path) > 1 and path[-2] in _STRING_MAPS and nodes.find_node(path[:-1]) is not None:
            yield path, value
