"""The real kubeconform validates Consul's resources with the schemas of `chartgen schema --crds`."""

import json
import subprocess
from pathlib import Path

import pytest
import yaml

from chartgen.mesh.objects import CONSUL_GROUP
from chartgen.mesh.resources.json_schemas import write_schemas
from tests.cluster import programs
from tests.support.paths import ROOT
from tests.support.resources import format_resource


@pytest.fixture(scope="module")
def catalog(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("schemas")
    write_schemas(directory)
    return directory


def run_kubeconform(catalog: Path, manifests: str) -> list[dict[str, str]]:
    """Return kubeconform's verdict on each resource."""
    location = f"{catalog}/{{{{.Group}}}}/{{{{.ResourceKind}}}}_{{{{.ResourceAPIVersion}}}}.json"
    program = programs.ensure_program(programs.kubeconform(), "kubeconform")
    command = [str(program), "-strict", "-verbose", "-output", "json", "-schema-location", location]
    result = subprocess.run(command, input=manifests, capture_output=True, text=True, check=False)
    return list(json.loads(result.stdout)["resources"])


def test_valid_resource_of_each_kind_is_accepted(catalog: Path) -> None:
    texts = (path.read_text(encoding="utf-8") for path in ROOT.glob("tests/crds/*/valid.yaml"))
    resources = [data for text in texts for data in yaml.safe_load_all(text) if data]
    resources = [data for data in resources if data["apiVersion"].startswith(CONSUL_GROUP)]
    verdicts = run_kubeconform(catalog, yaml.safe_dump_all(resources))
    assert len(verdicts) == len(resources) > 25
    assert [verdict for verdict in verdicts if verdict["status"] != "statusValid"] == []


@pytest.mark.parametrize(
    ("kind", "spec", "field"),
    [
        ("ServiceDefaults", "{protocl: http}", "protocl"),
        ("ServiceDefaults", "{protocol: udp}", "protocol"),
        ("ServiceSplitter", "{splits: [{weight: 50%}]}", "weight"),
        ("Registration", "{service: {name: db}}", "port"),
    ],
)
def test_invalid_resource_is_rejected(catalog: Path, kind: str, spec: str, field: str) -> None:
    (verdict,) = run_kubeconform(catalog, format_resource(kind, spec))
    assert verdict["status"] == "statusInvalid"
    assert field in verdict["msg"]
