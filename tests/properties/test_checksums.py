"""Config checksums restart pods, so they stay what released versions of chartgen wrote, and `diff` uses the real ones."""

import json
from pathlib import Path

import pytest

import chartgen
from tests.support import engine
from tests.support.commands import run_chartgen

VALUES = {"global": {"name": "consul"}, "server": {"replicas": 3, "storage": "20Gi"}}
LATE = ["global.datacenter", "server.replicas"]


@pytest.mark.parametrize(
    ("late", "checksum"),
    [
        ([], "003ca5ba9da73800ae673b8a0e59e7f628801c7461c25c46a04608517ebdfdae"),
        (LATE, "7453d81b20b4a2a20d6220f65751a21f50797325d327be6b52a8c26a8dc9fd9e"),
    ],
    ids=["baked", "late"],
)
def test_rebuilt_chart_keeps_the_checksum_of_chartgen_0_2(late: list[str], checksum: str, tmp_path: Path) -> None:
    chart = chartgen.compile(VALUES, late=late, consul="2.1").write(tmp_path / "chart")
    assert checksum in engine.render(chart, namespace="consul")["templates/server-statefulset.yaml"]


def test_baking_an_install_time_value_is_reported_as_a_restart(tmp_path: Path) -> None:
    chartgen.compile(VALUES, late=LATE).write(tmp_path / "late")
    chartgen.compile(VALUES).write(tmp_path / "baked")
    result = run_chartgen("diff", "late", "baked", "--namespace", "consul", "--fail-on", "restarts", cwd=tmp_path)
    assert result.returncode != 0
    assert "StatefulSet/consul-server: rolling update of 3 pods" in result.stdout


@pytest.mark.parametrize("late", [[], ["--late", "server.annotations"]], ids=["baked-annotations", "late-annotations"])
def test_checksum_follows_install_time_values_and_patches(late: list[str], tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text(json.dumps(VALUES))
    checksums = set()
    for name in ("first", "second"):
        patch = {"kind": "ConfigMap", "name": "server-config", "merge": {"data": {f"{name}.json": "{}"}}}
        (tmp_path / "patches.yaml").write_text(json.dumps({"patches": [patch]}))
        options = ["--late", "global.datacenter", *late, "--patches", "patches.yaml", "-o", name]
        result = run_chartgen("build", "-f", "values.yaml", *options, cwd=tmp_path)
        assert result.returncode == 0
        assert "install-value-without-effect" not in result.stderr
        for datacenter in ("east", "west"):
            objects = engine.render_objects(
                tmp_path / name / "consul-0.1.0.tgz", values={"global": {"datacenter": datacenter}}
            )
            (servers,) = (data for data in objects if data["kind"] == "StatefulSet")
            checksums.add(
                servers["spec"]["template"]["metadata"]["annotations"]["consul.hashicorp.com/config-checksum"]
            )
    assert len(checksums) == 4
