"""Commands that export a release read its deployed revision, not a later one that failed."""

import re
from pathlib import Path

from chartgen.publishing.next_step import format_install_values_flag
from chartgen.target import Target
from chartgen.target.helm_get import format_revision_lookup
from tests.support.commands import run_chartgen
from tests.support.paths import ROOT

LOOKUP = format_revision_lookup("consul", "consul")


def test_documented_exports_select_the_deployed_revision() -> None:
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    blocks = [block for page in pages for block in re.findall(r"(?s)```sh\n(.*?)```", page.read_text("utf-8"))]
    exports = [(block, line) for block in blocks for line in re.findall(r"helm get (?:manifest|values).*", block)]
    assert exports
    for block, line in exports:
        assert f"REVISION={LOOKUP}" in block and '--revision "$REVISION"' in line


def test_printed_exports_select_the_deployed_revision(tmp_path: Path) -> None:
    target = ("--release", "consul", "--namespace", "consul")
    (tmp_path / "running.yaml").write_text(run_chartgen("render", *target, "--set", "ui.enabled=true").stdout)
    steps = run_chartgen("diff", "running.yaml", "server.storage=20Gi", *target, cwd=tmp_path).stdout
    assert f'--revision "{LOOKUP}" > running-values.yaml' in steps
    assert format_install_values_flag(Target("consul", "consul")).endswith(f'--revision "{LOOKUP}")')
