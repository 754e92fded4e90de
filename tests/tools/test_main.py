"""`python -m tools` updates generated files and deletes those that are no longer generated."""

import shutil
import subprocess
from pathlib import Path

import pytest

from chartgen.schema import bundled_paths
from tests.support.commands import run_process
from tests.support.git import commit_all
from tools import __main__ as generator
from tools import doc_rows, lint_sources


def test_generated_files_are_current(capsys: pytest.CaptureFixture[str]) -> None:
    assert generator.main(["--check"]) == 0, capsys.readouterr().err


def test_outdated_files_are_updated_and_surplus_files_deleted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(bundled_paths, "ROOT", tmp_path)
    monkeypatch.setattr(
        generator, "GENERATORS", (lambda: {"docs/reference/rules/one.md": "one\n", "docs/other.md": "two\n"},)
    )
    monkeypatch.setattr(generator, "_build_quickstart", dict)
    monkeypatch.setattr(lint_sources, "find_source_errors", list)
    gone = tmp_path / "docs/reference/rules/gone.md"
    gone.parent.mkdir(parents=True)
    gone.write_text("of a rule that is no more")
    (tmp_path / "docs/other.md").write_text("old")

    assert generator.main(["--check"]) == 1
    output = capsys.readouterr().err
    assert all(
        name in output for name in ("docs/reference/rules/one.md", "docs/other.md", "docs/reference/rules/gone.md")
    )
    assert gone.is_file()

    assert generator.main([]) == 0
    assert (tmp_path / "docs/other.md").read_text() == "two\n"
    assert not gone.exists()
    assert generator.main(["--check"]) == 0


def test_nothing_is_generated_from_sources_with_mistakes(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(lint_sources, "find_source_errors", lambda: ["schema/a.yaml: a.b has no type"])
    monkeypatch.setattr(generator, "GENERATORS", (lambda: pytest.fail("generated"),))
    assert generator.main([]) == 1
    assert capsys.readouterr().err == "schema/a.yaml: a.b has no type\n"


GOOD = "The colour of the door that guests see first."


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ({"type": "string", "description": "The colour."}, ["needs a description of at least 40 characters"]),
        ({"type": "string", "description": GOOD[:-1]}, ["ending in a period"]),
        ({"type": "string"}, ["needs a description"]),
        ({"type": "string", "description": GOOD}, ["has the same description as house.door; explain how they differ"]),
        (
            {"type": "string", "description": "Sets the window setting of the house by default."},
            ["only repeats its name"],
        ),
        ({"description": "The colour of the window beside the door."}, ["has no type"]),
        ({"type": "string", "description": "The colour of the window beside the door."}, []),
    ],
    ids=str,
)
def test_mistakes_in_values_are_named_with_their_file(value: dict[str, str], expected: list[str]) -> None:
    values = {"door": {"type": "string", "default": "", "description": GOOD}, "window": {"default": "", **value}}
    read = {"house": {"type": "object", "description": "A house.", "properties": values}}
    found = [*lint_sources.lint_values({"properties": read}, read)]
    assert len(found) == len(expected)
    assert all(
        text in line and line.startswith("schema/house.yaml: house.window ")
        for text, line in zip(expected, found, strict=True)
    )


def test_missing_descriptions_and_definitions_are_reported() -> None:
    house = {"type": "object", "properties": {"door": {"$ref": "#/$defs/dor", "default": ""}}}
    read = {"house": house, "_defs": {"door": {}}, "_agent": {}}
    (section,) = (each for each in lint_sources.lint_values({"properties": read}, read) if "section" in each)
    assert section == "schema/house.yaml: the section house needs a description"
    assert [*lint_sources.lint_references(read)] == ["schema/house.yaml: definition dor not found in schema/_defs.yaml"]


def test_components_need_a_description_and_a_condition(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bundled_paths, "TEMPLATES", tmp_path)
    for name, text in (("good", "# Greets.\nwhen: values.a\n"), ("bad", "when: values.a\n"), ("worse", "# Greets.\n")):
        (tmp_path / name).mkdir()
        (tmp_path / name / "component.yaml").write_text(text)
    (tmp_path / "empty").mkdir()
    assert [each.partition("/component.yaml ")[::2] for each in lint_sources.lint_components()] == [
        ("templates/bad", "must begin with a comment that describes the component"),
        ("templates/empty", "must begin with a comment that describes the component"),
        ("templates/empty", "needs `when`: the condition that enables the component"),
        ("templates/worse", "needs `when`: the condition that enables the component"),
    ]


def test_rules_need_an_example(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lint_sources, "CASES", tmp_path)
    (tmp_path / "server-replicas-even").mkdir()
    (tmp_path / "server-replicas-even/values.yaml").write_text("server: {replicas: 2}\n")
    found = [*lint_sources.lint_rules()]
    assert not any("server-replicas-even" in line for line in found)
    assert (
        "tests/cases/rejected/known-hole/values.yaml is missing; add values that violate the rule known-hole" in found
    )


def test_missing_rows_are_added_below_the_others() -> None:
    page = "| name | |\n|---|---|\n| `b` | as people wrote it |\n\ntext\n"
    rows = {"a": "| `a` | new |", "b": "| `b` | new |"}
    assert doc_rows.insert_missing_rows(page, rows) == page.replace("it |\n", "it |\n| `a` | new |\n")


@pytest.mark.slow
def test_git_ignores_what_users_build(tmp_path: Path) -> None:
    """`make chart` and a user's first builds leave nothing to commit."""
    shutil.copy(bundled_paths.ROOT / ".gitignore", tmp_path)
    shutil.copytree(
        bundled_paths.ROOT / "charts" / generator.EXAMPLE / "0.1.0", tmp_path / "charts/consul-quickstart/0.1.0"
    )
    shutil.copy(bundled_paths.ROOT / "charts" / f"{generator.EXAMPLE}-0.1.0.tgz", tmp_path / "charts")
    commit_all(tmp_path)
    quickstart = str(bundled_paths.ROOT / "examples" / "quickstart.yaml")
    for arguments in (["--name", generator.EXAMPLE], [], ["--set", "server.logLevel=debug"]):
        done = run_process("build", "-f", quickstart, *arguments, cwd=tmp_path)
        assert done.returncode == 0, done.stderr
    charts = {path.name for path in (tmp_path / "charts").glob("*.tgz")}
    assert charts == {"consul-quickstart-0.1.0.tgz", "consul-0.1.0.tgz", "consul-0.1.1.tgz"}
    status = subprocess.run(["git", "status", "--porcelain"], cwd=tmp_path, check=True, capture_output=True)
    assert status.stdout == b""
