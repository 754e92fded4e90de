"""The guard of a compiled chart accepts the values file of its build, and rejects other values."""

import json
from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.support import engine
from tests.support.commands import run_chartgen


@pytest.mark.parametrize(
    "values",
    [
        {"server": {"affinity": None}},
        {"server": {"containerSecurityContext": {"server": None}}},
        {"server": {"resources": {"limits": {"cpu": None}}}},
        {"server": {"extraVolumes": [{"type": "secret", "name": "a", "items": None}]}},
        {"server": {"serverCert": None}},
        {"x-anchors": {"replicas": 3}, "server": {"replicas": 3}},
    ],
    ids=str,
)
def test_own_values_file_is_accepted(values: dict[str, Any], tmp_path: Path) -> None:
    chart = chartgen.compile(values).write(tmp_path / "chart")
    assert engine.render(chart, values=values) == engine.render(chart)


def test_original_image_name_is_accepted_and_stays_mirrored(tmp_path: Path) -> None:
    values = {"global": {"image": "example.com/team/consul:2.1.1"}}
    (tmp_path / "values.yaml").write_text(json.dumps(values))
    assert run_chartgen("build", "-f", "values.yaml", "--mirror", "mirror.example.com", cwd=tmp_path).returncode == 0
    chart = tmp_path / "charts/consul-0.1.0.tgz"
    assert engine.render(chart, values=values) == engine.render(chart)
    with pytest.raises(engine.HelmError, match=r"global\.image is set to"):
        engine.render(chart, values={"global": {"image": "example.com/team/consul:2.1.0"}})


def test_install_time_value_that_was_null_at_build_time_can_be_set(tmp_path: Path) -> None:
    chart = chartgen.compile({"server": {"affinity": None}}, late=["server.affinity"]).write(tmp_path / "chart")
    files = engine.render(chart, values={"server": {"affinity": "nodeAffinity: {}"}})
    assert "nodeAffinity" in files["templates/server-statefulset.yaml"]
