"""The public Python API, as docs/reference/python-api.md describes it."""

import copy
import dataclasses
import inspect
import io
import json
import pickle
import re
import tarfile
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path

import pytest

import chartgen
from tests.support.paths import ROOT

VALUES = {"server": {"replicas": 3}}
PAGE = ROOT / "docs/reference/python-api.md"


def test_every_public_name_is_documented() -> None:
    documented = set(re.findall(r"^\| `(\w+)[`(]", PAGE.read_text(encoding="utf-8"), re.M))
    assert documented == set(chartgen.__all__)
    assert all(hasattr(chartgen, name) for name in chartgen.__all__)


def test_documented_arguments_match_compile() -> None:
    (documented,) = re.findall(r"`compile(\(.*?\))`", PAGE.read_text(encoding="utf-8"))
    given = [
        str(each.replace(annotation=inspect.Parameter.empty)).replace("'", '"').replace(" = ", "=")
        for each in inspect.signature(chartgen.compile).parameters.values()
    ]
    # the last one is the old name of the first
    assert documented.replace("*, ", "")[1:-1].split(", ") == ["values", *given[1:-1]]


def test_values_can_be_a_keyword_argument() -> None:
    by_place = chartgen.compile(VALUES).archive()
    # the name in chartgen 0.1 was `given`
    assert chartgen.compile(values=VALUES).archive() == chartgen.compile(given=VALUES).archive() == by_place
    with pytest.raises(TypeError, match="requires values"):
        chartgen.compile()


def test_chart_can_be_written(tmp_path: Path) -> None:
    chart = chartgen.compile(VALUES, name="mesh", version="1.2.3")
    assert isinstance(chart, chartgen.Chart)
    folder = chart.write(tmp_path / "one")
    assert {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file()} == set(chart.files)
    assert chart.write_archive(tmp_path / "mesh.tgz").read_bytes() == chart.archive()
    with tarfile.open(fileobj=io.BytesIO(chart.archive())) as archive:
        assert "mesh/Chart.yaml" in archive.getnames()
    chart.publish(tmp_path / "charts")
    assert (tmp_path / "charts/mesh/1.2.3/Chart.yaml").is_file()
    assert (tmp_path / "charts/mesh-1.2.3.tgz").read_bytes() == chart.archive()
    assert "kind: StatefulSet" in chart.manifests("consul", "mesh")
    assert any(data["kind"] == "StatefulSet" for _, data in chart.objects("consul", "mesh"))
    assert ("StatefulSet", "RELEASE-consul-server") in chart.rows()
    assert chart.rows() == [(each["kind"], each["name"]) for each in chart.listed()]


def test_chart_survives_pickling() -> None:
    chart = chartgen.compile(VALUES)
    assert chart.files  # cached properties are either pickled or recomputed
    again = pickle.loads(pickle.dumps(chart))
    assert (again.files, again.archive(), again.diagnostics) == (chart.files, chart.archive(), chart.diagnostics)


def test_charts_can_be_returned_from_worker_processes() -> None:
    with ProcessPoolExecutor(1, get_context("spawn")) as pool:
        assert pool.submit(chartgen.compile, VALUES).result().archive() == chartgen.compile(VALUES).archive()
        with pytest.raises(chartgen.Rejected, match=r"server\.replica"):
            pool.submit(chartgen.compile, {"server": {"replica": 3}}).result()


def test_findings_expose_their_fields() -> None:
    span = chartgen.Span("values.yaml", 3, 5)
    finding = chartgen.Diagnostic("code", "message", severity="warning", spans=(span,))
    assert (finding.severity, str(finding.spans[0])) == ("warning", "values.yaml:3:5")
    assert dataclasses.replace(finding, hint="do this").hint == finding._replace(hint="do this").hint == "do this"
    assert dataclasses.replace(finding, severity="error").severity == "error"
    assert dataclasses.asdict(finding)["spans"][0] == dataclasses.asdict(span) == span._asdict()
    json.dumps(dataclasses.asdict(finding))
    assert pickle.loads(pickle.dumps(finding)) == copy.deepcopy(finding) == finding
    assert chartgen.Diagnostic("code", "message").severity == "error"
