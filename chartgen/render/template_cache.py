"""Cache template results. A result is reused if none of the values that the template read has changed."""

import marshal
import threading
from collections.abc import Callable, Hashable
from functools import cache
from typing import Any, TypeVar

from chartgen.findings import KeyPath
from chartgen.values.access_tracking import Section

T = TypeVar("T")
_Paths = tuple[KeyPath, ...]

# per template and set of paths read
_MAX_RESULTS = 24


class TemplateCache(threading.local):
    """A per-thread LRU cache of template results."""

    def __init__(self) -> None:
        # keyed by template, then by the paths that it read, then by the values at those paths
        self._results: dict[Hashable, dict[_Paths, dict[tuple[bytes, ...], Any]]] = {}
        self._values: Section | None = None
        self._content_at: Callable[[KeyPath], bytes]

    def get_or_compute(self, template: Hashable, values: Section, compute: Callable[[], T]) -> T:
        """Return the cached result for these values, or call `compute` and cache its result."""
        if values is not self._values:
            # serialize to bytes, so that 1, 1.0 and true differ
            self._values, self._content_at = values, cache(lambda path: marshal.dumps(values.get_snapshot(path), 2))
        content_at = self._content_at
        by_paths = self._results.setdefault(template, {})
        for paths, results in by_paths.items():
            key = tuple(map(content_at, paths))
            if key in results:
                values.reads.paths.update(paths)
                # move it to the end: the first result is the least recently used one
                results[key] = results.pop(key)
                cached: T = results[key]
                return cached
        result, read_paths = values.reads.track_reads(compute)
        paths = tuple(sorted(read_paths))
        results = by_paths.setdefault(paths, {})
        results[tuple(map(content_at, paths))] = result
        if len(results) > _MAX_RESULTS:
            del results[next(iter(results))]
        return result
