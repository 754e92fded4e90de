"""`chartgen schema --crds` writes a catalog of JSON Schemas, and replaces only its own files."""

import json
from pathlib import Path

import jsonschema
import pytest

from tests.support.commands import run_chartgen

GROUP = Path("schemas", "consul.hashicorp.com")


def test_schemas_have_the_catalog_layout(tmp_path: Path) -> None:
    result = run_chartgen("schema", "--crds", "schemas", "--consul", "2.0", cwd=tmp_path)
    assert result.stdout == f"wrote {len(list((tmp_path / GROUP).iterdir()))} schemas for Consul 2.0 to {GROUP}\n"
    schema = json.loads((tmp_path / GROUP / "servicedefaults_v1alpha1.json").read_bytes())
    resource = {"apiVersion": "consul.hashicorp.com/v1alpha1", "kind": "ServiceDefaults", "metadata": {"name": "api"}}
    specs = ({"protocol": "http"}, {"protocol": "udp"}, {"protocl": "http"})
    validator = jsonschema.Draft7Validator(schema)
    assert [validator.is_valid({**resource, "spec": spec}) for spec in specs] == [True, False, False]


def test_another_version_replaces_only_generated_files(tmp_path: Path) -> None:
    run_chartgen("schema", "--crds", "schemas", cwd=tmp_path)
    newer = tmp_path / GROUP / "ratelimit_v1alpha1.json"
    copy = newer.with_name("copy.json")
    copy.write_bytes(newer.read_bytes())
    assert run_chartgen("schema", "--crds", "schemas", "--consul", "1.21", cwd=tmp_path).returncode == 0
    assert copy.exists()
    assert not newer.exists()


@pytest.mark.parametrize("content", [b'{"$schema": "mine"}', b"\xff", b"[]"])
def test_foreign_file_stops_all_writes(tmp_path: Path, content: bytes) -> None:
    foreign = tmp_path / GROUP / "mesh_v1alpha1.json"
    foreign.parent.mkdir(parents=True)
    foreign.write_bytes(content)
    result = run_chartgen("schema", "--crds", "schemas", cwd=tmp_path)
    assert result.returncode == 2
    assert foreign.name in result.stderr
    assert {path: path.read_bytes() for path in foreign.parent.iterdir()} == {foreign: content}


@pytest.mark.parametrize("arguments", [("schemas", "--build-file"), ("-",), ("",)])
def test_invalid_usage_writes_nothing(tmp_path: Path, arguments: tuple[str, ...]) -> None:
    assert run_chartgen("schema", "--crds", *arguments, cwd=tmp_path).returncode == 2
    assert not any(tmp_path.iterdir())
