"""Check values sources with default options."""

from collections.abc import Sequence

from chartgen.compiler import pipeline
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source


def check_sources(sources: Sequence[Source], *, strict: bool = True) -> CheckResult:
    return pipeline.run_pipeline(LoadedValues(tuple(sources)), Options(strict=strict))
