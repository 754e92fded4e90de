"""Check values against a pinned version of the official chart, even a version that chartgen cannot compile.

`keys` validates the keys with the table of chart versions, and separates the values that chartgen's schema describes.
The normal stages check those values over the pinned chart's defaults. `relevance` then keeps the findings that apply
to the pinned chart, and `notes` and `upgrades` report on the version itself.
"""

from collections.abc import Callable, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.official import keys, notes, relevance, upgrades
from chartgen.compiler.options import Options
from chartgen.findings import Finding
from chartgen.schema import chart_pin, chart_versions, consul_versions
from chartgen.schema.chart_pin import ChartPin
from chartgen.values import MergedValues, merging, tree
from chartgen.values.inputs import LoadedValues


def check_pinned_values(
    loaded: LoadedValues, options: Options, run_stages: Callable[[MergedValues, LoadedValues, Options], CheckResult]
) -> CheckResult:
    """Check values against the official chart version `options.chart_version`, without building a chart."""
    pin = chart_pin.resolve_pin(options.chart_version or "")._replace(origin=options.pin_origin)
    user = values.merge_sources(loaded.sources)
    merged, key_findings = merge_pinned_values(loaded, pin)
    with consul_versions.use_consul_version(pin.nearest_supported.name, explicit=False):
        checked = run_stages(merged, loaded, options)
        findings = relevance.select_relevant_findings(checked.findings, user, pin, read_errors=loaded.findings)
    if all(finding.about != "other file" for finding in findings):
        findings = [*key_findings, *findings, *notes.explain_pinned_version(pin)]
        if checked.is_readable:
            findings += upgrades.report_outdated_chart(pin, checked)
    # errors that became warnings can now be ignored, and secrets must be redacted in all values
    expanded = checked.expanded._replace(user=merging.merge_layers(user, checked.expanded.user))
    return checked._replace(findings=checked.filter_findings(findings), expanded=expanded, chart=None)


def merge_pinned_values(loaded: LoadedValues, pin: ChartPin) -> tuple[MergedValues, Sequence[Finding]]:
    """Merge the values that the schema describes over the pinned chart's defaults. Also return findings about keys."""
    with consul_versions.use_consul_version(pin.nearest_supported.name, explicit=False):
        described, key_findings = keys.check_pinned_keys(values.merge_sources(loaded.sources), loaded.sources, pin)
        effective = merging.apply_defaults(described, _load_pinned_defaults(pin))
    return MergedValues(loaded.sources, described, effective), key_findings


def _load_pinned_defaults(pin: ChartPin) -> dict[str, Any]:
    """Return the schema's defaults, overridden by the pinned chart's defaults for shared keys."""
    defaults = schema.load_defaults()
    for path, default in tree.collect_leaves(chart_versions.get_default((), pin.version)).items():
        is_section = tree.has_path(schema.load_sections(), path)
        if path in schema.index_defaults() and not is_section and not schema.find_unsupported_section(path):
            defaults = tree.replace_value(defaults, path, default)
    return defaults
