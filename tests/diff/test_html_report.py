"""HTML reports are self-contained and escape user input."""

import re
from html.parser import HTMLParser
from pathlib import Path

from tests.support.commands import run_chartgen


class PageParser(HTMLParser):
    """Collects a page's text, and the resources and scripts that it loads."""

    def __init__(self) -> None:
        super().__init__()
        self.loaded: list[str] = []
        self.text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = dict(attrs)
        if tag in ("script", "link", "img", "iframe") or any(name.startswith("on") for name in given):
            self.loaded.append(tag)

    def handle_data(self, data: str) -> None:
        self.text += data


def test_report_is_self_contained_and_escapes_text(tmp_path: Path) -> None:
    evil = "<img src=x onerror=alert(1)>"
    (tmp_path / "values.yaml").write_text(
        f"server: {{replicas: 3}}\nclient: {{enabled: true, extraLabels: {{note: '{evil}'}}}}\n"
    )
    done = run_chartgen("page", "-f", "values.yaml", "--lenient", "--output-file", "consul.html", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    text = (tmp_path / "consul.html").read_text("utf-8")
    page = PageParser()
    page.feed(text)
    assert page.loaded == [] and evil in page.text
    assert not re.search(r"https?://(?!www\.w3\.org/2000/svg)", text)
    assert "values.yaml:1" in page.text


def test_report_shows_an_upgrade(tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text("server: {replicas: 3}\n")
    (tmp_path / "new.yaml").write_text("server: {replicas: 3, storage: 20Gi}\n")
    done = run_chartgen("page", "-f", "new.yaml", "--from", "old.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert "Upgrade impact" in done.stdout and "The upgrade will be rejected" in done.stdout
    alone = run_chartgen("page", "-f", "new.yaml", "--format", "svg", cwd=tmp_path)
    assert alone.stdout.startswith("<svg") and "± Servers" not in alone.stdout
