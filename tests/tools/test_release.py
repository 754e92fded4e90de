"""`python -m tools.release` lists what is left to do before a release."""

import shutil
from pathlib import Path

import pytest

from tests.support.git import commit_all, git
from tests.support.paths import ROOT
from tools.release import find_release_blockers


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    for name in ("pyproject.toml", "CHANGELOG.md"):
        shutil.copy(ROOT / name, tmp_path / name)
    return commit_all(tmp_path)


def test_missing_steps_are_listed(checkout: Path) -> None:
    (checkout / "CHANGELOG.md").write_text("## 7.1.0 (unreleased)\n\n## 7.0.0 (2026-01-31)\n")
    text = "\n".join(find_release_blockers(checkout, "7.1.0"))
    assert "pyproject.toml has no [project.urls]" in text
    assert "section 7.1.0 has no date" in text
    assert "1 uncommitted change(s)" in text
    assert "no section 7.2.0" in "\n".join(find_release_blockers(checkout, "7.2.0"))
    git(checkout, "tag", "v7.1.0")
    assert "the tag v7.1.0 already exists; increase the version number" in find_release_blockers(checkout, "7.1.0")


def test_a_complete_release_has_no_obstacles(checkout: Path) -> None:
    with (checkout / "pyproject.toml").open("a") as file:
        file.write('\n[project.urls]\nSource = "https://code.example.com/chartgen"\n')
    (checkout / "CHANGELOG.md").write_text("## 7.1.0 (2026-01-31)\n")
    git(checkout, "commit", "--all", "--message", "a release")
    assert find_release_blockers(checkout, "7.1.0") == []
