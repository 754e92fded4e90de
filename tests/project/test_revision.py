"""A revision shows the files that a checkout of it has."""

import shutil
from pathlib import Path

import pytest

from chartgen.findings import Rejected
from chartgen.project.file_source import DiskFiles
from chartgen.project.revision import Revision
from tests.support.repository import commit, git


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """Create a repository with a submodule and links to directories. Return its commit."""
    for name in ("library", "main"):
        (tmp_path / name).mkdir()
        monkeypatch.chdir(tmp_path / name)
        commit({f"{name}/base.yaml": f"{name}\n"})
    git("submodule", "add", str(tmp_path / "library"), "vendor")
    Path("common").symlink_to("vendor/library")
    Path("main/sibling").symlink_to("../common")
    Path("cycle").symlink_to("cycle")
    return commit()


@pytest.mark.parametrize("pattern", ["*/*.yaml", "**/base.yaml", "common/*", "main/sibling/base.yaml", "cycle/*"])
def test_links_and_submodules_match_as_on_disk(repository: str, pattern: str) -> None:
    revision, disk = Revision(repository), DiskFiles()
    assert {path: revision.read(path) for path in revision.find_matches(pattern)} == {
        path: disk.read(path) for path in disk.find_matches(pattern)
    }


def test_submodule_is_read_at_its_recorded_commit(repository: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as patch:
        patch.chdir("vendor")
        commit({"library/base.yaml": "changed\n"})
    assert Revision(repository).read("common/base.yaml") == b"library\n"


def test_file_of_an_unfetched_submodule_commit_is_unreadable_not_absent(
    repository: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    shutil.rmtree("vendor")
    Path("vendor").mkdir()
    with monkeypatch.context() as patch:
        patch.chdir("vendor")
        commit({"library/base.yaml": "other history\n"})
    revision = Revision(repository)
    assert revision.has("common/base.yaml")
    with pytest.raises(Rejected, match="not fetched"):
        revision.read("common/base.yaml")
