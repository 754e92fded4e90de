"""Where the version of the official chart comes from. This module does not load the table of chart versions."""

from typing import Literal, NamedTuple

from chartgen.findings import Span


class PinOrigin(NamedTuple):
    """The origin of a chart version, which findings mention. The default stands for `--chart-version`."""

    # where the version is pinned, or the declaration of a deployment that pins none
    span: Span | None = None
    # unless the version is pinned, the latest chart stands in for it
    state: Literal["pinned", "unpinned", "unknown"] = "pinned"
    # the values file under check, if `span` is in a script or in a deployment that does not refer to the file
    discovered_file: str = ""

    @property
    def spans(self) -> tuple[Span, ...]:
        """The locations of a finding about the version."""
        return (self.span,) if self.span else ()
