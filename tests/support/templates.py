"""Templates with unknown parts, for tests of deployments that need no reader."""

import re

from chartgen.discovery.segments import Segment, TextFile


def split_template(text: str, name: str = "template") -> list[Segment]:
    """Return the segments of a template in which each `${x}` is unknown."""
    file, segments, position = TextFile(name, text), [], 0
    for match in re.finditer(r"\$\{\w+\}", text):
        segments += [*file.make_segments(position, match.start()), Segment(None, file.make_span(*match.span()), "x")]
        position = match.end()
    return [*segments, *file.make_segments(position)]
