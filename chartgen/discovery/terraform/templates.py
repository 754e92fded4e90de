"""HCL templates: quoted strings, heredocs and template files, with their interpolations and directives.

tree-sitter drops the whitespace around literal text, so literals are read from the gaps between the other nodes.
"""

import re
import sys
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import TypeAlias

from chartgen.discovery.segments import LINE
from chartgen.discovery.terraform.scope import Scope
from chartgen.discovery.terraform.syntax import HclNode
from chartgen.discovery.terraform.text import Guard, Location, Piece, Text
from chartgen.discovery.terraform.value import MAX_SIZE, Entry, NotKnownError, Value, make_unknown

Evaluate: TypeAlias = Callable[[HclNode, Scope], Value]
# at most one line of literal text, or one `${…}` or `%{…}`
_Token: TypeAlias = Text | HclNode

_OPENING = ("template_if_intro", "template_for_start")
_CLOSING = ("template_if_end", "template_for_end")
_ELSE = "template_else_intro"
_MARKUP = ("template_interpolation", *_OPENING, _ELSE, *_CLOSING)

_HEREDOC_ESCAPE = re.compile(r"\$\$\{|%%\{")
_QUOTED_ESCAPE = re.compile(r"\$\$\{|%%\{|\\u[0-9a-fA-F]{4}|\\U[0-9a-fA-F]{8}|\\.")
_CONTROL_CHARACTERS = {"n": "\n", "r": "\r", "t": "\t"}


def render_inline_template(node: HclNode, scope: Scope, evaluate: Evaluate) -> Value:
    """Render a quoted string or a heredoc."""
    document, start, end = node.location
    if node.type == "heredoc_template":
        body = Location(document, document.text.index("\n", start) + 1, document.text.rindex("\n", start, end) + 1)
        tokens = _tokenize_template(node, body, _HEREDOC_ESCAPE)
        if node.children[0].text == "<<-":
            _remove_indentation(tokens)
    else:
        quote = node.select("quoted_template_start")[0].location
        tokens = _tokenize_template(node, Location(document, quote.end, end - 1), _QUOTED_ESCAPE)
    return _TemplateRenderer(evaluate, node.location).render_value(tokens, scope)


def render_template_file(node: HclNode, scope: Scope, evaluate: Evaluate) -> Value:
    """Render a template file from the syntax node that `parse_template` returns."""
    document = node.location.document
    body = Location(document, 0, len(document.text))
    return _TemplateRenderer(evaluate, body).render_value(_tokenize_template(node, body, _HEREDOC_ESCAPE), scope)


def _tokenize_template(template: HclNode, body: Location, escape: re.Pattern[str]) -> list[_Token]:
    """Split a template into lines of literal text, interpolations and directives."""
    tokens: list[_Token] = []
    offset = body.start
    for node in _iter_interpolations_and_directives(template):
        tokens += [*_read_lines(body._replace(start=offset, end=node.location.start), escape), node]
        offset = node.location.end
    tokens += _read_lines(body._replace(start=offset), escape)
    _apply_strip_markers(tokens)
    return tokens


def _iter_interpolations_and_directives(template: HclNode) -> Iterator[HclNode]:
    """Yield a template's `${…}` and `%{…}` nodes in order."""
    pending = template.children[::-1]
    while pending:
        node = pending.pop()
        if node.type in _MARKUP:
            # a node can include the whitespace before it
            node.location = node.location._replace(start=node.children[0].location.end - len("${"))
            yield node
        elif node.type in ("template_directive", "template_if", "template_for"):
            pending += node.children[::-1]


def _read_lines(location: Location, escape: re.Pattern[str]) -> Iterator[Text]:
    """Yield each line of literal text with its escape sequences decoded."""
    document = location.document
    for line in LINE.finditer(document.text, location.start, location.end):
        pieces, offset = [], line.start()
        for match in escape.finditer(document.text, line.start(), line.end()):
            literal = Location(document, offset, match.start())
            pieces += [Piece(literal.text, literal), Piece(_decode_escape(match[0]), Location(document, *match.span()))]
            offset = match.end()
        rest = Location(document, offset, line.end())
        yield Text((*pieces, Piece(rest.text, rest)))


def _decode_escape(sequence: str) -> str:
    if not sequence.startswith("\\"):
        return sequence[1:]
    if len(sequence) == 2:
        return _CONTROL_CHARACTERS.get(sequence[1], sequence[1])
    code = int(sequence[2:], 16)
    if code > sys.maxunicode or 0xD800 <= code <= 0xDFFF:
        raise NotKnownError("the string has an invalid escape sequence")
    return chr(code)


def _apply_strip_markers(tokens: list[_Token]) -> None:
    """Strip the whitespace next to each `~`. As in Terraform, a marker affects only one line."""
    for index, token in enumerate(tokens):
        if isinstance(token, Text):
            continue
        before = tokens[index - 1] if index else None
        after = tokens[index + 1] if index + 1 < len(tokens) else None
        if token.children[1].type == "strip_marker" and isinstance(before, Text):
            tokens[index - 1] = before.slice(0, len(before.string.rstrip()))
        if token.children[-2].type == "strip_marker" and isinstance(after, Text):
            tokens[index + 1] = after.slice(_measure_indentation(after), len(after.string))


def _remove_indentation(tokens: list[_Token]) -> None:
    """Remove the common indentation of a `<<-` heredoc. As in Terraform, this skips lines that `~` has joined."""
    lines: dict[int, Text] = {}
    starts_line = True
    for index, token in enumerate(tokens):
        ends_line = isinstance(token, Text) and token.string.endswith("\n")
        if starts_line:
            if not isinstance(token, Text):
                return
            if not (ends_line and token.string.isspace()):
                lines[index] = token
        starts_line = ends_line
    width = min(map(_measure_indentation, lines.values()), default=0)
    for index, line in lines.items():
        tokens[index] = line.slice(width, len(line.string))


def _measure_indentation(line: Text) -> int:
    return len(line.string) - len(line.string.lstrip())


@dataclass
class _TemplateRenderer:
    """Renders the tokens of one HCL template, and limits the length of the output."""

    evaluate: Evaluate
    location: Location
    length: int = 0

    def render_value(self, tokens: Sequence[_Token], scope: Scope) -> Value:
        """Render a template to a value. A template with only one interpolation keeps that value's type."""
        if len(tokens) == 1 and isinstance(tokens[0], HclNode):
            return self.evaluate_markup(tokens[0], scope)
        return Value(self.render_tokens(tokens, scope), self.location)

    def evaluate_markup(self, node: HclNode, scope: Scope) -> Value:
        expressions = node.select("expression")
        if not expressions:
            raise NotKnownError("the template has an empty interpolation")
        return self.evaluate(expressions[0], scope)

    def render_tokens(self, tokens: Sequence[_Token], scope: Scope) -> Text:
        """Render literal text, interpolations and directives to a string."""
        texts = []
        remaining = iter(tokens)
        with scope.budget.enter_nested():
            for token in remaining:
                if isinstance(token, HclNode) and token.type in _OPENING:
                    render = self.render_if if token.type == "template_if_intro" else self.render_for
                    texts.append(render(token, _take_branches(remaining), scope))
                    continue
                text = token if isinstance(token, Text) else self.evaluate_markup(token, scope).as_text()
                self.length += len(text.string) + len(text.pieces)
                if self.length > MAX_SIZE:
                    raise NotKnownError("the template's output is too large to evaluate")
                texts.append(text)
        return Text.concatenate(texts)

    def render_if(self, header: HclNode, branches: Sequence[Sequence[_Token]], scope: Scope) -> Text:
        """Render an `if` directive. If the condition is unknown, render both branches with guards."""
        condition = self.evaluate_markup(header, scope)
        if not condition.reason or condition.is_error:
            return self.render_tokens(branches[0 if condition.as_bool() else 1], scope)
        return Text.concatenate(
            self.render_guarded(branch, scope, Guard(header.location, index == 1, condition.reason))
            for index, branch in enumerate(branches)
        )

    def render_for(self, header: HclNode, branches: Sequence[Sequence[_Token]], scope: Scope) -> Text:
        """Render a `for` directive. If the collection is unknown, render the body once with a guard."""
        collection = self.evaluate_markup(header, scope)
        if not collection.reason or collection.is_error:
            entries = collection.as_entries()
            return Text.concatenate(
                self.render_tokens(branches[0], scope.bind_loop(header, entry)) for entry in entries
            )
        item = make_unknown(collection.reason, header.location)
        guard = Guard(header.location, False, collection.reason)
        return self.render_guarded(branches[0], scope.bind_loop(header, Entry(item, item)), guard)

    def render_guarded(self, tokens: Sequence[_Token], scope: Scope, guard: Guard) -> Text:
        """Render a branch that may not be taken. If it fails, only the branch is unknown."""
        try:
            return self.render_tokens(tokens, scope).with_guard(guard)
        except NotKnownError:
            return make_unknown(guard.reason, guard.location).as_text().with_guard(guard)


def _take_branches(tokens: Iterator[_Token]) -> tuple[list[_Token], list[_Token]]:
    """Consume the tokens up to the end of the current directive; return those before and after its `else`."""
    branches: tuple[list[_Token], list[_Token]] = ([], [])
    current, depth = branches[0], 0
    for token in tokens:
        token_type = token.type if isinstance(token, HclNode) else ""
        depth += (token_type in _OPENING) - (token_type in _CLOSING)
        if depth < 0:
            break
        if depth == 0 and token_type == _ELSE:
            current = branches[1]
        else:
            current.append(token)
    return branches
