"""Substitute `${NAME}` variables, as Flux's `postBuild` does. A variable without a known value is unknown."""

import re
from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from chartgen.discovery.documents import AssembledDocument
from chartgen.discovery.segments import AssembledText, Segment
from chartgen.discovery.yaml_nodes import YamlCursor
from chartgen.findings import Span

_VARIABLE = r"\$(\$?)\{(\w+)(?:(:?[=-])([^{}]*)|([^{}]*))\}"


class Variables(NamedTuple):
    """The variables that are available for `${NAME}` substitution."""

    values: Mapping[str, Segment] = {}
    # whether all variable sources could be read; only then does the default in `${NAME:=default}` apply
    is_complete: bool = False

    def substitute_text(self, segments: Iterable[Segment]) -> list[Segment]:
        return replace_matches(segments, _VARIABLE, self._look_up_variable)

    def substitute_node(self, node: YamlCursor) -> YamlCursor:
        return node.rewrite_strings("${", self._substitute_scalar)

    def _substitute_scalar(self, node: YamlCursor) -> YamlCursor:
        """Substitute the variables in a string, and parse a single-line result as YAML."""
        segments = self.substitute_text(node.segments)
        string = node.with_scalar(segments)
        if string.unknown or "\n" in string.value:
            return string
        # kustomize drops the quotes of "${N}" before the substitution, so the result is parsed as YAML
        parsed = YamlCursor(AssembledDocument(node.document.name, segments))
        if parsed.entries or parsed.items or not parsed.is_set:
            return node.with_scalar([Segment(None, node.value_span, "a variable expands to a map, a list or nothing")])
        return node.with_scalar(segments, parsed.value)

    def _look_up_variable(self, match: re.Match[str], span: Span) -> Segment:
        """Return the value or default of one `${NAME}` reference, or an unknown segment."""
        escape, name, operator, default, function = match.groups()
        value = self.values.get(name)
        if escape:
            return Segment(match[0][1:], span)
        if value is not None and value.text != "" and not function:
            return value
        if operator and self.is_complete:
            return Segment(default, span)
        return Segment(None, span, f"the variable {name} is substituted at deploy time")


def replace_matches(
    segments: Iterable[Segment], pattern: str, build_segment: Callable[[re.Match[str], Span], Segment]
) -> list[Segment]:
    """Return the segments with each match of `pattern` replaced by the result of `build_segment`."""
    text, position = AssembledText(segments), 0
    replaced: list[Segment] = []
    for match in re.finditer(pattern, text.text):
        replaced += text.slice(position, match.start()) if position < match.start() else ()
        replaced.append(build_segment(match, next(text.slice(*match.span())).span))
        position = match.end()
    return [*replaced, *text.slice(position, len(text.text))]
