"""The chart and `render` reject a release name that is too long, and state the limit."""

from pathlib import Path

import helm_python
import pytest

import chartgen
from chartgen.kubernetes import names
from tests.support import engine

EVERYTHING = {
    "global": {
        "tls": {"enabled": True},
        "acls": {"manageSystemACLs": True},
        "gossipEncryption": {"autoGenerate": True},
    },
    "server": {"exposeService": {"enabled": True}},
    "client": {"enabled": True},
    "ingressGateways": {"enabled": True},
    "meshGateway": {"enabled": True},
}
SETS = {
    "default": {},
    "everything": EVERYTHING,
    "renamed": {"nameOverride": "mesh"},
    "a gateway": {"ingressGateways": {"enabled": True, "gateways": [{"name": "gateway-of-the-frankfurt-region"}]}},
}


def find_overlong_names(chart: chartgen.Chart, release: str) -> set[str]:
    return {
        text
        for _, data in chart.objects(release, "default", upgrade=True)
        for text, most in names.iter_length_limits(data)
        if len(text) > most
    }


@pytest.mark.parametrize("name", SETS)
def test_length_limit_is_exact(name: str, tmp_path: Path) -> None:
    chart = chartgen.compile(SETS[name])
    assert chart.release_name is not None
    most = chart.release_name.most
    assert not find_overlong_names(chart, "r" * most)
    assert any(text.endswith(chart.release_name.ending) for text in find_overlong_names(chart, "r" * (most + 1)))
    folder = chart.write(tmp_path / "consul")
    assert engine.render(folder, release="r" * most)
    with pytest.raises(helm_python.HelmError, match=f"allows at most {most} characters"):
        engine.render(folder, release="r" * (most + 1))


def test_release_name_with_a_dot_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(helm_python.HelmError, match="contains a dot"):
        engine.render(chartgen.compile({}).write(tmp_path / "consul"), release="my.consul")


def test_chart_with_a_fixed_name_accepts_any_release_name(tmp_path: Path) -> None:
    chart = chartgen.compile({"global": {"name": "consul"}})
    assert chart.release_name is None
    assert engine.render(chart.write(tmp_path / "consul"), release="r" * 53)


def test_lenient_chart_accepts_the_same_names_as_the_official_chart(tmp_path: Path) -> None:
    assert engine.render(chartgen.compile({}, strict=False).write(tmp_path / "consul"), release="r" * 53)


def test_suffix_that_leaves_no_room_for_a_release_name_is_rejected() -> None:
    with pytest.raises(chartgen.Rejected) as caught:
        chartgen.compile({"nameOverride": "n" * 40})
    assert [(told.code, told.path) for told in caught.value.diagnostics] == [("name-too-long", ("nameOverride",))]
