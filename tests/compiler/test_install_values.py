"""Install-time values render the same objects as baked values."""

import json
import subprocess
import sys

import pytest

import chartgen
from chartgen.findings import Rejected, format_path
from chartgen.values import tree
from tests.support import engine
from tests.support.paths import ROOT
from tools import install_time as survey

EXAMPLES = ROOT / "examples"
SECURE = EXAMPLES / "secure.yaml"


def normalize_object(data):
    """Parse embedded JSON, and remove nulls and checksums, which depend on the values."""
    if isinstance(data, dict):
        return {
            key: "" if "checksum" in str(key) else normalize_object(item)
            for key, item in data.items()
            if item is not None
        }
    if isinstance(data, list):
        return [normalize_object(item) for item in data]
    if isinstance(data, str) and data[:1] in ("{", "["):
        try:
            return normalize_object(json.loads(data))
        except ValueError:
            return data
    return data


def render_objects(chart, values=None):
    return {
        (data["kind"], data["metadata"]["name"]): normalize_object(data)
        for data in engine.render_objects(chart, values=values)
    }


def list_differences(folder, base, values):
    """Compare a chart that gets the values at install time with one that has them baked in."""
    late = [format_path(path) for path in survey.list_supported_paths() if tree.has_path(values, path)]
    fixed = chartgen.compile([base, values], strict=False).write(folder / "fixed")
    expected = render_objects(fixed)
    found = render_objects(chartgen.compile(base, late=late).write(folder / "late"), values)
    return {name: (found.get(name), data) for name, data in expected.items() if found.get(name) != data}


@pytest.mark.slow
@pytest.mark.parametrize(
    "values",
    [
        {"global": {"datacenter": "dc-two", "image": "example.com/consul:1.22.1"}},
        {"server": {"replicas": 5, "storage": "50Gi", "storageClass": "fast"}},
        {"server": {"replicas": 1, "extraConfig": '{"a": "b{{ .Release.Name }}"}', "nodeSelector": "a: b"}},
        {"global": {"name": "eu", "extraLabels": {"team": "x"}}, "server": {"annotations": 'a: "{{ .Release.Name }}"'}},
    ],
)  # fmt: skip
def test_objects_equal_those_with_baked_values(tmp_path, values):
    assert list_differences(tmp_path, SECURE, values) == {}


def test_objects_are_unchanged_without_overrides(tmp_path):
    late = chartgen.compile(SECURE, late=["server.replicas", "global.datacenter", "server.affinity"]).write(
        tmp_path / "late"
    )
    assert render_objects(late) == render_objects(chartgen.compile(SECURE).write(tmp_path / "fixed"))


@pytest.mark.parametrize(
    ("late", "message"),
    [
        ("connectInject.enabled", "it determines which objects the chart contains"),
        ("server.extraVolumes", "templates/_macros/pod.j2:45 needs its value at build time"),
        ("ui.dashboardURLTemplates.service", "determines whether a key appears in the JSON|is unset at build time"),
    ],
)
def test_value_used_in_a_condition_is_rejected(late, message):
    with pytest.raises(Rejected, match=f"{late} cannot be an install-time value because .*({message})"):
        chartgen.compile(SECURE, late=[late])


@pytest.mark.parametrize(
    ("late", "message"),
    [("server.replica", "unknown key server.replica"), ("server", "server is a section, not a value")],
)
def test_only_known_values_can_be_install_time_values(late, message):
    with pytest.raises(Rejected, match=message) as rejected:
        chartgen.compile({}, late=[late])
    assert "server." in rejected.value.diagnostics[0].hint


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"server": {"replicas": "five"}}, "/server/replicas"),
        ({"global": {"datacenter": None}}, "datacenter"),
        ({"server": None}, "missing property 'server'"),
        ({"server": {"storage": "11Gi"}}, "server.storage is set to"),
        ({"server": {"replicas": 1e9}}, "/server/replicas"),
    ],
)
def test_helm_rejects_an_invalid_install_time_value(tmp_path, values, message):
    chart = chartgen.compile(SECURE, late=["server.replicas", "global.datacenter"]).write(tmp_path / "chart")
    with pytest.raises(engine.HelmError, match=message):
        engine.render(chart, values=values)


@pytest.mark.parametrize("resources", ["requests: {cpu: 100m}", {"limits": None}], ids=["string", "null"])
def test_install_time_value_needs_a_map_above_it(resources):
    with pytest.raises(Rejected, match="is not a map in your values"):
        chartgen.compile({"server": {"resources": resources}}, late=["server.resources.limits.cpu"])


def test_value_behind_an_optional_flag_cannot_become_null(tmp_path):
    chart = chartgen.compile({}, late=["connectInject.metrics.defaultPrometheusScrapePort"]).write(tmp_path / "chart")
    with pytest.raises(engine.HelmError, match="defaultPrometheusScrapePort"):
        engine.render(chart, values={"connectInject": {"metrics": {"defaultPrometheusScrapePort": None}}})


def test_build_lists_the_rules_that_helm_cannot_check():
    notes = [
        each.message for each in chartgen.compile({}, late=["server.replicas"]).diagnostics if each.weight == "note"
    ]
    assert len(notes) == 1
    assert "server-replicas-even" in notes[0]


@pytest.mark.slow
@pytest.mark.parametrize(("late", "patch", "message"), [
    ("syncCatalog.k8sPrefix", "{spec: {revisionHistoryLimit: 7}}", "will have no effect because no object uses the value"),
    ("server.replicas", "{spec: {replicas: 7}}", "will not affect every object because a patch overrides the value"),
    ("server.replicas", "{spec: {revisionHistoryLimit: 7}}", None),
])  # fmt: skip
def test_install_time_value_without_effect_is_reported(tmp_path, late, patch, message):
    patches = tmp_path / "patches.yaml"
    patches.write_text(f"patches: [{{kind: StatefulSet, name: server, merge: {patch}}}]\n")
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    done = subprocess.run(
        [sys.executable, "-m", "chartgen", "build", "-f", "values.yaml", "--late", late, "--patches", patches],
        cwd=tmp_path, capture_output=True, text=True, check=True,
    )  # fmt: skip
    warnings = [line for line in done.stderr.splitlines() if line.startswith("warning")]
    assert warnings == (
        [f"warning[install-value-without-effect]: setting {late} at install time {message}"] if message else []
    )


@pytest.mark.slow
def test_changing_install_time_keys_changes_the_version(tmp_path):
    steps = [
        ([], "0.1.0"),
        (["server.replicas"], "0.2.0"),
        (["server.replicas"], "0.2.0"),
        (["server.replicas", "server.storageClass"], "0.3.0"),
        (["server.storageClass"], "1.0.0"),
    ]
    for late, version in steps:
        words = [word for name in late for word in ("--late", name)]
        done = run("build", "-f", SECURE, "-o", tmp_path, *words)
        assert f"consul-{version}.tgz" in done, done
    assert "matches a rebuild from its values with --late server.storageClass" in run(
        "verify", tmp_path / "consul-1.0.0.tgz"
    )


def run(*words):
    """Return chartgen's output."""
    command = [sys.executable, "-m", "chartgen", *map(str, words)]
    return subprocess.run(command, text=True, capture_output=True, check=True).stdout
