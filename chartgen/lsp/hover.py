"""Describe the key under the cursor as `chartgen explain` does."""

from chartgen.explain.keys import format_key_details
from chartgen.findings import KeyPath, Span
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.values.source import Source
from chartgen.values.user_text import format_code_block

_WIDTH = 100
# limits on the objects and rules listed, and on the charts listed
_MAX_ITEMS, _MAX_CHARTS = 12, 6


def find_path_at(source: Source, line: int, column: int) -> tuple[KeyPath, Span] | None:
    """Return the path and span of the key or value at a position, or None."""
    for spans in (source.spans, source.value_spans):
        on_line = [(path, span) for path, span in spans.items() if path and span.line == line]
        if matches := [entry for entry in on_line if entry[1].column <= column <= entry[1].end_column]:
            # the values of an alias have the locations of its anchor, which comes first
            return min(matches, key=lambda entry: entry[1].end_column - entry[1].column)
    return None


def describe_key_at(analysis: DocumentAnalysis, line: int, column: int) -> tuple[str, Span] | None:
    """Return the Markdown description and span of the key at a position, or None."""
    if analysis.source is None or (match := find_path_at(analysis.source, line, column)) is None:
        return None
    path, span = match
    if (key_schema := analysis.find_key(path)) is None:
        return None
    description = str(key_schema.schema.get("markdownDescription") or key_schema.schema.get("description", ""))
    table = format_code_block(
        line.removeprefix("  ") for line in format_key_details(key_schema, analysis.checked, _WIDTH, _MAX_ITEMS)
    )
    paragraphs = [f"**{key_schema.name}**", description, _describe_charts(analysis), "\n".join(table)]
    return "\n\n".join(part for part in paragraphs if part), span


def _describe_charts(analysis: DocumentAnalysis) -> str:
    """Return a sentence that lists the charts that use the document as a values file, or "" if there are none."""
    names = [build.name for build in analysis.project.builds]
    if len(names) < 2:
        return f"Used by chart `{names[0]}`" if names else ""
    listed = ", ".join(f"`{name}`" for name in names[:_MAX_CHARTS]) + (", …" if len(names) > _MAX_CHARTS else "")
    return f"Used by {len(names)} charts, whose later layers are not applied here: {listed}"
