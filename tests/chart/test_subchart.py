"""The chart as a subchart, rendered by Helm: names, conditions and inherited values."""

from pathlib import Path
from typing import Any

import helm_python
import pytest
import yaml12

import chartgen
from tests.support import engine
from tests.support.paths import TESTS

# without the mesh there are no CRDs, which are cluster-scoped
SERVERS: dict[str, Any] = {
    "connectInject": {"enabled": False},
    "client": {"enabled": True},
    "ui": {"enabled": True},
}
TWO = [
    {"name": "consul", "alias": "east", "condition": "east.enabled", "tags": ["mesh"]},
    {
        "name": "consul",
        "alias": "west",
        "condition": "west.enabled",
        "import-values": [{"child": "server", "parent": "imported"}],
    },
]


def write_umbrella_chart(
    folder: Path, dependencies: list[dict[str, Any]], values: dict[str, Any], *charts: chartgen.Chart
) -> Path:
    """Write a parent chart with these dependencies and one object that shows its values."""
    for one in charts:
        one.write(folder / "charts" / one.name)
    (folder / "templates").mkdir(parents=True)
    about = {"apiVersion": "v2", "name": "platform", "version": "1.0.0"}
    listed = [{"version": "0.1.0", "repository": "", **one} for one in dependencies]
    (folder / "Chart.yaml").write_text(yaml12.format_yaml({**about, "dependencies": listed}), encoding="utf-8")
    (folder / "values.yaml").write_text(yaml12.format_yaml(values), encoding="utf-8")
    (folder / "templates" / "own.yaml").write_text(
        "kind: Own\nmetadata: {name: own}\ndata: {{ .Values | toJson }}\n", encoding="utf-8"
    )
    return folder


def render_subchart_objects(folder: Path, **options: Any) -> list[dict[str, Any]]:
    objects = engine.render_objects(folder, release="r", namespace="net", **options)
    return [one for one in objects if one["kind"] != "Own"]


def get_identity(one: dict[str, Any]) -> tuple[str, str]:
    return one["kind"], one["metadata"]["name"]


def test_two_aliases_share_no_object_names(tmp_path: Path) -> None:
    folder = write_umbrella_chart(tmp_path / "platform", TWO, {}, chartgen.compile(SERVERS))
    objects = render_subchart_objects(folder)
    names = [get_identity(one) for one in objects]
    assert len(set(names)) == len(names) > 30
    assert {name.split("-")[1] for _, name in names} == {"east", "west"}
    pods = [
        (one["metadata"]["name"], one["spec"]["template"]["metadata"]["labels"])
        for one in objects
        if "template" in one.get("spec", {})
    ]
    chosen = 0
    for one in objects:
        if one["kind"] in ("Service", "PodDisruptionBudget"):
            selector = one["spec"]["selector"]
            selector = selector.get("matchLabels", selector)
            found = {name.split("-")[1] for name, labels in pods if selector.items() <= labels.items()}
            assert found <= {one["metadata"]["name"].split("-")[1]}
            chosen += len(found)
    assert chosen >= 4


def test_release_independent_names_are_documented(tmp_path: Path) -> None:
    """docs/guides/helm.md lists them."""
    values: Any = yaml12.parse_yaml((TESTS / "cases" / "compiled" / "policies-whole.yaml").read_text(encoding="utf-8"))
    del values["global"]["name"]
    folder = write_umbrella_chart(tmp_path / "platform", TWO[:1], {}, chartgen.compile(values))
    fixed = {
        get_identity(one) for one in render_subchart_objects(folder) if not get_identity(one)[1].startswith("r-east-")
    }
    assert {(kind, name) for kind, name in fixed if kind != "CustomResourceDefinition"} == {
        ("ConfigMap", "helm-values"),
        ("Service", "consul-telemetry-collector"),
        ("ServiceAccount", "consul-telemetry-collector"),
    }


def test_subchart_without_an_alias_keeps_its_names(tmp_path: Path) -> None:
    chart = chartgen.compile(SERVERS, name="our-consul")
    folder = write_umbrella_chart(tmp_path / "platform", [{"name": "our-consul"}], {}, chart)
    alone = engine.render_objects(folder / "charts" / "our-consul", release="r", namespace="net")
    assert render_subchart_objects(folder) == alone
    assert ("StatefulSet", "r-consul-server") in [get_identity(one) for one in alone]


def test_subcharts_with_different_values_do_not_interfere(tmp_path: Path) -> None:
    """Named templates are global to a release, so those of one subchart must also work for the other."""
    charts = [
        chartgen.compile(SERVERS, name="first"),
        chartgen.compile({**SERVERS, "fullnameOverride": "second"}, name="second"),
        chartgen.compile({**SERVERS, "nameOverride": "third"}, name="third"),
    ]
    folder = write_umbrella_chart(tmp_path / "platform", [{"name": one.name} for one in charts], {}, *charts)
    alone = [render_subchart_objects(folder / "charts" / one.name) for one in charts]
    assert sorted(map(get_identity, render_subchart_objects(folder))) == sorted(
        get_identity(one) for objects in alone for one in objects
    )
    prefixes = ["r-consul", "second", "r-third"]
    for prefix, objects in zip(prefixes, alone, strict=True):
        assert {name.startswith(prefix) for _, name in map(get_identity, objects)} == {True}


@pytest.mark.parametrize(
    ("values", "there"),
    [
        ({"east": {"enabled": True}, "west": {"enabled": True}}, {"east", "west"}),
        ({"east": {"enabled": False}}, {"west"}),
        ({"east": {"enabled": True}, "west": {"enabled": False}, "tags": {"mesh": False}}, {"east"}),
        ({"tags": {"mesh": False}}, {"west"}),
    ],
    ids=lambda given: str(sorted(given)),
)
def test_conditions_and_tags_select_subcharts(values: dict[str, Any], there: set[str], tmp_path: Path) -> None:
    folder = write_umbrella_chart(tmp_path / "platform", TWO, values, chartgen.compile(SERVERS))
    assert {name.split("-")[1] for _, name in map(get_identity, render_subchart_objects(folder))} == there


def test_parent_may_import_values(tmp_path: Path) -> None:
    folder = write_umbrella_chart(
        tmp_path / "platform", TWO, {}, chartgen.compile({**SERVERS, "server": {"replicas": 3}})
    )
    own = next(one for one in engine.render_objects(folder) if one["kind"] == "Own")
    assert own["data"]["imported"]["replicas"] == 3


def test_unrelated_global_values_are_ignored(tmp_path: Path) -> None:
    shared = {"environment": "test", "storageClass": "fast", "tls": {"issuer": "ours"}, "datacenter": "dc1"}
    chart = chartgen.compile(SERVERS)
    folder = write_umbrella_chart(tmp_path / "platform", TWO[:1], {"global": shared}, chart)
    assert render_subchart_objects(folder) == render_subchart_objects(
        write_umbrella_chart(tmp_path / "plain", TWO[:1], {}, chart)
    )


@pytest.mark.parametrize(
    ("shared", "told"),
    [
        (
            {"imagePullSecrets": [{"name": "registry"}]},
            'global.imagePullSecrets is set to [{"name":"registry"}] but is [] in the chart',
        ),
        ({"tls": {"enabled": True}}, "global.tls.enabled is set to true but is false in the chart"),
        ({"tls": True}, "global.tls is set to true but is a map in the chart"),
        ({"extraLabels": {"a": "b"}}, 'global.extraLabels is set to {"a":"b"} but is {} in the chart'),
    ],
    ids=str,
)
def test_global_override_of_a_frozen_value_is_rejected(shared: dict[str, Any], told: str, tmp_path: Path) -> None:
    folder = write_umbrella_chart(tmp_path / "platform", TWO[:1], {"global": shared}, chartgen.compile(SERVERS))
    with pytest.raises(helm_python.HelmError) as refused:
        render_subchart_objects(folder)
    assert told in str(refused.value)
    assert "values of east are baked into the chart" in str(refused.value)
    assert "Remove these keys from the values of the parent chart, which passes `global`" in str(refused.value)


@pytest.mark.parametrize(
    ("values", "told"),
    [
        ({"server": {"replicas": 5}}, "server.replicas is set to 5 but is 1 in the chart"),
        ({"server": {"replicas": None}}, "server.replicas is set to null but is 1 in the chart"),
        ({"servers": {"replicas": 5}}, 'servers is set to {"replicas":5} but is not in the chart'),
    ],
    ids=str,
)
def test_parent_cannot_override_frozen_values(values: dict[str, Any], told: str, tmp_path: Path) -> None:
    folder = write_umbrella_chart(tmp_path / "platform", TWO[:1], {}, chartgen.compile(SERVERS))
    with pytest.raises(helm_python.HelmError) as refused:
        render_subchart_objects(folder, values={"east": values})
    assert told in str(refused.value) and "values of east are baked into the chart" in str(refused.value)
