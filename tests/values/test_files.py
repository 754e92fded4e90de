"""Reading values from pipes."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.commands import run_process


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "pipe"),
    [
        ("diff base.yaml FILE", "<(cat base.yaml)"),
        ("diff base.yaml FILE", "named"),
        ("diff -f FILE base.yaml above.yaml", "/dev/stdin"),
        ("check -f FILE above.yaml base.yaml", "<(cat base.yaml)"),
    ],
)
def test_pipe_is_read_like_a_file(line: str, pipe: str, tmp_path: Path) -> None:
    (tmp_path / "base.yaml").write_text("global: {tls: {enabled: true}}\n")
    (tmp_path / "above.yaml").write_text("global: {logLevel: debug}\n")
    before = "cat base.yaml |" if pipe == "/dev/stdin" else ""
    if pipe == "named":
        before = "mkfifo named; (cat base.yaml > named &);"

    def told(before: str, file: str) -> str:
        command = f"{before} {sys.executable} -m chartgen {line.replace('FILE', file)}"
        done = subprocess.run(["bash", "-c", command], cwd=tmp_path, capture_output=True, text=True, timeout=60)
        return re.sub(r"/dev/fd/\d+", file, done.stdout + done.stderr).replace(file, "FILE")

    assert told(before, pipe) == told("", "./base.yaml")


@pytest.mark.parametrize(("piped", "warns"), [("# nothing\n---\nnull\n", True), ("{}", False)])
def test_empty_pipe_gets_a_warning(piped: str, warns: bool) -> None:
    """This happens when yq finds nothing. The defaults are used."""
    done = run_process("check", "-", stdin=piped)
    assert (done.returncode, "warning[no-values]" in done.stdout) == (0, warns)


@pytest.mark.parametrize(
    ("there", "hint"),
    [
        ("values.yaml", "pass a values file with -f"),
        ("chartgen.yml", "rename chartgen.yml"),
        ("deploy/chartgen.yaml", "found chartgen.yaml in deploy"),
    ],
)
def test_missing_values_warning_has_a_suggestion(there: str, hint: str, tmp_path: Path) -> None:
    (tmp_path / there).parent.mkdir(exist_ok=True)
    (tmp_path / there).write_text("")
    done = run_process("images", "-q", cwd=tmp_path)
    assert done.returncode == 0
    assert "warning[no-values]" in done.stderr and hint in done.stderr
