"""Recognize the files and values that another tool, or the reader, must fill in before Helm reads them."""

import re
from collections.abc import Sequence
from typing import Any

from chartgen.findings import Finding

# ${x} and $X of Terraform and shells, $(x), {{ x }}, {% x %}, %{ x }, <% x %>, <x>, __X__, @X@, %X% and #{x}
_PLACEHOLDER = re.compile(r"\$[{(A-Z]|\{[{%]|[%#]\{|<%|<[\w -]+>|__\w+__|@[\w.-]+@|%\w+%")
# a line that starts with a template's statement or expression
_STATEMENT = re.compile(r"(?m)^[ \t]*(?:[%$]\{|\{%|<%|\{\{-? *(?:if|range|with|end)\b)")


def has_placeholder(value: Any) -> bool:
    """Return whether a value is a string with a placeholder, such as `${replicas}` or `<your address>`."""
    return isinstance(value, str) and _PLACEHOLDER.search(value) is not None


def is_unparsable_template(text: str, read_errors: Sequence[Finding]) -> bool:
    """Return whether template syntax explains why a file cannot be parsed."""
    return any(
        error.code == "unrendered-template"
        or _STATEMENT.search(text)
        or any(has_placeholder(span.text) for span in error.spans)
        for error in read_errors
    )
