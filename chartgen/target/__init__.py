"""The target of a command: the Consul version, Helm release name, namespace and install-time values.

Each input that says something about the target contributes a `TargetCandidate`, and `resolve_target` picks the best one
for each field. `inputs` derives candidates from values and manifests, and `text` describes the result.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import Any, Literal, NamedTuple, TypeAlias

from chartgen.schema import consul_versions

TargetField: TypeAlias = Literal["consul", "release", "namespace", "install_values"]
TARGET_FIELDS: tuple[TargetField, ...] = ("consul", "release", "namespace", "install_values")


class TargetOrigin(Enum):
    """The source of a target field, in order of precedence. The values appear in JSON output."""

    FLAG = "flag"
    CHART_VERSION = "chart-version"
    BUILD_FILE = "chartgen.yaml"
    DEPLOYMENT = "deployment"
    PINNED_IMAGES = "pinned-images"
    MANIFESTS = "manifests"
    CHART = "chart"
    BASELINE = "baseline"
    PREVIOUS_VERSION = "previous-version"
    DEFAULT = "default"


class TargetCandidate(NamedTuple):
    """The target fields that one input specifies. Unspecified fields are None."""

    origin: TargetOrigin
    # identifies the input for users, such as a file, an image or a chart version
    location: str = ""
    consul: str | None = None
    release: str | None = None
    namespace: str | None = None
    install_values: Mapping[str, Any] | None = None


@dataclass(frozen=True, slots=True)
class Target:
    """The Helm release that a chart is compiled, rendered or compared for."""

    release: str = "consul"
    # as for `helm template`
    namespace: str = "default"
    consul: str = field(default_factory=lambda: consul_versions.get_current_version().name)
    # None if the release's install-time values are unknown
    install_values: Mapping[str, Any] | None = field(default=None, hash=False)
    # the candidate that supplied each field; a field without one counts as specified by the user
    sources: Mapping[TargetField, TargetCandidate] = field(default_factory=dict, compare=False)

    def get_origin(self, part: TargetField) -> TargetOrigin:
        """Return the origin of a target field."""
        return self.sources[part].origin if part in self.sources else TargetOrigin.FLAG

    def is_specified(self, part: TargetField) -> bool:
        """Return whether the user specified a target field, with a flag or in `chartgen.yaml`."""
        return self.get_origin(part) in (TargetOrigin.FLAG, TargetOrigin.BUILD_FILE)

    def is_known(self, part: TargetField) -> bool:
        """Return whether a target field was specified or inferred, rather than defaulted."""
        return self.get_origin(part) is not TargetOrigin.DEFAULT

    def with_consul_of(self, other: "Target") -> "Target":
        """Return a copy of this target with the Consul version of `other`."""
        source = other.sources.get("consul", TargetCandidate(TargetOrigin.FLAG))
        return replace(self, consul=other.consul, sources={**self.sources, "consul": source})

    def use_consul(self) -> AbstractContextManager[None]:
        """Apply the schema, rules and templates of the target's Consul version inside the block."""
        return consul_versions.use_consul_version(self.consul, explicit=self.is_specified("consul"))

    @property
    def printed_release(self) -> str:
        """The release name for printed commands, or an uppercase placeholder if it is unknown."""
        return self.release if self.is_known("release") else "RELEASE"

    @property
    def printed_namespace(self) -> str:
        """The namespace for printed commands, or an uppercase placeholder if it is unknown."""
        return self.namespace if self.is_known("namespace") else "NAMESPACE"


def resolve_target(candidates: Iterable[TargetCandidate] = ()) -> Target:
    """Build a target, taking each field from the highest-precedence candidate that specifies it.

    Of several candidates with the same origin, the first one wins.
    """
    precedence = list(TargetOrigin)
    ordered = sorted(candidates, key=lambda candidate: precedence.index(candidate.origin))
    parts: dict[str, Any] = {"consul": consul_versions.get_newest_version().name}
    sources = dict.fromkeys(TARGET_FIELDS, TargetCandidate(TargetOrigin.DEFAULT))
    for part in TARGET_FIELDS:
        source = next((candidate for candidate in ordered if getattr(candidate, part) is not None), None)
        if source is not None:
            parts[part], sources[part] = getattr(source, part), source
    return Target(**parts, sources=sources)


def intersect_candidates(candidates: Sequence[TargetCandidate]) -> TargetCandidate:
    """Merge equally ranked candidates, keeping only the fields on which they all agree.

    For example, several charts may share one values file, and each chart contributes a candidate.
    """
    if not candidates:
        return TargetCandidate(TargetOrigin.DEFAULT)
    first = candidates[0]
    disputed: dict[str, Any] = {
        part: None
        for part in TARGET_FIELDS
        if any(getattr(other, part) != getattr(first, part) for other in candidates)
    }
    return first._replace(**disputed)
