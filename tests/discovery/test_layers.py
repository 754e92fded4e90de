"""Layers keep the locations of embedded values, and unknown text never becomes an error."""

import pytest

from chartgen.discovery import layers
from chartgen.discovery.deployment import Layer
from chartgen.discovery.documents import parse_documents
from chartgen.discovery.segments import Segment, TextFile
from chartgen.findings import KeyPath, Span
from tests.support.templates import split_template


def get_written(span: Span) -> tuple[int, str]:
    return span.line, span.text[span.column - 1 : span.end_column - 1]


def list_unknown(layer: Layer) -> list[KeyPath]:
    return [unknown.path for unknown in layer.unknown]


@pytest.mark.parametrize(
    ("text", "data", "unknown"),
    [
        ("a:\n  b: ${x}\n  c: 1\n", {"a": {"c": 1}}, [("a", "b")]),
        ('a: "v${x}"\n', {}, [("a",)]),
        ("a:\n  ${x}: 1\n  c: 1\n", {"a": {"c": 1}}, [("a",)]),
        ("a:\n  c: 1\n  ${x}\nb: 2\n", {"a": {"c": 1}, "b": 2}, [("a",)]),
        ("a:\n  ${x}\nb: 2\n", {"b": 2}, [("a",)]),
        ("a:\n${x}\nb: 2\n", {"b": 2}, [(), ("a",)]),
        ("a:\n  - 1\n  - ${x}\nb: 2\n", {"b": 2}, [("a",)]),
        ("a:\n  - 1\n  ${x}\nb: 2\n", {"b": 2}, [("a",)]),
        ("a: |\n  one\n  ${x}\nb: 2\n", {"b": 2}, [("a",)]),
        ("a: 1 # ${x}\n", {"a": 1}, []),
        ("a: ${x}\n  b: 1\n", {}, [()]),
    ],
)
def test_unknown_text_is_omitted_without_a_finding(text: str, data: object, unknown: list[KeyPath]) -> None:
    layer = layers.parse_text_layer("template", split_template(text))
    assert (layer.source.data, list_unknown(layer), layer.findings) == (data, unknown, ())


def test_invalid_yaml_without_unknown_text_is_an_error() -> None:
    layer = layers.parse_text_layer("template", split_template("a: 1\n b: [\n"))
    assert [finding.code for finding in layer.findings] == ["yaml-syntax"]


def test_interpolated_value_is_located_where_it_is_written() -> None:
    template, variables = TextFile("template", 'a: "${x}"\n'), TextFile("tfvars", '\nx = "three"\n')
    value = Segment("three", variables.make_span(5, 12))
    segments = [*template.make_segments(0, 4), value, *template.make_segments(8)]
    span = layers.parse_text_layer("template", segments).source.value_spans["a",]
    assert (span.source, *get_written(span)) == ("tfvars", 2, "three")


def test_subtree_and_block_scalar_keep_their_lines() -> None:
    text = "kind: A\n---\nspec:\n  map:\n    a: 1\n  text: |\n    b:\n\n      c: ${x}\n      d: 2\n"
    _, document = parse_documents("template", split_template(text))
    subtree = layers.extract_layer(document, ("spec", "map"))
    assert (subtree.source.data, get_written(subtree.source.spans["a",])) == ({"a": 1}, (5, "a"))
    block = layers.parse_text_layer("template", document.get_segments(("spec", "text")))
    assert (block.source.data, list_unknown(block)) == ({"b": {"d": 2}}, [("b", "c")])
    assert get_written(block.source.value_spans["b", "d"]) == (10, "2")


def test_assignment_locates_its_name_and_value_separately() -> None:
    file = TextFile("main.tf", 'name = "server.replicas"\nvalue = "3"\n')
    key, value = Segment("server.replicas", file.make_span(7, 24)), Segment("3", file.make_span(33, 36))
    source = layers.parse_assignment_layer(key, value).source
    assert source.data == {"server": {"replicas": 3}}
    assert get_written(source.spans["server", "replicas"]) == (1, "replicas")
    assert get_written(source.value_spans["server", "replicas"]) == (2, "3")
    assert layers.parse_assignment_layer(key, value, "set-string").source.data == {"server": {"replicas": "3"}}
    unknown = layers.parse_assignment_layer(key, value._replace(text=None))
    assert (unknown.source.data, list_unknown(unknown)) == ({}, [("server", "replicas")])
