"""The variables and functions available to templates."""

import hashlib
import re
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from jinja2 import Template

from chartgen.findings import KeyPath
from chartgen.kubernetes import auto_join, image_name
from chartgen.render import components, environment, pods, scalar, templated_text
from chartgen.render.document import drop_nulls, parse_manifest, split_manifests
from chartgen.render.environment import ValuesEnvironment
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.schema import consul_versions, names
from chartgen.schema.facts import Facts
from chartgen.values import helm_scalar
from chartgen.values.access_tracking import Section
from chartgen.values.placeholders import (
    FULL_NAME,
    convert_to_template,
    format_go_lookup,
    make_placeholder,
    quote_go_string,
)


class EmbeddedTypeError(Exception):
    """Raised when a string contains the wrong type of YAML, such as a list instead of a map."""


def build_template_context(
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
    jinja = templates or environment.get_shared_environment()
    fullname = names.get_static_fullname(values) or make_placeholder(FULL_NAME)
    # an alias in a parent chart changes this name, so that two dependencies do not share labels
    chart_name = names.get_app_label(values) or make_placeholder('include "consul.name" .')
    release = {
        "name": make_placeholder(".Release.Name"),
        "namespace": make_placeholder(".Release.Namespace"),
        # short enough for a name that begins with "data-"
        "short_namespace": make_placeholder("trunc 58 .Release.Namespace"),
        "service": make_placeholder(".Release.Service"),
    }
    results: dict[tuple[str, object], tuple[Any, frozenset[KeyPath]]] = {}

    def run_once(source: str, method: Callable[[Template, dict[str, Any]], Any]) -> Any:
        """Render or import a template, caching the result. Every call records the values that the template read."""
        if (source, method) not in results:
            template = jinja.get_template(source)
            results[source, method] = values.reads.track_reads(lambda: method(template, context))
        result, read_paths = results[source, method]
        values.reads.paths |= read_paths
        return result

    render_once = partial(run_once, method=Template.render)

    def render_objects(source: str) -> Any:
        return parse_manifest(render_once(source))

    def list_open_ports(component: str, source: str) -> Mapping[str, Any]:
        """Return the ports that the workloads of a template listen on, by who may connect."""
        # imported lazily: few charts have NetworkPolicies
        from chartgen.network.workloads import group_open_ports

        manifests = (parse_manifest(text) for text in split_manifests(render_once(source)))
        return group_open_ports(component, [data for data in manifests if isinstance(data, dict)])

    def compute_checksum(*sources: str) -> str:
        """Return the SHA-256 digest of the objects that the given templates render."""
        text = scalar.format_inline_json([render_objects(source) for source in sources])
        return hashlib.sha256(convert_to_template(text).encode()).hexdigest()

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
        "as_map": lambda value: templated_text.parse_collection(value, values),
        "as_list": lambda value: templated_text.parse_collection(value, values, is_list=True),
        "as_config": lambda value: templated_text.format_config_file(value, values),
        "list_crds": list_crds,
        "has_wan_join": auto_join.has_wan_join,
        "has_wan_pod_discovery": auto_join.has_wan_pod_discovery,
        "searched_namespaces": auto_join.list_search_namespaces,
        "go_quote": lambda value: quote_go_string(helm_scalar.format_go_value(value)),
        "go_entry": lambda map_name, key: format_go_lookup(map_name, helm_scalar.format_go_value(key)),
        # users remove a default with null
        "json_string": lambda value, indent=2: scalar.format_indented_json(drop_nulls(value), indent),
        "yaml_string": format_block_yaml,
        "api_gateway_pod_value": lambda key, value: pods.merge_api_gateway_value(key, value, values.get(pods.KEY)),
        "checksum": compute_checksum,
        "objects": render_objects,
        "open_ports": list_open_ports,
        # renders a shell script for a container's command
        "script": render_once,
        # what `{% import "_macros/..." %}` compiles to
        "import_macros": partial(run_once, method=Template.make_module),
        "chart": components.load_chart_metadata(),
        "control_plane_version": _get_control_plane_version,
        "consul_at_least": consul_versions.is_consul_at_least,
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
            raise EmbeddedTypeError(f"the YAML string must contain a map, not {entries!r}")
        merged |= entries
    return merged


def _parse_image_tag(image: str) -> str:
    """Return an image's tag, without the digest; "" if there is none."""
    parts = image_name.parse_image_reference(image)
    return parts.tag if parts is not None else image.partition(":")[2].partition(":")[0]


def _get_control_plane_version(image: object) -> str:
    """Return the control plane version in an image's tag, or the default control plane version.

    The tag is used only if it has the same major and minor version as the default.
    """
    default = consul_versions.get_current_version().control_plane
    minor = re.escape(default.rpartition(".")[0])
    tag = re.fullmatch(rf"({minor}\.\d+)(-.*)?", _parse_image_tag(str(image)))
    return tag[1] if tag else default


def _reject_value(message: str, text: str) -> None:
    raise scalar.UnwritableValueError(message, text)
