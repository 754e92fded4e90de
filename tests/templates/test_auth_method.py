"""`global.acls.authMethod` reaches the ACL Job and every component that logs in."""

import re
from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.support import engine
from tests.support.paths import ROOT

METHOD = re.compile(r"([\w-]+)-k8s-(?:component-)?auth-method")
COMPONENTS = {
    "global": {"tls": {"enabled": True}, "acls": {"manageSystemACLs": True}},
    "server": {"snapshotAgent": {"enabled": True}},
    "dns": {"proxy": {"enabled": True}},
    **{
        name: {"enabled": True}
        for name in (
            "client",
            "syncCatalog",
            "meshGateway",
            "ingressGateways",
            "terminatingGateways",
            "telemetryCollector",
        )
    },
}
NAMED = {"global": {"acls": {"authMethod": {"name": "east"}}}}


@pytest.mark.slow
@pytest.mark.parametrize("values", [COMPONENTS, ROOT / "examples" / "federation-secondary.yaml"])
def test_every_login_uses_the_name(values: dict[str, Any] | Path) -> None:
    default, named = (chartgen.compile([values, more], strict=False).manifests() for more in ({}, NAMED))
    assert METHOD.findall(named) == ["east"] * len(METHOD.findall(default)) != []
    assert "-auth-method-name-prefix=east" in named
    assert "-auth-method-name-prefix" not in default


def test_existing_auth_methods_are_not_created() -> None:
    existing = {"global": {"acls": {"authMethod": {"create": False}}}}
    assert "-create-auth-methods=false" in chartgen.compile([COMPONENTS, existing], strict=False).manifests()
    assert "-create-auth-methods" not in chartgen.compile(COMPONENTS, strict=False).manifests()


def test_name_can_be_an_install_time_value(tmp_path: Path) -> None:
    built = {"global": {"acls": {"authMethod": {"name": "west"}}}}
    chart = chartgen.compile([COMPONENTS, built], strict=False, late=["global.acls.authMethod.name"])
    text = str(engine.render_objects(chart.write(tmp_path / "chart"), values=NAMED))
    assert set(METHOD.findall(text)) == {"east"}
    assert re.search(r"-auth-method-name-prefix=\W*east", text)
