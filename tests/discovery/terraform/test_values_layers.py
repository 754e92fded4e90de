"""Keys and values point to where they are written, and unknown parts of a template stay unknown."""

import json
from typing import Any

import pytest

from chartgen.findings import Span
from tests.support.commands import run_chartgen
from tests.support.repository import write_files
from tests.support.terraform import list_unknown_paths, make_release, merge_values, read_deployment

TEMPLATE_RELEASE = make_release('values = [templatefile("values.tftpl", { unknown = var.unknown })]')


def describe(span: Span) -> tuple[str, int, str]:
    return span.source, span.line, span.text[span.column - 1 : span.end_column - 1]


@pytest.mark.parametrize(
    ("expression", "file", "key_location"),
    [
        ("<<-E\n  # é\n  server:\n    replicas: ${var.n}\n  E\n", "", ("main.tf", 5, "replicas")),
        ('"server:\\n  replicas: ${var.n}"', "", ("main.tf", 2, "replicas")),
        ("yamlencode({\nserver = { replicas = var.n } })", "", ("main.tf", 3, "replicas")),
        ("jsonencode({\nserver = { replicas = var.n } })", "", ("main.tf", 3, "replicas")),
        ('"server:\\n  ${indent(2, yamlencode({\nreplicas = var.n }))}"', "", ("main.tf", 3, "replicas")),
        (
            'templatefile("f", { n = var.n })',
            "%{ if true ~}\nserver:\n%{ endif ~}\n replicas: ${n}",
            ("f", 4, "replicas"),
        ),
        ('replace(file("f"), "N", var.n)', "server:\r\n  replicas: N\r\n", ("f", 2, "replicas")),
        ('yamlencode(yamldecode(templatefile("f", { n = var.n })))', "server:\n replicas: ${n}", ("f", 2, "replicas")),
    ],
)
def test_key_and_value_are_located_where_they_are_written(
    expression: str, file: str, key_location: tuple[str, int, str]
) -> None:
    main = make_release(f"values = [{expression}]") + 'variable "n" {}\n'
    (layer,) = read_deployment({"main.tf": main, "f": file, "terraform.tfvars": "\nn = 42\n"}).layers
    assert layer.source.data == {"server": {"replicas": 42}}
    assert describe(layer.source.spans["server", "replicas"]) == key_location
    assert describe(layer.source.value_spans["server", "replicas"]) == ("terraform.tfvars", 2, "42")


@pytest.mark.parametrize(
    ("template", "known", "unknown"),
    [
        ('a: ${unknown}\nb: "x-${unknown}"\nc: 1 # ${unknown}\n', {"c": 1}, ["a", "b"]),
        ("a: |\n  ${unknown}\nb: [1, ${unknown}]\nc: 1\n", {"c": 1}, ["a", "b"]),
        ("a:\n  b: 1\n  ${unknown}: 2\n", {"a": {"b": 1}}, ["a"]),
        ("a: 1\n${unknown}\n", {"a": 1}, ["*"]),
        ("a: %{ if unknown }true%{ else }false%{ endif }\nb: 1\n", {"b": 1}, ["a"]),
        ("a:\n%{ if unknown ~}\n  b: 1\n%{ else ~}\n  c: 1\n%{ endif ~}\nd: 1\n", {"d": 1}, ["a.b", "a.c"]),
        ("%{ if unknown }\na:\n%{ if unknown }\n  b: 1\n%{ endif }\n%{ endif }\nc: 1\n", {"c": 1}, ["a", "a.b"]),
        ("a:\n  b: 1\n%{ if unknown }\n  c: ${unknown}\n%{ endif }\n", {"a": {"b": 1}}, ["a.c"]),
        ("%{ if unknown }\na: 1\n%{ endif }\n%{ if !unknown }\na: 2\n%{ endif }\n", {}, ["a"]),
        ("a:\n- 1\n%{ for item in unknown ~}\n- ${item}\n%{ endfor ~}\nb: 1\n", {"b": 1}, ["a"]),
        ("a:\n%{ for key, item in unknown ~}\n  ${key}: ${item}\n%{ endfor ~}\nb: 1\n", {"b": 1}, ["a"]),
        ('a: 1\n${unknown ? "b: 1" : ""}\n', {"a": 1}, ["b"]),
        # the parent of `c` depends on the condition
        ("a:\n  x: 1\n%{ if unknown }\nb:\n%{ endif }\n  c: 1\n", {}, ["*"]),
        ("a:\n  x: 1\n%{ if unknown }\nb:\n%{ endif }\n%{ if unknown }\n  c: 1\n%{ endif }\n", {}, ["*"]),
        # valid only with what is unknown
        ("a: ${unknown}\n  b: 1\n", {}, ["*"]),
        ("%{ if unknown }", {}, ["*"]),
    ],
)
def test_unknown_part_of_a_template_is_no_error(template: str, known: dict[str, Any], unknown: list[str]) -> None:
    deployment = read_deployment({"main.tf": TEMPLATE_RELEASE, "values.tftpl": template})
    assert (merge_values(deployment), list_unknown_paths(deployment)) == (known, unknown)
    assert not deployment.layers[0].findings


def test_only_the_typo_in_an_unknown_branch_is_an_error() -> None:
    template = (
        "server:\n%{ if unknown ~}\n  replica: 1\n  storage: ${unknown}\n%{ else ~}\n  enabled: no\n%{ endif ~}\n"
    )
    write_files({"main.tf": TEMPLATE_RELEASE, "values.tftpl": template})
    findings = json.loads(run_chartgen("check", ".", "--format", "json").stdout)["diagnostics"]
    errors = [(finding["code"], finding["spans"][0]) for finding in findings if finding["severity"] == "error"]
    assert [(code, span["source"], span["line"]) for code, span in errors] == [("unknown-key", "values.tftpl", 3)]


def test_invalid_yaml_in_a_heredoc_is_reported_there() -> None:
    (layer,) = read_deployment({"main.tf": make_release("values = [<<E\na: 1\nb: c: d\nE\n]")}).layers
    assert [(finding.code, finding.spans[0][:2]) for finding in layer.findings] == [("yaml-syntax", ("main.tf", 4))]


def test_known_items_of_a_partly_known_list_are_read() -> None:
    deployment = read_deployment({"main.tf": make_release('values = compact(concat(["a: 1", ""], var.extra))')})
    assert (merge_values(deployment), list_unknown_paths(deployment)) == ({"a": 1}, ["*"])
