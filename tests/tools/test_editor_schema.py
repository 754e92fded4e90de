"""The editor schema accepts the same values as the plain schema, and adds what editors display."""

import json
from typing import Any

import jsonschema_rs
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from chartgen import schema
from chartgen.schema import bundled_paths, consul_versions, nodes
from tests.support.sampling import sample_size
from tools import schema_build

READ = schema_build.load_schema_sources(bundled_paths.SCHEMA)
WHOLE = schema_build.build_values_schema(READ, consul_versions.get_newest_version().name)
EDITORS = schema_build.build_editor_schema(WHOLE, READ["_removed"], READ["_words"]["names"])
LEAVES = {leaf.path: leaf for leaf in schema_build.iter_schema_leaves(WHOLE)}
PLAIN, BENT = jsonschema_rs.Draft7Validator(WHOLE), jsonschema_rs.Draft7Validator(EDITORS)

# valid and invalid values
VALUES = st.recursive(
    st.sampled_from(
        [None, True, False, 0, 1, -1, 3.5, 70000, "", "-", "true", "3", "info", "INFO", "10Gi", "1h", "a b", "x",
         "a: b", "{{ .Release.Name }}", "LoadBalancer", "hashicorp/consul:1", "10.0.0.0/8"]
    ),
    lambda inner: st.lists(inner, max_size=2)
    | st.dictionaries(
        st.sampled_from(["name", "key", "type", "enabled", "requests", "limits", "memory", "secretName", "nodeAffinity"]),
        inner,
        max_size=3,
    ),
    max_leaves=4,
)  # fmt: skip


def get_node(path: tuple[str, ...]) -> dict[str, Any]:
    node = EDITORS
    for key in path:
        node = node["properties"][key]
    return node


@pytest.mark.slow
@settings(max_examples=sample_size(250), deadline=None, derandomize=True)
@given(path=st.sampled_from(sorted(LEAVES)), value=VALUES)
def test_both_schemas_accept_the_same_values(path: tuple[str, ...], value: Any) -> None:
    values = value
    for key in reversed(path):
        values = {key: values}
    assert BENT.is_valid(values) == PLAIN.is_valid(values), (path, value)


@pytest.mark.slow
@settings(max_examples=sample_size(200), deadline=None, derandomize=True)
@given(
    path=st.sampled_from(sorted({leaf[:-1] for leaf in LEAVES})),
    key=st.sampled_from(
        [
            *READ["_words"]["names"],
            *(path.rpartition(".")[2] for path in READ["_removed"]),
            "x-mine",
            "enabled",
            "replicas",
        ]
    ),
    value=VALUES,
)
def test_both_schemas_accept_the_same_keys(path: tuple[str, ...], key: str, value: Any) -> None:
    """Removed keys and keys of other charts get custom messages, but remain invalid."""
    values = {key: value}
    for section in reversed(path):
        values = {section: values}
    assert BENT.is_valid(values) == PLAIN.is_valid(values), values


def test_editor_keywords_appear_only_in_the_editor_schema() -> None:
    assert schema.EDITOR_ONLY_KEYWORD in json.dumps(EDITORS)
    document = schema.load_full_schema()
    assert schema.EDITOR_ONLY_KEYWORD not in json.dumps(document)
    assert document["properties"]["server"]["additionalProperties"] is False
    assert document["$defs"]["toleration"]["properties"]["tolerationSeconds"]["type"] == "integer"
    assert document["$id"] == schema_build.SCHEMA_URL


def test_each_value_has_a_title_description_and_default() -> None:
    for path, leaf in LEAVES.items():
        node = get_node(path)
        assert node["title"] == ".".join(path)
        assert node["description"] == leaf.node["description"]
        assert node["default"] == leaf.default and type(node["default"]) is type(leaf.default)
        assert node["markdownDescription"].startswith(leaf.node["description"])
        assert "efault:" in node["markdownDescription"]


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        # completing the key inserts the default, and nothing else is offered
        ({"type": "integer", "default": 1, "examples": [3]},
         {"default": 1, "allOf": [{"examples": [3], "type": "integer"}]}),
        # text that must be quoted shows its type
        ({"enum": [True, "-"], "default": "-"},
         {"type": ["string", "boolean"], "default": "-"}),
        # null comes first if it is the default, so that completion inserts it
        ({"type": ["string", "null"], "default": None}, {"type": ["null", "string"], "default": None}),
        # lists and maps become snippets
        ({"type": "array", "items": {}, "default": ["*"]},
         {"default": ["*"], "defaultSnippets": [{"label": "default", "body": ['"*"']}]}),
        # messages are sentences
        ({"pattern": "^a$", "patternErrorMessage": "an a"}, {"patternErrorMessage": "Expected an a"}),
        ({"enum": ["info", "INFO", None]}, {"errorMessage": 'Expected one of "info"'}),
    ],
    ids=["default", "quoted", "null", "snippet", "pattern", "enum"],
)  # fmt: skip
def test_nodes_are_adapted_for_editors(given: dict[str, Any], expected: dict[str, Any]) -> None:
    whole = {"properties": {"one": given}, "$defs": {}}
    node = schema_build.build_editor_schema(whole)["properties"]["one"]
    assert {key: node.get(key) for key in expected} == expected


@pytest.mark.parametrize(
    ("text", "valid"),
    [("provider=aws", False), ("provider=", False), ("provider", True), ("", True), ("a provider=", True),
     ("prov=", True), ("x", True)],
)  # fmt: skip
def test_not_becomes_a_pattern_with_a_message(text: str, valid: bool) -> None:
    given = {"type": "string", "not": {"pattern": "^provider="}, "errorMessage": "Expected an address"}
    node = schema_build.build_editor_schema({"properties": {"one": given}, "$defs": {}})["properties"]["one"]
    assert "not" not in node and node["allOf"][-1]["patternErrorMessage"] == "Expected an address"
    assert jsonschema_rs.Draft7Validator(node).is_valid(text) is valid
    assert jsonschema_rs.Draft7Validator(given).is_valid(text) is valid


def test_snippets_reproduce_their_examples() -> None:
    for value in ([{"a": "x", "b": 3}], {"a": "*", "b": ["${HOSTNAME}", "10"]}, {"a": 'say "}"'}):
        whole = {"properties": {"one": {"items": {}, "examples": [value]}}, "$defs": {}}
        assert nodes.expand_snippets(schema_build.build_editor_schema(whole)["properties"]["one"]) == [value]
    written = {"defaultSnippets": [{"body": {"${1:key}": "${2|In,NotIn|}"}}]}
    assert nodes.expand_snippets(written) == [{"key": "In"}]
