"""Regenerate all generated files, or check that they are up to date: `python -m tools [--check]`."""

import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TypeAlias

from chartgen.chart import index
from chartgen.schema import bundled_paths
from tools import (
    annotations_page,
    chart_versions,
    crd_expansion,
    diagrams,
    doc_rows,
    install_time,
    kubernetes_fields,
    lint_sources,
    object_names,
    removed_page,
    rule_pages,
    schema_build,
)

Generator: TypeAlias = Callable[[], Mapping[str, str | bytes]]
# each returns path → content; later ones read the files of earlier ones
GENERATORS: tuple[Generator, ...] = (
    schema_build.generate_files,
    kubernetes_fields.generate_files,
    object_names.generate_files,
    chart_versions.generate_files,
    removed_page.generate_files,
    annotations_page.generate_files,
    crd_expansion.generate_files,
    rule_pages.generate_files,
    install_time.generate_files,
    doc_rows.generate_files,
    diagrams.generate_files,
)
CHARTS = "charts"
EXAMPLE = "consul-quickstart"
# directories that hold only generated files; any other file in them is deleted
GENERATED_DIRECTORIES = ("docs/reference/rules", "templates/crds/_expanded", f"{CHARTS}/{EXAMPLE}/0.1.0")
_QUICKSTART = bundled_paths.ROOT / "examples" / "quickstart.yaml"


def main(arguments: list[str]) -> int:
    """Update outdated files. With `--check`, only list them, and return 1 if there are any.

    If the source files have errors, print those instead and return 1.
    """
    if errors := lint_sources.find_source_errors():
        print(*errors, sep="\n", file=sys.stderr)
        return 1
    check = "--check" in arguments
    stale = []
    generated: set[str] = set()
    generators: tuple[Generator, ...] = (*GENERATORS, _build_quickstart)
    for generate in generators:
        files = generate()
        generated |= files.keys()
        stale += _update_files(files, check)
    stale += _remove_obsolete_files(generated, check)
    for name in stale:
        print(f"{name} is outdated: run `make generate`" if check else name, file=sys.stderr)
    return int(check and bool(stale))


def _update_files(files: Mapping[str, str | bytes], check: bool) -> list[str]:
    """Return the names of the outdated files, and rewrite them unless `check` is true."""
    stale = []
    for name, text in files.items():
        path, content = bundled_paths.ROOT / name, text.encode() if isinstance(text, str) else text
        if path.is_file() and path.read_bytes() == content:
            continue
        stale.append(name)
        if not check:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
    return stale


def _remove_obsolete_files(generated: set[str], check: bool) -> list[str]:
    """Return the names of files that are no longer generated, and delete them unless `check` is true."""
    obsolete = [
        path
        for directory in GENERATED_DIRECTORIES
        for path in (bundled_paths.ROOT / directory).rglob("*")
        if path.is_file() and path.relative_to(bundled_paths.ROOT).as_posix() not in generated
    ]
    if not check:
        for path in obsolete:
            path.unlink()
    return [path.relative_to(bundled_paths.ROOT).as_posix() for path in obsolete]


def _build_quickstart() -> Mapping[str, bytes]:
    """Build the quickstart chart and return its files, both unpacked and as an archive.

    The build runs in a new process, because the generated files have changed. The index is not committed, because users
    build their own charts into the same directory.
    """
    with tempfile.TemporaryDirectory() as directory:
        command = [
            sys.executable,
            "-m",
            "chartgen",
            "build",
            "-f",
            str(_QUICKSTART),
            "--name",
            EXAMPLE,
            "-o",
            directory,
        ]
        subprocess.run([*command, "--quiet"], check=True, stdout=subprocess.DEVNULL)
        return {
            f"{CHARTS}/{path.relative_to(directory).as_posix()}": path.read_bytes()
            for path in sorted(Path(directory).rglob("*"))
            if path.is_file() and path.name != index.FILE
        }


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
