"""List the container images in a chart's objects, for mirrors and scanners."""

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.kubernetes.image_name import ImageReference, parse_image_reference
from chartgen.kubernetes.images import find_images
from chartgen.render.document import Document
from chartgen.values.placeholders import PLACEHOLDER_START


class ImageUsage(NamedTuple):
    """A reference to an image in a Kubernetes object."""

    # the object's kind and name, such as `Deployment/consul-gateway`
    object: str
    # the part of the object that has the reference, such as `container consul`
    by: str
    path: KeyPath


class Image(NamedTuple):
    """An image name, its parsed reference (None if the name is invalid) and its uses."""

    name: str
    reference: ImageReference | None
    uses: tuple[ImageUsage, ...]

    @property
    def objects(self) -> list[str]:
        """The objects that use the image, without duplicates."""
        return list(dict.fromkeys(use.object for use in self.uses))

    @property
    def is_floating(self) -> bool:
        return self.reference is not None and self.reference.is_floating


def collect_images(objects: Iterable[Mapping[str, Any]]) -> tuple[Image, ...]:
    """Return the images in the objects, sorted by name, with their uses.

    Images occur in containers and volumes, and in the flags, environment variables and configuration of programs that
    create pods, such as the injector.
    """
    uses_by_image: dict[str, list[ImageUsage]] = {}
    for data in objects:
        owner = f"{data['kind']}/{data['metadata']['name']}"
        for use in find_images(data):
            uses_by_image.setdefault(use.image, []).append(ImageUsage(owner, use.location, use.path))
    return tuple(
        Image(image, parse_image_reference(image), tuple(uses)) for image, uses in sorted(uses_by_image.items())
    )


def list_image_names(documents: Iterable[Document]) -> list[str]:
    """Return the sorted image names in the documents, omitting names that are only known at install time."""
    return sorted(
        {
            image
            for document in documents
            for image in _collect_document_images(document)
            if PLACEHOLDER_START not in image
        }
    )


# the charts of a fleet share most objects
@lru_cache(2000)
def _collect_document_images(document: Document) -> frozenset[str]:
    # documents with pregenerated text are CRDs, which use no images
    return frozenset() if document.text else frozenset(use.image for use in find_images(document.data))
