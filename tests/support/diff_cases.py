"""The pairs of manifests in tests/cases/compared."""

from pathlib import Path
from typing import Any

import yaml12

from tests.support.paths import TESTS

CASES = sorted((TESTS / "cases" / "compared").iterdir())


def read_objects(file: Path) -> list[dict[str, Any]]:
    return [one for one in yaml12.parse_yaml(file.read_text(encoding="utf-8"), multi=True) if one]
