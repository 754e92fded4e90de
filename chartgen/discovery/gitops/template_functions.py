"""Template functions for helmfile and Argo CD that tolerate unknown arguments."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

import yaml

from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor
from chartgen.findings import Span
from chartgen.gotemplate.chart_functions import call_chart_function
from chartgen.gotemplate.errors import HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.values import format_go_scalar
from chartgen.values import tree

UNKNOWN = object()
# the result of `env`: unknown, but a `default` for it is what the repository deploys
_OPTIONAL_VARIABLE = object()


class LocatedText(list[Segment]):
    """A string whose parts are written in different places, such as the result of `toYaml`."""


def is_unknown(value: Any) -> bool:
    """Return whether a value itself is unknown. A map or list with unknown items does not count."""
    return (
        value is UNKNOWN or value is _OPTIONAL_VARIABLE or (isinstance(value, YamlCursor) and value.unknown is not None)
    )


def unwrap_node(value: Any) -> Any:
    """Return the plain data of a node or a `LocatedText`. Any other value is returned as it is."""
    if isinstance(value, LocatedText):
        return "".join(segment.text or "" for segment in value)
    if not isinstance(value, YamlCursor):
        return value
    if isinstance(value.value, Mapping):
        return {key: unwrap_node(entry) for key, entry in value.entries.items()}
    if isinstance(value.value, list):
        return [unwrap_node(item) for item in value.items]
    return UNKNOWN if value.unknown else value.value


def get_field(value: Any, keys: Iterable[str]) -> Any:
    """Return the nested value at `keys`, or `UNKNOWN` if it is missing, because a flag or secret may supply it."""
    for key in keys:
        entries = value.entries if isinstance(value, YamlCursor) else value
        value = entries.get(key, UNKNOWN) if isinstance(entries, Mapping) else UNKNOWN
    return value


def call_template_function(name: str, arguments: Sequence[Any]) -> Any:
    """Call a Go template function. Return `UNKNOWN` if it fails, is not implemented or needs an unknown argument."""
    match name, arguments:
        case "env", _:
            return _OPTIONAL_VARIABLE
        case "default", [default, value] if value is _OPTIONAL_VARIABLE or not is_unknown(value):
            return default if value is _OPTIONAL_VARIABLE or not unwrap_node(value) else value
        case "required", [_, value]:
            return value
        case "index", [value, *keys] if all(isinstance(unwrap_node(key), str) for key in keys):
            return get_field(value, map(unwrap_node, keys))
        case "get" | "getOrNil", [str(path), *defaults, YamlCursor() as node]:
            value = get_field(node, path.split("."))
            has_default = name == "getOrNil" or defaults
            return next(iter(defaults), None) if value is UNKNOWN and has_default else value
    plain_arguments = [unwrap_node(argument) for argument in arguments]
    if any(isinstance(value, YamlCursor) or is_unknown(value) for _, value in tree.walk_tree(plain_arguments)):
        return UNKNOWN
    try:
        result = _call_with_known_arguments(name, plain_arguments)
    except (HelmExecutionError, NotEvaluableError):
        return UNKNOWN
    return _restore_locations(name, arguments, result)


def _restore_locations(name: str, arguments: Sequence[Any], result: Any) -> Any:
    """Return the result of `toYaml`, `indent` or `nindent` with its argument's locations, and any other unchanged."""
    match name, arguments:
        case "toYaml", [YamlCursor() as node]:
            marks = [(0, node.value_span), *_iter_yaml_offsets(yaml.compose(result), node), (None, node.span)]
            return LocatedText(Segment(result[start:end], span) for (start, span), (end, _) in pairwise(marks))
        case "indent" | "nindent", [int(width), LocatedText() as text]:
            newline = "\n" + " " * width
            indented = (part._replace(text=(part.text or "").replace("\n", newline)) for part in text)
            return LocatedText([Segment(newline if name == "nindent" else newline[1:], text[0].span), *indented])
    return result


def _iter_yaml_offsets(dumped: yaml.Node, node: YamlCursor) -> Iterator[tuple[int, Span]]:
    """Yield the offset of each key and value in the YAML that was dumped from `node`, and its original location."""
    yield dumped.start_mark.index, node.value_span
    if isinstance(dumped, yaml.MappingNode):
        entries = node.entries
        for key, value in dumped.value:
            yield key.start_mark.index, entries[key.value].span
            yield from _iter_yaml_offsets(value, entries[key.value])
    elif isinstance(dumped, yaml.SequenceNode):
        for value, item in zip(dumped.value, node.items, strict=True):
            yield from _iter_yaml_offsets(value, item)


def _call_with_known_arguments(name: str, arguments: Sequence[Any]) -> Any:
    """Call a Go template function with plain Python arguments."""
    match name, arguments:
        case "and" | "or", [*others, last]:
            return next((value for value in others if bool(value) == (name == "or")), last)
        case "eq", [left, *others]:
            return left in others
        case "ne", [left, right]:
            return left != right
        case "hasKey", [dict(entries), str(key)]:
            return key in entries
        case "toString", [value]:
            return format_go_scalar(value)
        case "toYaml", [value]:
            return yaml.safe_dump(value).removesuffix("...\n")
        case "set" | "unset", _:
            raise NotEvaluableError("a function that modifies its argument")
    return call_chart_function(name, arguments, 0)
