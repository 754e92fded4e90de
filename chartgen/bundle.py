"""Access to the files that ship with chartgen: next to the package in a checkout, inside it in a wheel.

This module avoids pathlib, which takes longer to import than a values file takes to check.
`chartgen.schema.bundled_paths` has the directories as `Path` objects.
"""

import json
import os.path
from functools import cache
from typing import Any

_PACKAGE = os.path.dirname(os.path.abspath(__file__))
_BUNDLE_DIRECTORY = os.path.join(_PACKAGE, "_bundle")
INSTALLED = os.path.isdir(_BUNDLE_DIRECTORY)
ROOT = _BUNDLE_DIRECTORY if INSTALLED else os.path.dirname(_PACKAGE)


def read_bundled_file(name: str) -> bytes:
    """Read a bundled file by its path relative to the root, such as `schema/defaults.json`."""
    with open(os.path.join(ROOT, name), "rb") as file:
        return file.read()


@cache
def load_table(name: str) -> Any:
    """Load a JSON file from `schema/` by its stem, such as `versions`. The result is cached: do not modify it."""
    return json.loads(read_bundled_file(f"schema/{name}.json"))
