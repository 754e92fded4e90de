"""What the pages say: links, settings, components and examples that are there."""

import re
from pathlib import Path

import pytest

from chartgen.explain.lookup import setting_named
from tests.support.paths import ROOT

PAGES = [
    ROOT / "README.md",
    ROOT / "CONTRIBUTING.md",
    *(ROOT / "docs").glob("*/*.md"),
    ROOT / "examples" / "README.md",
]


def test_every_component_is_told() -> None:
    told = re.findall(
        r"^\| `([a-z-]+)` \|", (ROOT / "docs" / "reference" / "components.md").read_text(encoding="utf-8"), re.M
    )
    there = [path.name for path in (ROOT / "templates").iterdir() if path.name[0] != "_" and path.is_dir()]
    assert sorted(told) == sorted(there)


def test_each_folder_of_the_package_has_tests_that_import_it() -> None:
    """CONTRIBUTING.md finds the tests of a folder by their imports."""
    tests = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "tests").rglob("test_*.py"))
    folders = [path.parent.name for path in (ROOT / "chartgen").glob("*/__init__.py")]
    assert folders and [name for name in folders if not re.search(rf"chartgen.*\b{name}\b", tests)] == []


def test_named_settings_are_there() -> None:
    text = (ROOT / "docs" / "reference" / "components.md").read_text(encoding="utf-8")
    named = re.findall(r"`((?:global|server|client|ui|dns|connectInject|[a-z]+[A-Z]\w*)(?:\.\w+)+)`", text)
    assert named
    assert [one for one in named if setting_named(one) is None] == []


def anchors(page: Path) -> set[str]:
    """The anchors of a page's headings, as GitHub makes them."""
    headings = re.findall(r"^#+ (.*)", page.read_text(encoding="utf-8"), re.M)
    return {re.sub(r"[^\w -]", "", heading).strip().lower().replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_links_lead_somewhere(page: Path) -> None:
    links = re.findall(r"\]\(([^)#\s]*)(?:#([^)]*))?\)", page.read_text(encoding="utf-8"))
    for target, anchor in links:
        if "://" not in target:
            there = page.parent / target if target else page
            assert there.exists(), target
            assert not anchor or anchor in anchors(there), f"{target}#{anchor}"


def test_every_example_is_told() -> None:
    text = (ROOT / "examples" / "README.md").read_text(encoding="utf-8")
    for path in [*(ROOT / "examples").glob("*.yaml"), *(ROOT / "examples" / "workloads").glob("*.yaml")]:
        assert f"({path.relative_to(ROOT / 'examples').as_posix()})" in text, path


def test_no_page_names_a_tag_before_its_release() -> None:
    released = set(re.findall(r"^## (\S+) \(\d{4}-", (ROOT / "CHANGELOG.md").read_text(encoding="utf-8"), re.M))
    for page in [*PAGES, ROOT / "ci" / "gitlab.yml"]:
        # `git tag` makes the tag
        text = re.sub(r"`git tag .*?`", "", page.read_text(encoding="utf-8"))
        named = re.findall(r"\bchartgen(?:==|@v|/raw/v)([\d.]+\d)|\brev: v([\d.]+\d)", text)
        assert {one or other for one, other in named} <= released, page.name
