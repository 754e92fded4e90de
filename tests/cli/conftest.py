from pathlib import Path

import pytest


@pytest.fixture
def in_tmp_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run the test in an empty directory."""
    directory = tmp_path / "repository"
    directory.mkdir()
    monkeypatch.chdir(directory)
