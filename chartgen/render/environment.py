"""The Jinja environments. Expressions are output as safe YAML scalars, and `a.b` reads the key `b`."""

import operator
from collections.abc import Iterator, Mapping
from functools import cache
from typing import TYPE_CHECKING, Any

import jinja2
from jinja2.compiler import CodeGenerator, Frame

from chartgen.render import compiled_templates, components, scalar
from chartgen.render.filters import FILTERS, concatenate_strings
from chartgen.render.scalar import Markup
from chartgen.schema import bundled_paths
from chartgen.values import helm_scalar, placeholders
from chartgen.values.access_tracking import Section

if TYPE_CHECKING:
    from jinja2.ext import Extension

# the dict methods that templates use
_METHODS = frozenset(("get", "items", "keys", "values", "update", "pop"))


class _JinjaOperatorCodeGenerator(CodeGenerator):
    """A code generator that compiles `or`, inline `if` and `~` to calls of environment functions.

    Those functions can also accept install-time values. `~` concatenates as Helm does: `true` instead of "True", and ""
    for null. The code omits two features of Jinja that no template uses: HTML escaping, and passing the context to
    functions.
    """

    def _output_child_to_const(self, node: jinja2.nodes.Expr, frame: Frame, finalize: Any) -> str:
        if isinstance(node, jinja2.nodes.TemplateData):
            return super()._output_child_to_const(node, frame, finalize)
        # Jinja would write a constant such as `none` as Python's None
        raise jinja2.nodes.Impossible

    def _output_child_pre(self, node: jinja2.nodes.Expr, frame: Frame, finalize: Any) -> None:
        self.write("environment.finalize(")

    def _output_child_post(self, node: jinja2.nodes.Expr, frame: Frame, finalize: Any) -> None:
        self.write(")")

    def _import_common(self, node: jinja2.nodes.Import | jinja2.nodes.FromImport, frame: Frame) -> None:
        source = node.template.as_const()
        if source.startswith("_macros/"):
            # shared macros do not see the variables of their importer, so a chart imports each file only once
            self.write(f"context['import_macros']({source!r})")
        else:
            super()._import_common(node, frame)

    def visit_Call(self, node: jinja2.nodes.Call, frame: Frame, forward_caller: bool = False) -> None:
        self.write("environment.call_function(")
        self.visit(node.node, frame)
        self.signature(node, frame, {"caller": "caller"} if forward_caller else None)
        self.write(")")

    def visit_Or(self, node: jinja2.nodes.BinExpr, frame: Frame) -> None:
        self.write("environment.evaluate_or(")
        self.visit(node.left, frame)
        self.write(", lambda: ")
        self.visit(node.right, frame)
        self.write(")")

    def visit_CondExpr(self, node: jinja2.nodes.CondExpr, frame: Frame) -> None:
        if node.expr2 is None:
            super().visit_CondExpr(node, frame)
            return
        self.write("environment.evaluate_conditional(")
        self.visit(node.test, frame)
        for option in (node.expr1, node.expr2):
            self.write(", lambda: ")
            self.visit(option, frame)
        self.write(")")

    def visit_Concat(self, node: jinja2.nodes.Concat, frame: Frame) -> None:
        self.write("environment.concatenate((")
        for part in node.nodes:
            self.visit(part, frame)
            self.write(", ")
        self.write("))")


class ValuesEnvironment(jinja2.Environment):
    """A Jinja environment in which `a.b` reads the key `b` of a map, even if `b` is also a method name."""

    code_generator_class = _JinjaOperatorCodeGenerator
    # a built-in function, so it does not become a method
    call_function: Any = operator.call
    concatenate = staticmethod(concatenate_strings)
    evaluate_or = staticmethod(lambda left, right: left or right())
    evaluate_conditional = staticmethod(lambda test, yes, no: yes() if test else no())
    format_output = staticmethod(scalar.format_expression_result)

    def extend_context(self, defaults: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the template variables and functions. Subclasses override this to replace some of `defaults`."""
        return defaults

    def iter_extensions(self) -> "Iterator[Extension]":
        # imported lazily: precompiled templates need no extensions
        from chartgen.render.extensions import EXTENSIONS

        return (extension(self) for extension in EXTENSIONS)

    def getattr(self, obj: Any, attribute: str) -> Any:
        # isinstance(obj, Section) would run Mapping's slow ABC check
        if type(obj) is not Section and not isinstance(obj, dict):
            return super().getattr(obj, attribute)
        try:
            return obj[attribute]
        except KeyError:
            if attribute in _METHODS:
                return getattr(obj, attribute)
            return self.undefined(obj=obj, name=attribute)


def compile_templates() -> str:
    """Compile all templates into the source of one Python module."""
    code = {
        components.EXPRESSIONS_TEMPLATE: get_shared_environment().compile(
            components.build_expressions_template(), components.EXPRESSIONS_TEMPLATE, raw=True
        )
    }
    for file in sorted(bundled_paths.TEMPLATES.rglob("*.j2")):
        name = file.relative_to(bundled_paths.TEMPLATES).as_posix()
        # the HTML report has its own environment and filters
        if name.startswith("_page/"):
            continue
        env = get_shared_environment() if "/" in name else get_helm_file_environment()
        code[name] = env.compile(file.read_text(encoding="utf-8"), name, raw=True)
    return compiled_templates.generate_module(code)


@cache
def get_shared_environment() -> ValuesEnvironment:
    """Return the default Jinja environment, created once per process."""
    return create_environment(ValuesEnvironment)


def create_environment(environment_class: type[ValuesEnvironment]) -> ValuesEnvironment:
    """Create an environment of the given class, with all templates and filters."""
    env = environment_class(
        loader=compiled_templates.PrecompiledLoader(compile_templates),
        undefined=jinja2.StrictUndefined,
        finalize=environment_class.format_output,
        # finalize and macros return Markup, so nothing is escaped for HTML
        autoescape=True,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
        auto_reload=False,
        cache_size=-1,
    )
    env.filters.update(FILTERS)
    return env


@cache
def get_helm_file_environment(templates: ValuesEnvironment | None = None) -> ValuesEnvironment:
    """Return the environment for Helm template files: `{{ action }}` is for Helm, and `[[ expression ]]` for Jinja."""
    env: ValuesEnvironment = (templates or get_shared_environment()).overlay(
        variable_start_string="[[",
        variable_end_string="]]",
        finalize=lambda value: Markup(placeholders.convert_to_template(helm_scalar.format_go_value(value))),
    )
    return env
