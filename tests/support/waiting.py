"""Poll until a condition holds."""

import time
from collections.abc import Callable


def wait_for(is_so: Callable[[], bool]) -> None:
    for _ in range(120):
        if is_so():
            return
        time.sleep(0.5)
    raise AssertionError("waited a minute")
