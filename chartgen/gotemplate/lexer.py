"""The lexer that splits a Go template into literal text and action tokens."""

import re
from collections.abc import Generator, Iterator
from typing import NamedTuple

from chartgen.gotemplate.errors import GoTemplateSyntaxError

# white space for trim markers and in actions
_SPACE = " \t\r\n"
_TOKEN = re.compile(
    r"""
    (?P<space>[ \t\r\n]+)
  | (?P<string>"(?:[^"\\\n]|\\[^\n])*")
  | (?P<raw>`[^`]*`)
  | (?P<char>'(?:[^'\\\n]|\\[^\n])+')
  | (?P<declare>:=)
  | (?P<assign>=)
  | (?P<pipe>\|)
  | (?P<open>\()
  | (?P<close>\))
  | (?P<number>[+-]?(?:[0-9]|\.[0-9])(?:[\w.]|(?<=[eEpP])[+-])*|[+-](?:[\w.])*)
  | (?P<variable>\$\w*)
  | (?P<field>\.\w+)
  | (?P<dot>\.)
  | (?P<word>\w+)
  | (?P<other>[!-~])
""",
    re.VERBOSE,
)
_WORD_TERMINATORS = _SPACE + ".,|:)("


class Token(NamedTuple):
    """A token of a Go template."""

    # a group name in `_TOKEN`, `text` between actions, `begin` for `{{`, `end` for `}}`, or "" at the end of input
    kind: str
    # the offset in the template; for an `end` token, the offset of the action's `{{`
    at: int
    text: str = ""
    after_space: bool = False


def tokenize_template(text: str) -> Iterator[Token]:
    """Yield the tokens of a template. Raise `GoTemplateSyntaxError` for an invalid token or an unclosed construct."""
    position, trims_after = 0, False
    while (start := text.find("{{", position)) >= 0:
        body_start = start + 2
        trims_before = text[body_start : body_start + 1] == "-" and text[body_start + 1 : body_start + 2] in tuple(
            _SPACE
        )
        yield from _lex_text(text, position, start, trims_after, trims_before)
        if trims_before:
            body_start += 2
        if text.startswith("/*", body_start):
            close = text.find("*/", body_start + 2)
            if close < 0:
                raise GoTemplateSyntaxError("unclosed comment", start)
            end = _find_action_end(text, close + 2)
            if end is None:
                raise GoTemplateSyntaxError("}} must directly follow the */ of a comment", start)
        else:
            yield Token("begin", start)
            end = yield from _lex_action(text, start, body_start)
            yield Token("end", start, "}}")
        position, trims_after = end
    yield from _lex_text(text, position, len(text), trims_after, False)
    yield Token("", len(text))


def _lex_text(text: str, start: int, end: int, trim_start: bool, trim_end: bool) -> Iterator[Token]:
    """Yield the token for the literal text between two actions, unless the text is empty after trimming."""
    part = text[start:end]
    if trim_start:
        part = part.lstrip(_SPACE)
        start = end - len(part)
    if trim_end:
        part = part.rstrip(_SPACE)
    if part:
        yield Token("text", start, part)


def _lex_action(text: str, start: int, position: int) -> Generator[Token, None, tuple[int, bool]]:
    """Yield the tokens of an action. Return the offset after the action and whether it ends with `-}}`."""
    depth, after_space = 0, False
    while (end := _find_action_end(text, position)) is None:
        token = _lex_token(text, start, position)
        position += len(token.text)
        depth += (token.kind == "open") - (token.kind == "close")
        if depth < 0:
            raise GoTemplateSyntaxError("unmatched closing parenthesis", token.at)
        if token.kind != "space":
            yield token._replace(after_space=after_space)
        after_space = token.kind == "space"
    if depth:
        raise GoTemplateSyntaxError("unclosed parenthesis", start)
    return end


def _find_action_end(text: str, at: int) -> tuple[int, bool] | None:
    """Return (end offset, trims whitespace) for a `}}` or ` -}}` at offset `at`, or None if there is neither."""
    if text.startswith("}}", at):
        return at + 2, False
    if text[at : at + 1] in tuple(_SPACE) and text.startswith("-}}", at + 1):
        return at + 4, True
    return None


def _lex_token(text: str, start: int, at: int) -> Token:
    """Return the token at offset `at` of the action that begins at `start`."""
    match = _TOKEN.match(text, at)
    if match is None:
        if at >= len(text):
            raise GoTemplateSyntaxError("unclosed action: missing }}", start)
        raise GoTemplateSyntaxError(f"{text[at]!r} is not allowed in an action", at)
    token = Token(str(match.lastgroup), at, match[0])
    end = match.end()
    if token.kind == "space" and len(token.text) > 1 and text.startswith("-}}", end):
        # the last space belongs to the trim marker
        return Token("space", at, token.text[:-1])
    if token.kind in ("variable", "field", "word"):
        following = text[end : end + 1]
        if following and following not in _WORD_TERMINATORS and not text.startswith("}}", end):
            raise GoTemplateSyntaxError(f"{following} cannot follow {token.text}", end)
    if token.kind == "other" and token.text in "\"'`":
        raise GoTemplateSyntaxError("unterminated quoted string", at)
    return token
