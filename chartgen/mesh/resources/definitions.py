"""The CRDs of the current Consul version, and whether the values install them."""

from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple, TypeAlias

import yaml12

from chartgen.mesh.context import MeshContext
from chartgen.render import components, crds, environment
from chartgen.render.crds import CrdFile
from chartgen.schema import consul_versions

Schema: TypeAlias = Mapping[str, Any]


class Definition(NamedTuple):
    """The CRD of one kind."""

    group: str
    kind: str
    crd: CrdFile

    @property
    def schemas(self) -> Mapping[str, Schema]:
        """The OpenAPI schema of each served API version, such as `v1alpha1`."""
        return _parse_schemas(self.crd.text)


@consul_versions.cache_per_version
def index_definitions() -> Mapping[tuple[str, str], Definition]:
    """Return all CRDs that a chart can install, by API group and kind."""
    files = crds.load_crds(consul_versions.get_current_version().name)
    definitions = (Definition(crd.name.partition(".")[2], crd.kind, crd) for crd in files)
    return {(definition.group, definition.kind): definition for definition in definitions}


@cache
def _parse_schemas(text: str) -> Mapping[str, Schema]:
    crd: Any = yaml12.parse_yaml(text.replace(crds.LABELS_LINE, ""))
    served = (version for version in crd["spec"]["versions"] if version["served"])
    return {version["name"]: version["schema"]["openAPIV3Schema"] for version in served}


def is_enabled(definition: Definition, context: MeshContext) -> bool:
    """Return whether the values enable a CRD. Raise `InvalidValueError` if they are unknown."""
    return context.memoize(_evaluate_condition, definition.crd.when)


def _evaluate_condition(name: str, context: MeshContext) -> bool:
    component = next(
        component for component in components.load_components() if component.name == crds.SOURCE_DIRECTORY.name
    )
    expression = f"({component.when}) and ({component.conditions[name]})"
    evaluate = environment.get_shared_environment().compile_expression(expression)
    return bool(evaluate({"values": context.values, "global": context.values["global"], "facts": context.facts}))
