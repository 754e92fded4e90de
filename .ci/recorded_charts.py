"""Write stand-ins for the official charts from recorded objects: `.ci/recorded_charts.py RECORDINGS DIRECTORY`.

A stand-in renders the recorded objects for the values of one adoption test, and rejects all other values. This lets CI
run those tests where it cannot download the official charts.
"""

import gzip
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from conformance import RECORDED_VERSIONS, format_images

from tests.support import answering_chart
from tests.support.official_release import CHART_VERSIONS

# for each Consul version, the subdirectory of its recordings and the case that the tests use
CASES = {"1.21": ("1.21", "scenario/default@consul-ns"), "2.0": ("data", "scenario/secure-all@consul-ns")}


def read_records(file: Path) -> Iterator[dict[str, Any]]:
    return map(json.loads, gzip.decompress(file.read_bytes()).splitlines())


def load_case(directory: Path, case_id: str) -> answering_chart.Answer:
    """Return a recorded case's values and objects."""
    case = next(record for record in read_records(directory / "cases.jsonl.gz") if record["id"] == case_id)
    expected = next(record for record in read_records(directory / "expected.jsonl.gz") if record["id"] == case_id)
    objects = {record["hash"]: record["object"] for record in read_records(directory / "objects.jsonl.gz")}
    return case["values"], [objects[digest] for digest, _ in expected["objects"]]


def main() -> None:
    recordings, destination = map(Path, sys.argv[1:])
    for consul, (subdirectory, case_id) in CASES.items():
        version = CHART_VERSIONS[consul]
        metadata = {"version": version, "appVersion": RECORDED_VERSIONS[consul][0]}
        case = load_case(recordings / subdirectory, case_id)
        answering_chart.write(destination / f"consul-{version}", metadata, {"global": format_images(consul)}, [case])


if __name__ == "__main__":
    main()
