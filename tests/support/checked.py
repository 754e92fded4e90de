"""Check values sources with default options."""

from collections.abc import Sequence

from chartgen.compiler import pipeline
from chartgen.compiler.checks import Checked
from chartgen.compiler.options import Options
from chartgen.values.inputs import Read
from chartgen.values.source import Source


def checked(sources: Sequence[Source], *, strict: bool = True) -> Checked:
    return pipeline.check(Read(tuple(sources)), Options(strict=strict))
