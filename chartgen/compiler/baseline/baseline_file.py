"""The `VALUES.adopted.yaml` file next to a chart's values, which stores the baseline for later builds."""

import errno
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from chartgen.compiler.baseline import read
from chartgen.render.yaml_writer import block_yaml
from chartgen.transforms import Alterations, KeptBaseline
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


def path_for(files: Sequence[str]) -> str | None:
    """Return the path of the baseline file, next to the last values file; None for standard input or no files."""
    return str(Path(files[-1]).with_suffix(f"{_SUFFIX}.yaml")) if files and files[-1] != "-" else None


def with_baseline(files: Sequence[str], alterations: Alterations | None) -> Alterations | None:
    """Add the chart's baseline file to `alterations`, if the file exists and no baseline is set yet.

    Raise `Rejected` if the file is invalid.
    """
    path = path_for(files)
    current = alterations or Alterations()
    if path is None or current.baseline is not None or not Path(path).is_file():
        return alterations
    return current._replace(baseline=read(path))


def text(kept: KeptBaseline) -> str:
    """Format the content of a baseline file."""
    return _HEADER + block_yaml(
        {
            "format": FORMAT,
            "release": kept.release,
            "namespace": kept.namespace,
            "objects": [*map(dict, kept.objects)],
        }
    )


@contextmanager
def written(path: str, kept: KeptBaseline | None) -> Iterator[None]:
    """Write the baseline file, or delete it if `kept` is None. Restore the old file if the block raises.

    Raise FileExistsError if there is a file that chartgen did not write.
    """
    target = Path(path)
    old_content = target.read_bytes() if target.is_file() else None
    if old_content and not _is_written_by_chartgen(old_content):
        problem = "was not replaced because chartgen did not write it. Rename it, and build again"
        raise FileExistsError(errno.ENOTEMPTY, problem, path)
    _write(target, text(kept).encode() if kept is not None else None)
    try:
        yield
    except BaseException:
        _write(target, old_content)
        raise


def _is_written_by_chartgen(content: bytes) -> bool:
    """Return whether a file has the header comment of a baseline, or its keys if the comment was removed."""
    keys = {line.partition(b":")[0] for line in content.splitlines()}
    return b"`chartgen build --baseline`" in content or {b"release", b"namespace", b"objects"} <= keys


def _write(target: Path, content: bytes | None) -> None:
    """Replace a file atomically, or delete it if `content` is None."""
    if content is None:
        target.unlink(missing_ok=True)
        return
    write_file(target, content)
