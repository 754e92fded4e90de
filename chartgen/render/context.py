"""The variables and functions of the templates."""

import hashlib
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from chartgen.findings import Path
from chartgen.kubernetes import auto_join, image_name
from chartgen.render import components, environment, pods, scalar, templated_text
from chartgen.render.document import data_of, without_nulls
from chartgen.render.environment import ValuesEnvironment
from chartgen.render.yaml_writer import block_yaml
from chartgen.schema import names, releases
from chartgen.schema.facts import Facts
from chartgen.values import helm_scalar
from chartgen.values.placeholders import as_template, go_entry, go_quote, placeholder
from chartgen.values.reads import Section


class WrongForm(Exception):
    """A text contains a different type of YAML than expected, such as a list instead of a map."""


def variables(
    values: Section,
    facts: Facts,
    kube_version: tuple[int, int] | None = None,
    templates: ValuesEnvironment | None = None,
    list_crds: Callable[[], Sequence[str]] = tuple,
) -> Mapping[str, Any]:
    """The variables and functions of the templates, by name.

    Without `kube_version`, all maintained versions of Kubernetes count. `list_crds` returns the names of the chart's CRDs.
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
    texts: dict[str, tuple[str, frozenset[Path]]] = {}

    def rendered(source: str) -> str:
        """The text of a template, rendered only once. The values that it reads count as read by each caller."""
        if source not in texts:
            template = jinja.get_template(source)
            texts[source] = values.reads.of(lambda: template.render(context))
        text, read = texts[source]
        values.reads.paths |= read
        return text

    def objects(source: str) -> Any:
        return data_of(rendered(source))

    def checksum(*sources: str) -> str:
        """The digest of the objects of these templates, for pods that must be replaced when the objects change."""
        text = scalar.json_text([objects(source) for source in sources])
        return hashlib.sha256(as_template(text).encode()).hexdigest()

    context: dict[str, Any] = {
        "values": values,
        "global": values["global"],
        "facts": facts,
        "release": release,
        "fullname": fullname,
        "app": chart_name,
        "name": lambda suffix: f"{fullname}-{suffix}",
        "labels": lambda component, **more: {
            "app": chart_name,
            "chart": "consul-helm",
            "heritage": release["service"],
            "release": release["name"],
            "component": component,
            **more,
        },
        "selector": lambda component, **more: {
            "app": chart_name,
            "release": release["name"],
            "component": component,
            **more,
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
        "of_api_gateways": lambda key, own: pods.for_api_gateways(key, own, values.get(pods.KEY)),
        "checksum": checksum,
        "objects": objects,
        # the text of a shell script, for a container's command
        "script": rendered,
        "chart": components.chart(),
        "control_plane_version": releases.current().control_plane,
        "consul_at_least": releases.at_least,
        "kube_at_least": lambda minor: kube_version is None or kube_version >= (1, minor),
        "merge": _merged,
        "numbers": range,
        "image_tag": _tag,
        "refuse": _refuse,
    }
    # for install-time values, the environment replaces some functions
    context.update(jinja.functions(context))
    return context


def _merged(*maps: Any) -> dict[Any, Any]:
    """The entries of all `maps`; later ones override earlier ones. None and empty maps are skipped."""
    merged: dict[Any, Any] = {}
    for each in filter(None, maps):
        if not isinstance(each, dict):
            raise WrongForm(f"the text must contain a map, not {each!r}")
        merged |= each
    return merged


def _tag(image: str) -> str:
    """The tag of an image, without a digest; "" if there is none."""
    parts = image_name.reference(image)
    return parts.tag if parts is not None else image.partition(":")[2].partition(":")[0]


def _refuse(message: str, text: str) -> None:
    raise scalar.Unwritable(message, text)
