"""Cached charts for the examples and the sets in tests/cases/compiled."""

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import chartgen
from tests.support.paths import ROOT, TESTS

EXAMPLES = sorted((ROOT / "examples").glob("*.yaml"))
SETS = sorted((TESTS / "cases" / "compiled").glob("*.yaml"))


@cache
def get_chart(path: Path) -> chartgen.Chart:
    """Compile a values file once."""
    return chartgen.compile(path)


def list_objects(path: Path) -> list[tuple[str, Any]]:
    """Return each output file and object for the release `mesh` in the namespace `consul`."""
    return list(get_chart(path).objects("mesh", "consul", upgrade=True))


def find_containers(node: Any) -> Iterator[dict[str, Any]]:
    """Yield every container in an object, at any depth."""
    if isinstance(node, dict):
        for key, item in node.items():
            if key in ("containers", "initContainers") and isinstance(item, list):
                yield from item
            yield from find_containers(item)
    elif isinstance(node, list):
        for item in node:
            yield from find_containers(item)
