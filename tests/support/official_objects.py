"""Objects that the official chart rendered, and charts that install them."""

import gzip
import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from tests.support.paths import ROOT

OBSERVED = ROOT.parent / "shared" / "conformance" / "data"
OBSERVED_1_21 = OBSERVED.with_name("1.21")
WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")


def read_json_lines(file: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in gzip.decompress(file.read_bytes()).splitlines()]


Observed = dict[str, tuple[dict[str, Any], list[dict[str, Any]]]]


def load_official_cases(names: Sequence[str], folder: Path = OBSERVED) -> Observed:
    """Return the values and objects of each case."""
    cases = {case["id"]: case for case in read_json_lines(folder / "cases.jsonl.gz") if case["id"] in names}
    expected = {
        case["id"]: case["objects"] for case in read_json_lines(folder / "expected.jsonl.gz") if case["id"] in names
    }
    wanted = {key for objects in expected.values() for key, _ in objects}
    objects = {
        seen["hash"]: seen["object"] for seen in read_json_lines(folder / "objects.jsonl.gz") if seen["hash"] in wanted
    }
    return {name: (cases[name], [objects[key] for key, _ in expected[name]]) for name in names}


def write_static_chart(objects: list[dict[str, Any]], folder: Path) -> Path:
    """Write a chart that installs exactly these objects."""
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text("apiVersion: v2\nname: consul\nversion: 2.0.3\n")
    for number, one in enumerate(objects):
        # escape text that looks like a template action
        text = json.dumps(one, ensure_ascii=False).replace("{{", '{{ "{{" }}')
        (folder / "templates" / f"{number:03}.yaml").write_text(text)
    return folder
