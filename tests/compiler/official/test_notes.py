"""The user learns what was assumed about a pinned version."""

import pytest

from tests.support.pinned import check_pinned


@pytest.mark.parametrize(
    ("version", "phrase"),
    [
        ("1.x", "checked against chart 1.9.11"),
        ("1.5.2", "no record of chart 1.5.2; checked against 1.5.1 and 1.5.3"),
        ("9.0.0", "is newer than"),
        ("0.24.1", "older than 0.33.0"),
        ("1.11.1", "1.11.1 is a Consul version; chart 0.39.0 installs it"),
    ],
)
def test_uncertain_pin_is_explained(version: str, phrase: str) -> None:
    (note,) = [finding for finding in check_pinned("{}", version) if finding.code.startswith("chart-version-")]
    assert phrase in f"{note.message} {note.hint}"
