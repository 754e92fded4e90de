"""Compare the Go template parser and evaluator with Helm's engine on random templates."""

import json
import re
from functools import cache
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

import helm_python
import pytest
from helm_python import _native
from helm_python.chart import Chart
from hypothesis import example, given, settings
from hypothesis import strategies as st

from chartgen.gotemplate.errors import GoTemplateSyntaxError, HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.evaluate import HelmContext, expand_template
from chartgen.gotemplate.functions import FUNCTION_NAMES
from chartgen.gotemplate.parser import parse_template
from tests.support.sampling import sample_size

VALUES: dict[str, Any] = {
    "num": 3, "big": 10000000, "fraction": 1.5, "text": "abc", "yes": True, "items": [1, "a", {"x": "q"}],
    "map": {"z": 1, "a": "x: y", "deep": {"e": "f"}}, "global": {"datacenter": "dc1"},
}  # fmt: skip
RELEASE = {
    "Name": "mesh",
    "Namespace": "net",
    "Service": "Helm",
    "IsInstall": True,
    "IsUpgrade": False,
    "Revision": 1,
}
DATA = HelmContext(VALUES, RELEASE, {"Name": "consul", "Version": "0.1.0"}, {"consul.name": "consul"})


@cache
def chart() -> Any:
    folder = Path(mkdtemp()) / "consul"
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text("apiVersion: v2\nname: consul\nversion: 0.1.0\n")
    (folder / "values.yaml").write_text(json.dumps(VALUES))
    (folder / "templates" / "_named.tpl").write_text('{{- define "consul.name" -}}\nconsul\n{{- end }}\n')
    (folder / "templates" / "out.txt").write_text("{{ tpl .Values.given . }}")
    return Chart.load(str(folder))


def helm(text: str) -> tuple[str, str]:
    """Return a function that renders a text with Helm, returning the output and the error."""
    options = {"name": "mesh", "namespace": "net", "is_install": True, "is_upgrade": False}
    try:
        out = _native.call_string("helm_render", chart()._raw(), json.dumps({"given": text}), json.dumps(options))
    except helm_python.HelmError as error:
        return "", str(error)
    return json.loads(out)["consul/templates/out.txt"], ""


PIECES = st.sampled_from(
    [
        "{{",
        "}}",
        "{{-",
        "-}}",
        "if",
        "else",
        "end",
        "range",
        "with",
        "define",
        "template",
        "break",
        "continue",
        ".",
        ".a",
        ".Values",
        ".Values.text",
        "$",
        "$x",
        ":=",
        "=",
        ",",
        "|",
        '"a"',
        '"a\\n"',
        '"\\q"',
        "`r`",
        "'c'",
        "'",
        '"',
        "`",
        "(",
        ")",
        "1",
        "-1",
        "0x1f",
        "09",
        "0_1",
        "1.5",
        "1e3",
        "1e309",
        "+",
        "-",
        "quote",
        "nofunc",
        "true",
        "nil",
        "printf",
        "/*",
        "*/",
        "x",
        ":",
        "text",
        "{",
        "}",
        "\\",
        "é",
        "$i",
        "..",
        "#",
        ";",
        "else_if",
        "else_with",
        "{{_end_}}",
        "{{_.Values.text_}}",
        "{{_if_.Values.yes_}}",
        "{{_range_.Values.items_}}",
        "{{/*_c_*/}}",
        'define_"a"',
        'template_"consul.name"_.',
        'block_"b"_.',
        "$i,_$v_:=",
    ]
).map(lambda piece: piece.replace("_", " ") if len(piece) > 3 else piece)
JOINED = st.lists(PIECES | st.sampled_from([" ", "\n", " -", "- ", "\t", "\r\n"]), max_size=9).map("".join)


@pytest.mark.slow
@settings(max_examples=sample_size(400), deadline=None)
@given(st.one_of(JOINED, JOINED.map("{{{{ {} }}}}".format), JOINED.map("{{{{ {} }}}}{{{{ end }}}}".format)))
@example("{{ if .Values.yes }}a{{ else with 1 }}b{{ end }}")
@example("{{ (1 | print).x }}")
@example("{{/* a */ -}} b")
@example("{{ `}}` }}")
@example("{{ -1e309 }}")
@example('{{define "a"}}{{define "b"}}{{end}}{{end}}')
def test_parser_accepts_the_same_templates_as_go(text: str) -> None:
    try:
        parse_template(text)
        malformed = ""
    except GoTemplateSyntaxError as error:
        malformed = str(error)
        assert 0 <= error.at <= len(text)
    refused = "cannot parse template" in helm(text)[1]
    # no template needs complex numbers
    assert bool(malformed) == refused or re.search(r"\di\b|\d[+-]\d", text), malformed


@pytest.mark.parametrize("name", sorted(FUNCTION_NAMES))
def test_known_functions_exist_in_helm(name: str) -> None:
    assert "cannot parse" not in helm(f"{{{{ if false }}}}{{{{ {name} }}}}{{{{ end }}}}")[1]


@pytest.mark.parametrize("name", ["env", "expandenv", "mustFromYaml", "secret", "key", "nosuch"])
def test_unknown_function_is_rejected(name: str) -> None:
    assert "not defined" in helm(f"{{{{ {name} }}}}")[1]
    with pytest.raises(GoTemplateSyntaxError):
        parse_template(f"{{{{ {name} }}}}")


ATOMS = st.sampled_from(
    [
        ".Values.text",
        ".Values.num",
        ".Values.big",
        ".Values.fraction",
        ".Values.yes",
        ".Values.items",
        ".Values.map",
        ".Values.map.deep",
        ".Values.nope",
        ".Values.map.deep.e",
        ".Values.text.x",
        ".Release.Name",
        ".Release.IsUpgrade",
        ".Chart.Name",
        '"a_b"',
        '"x:_\\"y\\""',
        "`r<w>&`",
        '"-"',
        '""',
        '","',
        '"1"',
        "3",
        "0",
        "-2",
        "2.5",
        "true",
        "false",
        '"é\\n"',
        '"map"',
        "1e6",
        "0.25",
        "123456789.0",
        "nil",
        '(list_1_"a"_.Values.text)',
        "(list)",
        '(dict_"k"_.Values.items)',
        '(list_"b"_"a"_"b")',
        '"%s"',
        '"%d"',
        '"%v"',
        '"%q"',
        '"%s-%s"',
        '"consul.name"',
        ".",
    ]
).map(lambda atom: atom.replace("_", " "))
FUNCTIONS = st.sampled_from(
    ["quote", "print", "printf", "upper", "lower", "trim", "trimPrefix", "trimSuffix", "replace", "contains", "hasPrefix",
     "hasSuffix", "indent", "nindent", "toJson", "default", "ternary", "required", "empty", "not", "eq", "ne", "list",
     "dict", "get", "index", "and", "or", "include", "fail", "tpl", "toYaml"]
)  # fmt: skip
CALLS = st.recursive(
    ATOMS,
    lambda inner: st.tuples(FUNCTIONS, st.lists(inner | inner.map("({})".format), max_size=3)).map(
        lambda call: " ".join([call[0], *(one if " " not in one or one[0] in '("`' else f"({one})" for one in call[1])])
    ),
    max_leaves=5,
)
PIPELINES = st.lists(CALLS, min_size=1, max_size=3).map(" | ".join)
TEMPLATES = st.one_of(
    PIPELINES.map("a {{{{- {} -}}}} b".format),
    PIPELINES.map("{{{{ if {} }}}}yes{{{{ else }}}}no{{{{ end }}}}".format),
    PIPELINES.map("{{{{ range $at, $one := {} }}}}{{{{ $at }}}}={{{{ $one }}}},{{{{ else }}}}none{{{{ end }}}}".format),
    PIPELINES.map("{{{{ with {} }}}}{{{{ . }}}}{{{{ else }}}}none{{{{ end }}}}".format),
    PIPELINES.map("{{{{ $x := {} }}}}{{{{ $x }}}}{{{{ $x = 1 }}}}{{{{ $x }}}}".format),
)


@pytest.mark.slow
@settings(max_examples=sample_size(500), deadline=None)
@given(TEMPLATES)
def test_evaluation_matches_helm(text: str) -> None:
    """A template may be deferred to Helm, but never evaluates to a different result."""
    made, error = helm(text)
    try:
        expansion = expand_template(parse_template(text), DATA)
    except GoTemplateSyntaxError:
        assert "cannot parse" in error
    except HelmExecutionError:
        assert error
    except NotEvaluableError:
        pass
    else:
        assert (expansion.text, "") == (made, error)


@pytest.mark.parametrize(
    "text",
    [
        "{{ . }}", "{{ .Release }}", '{{ get .Release "Revision" }}', "{{ with .Release }}{{ .IsUpgrade }}{{ end }}",
        "{{ list .Chart }}", "{{ .Values.map }}", "{{ range .Values.items }}x{{ end }}", "{{ $x := 1 }}{{ $x }}",
        '{{ define "a" }}b{{ end }}{{ template "a" . }}', "{{ tpl `{{ .Values.text }}` . }}", "{{ toYaml .Values.map }}",
    ],
)  # fmt: skip
def test_unsupported_template_is_deferred_to_helm(text: str) -> None:
    with pytest.raises(NotEvaluableError):
        expand_template(parse_template(text), DATA)


@pytest.mark.parametrize(
    "text",
    [
        "{{ if .Values.nope }}a{{ else if .Values.yes }}b{{ else }}c{{ end }}",
        "{{ with .Values.map }}{{ .a }}{{ .deep.e }}{{ $.Release.Name }}{{ else }}no{{ end }}",
        "x  {{- /* gone */ -}}  y\n{{ `{{ .Data.token }}` }} {{ \"{{ .Data }}\" }}",
        '{{ template "consul.name" . }}-{{ include "consul.name" . | quote }}',
        '{{ (index .Values.items 2).x }}{{ (dict "a" (dict "b" 1)).a.b }}{{ get .Values.map "a" }}',
        '{{ printf "%s-%d %q %v" .Values.text 3 "a" .Values.yes }}{{ .Values.map | toJson | indent 2 }}',
        "{{ .Values.big }} {{ .Values.fraction }} {{ .Values.num | default 1 }}",
        "{{ .Values.nope.x }}", "{{ .Data.token }}", "{{ .Values.text.x }}", "{{ nil }}", "{{ 1 2 }}", "{{ .Values.text 1 }}",
        '{{ required "set it" .Values.nope }}', "{{ fail `no` }}", "{{ include . .Values.text }}",
    ],
)  # fmt: skip
def test_statements_evaluate_as_in_helm(text: str) -> None:
    made, error = helm(text)
    try:
        assert expand_template(parse_template(text), DATA).text == made
    except HelmExecutionError:
        assert error


def test_output_is_mapped_to_source_offsets() -> None:
    text = "a{{/* x */}}b\n{{ .Values.text }}\n  {{- `c` }}d"
    expansion = expand_template(parse_template(text), DATA)
    assert expansion.text == "ab\nabccd"
    assert [text[expansion.find_source_offset(place)] for place in range(len(expansion.text))] == list("ab\n{{{{d")
    assert expansion.find_source_offset(len(expansion.text)) == len(text)


def test_missing_values_are_listed() -> None:
    text = "{{ .Values.nope }}{{ .Env }}{{ .Values.zone | default `x` }}{{ if .Values.other }}{{ end }}"
    assert [names for names, _ in expand_template(parse_template(text), DATA).missing] == [("Values", "nope"), ("Env",)]


def test_referenced_values_are_listed() -> None:
    text = (
        '{{ if .Values.a.b }}{{ else }}{{ $.Values.c }}{{ end }}{{ index .Values "d-e" "f" }}'
        '{{ define "x" }}{{ (get .Values.g "h") | quote }}{{ end }}{{ .Release.Name }}'
    )
    assert {("a", "b"), ("c",), ("d-e", "f"), ("g", "h")} <= set(parse_template(text).iter_value_paths())


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        "{{" * 100_000,
        "{{ (" * 50_000,
        "{{ if 1 }}" * 50_000,
        "{{ " + "(" * 50_000,
        "{{/*" * 50_000,
        "`" * 99_999,
    ],
)
def test_large_template_parses_quickly_without_recursion_error(text: str) -> None:
    if text[0] == "{":
        with pytest.raises(GoTemplateSyntaxError):
            parse_template(text)
    else:
        assert parse_template(text).nodes
