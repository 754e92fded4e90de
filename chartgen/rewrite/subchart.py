"""Edit the subchart values under a key such as `consul`, leaving the rest of the parent's file unchanged."""

import re
from collections.abc import Callable, Sequence
from textwrap import indent

from yaml.error import YAMLError

from chartgen.findings import Finding, Rejected
from chartgen.rewrite import yaml_edits
from chartgen.values import source

# takes a text; returns the new text and the findings that describe the changes
SubchartEdit = Callable[[str], tuple[str, Sequence[Finding]]]

# `enabled` is the dependency's condition, not a subchart value. Edits skip `x-` keys, so the prefix hides it.
_HIDE_ENABLED = (re.compile(r"^enabled(?=[ ]*:)", re.M), "x-enabled")
_RESTORE_ENABLED = (re.compile(r"^x-enabled(?=[ ]*:)", re.M), "enabled")


def edit_subchart_values(text: str, key: str, edit: SubchartEdit) -> tuple[str, Sequence[Finding]]:
    """Apply `edit` to the values under `key`; return the new text and the changes.

    The values are extracted, edited as a separate document and put back. Raise `NotEditable` if that is impossible, for
    example because of an alias to another part of the file.
    """
    try:
        start, stop, column = _find_block(text, key)
        subchart_text = _HIDE_ENABLED[0].sub(_HIDE_ENABLED[1], _dedent_block(text[start:stop], column))
        edited_text, changes = edit(subchart_text)
        if edited_text == subchart_text:
            return text, changes
        edited_text = _RESTORE_ENABLED[0].sub(_RESTORE_ENABLED[1], edited_text)
        new_text = text[:start] + indent(edited_text, " " * column) + text[stop:]
        expected = source.read_text(text, "").data
        expected[key] = source.read_text(edited_text, "").data
        if expected[key] and source.read_text(new_text, "").data == expected:
            return new_text, changes
    except (Rejected, YAMLError):
        pass
    raise yaml_edits.NotEditable


def _find_block(text: str, key: str) -> tuple[int, int, int]:
    """Return the start offset, end offset and indentation of the block under a key."""
    key_node, value, _ = yaml_edits.find_entry(yaml_edits.compose_nodes(text), (key,))
    # an alias has the node of its anchor, which comes earlier
    if value.id != "mapping" or value.flow_style or value.start_mark.index < key_node.end_mark.index:
        raise yaml_edits.NotEditable
    start = text.index("\n", key_node.end_mark.index) + 1
    return start, yaml_edits.find_entry_lines(text, key_node, value)[1], value.value[0][0].start_mark.column


def _dedent_block(text: str, column: int) -> str:
    lines = text.splitlines(keepends=True)
    if any(line.strip() and line[:column].strip(" ") for line in lines):
        raise yaml_edits.NotEditable
    return "".join(line[column:] if line.strip() else line for line in lines)
