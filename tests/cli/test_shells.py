"""Shell completion."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen
from tests.support.terminal import Terminal


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "wanted"),
    [
        ("chartgen explain server.rep", "server.replicas"),
        ("chartgen explain ingress-p", "ingress-ports"),
        ("chartgen build --set server.repl", "server.replicas="),
        ("chartgen build --set global.logLevel=w", "global.logLevel=warn"),
        ("chartgen build --set client.enabled=t", "client.enabled=true"),
        ("chartgen check --ignore ui-x,server-replicas-e", "ui-x,server-replicas-even"),
        ("chartgen check --fail-on w", "warning"),
        ("chartgen comp", "completion"),
        ("chartgen completion f", "fish"),
        ("chartgen help inde", "index"),
        ("chartgen help index m", "merge"),
    ],
)
@pytest.mark.parametrize("shell", ["bash", "zsh", "fish", "powershell"])
def test_completion_offers_the_expected_words(words: str, wanted: str, shell: str) -> None:
    typed = words.split()
    told = {
        "bash": {"COMP_LINE": words},
        "zsh": {"COMP_WORDS": words, "COMP_CWORD": str(len(typed) - 1)},
        "fish": {"COMP_WORDS": words, "COMP_CWORD": typed[-1]},
        "powershell": {"COMP_WORDS": "\n".join(typed), "COMP_INCOMPLETE": typed[-1]},
    }[shell]
    done = subprocess.run(
        [sys.executable, "-m", "chartgen"],
        env={**os.environ, "_CHARTGEN_COMPLETE": f"{shell}_complete", **told},
        capture_output=True, text=True, timeout=60,
    )  # fmt: skip
    # each shell separates the type, word and description differently
    told_words = {
        part for line in done.stdout.splitlines() for part in (line, *re.split(r"[\t]", line.removeprefix("plain,")))
    }
    assert wanted in told_words, done


@pytest.fixture
def on_path(tmp_path: Path) -> dict[str, str]:
    """Return an environment whose `PATH` has the chartgen under test."""
    program = tmp_path / "bin" / "chartgen"
    program.parent.mkdir()
    program.write_text(f'#!/bin/sh\nexec {sys.executable} -m chartgen "$@"\n')
    program.chmod(0o755)
    return {**os.environ, "PATH": f"{program.parent}:{os.environ['PATH']}"}


@pytest.mark.skipif(shutil.which("bash") is None, reason="needs bash")
@pytest.mark.parametrize(
    ("typed", "completed"),
    [
        ("chartgen explain server.repl", "server.replicas"),
        # bash replaces only what comes after the last of its COMP_WORDBREAKS
        ("chartgen build --set global.logLevel=w", "warn"),
        ("chartgen build --set server.repl", "server.replicas="),
        ("chartgen check --fail-on=warn", "warning"),
        ("chartgen index ", "merge"),
    ],
)
def test_bash_script_completes(typed: str, completed: str, on_path: dict[str, str]) -> None:
    script = run_chartgen("completion", "bash").stdout
    asked = f'COMP_LINE="{typed}"; COMP_POINT={len(typed)}; _chartgen_completion chartgen; echo "${{COMPREPLY[@]}}"'
    done = subprocess.run(["bash", "-c", f"{script}\n{asked}"], env=on_path, capture_output=True, text=True, timeout=60)
    assert done.stdout.strip() == completed, done.stderr


# these replace a word whole
WORDS_COMPLETED = [
    ("chartgen explain server.repl", "server.replicas"),
    ("chartgen build --set global.logLevel=w", "global.logLevel=warn"),
    ("chartgen build --set=global.logLevel=w", "--set=global.logLevel=warn"),
    ("chartgen build --set server.repl", "server.replicas="),
    ("chartgen check --ignore ui-x,server-replicas-e", "ui-x,server-replicas-even"),
    ("chartgen check --fail-on=warn", "--fail-on=warning"),
    ("chartgen check val", "values.yaml"),
    ("chartgen check --values=val", "--values=values.yaml"),
    ("chartgen compl", "completion"),
]


@pytest.mark.slow
@pytest.mark.skipif(shutil.which("fish") is None, reason="needs fish")
@pytest.mark.parametrize(("typed", "completed"), WORDS_COMPLETED)
def test_fish_script_completes(typed: str, completed: str, on_path: dict[str, str], tmp_path: Path) -> None:
    (tmp_path / "values.yaml").touch()
    done = subprocess.run(
        ["fish", "--no-config", "-c", f"{run_chartgen('completion', 'fish').stdout}\ncomplete -C '{typed}'"],
        env=on_path, cwd=tmp_path, capture_output=True, text=True, timeout=60,
    )  # fmt: skip
    assert [line.split("\t")[0] for line in done.stdout.splitlines()] == [completed], done.stderr


@pytest.mark.slow
@pytest.mark.skipif(not (shutil.which("zsh") and shutil.which("tmux")), reason="needs zsh and tmux")
def test_zsh_script_completes(on_path: dict[str, str], tmp_path: Path) -> None:
    (tmp_path / "values.yaml").touch()
    (tmp_path / "start").write_text(
        f"autoload -U compinit; compinit -D\n{run_chartgen('completion', 'zsh').stdout}\nPS1='> '; clear\n"
    )
    with Terminal("zsh -f", tmp_path, on_path) as terminal:
        terminal.write("source start")
        terminal.press("Enter")
        for typed, completed in WORDS_COMPLETED:
            terminal.write(typed)
            terminal.press("Tab")
            terminal.wait_for(f"{typed.rpartition(' ')[0]} {completed}")
            terminal.press("C-u")
