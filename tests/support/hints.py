"""Helpers for asserting on the text of hints."""

import re


def strip_caveat(hint: str) -> str:
    """Remove the warning about running clusters, which tests/findings/test_caveats.py covers."""
    return re.sub(r"\.? Changing \S+ can disrupt a running cluster; run `chartgen diff` first$", "", hint)
