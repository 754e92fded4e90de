"""One of the two states of a Helm release that are compared."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

from chartgen.diff import recompile
from chartgen.findings import Finding, KeyPath
from chartgen.impact.object_diff import ObjectIdentity
from chartgen.render.document import ChangedField
from chartgen.target import Target, resolve_target
from chartgen.values.source import Source

StateKind = Literal["values", "chart", "manifests"]


class FlagChange(NamedTuple):
    """A `chartgen build` flag that differs between two states."""

    name: str
    # the arguments in the old state: None if the flag was not passed, "" if it takes no argument
    old: str | None
    # the arguments in the new state, in the same form
    new: str | None


@dataclass(frozen=True, slots=True)
class ReleaseState:
    """The objects of a Helm release before or after an upgrade, and what is known about how they were built."""

    # the name to show in reports
    name: str
    # the kind of input that the state was loaded from
    kind: StateKind
    objects: tuple[Mapping[str, Any], ...]
    # the effective values; None for manifests and for charts that chartgen did not build
    values: Mapping[str, Any] | None = None
    # the files and flags that set the values
    sources: tuple[Source, ...] = ()
    findings: tuple[Finding, ...] = ()
    # the chart's name, if the state was loaded from a chart
    chart: str = ""
    # the chart's version, if the state was loaded from a chart
    version: str = ""
    # the `chartgen build` flags of the chart; None if they are unknown
    flags: tuple[str, ...] | None = None
    # the values that --mirror and --digests changed
    image_flag_sources: tuple[Source, ...] = ()
    # the fields of each object that patches and flags changed; an empty path marks a removed object
    marks: Mapping[ObjectIdentity, tuple[ChangedField, ...]] = field(default_factory=dict)
    # the command-line options that load the same values; None if the values are not in regular files
    input_options: tuple[str, ...] | None = None
    # the Helm release that the objects belong to, with the Consul version of this state
    target: Target = field(default_factory=resolve_target)
    # the keys of the release's values that conflict with the values baked into the chart
    rejected_keys: tuple[KeyPath, ...] = ()
    # the --late, --mirror, --digests and --patches options that the values were compiled with
    build_options: tuple[str, ...] = ()

    @property
    def flag_arguments(self) -> dict[str, str]:
        """A map from each build flag to its space-separated arguments."""
        return recompile.parse_flag_arguments(self.flags or ())

    @property
    def install_keys(self) -> list[str]:
        """The keys of the install-time values; empty if the build flags are unknown."""
        return self.flag_arguments.get("--late", "").split()
