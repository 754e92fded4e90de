"""Rendering of a compiled chart's templates for a known installation, without Helm.

`evaluate` decides what the compiler bakes into a chart, so extending it would change charts and restart their pods.
This module only reads charts. It adds what install-time values need: variables, loops, named templates, `tpl` and
`chart_functions`.
"""

from collections import ChainMap
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from chartgen.gotemplate import chart_functions
from chartgen.gotemplate import nodes as go
from chartgen.gotemplate.errors import GoTemplateSyntaxError, HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.evaluate import Evaluator, HelmContext, OutputFragment, make_root_context
from chartgen.gotemplate.parser import parse_template
from chartgen.gotemplate.values import convert_to_go, has_incomplete_keys

# A template that exceeds these limits is left to Helm.
_MAX_DEPTH = 30
_MAX_STEPS = 200_000
_MAX_LENGTH = 10_000_000


def render_chart_template(text: str, data: HelmContext, helpers: tuple[str, ...]) -> str | None:
    """Render a chart template. Return None if only Helm can evaluate it, or if Helm would fail.

    `helpers` are the contents of the chart's `.tpl` files.
    """
    root = make_root_context(data)
    try:
        return _ChartInterpreter(data.named_templates, root, defined=_parse_helpers(helpers)).render_text(text, root)
    except (NotEvaluableError, HelmExecutionError, GoTemplateSyntaxError):
        return None


@lru_cache(8)
def _parse_helpers(helpers: tuple[str, ...]) -> Mapping[str, Sequence[go.Node]]:
    return {name: body for text in helpers for name, body in parse_template(text).defined.items()}


@dataclass(slots=True)
class _ChartInterpreter(Evaluator):
    """An evaluator that also supports variables, loops, named templates and `tpl`."""

    defined: Mapping[str, Sequence[go.Node]] = field(default_factory=dict)
    variables: ChainMap[str, Any] = field(default_factory=ChainMap)
    depth: int = 0
    steps: int = 0
    length: int = 0

    def render_text(self, text: str, dot: Any) -> str:
        template = parse_template(text)
        if template.defined:
            raise NotEvaluableError("define and block are supported only in helper files")
        return self._render_nodes(template.nodes, dot)

    def _render_nodes(self, nodes: Sequence[go.Node], dot: Any) -> str:
        """Render nodes in a new variable scope and return their output."""
        if self.depth >= _MAX_DEPTH:
            raise NotEvaluableError("deeply nested templates")
        outer = self.pieces, self.variables
        self.pieces, self.variables = [], ChainMap({"$": dot})
        self.depth += 1
        self.evaluate_nodes(nodes, dot)
        self.depth -= 1
        text = "".join(piece.text for piece in self.pieces)
        self.pieces, self.variables = outer
        return text

    def _render_named_template(self, name: str, dot: Any) -> str:
        if name in self.defined and name not in self.named_templates:
            return self._render_nodes(self.defined[name], dot)
        return self._get_named_template_output(name)

    def evaluate_nodes(self, nodes: Sequence[go.Node], dot: Any) -> None:
        self._enforce_work_limits(steps=1 + len(nodes))
        for node in nodes:
            if isinstance(node, go.IncludeNode):
                argument = self._evaluate_pipeline(node.pipeline, dot) if node.pipeline else None
                self.pieces.append(
                    OutputFragment(self._render_named_template(node.name, argument), node.at, is_literal=False)
                )
            elif isinstance(node, go.ActionNode) and node.pipeline.variables:
                self._assign_variables(node.pipeline, self._evaluate_pipeline(node.pipeline, dot))
            else:
                Evaluator.evaluate_nodes(self, (node,), dot)
            self._enforce_work_limits(length=len(self.pieces[-1].text) if self.pieces else 0)

    def _enforce_work_limits(self, *, steps: int = 0, length: int = 0) -> None:
        self.steps += steps
        self.length += length
        if self.steps > _MAX_STEPS or self.length > _MAX_LENGTH:
            raise NotEvaluableError("the step or output limit is exceeded")

    def _evaluate_branch(self, node: go.BranchNode, dot: Any) -> None:
        value = self._evaluate_pipeline(node.pipeline, dot)
        if node.keyword == "range" and (items := _list_range_items(value)):
            for key, item in items:
                with self._enter_scope():
                    self._assign_variables(node.pipeline, key, item)
                    self.evaluate_nodes(node.body, item)
            return
        with self._enter_scope():
            self._assign_variables(node.pipeline, value, value)
            self.evaluate_nodes(
                node.body if value else node.else_body, value if value and node.keyword == "with" else dot
            )

    @contextmanager
    def _enter_scope(self) -> Iterator[None]:
        self.variables = self.variables.new_child()
        yield
        self.variables = self.variables.parents

    def _assign_variables(self, pipeline: go.PipelineNode, *values: Any) -> None:
        """Assign the last `values` to the pipeline's variables: `range $k, $v` takes two, and `range $v` only one."""
        for name, value in zip(reversed(pipeline.variables), reversed(values), strict=False):
            scopes = (scope for scope in self.variables.maps if not pipeline.is_assignment or name in scope)
            next(scopes, self.variables)[name] = value

    def _evaluate_pipeline(self, pipeline: go.PipelineNode, dot: Any) -> Any:
        return Evaluator._evaluate_pipeline(self, pipeline._replace(variables=()), dot)

    def _evaluate_operand(self, operand: go.Operand, dot: Any) -> Any:
        if isinstance(operand, go.VariableNode) and operand.name in self.variables:
            return self.variables[operand.name]
        if isinstance(operand, go.VariableNode) or (isinstance(operand, go.PipelineNode) and operand.variables):
            raise NotEvaluableError("the variable is undefined or is declared inside parentheses")
        return Evaluator._evaluate_operand(self, operand, dot)

    def _convert_to_go_value(self, value: Any) -> Any:
        # these values are already merged, and Helm keeps a null that removes no default
        return convert_to_go(value, in_list=True)

    def _call_function(self, call: go.CallNode, arguments: Sequence[Any]) -> Any:
        match call.name, arguments:
            case "include", [str(name), dot]:
                return self._render_named_template(name, dot)
            case "tpl", [str(text), dot]:
                return self.render_text(text, dot)
        result = chart_functions.call_chart_function(call.name, arguments, call.at)
        self._enforce_work_limits(length=len(result) if isinstance(result, (str, list)) else 0)
        return result


def _list_range_items(value: Any) -> list[tuple[Any, Any]]:
    """Return the keys and items that `range` visits, in Go's order."""
    if isinstance(value, dict) and not has_incomplete_keys(value):
        return sorted(value.items())
    if isinstance(value, list) or value is None:
        return [*enumerate(value or ())]
    raise NotEvaluableError("range requires a list, or a map whose keys are known")
