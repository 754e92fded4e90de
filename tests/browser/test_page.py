"""HTML reports and diagrams in Chromium have no overlap, overflow or console errors."""

import html
import itertools
import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from chartgen.diagram.svg import render_svg
from chartgen.network.topology import derive_topology
from tests.support import compiled
from tests.support.commands import run_chartgen
from tests.support.networks import get_objects
from tests.support.paths import ROOT

CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")
OPTIONS = (
    "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync", "--enable-logging=stderr", "--virtual-time-budget=3000", "--dump-dom",
)  # fmt: skip
# finds elements that overflow the window or their box, overlapping text, and diagram text that is scaled down too far
MEASURE = """
<script>
addEventListener("load", () => {
  const found = {wide: Math.max(0, document.documentElement.scrollWidth - innerWidth), out: [], over: [], small: 0};
  const box = (node) => node.getBoundingClientRect();
  const pictures = [...document.querySelectorAll("svg")].filter((picture) => box(picture).width);
  found.visible = pictures.length;
  for (const picture of pictures) {
    found.small += box(picture).width < 0.9 * picture.viewBox.baseVal.width;
    for (const group of picture.querySelectorAll("g.box, g.label")) {
      const edge = box([...group.querySelectorAll("rect:not(.tag)")].at(-1));
      for (const text of group.querySelectorAll("text:not(.tag)"))
        if (box(text).left < edge.left || box(text).right > edge.right || box(text).bottom > edge.bottom + 1)
          found.out.push(text.textContent);
    }
    const texts = [...picture.querySelectorAll("text")].map((text) => [text.textContent, box(text)]);
    texts.forEach(([one, a], at) => texts.slice(at + 1).forEach(([other, b]) => {
      if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 3 && b.top < a.bottom - 3)
        found.over.push(one + " / " + other);
    }));
  }
  parent.document.getElementById("measured").textContent = JSON.stringify(found);
});
</script>
"""
FLAWLESS = {"wide": 0, "out": [], "over": [], "small": 0}

pytestmark = pytest.mark.skipif(CHROMIUM is None, reason="there is no Chromium here")


def measure_page(text: str, folder: Path, width: int) -> Any:
    """Return the browser's measurements at a window width. Fail on console output."""
    # a frame, because Chromium's own windows are at least 500 pixels wide
    content = html.escape(text.replace("</body>", f"{MEASURE}</body>"))
    frame = f'<pre id="measured"></pre><iframe width="{width}" height="900" srcdoc="{content}"></iframe>'
    (folder / "page.html").write_text(f"<!doctype html><meta charset=utf-8>{frame}", encoding="utf-8")
    # Chromium does not start for root without this
    root = ("--no-sandbox",) if os.geteuid() == 0 else ()
    done = subprocess.run(
        [str(CHROMIUM), *OPTIONS, *root, f"--user-data-dir={folder / 'profile'}", "--hide-scrollbars",
         (folder / "page.html").as_uri()],
        capture_output=True, text=True, timeout=120,
    )  # fmt: skip
    assert "CONSOLE" not in done.stderr, done.stderr
    found = re.search(r'<pre id="measured">(.*?)</pre>', done.stdout, re.DOTALL)
    assert found, done.stderr[-2000:]
    return json.loads(html.unescape(found[1]))


@pytest.mark.parametrize("width", [360, 1400])
def test_diagram_text_does_not_overlap(width: int, tmp_path: Path) -> None:
    states = [derive_topology(get_objects(path)) for path in compiled.EXAMPLES]
    pairs = [*((None, state) for state in states), *itertools.pairwise(states)]
    pictures = "".join(f"<div>{render_svg(new, old, is_narrow=width == 360)}</div>" for old, new in pairs)
    assert measure_page(f"<!doctype html><body>{pictures}</body>", tmp_path, width) == {
        **FLAWLESS,
        "visible": len(pairs),
    }


@pytest.mark.parametrize("width", [360, 1400])
@pytest.mark.parametrize("more", [(), ("--from", str(ROOT / "examples" / "default.yaml"))], ids=["state", "change"])
def test_report_fits_the_window(more: tuple[str, ...], width: int, tmp_path: Path) -> None:
    # the name of the file is in the title
    values = tmp_path / f"{'a-long-name-' * 8}.yaml"
    values.write_bytes((ROOT / "examples" / "gateways.yaml").read_bytes())
    made = run_chartgen("page", "-f", str(values), *more)
    assert made.returncode == 0, made.stderr
    assert measure_page(made.stdout, tmp_path, width) == {**FLAWLESS, "visible": 1}
