"""Build-time evaluation of templates, with exactly the result that Helm would produce at install time.

Values are fixed at build time, so most templates can be evaluated. Install-time data can be passed as placeholders,
which only functions that do not inspect their strings accept. Other uses of placeholders, loops, variables and `define`
blocks raise `NotEvaluableError`, which leaves the template to Helm.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from chartgen.gotemplate import functions
from chartgen.gotemplate import nodes as go
from chartgen.gotemplate.errors import HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.values import NO_VALUE, PartialMap, convert_to_go, format_go_scalar

# the maps that Helm passes to every template
BUILTIN_OBJECTS = frozenset(("Values", "Release", "Chart", "Capabilities", "Files", "Template", "Subcharts"))
# entries of these maps, and methods of their Go types, that chartgen does not have
_HELM_ONLY_FIELDS: Mapping[tuple[str, ...], frozenset[str]] = {
    (): BUILTIN_OBJECTS,
    ("Values",): frozenset(("AsMap", "Encode", "PathValue", "Table", "YAML")),
    ("Release",): frozenset(("IsUpgrade", "IsInstall", "Revision")),
    ("Chart",): frozenset(
        ("APIVersion", "Annotations", "Dependencies", "Deprecated", "Description", "Home", "Icon", "IsRoot",
         "Keywords", "KubeVersion", "Maintainers", "Sources", "Type")
    ),
}  # fmt: skip


class HelmContext(NamedTuple):
    """The part of Helm's template context that is known at build time."""

    # may contain null for a default that the user removed
    values: Mapping[str, Any]
    release: Mapping[str, Any]
    chart: Mapping[str, Any]
    # the output of each of the chart's named templates
    named_templates: Mapping[str, str]


class OutputFragment(NamedTuple):
    """A fragment of output, with the template offset of the text or action that produced it."""

    text: str
    at: int
    is_literal: bool


class Expansion(NamedTuple):
    """The output of a template."""

    pieces: tuple[OutputFragment, ...]
    # (path, template offset) of each unset value that the template prints
    missing: tuple[tuple[tuple[str, ...], int], ...]

    @property
    def text(self) -> str:
        return "".join(piece.text for piece in self.pieces)

    def find_source_offset(self, offset: int) -> int:
        """Map an offset in the output to the template offset that produced it."""
        for piece in self.pieces:
            if offset < len(piece.text):
                return piece.at + (offset if piece.is_literal else 0)
            offset -= len(piece.text)
        last = self.pieces[-1] if self.pieces else OutputFragment("", 0, False)
        return last.at + (len(last.text) if last.is_literal else 0)


def expand_template(template: go.ParsedTemplate, data: HelmContext) -> Expansion:
    """Evaluate a template and return its output.

    Raise `HelmExecutionError` if Helm would fail, and `NotEvaluableError` if only Helm can evaluate the template.
    """
    if template.defined:
        raise NotEvaluableError("define and block cannot be evaluated at build time")
    root = make_root_context(data)
    evaluator = Evaluator(data.named_templates, root)
    evaluator.evaluate_nodes(template.nodes, root)
    return Expansion(tuple(piece for piece in evaluator.pieces if piece.text), tuple(evaluator.missing))


def make_root_context(data: HelmContext) -> PartialMap:
    """Return the map that Helm passes to a template as `.` and `$`."""
    return PartialMap(Values=data.values, Release=PartialMap(data.release), Chart=PartialMap(data.chart))


@dataclass(slots=True)
class Evaluator:
    """Evaluates a Go template's nodes and collects their output in `pieces`."""

    named_templates: Mapping[str, str]
    root: Mapping[str, Any]
    pieces: list[OutputFragment] = field(default_factory=list)
    missing: list[tuple[tuple[str, ...], int]] = field(default_factory=list)

    def evaluate_nodes(self, nodes: Sequence[go.Node], dot: Any) -> None:
        """Evaluate nodes and append their output to `pieces`."""
        for node in nodes:
            match node:
                case go.TextNode():
                    if NO_VALUE in node.text:
                        raise NotEvaluableError(f"Helm removes {NO_VALUE}")
                    self.pieces.append(OutputFragment(node.text, node.at, is_literal=True))
                case go.ActionNode():
                    self._evaluate_action(node, dot)
                case go.BranchNode():
                    self._evaluate_branch(node, dot)
                case go.JumpNode():
                    raise NotEvaluableError("break and continue are not implemented")
                case go.IncludeNode():
                    self.pieces.append(
                        OutputFragment(self._get_named_template_output(node.name), node.at, is_literal=False)
                    )

    def _evaluate_action(self, node: go.ActionNode, dot: Any) -> None:
        """Evaluate an action and append its output to `pieces`."""
        missing_count = len(self.missing)
        value = self._evaluate_pipeline(node.pipeline, dot)
        text = "" if value is None else format_go_scalar(value).replace(NO_VALUE, "")
        if text:
            del self.missing[missing_count:]
        self.pieces.append(OutputFragment(text, node.at, is_literal=False))

    def _evaluate_branch(self, node: go.BranchNode, dot: Any) -> None:
        """Evaluate an `if` or `with` block. Raise `NotEvaluableError` for `range`."""
        if node.keyword == "range":
            raise NotEvaluableError("range cannot be evaluated at build time")
        missing_count = len(self.missing)
        value = self._evaluate_pipeline(node.pipeline, dot)
        # a condition is not printed, so it may be unset
        del self.missing[missing_count:]
        if value:
            self.evaluate_nodes(node.body, value if node.keyword == "with" else dot)
        else:
            self.evaluate_nodes(node.else_body, dot)

    def _get_named_template_output(self, name: str) -> str:
        """Return the output of one of the chart's named templates."""
        if name not in self.named_templates:
            raise NotEvaluableError(f"the output of the named template {name} is unknown")
        return self.named_templates[name]

    def _evaluate_pipeline(self, pipeline: go.PipelineNode, dot: Any) -> Any:
        if pipeline.variables:
            raise NotEvaluableError("variables cannot be evaluated at build time")
        piped: tuple[Any, ...] = ()
        for command in pipeline.commands:
            piped = (self._evaluate_command(command, dot, piped),)
        return piped[0]

    def _evaluate_command(self, command: tuple[go.Operand, ...], dot: Any, piped: tuple[Any, ...]) -> Any:
        """Evaluate a command. `piped` holds the result of the command before the `|`, if there is one."""
        first, *rest = command
        if isinstance(first, go.CallNode):
            return self._evaluate_call(first, rest, dot, piped)
        if rest or piped:
            if isinstance(first, go.FieldNode):
                # a method of one of Helm's objects, such as .Files.Get, takes arguments: this raises NotEvaluableError
                self._evaluate_operand(first, dot)
            raise HelmExecutionError("cannot pass arguments to a non-function", (rest[0] if rest else first).at)
        if isinstance(first, go.LiteralNode) and first.value is None:
            raise HelmExecutionError("nil is not a command", first.at)
        return self._evaluate_operand(first, dot)

    def _evaluate_call(
        self, call: go.CallNode, operands: Sequence[go.Operand], dot: Any, piped: tuple[Any, ...]
    ) -> Any:
        if call.name in ("and", "or"):
            return self._evaluate_and_or(call, operands, dot, piped)
        return self._call_function(call, [*(self._evaluate_operand(operand, dot) for operand in operands), *piped])

    def _call_function(self, call: go.CallNode, arguments: Sequence[Any]) -> Any:
        if call.name == "include" and len(arguments) == 2:
            if not isinstance(arguments[0], str):
                raise HelmExecutionError("the first argument of include must be a template name", call.at)
            return self._get_named_template_output(arguments[0])
        return functions.call_function(call.name, arguments, call.at)

    def _evaluate_and_or(
        self, call: go.CallNode, operands: Sequence[go.Operand], dot: Any, piped: tuple[Any, ...]
    ) -> Any:
        """Evaluate `and` or `or` with short-circuiting, and return the deciding operand."""
        if not operands and not piped:
            raise HelmExecutionError(f"{call.name} requires an argument", call.at)
        value: Any = None
        for operand in operands:
            value = self._evaluate_operand(operand, dot)
            if bool(value) == (call.name == "or"):
                return value
        return piped[0] if piped else value

    def _evaluate_operand(self, operand: go.Operand, dot: Any) -> Any:
        """Return the value of a literal, dot, variable, pipeline, function call or field chain."""
        match operand:
            case go.LiteralNode():
                return operand.value
            case go.DotNode():
                return dot
            case go.VariableNode():
                # declarations are not supported, so this is `$`
                return self.root
            case go.PipelineNode():
                return self._evaluate_pipeline(operand, dot)
            case go.CallNode():
                return self._evaluate_call(operand, (), dot, ())
            case go.FieldNode():
                return self._evaluate_fields(self._evaluate_operand(operand.receiver, dot), operand)

    def _evaluate_fields(self, value: Any, operand: go.FieldNode) -> Any:
        """Evaluate a field chain such as `.a.b` on a value."""
        if value is self.root:
            return self._evaluate_root_fields(operand)
        for name in operand.names:
            value = functions.get_map_entry(value, name)
        return value

    def _evaluate_root_fields(self, operand: go.FieldNode) -> Any:
        """Evaluate a field chain on the root, such as `.Values.a`, and record it in `missing` if it is unset."""
        value: Any = self.root
        for depth, name in enumerate(operand.names):
            parent_path = operand.names[:depth]
            if value is None and parent_path[0] not in BUILTIN_OBJECTS:
                raise HelmExecutionError(f".{parent_path[0]} is not a Helm built-in object", operand.at)
            if not isinstance(value, Mapping):
                state = "not set" if value is None else "not a map"
                raise HelmExecutionError(f"cannot read {name} because .{'.'.join(parent_path)} is {state}", operand.at)
            value = value.get(name)
            if value is None:
                if name in _HELM_ONLY_FIELDS.get(parent_path, ()):
                    raise NotEvaluableError(f".{'.'.join((*parent_path, name))} is only known at install time")
                self.missing.append((operand.names[: depth + 1], operand.at))
        return self._convert_to_go_value(value) if operand.names[0] == "Values" else value

    def _convert_to_go_value(self, value: Any) -> Any:
        return convert_to_go(value)
