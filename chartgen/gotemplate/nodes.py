"""The syntax tree of a Go template. `at` is a node's offset in the source."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile
from typing import Any, NamedTuple


class Text(NamedTuple):
    """Text between actions. Trim markers are applied, comments removed."""

    at: int
    text: str


class Literal(NamedTuple):
    """A string, number, boolean or nil (None)."""

    at: int
    value: str | int | float | bool | None


class Dot(NamedTuple):
    """`.`, the current value."""

    at: int


class Variable(NamedTuple):
    """`$name`, or `$` for the value that the template was called with."""

    at: int
    name: str


class Call(NamedTuple):
    """The name of a function. Its arguments are the other operands of the command."""

    at: int
    name: str


class Fields(NamedTuple):
    """A field chain such as `.a.b` on the operand `receiver`, which is `Dot` for a bare `.a.b`."""

    at: int
    receiver: "Operand"
    names: tuple[str, ...]


class Pipeline(NamedTuple):
    """Commands separated by `|`, and the variables that get the result: with `=` if `is_assignment`, else with `:=`."""

    at: int
    commands: tuple[tuple["Operand", ...], ...]
    variables: tuple[str, ...] = ()
    is_assignment: bool = False


Operand = Literal | Dot | Variable | Call | Fields | Pipeline


class Action(NamedTuple):
    """`{{ pipeline }}`."""

    at: int
    pipeline: Pipeline


class Branch(NamedTuple):
    """`if`, `with` or `range`."""

    at: int
    keyword: str
    pipeline: Pipeline
    body: tuple["Node", ...]
    otherwise: tuple["Node", ...]


class Include(NamedTuple):
    """A `template` or `block` action, which calls a named template with the pipeline's value."""

    at: int
    name: str
    pipeline: Pipeline | None


class Jump(NamedTuple):
    """`break` or `continue`."""

    at: int


Node = Text | Action | Branch | Include | Jump


class Template(NamedTuple):
    """A parsed template and the named templates that it defines."""

    nodes: tuple[Node, ...]
    defined: Mapping[str, tuple[Node, ...]]

    def commands(self) -> Iterator[tuple[Operand, ...]]:
        """Yield all commands, including those in parentheses and in defined templates."""
        for nodes in (self.nodes, *self.defined.values()):
            for node in _walk_nodes(nodes):
                if isinstance(node, (Action, Branch, Include)) and node.pipeline:
                    yield from _walk_commands(node.pipeline)

    def includes(self) -> Iterator[tuple[str, int]]:
        """Yield the name and offset of each template that is called by a literal name."""
        for nodes in (self.nodes, *self.defined.values()):
            for node in _walk_nodes(nodes):
                if isinstance(node, Include):
                    yield node.name, node.at
        for command in self.commands():
            match command:
                case (Call(name="include"), Literal(value=str(name), at=at), *_):
                    yield name, at

    def value_paths(self) -> Iterator[tuple[str, ...]]:
        """Yield each path below `.Values` that the template references, even in branches that are not executed."""
        for command in self.commands():
            for operand in command:
                match operand:
                    case Fields(receiver=Dot() | Variable(), names=("Values", _, *_)):
                        yield operand.names[1:]
            match command:
                case (
                    Call(name="get" | "hasKey" | "index"),
                    Fields(receiver=Dot() | Variable(), names=("Values", *above)),
                    *keys,
                ):
                    literals: list[Any] = [getattr(key, "value", None) for key in keys]
                    yield (*above, *takewhile(lambda literal: isinstance(literal, str), literals))


def _walk_nodes(nodes: Sequence[Node]) -> Iterator[Node]:
    for node in nodes:
        yield node
        if isinstance(node, Branch):
            yield from _walk_nodes(node.body)
            yield from _walk_nodes(node.otherwise)


def _walk_commands(pipeline: Pipeline) -> Iterator[tuple[Operand, ...]]:
    for command in pipeline.commands:
        yield command
        for operand in command:
            inner = operand.receiver if isinstance(operand, Fields) else operand
            if isinstance(inner, Pipeline):
                yield from _walk_commands(inner)
