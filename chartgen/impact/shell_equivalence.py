"""Parse shell scripts to decide whether two differently formatted scripts are equivalent.

Scripts with the same commands are equivalent. When in doubt, they count as different.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

Command = tuple[str, ...]

# programs that use Go's flag packages, so their flags may be in any order
_GO_FLAG_PROGRAMS = (
    "consul", "consul-k8s-control-plane", "consul-dataplane", "privileged-consul-dataplane", "consul-k8s-cli", "envoy",
    "vault",
)  # fmt: skip
# wrappers that run the next word as a program, including the entry point of Consul's image
_WRAPPERS = ("exec", "docker-entrypoint.sh")
_VARIABLE = re.compile(r'("?)\$\{(\w+)\}\1')
_ASSIGNMENT = re.compile(r"([A-Za-z_]\w*)=(.*)", re.DOTALL)
_NUMBER = re.compile(r"[0-9]+|\$\(\([^()]*\)\)")
# a command that only prints text, as output or error
_ECHO = re.compile(r"echo (?:\\[^$`]|[^\\$`<>])*(?:>& 2)?", re.DOTALL)


def parse_shell_script(text: str) -> tuple[Command, ...] | str:
    """Parse a script into comparable commands. Return the string itself if it cannot be parsed.

    The arguments of an `echo` that only logs a message are dropped. For example, `echo "Starting"; exec consul agent
    -server -bind="$IP"` becomes `(("echo",), ("exec", "consul", "agent", '-bind="${IP}"', "-server"))`.
    """
    try:
        tokens = _normalize_numeric_variables([*_tokenize_script(text)])
    except ValueError:
        return text
    is_output_logged = not _can_redirect_output(tokens)
    commands: list[Command] = []
    words: list[str] = []
    for token in tokens:
        if not _OPERATOR.fullmatch(token):
            words.append(token)
            continue
        only_prints = is_output_logged and token == "\n" and _ECHO.fullmatch(" ".join(words))
        commands += [("echo",) if only_prints else sort_flags(words), (token,)]
        words = []
    return tuple(command for command in commands if command not in ((), ("\n",)))


def sort_flags(words: Sequence[str]) -> Command:
    """Return a command line with its flags sorted, if their order is irrelevant."""
    # `NAME=value exec /bin/consul agent` runs consul
    names = (word.rpartition("/")[2] for word in words if not _ASSIGNMENT.match(word))
    program = next((name for name in names if name not in _WRAPPERS), "")
    first_flag = next((index for index, word in enumerate(words) if word.startswith("-")), len(words))
    flags = words[first_flag:]
    # a flag with a separate value cannot be distinguished from an argument
    if program not in _GO_FLAG_PROGRAMS or not all(flag.startswith("-") for flag in flags):
        return tuple(words)
    return (*words[:first_flag], *sorted(flags, key=lambda flag: flag.partition("=")[0].lstrip("-")))


def _normalize_numeric_variables(tokens: Sequence[str]) -> list[str]:
    """Rewrite `${n}` and `"${n}"` as `(n)` if the variable is always a number, which needs no quotes."""
    assigned = [match.groups() for match in map(_ASSIGNMENT.fullmatch, tokens) if match]
    non_numeric = {name for name, value in assigned if not _NUMBER.fullmatch(value)}
    # `read` and `for` set variables by their name alone
    numeric = {name for name, _ in assigned} - non_numeric - set(tokens)
    return [_VARIABLE.sub(lambda use: f"({use[2]})" if use[2] in numeric else use[0], token) for token in tokens]


def _can_redirect_output(tokens: Sequence[str]) -> bool:
    """Return whether the combined output of several commands may be piped or redirected."""
    return any(
        token in ("{", "(")
        or (token in ("done", "fi", "esac") and following != "\n")
        or (token == "exec" and ">" in following)
        for token, following in pairwise(tokens)
    )


# patterns for words and operators, the smallest first
# text in brackets, with up to two more pairs of brackets in it
_TEXT = r"[^\\'(){}]|\\.|'[^']*'"
_INNERMOST = rf"[({{](?:{_TEXT})*+[)}}]"
_INNER = rf"[({{](?:{_TEXT}|{_INNERMOST})*+[)}}]"
_BRACKETS = rf"[({{](?:{_TEXT}|{_INNER})*+[)}}]"
# a shell expansion: $name, ${name}, $(command), $((sum)), `command`; or a lone dollar sign
_EXPANSION = rf"\$(?:[A-Za-z_]\w*|[0-9@*#?$!-]|{_BRACKETS}|(?![({{]))|`[^`]*`"
# a word is a sequence of these parts, for example three in -a="b"'c'
_PART = re.compile(
    rf"""[^ \t\n;&|()<>\\'"$`]+|\\.?|'[^']*'|"(?:[^"\\$`]|\\.|{_EXPANSION})*+"|{_EXPANSION}""", re.DOTALL
)
_PART_IN_QUOTES = re.compile(rf"{_EXPANSION}|\\[$`\"\\]|.", re.DOTALL)
_OPERATOR = re.compile(r";;|&&|\|\||[;&|()\n]")
_TOKEN = re.compile(
    rf"""(?P<ignored> (?:[ \t]|\\\n)+ | \#[^\n]* )
    | (?P<document> <<[ \t]*(?P<quote>['"]?)(?P<end>[A-Za-z_]\w*)(?P=quote) )
      (?P<rest_of_line> [^\n]*\n ) (?P<text> (?:[^\n]*\n)*? ) (?P=end)(?=\n|\Z)
    | (?P<redirection> [0-9]*(?:<&|<>|>>|>&|>\||<(?!<)|>) )
    | (?P<operator> {_OPERATOR.pattern} )
    | (?P<word> (?:{_PART.pattern})++ )""",
    re.DOTALL | re.VERBOSE,
)
# characters with a special meaning if they are not quoted
_SPECIAL = re.compile(r"[][*?~{}$`\"'\\;&|()<> \t\n]")


def _tokenize_script(text: str) -> Iterator[str]:
    """Yield the words, operators and redirections of a script, with a newline for `;`.

    Raise `ValueError` if the script cannot be parsed.
    """
    position = 0
    while position < len(text):
        match = _TOKEN.match(text, position)
        if match is None:
            raise ValueError("the script has an unterminated quote or expansion")
        position = match.end()
        if match["word"]:
            yield _normalize_word(match["word"])
        elif match["document"]:
            yield f"{match['document']}\n{match['text']}"
            text, position = match["rest_of_line"] + text[position:], 0
        elif not match["ignored"]:
            yield "\n" if match[0] == ";" else match[0]
    yield "\n"


def _normalize_word(text: str) -> str:
    """Replace the quotes in a word with backslash escapes: `"a b"'*'` becomes `a\\ b\\*`."""
    word = _PART.sub(_unquote_word_segment, text)
    # a quoted "a=b" is not an assignment
    return f"\\{word}" if _ASSIGNMENT.match(word) and not _ASSIGNMENT.match(text) else word


def _unquote_word_segment(part: re.Match[str]) -> str:
    """Rewrite one quoted, escaped or plain segment of a shell word in backslash-escaped form."""
    text = part[0]
    if text[0] == '"':
        return _PART_IN_QUOTES.sub(_normalize_quoted_segment, text[1:-1])
    if text[0] == "'":
        return _escape_literal(text[1:-1])
    if text[0] == "\\":
        return _escape_literal(text[1:].strip("\n"))
    return _normalize_expansion(text) if text[0] in "$`" else text


def _normalize_quoted_segment(part: re.Match[str]) -> str:
    """Normalize one character or expansion in a double-quoted string. An expansion stays quoted."""
    is_expansion = part[0][0] in "$`" and part[0] != "$"
    return f'"{_normalize_expansion(part[0])}"' if is_expansion else _escape_literal(part[0][-1])


def _escape_literal(text: str) -> str:
    return _SPECIAL.sub(r"\\\g<0>", text)


def _normalize_expansion(text: str) -> str:
    """Rewrite `$name` as `${name}`, and a command in backticks as `$(command)` if that is equivalent."""
    if text[0] == "`":
        return text if re.search(r"[\\'\"]", text) else f"$({text[1:-1]})"
    return text if text[1:2] in ("", "{", "(") else f"${{{text[1:]}}}"
