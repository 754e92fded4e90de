"""Read output directories."""

from pathlib import Path


def read_files(folder: Path) -> dict[str, bytes]:
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def list_names(folder: Path) -> set[str]:
    return {path.name for path in folder.iterdir()}
