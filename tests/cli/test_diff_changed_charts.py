"""`diff --changed-since` compares all charts of the build file."""

import json
import subprocess
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen
from tests.support.json_output import parse_json_output

BUILD_FILE = """\
charts:
- name: consul-{cluster}
  values: [base.yaml, "clusters/{cluster}.yaml"]
"""


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    """Create a repository with six charts, one commit and uncommitted changes."""
    (tmp_path / "chartgen.yaml").write_text(BUILD_FILE)
    (tmp_path / "base.yaml").write_text("server: {replicas: 3}\n")
    (tmp_path / "clusters").mkdir()
    for name in "abcdef":
        (tmp_path / "clusters" / f"{name}.yaml").write_text(f"global: {{datacenter: {name}}}\n")
    identity = ("-c", "user.name=dev", "-c", "user.email=dev@example.com")
    for command in (("init", "--quiet"), ("add", "."), (*identity, "commit", "--quiet", "--message", "first")):
        subprocess.run(["git", *command], cwd=tmp_path, check=True)
    (tmp_path / "base.yaml").write_text("server: {replicas: 5}\n")
    (tmp_path / "clusters" / "b.yaml").write_text("global: {datacenter: b}\nserver: {storage: 20Gi}\n")
    (tmp_path / "clusters" / "c.yaml").write_text("server: {replica: 5}\n")
    (tmp_path / "clusters" / "d.yaml").unlink()
    (tmp_path / "clusters" / "new.yaml").write_text("{}\n")
    return tmp_path


def test_charts_with_the_same_change_share_a_row(repository: Path) -> None:
    done = run_chartgen("diff", "--changed-since", "HEAD", "--fail-on", "refused", cwd=repository)
    assert done.returncode == 1, done.stderr
    head, *rows = [line.split("  ") for line in done.stdout.splitlines() if line]
    assert head[0] == "charts"
    assert [row[0] for row in rows if row[0]] == [
        "consul-c",
        "consul-b",
        "consul-d",
        "consul-a, consul-e, consul-f",
        "consul-new",
    ]
    assert "rejected" in done.stdout and "server.replicas: 3 → 5" in done.stdout


def test_markdown_covers_all_charts_in_one_comment(repository: Path) -> None:
    done = run_chartgen("diff", "--changed-since", "HEAD", "--format", "markdown", cwd=repository)
    # one chart has errors
    assert done.returncode == 1, done.stderr
    assert done.stdout.startswith("### 7 charts changed\n")
    assert "`clusters/c.yaml:1:10`: " in done.stdout
    assert done.stdout.count("<details><summary>consul-") == 2
    assert "consul-b at HEAD → consul-b" in done.stdout and str(repository) not in done.stdout


def test_json_has_the_status_of_each_chart(repository: Path) -> None:
    done = run_chartgen("diff", "--changed-since", "HEAD", "--format", "json", cwd=repository)
    charts = {chart["name"]: chart for chart in parse_json_output("diff", done.stdout)["charts"]}
    assert {name: chart["what"] for name, chart in charts.items()} == {
        "consul-a": "changed", "consul-b": "changed", "consul-c": "wrong", "consul-d": "removed", "consul-e": "changed",
        "consul-f": "changed", "consul-new": "new",
    }  # fmt: skip
    assert charts["consul-a"]["settings"] == ["server.replicas: 3 → 5"]
    assert charts["consul-b"]["difference"]["consequence"] == "refused"
    one = json.loads(
        run_chartgen(
            "diff", "--changed-since", "HEAD", "--chart", "consul-a", "--format", "json", cwd=repository
        ).stdout
    )
    assert [chart["name"] for chart in one["charts"]] == ["consul-a"]


def test_unchanged_branch_reports_no_changes(repository: Path) -> None:
    subprocess.run(["git", "stash", "--quiet", "--include-untracked"], cwd=repository, check=True)
    assert (
        run_chartgen("diff", "--changed-since", "HEAD", cwd=repository).stdout == "No chart has changed since HEAD.\n"
    )
    done = run_chartgen("diff", "--changed-since", "nowhere", cwd=repository)
    assert done.returncode == 2 and "revision nowhere not found" in done.stderr
    assert run_chartgen("diff", "--changed-since", "HEAD", "old.yaml", "new.yaml", cwd=repository).returncode == 2
