"""Expand helmfile and Argo CD templates. Output that depends on data outside the repository is marked as unknown."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from chartgen.discovery.gitops.substitution import replace_matches
from chartgen.discovery.gitops.template_functions import (
    UNKNOWN,
    LocatedText,
    call_template_function,
    get_field,
    is_unknown,
    unwrap_node,
)
from chartgen.discovery.segments import AssembledText, Segment
from chartgen.discovery.yaml_nodes import YamlCursor
from chartgen.findings import Span
from chartgen.gotemplate import nodes as go
from chartgen.gotemplate.errors import GoTemplateSyntaxError
from chartgen.gotemplate.parser import parse_template
from chartgen.gotemplate.values import format_go_scalar

_REASON = "a template computes the value at deploy time"
# bounds the work on nested loops
_MAX_ITERATIONS = 2_000


def expand_template(segments: Iterable[Segment], context: Any) -> list[Segment]:
    """Expand a Go template with `context` as its `.`. Output that depends on `UNKNOWN` becomes unknown segments."""
    text = AssembledText(segments)
    if "{{" not in text.text:
        return text.segments
    try:
        template = parse_template(text.text, allow_unknown_functions=True)
    except GoTemplateSyntaxError:
        return replace_matches(text.segments, r"(?s)\{\{.*?\}\}", lambda _, span: Segment(None, span, _REASON))
    return list(_TemplateExpander(text, context).expand_nodes(template.nodes, context))


class _TemplateExpander:
    """Expands a parsed Go template into segments, tracking its variables and loop iterations."""

    def __init__(self, text: AssembledText, context: Any) -> None:
        self._text = text
        self._variables: dict[str, Any] = {"$": context}
        self._iterations = 0

    def expand_nodes(self, nodes: Sequence[go.Node], dot: Any) -> Iterator[Segment]:
        for node in nodes:
            if isinstance(node, go.TextNode):
                yield from self._text.slice(node.at, node.at + len(node.text)) if node.text else ()
            elif isinstance(node, go.ActionNode):
                yield from self._expand_action(node, dot)
            elif isinstance(node, go.BranchNode):
                yield from self._expand_branch(node, dot)
            else:
                yield Segment(None, self._locate_action(node.at), _REASON)

    def _locate_action(self, offset: int) -> Span:
        return next(self._text.slice(offset, self._text.text.find("}}", offset) + 2)).span

    def _expand_action(self, node: go.ActionNode, dot: Any) -> Iterator[Segment]:
        """Yield the output of one `{{ … }}` action, or assign its variable."""
        value, span = self._evaluate_pipeline(node.pipeline, dot), self._locate_action(node.at)
        if node.pipeline.variables:
            self._variables[node.pipeline.variables[0]] = value
        elif isinstance(value, YamlCursor) and value.text is not None:
            yield value.segment
        elif isinstance(value, LocatedText):
            yield from value
        elif isinstance(value, (str, int, float)):
            yield Segment(format_go_scalar(value), span)
        else:
            match node.pipeline.commands[-1]:
                case (go.CallNode(name="indent" | "nindent" as name), go.LiteralNode(value=int(width)), *_):
                    yield Segment("\n" * (name == "nindent") + " " * min(width, 100), span)
            yield Segment(None, span, _REASON)

    def _expand_branch(self, node: go.BranchNode, dot: Any) -> Iterator[Segment]:
        """Yield the output of an `if`, `with` or `range` block."""
        value = self._evaluate_pipeline(node.pipeline, dot)
        self._variables.update(dict.fromkeys(node.pipeline.variables, value))
        has_jump = any(isinstance(child, go.JumpNode) for child in _walk_nodes(node.body))
        if is_unknown(value) or has_jump or self._iterations > _MAX_ITERATIONS:
            yield from self._expand_unknown_branch(node, dot)
        elif not unwrap_node(value):
            yield from self.expand_nodes(node.else_body, dot)
        elif node.keyword != "range":
            yield from self.expand_nodes(node.body, value if node.keyword == "with" else dot)
        else:
            for key, item in _list_entries(value):
                self._iterations += 1
                self._variables.update(zip(reversed(node.pipeline.variables), (item, key), strict=False))
                yield from self.expand_nodes(node.body, item)

    def _expand_unknown_branch(self, node: go.BranchNode, dot: Any) -> Iterator[Segment]:
        """Yield a placeholder for a block that cannot be evaluated, or the block's body if it declares a release."""
        self._variables.update(dict.fromkeys(node.pipeline.variables, UNKNOWN))
        before = dict(self._variables)
        body = list(self.expand_nodes(node.body, dot if node.keyword == "if" else UNKNOWN))
        otherwise = list(self.expand_nodes(node.else_body, dot))
        self._variables.update({name: UNKNOWN for name, value in before.items() if self._variables[name] is not value})
        texts = [AssembledText(segments).text for segments in (body, otherwise)]
        if re.search(r"(?m)^[ -]*(?:chart|repoURL):", texts[0]):
            yield from body
        elif text := "".join(text for text in texts if text.strip()):
            span = self._locate_action(node.at)
            leading, trailing = text[: len(text) - len(text.lstrip())], text[len(text.rstrip()) :]
            if "\n" in leading:
                leading = "\n" + min(re.findall(r"\n( *)[^\s#]", text), default="")
            yield from (Segment(leading, span), Segment(None, span, _REASON), Segment(trailing, span))

    def _evaluate_pipeline(self, pipeline: go.PipelineNode, dot: Any) -> Any:
        piped: list[Any] = []
        for first, *operands in pipeline.commands:
            arguments = [*(self._evaluate_operand(operand, dot) for operand in operands), *piped]
            if isinstance(first, go.CallNode):
                piped = [call_template_function(first.name, arguments)]
            else:
                piped = [UNKNOWN if arguments else self._evaluate_operand(first, dot)]
        return piped[0]

    def _evaluate_operand(self, operand: go.Operand, dot: Any) -> Any:
        match operand:
            case go.LiteralNode():
                return operand.value
            case go.DotNode():
                return dot
            case go.VariableNode():
                return self._variables.get(operand.name, UNKNOWN)
            case go.PipelineNode():
                return self._evaluate_pipeline(operand, dot)
            case go.CallNode():
                return call_template_function(operand.name, [])
            case go.FieldNode():
                return get_field(self._evaluate_operand(operand.receiver, dot), operand.names)


def _walk_nodes(nodes: Sequence[go.Node]) -> Iterator[go.Node]:
    for node in nodes:
        yield node
        if isinstance(node, go.BranchNode):
            yield from _walk_nodes((*node.body, *node.else_body))


def _list_entries(value: Any) -> list[tuple[Any, Any]]:
    """Return the keys and items over which `range` iterates."""
    if isinstance(value, YamlCursor):
        value = value.entries or value.items
    if isinstance(value, Mapping):
        return sorted(value.items(), key=lambda entry: str(entry[0]))
    return list(enumerate(value)) if isinstance(value, list) else [(UNKNOWN, UNKNOWN)]
