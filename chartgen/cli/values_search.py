"""Find Consul values files in directories."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from chartgen import project, schema
from chartgen.cli.output import Output
from chartgen.compiler.baseline import baseline_file
from chartgen.discovery import classify
from chartgen.discovery.classify import FileClassification
from chartgen.discovery.compiled_charts import is_compiled_chart
from chartgen.discovery.placeholders import is_unparsable_template
from chartgen.discovery.walk import walk_files
from chartgen.findings import Finding, Rejected, Span
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles
from chartgen.values import files, source

_SUFFIXES = (".yaml", ".yml", ".json")
_TEMPLATE = "it is a template for another tool"


class SearchResult(NamedTuple):
    """The result of a search for Consul values files."""

    files: Sequence[str] = ()
    # a note for each file that was skipped because it may belong to another chart
    skipped: Sequence[Finding] = ()
    # the chartgen.yaml files that were found
    build_files: Sequence[Path] = ()
    # the directories that hold manifests instead of values
    manifest_directories: Sequence[Path] = ()


class _SearchOptions(NamedTuple):
    """The arguments of `find_values_files` that decide how files are classified."""

    for_writing: bool
    include_probable: bool
    known: Mapping[Path, FileClassification]


def find_values_files(
    paths: Sequence[str],
    output: Output,
    *,
    for_writing: bool = False,
    skip_others: bool = False,
    include_probable: bool = False,
    known: Mapping[Path, FileClassification] | None = None,
    manifest_directories: Collection[str] = (),
) -> SearchResult:
    """Expand `paths` into values files, searching directories. Also return skipped files and build files.

    `for_writing` skips discovered symlinks, which may point anywhere. `skip_others` also filters the files that are
    passed directly. `include_probable` includes likely Consul values files, and leaves reporting skipped files to the
    caller. `known` classifies files by resolved path, unless a chartgen.yaml lists them. Those of
    `manifest_directories` that hold no values are returned instead of being summarized.
    """
    results: list[SearchResult] = []
    options = _SearchOptions(for_writing, include_probable, known or {})
    listed = (
        _collect_listed_files({directory for path in paths for directory in Path(path).parents}) if skip_others else ()
    )
    for path in paths:
        # Path("") would be the current directory
        if not path or not Path(path).is_dir():
            results.append(_keep_if_values_file(path, listed, output, options) if skip_others else SearchResult([path]))
        elif is_compiled_chart(Path(path)):
            output.info(f"skipped {path}: a compiled chart")
        else:
            results.append(_search_directory(Path(path), output, options, has_manifests=path in manifest_directories))
    return SearchResult(
        [file for result in results for file in result.files],
        [note for result in results for note in result.skipped],
        [file for result in results for file in result.build_files],
        [directory for result in results for directory in result.manifest_directories],
    )


def _keep_if_values_file(path: str, listed: Collection[Path], output: Output, options: _SearchOptions) -> SearchResult:
    """Return a search result that includes `path` only if it is a Consul values file."""
    file = Path(path)
    verdict, reason, _ = _find_known_classification(file.resolve(), listed, options) or _classify_file(
        file, Path(), file.resolve() in listed, chosen=True, include_probable=options.include_probable
    )
    if options.for_writing and file.is_symlink():
        verdict, reason = "none", f"symlink to {file.readlink()}"
    if verdict == "ours":
        return SearchResult([path])
    if options.include_probable and verdict == "uncertain":
        return SearchResult(skipped=[_report_skipped_file(file, reason)])
    output.info(f"skipped {file.as_posix()}: {reason}")
    return SearchResult()


def _find_known_classification(
    real_path: Path, listed: Collection[Path], options: _SearchOptions
) -> FileClassification | None:
    """Return a file's entry in `options.known`, or None if there is no entry or chartgen.yaml lists the file."""
    return None if real_path in listed else options.known.get(real_path)


def _report_skipped_file(file: Path, reason: str) -> Finding:
    name = file.as_posix()
    hint = f"if the file contains Consul values, pass it directly or list it in {project.FILE}"
    if reason == _TEMPLATE:
        hint = "to check its values, render the template and pass the output"
    return Finding("file-skipped", f"{name} was not checked: {reason}", spans=(Span(name, 0, 0),), hint=hint)


def _search_directory(directory: Path, output: Output, options: _SearchOptions, *, has_manifests: bool) -> SearchResult:
    """Find the Consul values files and chartgen.yaml files under a directory, and print a summary."""
    owners = _classify_files(directory, options)
    verdicts = {ownership.verdict for ownership in owners.values()}
    if not options.for_writing and "ours" in verdicts and "other" not in verdicts:
        # if the only chart with values here is Consul, an ambiguous file such as `server: {replicas: 3}` is Consul's
        owners = {
            file: FileClassification("ours") if ownership == classify.ONLY_SHARED_KEYS else ownership
            for file, ownership in owners.items()
        }
    consul_files = [file.as_posix() for file, ownership in owners.items() if ownership.verdict == "ours"]
    uncertain = [file for file, ownership in owners.items() if ownership.verdict == "uncertain"]
    skipped = [file for file, ownership in owners.items() if ownership.verdict in ("other", "none")]
    build_files = [file for file in owners if file.name == project.FILE]
    if has_manifests and not consul_files and not build_files:
        return SearchResult(manifest_directories=[directory])
    for file in skipped:
        output.detail(f"skipped {file.as_posix()}: {owners[file].reason}")
    if uncertain and not options.include_probable:
        for file in uncertain:
            output.info(f"skipped {file.as_posix()}: {owners[file].reason}")
        output.info("If one of these files contains Consul values, pass it directly.")
    noun, others = ("file" if len(consul_files) == 1 else "files"), ("other" if len(skipped) == 1 else "others")
    suffix = "" if output.verbose or not skipped else "; use -v to list them"
    output.info(f"{directory}: {len(consul_files)} values {noun}, skipped {len(skipped)} {others}{suffix}")
    notes = [_report_skipped_file(file, owners[file].reason) for file in uncertain]
    return SearchResult(consul_files, notes, build_files)


def _classify_files(directory: Path, options: _SearchOptions) -> dict[Path, FileClassification]:
    """Classify each YAML and JSON file under a directory as Consul values or something else."""
    walked, real_directory = [file for file in walk_files(directory) if file.suffix in _SUFFIXES], directory.resolve()
    links = {file for file in walked if file.is_symlink()}
    real_paths = {
        file: file.resolve() if file in links else real_directory.joinpath(*file.parts[len(directory.parts) :])
        for file in walked
    }
    regular_files = {real_path for file, real_path in real_paths.items() if file not in links}
    listed = _collect_listed_files([Path(), *(file.parent for file in real_paths if file.name == project.FILE)])
    owners = {
        file: FileClassification("none", f"symlink to {file.readlink()}")
        if file in links and (options.for_writing or real_path in regular_files)
        else _find_known_classification(real_path, listed, options)
        or _classify_file(file, directory, real_path in listed, include_probable=options.include_probable)
        for file, real_path in real_paths.items()
    }
    return {file: owner for file, owner in owners.items() if owner != classify.PART_OF_DEPLOYMENT}


def _collect_listed_files(directories: Iterable[Path]) -> frozenset[Path]:
    """Return the values files listed by the chartgen.yaml files in these directories."""
    listed: set[Path] = set()
    for directory in directories:
        try:
            build_file = project.load_build_file(str(directory / project.FILE))
            builds = expand_charts(build_file, DiskFiles(str(directory))).builds
        except Rejected:
            continue
        listed.update((directory / name).resolve() for build in builds for name in build.files)
    return frozenset(listed)


def _classify_file(
    file: Path, root: Path, is_listed: bool, *, chosen: bool = False, include_probable: bool = False
) -> FileClassification:
    """Classify a file as Consul values, another chart's values, or neither.

    A file that cannot be parsed is classified by the keys in its text. An unreadable file counts as Consul values.
    """
    if baseline_file.is_baseline_file(file.name):
        return FileClassification("none", "a baseline file")
    try:
        text = files.read_input(str(file)).decode(errors="replace")
    except Rejected:
        return FileClassification("ours")
    if not is_listed and (classification := classify.classify_without_parsing(file, text)):
        return classification
    error_code, is_template = "", False
    try:
        data = source.read_text(text, file.name).data
    except Rejected as rejected:
        error_code, data = rejected.diagnostics[0].code, classify.recover_key_outline(text)
        is_template = not is_listed and is_unparsable_template(text, rejected.diagnostics)
    ownership = classify.classify_file(file, data, root, text=text, listed=is_listed, chosen=chosen)
    if is_template:
        return FileClassification("uncertain" if ownership.verdict == "ours" else "none", _TEMPLATE)
    if include_probable and ownership.verdict == "uncertain" and classify.is_likely_consul_file(file, data, root):
        return FileClassification("ours")
    if (
        include_probable
        and ownership.verdict != "none"
        and not error_code
        and classify.find_intermediate_chart_key(data)
    ):
        return FileClassification("ours")
    has_known_section = not schema.load_defaults().keys().isdisjoint(data)
    if include_probable and ownership.verdict == "other" and has_known_section:
        # one unknown key beside known ones may be a mistake in values for Consul
        is_near_miss = classify.classify_file(file, data, root, text=text, chosen=True).verdict != "other"
        if is_near_miss and not classify.has_other_chart_nearby(file, root):
            return FileClassification("uncertain", ownership.reason)
    if error_code and ownership.verdict in ("other", "none"):
        return FileClassification("none", f"cannot be parsed as values ({error_code})")
    return ownership
