"""Finds the files in folders that contain values of Consul's chart."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from pathspec import GitIgnoreSpec

from chartgen import project
from chartgen.chart import existing
from chartgen.cli.output import Output
from chartgen.compiler.baseline import baseline_file
from chartgen.findings import Finding, Rejected, Span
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
    """The result of a search: values files, a note for each doubtful file that was skipped, and the chartgen.yaml files."""

    files: Sequence[str] = ()
    skipped: Sequence[Finding] = ()
    build_files: Sequence[Path] = ()


def values_files(
    paths: Sequence[str], output: Output, *, to_write: bool = False, skip_others: bool = False, plausible: bool = False
) -> Found:
    """Return each path that is a file, and the values files in each path that is a directory, sorted by name.

    Files `to_write` must be in the directory themselves, because a link may lead to anybody's file. With `skip_others`, a path
    that is a file is treated like one that was found. With `plausible`, files that are probably Consul's are included, and the
    caller reports the skipped files; otherwise they are printed here.
    """
    results: list[Found] = []
    listed = _in_build_files({folder for path in paths for folder in Path(path).parents}) if skip_others else ()
    for path in paths:
        # Path("") would be the current folder
        if not path or not Path(path).is_dir():
            if skip_others:
                results.append(_filter_file(path, listed, output, to_write=to_write, plausible=plausible))
            else:
                results.append(Found([path]))
        elif is_compiled(Path(path)):
            output.info(f"skipped {path}: a chart that chartgen compiled")
        else:
            results.append(_in_folder(Path(path), output, to_write=to_write, plausible=plausible))
    return Found(
        [file for result in results for file in result.files],
        [note for result in results for note in result.skipped],
        [file for result in results for file in result.build_files],
    )


def _filter_file(path: str, listed: Collection[Path], output: Output, *, to_write: bool, plausible: bool) -> Found:
    """Keep a file that a hook passed only if it has values for Consul."""
    file = Path(path)
    verdict, reason, _ = _owner(file, Path(), listed, chosen=True, plausible=plausible)
    if to_write and file.is_symlink():
        verdict, reason = "none", f"a link to {file.readlink()}"
    if verdict == "ours":
        return Found([path])
    if plausible and verdict == "uncertain":
        return Found(skipped=[_report_skipped(file, reason)])
    output.info(f"left out {file.as_posix()}: {reason}")
    return Found()


def _report_skipped(file: Path, reason: str) -> Finding:
    name = file.as_posix()
    hint = f"if it has values for Consul, pass the file itself or list it in {project.FILE}"
    return Finding("file-skipped", f"{name} was not checked: {reason}", spans=(Span(name, 0, 0),), hint=hint)


def _in_folder(folder: Path, output: Output, *, to_write: bool, plausible: bool) -> Found:
    owners = _owners(folder, to_write=to_write, plausible=plausible)
    verdicts = {each.verdict for each in owners.values()}
    if not to_write and "ours" in verdicts and "other" not in verdicts:
        # beside values for Consul only, a file such as `server: {replicas: 3}` is for Consul, too
        owners = {file: Owner("ours") if each == owner.SHARED_SETTINGS else each for file, each in owners.items()}
    found = [file.as_posix() for file, each in owners.items() if each.verdict == "ours"]
    uncertain = [file for file, each in owners.items() if each.verdict == "uncertain"]
    skipped = [file for file in owners if file.as_posix() not in found and file not in uncertain]
    for file in skipped:
        output.detail(f"skipped {file.as_posix()}: {owners[file].reason}")
    if uncertain and not plausible:
        for file in uncertain:
            output.info(f"left out {file.as_posix()}: {owners[file].reason}")
        output.info("If a file that is left out has values for Consul, name the file itself.")
    noun, others = ("file" if len(found) == 1 else "files"), ("other" if len(skipped) == 1 else "others")
    more = "" if output.verbose or not skipped else " (-v lists them)"
    output.info(f"{folder}: {len(found)} {noun} with values, skipped {len(skipped)} {others}{more}")
    notes = [_report_skipped(file, owners[file].reason) for file in uncertain]
    return Found(found, notes, [file for file in owners if file.name == project.FILE])


def _owners(folder: Path, *, to_write: bool, plausible: bool) -> dict[Path, Owner]:
    """The files in a folder, and whose values each has."""
    above = [each for parent in _folders_above(folder) for each in _gitignore(parent)]
    walked = [*_walk(folder, above)]
    themselves = {file.resolve() for file in walked if not file.is_symlink()}
    listed = _in_build_files([Path(), *(file.parent for file in walked if file.name == project.FILE)])
    return {
        file: Owner("none", f"a link to {file.readlink()}")
        if file.is_symlink() and (to_write or file.resolve() in themselves)
        else _owner(file, folder, listed, plausible=plausible)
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


def _owner(file: Path, top: Path, listed: Collection[Path], *, chosen: bool = False, plausible: bool = False) -> Owner:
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
    if plausible and found.verdict == "uncertain" and owner.is_plausible(file, data, top):
        return Owner("ours")
    if plausible and found.verdict == "other":
        # one unknown key beside known ones may be a mistake in values for Consul
        is_near_miss = owner.of_file(file, data, top, text=text, chosen=True).verdict != "other"
        if is_near_miss and not owner.has_other_chart_nearby(file, top):
            return Owner("uncertain", found.reason)
    if broken and found.verdict in ("other", "none"):
        return Owner("none", f"cannot be read as values ({broken})")
    return found
