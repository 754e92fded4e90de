"""The size of random samples."""

import os


def sample_size(default: int) -> int:
    """Return how many random inputs a test draws. `CHARTGEN_SAMPLE_FACTOR=10` draws ten times as many."""
    return default * int(os.environ.get("CHARTGEN_SAMPLE_FACTOR", "1"))
