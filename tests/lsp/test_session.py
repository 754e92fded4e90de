"""In a random editing session, the server's diagnostics match `check` after every edit."""

import random
from pathlib import Path

import pytest
from lsprotocol import types as lsp

from chartgen.findings import Rejected
from chartgen.values import source
from tests.lsp.client import Client
from tests.support.lsp import STROKES, list_check_findings, summarize_diagnostics
from tests.support.paths import ROOT
from tests.support.sampling import sample_size

pytestmark = pytest.mark.slow

START = (ROOT / "benchmarks" / "values.yaml").read_text(encoding="utf-8")
# whole lines that change what other lines mean
LINES = [
    "  replicas: 2\n", "  enabled: false\n", "  enabled: true\n", "global:\n", "  tls:\n    enabled: false\n", "# 😀 é\n",
    "client:\n  enabled: true\n", "  image: a\n", "  logLevel: INFO\n", "x-a: &a {b: 1}\n", "  resources: *a\n",
    "  annotations: |\n    é: 1\n    😀: b\n", "  # chartgen: ignore[server-replicas-even] two\n", "  nodeMeta: {a: 1.10}\n",
    "ui:\n  service: {type: LoadBalancr}\n",
]  # fmt: skip


def draw_offset(text: str, draw: random.Random) -> int:
    """Return a random offset that does not split a CRLF."""
    offset = draw.randrange(len(text) + 1)
    return offset - (text[offset - 1 : offset + 1] == "\r\n")


@pytest.mark.parametrize(
    ("encoding", "end", "edits"), [("utf-16", "\n", 50), ("utf-8", "\r\n", 30), ("utf-32", "\n", 30)]
)
def test_diagnostics_match_check_after_every_edit(tmp_path: Path, encoding: str, end: str, edits: int) -> None:
    draw, text, equal = random.Random(7), START.replace("\n", end), 0
    good, broken = text, 0
    with Client(tmp_path, {"files": "all"}, () if encoding == "utf-16" else (encoding, "utf-16")) as client:
        assert client.initialized.capabilities.position_encoding == encoding
        client.open(text)
        for _ in range(sample_size(edits)):
            if draw.random() < 0.3:
                start = text.rfind("\n", 0, draw_offset(text, draw)) + 1
                stop, new = start, draw.choice(LINES).replace("\n", end)
            else:
                start = draw_offset(text, draw)
                is_typed = draw.random() < 0.7
                stop = start if is_typed else min(len(text), start + draw.randint(1, 30))
                stop -= stop > start and text[stop - 1 : stop + 1] == "\r\n"
                new = draw.choice(STROKES).replace("\n", end) if is_typed else ""
            text = text[:start] + new + text[stop:]
            client.change(text)
            try:
                source.read_text(text, "values.yaml")
            except Rejected:
                shown = client.told()
                assert any(one.severity == lsp.DiagnosticSeverity.Error for one in shown)
                broken += 1
                if draw.random() < 0.7 or broken > 2:
                    # undo the typo
                    client.change(good)
                    text = good
                    client.told()
                    broken = 0
                continue
            assert summarize_diagnostics(client.told()) == list_check_findings(text), text
            good, equal, broken = text, equal + 1, 0
    assert equal > edits / 4
    assert client.logged == []
