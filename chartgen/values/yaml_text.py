"""YAML text with its lines, and conversion of positions to spans."""

import re
from typing import Any

import yaml

from chartgen.findings import Span

# PyYAML's parser for a text: libyaml's, or the one in Python if PyYAML was built without libyaml
YamlLoader = yaml.CBaseLoader if yaml.__with_libyaml__ else yaml.BaseLoader
# the pattern of the characters that YAML allows nowhere
FORBIDDEN_CHARACTER = "[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]"
# `helm get values` writes this title, except with `-o yaml`
_HELM_TITLE = re.compile(r"(?:\s|#.*\n)*(?P<title>(?:USER-SUPPLIED|COMPUTED) VALUES:)[ \t]*\r?(?:\n|$)")


class YamlText:
    """The text of a YAML source, without its byte order mark and with any `helm get values` title commented out."""

    def __init__(self, text: str, name: str) -> None:
        self.text, self.name = comment_out_helm_title(text.removeprefix("\ufeff")), name
        self.lines = self.text.splitlines()

    def make_span(self, start: Any, end: Any = None) -> Span:
        """Return the span between two PyYAML marks, truncated to the line of `start`."""
        line = start.line
        text = self.lines[line] if line < len(self.lines) else ""
        stop = end.column + 1 if end is not None and end.line == line else len(text) + 1
        return Span(self.name, line + 1, start.column + 1, max(stop, start.column + 2), text)

    def locate_pattern(self, pattern: str) -> Span:
        """Return the location of the first match, or else the start of the text. The span has no line text."""
        match = re.search(pattern, self.text)
        return Span(self.name, *self.locate_offset(match.start() if match else 0))

    def locate_offset(self, offset: int) -> tuple[int, int]:
        """Return the one-based line and column of an offset."""
        return self.text.count("\n", 0, offset) + 1, offset - self.text.rfind("\n", 0, offset)


def comment_out_helm_title(text: str) -> str:
    """Turn the title printed by `helm get values` into a comment, which preserves all locations."""
    title = _HELM_TITLE.match(text)
    return f"{text[: title.start('title')]}#{text[title.start('title') + 1 :]}" if title else text
