"""Format findings as GitHub workflow commands, which appear as annotations on the changed lines."""

from collections.abc import Sequence

from chartgen.findings import Finding
from chartgen.report.finding import format_one_line, is_file_span, make_relative_path, sort_by_location
from chartgen.values.user_text import replace_nonprintable


def format_findings(findings: Sequence[Finding]) -> str:
    """Format each finding as a workflow command."""

    def escape_data(value: str) -> str:
        return value.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")

    def escape_property(value: str) -> str:
        return escape_data(value).replace(":", "%3A").replace(",", "%2C")

    lines = []
    for finding in sort_by_location(findings):
        location = ""
        for span in filter(is_file_span, finding.spans[:1]):
            location = f"file={escape_property(make_relative_path(span.source))},line={max(1, span.line)},col={max(1, span.column)},"
            if span.end_column > span.column:
                # GitHub includes the last column
                location += f"endColumn={span.end_column - 1},"
        command = "notice" if finding.severity == "note" else finding.severity
        title = f"title={escape_property(finding.code)}"
        lines.append(replace_nonprintable(f"::{command} {location}{title}::{escape_data(format_one_line(finding))}"))
    return "".join(line + "\n" for line in lines)
