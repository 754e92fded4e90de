"""The README.md of a chart: its purpose, its settings and its objects."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from chartgen import schema
from chartgen.findings import Path, dotted
from chartgen.render import scalar
from chartgen.render.document import without_nulls
from chartgen.secrets.redact import redact
from chartgen.values import tree
from chartgen.values.user_text import code_in_cell


def text(
    chart_yaml: Mapping[str, Any],
    build_command: str,
    values: Mapping[str, Any],
    objects: Iterable[Mapping[str, str]],
    install_values: Iterable[Path],
    diagram: str = "",
) -> str:
    """The text of the README.md. `build_command` compiles the unpacked chart again, `install_values` are the settings with
    install-time values, and `diagram` shows what runs."""
    archive = f"{chart_yaml['name']}-{chart_yaml['version']}.tgz"
    rows = "".join(f"| {each['kind']} | {each['name']} |\n" for each in objects)
    own = "".join(
        f"| {code_in_cell(path)} | {code_in_cell(shown)} |\n"
        for path, shown in _different(values, schema.defaults(), ())
    )
    changed = (
        f"| setting | value |\n|---|---|\n{own}" if own else "All settings are the defaults of the official chart.\n"
    )
    return (
        f"# {chart_yaml['name']} {chart_yaml['version']}\n\n"
        f"Consul {chart_yaml['appVersion']} for Kubernetes {chart_yaml['kubeVersion']}, "
        "compiled by chartgen.\n\n"
        f"    helm install consul ./{archive} --namespace consul --create-namespace\n\n"
        "It installs under any release name and in any namespace, also as a dependency of another chart, with or without an\n"
        "alias.\n\n"
        f"{_what_runs(diagram)}"
        f"{_at_installation(values, sorted(install_values))}"
        "## Change a value\n\n"
        f"The {'other ' if install_values else ''}values are fixed: Helm refuses to change or remove them. To change one, compile the chart again. Put the archive\n"
        "into a folder `charts`, unpack it beside that folder, edit `values.yaml`, and build:\n\n"
        f"    tar -xzf charts/{archive}\n"
        f"    {build_command}\n\n"
        "The new chart is in `charts`, with the next version, for `helm upgrade`.\n\n"
        f"## Settings that differ from the defaults\n\n{changed}\n"
        f"## Objects\n\n| kind | name |\n|---|---|\n{rows}"
    )


def _what_runs(diagram: str) -> str:
    return f"## What runs\n\n```mermaid\n{diagram}```\n\n" if diagram else ""


def _at_installation(values: Mapping[str, Any], install_values: Sequence[Path]) -> str:
    if not install_values:
        return ""
    rows = "".join(
        f"| {code_in_cell(dotted(path))} | {code_in_cell(scalar.shortened(redact(tree.at(values, path), path)))} |\n"
        for path in install_values
    )
    return (
        "## Values that you can set at the installation\n\n"
        f"Set them with `--set`, or in a file of values:\n\n| setting | default |\n|---|---|\n{rows}\n"
    )


def _different(node: Any, standard: Any, path: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    """The dotted path and the shortened text of each value that differs."""
    if node is standard:
        return
    if isinstance(node, dict) and node and isinstance(standard, dict):
        for key, item in node.items():
            yield from _different(item, standard.get(key), (*path, key))
    # Helm drops nulls from a chart's own values
    elif without_nulls(node) != without_nulls(standard):
        yield dotted(path), scalar.shortened(redact(node, path))
