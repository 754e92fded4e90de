"""Edits the values below a key of a parent chart's values, such as `consul`. Everything else in the file stays as it is."""

import re
from collections.abc import Callable, Sequence
from textwrap import indent

from yaml.error import YAMLError

from chartgen.editor.edit import yaml_edits
from chartgen.findings import Finding, Rejected
from chartgen.values import source

# from a text: the new text, and what was changed
Edit = Callable[[str], tuple[str, Sequence[Finding]]]

# `enabled` switches the dependency on and is no value of its chart. Keys with x- are left alone.
_SWITCH = (re.compile(r"^enabled(?=[ ]*:)", re.M), "x-enabled")
_SWITCH_BACK = (re.compile(r"^x-enabled(?=[ ]*:)", re.M), "enabled")


def edited(text: str, key: str, edit: Edit) -> tuple[str, Sequence[Finding]]:
    """The text with the values below `key` edited, and what was changed.

    They are edited as a text of their own and put back. Raises NotEditable if that is not possible, for example with an
    alias to another part of the file.
    """
    try:
        start, stop, column = _lines(text, key)
        own = _SWITCH[0].sub(_SWITCH[1], _dedented(text[start:stop], column))
        after, done = edit(own)
        if after == own:
            return text, done
        after = _SWITCH_BACK[0].sub(_SWITCH_BACK[1], after)
        whole = text[:start] + indent(after, " " * column) + text[stop:]
        expected = source.read_text(text, "").data
        expected[key] = source.read_text(after, "").data
        if expected[key] and source.read_text(whole, "").data == expected:
            return whole, done
    except (Rejected, YAMLError):
        pass
    raise yaml_edits.NotEditable


def _lines(text: str, key: str) -> tuple[int, int, int]:
    """Where the lines below a key begin and end, and by how much they are indented."""
    name, value, _ = yaml_edits.entry(yaml_edits.composed(text), (key,))
    # an alias has the node of its anchor, which comes earlier
    if value.id != "mapping" or value.flow_style or value.start_mark.index < name.end_mark.index:
        raise yaml_edits.NotEditable
    start = text.index("\n", name.end_mark.index) + 1
    return start, yaml_edits.lines_of(text, name, value)[1], value.value[0][0].start_mark.column


def _dedented(text: str, column: int) -> str:
    lines = text.splitlines(keepends=True)
    if any(line.strip() and line[:column].strip(" ") for line in lines):
        raise yaml_edits.NotEditable
    return "".join(line[column:] if line.strip() else line for line in lines)
