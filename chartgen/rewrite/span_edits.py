"""Propose edits that may apply a fix to values written inside another language, such as HCL or a template.

These functions know little about that language. The caller reads each proposal back, and discards a wrong one.
"""

import json
import re
from collections.abc import Iterator
from textwrap import indent

from chartgen.findings import Fix, Span
from chartgen.rewrite import yaml_edits
from chartgen.rewrite.apply import apply_fixes
from chartgen.values import helm_scalar, tree
from chartgen.values.source import Source

_QUOTES = ('"', "'")


def is_whole_file(source: Source) -> bool:
    """Return whether a source is a plain values file, rather than embedded text or the section of a subchart."""
    is_json = "".join(source.lines).lstrip().startswith("{")
    columns = {span.column for path, span in source.spans.items() if len(path) == 1}
    return bool(source.lines) and not source.is_embedded and (is_json or columns <= {1})


def find_edited_span(source: Source, fix: Fix) -> Span | None:
    """Return where the key or value that a fix changes is written, or None if the source does not set it."""
    span = (source.value_spans if fix.action == "replace" else source.spans).get(fix.path)
    return span if span is not None and span.line else None


def propose_edits(text: str, source: Source, fix: Fix, span: Span) -> Iterator[str]:
    """Yield candidate file contents with `fix` applied, best candidate first. `text` has LF line endings."""
    lines = text.split("\n")
    if is_whole_file(source):
        yield apply_fixes(text, [fix])
    elif source.edits or fix.action in ("rename", "replace"):
        for line in _propose_line_edits(lines[span.line - 1], source, fix, span):
            yield "\n".join([*lines[: span.line - 1], line, *lines[span.line :]])
    else:
        yield from _propose_block_edit(lines, source, fix)


def _propose_line_edits(line: str, source: Source, fix: Fix, span: Span) -> Iterator[str]:
    """Yield candidate versions of a line with its key renamed or moved, or its value replaced."""
    start, end = span.column - 1, span.end_column - 1
    if fix.action == "replace":
        yield from _propose_value_edits(line, start, end, source, fix)
    elif fix.action == "rename":
        yield from _propose_key_edits(line, start, end, str(fix.path[-1]), str(fix.to))
    elif fix.action == "move":
        yield from _propose_key_edits(line, 0, len(line), ".".join(map(str, fix.path)), ".".join(map(str, fix.to)))


def _propose_key_edits(line: str, start: int, end: int, old: str, new: str) -> Iterator[str]:
    for match in re.compile(rf"(?<![\w-]){re.escape(old)}(?![\w-])").finditer(line, start, end):
        yield line[: match.start()] + new + line[match.end() :]


def _propose_value_edits(line: str, start: int, end: int, source: Source, fix: Fix) -> Iterator[str]:
    """Yield the line with the new value in each quoting style. Yield nothing unless the old value is a literal."""
    if line[start - 1 : start] in _QUOTES and line[start - 1] == line[end : end + 1]:
        start, end = start - 1, end + 1
    quote = line[start] if end - start > 1 and line[start:end].startswith(_QUOTES) else ""
    written, old = line[start + len(quote) : end - len(quote)], tree.get_value(source.data, fix.path)
    if written != old and not tree.is_identical(helm_scalar.parse_plain_scalar(written), old):
        return
    as_json = json.dumps(fix.to, ensure_ascii=False)
    in_same_quotes = f"{quote}{fix.to if isinstance(fix.to, str) else as_json}{quote}"
    # the value of an assignment is a string for the tool, and gets its type from Helm
    spellings = [in_same_quotes] if source.edits else [in_same_quotes, yaml_edits.format_inline_yaml(fix.to), as_json]
    for spelling in dict.fromkeys(spellings):
        yield line[:start] + spelling + line[end:]


def _propose_block_edit(lines: list[str], source: Source, fix: Fix) -> Iterator[str]:
    """Yield the text after moving or removing an entry in an indented block of YAML."""
    section = source.spans.get(fix.path[:1])
    if section is None or section.source != source.name:
        return
    margin = " " * (section.column - 1)
    keys = [span for path, span in source.spans.items() if len(path) == 1 and span.source == section.source]
    numbers = [span.line for span in keys if span.column == section.column]
    start, end = min(numbers) - 1, max(numbers)
    while end < len(lines) and (lines[end].startswith(f"{margin} ") or not lines[end].strip()):
        end += 1
    block = lines[start:end]
    # a line that moves across a template directive may take effect under another condition
    if any((line.strip() and not line.startswith(margin)) or "%{" in line or "{{" in line for line in block):
        return
    before = "".join(f"{line.removeprefix(margin)}\n" for line in block)
    if (after := apply_fixes(before, [fix])) != before and after.strip():
        yield "\n".join([*lines[:start], indent(after, margin).removesuffix("\n"), *lines[end:]])
