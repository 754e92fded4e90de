"""Formatting findings for terminals and for other programs."""

import ast
import io
import json
import os
import pty
import re
import select
import struct
import subprocess
import sys
import termios
import unicodedata
from dataclasses import replace
from fcntl import ioctl
from functools import cache
from importlib import import_module
from pathlib import Path
from xml.etree import ElementTree

import jsonschema
import pytest

from chartgen import Rejected, report, rules
from chartgen.findings import Finding, Span
from chartgen.report import formats, terminal
from chartgen.report.finding import attach_fallback_locations
from chartgen.report.fingerprint import compute_fingerprints
from chartgen.schema import bundled_paths
from chartgen.values import source
from tests.support.checked import check_sources
from tests.support.paths import ROOT, TESTS

# chartgen imports a format when it is needed
for name in formats.FORMATS:
    import_module(f"chartgen.report.{name}")

CASES = sorted(path for path in (TESTS / "cases" / "rejected").iterdir() if path.is_dir())
# input that is rejected during parsing
BROKEN = (
    "a: [1, 2",
    "server: {}\nserver: {}\n",
    "- a\n",
    "a: *b\n",
    "a: .inf\n",
    "a: 1\n---\nb: 2\n",
    "a: \x07\n",
)
ESCAPE = re.compile(r"\x1b\[[0-9;]*m")


@cache
def collect_findings() -> tuple[Finding, ...]:
    """Return the findings of all rejected cases."""
    found: list[Finding] = []
    for folder in CASES:
        try:
            read = source.read_text((folder / "values.yaml").read_bytes(), f"{folder.name}/values.yaml")
            found += check_sources([read]).findings
        except Rejected as rejected:
            found += rejected.diagnostics
    for text in BROKEN:
        found += check_text(text, "broken.yaml")
    try:
        source.read_file("no-such-file.yaml")
    except Rejected as rejected:
        found += rejected.diagnostics
    return tuple(found)


def check_text(text: str, name: str = "values.yaml") -> tuple[Finding, ...]:
    try:
        return check_sources([source.read_text(text.encode(), name)]).findings
    except Rejected as rejected:
        return rejected.diagnostics


def measure_width(text: str) -> int:
    return sum(
        0 if unicodedata.combining(char) else 2 if unicodedata.east_asian_width(char) in "WF" else 1 for char in text
    )


@pytest.mark.parametrize("form", formats.FORMATS)
def test_each_format_names_all_findings(form: str) -> None:
    text = formats.format_findings(form, collect_findings())
    assert [finding.code for finding in collect_findings() if finding.code not in text] == []


def test_cases_provide_many_findings() -> None:
    assert len(collect_findings()) > 100
    assert {one.severity for one in collect_findings()} == {"error", "warning", "note"}


def test_json_follows_its_schema() -> None:
    wanted = json.loads((bundled_paths.SCHEMA / "report.schema.json").read_text(encoding="utf-8"))
    jsonschema.Draft7Validator.check_schema(wanted)
    data = json.loads(report.json.format_findings(collect_findings()))
    assert [error.message for error in jsonschema.Draft7Validator(wanted).iter_errors(data)] == []
    assert data["version"] == report.json.VERSION == wanted["properties"]["version"]["const"]
    notes = sum(one["severity"] == "note" for one in data["diagnostics"])
    assert data["errors"] + data["warnings"] + notes == len(data["diagnostics"]) == len(collect_findings())
    spans = [span for one in data["diagnostics"] for span in one["spans"]]
    assert [span for span in spans if span["endColumn"] < span["column"]] == []
    assert any(one["code"] == "file-not-found" and one["spans"] for one in data["diagnostics"])
    # no key that the schema does not describe
    parts = {"diagnostic": data["diagnostics"], "span": [s for d in data["diagnostics"] for s in d["spans"]]}
    for name, found in parts.items():
        assert {key for one in found for key in one} == wanted["$defs"][name]["properties"].keys()


def test_sarif_follows_the_standard() -> None:
    wanted = json.loads((TESTS / "data" / "sarif-2.1.0.schema.json").read_text(encoding="utf-8"))
    flag = Finding("bad-set-syntax", "no", path=("server",), spans=(Span("--set server", 1, 1),))
    everything = [*collect_findings(), flag, Finding("unknown-key", "no place")]
    data = json.loads(report.sarif.format_findings(everything))
    assert [error.message for error in jsonschema.Draft4Validator(wanted).iter_errors(data)] == []
    (run,) = data["runs"]
    known = run["tool"]["driver"]["rules"]
    assert len(run["results"]) == len(everything)
    for result in run["results"]:
        rule = known[result["ruleIndex"]]
        assert rule["id"] == result["ruleId"]
        assert rule["help"]["markdown"].startswith(f"# {rule['id']}\n")
    assert len({json.dumps(one["partialFingerprints"]) for one in run["results"]}) > len(collect_findings()) * 0.9


def test_sarif_locations_suit_code_scanning(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, uri in (
        ("values.yaml", "values.yaml"),
        (str(tmp_path / "a b" / "välues.yaml"), "a%20b/v%C3%A4lues.yaml"),
        ("/elsewhere/values.yaml", "file:///elsewhere/values.yaml"),
        ("./x/../values.yaml", "x/../values.yaml"),
    ):
        log = json.loads(report.sarif.format_findings(check_text("server:\n  replica: 3\n", name)))
        (place,) = log["runs"][0]["results"][0]["locations"]
        assert place["physicalLocation"]["artifactLocation"]["uri"] == uri
        assert place["physicalLocation"]["region"] == {"startLine": 2, "startColumn": 3, "endColumn": 10}
        assert place["logicalLocations"][0]["fullyQualifiedName"] == "server.replica"


def test_flag_is_a_logical_location() -> None:
    flag = Finding("unknown-key", "no", path=("a",), spans=(Span("--set a=1", 1, 1),))
    (result,) = json.loads(report.sarif.format_findings(attach_fallback_locations([flag], ["values.yaml"])))["runs"][0][
        "results"
    ]
    (place,) = result["locations"]
    assert place["logicalLocations"] == [{"fullyQualifiedName": "a", "kind": "member"}]
    assert place["physicalLocation"]["artifactLocation"] == {"uri": "values.yaml"}
    assert result["message"]["text"] == "no; in: --set a=1"
    assert report.github.format_findings([flag]) == "::error title=unknown-key::no\n"


def test_github_has_one_annotation_per_finding() -> None:
    lines = report.github.format_findings(collect_findings()).splitlines()
    assert len(lines) == len(collect_findings())
    form = re.compile(
        r"::(error|warning) file=[^,:]+,line=\d+,col=\d+(,endColumn=\d+)?,title=[a-z0-9-]+::[^\r\n]+"
        r"|::notice title=rules-wait::[^\r\n]+"
    )
    assert [line for line in lines if not form.fullmatch(line)] == []


def test_github_escapes_command_delimiters() -> None:
    odd = Finding("x", "50%\nof\r::a, b", spans=(Span("a,b:c%.yaml", 1, 1, 4),))
    assert report.github.format_findings([odd]) == (
        "::error file=a%2Cb%3Ac%25.yaml,line=1,col=1,endColumn=3,title=x::50%25%0Aof%0D::a, b\n"
    )


def test_gitlab_entries_suit_code_quality() -> None:
    """Entries have the keys that GitLab requires, and unique fingerprints."""
    flag = Finding("bad-set-syntax", "no", path=("server",), spans=(Span("--set server", 1, 1),))
    everything = [*collect_findings(), flag, Finding("unknown-key", "no place")]
    data = json.loads(report.gitlab.format_findings(everything))
    assert len({entry["fingerprint"] for entry in data}) == len(data) == len(everything)
    for entry in data:
        assert entry.keys() == {"description", "check_name", "fingerprint", "severity", "location"}
        assert entry["severity"] in ("info", "minor", "major", "critical", "blocker")
        assert entry["location"]["path"] and entry["location"]["lines"]["begin"] >= 1
        assert entry["description"] and "\n" not in entry["description"]


def test_fingerprints_stay_when_lines_move() -> None:
    before, after = (check_text(f"{'# a' * moved}\nserver:\n  replica: 3\n") for moved in (0, 1))
    marks = [json.loads(report.gitlab.format_findings(each))[0]["fingerprint"] for each in (before, after)]
    assert marks[0] == marks[1]


def test_fingerprints_do_not_depend_on_the_wording() -> None:
    """Two findings about the same value in a file still have distinct IDs."""
    old = check_text("server:\n  replica: 3\n")
    new = [replace(finding, message="other words", hint="another hint") for finding in old]
    assert compute_fingerprints(new) == compute_fingerprints(old)
    assert len(set(compute_fingerprints([*old, *new]))) == 2 * len(old)


def test_sarif_has_the_fingerprints_of_older_versions() -> None:
    """These are what chartgen 0.1 and early builds of 0.2 wrote for this finding."""
    finding = Finding("unknown-key", "there is no value server.replica", path=("server", "replica"))
    finding = replace(finding, spans=(Span("values.yaml", 2, 3),))
    (result,) = json.loads(report.sarif.format_findings([finding]))["runs"][0]["results"]
    assert result["partialFingerprints"] == {
        "chartgen/v1": "5b95a38c42a86905b6e7f70d28227db2",
        "chartgen/v2": "8318b1a3b71d69352a99420a86f28c28",
        "chartgen/v3": compute_fingerprints([finding])[0],
    }


def test_rdjson_counts_columns_in_bytes() -> None:
    (first, *_) = check_text('server:\n  "数量": 3\n')
    data = json.loads(report.rdjson.format_findings([first, Finding("x", "no place")]))
    assert data["source"]["name"] == "chartgen"
    placed, other = sorted(data["diagnostics"], key=lambda entry: entry["code"]["value"])
    assert placed["location"] == {
        "path": "values.yaml",
        "range": {
            "start": {"line": 2, "column": 3},
            "end": {"line": 2, "column": 3 + len('"数量"'.encode())},
        },
    }
    assert placed["severity"] == "ERROR"
    assert other["location"] == {"path": "values", "range": {"start": {"line": 1, "column": 1}}}


def test_concise_has_one_line_per_finding() -> None:
    lines = report.concise.format_findings(collect_findings()).splitlines()
    assert len(lines) == len(collect_findings())
    form = re.compile(r"([^:]+(:\d+:\d+)?: (error|warning)\[[a-z0-9-]+\]|note\[rules-wait\]) [^\r\n]+")
    assert [line for line in lines if not form.fullmatch(line)] == []


@pytest.mark.parametrize(
    ("environment", "wish", "coloured"),
    [
        ({}, "auto", False),
        ({"FORCE_COLOR": "1"}, "auto", True),
        ({"FORCE_COLOR": "0"}, "auto", False),
        ({"FORCE_COLOR": "1", "NO_COLOR": "1"}, "auto", False),
        ({"NO_COLOR": "1"}, "always", True),
        ({"FORCE_COLOR": "1"}, "never", False),
    ],
    ids=str,
)
def test_color_in_a_pipe_follows_the_options(
    environment: dict[str, str], wish: str, coloured: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("NO_COLOR", "FORCE_COLOR"):
        monkeypatch.delenv(name, raising=False)
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    assert terminal.is_color_enabled(io.StringIO(), wish) is coloured


@pytest.mark.parametrize(("said", "width"), [("72", 72), ("", 120), ("wide", 120), ("0", 120)])
def test_width_in_a_pipe_follows_columns(said: str, width: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", said)
    assert terminal.get_terminal_width(io.StringIO()) == width


def test_junit_counts_are_correct() -> None:
    root = ElementTree.fromstring(report.junit.format_findings(collect_findings()))
    (suite,) = root
    cases = list(suite)
    failures = [case for case in cases if case.find("failure") is not None]
    assert (root.tag, suite.tag, {case.tag for case in cases}) == ("testsuites", "testsuite", {"testcase"})
    assert int(suite.get("tests", "")) == len(cases) == len(collect_findings())
    assert int(suite.get("failures", "")) == len(failures) > 0
    assert all(case.get("classname") and case.get("name") for case in cases)
    assert all(failure.get("message") and failure.get("type") for case in failures for failure in case)


def test_junit_of_valid_values_has_a_passed_case() -> None:
    (suite,) = ElementTree.fromstring(report.junit.format_findings([]))
    assert (suite.get("tests"), suite.get("failures"), len(suite)) == ("1", "0", 1)


def test_junit_escapes_any_text() -> None:
    odd = "a\x00b\x1b<&\"'\ufffe\ud800"
    root = ElementTree.fromstring(
        report.junit.format_findings([Finding("x", odd, found=odd, spans=(Span(odd, 1, 1),))])
    )
    assert root.find(".//failure") is not None


@pytest.mark.parametrize(
    ("line", "marked"),
    [
        ("  replica: 3", "replica"),
        ('  "数量": 3', '"数量"'),
        ('  "e\u0301e\u0301": 3', '"e\u0301e\u0301"'),
        ('  "🚀": 3 # 🚀', '"🚀"'),
        ("  replica: 3\t# tab", "replica"),
        ("  replica: 3\r", "replica"),
        ("  " + "k" * 300 + ": 3", "k" * 300),
        ("  replica: " + "v" * 300, "replica"),
        ("  {a: " + "v" * 300 + ", replica: 3}", None),
    ],
    ids=["plain", "wide", "combining", "emoji", "tab", "crlf", "long key", "long value", "flow"],
)
@pytest.mark.parametrize("columns", [120, 80, 40])
def test_underline_is_aligned_with_its_text(line: str, marked: str | None, columns: int) -> None:
    text = f"server:\n{line}\n" if marked else f"server:\n  extraLabels: {{}}\nclient:{line}\n"
    (first, *_) = check_text(text)
    shown = report.text.format_findings([first], width=columns).splitlines()
    place = next(number for number, row in enumerate(shown) if "^" in row)
    above, below = shown[place - 1], shown[place]
    assert measure_width(above) <= columns and measure_width(below) <= columns
    start, end = below.index("^"), below.rindex("^") + 1
    # the characters above the marks
    column, cells = 0, ""
    for char in above:
        if start <= column < end:
            cells += char
        column += measure_width(char)
    wanted = marked or str(first.path[-1])
    assert wanted.startswith(cells.rstrip()[:5]) and cells.strip()
    assert wanted == cells or len(wanted) > columns - 10


@pytest.mark.parametrize("odd", ["\x1b[31m", "\x9b31m", "\u202e", "\u2028", "\x07"])
def test_control_characters_in_values_are_escaped(odd: str) -> None:
    one = Finding(
        "x", f"a{odd}b", path=(f"c{odd}",), found=odd, expected=odd, hint=odd,
        spans=(Span(f"v{odd}.yaml", 1, 1, 3, f"a{odd}b: 1"),),
    )  # fmt: skip
    shown = report.text.format_findings([one, Finding("y", "z", path=(odd,))])
    assert odd not in shown and not re.search(r"[\x00-\x09\x0b-\x1f\x7f-\x9f\u202e\u2028]", shown)


def run_in_terminal(columns: int, *arguments: str, **environment: str) -> str:
    """Return the program's output in a terminal of the given width."""
    ours, theirs = pty.openpty()
    ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, columns, 0, 0))
    known = {
        key: value for key, value in os.environ.items() if key not in ("NO_COLOR", "FORCE_COLOR", "TERM", "COLUMNS")
    }
    process = subprocess.Popen(
        [sys.executable, "-m", "chartgen", *arguments], stdin=theirs, stdout=theirs, stderr=theirs,
        env={**known, "TERM": "xterm-256color", **environment},
    )  # fmt: skip
    os.close(theirs)
    out = b""
    while select.select([ours], [], [], 60)[0]:
        try:
            read = os.read(ours, 65536)
        except OSError:
            break
        if not read:
            break
        out += read
    os.close(ours)
    process.wait(60)
    return out.decode().replace("\r\n", "\n")


@pytest.mark.parametrize("columns", [80, 40])
def test_terminal_output_is_colored(columns: int, tmp_path: Path) -> None:
    file = tmp_path / "v.yaml"
    file.write_text(f"server:\n  replicas: {'x' * 200}\n")
    shown = run_in_terminal(columns, "check", str(file))
    assert "\x1b[31;1merror\x1b[0m[wrong-type]" in shown
    excerpt = [ESCAPE.sub("", line) for line in shown.splitlines() if "|" in line]
    assert len(excerpt) == 3 and max(map(len, excerpt)) == columns
    plain = run_in_terminal(columns, "check", str(file), NO_COLOR="1")
    assert "\x1b" not in plain
    assert ESCAPE.sub("", shown) == plain


def list_used_codes() -> set[str]:
    """Return the string literals in the source that are used as finding codes."""
    found = set()
    for path in (ROOT / "chartgen").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            texts: list[ast.AST] = []
            if isinstance(node, ast.Call) and getattr(node.func, "attr", getattr(node.func, "id", "")) in (
                "Finding", "reject", "_fail", "_warn"
            ):  # fmt: skip
                texts = list(node.args[:2])
            elif isinstance(node, ast.Assign) and "code" in ast.unparse(node.targets[0]).strip("()").split(", "):
                texts = list(ast.walk(node.value))
            found |= {one.value for one in texts if isinstance(one, ast.Constant) and isinstance(one.value, str)}
    return {text for text in found if re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)+", text)}


@pytest.mark.slow
def test_each_used_code_is_defined() -> None:
    assert {"unknown-key", "yaml-syntax", "alias-bomb"} <= list_used_codes()
    known = rules.index_finding_kinds().keys()
    assert list_used_codes() - known == set()
    assert {one.code for one in collect_findings()} - known == set()
