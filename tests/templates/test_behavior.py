"""The cases in tests/cases/behaviour: values, and what the objects must or must not contain.

`is` gives fields by path, with list items by name. `says` and `silent` give text that an object has or lacks. `absent`
lists objects that are not created, and `refused` gives the error code at each path. The release is `mesh` in the
namespace `consul`.
"""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml12

import chartgen
from tests.support.paths import TESTS

CASES = sorted((TESTS / "cases" / "behaviour").glob("*.yaml"))


def get_field(node: Any, path: str) -> Any:
    """Return the value at a dotted path, or None if it is missing."""
    for key in path.split("."):
        if isinstance(node, list):
            node = next((item for item in node if item.get("name") == key), None)
        else:
            node = (node or {}).get(key)
    return node


@pytest.mark.parametrize("path", CASES, ids=lambda path: path.stem)
def test_objects_match_the_case(path: Path) -> None:
    case: Any = yaml12.parse_yaml(path.read_text(encoding="utf-8"))
    if "refused" in case:
        with pytest.raises(chartgen.Rejected) as rejected:
            chartgen.compile(case["values"], strict=not case.get("lenient"))
        errors = [one for one in rejected.value.diagnostics if one.severity == "error"]
        assert {".".join(map(str, one.path)): one.code for one in errors} == case["refused"]
        return
    chart = chartgen.compile(case["values"], strict=not case.get("lenient"))
    made = {f"{one['kind']}/{one['metadata']['name']}": one for _, one in chart.objects("mesh", "consul")}
    for name, wanted in case.get("objects", {}).items():
        for at, value in wanted.get("is", {}).items():
            assert get_field(made[name], at) == value, at
        text = json.dumps(made[name]).replace('\\"', '"')
        assert [one for one in wanted.get("says", ()) if one not in text] == []
        assert [one for one in wanted.get("silent", ()) if one in text] == []
    assert [name for name in case.get("absent", ()) if name in made] == []
