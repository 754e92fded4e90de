"""Compare YAML parsing with Helm's parser, and test source locations and rejected input."""

import json
from random import Random

import helm_python
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from chartgen.findings import Rejected
from chartgen.values import source
from tests.support import yaml_texts
from tests.support.sampling import sample_size

SCALARS = [
    "yes", "no", "on", "off", "y", "n", "True", "FALSE", "null", "~", "", "0755", "0o755", "0b101", "0x1F", "1_000",
    "12:30:45", "1e3", "1.5", "-3", "+4", "2024-01-02", ".5", "1.", "abc", "'yes'", '"012"', "1.2.3", "0", "-0", "08",
    "0x", "1e", "e3", "10Gi", "100m", "+", ".", "|\n  a\n  b", ">\n  a\n  b", "{a: 1}", "[1, x]",
]  # fmt: skip


@pytest.mark.parametrize("text", SCALARS)
def test_scalar_parses_as_in_helm(text: str) -> None:
    document = f"k: {text}\n"
    assert source.read_text(document, "v").data == helm_python.values_from_yaml(document)


# docs/reference/deviations.md says why
OURS_ALONE = {"duplicate-key", "bad-tag", "bad-key", "several-documents", "byte-order-mark"}
PLAIN = st.text("abcxyz0123456789_.:+-eExXoO~", min_size=1, max_size=8)


@pytest.mark.slow
@settings(max_examples=sample_size(400), deadline=None, derandomize=True)
@given(PLAIN, st.sampled_from(["", "!!int ", "!!float ", "!!bool ", "!!str ", "!!null ", "!!binary "]))
def test_random_plain_scalar_parses_as_in_helm(text: str, tag: str) -> None:
    assert_same_as_helm(f"k: {tag}{text}\n", OURS_ALONE)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_random_document_parses_as_in_helm(seed: int) -> None:
    random = Random(seed)
    for _ in range(sample_size(400)):
        assert_same_as_helm(yaml_texts.draw_document(random), OURS_ALONE)
    for _ in range(sample_size(100)):
        # almost YAML; libyaml rejects slightly more than its Go port
        assert_same_as_helm(
            yaml_texts.corrupt(yaml_texts.draw_document(random), random),
            {*OURS_ALONE, "yaml-syntax", "first-key-indented"},
        )


# what stands where, in blocks and between brackets
ON_ONE_LINE = [
    "a", "x y", "-", "- x", "-5", "--f", "# c", "x # c", "x# c", '"q"', "'s'", '"q" # c', '"q"# c', "a: b", "a:", "a:b",
    "[]", "{}", "[ ]", "[a, b]", '[a, "b c", \'d\']', "[a,]", "[ a , b ] # c", "[a b]", "{a: b, c: {d: []}}", "{a:b}", "{a}",
    "[[a]]", "[a]]", '{"a":1}', "|", "|-", "|+", ">", "| # c", "|2", "*a", "&a x", "!t x", "'it''s'", '"a\\"b"',
    "%x", "@x", "http://x:80/p", "a?b", "? x", ":x", "(x)", "$(A)", "/p", "x #", "[", "}", "x\ty", "<x", "=", '"', '""',
    '"a" b', "[-a]", "...", "---", "{{ .x }}", '"\\n"', "b\n  c",
]  # fmt: skip
KEYS = ["a.b/c", "x-y", "-z", "1", ".5", '"q"', "'s'", '"k: k"', "k k", "a:b", "<<", "yes", "é", "?", '"a\\n"', "a" * 2000]  # fmt: skip
DOCUMENTS = [
    "a: |\n- b\n", "a: |\nb: c\n", "a: |\n  b\n c: d\n", "a: |\n    b\n  # c\nd: 1\n", "a: |\n  b\n   \nc: 1\n", "a: |\n\n  b\n",
    "a:\n- |\n  b\n- c\n", "- |\nb\n", "- a: |\n  b\n", "a:\n  b: |-\n    c\n\n\nd: 1\n", "a: |\n  b\n c\n", "a: |", "a: |\n# b\n",
    "a: |\n  b", "a: b\r\n", "a:\tb", "---\n", "a:\n- b\nc: d\n", "a:\n - b\n- c\n", "a:\n- b\n  c\n", "a: b\n c: d\n",
    "a:\n  b: 1\n c: 2\n", "- a: 1\n  b: 2\n- c\n", "- - a\n  - b\n- c\n", "-\n- a\n", "-\n  a: b\n", "a: - b",
    "# a\n---\n# b\na: 1\n", "---\n# a\n", "  a: 1\n b: 2\n", "{a: 1} b", "{a: {b: 1}}}", "[]\n[]\n", '{\n "a": [1,\n 2], "b" :\n 3\n}\n',
]  # fmt: skip


@pytest.mark.parametrize(
    "text",
    [*(f"k: {value}\n" for value in ON_ONE_LINE), *(f"{key}: x\n" for key in KEYS), *DOCUMENTS],
    ids=repr,
)
def test_layout_parses_as_in_helm(text: str) -> None:
    assert_same_as_helm(text, {*OURS_ALONE, "first-key-indented"})


def test_placeholders_are_read_by_the_given_function() -> None:
    text = 'a: \ufdd00\ufdd1\nb: ["x \ufdd012\ufdd1", 1]\n\ufdd00\ufdd1: c\n'
    read = source.read_text(text, "v", read_placeholder=lambda word, style: f"{style}{word}")
    assert read.data == {"a": "\ufdd00\ufdd1", "b": ['"x \ufdd012\ufdd1', 1], "\ufdd00\ufdd1": "c"}


def assert_same_as_helm(text: str, reasons: set[str]) -> None:
    """Assert that both parsers agree on `text`, or that only chartgen rejects it for one of `reasons`."""
    try:
        expected = helm_python.values_from_yaml(text) or {}
    except helm_python.HelmError:
        with pytest.raises(Rejected):
            source.read_text(text, "v")
        return
    try:
        found = source.read_text(text, "v").data
    except Rejected as rejected:
        assert {one.code for one in rejected.diagnostics} & reasons, text
        return
    # as JSON, so that 1 and true differ
    assert json.dumps(found, sort_keys=True) == json.dumps(expected, sort_keys=True), text


@pytest.mark.parametrize(
    "text",
    ["a: &x {b: 1}\nc: *x\n", "a: &x {b: 1}\nc:\n  <<: *x\n  b: 2\n", "a: &x {b: 1}\nc:\n  b: 2\n  <<: *x\n",
     "a: &x {b: 1}\nd: &y {b: 3, e: 4}\nc:\n  <<: [*x, *y]\n", "y: 1\n", "1: a\n", "true: b\n"],
)  # fmt: skip
def test_structure_parses_as_in_helm(text: str) -> None:
    assert source.read_text(text, "v").data == helm_python.values_from_yaml(text)


@pytest.mark.parametrize(
    ("text", "code", "place"),
    [
        ("a: 1\n~: 2\n", "bad-key", (2, 1)),
        ("1e6: a\n", "bad-key", (1, 1)),
        ("a: !vault x\n", "bad-tag", (1, 4)),
        ("a: !vault {x: 1}\n", "bad-tag", (1, 4)),
        ("a: !!timestamp 2001-01-01\n", "bad-tag", (1, 4)),
        ("a: .inf\n", "bad-number", (1, 4)),
        ("a: 1\n---\nb: 2\n", "several-documents", (2, 1)),
        ("a: 1\n...\nb: 2\n", "several-documents", (3, 1)),
        ("# ours\n  a: 1\n  b: 2\nc: 3\n", "first-key-indented", (4, 1)),
        ("%YAML 1.2\n---\na: 1\n", "yaml-version", (1, 1)),
        ("a: &x {b: *x}\n", "unknown-anchor", (1, 11)),
        ("a: &x [1]\nb:\n  <<: *x\n", "bad-merge", (3, 7)),
        ("a: 1\n\ufeffb: 2\n", "byte-order-mark", (2, 1)),
        ("a: [http://x/?y=1]\n", "yaml-syntax", (1, 5)),
        ('a: "\\/"\n', "yaml-syntax", (1, 4)),
        ('a: "\ufdd0"\n', "noncharacter", (1, 4)),
        ("- a\n", "not-a-mapping", (1, 1)),
    ],
)
def test_misleading_yaml_is_rejected(text: str, code: str, place: tuple[int, int]) -> None:
    with pytest.raises(Rejected) as caught:
        source.read_text(text, "v.yaml")
    (found,) = caught.value.diagnostics
    assert (found.code, found.spans[0].line, found.spans[0].column) == (code, *place)


@pytest.mark.parametrize(
    ("text", "code", "data"),
    [
        ("a: 9007199254740993\n", "digits-lost", {"a": 9007199254740992}),
        ("on: 1\n", "key-read-as-boolean", {"true": 1}),
        ("a:\n  b: 1\n  <<: {b: 2}\n", "merge-after-key", {"a": {"b": 2}}),
        ("a:\n\u00a0 b: 1\n", "look-alike", {"a": None, "\u00a0 b": 1}),
        ("a:\n  b:\u00a01\n", "look-alike", {"a": "b:\u00a01"}),
        ("a: “x”\n", "look-alike", {"a": "“x”"}),
        ("a:\n  – x\n  – y\n", "look-alike", {"a": "– x – y"}),
    ],
)
def test_value_that_helm_changes_gets_a_warning(text: str, code: str, data: dict) -> None:
    read = source.read_text(text, "v.yaml")
    assert read.data == data == helm_python.values_from_yaml(text)
    assert [(one.code, one.severity) for one in read.warnings] == [(code, "warning")]


@pytest.mark.parametrize("text", ["a: “x” and “y”, – z\n", "a: '“x”'\n", "a: x\u00a0y\n", "a: |\n  b:\u00a01\n"])
def test_typographic_characters_in_strings_are_accepted(text: str) -> None:
    assert source.read_text(text, "v.yaml").warnings == ()


@pytest.mark.parametrize("title", ["USER-SUPPLIED VALUES:", "COMPUTED VALUES:"])
@pytest.mark.parametrize(
    ("values", "data"), [("null\n", {}), ("{}\n", {}), ("a:\n  b: 1\n", {"a": {"b": 1}}), ("", {})]
)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_header_of_helm_get_values_is_skipped(title: str, values: str, data: dict, encoding: str) -> None:
    read = source.read_text(f"{title}\n{values}".encode(encoding), "v.yaml")
    assert read.data == data
    assert [span.line for span in read.spans.values()] == [2, 3][: len(read.spans)]


def test_key_named_like_the_header_is_kept() -> None:
    assert source.read_text("a: 1\nCOMPUTED VALUES:\n", "v.yaml").data == {"a": 1, "COMPUTED VALUES": None}


@pytest.mark.parametrize(
    ("data", "message"),
    [
        ("a: é\n".encode("cp1252"), "v.yaml is not valid UTF-8"),
        ("a: 1\n".encode("utf-16-le"), "v.yaml is not valid UTF-8"),
        (b"\x1f\x8b\x08\0", "v.yaml is a compressed archive, not a text file"),
        (b"PK\x03\x04\x14\0", "v.yaml is a ZIP archive or a spreadsheet, not a text file"),
        (b"\0GITCRYPT\0\x9f", "v.yaml is encrypted with git-crypt, not a text file"),
    ],
    ids=["cp1252", "utf-16 without a mark", "gzip", "zip", "git-crypt"],
)
def test_non_utf_8_input_is_rejected(data: bytes, message: str) -> None:
    with pytest.raises(Rejected) as caught:
        source.read_text(data, "v.yaml")
    assert [(one.code, one.message) for one in caught.value.diagnostics] == [("not-utf-8", message)]


@pytest.mark.parametrize("text", ["%YAML 1.1\n", "# a\n%YAML 1.1\nserver: {}\n"])
def test_directive_without_a_document_start_is_rejected(text: str) -> None:
    with pytest.raises(Rejected, match="a directive must be followed by ---"):
        source.read_text(text, "v.yaml")


def test_trailing_empty_document_is_accepted() -> None:
    assert source.read_text("a: 1\n---\n# nothing\n...\n", "v").data == {"a": 1}


def test_parser_works_without_libyaml(monkeypatch: pytest.MonkeyPatch) -> None:
    """Pure-Python PyYAML rejects more input, such as tabs, and parses the rest identically."""
    import yaml

    monkeypatch.setattr(yaml, "__with_libyaml__", False)
    random = Random(7)
    for _ in range(sample_size(150)):
        text = yaml_texts.draw_document(random)
        if "\\ud83d" not in text:
            assert_same_as_helm(text, {*OURS_ALONE, "yaml-syntax"})
    with pytest.raises(Rejected):
        source.read_text('a: "\\ud83d"', "v")


def test_python_data_is_converted_as_in_helm() -> None:
    given = {"a": 2**53 + 1, "b": 3.0, True: 1e20, 5: (1, "x")}
    read = source.read_mapping(given)
    assert read.data == {"a": 2**53, "b": 3, "true": 10**20, "5": [1, "x"]}
    assert [one.code for one in read.warnings] == ["digits-lost"]
    for bad in ({None: 1}, {"a": float("nan")}, {"a": 10**400}, {"a": {1, 2}}, {"a": "\ud800"}):
        with pytest.raises(Rejected):
            source.read_mapping(bad)


BOMB = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n" + "".join(
    f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 10)}]\n" for n in range(1, 12)
)
DEEP = "".join(f"a{n}: &a{n} {'[' * 90}{f'*a{n - 1}' if n else 'x'}{']' * 90}\n" for n in range(30))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "code"),
    [
        (BOMB, "alias-bomb"),
        (DEEP, "nesting-too-deep"),
        ("a: " + "[" * 10_000, "nesting-too-deep"),
        ("a: [" + "1," * 250_000 + "]", "too-many-values"),
        ("a: " + "x" * 11_000_000, "file-too-large"),
    ],
    ids=["bomb", "deep-aliases", "deep", "wide", "large"],
)
def test_size_is_bounded(text: str, code: str) -> None:
    with pytest.raises(Rejected) as caught:
        source.read_text(text.encode(), "v.yaml")
    assert [one.code for one in caught.value.diagnostics] == [code]


def test_locations_follow_aliases_and_merges() -> None:
    text = "x: &x\n  b: 1\n  c: [2]\nv:\n  <<: *x\n  d: 3\nz: *x\nw:\n  <<: [*x, {e: 4}]\n"
    spans = source.read_text(text, "v.yaml").spans
    lines = {path: span.line for path, span in spans.items()}
    assert (lines["v", "b"], lines["v", "d"], lines["v", "c", 0]) == (2, 6, 3)
    assert (lines["z",], lines["z", "b"]) == (7, 2)
    assert (lines["w", "b"], lines["w", "e"]) == (2, 9)


def test_value_has_a_line_and_column() -> None:
    read = source.read_text("a:\n  - b: 1\n    c: x\n", "v.yaml")
    span = read.spans[("a", 0, "c")]
    assert (span.source, span.line, span.column, span.text) == ("v.yaml", 3, 5, "    c: x")


def test_duplicate_key_shows_both_locations() -> None:
    with pytest.raises(Rejected) as caught:
        source.read_text("a: 1\nb: 2\na: 3\n", "v.yaml")
    (found,) = caught.value.diagnostics
    assert (found.code, [one.line for one in found.spans]) == ("duplicate-key", [3, 1])
