"""Compile charts with patches."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen.chart import Chart
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Rejected
from chartgen.transforms import Alterations, patch_files
from chartgen.transforms.images import Renaming
from chartgen.values import source
from tests.support import engine
from tests.support.paths import TESTS


def read(text: str, name: str = "patches.yaml") -> patch_files.Patches:
    return patch_files.of(source.read_text(text, name), text)


def built(text: str, values: Any = None, images: Renaming | None = None, **options: Any) -> Chart:
    alterations = Alterations(images, (read(text),))
    given = pipeline.read(values or {})
    return pipeline.compile_sources(given, Options(alterations=alterations, **options))


def installed(chart: Chart, folder: Path) -> dict[tuple[str, str], Any]:
    """Return the objects that Helm renders for the release `mesh`."""
    made = engine.objects(chart.publish(folder).folder, release="mesh", namespace="consul")
    return {(data["kind"], data["metadata"]["name"]): data for data in made}


def codes(text: str, values: Any = None) -> list[tuple[str, int]]:
    """Return the code and line of each finding about patches."""
    with pytest.raises(Rejected) as caught:
        built(text, values)
    return [(finding.code, finding.spans[0].line) for finding in caught.value.diagnostics]


REFUSED: dict[str, dict[str, Any]] = yaml.safe_load(
    (TESTS / "cases" / "patched" / "refused.yaml").read_text(encoding="utf-8")
)


def file_of(name: str, way: str) -> str:
    """Return the patch file of a case."""
    kind, of = REFUSED[name]["of"]
    body = REFUSED[name][way]
    patch = {"kind": kind, "name": of, "json" if isinstance(body, list) else "merge": body}
    return "# one\n" + yaml.safe_dump({"patches": [patch]})
