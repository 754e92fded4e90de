"""Config checksums restart pods, so they stay what released versions of chartgen wrote, and `diff` uses the real ones."""

from pathlib import Path

import pytest

import chartgen
from tests import engine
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
    result = run_chartgen(tmp_path, "diff", "late", "baked", "--namespace", "consul", "--fail-on", "restarts")
    assert result.exit_code != 0
    assert "StatefulSet/consul-server: 3 pods are replaced" in result.stdout
