"""The syntax tree of a Go template. `at` is a node's offset in the source."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile
from typing import Any, NamedTuple


class TextNode(NamedTuple):
    """Literal text between actions, after trim markers are applied."""

    at: int
    text: str


class LiteralNode(NamedTuple):
    """A string, number, boolean or nil (None)."""

    at: int
    value: str | int | float | bool | None


class DotNode(NamedTuple):
    """The dot (`.`), which refers to the current value."""

    at: int


class VariableNode(NamedTuple):
    """A variable reference: `$name`, or `$` for the template's argument."""

    at: int
    name: str


class CallNode(NamedTuple):
    """The name of a function. Its arguments are the other operands of the command."""

    at: int
    name: str


class FieldNode(NamedTuple):
    """A field chain such as `.a.b` or `$x.a`."""

    at: int
    # the operand whose fields are read; a `DotNode` for `.a.b`
    receiver: "Operand"
    names: tuple[str, ...]


class PipelineNode(NamedTuple):
    """Commands separated by `|`, and the variables that receive the result."""

    at: int
    commands: tuple[tuple["Operand", ...], ...]
    variables: tuple[str, ...] = ()
    # true for `=`, false for `:=`
    is_assignment: bool = False


Operand = LiteralNode | DotNode | VariableNode | CallNode | FieldNode | PipelineNode


class ActionNode(NamedTuple):
    """An action of the form `{{ pipeline }}`, which prints a value or sets a variable."""

    at: int
    pipeline: PipelineNode


class BranchNode(NamedTuple):
    """An `if`, `with` or `range` block."""

    at: int
    keyword: str
    pipeline: PipelineNode
    body: tuple["Node", ...]
    else_body: tuple["Node", ...]


class IncludeNode(NamedTuple):
    """A `template` or `block` action, which calls a named template with the pipeline's value."""

    at: int
    name: str
    pipeline: PipelineNode | None


class JumpNode(NamedTuple):
    """A `break` or `continue` action."""

    at: int


Node = TextNode | ActionNode | BranchNode | IncludeNode | JumpNode


class ParsedTemplate(NamedTuple):
    """A parsed template and the named templates that it defines."""

    nodes: tuple[Node, ...]
    defined: Mapping[str, tuple[Node, ...]]

    def iter_commands(self) -> Iterator[tuple[Operand, ...]]:
        """Yield all commands, including those in parentheses and in defined templates."""
        for nodes in (self.nodes, *self.defined.values()):
            for node in _walk_nodes(nodes):
                if isinstance(node, (ActionNode, BranchNode, IncludeNode)) and node.pipeline:
                    yield from _walk_commands(node.pipeline)

    def iter_includes(self) -> Iterator[tuple[str, int]]:
        """Yield the name and offset of each template that is called by a literal name."""
        for nodes in (self.nodes, *self.defined.values()):
            for node in _walk_nodes(nodes):
                if isinstance(node, IncludeNode):
                    yield node.name, node.at
        for command in self.iter_commands():
            match command:
                case (CallNode(name="include"), LiteralNode(value=str(name), at=at), *_):
                    yield name, at

    def iter_value_paths(self) -> Iterator[tuple[str, ...]]:
        """Yield each path below `.Values` that the template references, even in branches that are not executed."""
        for command in self.iter_commands():
            for operand in command:
                match operand:
                    case FieldNode(receiver=DotNode() | VariableNode(), names=("Values", _, *_)):
                        yield operand.names[1:]
            match command:
                case (
                    CallNode(name="get" | "hasKey" | "index"),
                    FieldNode(receiver=DotNode() | VariableNode(), names=("Values", *above)),
                    *keys,
                ):
                    literals: list[Any] = [getattr(key, "value", None) for key in keys]
                    yield (*above, *takewhile(lambda literal: isinstance(literal, str), literals))


def _walk_nodes(nodes: Sequence[Node]) -> Iterator[Node]:
    for node in nodes:
        yield node
        if isinstance(node, BranchNode):
            yield from _walk_nodes(node.body)
            yield from _walk_nodes(node.else_body)


def _walk_commands(pipeline: PipelineNode) -> Iterator[tuple[Operand, ...]]:
    for command in pipeline.commands:
        yield command
        for operand in command:
            inner = operand.receiver if isinstance(operand, FieldNode) else operand
            if isinstance(inner, PipelineNode):
                yield from _walk_commands(inner)
