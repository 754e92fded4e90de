"""Generate a chart's README.md: its purpose, requirements, values and objects."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from chartgen import schema
from chartgen.chart.overview import Overview
from chartgen.chart.requirements.text import format_requirements_section
from chartgen.findings import KeyPath, format_path
from chartgen.render import scalar
from chartgen.render.document import drop_nulls
from chartgen.secrets.conceal import redact_for_publishing
from chartgen.values import tree
from chartgen.values.user_text import format_code_cell


def format_readme(
    chart_yaml: Mapping[str, Any],
    build_command: str,
    values: Mapping[str, Any],
    objects: Iterable[Mapping[str, str]],
    install_values: Iterable[KeyPath],
    overview: Overview | None,
) -> str:
    """Return the content of README.md.

    `build_command` rebuilds the unpacked chart, and `install_values` are the paths of the install-time values.
    """
    archive = f"{chart_yaml['name']}-{chart_yaml['version']}.tgz"
    rows = "".join(f"| {row['kind']} | {row['name']} |\n" for row in objects)
    value_rows = "".join(
        _format_value_row(path, value) for path, value in _iter_overrides(values, schema.load_defaults(), ())
    )
    values_table = (
        f"| key | value |\n|---|---|\n{value_rows}" if value_rows else "All values are the official chart's defaults.\n"
    )
    return (
        f"# {chart_yaml['name']} {chart_yaml['version']}\n\n"
        f"Consul {chart_yaml['appVersion']} for Kubernetes {chart_yaml['kubeVersion']}, "
        "compiled by chartgen.\n\n"
        f"    helm install consul ./{archive} --namespace consul --create-namespace\n\n"
        "You can install the chart under any release name and in any namespace, or use it as a dependency of another\n"
        "chart, with or without an alias.\n\n"
        f"## Requirements\n\n{_format_requirements(overview, has_install_values=bool(install_values))}\n"
        f"{_format_diagram_section(overview.diagram if overview else '')}"
        f"{_format_install_values_section(values, sorted(install_values))}"
        "## Change a value\n\n"
        f"{'All other values' if install_values else 'Values'} are baked into the chart, and Helm rejects any attempt "
        "to change or remove them.\nTo change one, build a new version: put the archive in a directory named `charts`, "
        "unpack it next to that\ndirectory, edit `values.yaml`, and build:\n\n"
        f"    tar -xzf charts/{archive}\n"
        f"    {build_command}\n\n"
        "The new chart version is written to `charts`, ready for `helm upgrade`.\n\n"
        f"## Values that differ from the defaults\n\n{values_table}\n"
        f"## Objects\n\n| kind | name |\n|---|---|\n{rows}"
    )


def _format_requirements(overview: Overview | None, *, has_install_values: bool) -> str:
    if overview is None:
        return "The requirements are unknown: an object is invalid, or the values have a template that needs Helm.\n"
    return (
        "For the release `consul` in the namespace `consul`"
        f"{', with the default install-time values' if has_install_values else ''}:\n\n"
        f"{format_requirements_section(overview.requirements)}"
    )


def _format_diagram_section(diagram: str) -> str:
    legend = "Labels are the ports that each source dials. Thick arrows are encrypted, and dotted arrows are not."
    return f"## Architecture\n\n```mermaid\n{diagram}```\n\n{legend}\n\n" if diagram else ""


def _format_install_values_section(values: Mapping[str, Any], install_values: Sequence[KeyPath]) -> str:
    """Return the README section that lists the install-time values and their defaults, or "" if there are none."""
    if not install_values:
        return ""
    rows = "".join(_format_value_row(path, tree.get_value(values, path)) for path in install_values)
    return (
        "## Install-time values\n\n"
        f"Set these with `--set` or in a values file:\n\n| key | default |\n|---|---|\n{rows}\n"
    )


def _format_value_row(path: KeyPath, value: Any) -> str:
    """Format a table row with a key and its redacted, shortened value."""
    text = scalar.format_truncated_json(redact_for_publishing(value, path))
    return f"| {format_code_cell(format_path(path))} | {format_code_cell(text)} |\n"


def _iter_overrides(node: Any, default: Any, path: KeyPath) -> Iterator[tuple[KeyPath, Any]]:
    """Yield the path and the value of each key that differs from its default."""
    if isinstance(node, dict) and node and isinstance(default, dict):
        for key, item in node.items():
            if item is not default.get(key):
                yield from _iter_overrides(item, default.get(key), (*path, key))
    # Helm drops nulls from a chart's own values
    elif drop_nulls(node) != drop_nulls(default):
        yield path, node
