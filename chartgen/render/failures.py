"""Findings for template failures, and for values that cannot be written to a manifest."""

import pathlib
import re
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen import values
from chartgen.findings import Finding, KeyPath, Span
from chartgen.render import scalar
from chartgen.render.components import TemplateFile
from chartgen.render.context import EmbeddedTypeError
from chartgen.schema import bundled_paths


def check_name_overrides(view: Mapping[str, Any]) -> Iterator[Finding]:
    """Report name overrides with characters that are invalid in object names."""
    for path in (("nameOverride",), ("fullnameOverride",), ("global", "name")):
        name = (view["global"] if len(path) > 1 else view).get(path[-1])
        if isinstance(name, str) and re.fullmatch(r"[A-Za-z0-9._-]*", name) is None:
            message, expected = (
                "name contains characters that are invalid in Kubernetes object names",
                'letters, digits, "-" and "."',
            )
            yield Finding(
                "unwritable-value", message, path=path, found=scalar.format_inline_json(name), expected=expected
            )


def convert_template_error(template: TemplateFile, error: Exception, view: Mapping[str, Any]) -> Finding:
    """Convert a template error to a finding at the failing line. `view` has the values that the template received."""
    message, spans = str(error).split("\n")[0] or type(error).__name__, (_locate_template_error(error, template),)
    if isinstance(error, scalar.UnwritableValueError):
        hint = "remove the character, or mount the value into the pod as a file"
        path, found = _find_value_path(error.text, view), scalar.format_inline_json(error.text)
        return Finding("unwritable-value", message, path=path, spans=spans, found=found, hint=hint)
    if isinstance(error, EmbeddedTypeError):
        hint = "use a map or a list, either directly or as a YAML string"
        return Finding("wrong-type", message, spans=spans, hint=hint)
    hint = "this is a bug in chartgen; please report it with your values"
    return Finding("template-error", message, spans=spans, hint=hint)


def _locate_template_error(error: Exception, template: TemplateFile) -> Span:
    """Return the location of the innermost template line in an error's traceback."""
    # imported lazily: templates rarely fail
    import traceback

    file, line = template.source, getattr(error, "lineno", 0) or 0
    for frame, number in traceback.walk_tb(error.__traceback__):
        name = frame.f_code.co_filename
        if name.startswith(str(bundled_paths.TEMPLATES)):
            file, line = pathlib.Path(name).relative_to(bundled_paths.TEMPLATES).as_posix(), number
    lines = (bundled_paths.TEMPLATES / file).read_text(encoding="utf-8").splitlines()
    # the line number of an error raised outside the templates may refer to another source
    excerpt = lines[line - 1] if 0 < line <= len(lines) else ""
    column = len(excerpt) - len(excerpt.lstrip()) + 1
    return Span(f"templates/{file}", line, column, len(excerpt) + 1, excerpt)


def _find_value_path(unwritable: str, view: Mapping[str, Any]) -> KeyPath:
    """Return the path of the value that an unwritable string came from, or () if there is none.

    A value may be only part of the string, such as a flag's argument. The longest match wins.
    """
    causes = [
        (len(text), path)
        for path, text in values.iter_strings(view)
        if text == unwritable or (text in unwritable and not scalar.is_shell_safe(text))
    ]
    return max(causes, default=(0, ()), key=lambda cause: cause[0])[1]
