"""Objects that the API server would reject are reported offline, at the user's value."""

import base64
import random
from typing import Any

import pytest

import chartgen
from chartgen.compiler import pipeline
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.findings import has_errors
from chartgen.kubernetes import fields
from tests.support.api_server_cases import BASE, CASES


def check_values(values: Any) -> CheckResult:
    return pipeline.run_pipeline(pipeline.load_values([BASE, values]), Options())


@pytest.mark.parametrize("name", CASES)
def test_invalid_values_are_rejected(name: str) -> None:
    values = CASES[name]["refused"]
    errors = [one for one in check_values(values).findings if one.severity == "error"]
    assert errors
    # at a value that the case sets
    assert all(one.path and one.path[0] in values for one in errors)
    with pytest.raises(chartgen.Rejected):
        chartgen.compile([BASE, values])


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_valid_values_are_accepted(name: str) -> None:
    values = CASES[name]["admitted"]
    assert not has_errors(check_values(values).findings)
    for _, data in chartgen.compile([BASE, values]).objects():
        assert [*fields.validate_object(data)] == []


@pytest.mark.parametrize("name", [name for name in CASES if "since" in CASES[name]])
def test_newer_kubernetes_version_accepts_the_values(name: str) -> None:
    values, since = CASES[name]["refused"], CASES[name]["since"]

    def errors(minor: int) -> bool:
        read = pipeline.load_values([BASE, values])
        return has_errors(pipeline.run_pipeline(read, Options(kube_version=f"1.{minor}")).findings)

    assert errors(since - 1)
    assert not errors(since)
    assert chartgen.compile([BASE, values], kube_version=f"1.{since}").objects()
    with pytest.raises(chartgen.Rejected):
        chartgen.compile([BASE, values], kube_version=f"1.{since - 1}")


@pytest.mark.parametrize(
    ("values", "since"),
    [
        ({"server": {"securityContext": {"supplementalGroupsPolicy": "Strict"}}}, 33),
        ({"server": {"securityContext": {"appArmorProfile": {"type": "RuntimeDefault"}}}}, 30),
        ({"ui": {"service": {"additionalSpec": {"trafficDistribution": "PreferSameZone"}}}}, 34),
        ({"ui": {"service": {"additionalSpec": "trafficDistribution: PreferClose"}}}, 31),
    ],
)
def test_field_missing_in_an_older_version_is_rejected(values: Any, since: int) -> None:
    def codes(minor: int) -> list[str]:
        read = pipeline.load_values([values])
        found = pipeline.run_pipeline(read, Options(kube_version=f"1.{minor}")).findings
        return [one.code for one in found if one.severity == "error"]

    assert codes(since - 1) == ["refused-by-kubernetes"]
    assert codes(since) == []


def test_field_that_older_versions_drop_is_a_warning() -> None:
    volume = {"name": "plugins", "image": {"reference": "plugins:1"}}
    values = {"pods": {"server": {"volumes": [volume]}}}

    def severities(minor: int) -> list[str]:
        found = pipeline.run_pipeline(pipeline.load_values([values]), Options(kube_version=f"1.{minor}")).findings
        return [one.severity for one in found if one.code == "dropped-by-kubernetes"]

    assert severities(34) == ["warning"]
    assert severities(35) == []


def make_noise(size: int) -> str:
    """Return incompressible text."""
    return base64.b64encode(random.Random(size).randbytes(size)).decode()


def make_certificates(count: int) -> list[str]:
    return [
        f"-----BEGIN CERTIFICATE-----\n{make_noise(5000 + one)}\n-----END CERTIFICATE-----\n" for one in range(count)
    ]


@pytest.mark.slow
def test_oversized_object_is_rejected() -> None:
    config = {"ui_config": {"dashboard_url_templates": {"service": make_noise(800_000)}}}
    found = check_values({"server": {"extraConfig": config}}).findings
    assert "refused-by-kubernetes" in {one.code for one in found}
    path = ("server", "extraConfig", "ui_config", "dashboard_url_templates", "service")
    assert path in {one.path for one in found if "the data is too large" in one.message}


@pytest.mark.slow
@pytest.mark.parametrize(("count", "severities"), [(8, []), (18, ["warning"]), (30, ["error"])])
def test_severity_rises_with_the_release_size(count: int, severities: list[str]) -> None:
    found = check_values({"global": {"trustedCAs": make_certificates(count)}}).findings
    told = [one for one in found if one.code == "release-too-large"]
    assert [one.severity for one in told] == severities
    assert all("% of the size limit" in one.message for one in told)


@pytest.mark.slow
def test_release_size_warning_can_be_ignored() -> None:
    given = pipeline.load_values([BASE, {"global": {"trustedCAs": make_certificates(18)}}])
    found = pipeline.run_pipeline(given, Options(selection=Selection(ignore=("release-too-large",))))
    assert found.chart is not None
    assert "release-too-large" not in {one.code for one in found.findings}
