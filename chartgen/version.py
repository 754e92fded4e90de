"""The version of chartgen, and the format of the files that it stores."""

from chartgen.findings import Finding, Rejected, Span

__version__ = "0.3.0"
# the format of charts, *.adopted.yaml and chartgen.yaml; increment it when older versions would misread new files
FORMAT = 1


def check_format(found: object, file: str, place: Span | None = None) -> None:
    """Raise `Rejected` if a stored file's format number, `found`, is newer than this version supports.

    A file without a number has format 1.
    """
    if not str(found).isdecimal() or int(str(found)) <= FORMAT:
        return
    finding = Finding(
        "newer-format",
        f"a newer version of chartgen wrote {file}",
        spans=(place or Span(file, 0, 0),),
        found=f"format {found}",
        expected=f"at most format {FORMAT}, which chartgen {__version__} reads",
    )
    raise Rejected([finding])
