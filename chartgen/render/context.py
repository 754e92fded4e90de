"""The variables and functions available to templates."""

import hashlib
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from chartgen.findings import Path
from chartgen.kubernetes import auto_join, image_name
from chartgen.render import components, environment, pods, scalar, templated_text
from chartgen.render.document import data_of, without_nulls
from chartgen.render.environment import ValuesEnvironment
from chartgen.render.yaml_writer import block_yaml
from chartgen.schema import consul_versions, names
from chartgen.schema.facts import Facts
from chartgen.values import helm_scalar
from chartgen.values.access_tracking import Section
from chartgen.values.placeholders import as_template, go_entry, go_quote, placeholder


class WrongForm(Exception):
    """A string contains the wrong type of YAML, such as a list instead of a map."""


def variables(
    values: Section,
    facts: Facts,
    kube_version: tuple[int, int] | None = None,
    templates: ValuesEnvironment | None = None,
    list_crds: Callable[[], Sequence[str]] = tuple,
) -> Mapping[str, Any]:
    """Return the template variables and functions, by name.

    Without `kube_version`, the result is for all maintained Kubernetes versions. `list_crds` returns the names of the
    chart's CRDs.
    """
    jinja = templates or environment.shared()
    fullname = names.given(values) or placeholder('include "consul.fullname" .')
    # an alias in a parent chart changes this name, so that two dependencies do not share labels
    chart_name = names.app(values) or placeholder('include "consul.name" .')
    release = {
        "name": placeholder(".Release.Name"),
        "namespace": placeholder(".Release.Namespace"),
        # short enough for a name that begins with "data-"
        "short_namespace": placeholder("trunc 58 .Release.Namespace"),
        "service": placeholder(".Release.Service"),
    }
    outputs: dict[str, tuple[str, frozenset[Path]]] = {}

    def render_once(source: str) -> str:
        """Render a template once, and count the values that it read as read by every caller."""
        if source not in outputs:
            template = jinja.get_template(source)
            outputs[source] = values.reads.of(lambda: template.render(context))
        text, read_paths = outputs[source]
        values.reads.paths |= read_paths
        return text

    def render_objects(source: str) -> Any:
        return data_of(render_once(source))

    def compute_checksum(*sources: str) -> str:
        """Return the digest of these templates' objects, for pods that must restart when the objects change."""
        text = scalar.json_text([render_objects(source) for source in sources])
        return hashlib.sha256(as_template(text).encode()).hexdigest()

    context: dict[str, Any] = {
        "values": values,
        "global": values["global"],
        "facts": facts,
        "release": release,
        "fullname": fullname,
        "app": chart_name,
        "name": lambda suffix: f"{fullname}-{suffix}",
        "labels": lambda component, **extra_labels: {
            "app": chart_name,
            "chart": "consul-helm",
            "heritage": release["service"],
            "release": release["name"],
            "component": component,
            **extra_labels,
        },
        "selector": lambda component, **extra_labels: {
            "app": chart_name,
            "release": release["name"],
            "component": component,
            **extra_labels,
        },
        "as_map": lambda value: templated_text.structure(value, values),
        "as_list": lambda value: templated_text.structure(value, values, is_list=True),
        "as_config": lambda value: templated_text.config(value, values),
        "list_crds": list_crds,
        "has_wan_pod_discovery": auto_join.has_wan_pod_discovery,
        "searched_namespaces": auto_join.searched_namespaces,
        "go_quote": lambda value: go_quote(helm_scalar.go_text(value)),
        "go_entry": lambda map_name, key: go_entry(map_name, helm_scalar.go_text(key)),
        # users remove a default with null
        "json_string": lambda value, indent=2: scalar.json_lines(without_nulls(value), indent),
        "yaml_string": block_yaml,
        "api_gateway_pod_value": lambda key, value: pods.for_api_gateways(key, value, values.get(pods.KEY)),
        "checksum": compute_checksum,
        "objects": render_objects,
        # renders a shell script for a container's command
        "script": render_once,
        "chart": components.chart(),
        "control_plane_version": consul_versions.current().control_plane,
        "consul_at_least": consul_versions.at_least,
        "kube_at_least": lambda minor: kube_version is None or kube_version >= (1, minor),
        "merge": _merge_maps,
        "range": range,
        "image_tag": _parse_image_tag,
        "reject_value": _reject_value,
    }
    # for install-time values, the environment replaces some functions
    context.update(jinja.extend_context(context))
    return context


def _merge_maps(*maps: Any) -> dict[Any, Any]:
    """Merge maps, with later ones overriding earlier ones. None and empty maps are skipped."""
    merged: dict[Any, Any] = {}
    for entries in filter(None, maps):
        if not isinstance(entries, dict):
            raise WrongForm(f"the YAML string must contain a map, not {entries!r}")
        merged |= entries
    return merged


def _parse_image_tag(image: str) -> str:
    """Return an image's tag, without the digest; "" if there is none."""
    parts = image_name.reference(image)
    return parts.tag if parts is not None else image.partition(":")[2].partition(":")[0]


def _reject_value(message: str, text: str) -> None:
    raise scalar.Unwritable(message, text)
