"""All examples and compiled sets pass the strict Kubernetes schemas, and violations point to the user's value."""

import subprocess
import sys
from pathlib import Path

import pytest
import yaml12

import chartgen
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.manifests import strict_schemas
from chartgen.values import merge_values
from tests.support import compiled
from tests.support.paths import TESTS

VERSIONS = [(1, 29), (1, 33), max(strict_schemas.list_schema_versions())]
# third-party kinds (OpenShift, Multus), and the policies that Kubernetes removed in 1.25
FOREIGN = {"SecurityContextConstraints", "NetworkAttachmentDefinition", "PodMonitor", "PodSecurityPolicy"}


@pytest.mark.slow
@pytest.mark.parametrize("path", [*compiled.EXAMPLES, *compiled.SETS], ids=lambda path: path.stem)
def test_every_object_is_valid(path: Path) -> None:
    for version in VERSIONS:
        for file, data in compiled.list_objects(path):
            # an unknown kind has no violations at all
            is_checked = any(strict_schemas.find_schema_violations({**data, "unknownField": 1}, version))
            assert is_checked or data["kind"] in FOREIGN, data["kind"]
            assert list(strict_schemas.find_schema_violations(data, version)) == [], (file, version)


def test_custom_resource_definitions_are_valid() -> None:
    path = TESTS / "cases" / "compiled" / "api-gateway-tuned.yaml"
    definitions = [
        data
        for data in yaml12.parse_yaml(compiled.get_chart(path).manifests("mesh", "consul", every_hook=True), multi=True)
        if data and data["kind"] == "CustomResourceDefinition"
    ]
    assert len(definitions) > 25
    for version in VERSIONS:
        for data in definitions:
            assert list(strict_schemas.find_schema_violations(data, version)) == [], (data["metadata"]["name"], version)


# (values, the line of the finding, the value found there)
REFUSED = {
    "a misspelt field": (
        "server:\n  replicas: 3\n  affinity:\n    nodeAffinitty: {}\n",
        4,
        "spec.template.spec.affinity.nodeAffinitty: {}",
    ),
    "a missing field": (
        "server:\n  replicas: 3\n  topologySpreadConstraints: |\n    - maxSkew: 1\n      topologyKey: zone\n",
        3,
        'spec.template.spec.topologySpreadConstraints[0].whenUnsatisfiable: {"maxSkew": 1, "topologyKey": "zone"}',
    ),
    "text in place of a map": (
        "meshGateway:\n  enabled: true\n  affinity: nowhere\n",
        3,
        'spec.template.spec.affinity: "nowhere"',
    ),
    "a number in place of text": (
        "client:\n  enabled: true\n  nodeSelector:\n    zone: 4\n",
        4,
        "spec.template.spec.nodeSelector.zone: 4",
    ),
    "a field of a Service": (
        "dns:\n  additionalSpec: |\n    externalTraficPolicy: Local\n",
        2,
        'spec.externalTraficPolicy: "Local"',
    ),
}


@pytest.mark.parametrize("name", REFUSED)
def test_violation_is_reported_at_its_source(name: str, tmp_path: Path) -> None:
    text, line, found = REFUSED[name]
    file = tmp_path / "values.yaml"
    file.write_text(text)
    read = pipeline.load_values(str(file))
    chart = pipeline.compile_sources(read, Options(strict=False))
    findings = strict_schemas.check_strict_schemas(chart.documents, (1, 33), merge_values(read.sources, {}))
    assert {one.code for one in findings} == {"invalid-object"}
    assert {(one.spans[0].line, one.found) for one in findings} == {(line, found)}


def test_install_time_expressions_are_not_validated() -> None:
    chart = chartgen.compile({"server": {"nodeSelector": "{{ if .Release.IsInstall }}a: b{{ end }}"}})
    assert strict_schemas.check_strict_schemas(chart.documents, None, merge_values((), {})) == []


def test_version_without_schemas_is_reported() -> None:
    chart = chartgen.compile({})
    with pytest.raises(chartgen.Rejected) as caught:
        strict_schemas.check_strict_schemas(chart.documents, (1, 22), merge_values((), {}))
    assert [one.code for one in caught.value.diagnostics] == ["kubernetes-schemas-missing"]
    # a version newer than all known is checked as the newest
    assert strict_schemas.check_strict_schemas(chart.documents, (1, 99), merge_values((), {})) == []


def build(*options: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, "-m", "chartgen", "build", *options], capture_output=True, text=True)


@pytest.mark.slow
def test_build_validates_on_demand(tmp_path: Path) -> None:
    values = tmp_path / "values.yaml"
    # a field from a later Kubernetes version
    values.write_text(
        "server:\n  extraContainers:\n    - {name: a, image: b, restartPolicy: OnFailure, restartPolicyRules: [{action: Restart}]}\n"
    )
    command = ["-f", str(values), "-o", str(tmp_path / "charts"), "--validate", "--kube-version", "1.30"]
    # also reported without the strict schemas
    command += ["--ignore", "refused-by-kubernetes"]
    refused = build(*command)
    assert refused.returncode == 1
    assert "error[invalid-object]: Kubernetes 1.30 will reject StatefulSet" in refused.stderr
    assert f"{values}:3:" in refused.stderr
    assert not (tmp_path / "charts").exists()
    warned = build(*command, "--lenient")
    assert warned.returncode == 0
    assert "warning[invalid-object]: Kubernetes 1.30 will reject StatefulSet" in warned.stderr
