"""What an API server refuses, found offline at the user's value, by a check as by a build; and the like that it admits."""

import base64
import random
from typing import Any

import pytest

import chartgen
from chartgen.compiler import pipeline
from chartgen.compiler.checks import Checked
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.findings import any_error
from chartgen.kubernetes import fields
from tests.support.api_server_cases import BASE, CASES


def verdict(values: Any) -> Checked:
    return pipeline.check(pipeline.read([BASE, values]), Options())


@pytest.mark.parametrize("name", CASES)
def test_refused(name: str) -> None:
    values = CASES[name]["refused"]
    errors = [one for one in verdict(values).findings if one.severity == "error"]
    assert errors
    # at a value that the case sets
    assert all(one.path and one.path[0] in values for one in errors)
    with pytest.raises(chartgen.Rejected):
        chartgen.compile([BASE, values])


@pytest.mark.parametrize("name", CASES)
def test_admitted(name: str) -> None:
    values = CASES[name]["admitted"]
    assert not any_error(verdict(values).findings)
    for _, data in chartgen.compile([BASE, values]).objects():
        assert [*fields.findings(data)] == []


@pytest.mark.parametrize("name", [name for name in CASES if "since" in CASES[name]])
def test_what_newer_versions_take(name: str) -> None:
    values, since = CASES[name]["refused"], CASES[name]["since"]

    def errors(minor: int) -> bool:
        read = pipeline.read([BASE, values])
        return any_error(pipeline.check(read, Options(kube_version=f"1.{minor}")).findings)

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
def test_fields_that_older_versions_have_not(values: Any, since: int) -> None:
    def codes(minor: int) -> list[str]:
        read = pipeline.read([values])
        found = pipeline.check(read, Options(kube_version=f"1.{minor}")).findings
        return [one.code for one in found if one.severity == "error"]

    assert codes(since - 1) == ["refused-by-kubernetes"]
    assert codes(since) == []


def test_a_field_that_older_versions_drop_is_a_warning() -> None:
    volume = {"name": "plugins", "image": {"reference": "plugins:1"}}
    values = {"pods": {"server": {"volumes": [volume]}}}

    def severities(minor: int) -> list[str]:
        found = pipeline.check(pipeline.read([values]), Options(kube_version=f"1.{minor}")).findings
        return [one.severity for one in found if one.code == "dropped-by-kubernetes"]

    assert severities(34) == ["warning"]
    assert severities(35) == []


def noise(size: int) -> str:
    """Text that does not compress."""
    return base64.b64encode(random.Random(size).randbytes(size)).decode()


def certificates(count: int) -> list[str]:
    return [f"-----BEGIN CERTIFICATE-----\n{noise(5000 + one)}\n-----END CERTIFICATE-----\n" for one in range(count)]


def test_text_that_no_object_holds() -> None:
    config = {"ui_config": {"dashboard_url_templates": {"service": noise(800_000)}}}
    found = verdict({"server": {"extraConfig": config}}).findings
    assert "refused-by-kubernetes" in {one.code for one in found}
    path = ("server", "extraConfig", "ui_config", "dashboard_url_templates", "service")
    assert path in {one.path for one in found if "the data is too large" in one.message}


@pytest.mark.parametrize(("count", "severities"), [(8, []), (18, ["warning"]), (30, ["error"])])
def test_how_near_a_release_is_to_its_bound(count: int, severities: list[str]) -> None:
    found = verdict({"global": {"trustedCAs": certificates(count)}}).findings
    told = [one for one in found if one.code == "release-too-large"]
    assert [one.severity for one in told] == severities
    assert all("% of the size limit" in one.message for one in told)


def test_a_release_near_its_bound_can_be_ignored() -> None:
    given = pipeline.read([BASE, {"global": {"trustedCAs": certificates(18)}}])
    found = pipeline.check(given, Options(selection=Selection(ignore=("release-too-large",))))
    assert found.chart is not None
    assert "release-too-large" not in {one.code for one in found.findings}
