"""Checks of the values that were passed to Helm for the running release."""

from dataclasses import replace

import chartgen
from chartgen.compiler.options import Options
from chartgen.preflight.candidate import Candidate
from chartgen.preflight.checks.release_values import check_dropped_values
from chartgen.preflight.checks.upgrade import check_upgrade_impact
from chartgen.preflight.installation import Installation
from chartgen.target import Target
from chartgen.values import source
from chartgen.values.inputs import LoadedValues
from tests.support.preflight import make_installation, make_release, run_check

SERVERS_ONLY = "connectInject: {enabled: false}\n"
THREE = f"{SERVERS_ONLY}server: {{replicas: 3}}"


def plan_upgrade(values: str, *, was_late: bool = False, is_late: bool = False) -> Installation:
    """Plan the upgrade of a release for which five servers were passed to Helm."""
    existing = make_release(THREE.replace("3", "5"))._replace(values={"server": {"replicas": 5}})
    if was_late:
        existing = existing._replace(chart_yaml=chartgen.compile({}, late=["server.replicas"]).chart_yaml)
    options = Options(late=("server.replicas",) * is_late)
    candidate = Candidate(LoadedValues((source.read_text(values, "values.yaml"),)), options)
    difference, rejected_keys = candidate.assess_upgrade(existing, Target("consul", "consul"))
    return replace(make_installation(values, existing=existing), difference=difference, rejected_keys=rejected_keys)


def test_forgotten_late_flag_is_named_as_the_cause() -> None:
    installation = plan_upgrade(THREE, was_late=True)
    (dropped,) = run_check(check_dropped_values, installation).findings
    assert dropped.code == "release-values-dropped" and "compile the chart with --late server.replicas" in dropped.hint
    (unsafe,) = run_check(check_upgrade_impact, installation).findings
    assert "drops the release's server.replicas" in unsafe.hint
    assert run_check(check_dropped_values, plan_upgrade(THREE, was_late=True, is_late=True)).status == "passed"


def test_omitted_value_is_reported_but_a_changed_value_is_not() -> None:
    (finding,) = run_check(check_dropped_values, plan_upgrade(SERVERS_ONLY)).findings
    assert finding.message.endswith("passed to Helm: server.replicas")
    assert run_check(check_dropped_values, plan_upgrade(THREE)).status == "passed"
