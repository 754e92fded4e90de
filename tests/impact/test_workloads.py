"""Restart verdicts for changes that leave the containers as they are."""

from typing import Any

import pytest

from chartgen.impact.effects import Impact, predict_impacts
from chartgen.impact.object_diff import diff_objects

ON_DELETE = {"updateStrategy": {"type": "OnDelete"}}


def make_partition(partition: int, replicas: int = 3) -> dict[str, Any]:
    return {
        "replicas": replicas,
        "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": partition}},
    }


def assess_upgrade(kind: str, old_spec: dict[str, Any], new_spec: dict[str, Any]) -> Impact:
    old, new = (
        {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web"}, "spec": {"replicas": 3, **spec}}
        for spec in (old_spec, new_spec)
    )
    (impact,) = predict_impacts(diff_objects([old], [new]))
    return impact


@pytest.mark.parametrize(
    ("kind", "old", "new", "pods"),
    [
        ("StatefulSet", make_partition(3), {}, "replace pods web-2 to web-0 if"),
        ("StatefulSet", make_partition(3), make_partition(2), "replace web-2 if"),
        ("StatefulSet", make_partition(9), make_partition(1), "replace pods web-2 to web-1 if"),
        ("StatefulSet", make_partition(5, replicas=5), make_partition(2), "replace web-2 if"),
        ("StatefulSet", ON_DELETE, make_partition(1), "replace pods web-2 to web-1 if"),
        ("DaemonSet", ON_DELETE, {}, "will resume and replace"),
        ("Deployment", {"paused": True}, {}, "will resume and replace"),
    ],
)
def test_released_rollout_restarts_pods(kind: str, old: dict[str, Any], new: dict[str, Any], pods: str) -> None:
    impact = assess_upgrade(kind, old, new)
    assert impact.consequence == "restarts"
    assert pods in impact.sentence


@pytest.mark.parametrize(
    ("kind", "old", "new"),
    [
        ("StatefulSet", {}, make_partition(3)),
        ("StatefulSet", make_partition(5), make_partition(3)),
        ("StatefulSet", make_partition(5), make_partition(3, replicas=5)),
        ("StatefulSet", ON_DELETE, make_partition(3)),
        ("Deployment", {}, {"paused": True}),
    ],
)
def test_held_rollout_restarts_no_pods(kind: str, old: dict[str, Any], new: dict[str, Any]) -> None:
    assert assess_upgrade(kind, old, new).consequence == "reloads"


def test_removing_a_null_annotation_restarts_pods() -> None:
    old, new = ({"template": {"metadata": {"annotations": annotations}}} for annotations in ({"a": None}, {}))
    assert assess_upgrade("Deployment", old, new).consequence == "restarts"
