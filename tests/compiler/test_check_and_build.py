"""`check` finds every error that a build finds."""

import pytest

from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Rejected
from tests.cluster import drawing


def errors(findings: tuple[Finding, ...]) -> set[tuple[object, ...]]:
    return {(one.code, one.path, one.message) for one in findings if one.severity == "error"}


@pytest.mark.slow
@pytest.mark.parametrize("consul", ["2.0", "2.1"])
def test_errors_of_drawn_values(consul: str) -> None:
    def same(drawn: drawing.Drawn) -> None:
        read, options = pipeline.read(drawn.values), Options(consul=consul)
        try:
            built = pipeline.compile_sources(read, options).diagnostics
        except Rejected as rejected:
            built = rejected.diagnostics
        assert errors(pipeline.check(read, options).findings) == errors(built), drawn

    drawing.draw_each(500, 1, same)
