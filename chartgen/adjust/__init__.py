"""Changes a chart in ways that values cannot: new names for its images, patches of its objects, a baseline.

`Document.marks` says which flag or patch changed a field.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen.adjust.images import Renaming
from chartgen.adjust.patches import Patches
from chartgen.adjust.patching import Gone
from chartgen.target import Candidate, Origin


class Baseline(NamedTuple):
    """The objects of a release as they run in a cluster, or as a file describes them.

    `is_whole` is false if these are only the objects that an earlier build kept.
    """

    release: str
    namespace: str
    objects: tuple[Mapping[str, Any], ...]
    is_whole: bool = True

    @property
    def helm_release(self) -> Candidate:
        """The release name and namespace. A stored baseline outlives upgrades, so it says nothing about the Consul version."""
        return Candidate(Origin.BASELINE, release=self.release, namespace=self.namespace)


class Alterations(NamedTuple):
    """The changes to make, in this order: patches, names of images, the baseline.

    An object that does the same as one of the baseline is written like it, so that an upgrade changes nothing.
    """

    images: Renaming | None = None
    patches: tuple[Patches, ...] = ()
    baseline: Baseline | None = None

    @property
    def flags(self) -> tuple[str, ...]:
        """The flags of `chartgen build` for these changes. Files are named by their digests."""
        images = self.images.flags if self.images is not None else ()
        return (*images, *(word for each in self.patches for word in ("--patches", f"sha256:{each.sha256}")))


class KeptBaseline(NamedTuple):
    """The objects of a baseline that a chart keeps.

    `objects` is what later builds need, and `sha256` its digest, which does not depend on the order. `total` is the number of
    objects in the chart that are written like those of the baseline.
    """

    release: str
    namespace: str
    objects: tuple[Mapping[str, Any], ...]
    sha256: str
    total: int


class Done(NamedTuple):
    """The changes that were made: images (old name → new name), removed objects, the texts of the patches, the baseline and
    what the chart keeps of it."""

    renamed: Mapping[str, str] = {}
    gone: tuple[Gone, ...] = ()
    patches: tuple[str, ...] = ()
    kept: KeptBaseline | None = None
    baseline: Baseline | None = None

    @property
    def flags(self) -> tuple[str, ...]:
        """The flags of `chartgen build` that depend on the objects."""
        return ("--baseline", f"sha256:{self.kept.sha256}") if self.kept is not None else ()
