"""Helpers for asserting on the text of hints."""

import re


def strip_caveat(hint: str) -> str:
    """Remove the warning about running clusters, which tests/findings/test_caveats.py covers."""
    warning = r"(?:Fixing it|Changing \S+|Activating ignored values) (?:can disrupt|changes) a running \w+"
    return re.sub(rf"\.? (?:{warning}); run `chartgen diff` first$", "", hint)
