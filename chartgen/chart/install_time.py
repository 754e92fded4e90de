"""Evaluate a chart's placeholders for a Helm release, as Helm does at install time."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache, partial
from typing import Any, TypeAlias

from chartgen.findings import Finding, Rejected, format_path, truncate_text
from chartgen.render.document import ExpressionEvaluator, drop_nulls
from chartgen.schema import names, templated
from chartgen.values import helm_scalar, source
from chartgen.values.placeholders import Expression

# returns the result of a template; None if only Helm can evaluate it, or if Helm fails
Renderer: TypeAlias = Callable[[str], str | None]


def make_name_evaluator(values: Mapping[str, Any], release: str, namespace: str) -> ExpressionEvaluator:
    """Return a function that evaluates the placeholders in object names."""
    results = _evaluate_release_expressions(values, release, namespace)
    return lambda expression: results[expression.text]


def make_install_evaluator(
    values: Mapping[str, Any],
    release: str,
    namespace: str,
    *,
    upgrade: bool,
    chart: str,
    version: str,
    helpers: Sequence[str] = (),
) -> ExpressionEvaluator:
    """Return a function that evaluates placeholders and raises `Rejected` for templates that need Helm.

    `helpers` are the contents of the chart's `.tpl` files, which the placeholders of install-time values call.
    """
    known = _evaluate_release_expressions(values, release, namespace) | {
        ".Chart.Name": chart,
        ".Chart.Version": version,
    }
    results: dict[Expression, Any] = {}

    @cache
    def load_renderer() -> Renderer:
        return make_template_renderer(
            drop_nulls(values), helpers, release, namespace, upgrade=upgrade, chart=chart, version=version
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
        return helm_scalar.parse_plain_scalar(text) if expression.plain else text

    def evaluate_install_value(expression: Expression) -> Any:
        text = load_renderer()(f"{{{{ {expression.text} }}}}")
        if text is None:
            failing_templates = (
                template
                for _, template in templated.iter_templated_strings(values)
                if load_renderer()(template) is None
            )
            raise Rejected([_report_needs_helm(values, next(failing_templates, expression.text))])
        return source.read_text(text, "text", any_shape=True).data if expression.plain else text

    def evaluate_template(expression: Expression) -> Any:
        # imported lazily, because few values contain templates
        from chartgen.schema import template_results

        text = expression.template
        context = template_results.create_install_context(
            values, release, namespace, upgrade=upgrade, chart=chart, version=version
        )
        output = template_results.try_render_template(text, context)
        if output is None:
            raise Rejected([_report_needs_helm(values, text)])
        if expression.plain:
            return templated.strip_config(output)
        try:
            return source.read_text(output, "text", any_shape=True).data
        except Rejected:
            raise Rejected([_report_needs_helm(values, text)]) from None

    return evaluate


def make_template_renderer(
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

    data = template_results.create_install_context(
        values, release, namespace, upgrade=upgrade, chart=chart, version=version
    )
    return partial(interpreter.render_chart_template, data=data, helpers=tuple(helpers))


def _evaluate_release_expressions(values: Mapping[str, Any], release: str, namespace: str) -> dict[str, str]:
    """Map each template expression about the Helm release, such as `.Release.Name`, to its result."""
    return {
        ".Release.Name": release,
        ".Release.Namespace": namespace,
        "trunc 58 .Release.Namespace": namespace[:58],
        ".Release.Service": "Helm",
        'include "consul.fullname" .': names.get_fullname(values, release),
        'include "consul.name" .': names.get_app_label(values) or names.CHART_NAME,
    }


def _report_needs_helm(values: Mapping[str, Any], text: str) -> Finding:
    """Return an error for the value that contains `text`, a template that only Helm can evaluate."""
    path = next((path for path, template_text in templated.iter_templated_strings(values) if template_text == text), ())
    return Finding(
        "needs-helm",
        f"only Helm can evaluate the template in {format_path(path) or 'the values'}",
        path=path,
        found=truncate_text(text, 80),
    )
