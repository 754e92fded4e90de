"""`chartgen lsp` in Helix, configured as in docs/guides/editors.md."""

import os
import re
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from chartgen.schema import bundled_paths
from tests.support.terminal import Terminal

MISSING = [program for program in ("hx", "tmux") if shutil.which(program) is None]
pytestmark = pytest.mark.skipif(bool(MISSING), reason=f"not installed: {', '.join(MISSING)}")

WRONG = "server:\n  replics: 3\nglobal:\n  logLevel: warning\n"


@pytest.fixture
def helix(tmp_path: Path) -> Iterator[Terminal]:
    """Open a values file in Helix and wait for its diagnostics."""
    documented = re.search(
        r"```toml\n(\[language-server\.chartgen\]\n.*?)```",
        (bundled_paths.ROOT / "docs" / "guides" / "editors.md").read_text(),
        re.S,
    )
    assert documented is not None
    settings = tmp_path / "config" / "helix" / "languages.toml"
    settings.parent.mkdir(parents=True)
    settings.write_text(documented[1])
    (tmp_path / "chartgen.yaml").write_text("charts: []\n")
    (tmp_path / "values.yaml").write_text(WRONG)
    environment = {
        **os.environ,
        "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}",
        "PYTHONPATH": str(bundled_paths.ROOT),
        "XDG_CONFIG_HOME": str(tmp_path / "config"),
        "XDG_CACHE_HOME": str(tmp_path / "cache"),
        "TERM": "xterm-256color",
    }
    with Terminal("hx values.yaml", tmp_path, environment) as terminal:
        terminal.wait_for("rules that read server.replicas")
        yield terminal


def test_findings_are_shown_at_their_lines(helix: Terminal) -> None:
    helix.press("j", "l", "l")
    screen = helix.wait_for("unknown key server.replics", "(unknown-key)")
    assert re.search(r"^●\s+2\s", screen, re.M) and re.search(r"^●\s+4\s", screen, re.M)


def test_hover_is_shown(helix: Terminal) -> None:
    helix.press("3", "j", "l", "l", "Space", "k")
    helix.wait_for("global.logLevel", "set by: values.yaml:4")


def test_code_actions_fix_findings(helix: Terminal, tmp_path: Path) -> None:
    helix.press("j", "l", "l", "Space", "a")
    helix.wait_for("Rename server.replics to replicas", "Ignore unknown-key on this line", "Apply all safe fixes")
    helix.press("Enter")
    helix.wait_for("replicas: 3")
    helix.press("2", "j", "Space", "a")
    helix.wait_for("Change global.logLevel to warn")
    helix.press("Enter")
    helix.wait_for("logLevel: warn\n")
    helix.write(":write")
    helix.press("Enter")
    helix.wait_for("written")
    assert (tmp_path / "values.yaml").read_text() == "server:\n  replicas: 3\nglobal:\n  logLevel: warn\n"


def test_keys_are_completed_with_their_default(helix: Terminal) -> None:
    helix.press("j", "o")
    helix.write("exposeG")
    helix.wait_for("exposeGossipAndRPCPorts")
    helix.press("Tab")
    helix.wait_for("exposeGossipAndRPCPorts: false")
