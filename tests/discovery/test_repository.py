"""Listing and reading a repository's files."""

from pathlib import Path

import pytest

from chartgen.discovery.repository import Repository


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    root = tmp_path / "repository"
    for name in (".git", "live/generated", "modules"):
        (root / name).mkdir(parents=True)
    (root / ".gitignore").write_text("generated/\n")
    (root / "live/main.tf").write_bytes(b"\xef\xbb\xbfhelm_release\r\n")
    (root / "live/generated/values.yaml").write_text("a: 1\n")
    (root / "modules/other.tf").write_text("aws_instance\n")
    (tmp_path / "outside.yaml").write_text("a: 1\n")
    monkeypatch.chdir(root)
    return root


def test_files_are_found_by_suffix_and_content(root: Path) -> None:
    assert Repository().find_files((".tf", ".yaml")) == ["live/main.tf", "modules/other.tf"]
    assert Repository().find_files(".tf", "helm_release") == ["live/main.tf"]


def test_names_are_relative_to_the_current_directory(root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir("live")
    assert Repository().find_files(".tf") == ["../modules/other.tf", "main.tf"]


def test_text_has_no_byte_order_mark_or_carriage_returns(root: Path) -> None:
    assert Repository().read_text("live/main.tf") == "helm_release\n"


def test_nothing_outside_the_repository_is_read(root: Path) -> None:
    (root / "link.yaml").symlink_to(root.parent / "outside.yaml")
    repository = Repository()
    assert repository.resolve("live", "../modules/other.tf") == "modules/other.tf"
    assert repository.resolve("live", "../../outside.yaml") is None
    assert repository.read_text("link.yaml") is None


def test_unsaved_buffers_hide_and_add_files(root: Path) -> None:
    repository = Repository(buffers={str(root / "live/main.tf"): "edited", "live/new.tf": "edited"})
    assert repository.find_files(".tf", "edited") == ["live/main.tf", "live/new.tf"]


@pytest.mark.parametrize("pattern", ["!", "modules\\", "[z-a]"])
def test_invalid_gitignore_pattern_matches_nothing(root: Path, pattern: str) -> None:
    (root / ".gitignore").write_text(f"{pattern}\ngenerated/\n")
    assert Repository().find_files((".tf", ".yaml")) == ["live/main.tf", "modules/other.tf"]
