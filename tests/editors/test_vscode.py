"""The packaged extension in VS Code, served to a browser.

The workspace starts out untrusted, and the session requires findings even then.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from chartgen.schema import bundled_paths

HERE = Path(__file__).parent / "vscode"
SERVER = HERE / "node_modules" / "code-server" / "lib" / "vscode"
EXTENSION = bundled_paths.ROOT / "editors" / "vscode"
CHROMIUM = shutil.which("chromium")
MISSING = [
    name
    for name, there in (
        ("chromium", CHROMIUM),
        ("VS Code (make test-workbench)", (SERVER / "node_modules").is_dir()),
        ("the extension's packages (make test-vscode)", (EXTENSION / "node_modules").is_dir()),
    )
    if not there
]
pytestmark = pytest.mark.skipif(bool(MISSING), reason=f"not here: {', '.join(MISSING)}")

WRONG = "server:\n  replics: 3\nglobal:\n  logLevel: warning\n"
SETTINGS = {
    "chartgen.command": [sys.executable, "-m", "chartgen", "lsp"],
    "editor.codeActionsOnSave": {"source.fixAll.chartgen": "explicit"},
    "workbench.startupEditor": "none",
}


@contextmanager
def serve_vscode(folder: Path) -> Iterator[str]:
    """Serve VS Code with the packaged extension and its files in `folder`. Yield the URL."""
    package = folder / "chartgen.vsix"
    subprocess.run(
        ["npx", "vsce", "package", "--allow-missing-repository", "--out", package],
        cwd=EXTENSION, check=True, capture_output=True,
    )  # fmt: skip
    command = [
        "node", SERVER / "out" / "server-main.js", "--accept-server-license-terms", "--telemetry-level", "off",
        "--server-data-dir", folder / "server", "--user-data-dir", folder / "user", "--extensions-dir", folder / "extensions",
    ]  # fmt: skip
    subprocess.run([*command, "--install-extension", package], check=True, capture_output=True)
    with (folder / "log").open("w") as log, subprocess.Popen(
        [*command, "--host", "127.0.0.1", "--port", "0", "--without-connection-token"],
        env={**os.environ, "PYTHONPATH": str(bundled_paths.ROOT)}, stdout=subprocess.PIPE, stderr=log, text=True,
    ) as running:  # fmt: skip
        try:
            yield _wait_for_url(running)
        finally:
            running.terminate()


def _wait_for_url(running: subprocess.Popen[str]) -> str:
    assert running.stdout is not None
    for line in running.stdout:
        if port := re.fullmatch(r"Extension host agent listening on (\d+)\n", line):
            return f"http://127.0.0.1:{port[1]}"
    raise AssertionError("VS Code's server has ended")


@pytest.fixture(scope="module")
def said(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """Return what the window showed after each step of the session."""
    folder = tmp_path_factory.mktemp("vscode")
    workspace = folder / "workspace"
    workspace.mkdir()
    (workspace / "chartgen.yaml").write_text("charts: []\n")
    (workspace / "values.yaml").write_text(WRONG)
    settings = folder / "user" / "Machine" / "settings.json"
    settings.parent.mkdir(parents=True)
    settings.write_text(json.dumps(SETTINGS))
    with serve_vscode(folder) as address:
        done = subprocess.run(
            ["node", HERE / "session.js", address, workspace, settings],
            env={**os.environ, "CHROMIUM": str(CHROMIUM)}, capture_output=True, text=True, timeout=600,
        )  # fmt: skip
    assert done.returncode == 0, f"{done.stderr}{done.stdout}"
    answer: dict[str, Any] = json.loads(done.stdout)
    return answer


def test_findings_are_in_the_problems_panel(said: dict[str, Any]) -> None:
    problems = "\n".join(said["problems"])
    assert "unknown key server.replics" in problems and "at line 2 and character 3" in problems
    assert "global.logLevel does not take this value" in problems and "at line 4 and character 13" in problems


def test_hover_is_shown(said: dict[str, Any]) -> None:
    assert "global.logLevel" in said["hover"] and "set by values.yaml:4" in said["hover"]


def test_quick_fixes_are_offered(said: dict[str, Any]) -> None:
    titles = [title.partition(" (unsafe to roll back")[0] for title in said["actions"]]
    assert titles == ["Rename server.replics to replicas", "Ignore unknown-key on this line"]


def test_saving_applies_the_remaining_fixes(said: dict[str, Any]) -> None:
    assert said["saved"] == "server:\n  replicas: 3\nglobal:\n  logLevel: warn\n"


def test_keys_are_completed_with_their_default(said: dict[str, Any]) -> None:
    assert any(name.startswith("exposeGossipAndRPCPorts") for name in said["completed"])
    assert "  replicas: 3\n  exposeGossipAndRPCPorts: false\n" in said["written"]


def test_missing_server_is_reported_with_instructions(said: dict[str, Any]) -> None:
    assert "pip install 'chartgen[lsp]'" in said["told"] and "chartgen.command" in said["told"]
    assert "spawn no-such-chartgen" in said["told"]
