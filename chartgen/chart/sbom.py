"""List a chart's images as a software bill of materials (SBOM) in CycloneDX JSON.

The output is reproducible: the serial number is derived from the content, and there is a timestamp only if
SOURCE_DATE_EPOCH is set. The property `chartgen:used-by` lists the objects that use an image.
"""

import json
import uuid
from collections.abc import Iterable
from datetime import datetime

from cyclonedx.model import HashAlgorithm, HashType, Property
from cyclonedx.model.bom import Bom, BomMetaData
from cyclonedx.model.component import Component, ComponentType
from cyclonedx.output.json import JsonV1Dot6
from packageurl import PackageURL

from chartgen.chart import index
from chartgen.chart.images import Image
from chartgen.version import __version__

_UUID_NAMESPACE = uuid.uuid5(uuid.NAMESPACE_OID, "chartgen/images")


def format_cyclonedx(images: Iterable[Image], name: str, version: str = "") -> str:
    """Return the SBOM of a chart, or of a group of charts called `name`.

    Raise `Rejected` if SOURCE_DATE_EPOCH is invalid.
    """
    images = [*images]
    timestamp = index.format_source_date()
    chart = Component(type=ComponentType.APPLICATION, name=name, version=version or None, bom_ref="chart")
    tool = Component(type=ComponentType.APPLICATION, name="chartgen", version=__version__, bom_ref="chartgen")
    uses = [(image.name, [str(use) for use in image.uses]) for image in images]
    content = json.dumps([name, version, __version__, timestamp, uses])
    components = [_build_image_component(image) for image in images]
    bom = Bom(
        components=components,
        serial_number=uuid.uuid5(_UUID_NAMESPACE, content),
        metadata=BomMetaData(component=chart, timestamp=datetime.fromisoformat(timestamp) if timestamp else None),
    )
    bom.metadata.tools.components.add(tool)
    bom.register_dependency(chart, components)
    data = json.loads(JsonV1Dot6(bom).output_as_string())
    if not timestamp:
        # the library's default is the current time
        del data["metadata"]["timestamp"]
    return json.dumps(data, indent=2, ensure_ascii=False) + "\n"


def _build_image_component(image: Image) -> Component:
    """Return the CycloneDX component for a container image."""
    reference = image.reference
    properties = [Property(name="chartgen:used-by", value=f"{use.object} {use.by}") for use in image.uses]
    if reference is None:
        return Component(type=ComponentType.CONTAINER, name=image.name, bom_ref=image.name, properties=properties)
    registry, repository = reference.qualified_name
    algorithm, _, value = reference.digest.partition(":")
    hashes = [HashType(alg=HashAlgorithm.SHA_256, content=value)] if algorithm == "sha256" else []
    return Component(
        type=ComponentType.CONTAINER,
        name=f"{registry}/{repository}",
        version=reference.digest or reference.tag or None,
        bom_ref=image.name,
        hashes=hashes,
        purl=_build_package_url(registry, repository, reference.tag, reference.digest),
        properties=properties,
    )


def _build_package_url(registry: str, repository: str, tag: str, digest: str) -> PackageURL:
    """Return an image's package URL (purl): of type `oci` if it has a digest, and `docker` otherwise."""
    owner, _, image = repository.rpartition("/")
    if digest:
        qualifiers = {"repository_url": f"{registry}/{repository}"} | ({"tag": tag} if tag else {})
        return PackageURL("oci", None, image.lower(), digest, qualifiers)
    qualifiers = {} if registry == "docker.io" else {"repository_url": registry}
    return PackageURL("docker", owner or None, image, tag or None, qualifiers)
