"""The bundled CRDs and their sample manifests."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from chartgen.schema import consul_versions
from tests.support.paths import TESTS
from tools import crd_expansion
from tools.crd_notation import Crd, load_crds

RELEASES = list(consul_versions.load_supported_versions())
RESOURCES = TESTS / "crds"
SOURCES = crd_expansion.list_crd_sources()


class BundledCrd(NamedTuple):
    """A CRD, the first Consul version that has it, and the name of its source."""

    release: str
    source: str
    definition: Crd


def list_bundled_crds() -> Iterator[BundledCrd]:
    seen: list[Crd] = []
    for release in RELEASES:
        for source in SOURCES:
            new = [one for one in load_crds(source, release) if one not in seen]
            seen += new
            yield from (BundledCrd(release, source.stem, one) for one in new)


ALL = list(list_bundled_crds())


def read_manifests(file: str, shipped: BundledCrd) -> list[str]:
    """Return the sample manifests for a CRD. `# since 2.1` excludes a manifest from older Consul versions."""
    texts = (RESOURCES / shipped.source / file).read_text("utf-8").split("---\n")
    since = [re.match(r"# since (\S+)\n", text) for text in texts]
    return [
        text
        for text, found in zip(texts, since, strict=True)
        if not found or RELEASES.index(found[1]) <= RELEASES.index(shipped.release)
    ]
