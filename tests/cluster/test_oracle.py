"""The API server admits what strict mode accepts, for random values and for past failures.

The samples are saved, so every run uses the same. `python -m tests.cluster draw` tries new samples, and `python -m
tests.cluster keep` replaces the saved ones.
"""

import json
from typing import Any

import pytest

import chartgen
from tests.cluster import drawing, oracle
from tests.cluster.control_plane import HERE
from tests.support.cluster import PAIRS, Cluster


def read_json_lines(name: str) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (HERE / name).read_text("utf-8").splitlines()]


DRAWN, FOUND = read_json_lines(oracle.DRAWN.name), read_json_lines("found.jsonl")


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
def test_accepted_random_values_are_admitted(cluster: Cluster) -> None:
    accepted = 0
    for one in DRAWN:
        try:
            chart = chartgen.compile(drawing.parse_sample(one).values)
        except chartgen.Rejected:
            continue
        accepted += 1
        assert list(oracle.list_rejections(chart, cluster.asker)) == [], one
    # samples that are now rejected prove nothing; if there are too many, run `keep`
    assert accepted > len(DRAWN) * 3 / 4


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
@pytest.mark.parametrize("found", FOUND, ids=lambda one: one["message"][:60])
def test_past_failure_is_now_rejected_or_admitted(cluster: Cluster, found: dict[str, Any]) -> None:
    try:
        chart = chartgen.compile(drawing.parse_sample(found).values)
    except chartgen.Rejected:
        return
    assert list(oracle.list_rejections(chart, cluster.asker)) == []
