"""Settings for the whole test session."""

import gc


def pytest_configure() -> None:
    """Collect garbage as rarely as the program does. By default, Python keeps rescanning the schema and all tests."""
    gc.set_threshold(200_000)


def pytest_collection_finish() -> None:
    gc.freeze()
