"""The Jinja environment for rendering templates with install-time values.

It has the same filters, operators and functions as the regular environment. Where possible, each has a counterpart that
produces a Go expression; the others need their value at build time.
"""

from collections.abc import Callable, Mapping
from functools import cache, partial
from typing import Any, cast

from chartgen.compiler.install_values import functions
from chartgen.compiler.install_values.expressions import (
    NOT_NULL,
    format_template_output,
    resolve_build_values,
    to_go_expression,
    update_map,
)
from chartgen.compiler.install_values.value import UNSET_AT_BUILD, InstallValue
from chartgen.render import environment
from chartgen.render.filters import FILTERS
from chartgen.render.scalar import Markup


def evaluate_or(left: Any, right: Callable[[], Any]) -> Any:
    """Evaluate `left or right`. If `left` is an empty or boolean install-time value, use Helm's `default`."""
    if not isinstance(left, InstallValue) or (left.at_build and not isinstance(left.at_build, bool)):
        return left or right()
    fallback = right()
    return left.derive(
        f"({left.go} | default {to_go_expression(fallback)})", left.at_build or resolve_build_values(fallback), fallback
    )


def evaluate_conditional(test: Any, yes: Callable[[], Any], no: Callable[[], Any]) -> Any:
    """Evaluate `yes if test else no`. If `test` is an install-time boolean, use Helm's `ternary`."""
    if not isinstance(test, InstallValue) or not isinstance(test.at_build, bool):
        return yes() if test else no()
    if_true, if_false = yes(), no()
    go = f"(ternary {to_go_expression(if_true)} {to_go_expression(if_false)} (not (empty {test.go})))"
    return test.derive(go, resolve_build_values(if_true if test.at_build else if_false), if_true, if_false)


class InstallTimeEnvironment(environment.ValuesEnvironment):
    """The Jinja environment that supports install-time values."""

    concatenate = staticmethod(functions.concatenate)
    evaluate_or = staticmethod(evaluate_or)
    evaluate_conditional = staticmethod(evaluate_conditional)
    format_output = staticmethod(format_template_output)

    def extend_context(self, defaults: Mapping[str, Any]) -> Mapping[str, Any]:
        return functions.wrap_functions_for_install_values(defaults)

    def getattr(self, obj: Any, attribute: str) -> Any:
        if attribute == "update" and type(obj) is dict:
            return partial(update_map, obj)
        return super().getattr(obj, attribute)


@cache
def get_environment() -> environment.ValuesEnvironment:
    """Return the environment for install-time values, created once per process."""
    env = environment.create_environment(InstallTimeEnvironment)
    env.filters.update(
        {name: functions.extend_filter(name, env.filters[name]) for name in {*FILTERS, *functions.INSTALL_TIME_FILTERS}}
    )
    env.filters["indented"] = lambda value, width: Markup(
        str(format_template_output(value)).replace("\n", "\n" + " " * width)
    )
    env.tests.update(
        {
            name: _extend_jinja_test(cast(Any, original))
            for name, original in env.tests.items()
            if name in ("mapping", "none", "sequence", "string")
        }
    )
    return env


def _extend_jinja_test(original: Callable[[Any], bool]) -> Callable[[Any], bool]:
    """Wrap a Jinja test such as `is none` so that it tests the build-time value of an install-time value."""

    def test(value: Any) -> bool:
        if isinstance(value, InstallValue) and value.at_build is None:
            value.reject(UNSET_AT_BUILD)
        elif isinstance(value, InstallValue) and value.is_single_value and original(None):
            # the template takes the branch for a non-null value, so it must stay non-null
            value.constraints.require(next(iter(value.chart_values)), NOT_NULL)
        return original(resolve_build_values(value))

    return test
