"""Removing invalid values from the effective values."""

from chartgen import schema


def test_list_items_are_removed_from_the_end():
    values = {"client": {"join": [*range(12)]}}
    remaining = schema.reset_invalid_values(values, [("client", "join", 9), ("client", "join", 10)])
    assert remaining["client"]["join"] == [*range(9), 11]
