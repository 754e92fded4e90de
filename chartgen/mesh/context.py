"""What a check can read besides its own object: the other objects, and the values of the Consul installation."""

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from typing import Any, NamedTuple, TypeVar

from chartgen import schema
from chartgen.findings import KeyPath
from chartgen.mesh.objects import ObjectSet
from chartgen.schema.consul_versions import parse_version_number
from chartgen.schema.facts import Facts
from chartgen.target import Target, resolve_target
from chartgen.values import merge_values
from chartgen.values.access_tracking import InvalidValueError
from chartgen.values.source import Source

T = TypeVar("T")


class Installation(NamedTuple):
    """What is known about the Consul installation that the objects are applied to."""

    # the values merged over the defaults; None if there are no values
    effective: Mapping[str, Any] | None = None
    # the values that are invalid or unknown
    unknown_paths: Collection[KeyPath] = ()
    target: Target = resolve_target()
    # false for a version of the official chart that the checks were not written for; they then yield only warnings
    is_supported: bool = True
    # the pinned version of the official chart if it is unsupported and older than the target's Consul version
    old_chart_version: str | None = None

    @classmethod
    def from_sources(cls, sources: Sequence[Source], target: Target) -> "Installation":
        """Merge valid values over the defaults of the target's Consul version."""
        with target.use_consul():
            return cls(merge_values(sources, schema.load_defaults()).effective, (), target)


class MeshContext:
    """The input that all checks of one run share.

    Reading an unknown value from `values` or `facts` raises `InvalidValueError`, which skips the rest of the check for
    the current object. For the Consul version, call `consul_versions.is_consul_at_least`.
    """

    def __init__(self, objects: ObjectSet, installation: Installation) -> None:
        self.objects = objects
        self._old_chart_version = installation.old_chart_version
        effective, unknown_paths = installation.effective, installation.unknown_paths
        if effective is None or () in unknown_paths:
            effective = schema.load_defaults()
            unknown_paths = [(key,) for key in effective]
        self.values = schema.create_values_view(schema.fill_removed_defaults(effective), unknown_paths)
        self.facts = Facts(self.values)
        self._results: dict[tuple[Hashable, ...], Any] = {}

    @property
    def mirrors_namespaces(self) -> bool:
        """Whether each Kubernetes namespace has its own Consul namespace."""
        return bool(self.facts.namespaces and self.values["connectInject"]["consulNamespaces"]["mirroringK8S"])

    def is_chart_before(self, version: str) -> bool:
        """Return whether the installation pins an unsupported chart version that is older than `version`."""
        pinned = self._old_chart_version
        return pinned is not None and parse_version_number(pinned) < parse_version_number(version)

    def read_if_known(self, read: Callable[[], T]) -> T | None:
        """Call `read`; return None if it needs an unknown value. For checks that can do without the value."""
        try:
            return read()
        except InvalidValueError:
            return None

    def memoize(self, function: Callable[..., T], *arguments: Hashable) -> T:
        """Return `function(*arguments, self)`, computed once per run: for indexes, and analyses that checks share."""
        key = (function, *arguments)
        if key not in self._results:
            try:
                self._results[key] = function(*arguments, self)
            except InvalidValueError as unknown:
                self._results[key] = InvalidValueError(unknown.path)
        if isinstance(self._results[key], InvalidValueError):
            raise InvalidValueError(self._results[key].path)
        result: T = self._results[key]
        return result
