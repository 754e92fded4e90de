"""`diff` predicts exactly which updates the API server rejects and which restart pods.

The random pairs are saved, so every run uses the same. `python -m tests.cluster verdict COUNT` tries more.
"""

import json
from collections.abc import Iterator

import pytest

import chartgen
from chartgen.impact.object_diff import Change
from tests.cluster import drawing, upgrades
from tests.cluster.inventory import list_objects, wipe
from tests.support import compiled
from tests.support.cluster import PAIRS, Cluster
from tests.support.diff_cases import CASES, read_objects

KEPT = [json.loads(line) for line in upgrades.PAIRS.read_text("utf-8").splitlines()]
# whether the storage class allows volume expansion
KNOWN_TO_THE_CLUSTER = ("claim-grows",)
EXAMPLES = [*zip(compiled.EXAMPLES, compiled.EXAMPLES[1:], strict=False)]


@pytest.fixture(autouse=True)
def remove_leftovers(cluster: Cluster) -> Iterator[None]:
    """Delete the CRDs and the namespace of the cases, which would be in the way of other tests."""
    before = list_objects(cluster.api, upgrades.NAMESPACE)
    yield
    wipe(cluster.api, upgrades.NAMESPACE, before)


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
def test_server_agrees_on_the_diff_cases(cluster: Cluster) -> None:
    """Covers each case in tests/cases/compared with one object of a kind that the server knows."""
    asked = upgrades.UpgradeChecker(cluster.api)
    found = [
        disagreement
        for folder in CASES
        if folder.name not in KNOWN_TO_THE_CLUSTER
        for change in upgrades.list_object_changes(read_objects(folder / "old.yaml"), read_objects(folder / "new.yaml"))
        if (disagreement := asked.asked(change))
    ]
    assert [str(one) for one in found] == []
    assert asked.counts["refused"] > 15 and asked.counts["restarts"] > 15 and asked.counts["stored alike"] > 5


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
def test_server_agrees_on_upgrades_between_examples(cluster: Cluster) -> None:
    asked = upgrades.UpgradeChecker(cluster.api)
    found = [
        one for old, new in EXAMPLES for one in asked.disagreements(compiled.get_chart(old), compiled.get_chart(new))
    ]
    assert [str(one) for one in found] == []


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
def test_server_agrees_on_random_upgrades(cluster: Cluster) -> None:
    asked = upgrades.UpgradeChecker(cluster.api)
    found: list[upgrades.Disagreement] = []
    for line in KEPT:
        sets = [drawing.parse_sample({"base": line["base"], "changes": line[side]}) for side in ("old", "new")]
        try:
            old, new = (chartgen.compile(drawn.values) for drawn in sets)
        except chartgen.Rejected:
            continue
        found += asked.disagreements(old, new)
    assert [str(one) for one in found] == []
    # pairs that are now rejected prove nothing; if there are too many, run `verdict COUNT --keep`
    assert asked.counts["pairs"] > len(KEPT) * 3 / 4 and asked.counts["changes"] > len(KEPT) / 2


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
def test_controllers_create_revisions_exactly_for_predicted_restarts(cluster: Cluster) -> None:
    cases = [
        change
        for folder in CASES
        for change in upgrades.list_object_changes(read_objects(folder / "old.yaml"), read_objects(folder / "new.yaml"))
        if change.kind in ("Deployment", "StatefulSet", "DaemonSet") and not upgrades.predict_outcome(change).refused
    ]
    said = {_describe_change(one): upgrades.predict_outcome(one).restarts for one in cases}
    assert {_describe_change(one): upgrades.creates_revision(cluster.api, one) for one in cases} == said
    assert True in said.values() and False in said.values()


def _describe_change(change: Change) -> str:
    return f"{change.title} {', '.join(one.display_path for one in change.fields)}"
