"""Findings survive pickling, and stay compatible with older versions."""

import copy
import dataclasses
import pickle
from dataclasses import replace
from typing import get_args

import pytest

import chartgen
from chartgen.diagnostics import Mend
from chartgen.findings import Fix
from chartgen.findings.kinds import KINDS, About, Weight


def test_rejected_exception_survives_pickling() -> None:
    with pytest.raises(chartgen.Rejected) as caught:
        chartgen.compile({"server": {"replica": 3, "replicas": "three"}})
    for again in (pickle.loads(pickle.dumps(caught.value)), copy.copy(caught.value), copy.deepcopy(caught.value)):
        assert isinstance(again, chartgen.Rejected)
        assert again.diagnostics == caught.value.diagnostics != ()
        assert str(again) == str(caught.value)
        assert "unknown-key: unknown key server.replica" in str(again)


def test_fields_of_chartgen_0_1_still_work() -> None:
    old, new = Mend("remove", ("server",)), Fix("remove", ("client",))
    # the tuple as it was: 13 fields, the ninth with the name `mend`
    finding = chartgen.Diagnostic("code", "message", "told", (), (), "", "", "", old, (), False, (), ())
    code, message, *_, mend, _meant, _lenient, _parts, charts = finding
    assert (code, message, mend, charts) == ("code", "message", old, ())
    assert (len(finding), finding.severity) == (13, "note")
    assert finding._fields.index("mend") == 8
    assert finding.mend == finding.fix == finding._asdict()["mend"] == finding._asdict()["fix"] == old
    for changed in (
        replace(finding, mend=new),
        replace(finding, fix=new),
        dataclasses.replace(finding, mend=new),
        dataclasses.replace(finding, fix=new),
    ):
        assert changed.mend == changed.fix == new
    assert chartgen.Diagnostic("code", "message", mend=new) == chartgen.Diagnostic("code", "message", fix=new)
    assert chartgen.Diagnostic(**finding._asdict()) == finding


def test_findings_table_uses_known_categories() -> None:
    assert {kind.weight for kind in KINDS.values()} <= {*get_args(Weight)}
    assert {kind.about for kind in KINDS.values()} <= {*get_args(About)}


def test_too_many_warnings_do_not_become_an_error() -> None:
    """In lenient mode, unknown keys are warnings regardless of their number."""
    values = {"server": {f"setting{number}": 1 for number in range(600)}}
    chart = chartgen.compile(values, strict=False)
    assert {each.severity for each in chart.diagnostics if each.code == "too-many-findings"} == {"warning"}
    with pytest.raises(chartgen.Rejected):
        chartgen.compile(values)
