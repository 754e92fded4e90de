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
    """A `chartgen build` flag that differs between two states.

    `old` and `new` are its arguments: None if the flag was not used, "" if it has no argument.
    """

    name: str
    old: str | None
    new: str | None


@dataclass(frozen=True, slots=True)
class ReleaseState:
    """The objects of a Helm release and, for values and compiled charts, the effective values and their sources.

    - `templates` has the chart's file for each object, if the state was compiled from values.
    - `chart` and `version` are the name and version of a chart.
    - `flags` are the `chartgen build` flags of the chart; None if chartgen did not build it.
    - `image_flag_sources` are the values that these flags changed (`--mirror`, `--digests`).
    - `marks` are the fields that patches and flags changed, by object. The mark of a removed object has no path.
    - `target` is the Helm release that the objects belong to, with the Consul version of this state.
    - `input_options` are the options with which another command reads the same values; None if they are not in files.
    - `build_options` are the --late, --mirror, --digests and --patches options that the values were compiled with.
    - `rejected_keys` are the keys of the release's values that the chart has baked in differently.
    """

    name: str
    kind: StateKind
    objects: tuple[Mapping[str, Any], ...]
    values: Mapping[str, Any] | None = None
    sources: tuple[Source, ...] = ()
    templates: tuple[str, ...] = ()
    findings: tuple[Finding, ...] = ()
    chart: str = ""
    version: str = ""
    flags: tuple[str, ...] | None = None
    image_flag_sources: tuple[Source, ...] = ()
    marks: Mapping[ObjectIdentity, tuple[ChangedField, ...]] = field(default_factory=dict)
    input_options: tuple[str, ...] | None = None
    target: Target = field(default_factory=resolve_target)
    rejected_keys: tuple[KeyPath, ...] = ()
    build_options: tuple[str, ...] = ()

    @property
    def flag_arguments(self) -> dict[str, str]:
        """A map from each build flag to its space-separated arguments."""
        return recompile.parse_flag_arguments(self.flags or ())
