"""Evaluate a chart's placeholders for a Helm release, as Helm does at install time."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache, partial
from typing import Any, TypeAlias

from chartgen.findings import Finding, Rejected, dotted, shortened
from chartgen.render.document import Answer, without_nulls
from chartgen.schema import names, templated
from chartgen.values import helm_scalar, source
from chartgen.values.placeholders import Expression

# returns the result of a template; None if only Helm can evaluate it, or if Helm fails
Renderer: TypeAlias = Callable[[str], str | None]


def named(values: Mapping[str, Any], release: str, namespace: str) -> Answer:
    """Return a function that evaluates the placeholders in object names."""
    results = _texts(values, release, namespace)
    return lambda expression: results[expression.text]


def at_install(
    values: Mapping[str, Any],
    release: str,
    namespace: str,
    *,
    upgrade: bool,
    chart: str,
    version: str,
    helpers: Sequence[str] = (),
) -> Answer:
    """Return a function that evaluates placeholders and raises `Rejected` for templates that need Helm.

    `helpers` are the contents of the chart's `.tpl` files, which the placeholders of install-time values call.
    """
    known = _texts(values, release, namespace) | {".Chart.Name": chart, ".Chart.Version": version}
    results: dict[Expression, Any] = {}

    @cache
    def load_renderer() -> Renderer:
        return make_renderer(
            without_nulls(values), helpers, release, namespace, upgrade=upgrade, chart=chart, version=version
        )

    def evaluate(expression: Expression) -> Any:
        if expression not in results:
            results[expression] = (
                evaluate_template(expression) if expression.template else evaluate_expression(expression)
            )
        return results[expression]

    def evaluate_expression(expression: Expression) -> Any:
        if expression.text not in known:
            return evaluate_install_value(expression)
        text = known[expression.text]
        return helm_scalar.plain(text) if expression.plain else text

    def evaluate_install_value(expression: Expression) -> Any:
        text = load_renderer()(f"{{{{ {expression.text} }}}}")
        if text is None:
            culprits = (template for _, template in templated.texts(values) if load_renderer()(template) is None)
            raise Rejected([_report_needs_helm(values, next(culprits, expression.text))])
        return source.read_text(text, "text", any_shape=True).data if expression.plain else text

    def evaluate_template(expression: Expression) -> Any:
        # imported lazily, because few values contain templates
        from chartgen.schema import template_results

        text = expression.template
        installed = template_results.install_data(
            values, release, namespace, upgrade=upgrade, chart=chart, version=version
        )
        output = template_results.result(text, installed)
        if output is None:
            raise Rejected([_report_needs_helm(values, text)])
        if expression.plain:
            return templated.stripped(output)
        try:
            return source.read_text(output, "text", any_shape=True).data
        except Rejected:
            raise Rejected([_report_needs_helm(values, text)]) from None

    return evaluate


def make_renderer(
    values: Mapping[str, Any],
    helpers: Sequence[str],
    release: str,
    namespace: str,
    *,
    upgrade: bool,
    chart: str,
    version: str,
) -> Renderer:
    """Return a function that renders a template of a compiled chart as Helm does."""
    # imported lazily, because most builds evaluate no template
    from chartgen.gotemplate import interpreter
    from chartgen.schema import template_results

    data = template_results.install_data(values, release, namespace, upgrade=upgrade, chart=chart, version=version)
    return partial(interpreter.render, data=data, helpers=tuple(helpers))


def _texts(values: Mapping[str, Any], release: str, namespace: str) -> dict[str, str]:
    return {
        ".Release.Name": release,
        ".Release.Namespace": namespace,
        "trunc 58 .Release.Namespace": namespace[:58],
        ".Release.Service": "Helm",
        'include "consul.fullname" .': names.full(values, release),
        'include "consul.name" .': names.app(values) or names.CHART,
    }


def _report_needs_helm(values: Mapping[str, Any], text: str) -> Finding:
    path = next((path for path, template_text in templated.texts(values) if template_text == text), ())
    return Finding(
        "needs-helm",
        f"only Helm can evaluate the template in {dotted(path) or 'the values'}",
        path=path,
        found=shortened(text, 80),
    )
