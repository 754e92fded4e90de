"""The file `VALUES.adopted.yaml` beside a chart's values: the baseline of later builds."""

import errno
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from chartgen.adjust import Alterations, KeptBaseline
from chartgen.compiler.baseline import read
from chartgen.render.yaml_writer import block_yaml
from chartgen.values.writing import write_file
from chartgen.version import FORMAT

# as in production.adopted.yaml
_SUFFIX = ".adopted"
_HEAD = """\
# Objects of a running release. The chart has the same objects, but would format them differently. Builds with the values
# beside this file use the format here, so that an upgrade changes nothing and no pod restarts.
# `chartgen build --baseline` writes this file.
"""


def is_baseline_file(path: str) -> bool:
    """Whether a file has the name of a file with a baseline."""
    return Path(path).stem.endswith(_SUFFIX)


def path_for(files: Sequence[str]) -> str | None:
    """The path of the file for a chart with these files of values: beside the last of them. None for standard input."""
    return str(Path(files[-1]).with_suffix(f"{_SUFFIX}.yaml")) if files and files[-1] != "-" else None


def with_baseline(files: Sequence[str], alterations: Alterations | None) -> Alterations | None:
    """Adds the objects in the file for a chart to `alterations`, if it exists and they have no baseline yet.

    Raises Rejected if the file is broken.
    """
    path = path_for(files)
    before = alterations or Alterations()
    if path is None or before.baseline is not None or not Path(path).is_file():
        return alterations
    return before._replace(baseline=read(path))


def text(kept: KeptBaseline) -> str:
    """The text of the file."""
    return _HEAD + block_yaml(
        {
            "format": FORMAT,
            "release": kept.release,
            "namespace": kept.namespace,
            "objects": [*map(dict, kept.objects)],
        }
    )


@contextmanager
def written(path: str, kept: KeptBaseline | None) -> Iterator[None]:
    """Writes the file, or deletes it if the chart keeps nothing. If the block fails, the old file comes back."""
    target = Path(path)
    before = target.read_bytes() if target.is_file() else None
    if before and not _is_written_by_chartgen(before):
        problem = "was not replaced because chartgen did not write it. Rename it, and build again"
        raise FileExistsError(errno.ENOTEMPTY, problem, path)
    _write(target, text(kept).encode() if kept is not None else None)
    try:
        yield
    except BaseException:
        _write(target, before)
        raise


def _is_written_by_chartgen(content: bytes) -> bool:
    """Return whether a file has the header comment of a baseline, or its keys if the comment was removed."""
    keys = {line.partition(b":")[0] for line in content.splitlines()}
    return b"`chartgen build --baseline`" in content or {b"release", b"namespace", b"objects"} <= keys


def _write(target: Path, content: bytes | None) -> None:
    """Replaces a file at once, or deletes it if there is no content."""
    if content is None:
        target.unlink(missing_ok=True)
        return
    write_file(target, content)
