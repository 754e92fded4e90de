"""A Go template parser that follows Go's text/template/parse package (Go 1.26)."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field

from chartgen.gotemplate import nodes as go
from chartgen.gotemplate.errors import Malformed
from chartgen.gotemplate.functions import FUNCTION_NAMES
from chartgen.gotemplate.lexer import Token, split
from chartgen.gotemplate.literals import character, number, unquoted

# no chart needs more levels, and Python's stack is limited
_MAX_DEPTH = 60
_KEYWORDS = frozenset(["block", "break", "continue", "define", "else", "end", "if", "range", "template", "with"])
_CONSTANTS = {"true": True, "false": False, "nil": None}


def parse(text: str) -> go.Template:
    """Parse a template into a syntax tree. Raise `Malformed` if Go would reject it."""
    parser = _Parser(list(split(text)))
    nodes, keyword, at = parser.nodes()
    if keyword:
        raise Malformed(f"this {keyword} belongs to no if, range, with, block or define", at)
    return go.Template(nodes, parser.defined)


@dataclass(slots=True)
class _Parser:
    """A recursive descent parser over a template's tokens. `variables` holds the names in scope."""

    tokens: Sequence[Token]
    position: int = 0
    variables: list[str] = field(default_factory=lambda: ["$"])
    ranges: int = 0
    depth: int = 0
    parentheses: int = 0
    defined: dict[str, tuple[go.Node, ...]] = field(default_factory=dict)

    @property
    def next(self) -> Token:
        return self.tokens[self.position]

    def take(self) -> Token:
        self.position += 1
        return self.tokens[self.position - 1]

    # Blocks

    def nodes(self) -> tuple[tuple[go.Node, ...], str, int]:
        """Parse nodes up to an `end` or `else`; return them, the keyword ("" at the end of input) and its offset."""
        nodes: list[go.Node] = []
        while (token := self.take()).kind:
            if token.kind == "text":
                nodes.append(go.Text(token.at, token.text))
                continue
            keyword = self.keyword()
            if keyword == "end" or (keyword == "else" and self.next.text not in ("if", "with")):
                self.expect_end(keyword)
            if keyword in ("end", "else"):
                return tuple(nodes), keyword, token.at
            nodes.append(self.node(keyword, token.at))
        return tuple(nodes), "", token.at

    def body(self, at: int) -> tuple[tuple[go.Node, ...], str, int]:
        """Parse the body of the block that starts at `at`, as `nodes` does, but require a closing keyword."""
        with self.nested(at):
            nodes, keyword, end = self.nodes()
        if not keyword:
            raise Malformed("this block has no end", at)
        return nodes, keyword, end

    def last_body(self, at: int) -> tuple[go.Node, ...]:
        """Parse nodes up to an `end`; reject an `else`."""
        nodes, keyword, end = self.body(at)
        if keyword == "else":
            raise Malformed("an else is not allowed here", end)
        return nodes

    @contextmanager
    def nested(self, at: int) -> Iterator[None]:
        self.depth += 1
        if self.depth > _MAX_DEPTH:
            raise Malformed(f"blocks are nested more than {_MAX_DEPTH} levels deep", at)
        yield
        self.depth -= 1

    def keyword(self) -> str:
        """Consume and return a keyword such as `if`, or return "" if the next token is not a keyword."""
        return self.take().text if self.next.kind == "word" and self.next.text in _KEYWORDS else ""

    def expect_end(self, keyword: str) -> None:
        """Consume the end of an action. Raise `Malformed` if anything else follows the keyword."""
        token = self.take()
        if token.kind != "end":
            raise Malformed(f"{token.text} cannot follow {keyword}", token.at)

    def node(self, keyword: str, at: int) -> go.Node:
        """Parse the rest of the action at `at`, after its keyword, and any block that it opens."""
        match keyword:
            case "":
                return go.Action(at, self.pipeline())
            case "if" | "range" | "with":
                return self.branch(keyword, at)
            case "break" | "continue":
                self.expect_end(keyword)
                if not self.ranges:
                    raise Malformed(f"{keyword} is only allowed in a range", at)
                return go.Jump(at)
            case "define" if self.depth:
                raise Malformed("define is not allowed in another block", at)
        token = self.take()
        if token.kind not in ("string", "raw"):
            raise Malformed(f"{keyword} needs a name in quotes", token.at)
        name = unquoted(token.text, token.at)
        pipeline = None
        if keyword == "define" or (keyword == "template" and self.next.kind == "end"):
            self.expect_end(keyword)
        else:
            pipeline = self.pipeline(keyword)
        if keyword != "template":
            # the body sees no variables from outside
            variables, self.variables = self.variables, ["$"]
            ranges, self.ranges = self.ranges, 0
            self.defined[name] = self.last_body(at)
            self.variables, self.ranges = variables, ranges
        return go.Text(at, "") if keyword == "define" else go.Include(at, name, pipeline)

    def branch(self, keyword: str, at: int) -> go.Branch:
        outer_variable_count = len(self.variables)
        pipeline = self.pipeline(keyword)
        self.ranges += keyword == "range"
        body, end, end_at = self.body(at)
        self.ranges -= keyword == "range"
        otherwise: tuple[go.Node, ...] = ()
        if following := self.keyword() if end == "else" else "":
            if following != keyword:
                raise Malformed(f"else {following} cannot follow {keyword}", end_at)
            # one `end` closes both blocks
            with self.nested(end_at):
                otherwise = (self.branch(following, end_at),)
        elif end == "else":
            otherwise = self.last_body(at)
        del self.variables[outer_variable_count:]
        return go.Branch(at, keyword, pipeline, body, otherwise)

    # Pipelines

    def pipeline(self, keyword: str = "") -> go.Pipeline:
        """Parse a pipeline and consume the `}}` or `)` that ends it."""
        start = self.next.at
        variables = self.declared(keyword)
        is_assignment = bool(variables) and self.tokens[self.position - 1].kind == "assign"
        commands: list[tuple[go.Operand, ...]] = []
        while self.next.kind not in ("close", "end"):
            commands.append(self.command())
        self.position += 1
        if not commands:
            raise Malformed(f"{keyword} needs a value" if keyword else "there is no value here", start)
        for command in commands[1:]:
            if isinstance(command[0], (go.Literal, go.Dot)):
                raise Malformed("only a function can follow |", command[0].at)
        return go.Pipeline(start, tuple(commands), variables, is_assignment)

    def declared(self, keyword: str) -> tuple[str, ...]:
        """Parse an optional `$x :=`, `$x =` or `$i, $x :=`, and return the variable names."""
        start = self.position
        names: list[str] = []
        while self.next.kind == "variable":
            name, following = self.take().text, self.take()
            if following.kind in ("assign", "declare"):
                names.append(name)
                self.variables += names if following.kind == "declare" else ()
                return tuple(names)
            if following.text != ",":
                break
            if keyword != "range" or names:
                raise Malformed("too many variables", following.at)
            names.append(name)
        if names:
            raise Malformed("write the two variables of a range as $key, $value :=", self.tokens[start].at)
        self.position = start
        return ()

    def command(self) -> tuple[go.Operand, ...]:
        """Parse operands up to the end of the pipeline or a `|`, which is consumed."""
        operands: list[go.Operand] = []
        while self.next.kind not in ("pipe", "close", "end"):
            operands.append(self.operand())
            if not self.next.after_space and self.next.kind not in ("pipe", "close", "end"):
                raise Malformed(f"{self.next.text} is not allowed here", self.next.at)
        if not operands:
            raise Malformed("there is no value here", self.next.at)
        self.position += self.next.kind == "pipe"
        return tuple(operands)

    def operand(self) -> go.Operand:
        token = self.take()
        operand = self.term(token)
        names: list[str] = []
        while self.next.kind == "field" and not self.next.after_space:
            names.append(self.take().text[1:])
        if not names:
            return operand
        if isinstance(operand, (go.Literal, go.Dot)):
            raise Malformed(f".{names[0]} cannot follow {token.text}", token.at)
        if isinstance(operand, go.Fields):
            return go.Fields(operand.at, operand.of, (*operand.names, *names))
        return go.Fields(token.at, operand, tuple(names))

    def term(self, token: Token) -> go.Operand:
        match token.kind:
            case "string" | "raw":
                return go.Literal(token.at, unquoted(token.text, token.at))
            case "char":
                return go.Literal(token.at, character(token.text, token.at))
            case "number":
                return go.Literal(token.at, number(token.text, token.at))
            case "dot":
                return go.Dot(token.at)
            case "field":
                return go.Fields(token.at, go.Dot(token.at), (token.text[1:],))
            case "variable" if token.text in self.variables:
                return go.Variable(token.at, token.text)
            case "variable":
                raise Malformed(f"the variable {token.text} is not defined", token.at)
            case "open":
                self.parentheses += 1
                if self.parentheses > _MAX_DEPTH:
                    raise Malformed(f"parentheses are nested more than {_MAX_DEPTH} levels deep", token.at)
                pipeline = self.pipeline()
                self.parentheses -= 1
                return pipeline
            case "word" if token.text in _CONSTANTS:
                return go.Literal(token.at, _CONSTANTS[token.text])
            case "word" if token.text in FUNCTION_NAMES:
                return go.Call(token.at, token.text)
            case "word" if token.text not in _KEYWORDS:
                raise Malformed(f"Helm has no function {token.text}", token.at, token.text)
        raise Malformed(f"{token.text} is not allowed here", token.at)
