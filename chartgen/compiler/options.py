"""How values are compiled, and into which chart."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.adjust import Alterations
from chartgen.compiler.selection import Selection
from chartgen.schema import kube_version as kube_versions
from chartgen.schema import releases
from chartgen.target import Candidate, Origin, Target, inputs, resolve_target
from chartgen.values import layer
from chartgen.values.source import Source


class Options(NamedTuple):
    """How values are compiled, and into which chart. Most fields have the name of their flag."""

    # if it is off, unknown keys and doubtful values are warnings, as the official chart accepts them
    strict: bool = True
    # the Consul version that the caller specified, such as `2.0`
    consul: str | None = None
    # the version of the cluster, such as `1.33`
    kube_version: str | None = None
    # whether objects are checked against the strict schemas of that version, too
    validate: bool = False
    name: str = "consul"
    version: str = "0.1.0"
    # the settings with install-time values
    late: tuple[str, ...] = ()
    # keeps only the templates whose output file name contains it
    only: str = ""
    # which findings count
    selection: Selection = Selection()
    # what is changed beyond what values say: patches, names of images, a baseline
    alterations: Alterations | None = None
    # the fingerprint of the key that is to sign the chart, and the address of its public half
    sign_key: tuple[str, str] | None = None
    # the files of values, which the chart names
    values_files: tuple[str, ...] = ()
    # the fields of Chart.yaml that users write themselves: maintainers, home, sources and icon
    about: Mapping[str, Any] = {}
    # what is known about the target apart from the values
    candidates: tuple[Candidate, ...] = ()

    def with_candidates(self, *candidates: Candidate) -> "Options":
        """Return the options with more candidates for the target."""
        return self._replace(candidates=(*self.candidates, *candidates))

    def resolve_target(self, sources: Sequence[Source]) -> Target:
        """Resolve the target for which these values are compiled."""
        in_context = releases.current().name if releases.is_stated() else None
        pinned = inputs.inspect_values(layer(sources))
        candidates = [
            Candidate(Origin.FLAG, consul=self.consul),
            *self.candidates,
            Candidate(Origin.FLAG, consul=in_context),
            pinned,
        ]
        if self.alterations is not None and self.alterations.baseline is not None:
            candidates.append(self.alterations.baseline.helm_release)
        return resolve_target(candidates)

    @property
    def cluster(self) -> tuple[int, int] | None:
        """`kube_version` as major and minor number. Raises Rejected if it is no version."""
        return kube_versions.parsed(self.kube_version)

    @property
    def flags(self) -> tuple[str, ...]:
        """The flags of `build` that change the chart that the same values make."""
        release = releases.named(self.consul) if self.consul else releases.current()
        consul = ("--consul", release.name) if release != releases.newest() else ()
        version = (*consul, *(("--kube-version", self.kube_version) if self.kube_version else ()))
        altered = self.alterations.flags if self.alterations is not None else ()
        late = (part for setting in sorted(set(self.late)) for part in ("--late", setting))
        return (*(() if self.strict else ("--lenient",)), *version, *late, *altered)
