"""The Jinja environments: indentation of standalone expressions, and Helm templates as text."""

import yaml12
from jinja2 import meta, nodes

from chartgen import schema
from chartgen.render import context, environment
from chartgen.schema import bundled_paths
from chartgen.schema.facts import Facts

PORTS = """\
{% macro ports(names) %}
{% for name in names %}
- name: {{ name }}
  protocol: TCP
{% endfor %}
{% endmacro %}
"""


def test_standalone_expression_is_indented_like_its_line() -> None:
    template = environment.get_shared_environment().from_string(
        PORTS + "containers:\n- ports:\n  {{ ports([\n    'http', 'grpc',\n  ]) }}\n  args: {{ [1, 2] }}\n"
    )
    assert yaml12.parse_yaml(template.render()) == {
        "containers": [
            {
                "ports": [{"name": name, "protocol": "TCP"} for name in ("http", "grpc")],
                "args": [1, 2],
            }
        ]
    }


def test_empty_expression_leaves_a_blank_line() -> None:
    assert (
        environment.get_shared_environment().from_string(PORTS + "a:\n  {{ ports([]) }}\nb: 1\n").render()
        == "a:\n  \nb: 1\n"
    )


def test_standalone_conditional_is_indented() -> None:
    template = environment.get_shared_environment().from_string("a:\n  {{ 'one' if on else 'other' }}\n")
    assert template.render(on=False) == "a:\n  other\n"


def test_helm_syntax_is_kept_in_text_and_escaped_in_values() -> None:
    template = environment.get_helm_file_environment().from_string(
        "  {{ .Release.Name }}\n[[ value ]], [[ nothing ]]\n"
    )
    assert template.render(value="a {{ b }}\nc", nothing=None) == '  {{ .Release.Name }}\na {{ "{{" }} b }}\nc, \n'


def test_shared_macros_use_no_variables_of_their_importers() -> None:
    """A chart imports each file in `_macros/` once, with only the variables that all templates have."""
    view = schema.create_values_view(schema.load_defaults())
    available = context.build_template_context(view, Facts(view)).keys()
    files = [*(bundled_paths.TEMPLATES / "_macros").glob("*.j2")]
    assert files
    for file in files:
        template = environment.get_shared_environment().parse(file.read_text(encoding="utf-8"))
        assigned = {name.name for name in template.find_all(nodes.Name) if name.ctx == "store"}
        assert meta.find_undeclared_variables(template) - assigned - available == set(), file.name
