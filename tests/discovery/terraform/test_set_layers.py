"""`set` and its relatives, as blocks and as lists."""

import pytest

from tests.support.terraform import list_unknown_paths, make_release, merge_values, read_deployment


def test_blocks_apply_in_the_providers_order() -> None:
    body = """
set_list {
  name  = "a"
  value = ["x",
  "2"]
}
dynamic "set" {
  for_each = { a = 1, "b.c\\\\.d" = "true" }
  iterator = item
  content {
    name  = item.key
    value = item.value
  }
}
values = ["a: 0\\nb: {e: 1}"]"""
    deployment = read_deployment({"main.tf": make_release(body)})
    assert merge_values(deployment) == {"a": ["x", 2], "b": {"e": 1, "c.d": True}}
    assert deployment.layers[-1].source.value_spans["a", 1].line == 6


@pytest.mark.parametrize(
    ("body", "unknown"),
    [
        ('set = [{ name = "a.b", value = "x-${var.unknown}" }]', "a.b"),
        ('set = [{ name = "a.b[0].c", value = var.unknown }]', "a.b"),
        ('set = [{ name = "a.b.c\\\\.d${var.unknown}", value = 1 }]', "a.b"),
        ('set = [{ name = "a", value = 1, type = var.unknown }]', "a"),
        ('set_list = [{ name = "a", value = ["b", var.unknown] }]', "a"),
        ("set = [{ name = var.unknown, value = 1 }]", "*"),
        ("set = var.unknown", "*"),
        ('dynamic "set" {\nfor_each = var.unknown ? [1] : []\ncontent {\nname = "a"\nvalue = 1\n}\n}', "a"),
        ('dynamic "set" {\nfor_each = var.unknown\ncontent {\nname = set.key\nvalue = set.value\n}\n}', "*"),
    ],
)
def test_unknown_assignment_affects_as_little_as_possible(body: str, unknown: str) -> None:
    deployment = read_deployment({"main.tf": make_release(body)})
    assert (merge_values(deployment), list_unknown_paths(deployment)) == ({}, [unknown])


@pytest.mark.parametrize(
    "body",
    [
        'set_sensitive = [{ name = "a", value = "hunter2" }]',
        'set_sensitive = var.unknown ? [{ name = "a", value = "hunter2" }] : []',
        'set_wo = [{ name = "a", value = base64encode("hunter2") }]',
        'set_sensitive {\nname = "a"\nvalue = "hunter2,x"\n}',
        'dynamic "set_sensitive" {\nfor_each = { a = "hunter2" }\ncontent {\nname = set_sensitive.key\n'
        "value = set_sensitive.value\n}\n}",
        'dynamic "set_sensitive" {\nfor_each = var.unknown\ncontent {\nname = "a"\nvalue = "hunter2"\n}\n}',
        'set = [{ name = "a", value = var.secrets.a }]',
        "values = [yamlencode(var.secrets)]",
        'values = [yamlencode({ a = sensitive("hunter2") })]',
    ],
)
def test_sensitive_value_never_leaves_the_reader(body: str) -> None:
    main = make_release(body) + 'variable "secrets" { sensitive = true }'
    deployment = read_deployment({"main.tf": main, "terraform.tfvars": 'secrets = { a = "hunter2" }'})
    assert list_unknown_paths(deployment) == ["a"]
    assert "hunter2" not in repr(deployment)


@pytest.mark.parametrize(
    ("collection", "unknown"),
    [
        ("local.items != null ? distinct(local.items) : []", ["b"]),
        ("concat(var.unknown, local.items)", ["*", "b"]),
    ],
)
def test_dynamic_block_keeps_the_known_items_of_a_list(collection: str, unknown: list[str]) -> None:
    items = 'locals {\nitems = [{ name = "a", value = 1 }, { name = "b", value = var.unknown }]\n}\n'
    body = (
        f'dynamic "set" {{\nfor_each = {collection}\ncontent {{\nname = set.value.name\nvalue = set.value.value\n}}\n}}'
    )
    deployment = read_deployment({"main.tf": items + make_release(body)})
    assert (merge_values(deployment), list_unknown_paths(deployment)) == ({"a": 1}, unknown)
