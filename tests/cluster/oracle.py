"""Check that the API server admits all random values that strict mode accepts."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import chartgen
from tests.cluster.api import DryRunner, Rejection
from tests.cluster.drawing import Sample

RELEASE, NAMESPACE = "consul", "default"
# saved samples, so that results depend only on the code under test
DRAWN = Path(__file__).parent / "drawn.jsonl"


@dataclass(frozen=True)
class Found:
    """A rejected object, and the minimal changes that cause the rejection."""

    drawn: Sample
    refusal: Rejection


def classify_rejection(refusal: Rejection) -> str:
    """Return a key for a rejection that does not depend on names and values."""
    text = re.sub(r'"[^"]*"|\'[^\']*\'|`[^`]*`|\[\d+\]|\d+', "…", refusal.message)
    return f"{refusal.kind}: {text[:160]}"


def keep_accepted_changes(drawn: Sample) -> tuple[Sample, chartgen.Chart] | None:
    """Drop the changes that strict mode rejects. Return None if none remain."""
    for _ in range(4):
        try:
            return drawn, chartgen.compile(drawn.values)
        except chartgen.Rejected as rejected:
            blamed = {tuple(map(str, one.path)) for one in rejected.diagnostics if one.severity == "error"}
        kept = tuple(
            (path, value)
            for path, value in drawn.changes
            if not any(path[: len(one)] == one or one[: len(path)] == path for one in blamed)
        )
        if len(kept) == len(drawn.changes):
            # the changes contradict the base, so drop the latest
            kept = kept[:-1]
        if not kept:
            return None
        drawn = Sample(drawn.base, kept)
    return None


def list_rejections(chart: chartgen.Chart, asker: DryRunner) -> Iterator[Rejection]:
    """Yield the cluster-independent rejections of a chart's objects, skipping CRDs that were already posted."""
    new = tuple(one for one in chart.documents if one.text not in asker.texts)
    objects = (data for _, data in chart._replace(documents=new).objects(RELEASE, NAMESPACE, upgrade=True))
    yield from (one for one in asker.refusals(objects, NAMESPACE) if not one.is_of_the_cluster)
    asker.texts.update(one.text for one in new if one.text)


def shrink(drawn: Sample, refusal: Rejection, asker: DryRunner) -> Found:
    """Find the fewest changes that cause the same rejection."""
    found = Found(drawn, refusal)
    number = 0
    while number < len(found.drawn.changes):
        fewer = found.drawn.without(number)
        try:
            again = list(list_rejections(chartgen.compile(fewer.values), asker))
        except chartgen.Rejected:
            again = []
        same = next((one for one in again if classify_rejection(one) == classify_rejection(refusal)), None)
        if same is None:
            number += 1
        else:
            found = Found(fewer, same)
    return found
