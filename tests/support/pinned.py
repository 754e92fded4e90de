"""Check values against a version of the official chart."""

from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding
from chartgen.values import source
from chartgen.values.inputs import LoadedValues


def check_pinned(text: str, version: str) -> tuple[Finding, ...]:
    """Return all findings for the text of a values file."""
    loaded = LoadedValues((source.read_text(text, "values.yaml"),))
    return pipeline.run_pipeline(loaded, Options(chart_version=version)).findings


def check_values(text: str, version: str) -> list[Finding]:
    """Return the findings about the values, without those about the version itself."""
    return [finding for finding in check_pinned(text, version) if not finding.code.startswith("chart-")]
