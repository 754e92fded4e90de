"""The report formats. Each is a lazily imported module of this package with a function `format_findings`."""

from collections.abc import Sequence
from importlib import import_module

from chartgen.findings import Finding
from chartgen.secrets.findings import redact_findings

FORMATS = ("text", "concise", "json", "github", "gitlab", "sarif", "junit", "rdjson")


def format_findings(format_name: str, findings: Sequence[Finding]) -> str:
    """Format findings in one of `FORMATS`, with secrets redacted."""
    return str(import_module(f"chartgen.report.{format_name}").format_findings(redact_findings(findings)))
