"""The Jinja extensions, which are needed only to compile a template."""

import re

from jinja2.ext import Extension
from jinja2.ext import do as do_extension

_STANDALONE_EXPRESSION = re.compile(r"^( +)\{\{ ((?:(?!\}\}).)+?) \}\}$", re.MULTILINE | re.DOTALL)


class _IndentExtension(Extension):
    """A Jinja extension that indents the multiline output of an expression standing alone on its line.

    This lets a multiline macro be used at any depth.
    """

    def preprocess(self, source: str, name: str | None, filename: str | None = None) -> str:
        if self.environment.variable_start_string != "{{":
            return source
        return _STANDALONE_EXPRESSION.sub(
            lambda match: f"{match[1]}{{{{ ({match[2]}) | indented({len(match[1])}) }}}}", source
        )


EXTENSIONS = (do_extension, _IndentExtension)
