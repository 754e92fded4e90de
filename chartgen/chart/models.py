"""Data types for compiled and published charts."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Literal, NamedTuple, TypeAlias

from chartgen.render.document import Document
from chartgen.target import Target, resolve_target
from chartgen.transforms import TransformResult

# the directory in a chart that contains the patches of its build
PATCHES = "patches"
# the kind and description of each change since the previous version, which Artifact Hub shows
ChangelogEntries = Sequence[tuple[str, str]]
# the fingerprint of a chart's signing key and the URL of the public key
SignKey = tuple[str, str]


class ChartFields(NamedTuple):
    """The fields of `Chart`.

    They are a separate class because a NamedTuple cannot have cached properties, but its subclass can.
    """

    name: str
    version: str
    values: Mapping[str, Any]
    documents: tuple[Document, ...]
    # the files in `templates/` that create no objects, by name
    texts: Mapping[str, str] = {}
    diagnostics: tuple[Any, ...] = ()
    # whether Helm should reject a release name that is too long for the object names
    guarded: bool = True
    # the `build` flags that affect the chart
    flags: tuple[str, ...] = ()
    # what has changed since the previous version
    changes: ChangelogEntries = ()
    # what patches, renamed images and a baseline changed
    done: TransformResult | None = None
    # the key that signs the chart
    sign_key: SignKey | None = None
    # the user-supplied fields of Chart.yaml
    about: Mapping[str, Any] = {}
    # the Consul version that the chart is for
    consul: str | None = None
    # the values files that the chart was compiled from
    values_files: tuple[str, ...] = ()
    # the install-time values, each with the JSON Schemas that it must satisfy
    late: Mapping[Any, Any] = {}
    # the paths of the values files as they were given; writing the chart never replaces them
    inputs: tuple[str, ...] = ()
    # what the chart was compiled for, and the origin of each field; only the Consul version affects its files
    target: Target = resolve_target()
    # whether lenient mode let a field of the wrong type into an object; nothing can be derived from such objects
    has_malformed_object: bool = False


# The location of a chart's directory, next to its archive: NAME/VERSION, NAME (always the latest build) or none. Older
# build files used True and False for `folder`.
Folder: TypeAlias = Literal["version", "name", "none"] | bool


class ChartContent(NamedTuple):
    """A chart that is ready to be written."""

    name: str
    version: str
    # the content of each file, by its path in the chart
    files: Mapping[str, str]
    # the data of Chart.yaml
    metadata: Mapping[str, Any]
    archive: bytes
    # the SHA-256 of the archive
    digest: str
    # the paths of the files that the build read, which must not be overwritten
    inputs: tuple[str, ...] = ()


class Published(NamedTuple):
    """A chart in an output directory."""

    # the chart directory or, if there is none, the directory that contains the archive
    folder: Path
    archive: Path
    digest: str
    # false if the chart was already there
    written: bool

    @property
    def place(self) -> Path:
        """The path to show to users: the chart directory, or the archive if there is none."""
        return self.archive if self.folder == self.archive.parent else self.folder
