"""Collect the sources of the documentation site in `build/docs`: `python -m tools.site`.

Pages link to files outside `docs/`, such as examples and the changelog, which a site generator cannot follow. Each of
these files becomes a page of the site, so the same links work in the repository and on the site.
"""

import os
import re
import shutil
import sys
from pathlib import Path

_ROOT = Path(__file__).resolve().parent.parent
# code comes first, so that text inside it is not taken for a link
_CODE_OR_LINK = re.compile(r"^ *```.*?^ *```|`[^`\n]*`|\]\((?P<target>[^\s():#]+)(?=[#)])", re.MULTILINE | re.DOTALL)
_COPIED_SUFFIXES = (".svg", ".css")


class BrokenLinkError(Exception):
    """Raised when a page links to a path that is not a file in the repository."""


def collect_site_sources(root: Path) -> dict[Path, str]:
    """Return the content of the files in `docs/` and of all linked files, keyed by path in the site."""
    sources: dict[Path, str] = {}
    pending = [path for path in (root / "docs").rglob("*") if path.suffix in (".md", *_COPIED_SUFFIXES)]
    while pending:
        file = pending.pop()
        site_path = _get_site_path(file, root)
        if site_path in sources:
            continue
        text = file.read_text(encoding="utf-8")
        if file.suffix == ".md":
            text, linked_files = _rewrite_links(text, file, root)
            pending += linked_files
        elif file.suffix not in _COPIED_SUFFIXES:
            text = f"# {file.relative_to(root).as_posix()}\n\n````{file.suffix[1:]}\n{text.rstrip()}\n````\n"
        sources[site_path] = text
    return sources


def _get_site_path(file: Path, root: Path) -> Path:
    if file.is_relative_to(root / "docs"):
        return file.relative_to(root / "docs")
    path = "repository" / file.relative_to(root)
    return path if file.suffix in (".md", *_COPIED_SUFFIXES) else path.with_name(f"{path.name}.md")


def _rewrite_links(text: str, page: Path, root: Path) -> tuple[str, list[Path]]:
    """Point a page's relative links at their paths in the site. Return the new text and the linked files."""
    linked_files = []

    def rewrite_link(match: re.Match[str]) -> str:
        if not match["target"]:
            return match[0]
        file = (page.parent / match["target"]).resolve()
        if not (file.is_file() and file.is_relative_to(root)):
            raise BrokenLinkError(f"{page.relative_to(root)}: {match['target']} is not a file in the repository")
        linked_files.append(file)
        target = os.path.relpath(_get_site_path(file, root), _get_site_path(page, root).parent)
        return f"]({Path(target).as_posix()}"

    return _CODE_OR_LINK.sub(rewrite_link, text), linked_files


def main() -> None:
    """Replace `build/docs` with the current sources."""
    try:
        sources = collect_site_sources(_ROOT)
    except BrokenLinkError as error:
        sys.exit(f"error: {error}")
    directory = _ROOT / "build" / "docs"
    shutil.rmtree(directory, ignore_errors=True)
    for path, text in sources.items():
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
        (directory / path).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
