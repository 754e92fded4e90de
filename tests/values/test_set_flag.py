"""Compare the parsing of `--set` and related flags with Helm's engine."""

import json
from pathlib import Path
from typing import Any

import helm_python
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from chartgen import Rejected, values
from chartgen.values import set_flag
from chartgen.values.source import Source
from tests.support.sampling import sample_size

ENGINE = {
    "set": helm_python.parse_set_string,
    "set-string": helm_python.parse_set_string_values,
    "set-json": helm_python.parse_set_json,
    "set-literal": helm_python.parse_set_literal,
}

# Text made of what means something to the parser.
_TEXT = st.lists(
    st.sampled_from(
        [
            "a",
            "b",
            "1",
            "0",
            "true",
            "null",
            "[0]",
            "[1]",
            "[",
            "]",
            ".",
            "=",
            ",",
            "{",
            "}",
            "\\",
            " ",
            "-",
            "é",
            '"',
        ]
    ),
    max_size=14,
).map("".join)
_PATH = st.lists(st.sampled_from(["a", "b", "c\\.d"]), min_size=1, max_size=3).map(".".join)
_INDEXED = st.tuples(_PATH, st.sampled_from(["", "", "[0]", "[2]", "[1].x", "[0][1]"])).map("".join)
_VALUE = st.sampled_from(
    [
        "1",
        "",
        "0",
        "-5",
        "+7",
        "007",
        "1.5",
        "TRUE",
        "nUll",
        "text",
        "{1,2}",
        "{}",
        "{a\\,b,null}",
        "x\\,y",
        "a=b",
        "9223372036854775808",
    ]
)
_SETTINGS = st.lists(st.tuples(_INDEXED, _VALUE).map("=".join), min_size=1, max_size=4).map(",".join)
_JSON = st.recursive(
    st.none() | st.booleans() | st.integers(-1000, 1000) | st.text("ab,é{}= ", max_size=4),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from("abc"), inner, max_size=2),
    max_leaves=4,
).map(lambda one: json.dumps(one))
_JSON_SETTINGS = st.lists(st.tuples(_INDEXED, _JSON).map("=".join), min_size=1, max_size=3).map(",".join)


def _parse_with_helm(kind: str, text: str) -> Any:
    try:
        return ENGINE[kind](text)
    except helm_python.HelmError:
        return "refused"


def _parse_with_chartgen(kind: Any, text: str) -> Any:
    try:
        return values.merge_sources([set_flag.parse_set_flag(kind, text, {})])
    except Rejected as rejected:
        assert all(one.spans and one.message for one in rejected.diagnostics)
        return "refused"


@pytest.mark.slow
@settings(max_examples=sample_size(400), deadline=None, derandomize=True)
@given(st.sampled_from(["set", "set-string", "set-literal", "set-json"]), _TEXT)
def test_random_text_parses_as_in_helm_or_is_rejected(kind: str, text: str) -> None:
    ours = _parse_with_chartgen(kind, text)
    if ours != "refused" and not (kind == "set-json" and text.lstrip().startswith("{")):
        engine = _parse_with_helm(kind, text)
        warnings = [one.code for one in set_flag.parse_set_flag(kind, text, {}).warnings]
        assert ("lost-by-helm" in warnings) == (engine != ours), (ours, engine)


@pytest.mark.slow
@settings(max_examples=sample_size(400), deadline=None, derandomize=True)
@given(st.sampled_from(["set", "set-string"]), _SETTINGS)
def test_assignments_parse_as_in_helm(kind: str, text: str) -> None:
    # Helm loses an empty value of a map in a list when nothing follows it: a[0].b=
    text += ",end=1"
    assert _parse_with_chartgen(kind, text) == _parse_with_helm(kind, text)


@pytest.mark.slow
@settings(max_examples=sample_size(250), deadline=None, derandomize=True)
@given(_JSON_SETTINGS)
def test_json_assignments_parse_as_in_helm(text: str) -> None:
    assert _parse_with_chartgen("set-json", text) == _parse_with_helm("set-json", text)


@pytest.mark.parametrize("text", ["=1", ".a=1", "[0]=1", "a[0", "a[0]", "a[0].=1", "a={1}.b=2", "a={1,2}b=3"])
def test_input_that_helm_silently_drops_is_rejected(text: str) -> None:
    assert _parse_with_helm("set", text) != "refused"
    assert _parse_with_chartgen("set", text) == "refused"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_byte_order_mark_is_stripped(encoding: str, tmp_path: Path) -> None:
    file = tmp_path / "ca.pem"
    file.write_bytes("-----BEGIN CERTIFICATE-----\n".encode(encoding))
    read = set_flag.parse_set_flag("set-file", f"a[0]={file}", {})
    assert read.data == {"a": ["-----BEGIN CERTIFICATE-----\n"]}
    read = set_flag.parse_set_flag("set-json", 'a=\ufeff{"b": 1}', {})
    assert read.data == {"a": {"b": 1}}


def test_flags_override_files() -> None:
    file = Source("values.yaml", {"a": {"list": [1, 2]}, "b": {"x": 1}})
    sources = [file]
    sources.append(set_flag.parse_set_flag("set-json", 'a.list[3]=4,b={"y":2}', values.merge_sources(sources)))
    sources.append(set_flag.parse_set_flag("set-json", '{"b": {"z": 3}}', values.merge_sources(sources)))
    assert values.merge_sources(sources) == {"a": {"list": [1, 2, None, 4]}, "b": {"y": 2, "z": 3}}
    assert file.data == {"a": {"list": [1, 2]}, "b": {"x": 1}}


def test_error_points_into_the_flag() -> None:
    with pytest.raises(Rejected) as caught:
        set_flag.parse_set_flag("set", "a=1,b.c[x]=2", {})
    (span,) = caught.value.diagnostics[0].spans
    assert (span.source, span.text[span.column - 1 : span.end_column - 1]) == ("--set a=1,b.c[x]=2", "x")


def test_flag_cannot_descend_into_a_scalar() -> None:
    with pytest.raises(Rejected, match=r"server is not a map"):
        set_flag.parse_set_flag("set", "server.replicas=3", {"server": 1})


def test_set_file_keeps_the_content_verbatim(tmp_path: Any) -> None:
    file = tmp_path / "ca.pem"
    file.write_bytes(b"one, {two}\r\n")
    assert set_flag.parse_set_flag("set-file", f"a.b={file}", {}).data == {"a": {"b": "one, {two}\r\n"}}
    for bad in (tmp_path, tmp_path / "none"):
        with pytest.raises(Rejected) as caught:
            set_flag.parse_set_flag("set-file", f"a={bad}", {})
        assert caught.value.diagnostics[0].spans[0].column == 3


@pytest.mark.parametrize("text", ["a=9007199254740993", '{"a": 9007199254740993}'])
def test_json_number_that_loses_precision_is_reported(text: str) -> None:
    read = set_flag.parse_set_flag("set-json", text, {})
    assert values.merge_sources([read]) == {"a": 9007199254740992} == helm_python.parse_set_json("a=9007199254740993")
    ((warning,), (span,)) = read.warnings, read.warnings[0].spans
    assert (warning.code, span.text[span.column - 1 : span.end_column - 1]) == (
        "digits-lost",
        "9007199254740993",
    )
