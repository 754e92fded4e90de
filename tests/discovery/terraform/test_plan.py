"""Plans from `terraform show -json`."""

import json
from typing import Any

import pytest

from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform import read_plan
from tests.support.terraform import list_unknown_paths, merge_values

RELEASE = {"name": "mesh", "chart": "consul", "repository": "https://helm.releases.hashicorp.com", "version": "1.9.5"}


def make_plan(*changes: Any) -> str:
    resources = [{"address": "helm_release.consul", "type": "helm_release", "change": change} for change in changes]
    return json.dumps({"format_version": "1.2", "planned_values": {}, "resource_changes": resources})


def test_plan_gives_values_with_their_own_lines() -> None:
    after = RELEASE | {"values": ["a: 1\nb: 2\n", None], "set": [{"name": "c", "value": "3"}, {"name": "d"}]}
    unknown = {"values": [False, True], "set": [{}, {"value": True}]}
    (deployment,) = read_plan(
        Repository(), "plan.json", make_plan({"after": after, "after_unknown": unknown})
    ).deployments
    assert (merge_values(deployment), list_unknown_paths(deployment)) == ({"a": 1, "b": 2, "c": 3}, ["*", "d"])
    assert (deployment.release, deployment.chart_version, deployment.span.source) == ("mesh", "1.9.5", "plan.json")
    assert str(deployment.layers[0].source.spans["b",]) == "<plan.json: helm_release.consul.values[0]>:2:1"


@pytest.mark.parametrize("marks", [True, [{"value": True}]], ids=["provider 2", "provider 3"])
def test_sensitive_values_of_a_plan_are_unknown(marks: Any) -> None:
    assignments = [{"name": "a", "value": "hunter2", "type": ""}]
    after = RELEASE | {"values": ["b: hunter2"], "set": assignments, "set_sensitive": assignments}
    plan = make_plan({"after": after, "after_sensitive": {"values": [True], "set": marks}})
    (deployment,) = read_plan(Repository(), "plan.json", plan).deployments
    assert list_unknown_paths(deployment) == ["*", "a", "a"]
    assert "hunter2" not in repr(deployment)


def test_deleted_releases_and_other_charts_are_no_deployments() -> None:
    plan = make_plan({"after": None}, {"after": RELEASE | {"chart": "vault"}}, "malformed")
    assert read_plan(Repository(), "plan.json", plan).deployments == ()


@pytest.mark.parametrize("text", ["{", "[]", '{"format_version": "1.0", "values": {}}'])
def test_other_text_is_no_plan(text: str) -> None:
    assert read_plan(Repository(), "plan.json", text) is None
