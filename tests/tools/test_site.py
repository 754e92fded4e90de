"""The sources of the documentation site."""

from pathlib import Path

import pytest

from tools.site import BrokenLinkError, collect_site_sources


def collect(root: Path, files: dict[str, str]) -> dict[str, str]:
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")
    return {path.as_posix(): text for path, text in collect_site_sources(root).items()}


def test_linked_files_outside_docs_become_pages(tmp_path: Path) -> None:
    files = {
        "docs/guides/a.md": "[examples](../../examples/README.md#all)",
        "examples/README.md": "[secure](secure.yaml), [guide](../docs/guides/a.md)",
        "examples/secure.yaml": "server: {}\n",
        "examples/unlinked.yaml": "{}\n",
    }
    assert collect(tmp_path, files) == {
        "guides/a.md": "[examples](../repository/examples/README.md#all)",
        "repository/examples/README.md": "[secure](secure.yaml.md), [guide](../../guides/a.md)",
        "repository/examples/secure.yaml.md": "# examples/secure.yaml\n\n````yaml\nserver: {}\n````\n",
    }


def test_urls_anchors_and_code_are_unchanged(tmp_path: Path) -> None:
    text = "[url](https://example.com/a.md) [anchor](#top) `[a](b)`\n\n```python\nhandlers[0](event)\n```\n"
    assert collect(tmp_path, {"docs/index.md": text}) == {"index.md": text}


@pytest.mark.parametrize("target", ["missing.md", "../docs"])
def test_link_that_is_not_to_a_file_is_rejected(tmp_path: Path, target: str) -> None:
    with pytest.raises(BrokenLinkError, match=f"index.md: {target} is not a file"):
        collect(tmp_path, {"docs/index.md": f"[link]({target})"})
