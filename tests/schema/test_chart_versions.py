"""The table of keys and defaults by official chart version."""

import pytest

from chartgen.schema import chart_versions, removed


@pytest.mark.parametrize(
    ("text", "version"), [("v1.6.3", "1.6.3"), ("1.5.2", "1.5.1"), ("2.1.0", "2.1.1"), ("1.21.5", None), ("1.6", None)]
)
def test_version_resolves_within_its_minor_version(text: str, version: str | None) -> None:
    assert chart_versions.find_recorded_version(text) == version


def test_default_follows_backports() -> None:
    path = ("server", "resources", "limits")
    memory = [chart_versions.get_default(path, version)["memory"] for version in ("0.49.6", "0.49.8", "1.0.0")]
    assert memory == ["100Mi", "200Mi", "100Mi"]


def test_table_agrees_with_the_removed_values() -> None:
    entries = removed.load_removed_values()
    assert {path: chart_versions.list_versions_with_key(path)[-1] for path in entries} == {
        path: entry.last for path, entry in entries.items()
    }
