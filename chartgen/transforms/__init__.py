"""Post-render transforms, for changes that values cannot express: image renaming, patches and baselines.

`Document.changed_fields` records which flag or patch changed a field.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.transforms.images import ImageRewrite
from chartgen.transforms.patch_files import PatchFile
from chartgen.transforms.patching import RemovedObject


class Baseline(NamedTuple):
    """The objects of a release as they run in a cluster, or as a file describes them.

    `is_complete` is false if these are only the objects that an earlier build kept.
    """

    release: str
    namespace: str
    objects: tuple[Mapping[str, Any], ...]
    is_complete: bool = True

    @property
    def helm_release(self) -> TargetCandidate:
        """The release name and namespace, without a Consul version, because a stored baseline outlives upgrades."""
        return TargetCandidate(TargetOrigin.BASELINE, release=self.release, namespace=self.namespace)


class Transforms(NamedTuple):
    """The transforms to apply, in this order: patches, image renaming, the baseline.

    An object that is equivalent to one in the baseline keeps the baseline's formatting, so that an upgrade changes
    nothing.
    """

    images: ImageRewrite | None = None
    patches: tuple[PatchFile, ...] = ()
    baseline: Baseline | None = None

    @property
    def flags(self) -> tuple[str, ...]:
        """The `chartgen build` flags for these transforms. Files are identified by their digests."""
        images = self.images.flags if self.images is not None else ()
        return (*images, *(word for file in self.patches for word in ("--patches", f"sha256:{file.sha256}")))


class KeptBaseline(NamedTuple):
    """The baseline objects whose formatting a chart preserves.

    `objects` are the objects that later builds need, and `sha256` is their order-independent digest. `total` is the
    number of objects in the chart that keep the baseline's formatting.
    """

    release: str
    namespace: str
    objects: tuple[Mapping[str, Any], ...]
    sha256: str
    total: int


class TransformResult(NamedTuple):
    """The result of the transforms.

    It holds the renamed images (old name → new name), the removed objects, the contents of the patch files, the part of
    the baseline that the chart keeps, and the baseline itself.
    """

    renamed: Mapping[str, str] = {}
    removed: tuple[RemovedObject, ...] = ()
    patches: tuple[str, ...] = ()
    kept: KeptBaseline | None = None
    baseline: Baseline | None = None

    @property
    def flags(self) -> tuple[str, ...]:
        """The `chartgen build` flags that depend on the rendered objects."""
        return ("--baseline", f"sha256:{self.kept.sha256}") if self.kept is not None else ()
