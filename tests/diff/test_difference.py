"""Differences between two states of a release, and their impact on a cluster.

Each directory in tests/cases/compared has `old.yaml`, `new.yaml` and the expected `verdict.txt`, which
CHARTGEN_UPDATE_CASES=1 rewrites. tests/cluster/test_verdict.py confirms the verdicts with an API server.
"""

import copy
import json
import os
import random
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen.diff import comment, difference
from chartgen.diff.json_report import serialize_diff
from chartgen.diff.text import format_diff
from chartgen.findings import format_path
from chartgen.impact import effects, object_diff
from chartgen.impact.consequences import CONSEQUENCES
from chartgen.impact.version_bump import choose_bump
from tests.support import compiled
from tests.support.comparison import predict_consequence
from tests.support.diff_cases import CASES, read_objects
from tests.support.paths import ROOT


def format_verdict(found: tuple[object_diff.Change, ...]) -> str:
    """Summarize a verdict for review."""
    lines = [f"{predict_consequence(found)}, bump: {choose_bump(found)}"]
    for one in effects.predict_impacts(found):
        lines.append(f"\n{one.change.what} {one.change.title}")
        lines += [f"  {each.weight}: {format_path(each.path)}" for each in one.change.fields]
        lines += [
            f"  → {each.consequence}: {each.reason}"
            + (f"\n    {each.workaround_with_commands}" if each.workaround else "")
            for each in one.effects
        ]
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize("folder", CASES, ids=lambda path: path.name)
def test_verdict_matches_the_case(folder: Path) -> None:
    said = format_verdict(
        object_diff.diff_objects(read_objects(folder / "old.yaml"), read_objects(folder / "new.yaml"), "consul")
    )
    expected = folder / "verdict.txt"
    if os.environ.get("CHARTGEN_UPDATE_CASES"):
        expected.write_text(said, encoding="utf-8")
    assert said == expected.read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("folder", CASES, ids=lambda path: path.name)
def test_rollback_changes_the_same_fields(folder: Path) -> None:
    old, new = read_objects(folder / "old.yaml"), read_objects(folder / "new.yaml")
    there, back = object_diff.diff_objects(old, new, "consul"), object_diff.diff_objects(new, old, "consul")
    assert [one.title for one in there] == [one.title for one in back]
    for one, other in zip(there, back, strict=True):
        assert {(each.path, each.weight) for each in one.fields} == {(each.path, each.weight) for each in other.fields}


@pytest.mark.parametrize("path", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_objects_do_not_differ_from_themselves(path: Path) -> None:
    found = [data for _, data in compiled.list_objects(path)]
    assert object_diff.diff_objects(found, list(reversed(found))) == ()
    assert choose_bump(()) is None and predict_consequence(()) == "nothing"


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), [*pairwise(compiled.EXAMPLES)], ids=lambda path: path.stem)
def test_every_change_between_examples_has_a_verdict(old: Path, new: Path) -> None:
    first, second = ([data for _, data in compiled.list_objects(path)] for path in (old, new))
    found = object_diff.diff_objects(first, second)
    assert found
    for one in effects.predict_impacts(found):
        assert list(one.effects) == sorted(one.effects, key=lambda each: CONSEQUENCES.index(each.consequence))
        assert all(each.reason for each in one.effects)
        assert all(each.workaround and each.source for each in one.effects if each.consequence == "refused")


@pytest.mark.slow
def test_cases_cover_every_kind_in_the_chart() -> None:
    made = {data["kind"] for path in (*compiled.EXAMPLES, *compiled.SETS) for _, data in compiled.list_objects(path)}
    compared = {data["kind"] for folder in CASES for data in read_objects(folder / "old.yaml")}
    assert made - compared == set()


def test_equivalent_objects_have_no_changes() -> None:
    old = [data for _, data in chartgen.compile({"server": {"resources": {"limits": {"cpu": "1000m"}}}}).objects()]
    new = [data for _, data in chartgen.compile({"server": {"resources": {"limits": {"cpu": 1}}}}).objects()]
    assert old != new
    assert choose_bump(object_diff.diff_objects(old, new)) is None
    assert all(object_diff.is_equivalent_object(*pair) for pair in zip(old, new, strict=True))


def test_lines_starting_with_dashes_are_not_diff_headers() -> None:
    old, new = (
        {"kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"flags": f"-a\n--b={n}\n++c={n}"}} for n in "12"
    )
    found = object_diff.diff_objects([old], [new])
    shown = format_diff(difference.UpgradeDiff("a", "b", effects.predict_impacts(found), (), None), details=True)
    assert [line.strip() for line in shown.splitlines()[5:10]] == ["-a", "---b=1", "-++c=1", "+--b=2", "+++c=2"]


# malformed values that handwritten objects may contain
ODD = (None, "", 0, True, [], {}, "x", ["x"], [None], [{}], {"a": None}, [[]], 1.5, "a\nb", {"name": None})


def mutate(data: dict[str, Any], draw: random.Random) -> dict[str, Any]:
    """Return the object with a few malformed values."""
    out = copy.deepcopy(data)
    for _ in range(draw.randint(1, 3)):
        places = [
            path
            for path in _walk_paths(out, ())
            if path and path not in (("kind",), ("metadata",), ("metadata", "name"))
        ]
        if places:
            *above, last = draw.choice(places)
            node: Any = out
            for key in above:
                node = node[key]
            node[last] = copy.deepcopy(draw.choice(ODD))
    return out


def _walk_paths(node: Any, path: tuple[Any, ...]) -> Iterator[tuple[Any, ...]]:
    yield path
    for key, item in node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ():
        yield from _walk_paths(item, (*path, key))


@pytest.mark.parametrize("number", range(8))
def test_malformed_objects_can_be_compared(number: int) -> None:
    """Manifests may contain objects that no API server accepts."""
    draw = random.Random(number)
    pool = [one for folder in CASES for one in read_objects(folder / "old.yaml")]
    pool += [data for _, data in compiled.list_objects(ROOT / "examples" / "federation-primary.yaml")]
    for _ in range(60):
        one = draw.choice(pool)
        old, new = mutate(one, draw), mutate(one, draw)
        found = object_diff.diff_objects([old], [new], "consul")
        shown = difference.UpgradeDiff(
            "a", "b", effects.predict_impacts(found), effects.advise_on_upgrade(found), choose_bump(found)
        )
        assert old != new or found == ()
        assert format_diff(shown, spelling=True, details=True) and comment.format_diff_comment(shown, spelling=True)
        assert json.dumps(serialize_diff(shown))
