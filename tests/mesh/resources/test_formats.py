"""Durations and filter expressions are read as Go and Consul read them."""

import pytest

from chartgen.mesh.resources.filters import is_valid_filter
from chartgen.mesh.resources.formats import parse_duration


@pytest.mark.parametrize(
    ("text", "seconds"),
    [
        ("0", 0),
        ("1h30m", 5400),
        ("-1.5s", -1.5),
        ("+.5m", 30),
        ("500ms", 0.5),
        ("3000000h", None),
        ("1", None),
        ("", None),
    ],
)
def test_duration_is_parsed(text: str, seconds: float | None) -> None:
    assert parse_duration(text) == seconds


@pytest.mark.parametrize(
    "text",
    [
        "Service.Meta.version==v1.2",
        ' ( Service.Meta["a-b"] != `c` ) ',
        '"blue" not in Service.Tags and not (Service.Port == 80 or Service.Tags is not empty)',
        r'Service.ID not matches "^a\\d"',
        "any Service.Tags as tag { tag == blue }",
        "(" * 5000 + "a == b" + ")" * 5000,
    ],
    ids=lambda text: text[:40],
)
def test_valid_filter_is_accepted(text: str) -> None:
    assert is_valid_filter(text)


@pytest.mark.parametrize(
    "text",
    [
        "a",
        "a = b",
        "a == 'b'",
        "a == b-c",
        "a == 01",
        "a > 1",
        "a == b AND c == d",
        "(a == b",
        "a == b)",
        r'a matches "\d"',
    ],
)
def test_invalid_filter_is_rejected(text: str) -> None:
    assert not is_valid_filter(text)
