"""The entries for the SchemaStore catalog."""

import json
from pathlib import PurePosixPath

import jsonschema
import pytest

from chartgen import project
from tests.support.paths import ROOT
from tools import schema_build

ENTRY = json.loads((ROOT / "editors/schemastore/catalog-entry.json").read_text(encoding="utf-8"))
BUILD_FILE = json.loads((ROOT / "editors/schemastore/build-file-entry.json").read_text(encoding="utf-8"))
ADDRESS = {"type": "string", "pattern": "^https://"}
# the catalog's requirements for an entry
FORM = {
    "type": "object",
    "required": ["name", "url", "description"],
    "additionalProperties": False,
    "properties": {
        "name": {"type": "string"},
        "description": {"type": "string"},
        "fileMatch": {"type": "array", "uniqueItems": True, "items": {"type": "string"}},
        "url": ADDRESS,
        "versions": {"type": "object", "additionalProperties": ADDRESS},
    },
}


@pytest.mark.parametrize(
    ("entry", "address", "schema"),
    [
        (ENTRY, schema_build.SCHEMA_URL, "values.schema.json"),
        (BUILD_FILE, schema_build.BUILD_FILE_SCHEMA_URL, "chartgen.schema.json"),
    ],
    ids=["values", "build file"],
)
def test_entry_url_is_the_schema_id(entry: dict[str, object], address: str, schema: str) -> None:
    jsonschema.Draft7Validator(FORM).validate(entry)
    assert entry["url"] == address
    assert json.loads((ROOT / "schema" / schema).read_bytes())["$id"] == entry["url"]


def test_build_file_entry_matches_only_its_name() -> None:
    assert BUILD_FILE["fileMatch"] == [project.FILE]


@pytest.mark.parametrize(
    ("path", "ours"),
    [
        ("consul-values.yaml", True),
        ("deploy/consul-values-production.yaml", True),
        ("clusters/consul/values.yaml", True),
        ("clusters/consul/values-dc2.yaml", True),
        ("values.yaml", False),
        ("vault/values.yaml", False),
        ("consul/templates/deployment.yaml", False),
    ],
)
def test_values_entry_matches_only_consul_values(path: str, ours: bool) -> None:
    named = [pattern.removeprefix("**/") for pattern in ENTRY["fileMatch"]]
    assert any(PurePosixPath(path).match(pattern) for pattern in named) is ours
