"""Options that control compilation and describe the resulting chart."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.compiler.selection import Selection
from chartgen.kubernetes.kube_version import parse_kube_version
from chartgen.schema import consul_versions
from chartgen.schema.pin_origin import PinOrigin
from chartgen.target import Target, TargetCandidate, TargetOrigin, inputs, resolve_target
from chartgen.transforms import Transforms
from chartgen.values import merge_sources
from chartgen.values.source import Source


class Options(NamedTuple):
    """The options of a compilation. Most fields are named after their flag."""

    # if false, unknown keys and questionable values are warnings, because the official chart accepts them
    strict: bool = True
    # the Consul version that the caller specified, such as `2.0`
    consul: str | None = None
    # the Kubernetes version of the cluster, such as `1.33`
    kube_version: str | None = None
    # whether to also validate objects against the strict schemas of that version
    validate: bool = False
    name: str = "consul"
    version: str = "0.1.0"
    # the dotted keys of the install-time values
    late: tuple[str, ...] = ()
    # render only the templates whose output file name contains this string
    only: str = ""
    # which findings to report
    selection: Selection = Selection()
    # transforms beyond what the values specify: patches, image renames and a baseline
    transforms: Transforms | None = None
    # the fingerprint of the signing key and the URL of its public key
    sign_key: tuple[str, str] | None = None
    # the values files, which the chart records
    values_files: tuple[str, ...] = ()
    # the user-supplied fields of Chart.yaml: maintainers, home, sources and icon
    about: Mapping[str, Any] = {}
    # what is known about the target apart from the values
    candidates: tuple[TargetCandidate, ...] = ()
    # the version of the official chart that the values are for: exact, such as `1.6.3`, or a range, such as `~1.6`
    chart_version: str | None = None
    # where that version comes from
    pin_origin: PinOrigin = PinOrigin()

    def with_target_candidates(self, *candidates: TargetCandidate) -> "Options":
        """Return a copy with `candidates` added to the target candidates."""
        return self._replace(candidates=(*self.candidates, *candidates))

    def resolve_target(self, sources: Sequence[Source]) -> Target:
        """Resolve the target for which these values are compiled."""
        in_context = consul_versions.get_current_version().name if consul_versions.is_version_explicit() else None
        pinned = inputs.inspect_values(merge_sources(sources))
        candidates = [
            TargetCandidate(TargetOrigin.FLAG, consul=self.consul),
            *self.candidates,
            TargetCandidate(TargetOrigin.FLAG, consul=in_context),
            pinned,
        ]
        if self.chart_version is not None:
            # imported lazily: only a pinned chart version needs the table of versions
            from chartgen.schema.chart_pin import resolve_pin

            pin = resolve_pin(self.chart_version)
            candidates.append(TargetCandidate(TargetOrigin.CHART_VERSION, pin.name, consul=pin.consul))
        if self.transforms is not None and self.transforms.baseline is not None:
            candidates.append(self.transforms.baseline.helm_release)
        return resolve_target(candidates)

    @property
    def parsed_kube_version(self) -> tuple[int, int] | None:
        """`kube_version` as (major, minor). Raises `Rejected` if it is not a valid version."""
        return parse_kube_version(self.kube_version)

    @property
    def flags(self) -> tuple[str, ...]:
        """The `build` flags that affect the compiled chart."""
        consul_version = (
            consul_versions.get_supported_version(self.consul) if self.consul else consul_versions.get_current_version()
        )
        consul_flags = (
            ("--consul", consul_version.name) if consul_version != consul_versions.get_newest_version() else ()
        )
        version_flags = (*consul_flags, *(("--kube-version", self.kube_version) if self.kube_version else ()))
        transform_flags = self.transforms.flags if self.transforms is not None else ()
        late_flags = (part for key in sorted(set(self.late)) for part in ("--late", key))
        return (*(() if self.strict else ("--lenient",)), *version_flags, *late_flags, *transform_flags)
