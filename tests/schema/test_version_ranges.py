"""Version ranges select what Helm selects."""

import pytest

from chartgen.schema import version_ranges

VERSIONS = ("0.48.0", "0.49.0", "0.49.8", "1.2.0", "1.2.9", "1.3.0", "1.9.1", "2.0.3")
HIGHEST = {
    "*": "2.0.3",
    "1": "1.9.1",
    "1.2": "1.2.9",
    "v1.2.x": "1.2.9",
    "~> 1.2": "1.2.9",
    "~1": "1.9.1",
    "^1.2.0": "1.9.1",
    "^0.48.0": "0.48.0",
    ">= 1.0, < 1.3": "1.2.9",
    "<=1.2": "1.2.9",
    "1.2.0 - 1.3": "1.3.0",
    "0.49.x || 1.2.0": "1.2.0",
    "<2.0.0-0 !=1.9.1": "1.3.0",
}


@pytest.mark.parametrize("text", HIGHEST)
def test_highest_version_in_range(text: str) -> None:
    assert version_ranges.is_version_range(text)
    assert version_ranges.filter_versions(text, VERSIONS)[-1] == HIGHEST[text]


@pytest.mark.parametrize("text", ["", "latest", "1.2.3.4", ">=", "1.2 ||"])
def test_other_text_is_no_range(text: str) -> None:
    assert not version_ranges.is_version_range(text)
