"""Formatting of users' text as Markdown."""

from chartgen.values.user_text import format_code_block


def test_code_block_can_be_empty():
    assert format_code_block([]) == ["```", "```"]
