"""Decide whether a build may replace an existing chart directory or archive.

chartgen replaces only what it can prove it wrote. Each check raises FileExistsError, naming what would be lost.
"""

import errno
import os
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import NoReturn

from chartgen.chart import checksums, reader
from chartgen.chart.models import PATCHES
from chartgen.discovery.compiled_charts import is_compiled_by_chartgen
from chartgen.findings import Rejected
from chartgen.render import components, crds
from chartgen.schema import consul_versions

# file managers drop these into any directory that they display
_FILE_MANAGER_FILES = (".DS_Store", "Thumbs.db", "desktop.ini")
# what chartgen 0.1 and 0.2 wrote besides manifests and patches
_LEGACY_FILES = (
    "Chart.yaml .helmignore LICENSE README.md frozen.json global.json values.schema.json values.yaml "
    "templates/NOTES.txt templates/_helpers.tpl templates/_install-values.tpl templates/frozen.yaml "
    "templates/release-name.yaml templates/zzz-frozen.yaml"
)
_MAX_LISTED = 5
_CHOOSE_ANOTHER_HINT = "or choose another output directory or chart name"


def require_replaceable_directory(directory: Path, inputs: Iterable[str] = (), archives: Iterable[Path] = ()) -> None:
    """Raise FileExistsError unless `directory` is missing, is empty, or holds only an unedited compiled chart.

    `inputs` are the files that the build read. `archives` may include the archive of the chart in the directory.
    """
    if directory.is_symlink():
        _reject_replacement(directory, f"is a symbolic link. Remove the link, {_CHOOSE_ANOTHER_HINT}")
    if not directory.exists():
        return
    if not directory.is_dir():
        _reject_replacement(directory, f"is a file, not a chart directory. Move the file, {_CHOOSE_ANOTHER_HINT}")
    if inside := [name for name in inputs if Path(name).resolve().is_relative_to(directory.resolve())]:
        _reject_replacement(
            directory,
            f"contains {_format_file_names(inside)}, an input of this build. Move the input, {_CHOOSE_ANOTHER_HINT}",
        )
    if all(entry.name in _FILE_MANAGER_FILES for entry in directory.iterdir()):
        return
    chart_yaml = directory / "Chart.yaml"
    if not chart_yaml.is_file() or not is_compiled_by_chartgen(chart_yaml.read_text("utf-8", errors="replace")):
        _reject_replacement(
            directory, f"is not a chart that chartgen compiled. Move the directory, {_CHOOSE_ANOTHER_HINT}"
        )
    if edited := _find_added_or_edited_files(directory, archives):
        _reject_replacement(
            directory,
            f"contains files that were added or edited after the build: {_format_file_names(edited)}. Move or delete "
            "them and build again; to keep a change, put it in your values or in a --patches file",
        )


def require_replaceable_archive(archive: Path) -> None:
    """Raise FileExistsError unless `archive` is missing, is empty, or is a chart that chartgen wrote."""
    if not archive.exists() or not archive.stat().st_size:
        return
    if not is_compiled_by_chartgen(_try_read_archive(archive).get("Chart.yaml", b"").decode(errors="replace")):
        _reject_replacement(archive, f"is not a chart that chartgen compiled. Move the file, {_CHOOSE_ANOTHER_HINT}")


def _find_added_or_edited_files(directory: Path, archives: Iterable[Path]) -> list[str]:
    """Return the files and symlinks that were added to a chart directory, or edited, after the build."""
    files = {
        name: data
        for name, data in reader.read_directory_files(directory).items()
        if Path(name).name not in _FILE_MANAGER_FILES
    }
    links = [path.relative_to(directory).as_posix() for path in directory.rglob("*") if path.is_symlink()]
    recorded = checksums.parse_checksums(files) or _hash_matching_archive(files, archives)
    if recorded is None:
        # an older chart without its archive: only the file names can be checked
        known = _collect_legacy_file_names(files)
        return sorted({*links, *(name for name in files if name not in known)})
    return sorted({*links, *(name for name, data in files.items() if not _has_checksum(data, recorded.get(name)))})


def _has_checksum(content: bytes, checksum: str | None) -> bool:
    # git on Windows checks text files out with CRLF
    return checksum in (checksums.hash_content(content), checksums.hash_content(content.replace(b"\r\n", b"\n")))


def _hash_matching_archive(files: Mapping[str, bytes], archives: Iterable[Path]) -> dict[str, str] | None:
    """Return the file checksums of the first archive that has the same Chart.yaml as `files`, or None."""
    for archive in archives:
        packed = _try_read_archive(archive)
        if packed.get("Chart.yaml") == files["Chart.yaml"]:
            return {name: checksums.hash_content(content) for name, content in packed.items()}
    return None


def _collect_legacy_file_names(files: Mapping[str, bytes]) -> set[str]:
    """Return the file names that chartgen 0.1 and 0.2, which recorded no checksums, could write to a chart."""
    manifests = [template.output for component in components.load_components() for template in component.templates]
    manifests += [crd.file for version in consul_versions.load_supported_versions() for crd in crds.load_crds(version)]
    patch_count = files["Chart.yaml"].count(b"--patches sha256:")
    if patch_count:
        # imported lazily: most charts have no patches
        from chartgen.transforms import patch_files

        manifests.append(patch_files.OBJECTS_FILE)
    return {
        *_LEGACY_FILES.split(),
        *(f"templates/{name}" for name in manifests),
        *(f"{PATCHES}/{number}.yaml" for number in range(1, patch_count + 1)),
    }


def _try_read_archive(archive: Path) -> Mapping[str, bytes]:
    """Return the files in a chart archive, or an empty map if the archive is missing or invalid."""
    try:
        return reader.read_chart_files(archive) if archive.is_file() else {}
    except Rejected:
        return {}


def _format_file_names(names: Sequence[str]) -> str:
    more = len(names) - _MAX_LISTED
    return ", ".join(names[:_MAX_LISTED]) + (f" and {more} more" if more > 0 else "")


def _reject_replacement(path: Path, problem: str) -> NoReturn:
    raise FileExistsError(errno.ENOTEMPTY, f"was not replaced because it {problem}", os.fspath(path))
