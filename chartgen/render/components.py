"""Read the components: the directories in `templates/` whose `component.yaml` specifies when they are enabled."""

import os
import re
from collections.abc import Iterable, Mapping
from functools import cache
from typing import Any, NamedTuple

import yaml12

from chartgen.kubernetes import image_name
from chartgen.render import scalar
from chartgen.schema import bundled_paths, consul_versions

# names used by the templates without objects: the annotation with the chart's original name, and the frozen values file
CHART_CONSTANTS = {"name_annotation": "chartgen/name", "frozen_file": "frozen.json"}
# the name of the generated template with the expressions of all components
EXPRESSIONS_TEMPLATE = "components"
_DECLARATION = "component.yaml"


class TemplateFile(NamedTuple):
    """A Jinja template and the chart file that it produces."""

    # the path in chartgen's `templates/`
    source: str
    # the path in the chart's `templates/`
    output: str


class Component(NamedTuple):
    """A directory of templates with its `component.yaml`."""

    name: str
    # a Jinja expression for whether the component is enabled
    when: str
    templates: tuple[TemplateFile, ...]
    # a Jinja expression for the name suffixes of the Secrets that the component creates at run time
    secrets: str
    # whether these Secrets remain after an uninstall
    secrets_remain: bool
    # named Jinja expressions that enable individual objects, such as CRDs
    conditions: Mapping[str, str]
    # known references to objects that do not exist, as (chart file, object) pairs
    dangling: tuple[tuple[str, str], ...]


@cache
def load_components() -> tuple[Component, ...]:
    """Return all components, sorted by directory name."""
    directories = sorted(entry.name for entry in os.scandir(bundled_paths.TEMPLATES) if entry.is_dir())
    files = {directory: os.listdir(f"{bundled_paths.TEMPLATES}/{directory}") for directory in directories}
    return tuple(_read_component(directory, names) for directory, names in files.items() if _DECLARATION in names)


def _read_component(directory: str, files: Iterable[str]) -> Component:
    """Read a component from its directory's `component.yaml` and file names."""
    with open(f"{bundled_paths.TEMPLATES}/{directory}/{_DECLARATION}", "rb", buffering=0) as file:
        declaration: Any = yaml12.parse_yaml(file.read().decode())
    names = declaration.get("files", {})

    def get_output_name(stem: str) -> str:
        return str(names.get(stem, f"{directory}-{stem}.yaml"))

    sources = [file for file in sorted(files) if file.endswith(".yaml.j2")]
    return Component(
        name=directory,
        when=declaration["when"],
        templates=tuple(
            TemplateFile(f"{directory}/{file}", get_output_name(file.removesuffix(".yaml.j2"))) for file in sources
        ),
        secrets=declaration.get("secrets", "[]"),
        secrets_remain=declaration.get("secrets_remain", False),
        conditions=declaration.get("conditions", {}),
        dangling=tuple((get_output_name(stem), target) for stem, target in declaration.get("dangling", {}).items()),
    )


@cache
def list_text_templates() -> tuple[TemplateFile, ...]:
    """Return the top-level templates, such as NOTES.txt, which produce no Kubernetes objects."""
    files = sorted(file for file in os.listdir(bundled_paths.TEMPLATES) if file.endswith(".j2"))
    return tuple(TemplateFile(file, file.removesuffix(".j2")) for file in files)


@consul_versions.cache_per_version
def load_chart_metadata() -> Mapping[str, Any]:
    """Return the metadata common to all charts, from `templates/chart.yaml`."""
    metadata: Any = yaml12.parse_yaml((bundled_paths.TEMPLATES / "chart.yaml").read_text(encoding="utf-8"))
    return {"appVersion": consul_versions.get_current_version().version, **metadata}


def get_app_version(values: Mapping[str, Any]) -> str:
    """Return the Consul version in the image tag, or the target Consul version if the tag is not a version."""
    image = image_name.parse_image_reference(str(values["server"].get("image") or values["global"].get("image")))
    tag = re.fullmatch(r"v?([0-9]+\.[0-9]+\..+)", image.tag) if image is not None else None
    return tag[1] if tag is not None else consul_versions.get_current_version().version


def build_expressions_template() -> str:
    """Return the source of the `EXPRESSIONS_TEMPLATE` template, which evaluates the expressions of all components."""
    tables = {
        # each expression is wrapped in `record_reads`, which records the values that it reads
        "when": {
            component.name: _wrap_in_record_reads(component.name, component.when) for component in load_components()
        },
        "conditions": {
            name: _wrap_in_record_reads(format_condition_key(component.name, name), text)
            for component in load_components()
            for name, text in component.conditions.items()
        },
        "secrets": {component.name: component.secrets for component in load_components()},
    }
    return "".join(
        f"{{% set {table} = {{"
        + ", ".join(f"{scalar.format_inline_json(key)}: ({text.strip()})" for key, text in rows.items())
        + "} %}\n"
        for table, rows in tables.items()
    )


def format_condition_key(component: str, name: str) -> str:
    """Return the key of a component's condition in `ComponentConditions.reads`."""
    return f"{component}: {name}"


def _wrap_in_record_reads(name: str, expression: str) -> str:
    return f"record_reads({scalar.format_inline_json(name)}, ({expression.strip()}))"
