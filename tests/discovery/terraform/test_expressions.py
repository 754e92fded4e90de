"""Expressions evaluate as in OpenTofu, or are unknown."""

import json
from typing import Any

import pytest

from tests.support.repository import write_files
from tests.support.terraform import list_unknown_paths, make_release, merge_values, read_deployment, run_tofu

FILES = {
    "variables.tf": """
variable "text" {
  type    = string
  default = 3
}
variable "labels" {
  type    = map(any)
  default = { a = 1, b = "x" }
}
variable "zones" {
  type    = set(string)
  default = ["b", "a", "b"]
}
variable "sizes" {
  type    = list(object({ count = number, disk = optional(string, "1Gi"), class = optional(string) }))
  default = [{ count = "2", extra = true }]
}
""",
    "list.tftpl": "é: 1\n%{ for key, item in items ~}\n  ${key}: ${item}\n%{~ endfor }\n$${kept} %%{kept} \\n",
    "a/b.yaml": "n: ${n}",
    "data.yaml": "a: {b: [1, true, x]}\n",
}
KNOWN: dict[str, Any] = {
    "1 + 2 * 3 - -1": 8,
    "[7 / 2, 6 / 2, -7 % 3, 1.0e3]": [3.5, 3, -1, 1000],
    '[1 == "1", true == 1, [1] == [1], "2" > 1, !true || 1 < 2 && false]': [False, False, True, True, False],
    'true ? "a" : false ? "b" : "c"': "a",
    'false ? "a" : false ? "b" : true ? "c" : "d"': "c",
    '(true ? false : true) ? "a" : "b"': "b",
    '{ a = 1, "b.c" : 2, (lower("D")) = 3, 4 = 4 }': {"a": 1, "b.c": 2, "d": 3, "4": 4},
    "[[{ a = [1] }, { a = [2] }][*].a[0], [{ a = [1] }, { a = [2] }].*.a[0], [5, 6].1]": [[1, 2], [1], 6],
    '[for key, item in { b = 1, a = 2, c = 3 } : "${key}${item}" if item < 3]': ["a2", "b1"],
    "{ for key, item in var.zones : key => item }": {"a": "a", "b": "b"},
    "[var.text, var.labels]": ["3", {"a": "1", "b": "x"}],
    "var.sizes": [{"count": 2, "disk": "1Gi", "class": None}],
    r'[" a\t\"\\.\u00e9 $${b} %%{c} ", "${1}", " ${1}", "a ${~ "b" ~} c", ""]': [
        ' a\t"\\.é ${b} %{c} ',
        1,
        " 1",
        "abc",
        "",
    ],
    '"%{ if false }a%{ else } b %{ endif }"': " b ",
    "<<-E\n    a:\n\n      b: ${1} # \\n\n    E\n": "a:\n\n  b: 1 # \\n\n",
    "<<-E\n  a\n${1}\n  E\n": "  a\n1\n",
    "<<-E\n  a\n  %{ if true ~}\n  b\n  %{ endif ~}\n  c\n  E\n": "a\n  b\n  c\n",
    "<<-E\n  a\n  %{~ for x in [1, 2] ~}\n  - ${x}\n  %{~ endfor ~}\n  E\n": "  a\n  - 1\n  - 2\n",
    "<<E\n\n  a\nE\n": "\n  a\n",
    'templatefile("list.tftpl", { items = ["a", "b"] })': "é: 1\n  0: a  1: b\n${kept} %{kept} \\n",
    'yamldecode(file("${path.module}/data.yaml")).a.b': [1, True, "x"],
    'yamlencode({ b = [1, { d = [[true]], c = null }], a = { e = "x", f = {} } })': (
        '"a":\n  "e": "x"\n  "f": {}\n"b":\n- 1\n- "c": null\n  "d":\n  - - true\n'
    ),
    'jsonencode({ b = ["<", 1.5], a = {} })': '{"a":{},"b":["\\u003c",1.5]}',
    '[try({}.a, "b"), try([{}.a], 1), can({}.a), can(1), lookup({ a = 1 }, "b", 2)]': ["b", 1, False, True, 2],
    '[coalesce(null, "", "a"), coalescelist([], [1]), compact(["", "a", null])]': ["a", [1], ["a"]],
    "merge([{ a = 1, b = 1 }, null, { b = 2 }]...)": {"a": 1, "b": 2},
    "[concat([1], [2]), flatten([[1, [2]], 3]), distinct([1, 1]), element([1, 2], 3)]": [[1, 2], [1, 2, 3], [1], 2],
    '[keys(var.labels), values(zipmap(["b", "a"], [1, 2])), one([]), max(1, 2)]': [["a", "b"], [2, 1], None, 2],
    '[length("abc"), contains(["a"], "a"), join(",", [1, "b"]), split(".", "a.b")]': [3, True, "1,b", ["a", "b"]],
    '[format("%s-%d%%", "a", 1), replace("a.b.c", ".", "\\\\."), indent(2, "a\\nb")]': ["a-1%", "a\\.b\\.c", "a\n  b"],
    '[trimspace(" a \\n"), chomp("a\\n\\n"), trimprefix("v1", "v"), trimsuffix("a/", "/")]': ["a", "a", "1", "a"],
    '[substr("abcd", 1, 2), substr("abcd", -3, -1), substr("abcd", 2, 9), substr("ab", 5, 1)]': ["bc", "bcd", "cd", ""],
    '[substr("abcd", 1, 0), substr("abcd", -2, 0), substr("abcd", -9, 2)]': ["", "cd", "ab"],
    '[trim("v1.2v", "v"), title("a b-c_d 1e"), strcontains("abc", "bc")]': ["1.2", "A B-C_d 1e", True],
    '[for path in ["a/b.c", "a/b/", "/", "", "a"] : basename(path)]': ["b.c", "b", "/", ".", "a"],
    '[for path in ["./a/b.c", "a/b/", "//a", "", "a"] : dirname(path)]': ["a", "a/b", "/", ".", "."],
    '[formatlist("%s:%d", ["a", "b"], 1), formatlist("%s", []), formatlist("%s", "a")]': [["a:1", "b:1"], [], ["a"]],
    r'format("%q %q", "a\"<", 1)': r'"a\"\u003c" "1"',
    "[range(2), range(3, 1), range(1, 6, 2), range(0)]": [[0, 1], [3, 2], [1, 3, 5], []],
    '[tostring(1), tonumber("1"), tobool("true"), tostring(null)]': ["1", 1, True, None],
    '[sort(["b", "10", "9"]), tolist(fileset(path.module, "**/*.yaml"))]': [
        ["10", "9", "b"],
        ["a/b.yaml", "data.yaml"],
    ],
    '[for name in fileset("a", "*") : templatestring(file("a/${name}"), { n = 1 })]': ["n: 1"],
}
UNKNOWN = [
    "var.undeclared",
    "local.circular",
    "aws_instance.servers[*].id",
    'base64encode("a")',
    'try(aws_instance.server.id, "fallback")',
    "can(aws_instance.server.id)",
    'aws_instance.server.id == "" ? 1 : 2',
    'replace("a", "/a/", "b")',
    'format("%05d", 1)',
    'file("../outside.yaml")',
    'fileexists("generated.yaml")',
    'fileset(".", "generated/*")',
    'fileset(".", "*.{yaml,yml}")',
    'fileset(".", "../*.yaml")',
    "length(distinct([1, var.undeclared]))",
    'templatefile("recursive.tftpl", {})',
    "lower()",
    'substr("é", 0, 1)',
    'formatlist("%s", var.undeclared)',
    "range(1000000000)",
    "length(merge({ a = 1 }, var.undeclared))",
    "length([for item in [var.undeclared] : item if item != null])",
    "try(merge({ a = 1 }, var.undeclared).b, 1)",
    "try(var.undeclared ? [{}.a] : [], 1)",
    "1 / 0",
    "1.0e20 * 1.0e20",
    '"${null} "',
    '"\\ud800"',
    "local.doubled30",
    "length([for a in local.ten : [for b in local.ten : [for c in local.ten : [for d in local.ten : local.ten]]]])",
    "(" * 500 + "1" + ")" * 500,
]


def make_files(expression: str) -> dict[str, str]:
    return {**FILES, "main.tf": make_release(f"values = [jsonencode({{\nresult = {expression}\n}})]")}


@pytest.mark.parametrize("expression", KNOWN)
def test_expression_has_its_value(expression: str) -> None:
    result = merge_values(read_deployment(make_files(expression)))["result"]
    assert json.dumps(result, sort_keys=True) == json.dumps(KNOWN[expression], sort_keys=True)


@pytest.mark.slow
def test_opentofu_computes_the_same_values() -> None:
    outputs = (f'output "case{index}" {{\nvalue = {expression}\n}}\n' for index, expression in enumerate(KNOWN))
    write_files({**FILES, "main.tf": "".join(outputs)})
    run_tofu("apply", "-auto-approve")
    results = json.loads(run_tofu("output", "-json"))
    assert {expression: results[f"case{index}"]["value"] for index, expression in enumerate(KNOWN)} == KNOWN


@pytest.mark.parametrize("expression", UNKNOWN, ids=lambda expression: expression[:40])
def test_expression_that_cannot_be_evaluated_is_unknown(expression: str) -> None:
    doublings = "".join(f"doubled{n + 1} = [local.doubled{n}, local.doubled{n}]\n" for n in range(30))
    files = {
        "locals.tf": f"locals {{\ncircular = [local.circular][0]\nten = {[*range(10)]}\ndoubled0 = 1\n{doublings}}}\n",
        "recursive.tftpl": '${templatefile("recursive.tftpl", {})}',
        "../outside.yaml": "a: 1\n",
    }
    deployment = read_deployment(files | make_files(expression))
    assert (merge_values(deployment), list_unknown_paths(deployment)) == ({}, ["result"])
