"""What a chart is made of, and how it is written."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Literal, NamedTuple, TypeAlias

from chartgen.adjust import Done
from chartgen.render.document import Document
from chartgen.target import Target, resolve_target

# the directory in a chart that contains the patches of its build
PATCHES = "patches"
# the kind and description of each change since the previous version, which Artifact Hub shows
Changes = Sequence[tuple[str, str]]
# the fingerprint of the key that signs a chart, and the address of the public key
SignKey = tuple[str, str]


class Fields(NamedTuple):
    """The fields of `Chart`. The subclass can cache properties, which a NamedTuple itself cannot."""

    name: str
    version: str
    values: Mapping[str, Any]
    documents: tuple[Document, ...]
    # files in `templates/` that create no objects, by their names there
    texts: Mapping[str, str] = {}
    diagnostics: tuple[Any, ...] = ()
    # whether Helm is to refuse a release name that is too long for the names of the objects
    guarded: bool = True
    # the flags of `build` that change the chart
    flags: tuple[str, ...] = ()
    # what has changed since the previous version
    changes: Changes = ()
    # what patches, renamed images and a baseline changed
    done: Done | None = None
    # the key that signs the chart
    sign_key: SignKey | None = None
    # fields of Chart.yaml that users write themselves
    about: Mapping[str, Any] = {}
    # the release of Consul that it is for
    consul: str | None = None
    # the files of values that it was compiled from
    values_files: tuple[str, ...] = ()
    # the settings that users can still change at the installation, each with JSON Schemas that its value must fit
    late: Mapping[Any, Any] = {}
    # the paths of the values files as they were given; writing the chart never replaces them
    inputs: tuple[str, ...] = ()
    # what the chart was compiled for, and where each part came from; only the Consul version affects its files
    target: Target = resolve_target()


# Where a chart's folder is, beside its archive: NAME/VERSION, NAME (always the last build), or nowhere. True and False are what
# `folder` was in older build files
Folder: TypeAlias = Literal["version", "name", "none"] | bool


class Content(NamedTuple):
    """A chart as it is written: the text of each file, the data of Chart.yaml, the archive and its SHA-256."""

    name: str
    version: str
    files: Mapping[str, str]
    metadata: Mapping[str, Any]
    archive: bytes
    digest: str
    inputs: tuple[str, ...] = ()


class Published(NamedTuple):
    """A chart in a folder of charts. `folder` is its own folder, or the one with the archive if it has none. `written` is false
    if it was there already."""

    folder: Path
    archive: Path
    digest: str
    written: bool

    @property
    def place(self) -> Path:
        """Where people can look at the chart: its own folder, or else its archive."""
        return self.archive if self.folder == self.archive.parent else self.folder
