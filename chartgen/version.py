"""The version of chartgen, and the format of the files that it stores."""

from chartgen.findings import Finding, Rejected, Span

__version__ = "0.3.0"
# the format of charts, *.adopted.yaml and chartgen.yaml; increment it when older versions would misread new files
FORMAT = 1


def require_supported_format(number: object, file: str, span: Span | None = None) -> None:
    """Raise `Rejected` if a stored file's format number is newer than this version supports.

    A file without a number has format 1.
    """
    if not str(number).isdecimal() or int(str(number)) <= FORMAT:
        return
    finding = Finding(
        "newer-format",
        f"{file} was written by a newer version of chartgen",
        spans=(span or Span(file, 0, 0),),
        found=f"format {number}",
        expected=f"format {FORMAT} or earlier, which chartgen {__version__} supports",
    )
    raise Rejected([finding])
