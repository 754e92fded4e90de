"""The `VALUES.adopted.yaml` file next to a chart's values, which stores the baseline for later builds."""

import errno
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from chartgen.compiler.baseline import read_baseline
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.transforms import PreservedBaselineObjects, Transforms
from chartgen.values.writing import write_file
from chartgen.version import FORMAT

# as in production.adopted.yaml
_SUFFIX = ".adopted"
_HEADER = """\
# Objects of a running Helm release that the chart would format differently. Builds of the values file next to this file
# keep this formatting, so that an upgrade changes nothing and no pod restarts.
# `chartgen build --baseline` writes this file.
"""


def is_baseline_file(path: str) -> bool:
    """Return whether a path is named like a baseline file."""
    return Path(path).stem.endswith(_SUFFIX)


def get_baseline_path(files: Sequence[str]) -> str | None:
    """Return the path of the baseline file, next to the last values file; None if that has no file name."""
    if not files or files[-1] == "-" or not Path(files[-1]).name:
        return None
    return str(Path(files[-1]).with_suffix(f"{_SUFFIX}.yaml"))


def add_stored_baseline(files: Sequence[str], transforms: Transforms | None) -> Transforms | None:
    """Add the chart's baseline file to `transforms`, if the file exists and no baseline is set yet.

    Raise `Rejected` if the file is invalid.
    """
    path = get_baseline_path(files)
    current = transforms or Transforms()
    if path is None or current.baseline is not None or not Path(path).is_file():
        return transforms
    return current._replace(baseline=read_baseline(path))


def format_baseline(kept: PreservedBaselineObjects) -> str:
    """Return the YAML text of a baseline file, including its header comment."""
    return _HEADER + format_block_yaml(
        {
            "format": FORMAT,
            "release": kept.release,
            "namespace": kept.namespace,
            "objects": [*map(dict, kept.objects)],
        }
    )


@contextmanager
def write_with_rollback(path: str, kept: PreservedBaselineObjects | None) -> Iterator[None]:
    """Write the baseline file, or delete it if `kept` is None. Restore the old file if the block raises.

    Raise `FileExistsError` if `path` is a non-empty file that chartgen did not write.
    """
    target = Path(path)
    old_content = target.read_bytes() if target.is_file() else None
    if old_content and not _is_written_by_chartgen(old_content):
        problem = "was not replaced because chartgen did not write it. Rename it, and build again"
        raise FileExistsError(errno.ENOTEMPTY, problem, path)
    _write_or_delete(target, format_baseline(kept).encode() if kept is not None else None)
    try:
        yield
    except BaseException:
        _write_or_delete(target, old_content)
        raise


def _is_written_by_chartgen(content: bytes) -> bool:
    """Return whether `content` has the header comment or the top-level keys of a baseline file."""
    keys = {line.partition(b":")[0] for line in content.splitlines()}
    return b"`chartgen build --baseline`" in content or {b"release", b"namespace", b"objects"} <= keys


def _write_or_delete(target: Path, content: bytes | None) -> None:
    """Replace a file atomically, or delete it if `content` is None."""
    if content is None:
        target.unlink(missing_ok=True)
        return
    write_file(target, content)
