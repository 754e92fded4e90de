"""A syntax error in one section does not hide the findings in other sections."""

import random

import pytest

from chartgen import rules
from chartgen.findings import Rejected
from chartgen.lsp import indentation, tolerant_reader
from chartgen.lsp.analysis import DocumentAnalysis, analyze_document
from chartgen.lsp.configuration import ClientSettings, ProjectContext, parse_client_settings
from chartgen.lsp.text import DocumentText
from chartgen.project import BuildFile
from chartgen.values import source
from tests.support.lsp import STROKES
from tests.support.paths import ROOT

SEED, ROUNDS = 20, 100
HERE = ProjectContext(ROOT, BuildFile(), "values.yaml")
# a section with each kind of finding: unknown key, wrong type, bad enum value, contradiction and embedded YAML
WRONG = """\
client:
  enabled: true
  replicas: 3
  nodeMeta:
    a: 1.10
  grpc: "yes"
  tolerations: |
    - keys: a
  resources:
    requests:
      memory: 200Mi
    limits:
      memory: 100Mi
"""
BROKEN = """\
connectInject:
  enabled: true
  # a comment
  default: false
  cni:
    enabled: true
    logLevel: "info"
  annotations: |
    a: b
  k8sAllowNamespaces: ["*", 'a']
"""


def analyze_text(text: str, before: DocumentAnalysis | None = None) -> DocumentAnalysis:
    return analyze_document(DocumentText(text), HERE, ClientSettings(files="all"), before)


def list_client_findings(known: DocumentAnalysis) -> set[tuple[str, str, int]]:
    """Return the code, message and line from the end of each finding in `client`, the last section."""
    text = known.text.text
    count = text.count("\n")
    start = text.rindex("client:\n")
    line = text.count("\n", 0, start) + 1
    return {
        (one.code, one.message, count - one.spans[0].line)
        for one in known.findings
        if one.spans and one.spans[0].line >= line
    }


def apply_random_edit(text: str, draw: random.Random) -> str:
    """Insert or delete a few characters."""
    for _ in range(draw.randint(1, 3)):
        place = draw.randrange(len(text))
        if draw.random() < 0.3:
            text = text[:place] + text[place + draw.randint(1, 12) :]
        else:
            text = text[:place] + draw.choice(STROKES) + text[place:]
    return text


@pytest.mark.slow
def test_syntax_error_does_not_hide_findings_in_other_sections() -> None:
    before = analyze_text(BROKEN + WRONG)
    known = list_client_findings(before)
    assert len({code for code, *_ in known}) >= 4
    draw, broken = random.Random(SEED), 0
    for _ in range(ROUNDS):
        # text inserted directly before the next section belongs to that section
        text = apply_random_edit(BROKEN, draw).rstrip("\n") + "\n" + WRONG
        try:
            source.read_text(text, "values.yaml")
            continue
        except Rejected:
            broken += 1
        now = analyze_text(text, before)
        elsewhere = [one for one in now.findings if one.path and one.path[0] != "client"]
        mistyped = [one for one in elsewhere if one.code != "yaml-syntax"]
        missing = known - list_client_findings(now)
        if mistyped:
            # as in `check`, rules that read invalid values are skipped
            missing = {one for one in missing if one[0] not in rules.index_rules()}
        assert not missing, (text, missing)
    assert broken > ROUNDS / 3


@pytest.mark.parametrize(
    ("text", "blank"),
    [
        ("server:\n  replicas: 3\n  foo bar\n  storage: 10Gi\n", [2]),
        ("server:\n  replicas: 3\n  image: 'a\n  storage: 10Gi\n", [2]),
        ("server:\n  replicas: [3\n  storage: 10Gi\nclient:\n  enabled: true\n", [1]),
        ("serv\nclient:\n  enabled: true\n", [0]),
        ("server:\n   replicas: 3\n  storage: 10Gi\nclient:\n  enabled: true\n", [2]),
    ],
)
def test_only_unreadable_lines_are_skipped(text: str, blank: list[int]) -> None:
    read = tolerant_reader.parse_tolerantly(text, "values.yaml")
    pairs = zip(text.splitlines(), read.text.splitlines(), strict=True)
    assert [number for number, (line, kept) in enumerate(pairs) if line != kept] == blank
    assert [one.code for one in read.findings] == ["yaml-syntax"]


def test_syntax_errors_in_two_sections_are_both_reported() -> None:
    read = tolerant_reader.parse_tolerantly("server:\n  a b\n  c: 1\nclient:\n  d: 'e\n", "values.yaml")
    assert [one.spans[0].line <= 3 for one in read.findings] == [True, False]


def test_rules_that_read_unreadable_values_are_skipped() -> None:
    text = "global:\n  tls:\n    enabled: 'tr\n    caCert:\n      secretName: a\nserver:\n  replicas: 2\n"
    codes = {one.code for one in analyze_text(text).findings}
    assert {"yaml-syntax", "rules-wait", "server-replicas-even"} <= codes
    # it is unknown whether TLS is enabled
    assert "tls-settings-unused" not in codes


def test_value_is_remembered_while_its_line_is_edited() -> None:
    text = "global:\n  tls:\n    enabled: false\n    caCert:\n      secretName: a\n"
    before = analyze_text(text)
    now = analyze_text(text.replace("false", "'"), before)
    assert {one.code for one in before.findings} == {"tls-settings-unused"}
    assert {one.code for one in now.findings} == {"tls-settings-unused", "yaml-syntax"}


def test_hidden_invalid_value_does_not_skip_rules() -> None:
    """The value was invalid before its section became unreadable."""
    text = "global:\r\n  datacenter: 'a b'\r\nserver:\r\n  extraConfig: '{\"log_level\": \"INFO\"}'\r\n"
    before = analyze_text(text)
    assert {one.code for one in before.findings} == {"bad-format", "rules-wait"}
    broken = text.replace("global:", "global")
    now, opened = analyze_text(broken, before), analyze_text(broken)
    assert {one.code for one in now.findings} == {one.code for one in opened.findings} == {"yaml-syntax"}


@pytest.mark.parametrize(
    ("text", "path"),
    [
        ("a:\n  b:\n    ¦", ("a", "b")),
        ("a:\n  b:\n  ¦", ("a",)),
        ("a:\n  - b: 1\n    ¦", ("a", 0)),
        ("a:\n- b: 1\n- c: 1\n  ¦", ("a", 1)),
        ("a:\n- b: 1\n¦", ()),
        ("a:\n  - - b\n    - ¦", ("a", 0, 1)),
        ("\"a b\":\n  'c''d': # why\n    ¦", ("a b", "c'd")),
        ("a:\n  b: 1\n\n  # why\n  ¦", ("a",)),
        ("a: |\n  ¦", None),
    ],
)
def test_path_is_inferred_from_indentation(text: str, path: tuple[str, ...] | None) -> None:
    lines = text.replace("¦", "").split("\n")
    column = len(text.partition("¦")[0].rpartition("\n")[2])
    assert indentation.find_parent_path(lines, len(lines) - 1, column) == path


def test_alias_of_an_unreadable_anchor_is_not_reported():
    text = "server:\n  annotations: &notes {a: b: c}\nclient:\n  annotations: *notes\nui:\n  labels: *other\n"
    aliases = [
        finding
        for finding in tolerant_reader.parse_tolerantly(text, "values.yaml").findings
        if finding.code == "unknown-anchor"
    ]
    assert [finding.spans[0].line for finding in aliases] == [6]


def test_settings_of_the_wrong_type_have_their_defaults() -> None:
    settings = {name: [{}] for name in ("files", "strict", "consul", "kubeVersion", "base")}
    assert parse_client_settings(settings) == ClientSettings()
