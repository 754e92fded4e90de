"""Redact free-form values in output that is published: pull request comments, change lists, READMEs and HTML reports.

A secret under an unrelated name cannot be recognized, so these values are shown only if the policy knows them to be
harmless.
"""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from chartgen.findings import KeyPath
from chartgen.secrets.policy import is_free_form_path, is_publishable
from chartgen.secrets.redact import format_redacted_length, redact_data
from chartgen.secrets.search import get_entry_names

# a line of JSON, YAML, a script or a diff of them: punctuation around an optional name and a value
_LINE = re.compile(
    r"""(?s)(?P<start>[-+\s"'{\[]*(?:(?P<name>[A-Za-z_][\w./-]*)["']?(?:=|:(?:\s+|$))["']?)?)(?P<value>.*)"""
)
_LINE_END = " \t\"',\\{}[]|⋯"


def redact_for_publishing(data: Any, keys: KeyPath = ()) -> Any:
    """Redact the secrets in data, and every free-form value (such as an environment variable) that may be secret."""
    return _redact_free_form(redact_data(data, keys), keys)


def has_unpublishable_value(data: Any, keys: KeyPath) -> bool:
    """Return whether data has a free-form value, such as an environment variable, that must not be published."""
    return bool(_redact_free_form(data, keys) != data)


def redact_free_form_line(line: str, keys: KeyPath) -> str:
    """Replace the value in a line of free-form text with its length, unless the value is known to be harmless."""
    match = _LINE.match(line)
    if match is None:
        return line
    value = match["value"].rstrip(_LINE_END)
    if is_publishable((*keys, match["name"]) if match["name"] else keys, value):
        return line
    return match["start"] + format_redacted_length(len(value)) + match["value"][len(value) :]


def _redact_free_form(node: Any, keys: KeyPath) -> Any:
    """Recursively replace each free-form value with its length, unless the value is known to be harmless."""
    if isinstance(node, Mapping):
        return {key: _redact_free_form(item, (*keys, *get_entry_names(node, key))) for key, item in node.items()}
    if isinstance(node, list):
        return [_redact_free_form(item, keys) for item in node]
    if node is None or not is_free_form_path(keys) or is_publishable(keys, str(node)):
        return node
    if str(node).lstrip().startswith("{"):
        with suppress(ValueError):
            parsed = json.loads(node)
            concealed = _redact_free_form(parsed, keys)
            return node if concealed == parsed else json.dumps(concealed, ensure_ascii=False)
    if "\n" in str(node).strip() or keys[-1] in ("args", "command"):
        return "\n".join(redact_free_form_line(line, keys) for line in str(node).split("\n"))
    return format_redacted_length(len(str(node)))
