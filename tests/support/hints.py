"""Helpers for asserting on the text of hints."""

import re


def strip_caveat(hint: str) -> str:
    """Remove the warning about running clusters, which tests/findings/test_caveats.py covers."""
    warning = r"Changing \S+ can disrupt a running cluster|Activating ignored values changes a running release"
    return re.sub(rf"\.? (?:{warning}); run `chartgen diff` first$", "", hint)
