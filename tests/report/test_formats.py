"""Each report format conforms to its schema, for findings of every kind."""

import json
import os
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import jsonschema
import pytest
import xmlschema

from chartgen.cli import commands
from chartgen.report.formats import FORMATS
from tests.support.paths import TESTS

DATA = TESTS / "data"
FILES = {
    "bad.yaml": "server:\n  replicas: three\n  replica: 3\n",
    "good.yaml": "server:\n  replicas: 3\n",
    # of an older chart: several findings are reported together in one
    "old.yaml": "client:\n  grpc: true\n  snapshotAgent: {enabled: true}\nglobal:\n  bootstrapACLs: true\n"
    "  lifecycleSidecarContainer: {}\n  consulSidecarContainer: {resources: {}}\n",
    "odd.yaml": 'global:\n  name: "\\e[31m, 50%: \\u202e`|<b>\\n::error::"\n',
    "patches.yaml": "patches: [{kind: StatefulSet, name: server, merge: {spec: {replicas: no}}}]\n",
    "broken.yaml": "server: [\n",
}
# name: (command line, part of the expected finding)
RUNS = {
    "note about others": ("check bad.yaml", "rules-wait"),
    "flag": ("check good.yaml --set server.replicas=2", "server-replicas-even"),
    "flag over two files": ("check good.yaml bad.yaml --set server.replicas=2", "server-replicas-even"),
    "several together": ("check old.yaml", "the chart no longer has"),
    "flag without a file": ("check --set server.replicas=2", "server-replicas-even"),
    "unreadable flag": ("check good.yaml --set server[", "bad-set-syntax"),
    "version of Kubernetes": ("check good.yaml --kube-version 1.99", "kubernetes-unknown"),
    "text that breaks out": ("check odd.yaml", "bad-format"),
    "no YAML": ("check broken.yaml", "yaml-syntax"),
    "no such file": ("check none.yaml", "file-not-found"),
    "patch": ("build -f good.yaml --patches patches.yaml", "refused-by-kubernetes"),
    "nothing": ("check good.yaml", ""),
}


@pytest.fixture(params=RUNS)
def reported(
    request: pytest.FixtureRequest,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> Callable[[str], str]:
    """Return the report of a run in the given format."""
    line, part = RUNS[request.param]
    monkeypatch.chdir(tmp_path)
    for file, text in FILES.items():
        (tmp_path / file).write_text(text, encoding="utf-8")

    def report(form: str) -> str:
        commands.run_command([*line.split(), "--format", form, "--quiet"])
        told = capsys.readouterr()
        assert part in told.out and not told.err
        return told.out

    return report


def test_sarif_conforms_to_its_schema(reported: Callable[[str], str]) -> None:
    """GitHub also requires a relative file path and a line for each result."""
    log = json.loads(reported("sarif"))
    jsonschema.validate(log, json.loads((DATA / "sarif-2.1.0.schema.json").read_text(encoding="utf-8")))
    (run,) = log["runs"]
    for result in run["results"]:
        place = result["locations"][0]["physicalLocation"]
        assert place["artifactLocation"]["uri"] in (*FILES, "none.yaml", "values")
        assert place["region"]["startLine"] >= 1
    marks = [result["partialFingerprints"]["chartgen/v3"] for result in run["results"]]
    assert len(set(marks)) == len(marks)
    for rule in run["tool"]["driver"]["rules"]:
        assert 0 < len(rule["fullDescription"]["text"]) <= 1024


def test_gitlab_has_the_required_fields(reported: Callable[[str], str]) -> None:
    """See GitLab's documentation of Code Quality reports."""
    wanted = {
        "type": "array",
        "items": {
            "required": ["description", "check_name", "fingerprint", "severity", "location"],
            "properties": {
                "description": {"type": "string", "minLength": 1},
                "check_name": {"type": "string", "minLength": 1},
                "fingerprint": {"type": "string", "minLength": 1},
                "severity": {"enum": ["info", "minor", "major", "critical", "blocker"]},
                "location": {
                    "required": ["path", "lines"],
                    "properties": {
                        # relative to the repository, without ./ before it
                        "path": {"enum": [*FILES, "none.yaml", "values"]},
                        "lines": {
                            "required": ["begin"],
                            "properties": {"begin": {"type": "integer", "minimum": 1}},
                        },
                    },
                },
            },
        },
    }
    entries = json.loads(reported("gitlab"))
    jsonschema.validate(entries, wanted)
    assert len({entry["fingerprint"] for entry in entries}) == len(entries)


def test_rdjson_has_only_known_fields(reported: Callable[[str], str]) -> None:
    """Older reviewdog versions reject fields that DiagnosticResult does not define."""

    def message(**fields: Any) -> dict[str, Any]:
        return {"type": "object", "properties": fields, "additionalProperties": False}

    text, number = {"type": "string"}, {"type": "integer", "minimum": 1}
    position = message(line=number, column=number)
    location = message(path=text, range=message(start=position, end=position) | {"required": ["start"]})
    diagnostic = message(
        message=text, location=location, severity={"enum": ["ERROR", "WARNING", "INFO"]}, code=message(value=text, url=text),
        relatedLocations={"type": "array", "items": message(message=text, location=location)},
    )  # fmt: skip
    diagnostic["required"] = ["message", "location"]
    wanted = message(source=message(name=text, url=text), diagnostics={"type": "array", "items": diagnostic})
    result = json.loads(reported("rdjson"))
    jsonschema.validate(result, wanted)
    assert {one["location"]["path"] for one in result["diagnostics"]} <= {*FILES, "none.yaml", "values"}


def test_junit_conforms_to_its_schema(reported: Callable[[str], str]) -> None:
    """Most tools follow the schema of the Jenkins xUnit plugin."""
    xmlschema.validate(reported("junit"), str(DATA / "junit-10.xsd"))


def test_github_lines_are_workflow_commands(reported: Callable[[str], str]) -> None:
    """Commas and colons in properties, and percent signs in messages, are escaped."""
    escaped = r"(?:[^%,:]|%(?:25|0D|0A|3A|2C))+"
    form = re.compile(rf"::(?:error|warning|notice) (?:\w+={escaped},)*\w+={escaped}::(?:[^%]|%(?:25|0D|0A))+")
    lines = reported("github").splitlines()
    assert [line for line in lines if not form.fullmatch(line) or not line.isprintable()] == []


def test_fingerprint_depends_only_on_its_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """Fixing a.yaml does not change how GitLab and GitHub identify the findings in b.yaml."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "b.yaml").write_text(FILES["bad.yaml"], encoding="utf-8")
    marks = []
    for text in (FILES["bad.yaml"], FILES["good.yaml"]):
        (tmp_path / "a.yaml").write_text(text, encoding="utf-8")
        commands.run_command(["check", "a.yaml", "b.yaml", "--format", "gitlab"])
        entries = json.loads(capsys.readouterr().out)
        marks.append([entry["fingerprint"] for entry in entries if entry["location"]["path"] == "b.yaml"])
    assert marks[0] == marks[1] and len(marks[0]) == 3


@pytest.mark.parametrize("form", FORMATS)
def test_latin_1_file_name_gives_a_utf_8_report(
    form: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsysbinary: pytest.CaptureFixture[bytes]
) -> None:
    monkeypatch.chdir(tmp_path)
    name = os.fsdecode(b"Z\xfcrich.yaml")
    Path(name).write_text(FILES["bad.yaml"], encoding="utf-8")
    assert commands.run_command(["check", name, "--format", form]) == 1
    told = capsysbinary.readouterr().out.decode("utf-8")
    assert ("Z%FCrich.yaml" if form == "sarif" else "Z\ufffdrich.yaml") in told
