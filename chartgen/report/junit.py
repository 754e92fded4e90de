"""Format findings as JUnit XML, which most CI systems can display."""

import re
from collections.abc import Sequence

from chartgen.findings import Finding
from chartgen.report.finding import format_one_line, sort_by_location


def format_findings(findings: Sequence[Finding]) -> str:
    """Format each error as a failed test case, and every other finding as a passed test case with output."""
    # imported lazily because it loads an HTTP client
    from xml.sax.saxutils import escape, quoteattr

    errors = sum(finding.severity == "error" for finding in findings)
    total = max(1, len(findings))
    lines = [
        '<?xml version="1.0" encoding="UTF-8"?>',
        f'<testsuites tests="{total}" failures="{errors}">',
        f'  <testsuite name="chartgen" tests="{total}" failures="{errors}" errors="0">',
    ]
    for finding in sort_by_location(findings):
        location = str(finding.spans[0]) if finding.spans else "values"
        tag, attributes = "system-out", ""
        if finding.severity == "error":
            tag = "failure"
            attributes = f" message={quoteattr(_sanitize_xml(finding.message))} type={quoteattr(finding.code)}"
        lines.append(
            f"    <testcase classname={quoteattr(_sanitize_xml(location))} "
            f"name={quoteattr(_sanitize_xml(finding.code))}>"
        )
        lines.append(f"      <{tag}{attributes}>{escape(_sanitize_xml(format_one_line(finding)))}</{tag}>")
        lines.append("    </testcase>")
    if not findings:
        lines.append('    <testcase classname="values" name="valid"/>')
    return "\n".join([*lines, "  </testsuite>", "</testsuites>"]) + "\n"


def _sanitize_xml(text: str) -> str:
    """Replace characters that XML does not allow with U+FFFD."""
    return re.sub("[^\t\n\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]", "\ufffd", text)
