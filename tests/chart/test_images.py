"""Listing a chart's images."""

import json
from pathlib import Path

import pytest
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator

import chartgen
from chartgen.chart import images as listing
from chartgen.chart import sbom
from tests.support.commands import run_chartgen


def test_sbom_lists_the_images(monkeypatch: pytest.MonkeyPatch) -> None:
    chart = chartgen.compile(
        {
            "global": {"image": f"quay.io/example/consul:2.0.3@sha256:{'0a' * 32}"},
            "prometheus": {"enabled": True},
        }
    )
    found = listing.collect_images(data for _, data in chart.objects())
    text = sbom.format_cyclonedx(found, "consul", "1.2.3")
    assert text == sbom.format_cyclonedx(found, "consul", "1.2.3")
    assert JsonStrictValidator(SchemaVersion.V1_6).validate_str(text) is None
    bill = json.loads(text)
    assert "timestamp" not in bill["metadata"]
    assert bill["metadata"]["component"]["version"] == "1.2.3"
    by_name = {part["bom-ref"]: part for part in bill["components"]}
    assert by_name.keys() == {image.name for image in found}
    consul = by_name[f"quay.io/example/consul:2.0.3@sha256:{'0a' * 32}"]
    assert consul["hashes"] == [{"alg": "SHA-256", "content": "0a" * 32}]
    assert consul["purl"].startswith("pkg:oci/consul@sha256:") and "tag=2.0.3" in consul["purl"]
    assert by_name["quay.io/prometheus/prometheus:v2.24.0"]["purl"] == (
        "pkg:docker/prometheus/prometheus@v2.24.0?repository_url=quay.io"
    )
    assert {
        "name": "chartgen:used-by",
        "value": "StatefulSet/consul-consul-server container consul",
    } in consul["properties"]
    assert sbom.format_cyclonedx(found[1:], "consul", "1.2.3") != text
    monkeypatch.setenv("SOURCE_DATE_EPOCH", "1767225600")
    assert json.loads(sbom.format_cyclonedx(found, "consul"))["metadata"]["timestamp"].startswith("2026-01-01T00:00:00")


def test_images_command_reads_charts_and_values(tmp_path: Path) -> None:
    made = chartgen.compile({}).publish(tmp_path)
    of_values = run_chartgen("images", "-q", "--set", "server.replicas=1", cwd=tmp_path).stdout
    assert "hashicorp/consul-dataplane:2.1.0\n" in of_values
    for chart in (made.archive, made.folder):
        assert run_chartgen("images", "-q", str(chart), cwd=tmp_path).stdout == of_values
    bill = json.loads(run_chartgen("images", "--format", "cyclonedx", str(made.archive), cwd=tmp_path).stdout)
    assert (bill["metadata"]["component"]["name"], bill["metadata"]["component"]["version"]) == (
        "consul",
        "0.1.0",
    )
