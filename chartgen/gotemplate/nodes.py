"""The tree of a parsed Go template. `at` is a node's offset in the text."""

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
    """`.a.b` of a value; of Dot for a plain `.a.b`."""

    at: int
    of: "Operand"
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
    """`template` or `block`: calls a named template with the pipeline's value."""

    at: int
    name: str
    pipeline: Pipeline | None


class Jump(NamedTuple):
    """`break` or `continue`."""

    at: int


Node = Text | Action | Branch | Include | Jump


class Template(NamedTuple):
    """A parsed text and the templates that it defines."""

    nodes: tuple[Node, ...]
    defined: Mapping[str, tuple[Node, ...]]

    def commands(self) -> Iterator[tuple[Operand, ...]]:
        """All commands, also those in parentheses and in defined templates."""
        for nodes in (self.nodes, *self.defined.values()):
            for node in _all_nodes(nodes):
                if isinstance(node, (Action, Branch, Include)) and node.pipeline:
                    yield from _commands(node.pipeline)

    def includes(self) -> Iterator[tuple[str, int]]:
        """(name, offset) of each template that is called by a literal name."""
        for nodes in (self.nodes, *self.defined.values()):
            for node in _all_nodes(nodes):
                if isinstance(node, Include):
                    yield node.name, node.at
        for command in self.commands():
            match command:
                case (Call(name="include"), Literal(value=str(name), at=at), *_):
                    yield name, at

    def value_paths(self) -> Iterator[tuple[str, ...]]:
        """Each path below `.Values` that the template names, also in branches that are not executed."""
        for command in self.commands():
            for operand in command:
                match operand:
                    case Fields(of=Dot() | Variable(), names=("Values", _, *_)):
                        yield operand.names[1:]
            match command:
                case (
                    Call(name="get" | "hasKey" | "index"),
                    Fields(of=Dot() | Variable(), names=("Values", *above)),
                    *keys,
                ):
                    texts: list[Any] = [getattr(key, "value", None) for key in keys]
                    yield (*above, *takewhile(lambda text: isinstance(text, str), texts))


def _all_nodes(nodes: Sequence[Node]) -> Iterator[Node]:
    for node in nodes:
        yield node
        if isinstance(node, Branch):
            yield from _all_nodes(node.body)
            yield from _all_nodes(node.otherwise)


def _commands(pipeline: Pipeline) -> Iterator[tuple[Operand, ...]]:
    for command in pipeline.commands:
        yield command
        for operand in command:
            inner = operand.of if isinstance(operand, Fields) else operand
            if isinstance(inner, Pipeline):
                yield from _commands(inner)
