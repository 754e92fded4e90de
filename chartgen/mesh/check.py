"""The types that define a manifest check."""

import importlib
import pkgutil
from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Literal, NamedTuple

from chartgen.findings import Fix, KeyPath, Weight
from chartgen.mesh import checks
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject


class Problem(NamedTuple):
    """A mistake that a check found in its object."""

    # the runner puts the object's kind and name in front
    message: str
    # the key to report, from the object's root; a missing key is reported at its nearest ancestor
    path: KeyPath
    hint: str
    # an edit that resolves the problem, with paths from the object's root
    fix: Fix | None = None
    found: str = ""
    expected: str = ""
    # whether to mark the value instead of its key
    at_value: bool = False
    # the other objects involved, each with the key to show
    related: tuple[tuple[MeshObject, KeyPath], ...] = ()
    # whether it follows only from a missing object; a warning, unless the objects are those of a whole cluster
    is_from_absence: bool = False
    # whether the object may be correct after all; always a warning
    is_uncertain: bool = False


CheckFunction = Callable[[MeshObject, MeshContext], Iterator[Problem]]
# decides from an object's API group and kind alone whether a check applies to it
KindFilter = Callable[[MeshObject], bool]
_WEIGHTS: Mapping[str, Weight] = {"error": "harmful", "warning": "unwise"}


class Check(NamedTuple):
    """A registered check."""

    code: str
    weight: Weight
    applies_to: KindFilter
    function: CheckFunction

    @property
    def description(self) -> str:
        return " ".join((self.function.__doc__ or "").split())


_REGISTRY: dict[str, Check] = {}


def check(severity: Literal["error", "warning"], applies_to: KindFilter) -> Callable[[CheckFunction], CheckFunction]:
    """Register a function as a check, which is called once for each object that it applies to.

    Its name, with hyphens, is the finding code; its docstring documents the code.
    """

    def register(function: CheckFunction) -> CheckFunction:
        code = function.__name__.replace("_", "-")
        if code in _REGISTRY:
            raise ValueError(f"two checks have the code {code}")
        _REGISTRY[code] = Check(code, _WEIGHTS[severity], applies_to, function)
        return function

    return register


@cache
def index_checks() -> Mapping[str, Check]:
    """Return the checks of all modules in `chartgen.mesh.checks`, keyed and sorted by finding code."""
    for module in pkgutil.iter_modules(checks.__path__):
        importlib.import_module(f"{checks.__name__}.{module.name}")
    return dict(sorted(_REGISTRY.items()))


def is_any_object(_: MeshObject) -> bool:
    return True


def is_workload(object_: MeshObject) -> bool:
    """Return whether an object is a Pod or has a pod template."""
    return object_.pod_path is not None


def is_consul_resource(object_: MeshObject) -> bool:
    return object_.group == CONSUL_GROUP


def match_kinds(*kinds: str, group: str = CONSUL_GROUP) -> KindFilter:
    """Return a filter for these kinds of Consul resources, or of another API group ("" for the core group)."""
    return lambda object_: object_.group == group and object_.kind in kinds
