"""chartgen compiles Consul Helm values into versioned charts."""

from typing import TYPE_CHECKING, Any

from chartgen.diagnostics import Diagnostic, Rejected, Span
from chartgen.version import __version__

if TYPE_CHECKING:
    from chartgen.api import compile
    from chartgen.chart import Chart

__all__ = ["Chart", "Diagnostic", "Rejected", "Span", "__version__", "compile"]


def __getattr__(name: str) -> Any:
    # imported lazily: the compiler loads the renderer, which would slow down `chartgen check` in a pre-commit hook
    if name == "compile":
        from chartgen.api import compile

        return compile
    if name == "Chart":
        from chartgen.chart import Chart

        return Chart
    raise AttributeError(f"module 'chartgen' has no attribute {name!r}")
