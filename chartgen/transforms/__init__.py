"""Post-render transforms, for changes that values cannot express: image renaming, patches and baselines.

`Document.changed_fields` records which flag or patch changed a field.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from chartgen.target import TargetCandidate, TargetOrigin

if TYPE_CHECKING:
    from chartgen.transforms.images import ImageRewrite
    from chartgen.transforms.patch_files import PatchFile
    from chartgen.transforms.patching import RemovedObject


class Baseline(NamedTuple):
    """The objects of a Helm release, read from a cluster or a file."""

    release: str
    namespace: str
    objects: tuple[Mapping[str, Any], ...]
    # false if `objects` holds only the objects whose formatting an earlier build preserved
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

    images: "ImageRewrite | None" = None
    patches: tuple["PatchFile", ...] = ()
    baseline: Baseline | None = None

    @property
    def flags(self) -> tuple[str, ...]:
        """The `chartgen build` flags for these transforms. Files are identified by their digests."""
        images = self.images.flags if self.images is not None else ()
        return (*images, *(word for file in self.patches for word in ("--patches", f"sha256:{file.sha256}")))


class PreservedBaselineObjects(NamedTuple):
    """The baseline objects whose formatting a chart preserves."""

    release: str
    namespace: str
    # the preserved objects, and the equivalent ConfigMaps that they reference
    objects: tuple[Mapping[str, Any], ...]
    # an order-independent digest of `objects`
    sha256: str
    # the number of preserved objects, not counting the referenced ConfigMaps
    total: int


class TransformResult(NamedTuple):
    """A record of what the transforms changed in a chart."""

    # the new name of each renamed image, by its old name
    renamed: Mapping[str, str] = {}
    # the objects that patches deleted
    removed: tuple["RemovedObject", ...] = ()
    # the content of each patch file
    patches: tuple[str, ...] = ()
    # the baseline objects whose formatting the chart preserves
    kept: PreservedBaselineObjects | None = None
    baseline: Baseline | None = None

    @property
    def flags(self) -> tuple[str, ...]:
        """The `--baseline` flag with the digest of the preserved objects, or () if `kept` is None."""
        return ("--baseline", f"sha256:{self.kept.sha256}") if self.kept is not None else ()
