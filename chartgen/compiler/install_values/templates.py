"""The Jinja environment of templates with install-time values.

It has the same filters, operators and functions as that of other charts. Each has a counterpart for install-time values, which
writes a Go expression. What has none needs the value at the build.
"""

from collections.abc import Callable, Mapping
from functools import cache, partial
from typing import Any, cast

from chartgen.compiler.install_values import functions
from chartgen.compiler.install_values.expressions import NOT_NULL, at_build, expression, finalize, update
from chartgen.compiler.install_values.value import MISSING, InstallValue
from chartgen.render import environment
from chartgen.render.filters import FILTERS
from chartgen.render.scalar import Markup


def either(left: Any, right: Callable[[], Any]) -> Any:
    """`left or right`, in Go `(left | default right)`: a value that is not set at the build may be set at the installation."""
    if not isinstance(left, InstallValue) or (left.at_build and not isinstance(left.at_build, bool)):
        return left or right()
    other = right()
    return left.result(f"({left.go} | default {expression(other)})", left.at_build or at_build(other), other)


def chosen(test: Any, yes: Callable[[], Any], no: Callable[[], Any]) -> Any:
    """`yes if test else no`, in Go `(ternary yes no test)` if the test is a switch or a comparison."""
    if not isinstance(test, InstallValue) or not isinstance(test.at_build, bool):
        return yes() if test else no()
    first, second = yes(), no()
    go = f"(ternary {expression(first)} {expression(second)} (not (empty {test.go})))"
    return test.result(go, at_build(first if test.at_build else second), first, second)


class Environment(environment.ValuesEnvironment):
    """The environment of templates with install-time values."""

    joined = staticmethod(functions.joined)
    either = staticmethod(either)
    chosen = staticmethod(chosen)
    finalized = staticmethod(finalize)

    def functions(self, usual: Mapping[str, Any]) -> Mapping[str, Any]:
        return functions.functions(usual)

    def getattr(self, obj: Any, attribute: str) -> Any:
        if attribute == "update" and type(obj) is dict:
            return partial(update, obj)
        return super().getattr(obj, attribute)


@cache
def shared() -> environment.ValuesEnvironment:
    """The environment of all templates with install-time values, once per process."""
    env = environment.of_kind(Environment)
    env.filters.update({name: functions.extended(name, env.filters[name]) for name in {*FILTERS, *functions.OWN}})
    env.filters["indented"] = lambda value, width: Markup(str(finalize(value)).replace("\n", "\n" + " " * width))
    env.tests.update(
        {
            name: _test(cast(Any, usual))
            for name, usual in env.tests.items()
            if name in ("mapping", "none", "sequence", "string")
        }
    )
    return env


def _test(usual: Callable[[Any], bool]) -> Callable[[Any], bool]:
    def test(value: Any) -> bool:
        if isinstance(value, InstallValue) and value.at_build is None:
            value.refuse(MISSING)
        elif isinstance(value, InstallValue) and value.is_setting and usual(None):
            # the template takes the branch for a value that is set, so it must stay set
            value.limits.require(next(iter(value.settings)), NOT_NULL)
        return usual(at_build(value))

    return test
