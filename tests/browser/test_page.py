"""HTML reports and diagrams in Chromium have no overlap, overflow or console errors."""

import itertools
import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from chartgen import compile
from chartgen.diagram.svg import render_svg
from chartgen.diagram.topology import derive_topology
from tests.support import compiled
from tests.support.commands import run_chartgen
from tests.support.paths import ROOT

CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")
OPTIONS = (
    "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync", "--enable-logging=stderr", "--virtual-time-budget=3000", "--dump-dom",
)  # fmt: skip
# finds elements that overflow the window or their box, and overlapping text
MEASURE = """
<script>
const found = {wide: Math.max(0, document.documentElement.scrollWidth - innerWidth), out: [], over: []};
const box = (node) => node.getBoundingClientRect();
for (const picture of document.querySelectorAll("svg")) {
  const texts = [...picture.querySelectorAll("text")];
  for (const group of picture.querySelectorAll("g")) {
    const edge = box(group.querySelector("rect"));
    for (const text of group.querySelectorAll("text"))
      if (box(text).right > edge.right || box(text).bottom > edge.bottom) found.out.push(text.textContent);
  }
  texts.forEach((one, at) => texts.slice(at + 1).forEach((other) => {
    const [a, b] = [box(one), box(other)];
    if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 3 && b.top < a.bottom - 3)
      found.over.push(one.textContent + " / " + other.textContent);
  }));
}
document.body.insertAdjacentHTML("beforeend", "<pre id=measured></pre>");
document.getElementById("measured").textContent = JSON.stringify(found);
</script>
"""

pytestmark = pytest.mark.skipif(CHROMIUM is None, reason="there is no Chromium here")


def measure_page(text: str, folder: Path, width: int) -> Any:
    """Return the browser's measurements at a window width. Fail on console output."""
    (folder / "page.html").write_text(text.replace("</body>", f"{MEASURE}</body>"), encoding="utf-8")
    # Chromium does not start for root without this
    root = ("--no-sandbox",) if os.geteuid() == 0 else ()
    done = subprocess.run(
        [str(CHROMIUM), *OPTIONS, *root, f"--user-data-dir={folder / 'profile'}", f"--window-size={width},2000",
         (folder / "page.html").as_uri()],
        capture_output=True, text=True, timeout=120,
    )  # fmt: skip
    assert "CONSOLE" not in done.stderr, done.stderr
    found = re.search(r'<pre id="measured">(.*?)</pre>', done.stdout, re.DOTALL)
    assert found, done.stderr[-2000:]
    return json.loads(found[1].replace("&amp;", "&").replace("&lt;", "<").replace("&gt;", ">"))


# Chromium's own windows are at least 500 pixels wide
@pytest.mark.parametrize("width", [500, 1400])
def test_diagram_text_does_not_overlap(width: int, tmp_path: Path) -> None:
    states = [
        derive_topology([data for _, data in compile(path, strict=False).objects()]) for path in compiled.EXAMPLES
    ]
    pictures = [render_svg(state) for state in states] + [
        render_svg(new, old) for old, new in itertools.pairwise(states)
    ]
    rows = "".join(f'<div style="width: 34rem">{picture}</div>' for picture in pictures)
    found = measure_page(f"<!doctype html><meta charset=utf-8><body>{rows}</body>", tmp_path, width)
    assert (found["out"], found["over"]) == ([], [])


@pytest.mark.parametrize("width", [500, 1400])
@pytest.mark.parametrize("more", [(), ("--from", str(ROOT / "examples" / "default.yaml"))], ids=["state", "change"])
def test_report_fits_the_window(more: tuple[str, ...], width: int, tmp_path: Path) -> None:
    # the name of the file is in the title
    values = tmp_path / f"{'a-long-name-' * 8}.yaml"
    values.write_bytes((ROOT / "examples" / "gateways.yaml").read_bytes())
    made = run_chartgen("page", "-f", str(values), *more)
    assert made.returncode == 0, made.stderr
    assert measure_page(made.stdout, tmp_path, width) == {"wide": 0, "out": [], "over": []}
