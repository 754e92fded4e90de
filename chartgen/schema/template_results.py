"""Evaluation of Go templates in values, as far as their output is known before install time."""

from collections.abc import Iterable, Mapping
from typing import Any

from chartgen.findings import KeyPath
from chartgen.gotemplate.errors import GoTemplateSyntaxError, HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.evaluate import Expansion, HelmContext, expand_template
from chartgen.gotemplate.parser import parse_template
from chartgen.schema import consul_versions, names
from chartgen.values.placeholders import make_placeholder


def create_build_time_context(values: Mapping[str, Any]) -> HelmContext:
    """Return the template context at build time, with placeholders for the release and chart metadata."""
    release = {name: make_placeholder(f".Release.{name}") for name in ("Name", "Namespace", "Service")}
    chart = {name: make_placeholder(f".Chart.{name}") for name in ("Name", "Version")}
    app = names.get_app_label(values) or make_placeholder('include "consul.name" .')
    return _create_context(
        values,
        release,
        chart,
        app,
        names.get_static_fullname(values) or make_placeholder('include "consul.fullname" .'),
    )


def create_install_context(
    values: Mapping[str, Any],
    release: str,
    namespace: str,
    *,
    upgrade: bool = False,
    chart: str = "consul",
    version: str = "0.1.0",
) -> HelmContext:
    """Return the template context that Helm provides during an install or upgrade."""
    release_fields = {
        "Name": release,
        "Namespace": namespace,
        "Service": "Helm",
        "IsUpgrade": upgrade,
        "IsInstall": not upgrade,
    }
    app = names.get_app_label(values) or names.CHART_NAME
    return _create_context(
        values, release_fields, {"Name": chart, "Version": version}, app, names.get_fullname(values, release)
    )


def _create_context(
    values: Mapping[str, Any], release: Mapping[str, Any], chart: Mapping[str, str], app: str, fullname: str
) -> HelmContext:
    named_templates = {"consul.name": app, "consul.fullname": fullname, "consul.chart": "consul-helm"}
    return HelmContext(
        values, release, {**chart, "AppVersion": consul_versions.get_current_version().version}, named_templates
    )


def try_expand_template(text: str, data: HelmContext) -> Expansion | None:
    """Render the templates in a string; return None if only Helm can evaluate them or if Helm would fail."""
    try:
        return expand_template(parse_template(text), data)
    except (GoTemplateSyntaxError, HelmExecutionError, NotEvaluableError):
        return None


def try_render_template(text: str, data: HelmContext) -> str | None:
    """Return the rendered string, or None if only Helm can render it or Helm would fail.

    Embedded YAML may be formatted differently than by Helm.
    """
    expansion = try_expand_template(text, data)
    return expansion.text if expansion is not None else None


def is_unindented_block(values: Mapping[str, Any], text: str) -> bool:
    """Return whether the rendered string is unindented block YAML that can be appended to other entries as is."""
    expanded_text = try_render_template(text, create_install_context(values, "consul", "consul")) or ""
    first_line = next((line for line in expanded_text.splitlines() if line.strip()), " ")
    return not first_line.startswith((" ", "\t", "{", "["))


def find_referenced_values(texts: Iterable[str]) -> frozenset[KeyPath]:
    """Return the paths of the values read by the templates in `texts`."""
    paths: set[KeyPath] = set()
    for text in texts:
        try:
            paths.update(parse_template(text).iter_value_paths())
        except GoTemplateSyntaxError:
            continue
    return frozenset(paths)
