"""Detect a terminal's color support and width."""

import os
from collections.abc import Callable
from typing import Any

# applies an ANSI color code such as "31;1" to a string, if color is enabled
Paint = Callable[[str, str], str]


def make_painter(use_color: bool) -> Paint:
    """Return a function that colors a string, or leaves it unchanged if `use_color` is false."""
    return lambda text, code: f"\x1b[{code}m{text}\x1b[0m" if use_color else text


def is_color_enabled(stream: Any, when: str = "auto") -> bool:
    """Return whether to use color on a stream. `when` is `always`, `never` or `auto`.

    With `auto`, NO_COLOR disables color, FORCE_COLOR enables it, and otherwise only terminals get color.
    """
    if when != "auto":
        return when == "always"
    if os.environ.get("NO_COLOR"):
        return False
    if (forced := os.environ.get("FORCE_COLOR")) is not None:
        return forced not in ("", "0", "false")
    return bool(stream.isatty()) and os.environ.get("TERM") != "dumb"


def get_terminal_width(stream: Any) -> int:
    """Return the width of the stream's terminal, falling back to the COLUMNS variable and then to 120."""
    try:
        width = os.get_terminal_size(stream.fileno()).columns
    except (OSError, ValueError, AttributeError):
        width = 0
    variable = os.environ.get("COLUMNS", "")
    return width or (int(variable) if variable.isascii() and variable.isdigit() else 0) or 120
