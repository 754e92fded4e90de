"""A Go template parser that follows Go's text/template/parse package (Go 1.26)."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field

from chartgen.gotemplate import nodes as go
from chartgen.gotemplate.errors import GoTemplateSyntaxError
from chartgen.gotemplate.functions import FUNCTION_NAMES
from chartgen.gotemplate.lexer import Token, tokenize_template
from chartgen.gotemplate.literals import parse_char_literal, parse_number_literal, parse_string_literal

# no chart needs more levels, and Python's stack is limited
_MAX_DEPTH = 60
_KEYWORDS = frozenset(["block", "break", "continue", "define", "else", "end", "if", "range", "template", "with"])
_CONSTANTS = {"true": True, "false": False, "nil": None}


def parse_template(text: str, *, allow_unknown_functions: bool = False) -> go.ParsedTemplate:
    """Parse a template into a syntax tree. Raise `GoTemplateSyntaxError` if Go would reject it."""
    parser = _TemplateParser(list(tokenize_template(text)), allow_unknown_functions)
    nodes, keyword, at = parser.parse_nodes()
    if keyword:
        raise GoTemplateSyntaxError(f"unexpected {keyword} without a matching if, range, with, block or define", at)
    return go.ParsedTemplate(nodes, parser.defined)


@dataclass(slots=True)
class _TemplateParser:
    """A recursive descent parser for a Go template's tokens."""

    tokens: Sequence[Token]
    # other tools have functions that Helm lacks
    allow_unknown_functions: bool
    position: int = 0
    # the names of the variables in scope
    variables: list[str] = field(default_factory=lambda: ["$"])
    range_depth: int = 0
    depth: int = 0
    paren_depth: int = 0
    defined: dict[str, tuple[go.Node, ...]] = field(default_factory=dict)

    @property
    def next_token(self) -> Token:
        return self.tokens[self.position]

    def consume_token(self) -> Token:
        self.position += 1
        return self.tokens[self.position - 1]

    # Blocks

    def parse_nodes(self) -> tuple[tuple[go.Node, ...], str, int]:
        """Parse nodes up to an `end` or `else`; return them, the keyword ("" at the end of input) and its offset."""
        nodes: list[go.Node] = []
        while (token := self.consume_token()).kind:
            if token.kind == "text":
                nodes.append(go.TextNode(token.at, token.text))
                continue
            keyword = self.parse_keyword()
            if keyword == "end" or (keyword == "else" and self.next_token.text not in ("if", "with")):
                self.expect_end(keyword)
            if keyword in ("end", "else"):
                return tuple(nodes), keyword, token.at
            nodes.append(self.parse_action(keyword, token.at))
        return tuple(nodes), "", token.at

    def parse_body(self, at: int) -> tuple[tuple[go.Node, ...], str, int]:
        """Parse a block body like `parse_nodes`, but raise an error if the block opened at `at` is unclosed."""
        with self.enter_block(at):
            nodes, keyword, end = self.parse_nodes()
        if not keyword:
            raise GoTemplateSyntaxError("unclosed block: missing {{ end }}", at)
        return nodes, keyword, end

    def parse_last_body(self, at: int) -> tuple[go.Node, ...]:
        """Parse a block body that must close with `end`. Raise `GoTemplateSyntaxError` for an `else`."""
        nodes, keyword, end = self.parse_body(at)
        if keyword == "else":
            raise GoTemplateSyntaxError("unexpected else", end)
        return nodes

    @contextmanager
    def enter_block(self, at: int) -> Iterator[None]:
        self.depth += 1
        if self.depth > _MAX_DEPTH:
            raise GoTemplateSyntaxError(f"blocks are nested more than {_MAX_DEPTH} levels deep", at)
        yield
        self.depth -= 1

    def parse_keyword(self) -> str:
        """Consume and return a keyword such as `if`, or return "" if the next token is not a keyword."""
        return self.consume_token().text if self.next_token.kind == "word" and self.next_token.text in _KEYWORDS else ""

    def expect_end(self, keyword: str) -> None:
        """Consume the end of an action. Raise `GoTemplateSyntaxError` if anything else follows the keyword."""
        token = self.consume_token()
        if token.kind != "end":
            raise GoTemplateSyntaxError(f"{token.text} cannot follow {keyword}", token.at)

    def parse_action(self, keyword: str, at: int) -> go.Node:
        """Parse the rest of an action whose keyword was already consumed, including the body of a block."""
        match keyword:
            case "":
                return go.ActionNode(at, self.parse_pipeline())
            case "if" | "range" | "with":
                return self.parse_branch(keyword, at)
            case "break" | "continue":
                self.expect_end(keyword)
                if not self.range_depth:
                    raise GoTemplateSyntaxError(f"{keyword} is only allowed in a range", at)
                return go.JumpNode(at)
            case "define" if self.depth:
                raise GoTemplateSyntaxError("define is not allowed in another block", at)
        token = self.consume_token()
        if token.kind not in ("string", "raw"):
            raise GoTemplateSyntaxError(f"{keyword} requires a quoted name", token.at)
        name = parse_string_literal(token.text, token.at)
        pipeline = None
        if keyword == "define" or (keyword == "template" and self.next_token.kind == "end"):
            self.expect_end(keyword)
        else:
            pipeline = self.parse_pipeline(keyword)
        if keyword != "template":
            # the body sees no variables from outside
            variables, self.variables = self.variables, ["$"]
            range_depth, self.range_depth = self.range_depth, 0
            self.defined[name] = self.parse_last_body(at)
            self.variables, self.range_depth = variables, range_depth
        return go.TextNode(at, "") if keyword == "define" else go.IncludeNode(at, name, pipeline)

    def parse_branch(self, keyword: str, at: int) -> go.BranchNode:
        """Parse an `if`, `range` or `with` block, including any `else` branch."""
        outer_variable_count = len(self.variables)
        pipeline = self.parse_pipeline(keyword)
        self.range_depth += keyword == "range"
        body, end, end_at = self.parse_body(at)
        self.range_depth -= keyword == "range"
        else_body: tuple[go.Node, ...] = ()
        if following := self.parse_keyword() if end == "else" else "":
            if following != keyword:
                raise GoTemplateSyntaxError(f"else {following} cannot follow {keyword}", end_at)
            # one `end` closes both blocks
            with self.enter_block(end_at):
                else_body = (self.parse_branch(following, end_at),)
        elif end == "else":
            else_body = self.parse_last_body(at)
        del self.variables[outer_variable_count:]
        return go.BranchNode(at, keyword, pipeline, body, else_body)

    # Pipelines

    def parse_pipeline(self, keyword: str = "") -> go.PipelineNode:
        """Parse a pipeline and consume the `}}` or `)` that ends it."""
        start = self.next_token.at
        variables = self.parse_declaration(keyword)
        is_assignment = bool(variables) and self.tokens[self.position - 1].kind == "assign"
        commands: list[tuple[go.Operand, ...]] = []
        while self.next_token.kind not in ("close", "end"):
            commands.append(self.parse_command())
        self.position += 1
        if not commands:
            raise GoTemplateSyntaxError(f"missing value for {keyword}" if keyword else "missing value", start)
        for command in commands[1:]:
            if isinstance(command[0], (go.LiteralNode, go.DotNode)):
                raise GoTemplateSyntaxError("only a function can follow |", command[0].at)
        return go.PipelineNode(start, tuple(commands), variables, is_assignment)

    def parse_declaration(self, keyword: str) -> tuple[str, ...]:
        """Parse an optional `$x :=`, `$x =` or `$i, $x :=`, and return the variable names."""
        start = self.position
        names: list[str] = []
        while self.next_token.kind == "variable":
            name, following = self.consume_token().text, self.consume_token()
            if following.kind in ("assign", "declare"):
                names.append(name)
                self.variables += names if following.kind == "declare" else ()
                return tuple(names)
            if following.text != ",":
                break
            if keyword != "range" or names:
                raise GoTemplateSyntaxError("too many variables in the declaration", following.at)
            names.append(name)
        if names:
            raise GoTemplateSyntaxError("range variables must be declared as $key, $value :=", self.tokens[start].at)
        self.position = start
        return ()

    def parse_command(self) -> tuple[go.Operand, ...]:
        """Parse operands up to the end of the pipeline or a `|`, which is consumed."""
        operands: list[go.Operand] = []
        while self.next_token.kind not in ("pipe", "close", "end"):
            operands.append(self.parse_operand())
            if not self.next_token.after_space and self.next_token.kind not in ("pipe", "close", "end"):
                raise GoTemplateSyntaxError(f"unexpected {self.next_token.text}", self.next_token.at)
        if not operands:
            raise GoTemplateSyntaxError("missing value", self.next_token.at)
        self.position += self.next_token.kind == "pipe"
        return tuple(operands)

    def parse_operand(self) -> go.Operand:
        """Parse a term and any field chain after it, such as `$x.a.b`."""
        token = self.consume_token()
        operand = self.parse_term(token)
        names: list[str] = []
        while self.next_token.kind == "field" and not self.next_token.after_space:
            names.append(self.consume_token().text[1:])
        if not names:
            return operand
        if isinstance(operand, (go.LiteralNode, go.DotNode)):
            raise GoTemplateSyntaxError(f".{names[0]} cannot follow {token.text}", token.at)
        if isinstance(operand, go.FieldNode):
            return go.FieldNode(operand.at, operand.receiver, (*operand.names, *names))
        return go.FieldNode(token.at, operand, tuple(names))

    def parse_term(self, token: Token) -> go.Operand:
        """Parse the literal, dot, field, variable, function name or parenthesized pipeline that starts at `token`."""
        match token.kind:
            case "string" | "raw":
                return go.LiteralNode(token.at, parse_string_literal(token.text, token.at))
            case "char":
                return go.LiteralNode(token.at, parse_char_literal(token.text, token.at))
            case "number":
                return go.LiteralNode(token.at, parse_number_literal(token.text, token.at))
            case "dot":
                return go.DotNode(token.at)
            case "field":
                return go.FieldNode(token.at, go.DotNode(token.at), (token.text[1:],))
            case "variable" if token.text in self.variables:
                return go.VariableNode(token.at, token.text)
            case "variable":
                raise GoTemplateSyntaxError(f"undefined variable {token.text}", token.at)
            case "open":
                self.paren_depth += 1
                if self.paren_depth > _MAX_DEPTH:
                    raise GoTemplateSyntaxError(f"parentheses are nested more than {_MAX_DEPTH} levels deep", token.at)
                pipeline = self.parse_pipeline()
                self.paren_depth -= 1
                return pipeline
            case "word" if token.text in _CONSTANTS:
                return go.LiteralNode(token.at, _CONSTANTS[token.text])
            case "word" if token.text in FUNCTION_NAMES or (
                self.allow_unknown_functions and token.text not in _KEYWORDS
            ):
                return go.CallNode(token.at, token.text)
            case "word" if token.text not in _KEYWORDS:
                raise GoTemplateSyntaxError(f"unknown function {token.text}", token.at, token.text)
        raise GoTemplateSyntaxError(f"unexpected {token.text}", token.at)
