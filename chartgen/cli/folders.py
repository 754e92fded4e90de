"""Finds the files in folders that contain values of Consul's chart."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from pathspec import GitIgnoreSpec

from chartgen import project
from chartgen.chart import existing
from chartgen.cli.output import Output
from chartgen.compiler.baseline import baseline_file
from chartgen.findings import Rejected
from chartgen.project.entries import charts_in
from chartgen.project.trees import Disk
from chartgen.schema import owner
from chartgen.schema.owner import Owner
from chartgen.values import files, source

_ENDINGS = (".yaml", ".yml", ".json")
_SKIPPED_FOLDERS = frozenset((".git", ".hg", ".svn", ".venv", "node_modules", "__pycache__"))
# a .gitignore file, and the folder that it is in
_Ignored = tuple[Path, GitIgnoreSpec]


class Found(NamedTuple):
    """The files with values for Consul, and whether there are others that may have some, or that have a chart's defaults."""

    files: Sequence[str]
    left_out: bool = False


def values_files(paths: Sequence[str], output: Output, *, to_write: bool = False, skip_others: bool = False) -> Found:
    """Each path that is a file, and the files with values in each path that is a folder, sorted by name.

    Prints which files may have values of this chart but are left out, how many others there are, and with --verbose which. Files
    `to_write` have to be in the folder themselves: a link may lead to anybody's file. With `skip_others`, a path that is a file is
    left out as well if its values are not certainly for this chart.
    """
    found: list[str] = []
    left_out = False
    listed = _in_build_files({folder for path in paths for folder in Path(path).parents}) if skip_others else ()
    for path in paths:
        # Path("") would be the current folder
        if not path or not Path(path).is_dir():
            if not skip_others or _is_certain(Path(path), listed, output, to_write=to_write):
                found.append(path)
            else:
                left_out = True
        elif is_compiled(Path(path)):
            output.info(f"skipped {path}: a chart that chartgen compiled")
            left_out = True
        else:
            inside = _in_folder(Path(path), output, to_write=to_write)
            found += inside.files
            left_out |= inside.left_out
    return Found(found, left_out)


def _is_certain(file: Path, listed: Collection[Path], output: Output, *, to_write: bool) -> bool:
    """Whether the values in a file that a pattern has found are certainly for this chart. Prints why not."""
    verdict, reason, _ = _owner(file, Path(), listed, chosen=True)
    if to_write and file.is_symlink():
        verdict, reason = "none", f"a link to {file.readlink()}"
    if verdict != "ours":
        output.info(f"left out {file.as_posix()}: {reason}")
    return verdict == "ours"


def _in_folder(folder: Path, output: Output, *, to_write: bool) -> Found:
    owners = _owners(folder, to_write=to_write)
    verdicts = {each.verdict for each in owners.values()}
    if not to_write and "ours" in verdicts and "other" not in verdicts:
        # beside values for Consul only, a file such as `server: {replicas: 3}` is for Consul, too
        owners = {file: Owner("ours") if each == owner.SHARED_SETTINGS else each for file, each in owners.items()}
    found = [file.as_posix() for file, each in owners.items() if each.verdict == "ours"]
    uncertain = [file for file, each in owners.items() if each.verdict == "uncertain"]
    skipped = [file for file in owners if file.as_posix() not in found and file not in uncertain]
    for file in uncertain:
        output.info(f"left out {file.as_posix()}: {owners[file].reason}")
    for file in skipped:
        output.detail(f"skipped {file.as_posix()}: {owners[file].reason}")
    if uncertain:
        output.info("If a file that is left out has values for Consul, name the file itself.")
    noun, others = ("file" if len(found) == 1 else "files"), ("other" if len(skipped) == 1 else "others")
    more = "" if output.verbose or not skipped else " (-v lists them)"
    output.info(f"{folder}: {len(found)} {noun} with values, skipped {len(skipped)} {others}{more}")
    return Found(found, bool(uncertain) or any(owner.is_default(file) for file in skipped))


def _owners(folder: Path, *, to_write: bool) -> dict[Path, Owner]:
    """The files in a folder, and whose values each has."""
    above = [each for parent in _folders_above(folder) for each in _gitignore(parent)]
    walked = [*_walk(folder, above)]
    themselves = {file.resolve() for file in walked if not file.is_symlink()}
    listed = _in_build_files([file.parent for file in walked if file.name == project.FILE])
    return {
        file: Owner("none", f"a link to {file.readlink()}")
        if file.is_symlink() and (to_write or file.resolve() in themselves)
        else _owner(file, folder, listed)
        for file in walked
    }


def _in_build_files(folders: Iterable[Path]) -> frozenset[Path]:
    """The files of values that the build files in some folders list."""
    found: set[Path] = set()
    for folder in folders:
        try:
            read = project.read(str(folder / project.FILE))
            builds = charts_in(read, Disk(str(folder))).builds
        except Rejected:
            continue
        found.update((folder / name).resolve() for build in builds for name in build.files)
    return frozenset(found)


def _walk(folder: Path, ignored: Sequence[_Ignored]) -> Iterator[Path]:
    """The YAML and JSON files in a folder and the folders in it.

    Without what git ignores, the templates of charts, and charts that chartgen compiled.
    """
    ignored = [*ignored, *_gitignore(folder)]
    of_chart = ("templates", "crds") if (folder / "Chart.yaml").is_file() else ()
    for entry in sorted(folder.iterdir()):
        is_folder = entry.is_dir() and not entry.is_symlink()
        if entry.name in (*_SKIPPED_FOLDERS, *of_chart) or _is_ignored(entry, is_folder, ignored):
            continue
        if is_folder:
            if not is_compiled(entry):
                yield from _walk(entry, ignored)
        elif entry.suffix in _ENDINGS and entry.is_file():
            yield entry


def is_compiled(folder: Path) -> bool:
    """Whether a folder is a chart that chartgen compiled. Its values are a copy."""
    file = folder / "Chart.yaml"
    return file.is_file() and existing.is_ours(file.read_text(encoding="utf-8", errors="replace"))


def _folders_above(folder: Path) -> list[Path]:
    """The folders above this one in the same git repository."""
    start = folder.resolve()
    for number, above in enumerate((start, *start.parents)):
        if (above / ".git").exists():
            return [*reversed(start.parents[:number])]
    return []


def _gitignore(folder: Path) -> list[_Ignored]:
    """The .gitignore file of a folder, if it has one."""
    file = folder / ".gitignore"
    if not file.is_file():
        return []
    return [(folder, GitIgnoreSpec.from_lines(file.read_text(encoding="utf-8", errors="replace").splitlines()))]


def _is_ignored(entry: Path, is_folder: bool, ignored: Sequence[_Ignored]) -> bool:
    result = False
    for folder, spec in ignored:
        path = entry if not folder.is_absolute() or entry.is_absolute() else entry.resolve()
        include = spec.check_file(path.relative_to(folder).as_posix() + "/" * is_folder).include
        if include is not None:
            # a file that is nearer wins
            result = include
    return result


def _owner(file: Path, top: Path, listed: Collection[Path], *, chosen: bool = False) -> Owner:
    """Whose values a file has. One that cannot be read counts by the keys in its text."""
    if baseline_file.is_baseline_file(file.name):
        return Owner("none", "a baseline")
    try:
        text = files.read(str(file)).decode(errors="replace")
    except Rejected:
        return Owner("ours")
    broken = ""
    try:
        data = source.read_text(text, file.name).data
    except Rejected as rejected:
        broken, data = rejected.diagnostics[0].code, owner.outline(text)
    found = owner.of_file(file, data, top, text=text, listed=file.resolve() in listed, chosen=chosen)
    if broken and found.verdict in ("other", "none"):
        return Owner("none", f"cannot be read as values ({broken})")
    return found
