"""The findings about values that templates cannot write, and about templates that fail."""

import pathlib
import re
import traceback
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen import values
from chartgen.findings import Finding, Path, Span
from chartgen.render import scalar
from chartgen.render.components import Template
from chartgen.render.context import WrongForm
from chartgen.schema import paths


def invalid_names(view: Mapping[str, Any]) -> Iterator[Finding]:
    """Findings about name settings with characters that no name of an object can have."""
    for path in (("nameOverride",), ("fullnameOverride",), ("global", "name")):
        name = (view["global"] if len(path) > 1 else view).get(path[-1])
        if isinstance(name, str) and re.fullmatch(r"[A-Za-z0-9._-]*", name) is None:
            message, expected = (
                "the names of Kubernetes objects cannot contain this text",
                'letters, digits, "-" and "."',
            )
            yield Finding("unwritable-value", message, path=path, found=scalar.json_text(name), expected=expected)


def finding(template: Template, error: Exception, view: Mapping[str, Any]) -> Finding:
    """The finding about an error in a template, at the line where it occurred. `view` has the values that the template got."""
    message, spans = str(error).split("\n")[0] or type(error).__name__, (_line_of(error, template),)
    if isinstance(error, scalar.Unwritable):
        hint = "remove the character, or put the value into a file that the pod mounts"
        path, found = _path_of(error.text, view), scalar.json_text(error.text)
        return Finding("unwritable-value", message, path=path, spans=spans, found=found, hint=hint)
    if isinstance(error, WrongForm):
        hint = "write YAML in the text, or write the map or list itself instead of text"
        return Finding("wrong-type", message, spans=spans, hint=hint)
    hint = "this is a bug in chartgen; please report it with your values"
    return Finding("template-error", message, spans=spans, hint=hint)


def _line_of(error: Exception, template: Template) -> Span:
    """The innermost line of a template that raised an error."""
    file, line = template.source, getattr(error, "lineno", 0) or 0
    for frame, number in traceback.walk_tb(error.__traceback__):
        name = frame.f_code.co_filename
        if name.startswith(str(paths.TEMPLATES)):
            file, line = pathlib.Path(name).relative_to(paths.TEMPLATES).as_posix(), number
    lines = (paths.TEMPLATES / file).read_text(encoding="utf-8").splitlines()
    # the line of an error outside of the templates may be one of another text
    excerpt = lines[line - 1] if 0 < line <= len(lines) else ""
    column = len(excerpt) - len(excerpt.lstrip()) + 1
    return Span(f"templates/{file}", line, column, len(excerpt) + 1, excerpt)


def _path_of(unwritable: str, view: Mapping[str, Any]) -> Path:
    """The path of the value that is this text, or else of the longest one that is a wrong part of it, such as a flag's argument."""
    causes = [
        (len(text), path)
        for path, text in values.texts(view)
        if text == unwritable or (text in unwritable and not scalar.is_shellable(text))
    ]
    return max(causes, default=(0, ()), key=lambda each: each[0])[1]
