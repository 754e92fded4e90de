"""Compile charts with patches."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen.chart import Chart
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Rejected
from chartgen.transforms import Transforms, patch_files
from chartgen.transforms.images import ImageRewrite
from chartgen.values import source
from tests.support import engine
from tests.support.paths import TESTS


def read_patches(text: str, name: str = "patches.yaml") -> patch_files.PatchFile:
    return patch_files.parse_patch_file(source.read_text(text, name), text)


def compile_with_patches(text: str, values: Any = None, images: ImageRewrite | None = None, **options: Any) -> Chart:
    alterations = Transforms(images, (read_patches(text),))
    given = pipeline.load_values(values or {})
    return pipeline.compile_sources(given, Options(transforms=alterations, **options))


def render_with_helm(chart: Chart, folder: Path) -> dict[tuple[str, str], Any]:
    """Return the objects that Helm renders for the release `mesh`."""
    made = engine.render_objects(chart.publish(folder).folder, release="mesh", namespace="consul")
    return {(data["kind"], data["metadata"]["name"]): data for data in made}


def list_patch_findings(text: str, values: Any = None) -> list[tuple[str, int]]:
    """Return the code and line of each finding about patches."""
    with pytest.raises(Rejected) as caught:
        compile_with_patches(text, values)
    return [(finding.code, finding.spans[0].line) for finding in caught.value.diagnostics]


REFUSED: dict[str, dict[str, Any]] = yaml.safe_load(
    (TESTS / "cases" / "patched" / "refused.yaml").read_text(encoding="utf-8")
)


def make_patch_file(name: str, way: str) -> str:
    """Return the patch file of a case."""
    kind, of = REFUSED[name]["of"]
    body = REFUSED[name][way]
    patch = {"kind": kind, "name": of, "json" if isinstance(body, list) else "merge": body}
    return "# one\n" + yaml.safe_dump({"patches": [patch]})
