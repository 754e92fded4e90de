"""Evaluation of Go templates in values, as far as their output is known before install time."""

from collections.abc import Iterable, Mapping
from typing import Any

from chartgen.findings import Path
from chartgen.gotemplate.errors import CannotEvaluate, HelmFails, Malformed
from chartgen.gotemplate.evaluate import Expansion, HelmData, expand
from chartgen.gotemplate.parser import parse
from chartgen.schema import consul_versions, names
from chartgen.values.placeholders import placeholder


def compile_data(values: Mapping[str, Any]) -> HelmData:
    """Return the template context at compile time, with placeholders for what is only known at install time."""
    release = {name: placeholder(f".Release.{name}") for name in ("Name", "Namespace", "Service")}
    chart = {name: placeholder(f".Chart.{name}") for name in ("Name", "Version")}
    app = names.app(values) or placeholder('include "consul.name" .')
    return _data(values, release, chart, app, names.given(values) or placeholder('include "consul.fullname" .'))


def install_data(
    values: Mapping[str, Any],
    release: str,
    namespace: str,
    *,
    upgrade: bool = False,
    chart: str = "consul",
    version: str = "0.1.0",
) -> HelmData:
    """Return the template context that Helm provides during an install or upgrade."""
    release_fields = {
        "Name": release,
        "Namespace": namespace,
        "Service": "Helm",
        "IsUpgrade": upgrade,
        "IsInstall": not upgrade,
    }
    app = names.app(values) or names.CHART
    return _data(values, release_fields, {"Name": chart, "Version": version}, app, names.full(values, release))


def _data(
    values: Mapping[str, Any], release: Mapping[str, Any], chart: Mapping[str, str], app: str, fullname: str
) -> HelmData:
    named_templates = {"consul.name": app, "consul.fullname": fullname, "consul.chart": "consul-helm"}
    return HelmData(values, release, {**chart, "AppVersion": consul_versions.current().version}, named_templates)


def expanded(text: str, data: HelmData) -> Expansion | None:
    """Render the templates in a string; return None if only Helm can evaluate them or if Helm would fail."""
    try:
        return expand(parse(text), data)
    except (Malformed, HelmFails, CannotEvaluate):
        return None


def result(text: str, data: HelmData) -> str | None:
    """Return the rendered string, or equivalent YAML; return None if `expanded` has no result."""
    expansion = expanded(text, data)
    return expansion.text if expansion is not None else None


def is_at_margin(values: Mapping[str, Any], text: str) -> bool:
    """Return whether the rendered string is unindented block YAML that can be appended to other entries as is."""
    expanded_text = result(text, install_data(values, "consul", "consul")) or ""
    first_line = next((line for line in expanded_text.splitlines() if line.strip()), " ")
    return not first_line.startswith((" ", "\t", "{", "["))


def used_values(texts: Iterable[str]) -> frozenset[Path]:
    """Return the paths of the values that the templates in the strings read."""
    paths: set[Path] = set()
    for text in texts:
        try:
            paths.update(parse(text).value_paths())
        except Malformed:
            continue
    return frozenset(paths)
