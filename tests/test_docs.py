"""The documentation's links, navigation and lists match the repository."""

import json
import re
from pathlib import Path

import pytest

from chartgen.explain.lookup import find_key_by_name
from tests.support.paths import ROOT

DOCS = ROOT / "docs"
SECTION_PAGES = sorted(DOCS.glob("*/*.md"))
PAGES = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", ROOT / "examples/README.md", DOCS / "index.md", *SECTION_PAGES]


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def find_anchors(page: Path) -> set[str]:
    """Return the anchors that GitHub generates for a page's headings."""
    headings = re.findall(r"^#+ (.*)", read(page), re.M)
    return {re.sub(r"[^\w -]", "", heading).strip().lower().replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", [*PAGES, ROOT / "CHANGELOG.md"], ids=lambda page: page.relative_to(ROOT).as_posix())
def test_links_resolve(page: Path) -> None:
    for target, anchor in re.findall(r"\]\(([^)#\s]*)(?:#([^)]*))?\)", read(page)):
        if "://" not in target:
            linked = page.parent / target if target else page
            assert linked.exists(), target
            assert not anchor or anchor in find_anchors(linked), f"{target}#{anchor}"


@pytest.mark.parametrize("listing", ["docs/index.md", "zensical.toml"])
def test_every_page_is_listed(listing: str) -> None:
    names = [page.relative_to(DOCS).as_posix() for page in SECTION_PAGES]
    assert [name for name in names if name not in read(ROOT / listing)] == []


def test_source_paths_in_contributor_pages_exist() -> None:
    text = "".join(map(read, [ROOT / "CONTRIBUTING.md", *DOCS.glob("contributing/*.md")]))
    paths = set(re.findall(r"`(\w+/(?:[\w/.-]+(?:/|\.py|\.yaml))?)`", text))
    assert paths
    assert [path for path in paths if not ((ROOT / path).exists() or (ROOT / "chartgen" / path).exists())] == []


def test_every_component_is_documented() -> None:
    documented = re.findall(r"^\| `([a-z-]+)` \|", read(DOCS / "reference/components.md"), re.M)
    components = [path.name for path in (ROOT / "templates").iterdir() if path.name[0] != "_" and path.is_dir()]
    assert sorted(documented) == sorted(components)


def test_keys_on_the_components_page_exist() -> None:
    text = read(DOCS / "reference/components.md")
    keys = re.findall(r"`((?:global|server|client|ui|dns|connectInject|[a-z]+[A-Z]\w*)(?:\.\w+)+)`", text)
    assert keys
    assert [key for key in keys if find_key_by_name(key) is None] == []


def test_every_build_file_key_is_documented() -> None:
    schema = json.loads(read(ROOT / "schema/chartgen.schema.json"))["properties"]
    text = read(DOCS / "reference/build-file.md")
    assert [key for key in [*schema, *schema["defaults"]["properties"]] if f"`{key}`" not in text] == []


def test_every_example_is_documented() -> None:
    text = read(ROOT / "examples/README.md")
    for path in [*(ROOT / "examples").glob("*.yaml"), *(ROOT / "examples/workloads").glob("*.yaml")]:
        assert f"({path.relative_to(ROOT / 'examples').as_posix()})" in text, path


def test_pages_refer_only_to_released_tags() -> None:
    released = set(re.findall(r"^## (\S+) \(\d{4}-", read(ROOT / "CHANGELOG.md"), re.M))
    for page in [*PAGES, ROOT / "ci/gitlab.yml"]:
        # `git tag` creates the tag
        text = re.sub(r"`git tag .*?`", "", read(page))
        versions = re.findall(r"(?:\bchartgen(?:==|@v|/raw/v)|\brev: v)([\d.]+\d)", text)
        assert set(versions) <= released, page.name
