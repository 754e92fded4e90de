"""Run the command cases in tests/cases/commands."""

import re
import shlex
import shutil
from pathlib import Path

from tests.support.commands import run_chartgen, run_process

# in text and JSON; new rules change these lists, so test_explain.py checks them instead
_RULES = re.compile(r'^(  rules +).*(?:\n {13}.*)*|^( +"rules": )\[\n(?s:.*?)\n +\]', re.MULTILINE)


def run_case(folder: Path, there: Path) -> str:
    """Run a case's command in the directory `there`, and return its output, written files and exit code."""
    shutil.copytree(folder, there, ignore=shutil.ignore_patterns("command", "stdin", "output.txt"))
    for file in there.glob("dot-*"):
        file.rename(there / f".{file.name.removeprefix('dot-')}")
    before = {path: path.read_bytes() for path in there.rglob("*") if path.is_file()}
    line = (folder / "command").read_text(encoding="utf-8").strip()
    stdin = folder / "stdin"
    # the language server reads file descriptors, which only a process has
    run = run_process if line == "lsp" else run_chartgen
    done = run(*shlex.split(line), cwd=there, stdin=stdin.read_bytes() if stdin.exists() else "")
    written = [
        path.relative_to(there).as_posix()
        for path in sorted(there.rglob("*"))
        if path.is_file() and before.get(path) != path.read_bytes()
    ]
    # a chart's files are tested elsewhere
    written = list(dict.fromkeys("/".join(name.split("/")[:3]) for name in written))
    parts = [done.stdout]
    if done.stderr:
        parts.append(f"--- standard error\n{done.stderr}")
    if written:
        parts.append("--- files written\n" + "".join(f"{name}\n" for name in written))
    said = "".join([*parts, f"exit {done.returncode}\n"])
    if line.startswith("explain"):
        said = _RULES.sub(lambda found: f"{found[1] or found[2]}<the rules that read it>", said)
    # any template change alters a chart's digest
    return re.sub(r"(sha256[ :])[0-9a-f]{64}\b", r"\1<digest>", said)
