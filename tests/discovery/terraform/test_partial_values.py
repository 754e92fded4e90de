"""A partly known list or map keeps its keys, and claims no value that OpenTofu could compute differently."""

import json
from typing import Any

import pytest

from chartgen.values import tree
from tests.support.commands import run_chartgen
from tests.support.repository import write_files
from tests.support.terraform import list_unknown_paths, make_release, merge_values, read_deployment, run_tofu

DYNAMIC_SET = 'dynamic "set" {{\nfor_each = {}\ncontent {{\nname = set.key\nvalue = set.value\n}}\n}}'
# by expression: the known values and the unknown paths
MAPS: dict[str, tuple[dict[str, Any], list[str]]] = {
    "merge({ a = 1 }, var.map, { b = 2 })": ({"b": 2}, ["*", "a"]),
    "merge(merge({ a = 1 }, var.map), { a = 2 })": ({"a": 2}, ["*"]),
    "merge({ a = 1, b = 2 }, var.flag ? { a = 3 } : {})": ({"b": 2}, ["a"]),
    "{ for k, v in { a = var.text, b = 2, c = null } : k => v if v != null }": ({"b": 2}, ["a"]),
    '{ for k, v in merge(var.map, { b = 2, c = 3 }) : k => v if k != "c" }': ({"b": 2}, ["*"]),
}


@pytest.mark.parametrize("form", [DYNAMIC_SET, "values = [yamlencode({})]", "values = [jsonencode({})]"])
@pytest.mark.parametrize("expression", MAPS)
def test_map_keeps_its_certain_entries(form: str, expression: str) -> None:
    deployment = read_deployment({"main.tf": make_release(form.format(expression))})
    assert (merge_values(deployment), sorted({*list_unknown_paths(deployment)})) == MAPS[expression]


@pytest.mark.slow
@pytest.mark.parametrize(
    "variables",
    [{"map": {}, "flag": False, "text": None}, {"map": {"a": 7, "b": 7, "z": 7}, "flag": True, "text": "x"}],
)
def test_opentofu_differs_only_in_the_unknown_values(variables: dict[str, Any]) -> None:
    main = (
        "".join(f'variable "{name}" {{}}\n' for name in variables) + f'output "maps" {{ value = [{", ".join(MAPS)}] }}'
    )
    write_files({"main.tf": main, "terraform.tfvars.json": json.dumps(variables)})
    run_tofu("apply", "-auto-approve")
    for real, (known, unknown) in zip(json.loads(run_tofu("output", "-json", "maps")), MAPS.values(), strict=True):
        assert known.items() <= real.items()
        assert "*" in unknown or real.keys() <= {*known, *unknown}


@pytest.mark.parametrize(
    "body",
    [
        DYNAMIC_SET.format('merge({ "ui.KEY" = VALUE }, var.map)'),
        DYNAMIC_SET.format('{ for k, v in { "ui.KEY" = VALUE } : k => v if var.flag }'),
        "values = [yamlencode(merge({ ui = { KEY = VALUE } }, var.map))]",
        'values = concat(["{}"], var.flag ? [file("ui.yaml")] : [])',
        'values = var.flag ? var.list : [file("ui.yaml")]',
        'values = [for name in ["ui.yaml"] : file(name) if var.flag]',
        'set = var.flag ? [{ name = "ui.KEY", value = VALUE }] : []',
        'set = [for k, v in merge({ "ui.KEY" = VALUE }, var.map) : { name = k, value = v }]',
    ],
)
@pytest.mark.parametrize(("key", "errors"), [("enabeld", ["unknown-key"]), ("enabled", [])])
def test_key_that_may_be_absent_is_checked_but_its_value_is_not(body: str, key: str, errors: list[str]) -> None:
    main = make_release(body.replace("KEY", key).replace("VALUE", "12"))
    write_files({"main.tf": main} | ({"ui.yaml": f"ui:\n  {key}: 12\n"} if "ui.yaml" in body else {}))
    findings = json.loads(run_chartgen("check", ".", "--format", "json").stdout)["diagnostics"]
    assert [finding["code"] for finding in findings if finding["severity"] == "error"] == errors


def test_each_branch_of_a_list_makes_its_values_unknown() -> None:
    body = 'values = concat(["a: {b: 1, c: 1}"], var.flag ? ["a: {d: 2}"] : ["e: 2"])'
    deployment = read_deployment({"main.tf": make_release(body)})
    assert tree.collect_leaves(merge_values(deployment)) == {("a", "b"): 1, ("a", "c"): 1}
    assert list_unknown_paths(deployment) == ["a.d", "e"]


def test_release_with_partly_known_instances_is_one_deployment() -> None:
    body = "for_each = merge({ a = 1, b = 2 }, var.map)\nname = each.key"
    assert read_deployment({"main.tf": make_release(body)}).release is None


@pytest.mark.parametrize(("constraint", "known"), [("map(number)", {"a": 1}), ("object({ b = number })", {})])
def test_type_constraint_applies_to_the_known_entries(constraint: str, known: dict[str, int]) -> None:
    files = {
        "main.tf": 'module "m" {\nsource = "./m"\nsettings = merge(var.map, { a = "1" })\n}\n',
        "m/main.tf": make_release("values = [yamlencode(var.settings)]")
        + f'variable "settings" {{ type = {constraint} }}',
    }
    assert merge_values(read_deployment(files)) == known
