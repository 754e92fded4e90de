"""Parse container image references.

The grammar is that of the distribution project's "reference" package. References without a registry belong to Docker
Hub.
"""

import re
from typing import NamedTuple

DOCKER_HUB = "docker.io"
_COMPONENT = r"[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*"
_LABEL = r"[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?"
_HOST = rf"(?:{_LABEL}(?:\.{_LABEL})*|\[[a-fA-F0-9:]+\])(?::[0-9]+)?"
_PATH = rf"{_COMPONENT}(?:/{_COMPONENT})*"
_TAG = r"\w[\w.-]{0,127}"
_DIGEST = r"[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}"
_REFERENCE = re.compile(rf"(?:({_HOST})/)?({_PATH})(?::({_TAG}))?(?:@({_DIGEST}))?", re.ASCII)
# upper bound on the length of an image reference
_MAX_LENGTH = 1000
# tags that are moved to newer images
_MOVING_TAGS = frozenset(
    (
        "alpine", "canary", "current", "dev", "devel", "develop", "edge", "head", "latest", "lts", "main", "master",
        "nightly", "next", "release", "rolling", "slim", "snapshot", "stable", "trunk", "unstable",
    )
)  # fmt: skip


class ImageReference(NamedTuple):
    """A parsed image reference. Omitted components are empty strings."""

    registry: str
    repository: str
    tag: str
    digest: str

    @property
    def qualified_name(self) -> tuple[str, str]:
        """The (registry, repository) pair, with Docker's defaults for missing parts."""
        registry = self.registry or DOCKER_HUB
        if registry in (DOCKER_HUB, "index.docker.io"):
            is_official = "/" not in self.repository
            return DOCKER_HUB, f"library/{self.repository}" if is_official else self.repository
        return registry, self.repository

    @property
    def is_floating(self) -> bool:
        """Whether the reference is mutable: it has no digest, and its tag is missing or is a tag such as `latest`."""
        if self.digest:
            return False
        tag = self.tag.lower()
        return not tag or tag.split("-")[0] in _MOVING_TAGS or re.fullmatch(r"v?\d+(?:-[a-z]+)*", tag) is not None

    def __str__(self) -> str:
        name = f"{self.registry}/{self.repository}" if self.registry else self.repository
        return name + (f":{self.tag}" if self.tag else "") + (f"@{self.digest}" if self.digest else "")


def get_short_name(image: str) -> str:
    """Return the last segment of an image's repository, such as `consul`. The image may contain placeholders."""
    return _get_last_segment(image).partition(":")[0]


def get_tag(image: str) -> str:
    """Return an image's tag, or "" if it has none. The image may contain placeholders."""
    return _get_last_segment(image).partition(":")[2]


def _get_last_segment(image: str) -> str:
    return image.partition("@")[0].rpartition("/")[2]


def match_reference_at(text: str, start: int) -> str:
    """Return the image reference that begins at `start` in a longer string, or "" if there is none."""
    match = _REFERENCE.match(text, start)
    return match[0] if match is not None else ""


def parse_image_reference(image: str) -> ImageReference | None:
    """Parse an image reference; return None if it is invalid."""
    match = _REFERENCE.fullmatch(image) if len(image) <= _MAX_LENGTH else None
    if match is None:
        return None
    registry, repository, tag, digest = (part or "" for part in match.groups())
    # as in Docker, the first part is a registry only if it looks like a host name
    is_host = "." in registry or ":" in registry or registry == "localhost" or registry.lower() != registry
    if registry and not is_host:
        registry, repository = "", f"{registry}/{repository}"
    return ImageReference(registry, repository, tag, digest)
