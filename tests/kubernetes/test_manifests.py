"""Reading manifests: what Helm accepts, line numbers, and size limits."""

import json

import pytest

from chartgen.findings import Rejected
from chartgen.kubernetes import manifest_reader

HEADER = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("data:\n  a: first\n  a: last\n", {"a": "last"}),
        ("data: {a: first}\ndata: {b: last}\n", {"b": "last"}),
        ("data:\n" + "  a: same\n" * 600, {"a": "same"}),
        ("data: !custom {a: !custom b}\n", {"a": "b"}),
    ],
    ids=["duplicate-key", "duplicate-map", "many-duplicates", "unknown-tag"],
)
def test_yaml_that_helm_accepts_is_read_as_helm_reads_it(text: str, expected: dict[str, str]) -> None:
    (config_map,) = manifest_reader.parse_manifests("running.yaml", HEADER + text)
    assert config_map["data"] == expected


def test_error_has_the_line_number_of_the_file() -> None:
    with pytest.raises(Rejected) as rejected:
        manifest_reader.parse_manifests(
            "running.yaml", f"{HEADER}---\n# a comment\n--- # empty\n{HEADER}data: *missing\n"
        )
    assert rejected.value.diagnostics[0].spans[0].line == 10


def test_too_many_documents_are_rejected_before_parsing() -> None:
    with pytest.raises(Rejected, match="limit of 5,000 objects"):
        manifest_reader.parse_manifests("running.yaml", "---\nnot: [yaml\n" * 60_000)


def test_list_items_count_as_objects(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(manifest_reader, "MAX_OBJECTS", 2)
    items = [{"kind": "ConfigMap", "metadata": {"name": name}} for name in "abc"]
    with pytest.raises(Rejected, match="limit of 2 objects"):
        manifest_reader.parse_manifests("running.json", json.dumps({"kind": "List", "items": items}))


def test_value_limit_applies_to_the_whole_file(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(manifest_reader, "MAX_VALUES", 20)
    assert len(manifest_reader.parse_manifests("running.yaml", f"---\n{HEADER}" * 2)) == 2
    with pytest.raises(Rejected, match="limit of 20 values"):
        manifest_reader.parse_manifests("running.yaml", f"---\n{HEADER}" * 3)
