"""Command-line cases in tests/cases/commands: output, exit code and written files.

Each directory has a `command`, its input files (`dot-gitignore` becomes .gitignore), an optional `stdin`, and the
expected `output.txt`, which CHARTGEN_UPDATE_CASES=1 rewrites. The command runs in a copy of the directory.
"""

import os
from pathlib import Path

import pytest

from chartgen.cli import commands
from tests.support.command_cases import run_case
from tests.support.paths import TESTS

COMMANDS = sorted((TESTS / "cases" / "commands").iterdir())


@pytest.mark.parametrize("folder", COMMANDS, ids=lambda path: path.name)
def test_command_output_matches_the_case(folder: Path, tmp_path: Path) -> None:
    said = run_case(folder, tmp_path / "there")
    assert "a bug in chartgen" not in said
    expected = folder / "output.txt"
    if os.environ.get("CHARTGEN_UPDATE_CASES"):
        expected.write_text(said, encoding="utf-8")
    assert said == expected.read_text(encoding="utf-8")


def test_each_command_has_cases() -> None:
    lines = [(folder / "command").read_text(encoding="utf-8").split() for folder in COMMANDS]
    for name in commands.COMMANDS:
        assert [name, "--help"] in lines
        assert any(line[0] == name and "--help" not in line for line in lines), name
