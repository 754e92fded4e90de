"""Evaluates a template when the chart is compiled, exactly as Helm would at installation.

Values are fixed at compile time, so most templates have a result. What only the installation knows can be passed as
placeholders: functions that do not look into the text accept them. All others, loops, variables and templates that a text
defines itself raise CannotEvaluate, and Helm evaluates the text.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from chartgen.gotemplate import functions
from chartgen.gotemplate import nodes as go
from chartgen.gotemplate.errors import CannotEvaluate, HelmFails
from chartgen.gotemplate.values import NO_VALUE, PartialMap, as_go, shown

# the maps that Helm passes to every template
ROOT = frozenset(("Values", "Release", "Chart", "Capabilities", "Files", "Template", "Subcharts"))
# entries of these maps, and methods of their Go types, that chartgen does not have
_ONLY_IN_HELM: Mapping[tuple[str, ...], frozenset[str]] = {
    (): ROOT,
    ("Values",): frozenset(("AsMap", "Encode", "PathValue", "Table", "YAML")),
    ("Release",): frozenset(("IsUpgrade", "IsInstall", "Revision")),
    ("Chart",): frozenset(
        ("APIVersion", "Annotations", "Dependencies", "Deprecated", "Description", "Home", "Icon", "IsRoot",
         "Keywords", "KubeVersion", "Maintainers", "Sources", "Type")
    ),
}  # fmt: skip


class HelmData(NamedTuple):
    """What Helm passes to a template, as far as it is known, and the text of the chart's named templates.

    `values` may contain null for a default that the user removed.
    """

    values: Mapping[str, Any]
    release: Mapping[str, Any]
    chart: Mapping[str, Any]
    named: Mapping[str, str]


class Piece(NamedTuple):
    """A part of the result and its origin: the offset of the text or action in the template."""

    text: str
    at: int
    is_literal: bool


class Expansion(NamedTuple):
    """The result of a template.

    `missing` are the paths that the template prints although they are not set, with their offsets.
    """

    pieces: tuple[Piece, ...]
    missing: tuple[tuple[tuple[str, ...], int], ...]

    @property
    def text(self) -> str:
        return "".join(piece.text for piece in self.pieces)

    def origin(self, offset: int) -> int:
        """The offset in the template from which the character at an offset of the result comes."""
        for piece in self.pieces:
            if offset < len(piece.text):
                return piece.at + (offset if piece.is_literal else 0)
            offset -= len(piece.text)
        last = self.pieces[-1] if self.pieces else Piece("", 0, False)
        return last.at + (len(last.text) if last.is_literal else 0)


def expand(template: go.Template, data: HelmData) -> Expansion:
    """The result of the template. Raises HelmFails where Helm stops with an error, or CannotEvaluate."""
    if template.defined:
        raise CannotEvaluate("templates of its own")
    root = make_root(data)
    evaluator = Evaluator(data.named, root)
    evaluator.nodes(template.nodes, root)
    return Expansion(tuple(piece for piece in evaluator.pieces if piece.text), tuple(evaluator.missing))


def make_root(data: HelmData) -> PartialMap:
    """Return the map that Helm passes to a template as `.` and `$`."""
    return PartialMap(Values=data.values, Release=PartialMap(data.release), Chart=PartialMap(data.chart))


@dataclass(slots=True)
class Evaluator:
    """One evaluation and its result so far."""

    named: Mapping[str, str]
    root: Mapping[str, Any]
    pieces: list[Piece] = field(default_factory=list)
    missing: list[tuple[tuple[str, ...], int]] = field(default_factory=list)

    def nodes(self, nodes: Sequence[go.Node], dot: Any) -> None:
        """Appends the result of the nodes to `pieces`."""
        for node in nodes:
            match node:
                case go.Text():
                    if NO_VALUE in node.text:
                        raise CannotEvaluate(f"Helm removes {NO_VALUE}")
                    self.pieces.append(Piece(node.text, node.at, is_literal=True))
                case go.Action():
                    self._action(node, dot)
                case go.Branch():
                    self._branch(node, dot)
                case go.Jump():
                    raise CannotEvaluate("break or continue")
                case go.Include():
                    self.pieces.append(Piece(self._named(node.name), node.at, is_literal=False))

    def _action(self, node: go.Action, dot: Any) -> None:
        before = len(self.missing)
        value = self._pipeline(node.pipeline, dot)
        text = "" if value is None else shown(value).replace(NO_VALUE, "")
        if text:
            del self.missing[before:]
        self.pieces.append(Piece(text, node.at, is_literal=False))

    def _branch(self, node: go.Branch, dot: Any) -> None:
        if node.keyword == "range":
            raise CannotEvaluate("a loop")
        before = len(self.missing)
        value = self._pipeline(node.pipeline, dot)
        # what is not printed need not be set
        del self.missing[before:]
        if value:
            self.nodes(node.body, value if node.keyword == "with" else dot)
        else:
            self.nodes(node.otherwise, dot)

    def _named(self, name: str) -> str:
        """The text of one of the chart's named templates."""
        if name not in self.named:
            raise CannotEvaluate(f"the template {name}")
        return self.named[name]

    def _pipeline(self, pipeline: go.Pipeline, dot: Any) -> Any:
        if pipeline.variables:
            raise CannotEvaluate("a variable")
        piped: tuple[Any, ...] = ()
        for command in pipeline.commands:
            piped = (self._command(command, dot, piped),)
        return piped[0]

    def _command(self, command: tuple[go.Operand, ...], dot: Any, piped: tuple[Any, ...]) -> Any:
        """The value of a command. `piped` is the result of the command before the `|`, if there is one."""
        first, *rest = command
        if isinstance(first, go.Call):
            return self._call(first, rest, dot, piped)
        if rest or piped:
            if isinstance(first, go.Fields):
                # a method of one of Helm's objects, such as .Files.Get, takes arguments: this raises CannotEvaluate
                self._operand(first, dot)
            raise HelmFails("only functions take arguments", (rest[0] if rest else first).at)
        if isinstance(first, go.Literal) and first.value is None:
            raise HelmFails("nil is not a command", first.at)
        return self._operand(first, dot)

    def _call(self, call: go.Call, operands: Sequence[go.Operand], dot: Any, piped: tuple[Any, ...]) -> Any:
        if call.name in ("and", "or"):
            return self._and_or(call, operands, dot, piped)
        return self._apply(call, [*(self._operand(operand, dot) for operand in operands), *piped])

    def _apply(self, call: go.Call, arguments: Sequence[Any]) -> Any:
        if call.name == "include" and len(arguments) == 2:
            if not isinstance(arguments[0], str):
                raise HelmFails("include takes the name of a template first, as a text", call.at)
            return self._named(arguments[0])
        return functions.call(call.name, arguments, call.at)

    def _and_or(self, call: go.Call, operands: Sequence[go.Operand], dot: Any, piped: tuple[Any, ...]) -> Any:
        """The first value that decides; operands after it are not evaluated."""
        if not operands and not piped:
            raise HelmFails(f"{call.name} needs a value", call.at)
        value: Any = None
        for operand in operands:
            value = self._operand(operand, dot)
            if bool(value) == (call.name == "or"):
                return value
        return piped[0] if piped else value

    def _operand(self, operand: go.Operand, dot: Any) -> Any:
        match operand:
            case go.Literal():
                return operand.value
            case go.Dot():
                return dot
            case go.Variable():
                # there are no others without declarations
                return self.root
            case go.Pipeline():
                return self._pipeline(operand, dot)
            case go.Call():
                return self._call(operand, (), dot, ())
            case go.Fields():
                return self._fields(self._operand(operand.of, dot), operand)

    def _fields(self, value: Any, operand: go.Fields) -> Any:
        """The value of `.a.b`."""
        if value is self.root:
            return self._root_fields(operand)
        for name in operand.names:
            value = functions.entry(value, name)
        return value

    def _root_fields(self, operand: go.Fields) -> Any:
        """The value of `.Values.a` and the like. Adds it to `missing` if it is not set."""
        value: Any = self.root
        for depth, name in enumerate(operand.names):
            above = operand.names[:depth]
            if value is None and above[0] not in ROOT:
                raise HelmFails(f"Helm has no .{above[0]}", operand.at)
            if not isinstance(value, Mapping):
                state = "not set" if value is None else "not a map"
                raise HelmFails(f".{'.'.join(above)} is {state}, so it has no {name}", operand.at)
            value = value.get(name)
            if value is None:
                if name in _ONLY_IN_HELM.get(above, ()):
                    raise CannotEvaluate(f".{'.'.join((*above, name))} depends on the installation")
                self.missing.append((operand.names[: depth + 1], operand.at))
        return self._convert_value(value) if operand.names[0] == "Values" else value

    def _convert_value(self, value: Any) -> Any:
        return as_go(value)
