"""Track which values a rule, template or condition reads.

Rules and templates receive the values as sections. A section records the path of each value read from it, but not
the paths of parent sections. Reading a value that is marked invalid raises `InvalidValueError`, so only the rules that
need it are skipped.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from typing import TYPE_CHECKING, Any, TypeVar

from chartgen.findings import KeyPath, format_path
from chartgen.values import tree

T = TypeVar("T")

# section names, each mapped to its subsections
SectionTree = Mapping[str, "SectionTree"]


class InvalidValueError(Exception):
    """Raised when a rule or template reads the invalid value at `path`."""

    def __init__(self, path: KeyPath) -> None:
        super().__init__(f"{format_path(path)} is invalid")
        self.path = path


class ReadTracker:
    """A record of the value paths that have been read, shared by a `Section` and its subsections."""

    def __init__(self) -> None:
        self.paths: set[KeyPath] = set()

    def track_reads(self, reader: Callable[[], T]) -> tuple[T, frozenset[KeyPath]]:
        """Call `reader`; return its result and the paths it read, which also count as read by the caller."""
        outer, self.paths = self.paths, set()
        try:
            value = reader()
            return value, frozenset(self.paths)
        finally:
            outer |= self.paths
            self.paths = outer

    def pop_paths(self) -> frozenset[KeyPath]:
        """Return and clear the recorded paths."""
        paths = frozenset(self.paths)
        self.paths.clear()
        return paths


class _InvalidValue:
    """A marker that replaces an invalid value."""

    def __init__(self, path: KeyPath) -> None:
        self.path = path


class Section(Mapping[str, "Any"]):
    """A section of the values that records each read, and raises `InvalidValueError` when an invalid value is read."""

    def __init__(self, items: Mapping[str, Any], path: KeyPath, reads: ReadTracker) -> None:
        self._items, self.path, self.reads = items, path, reads

    def __getitem__(self, key: str) -> Any:
        item = self._items[key]
        # faster than isinstance, which runs Mapping's ABC check for each value
        if type(item) is Section:
            return item
        self.reads.paths.add((*self.path, key))
        if isinstance(item, _InvalidValue):
            raise InvalidValueError(item.path)
        return item

    def get(self, key: str, default: Any = None) -> Any:
        if key in self._items:
            return self[key]
        # the result also depends on a key that is missing
        self.reads.paths.add((*self.path, key))
        return default

    def __contains__(self, key: object) -> bool:
        self.reads.paths.add((*self.path, str(key)))
        return key in self._items

    def __iter__(self) -> Iterator[str]:
        """Iterate over the keys whose values are valid."""
        self.reads.paths.add(self.path)
        return (key for key, item in self._items.items() if not isinstance(item, _InvalidValue))

    def __len__(self) -> int:
        self.reads.paths.add(self.path)
        return len(self._items)

    def __hash__(self) -> int:
        return id(self)

    def select_items(self, keys: Collection[str]) -> Iterator[tuple[str, Any]]:
        """Yield the subsections and the valid values with the given keys. Only those keys count as read."""
        for key, item in self._items.items():
            if type(item) is Section:
                yield key, item
            elif key in keys:
                self.reads.paths.add((*self.path, key))
                if not isinstance(item, _InvalidValue):
                    yield key, item

    def get_snapshot(self, path: KeyPath) -> Any:
        """Return a comparable snapshot of the section, value or missing key at a path, without recording a read."""
        node: Any = self
        for depth, key in enumerate(path):
            if type(node) is not Section:
                return ("below a value", depth)
            if key not in node._items:
                return ("missing", depth)
            node = node._items[str(key)]
        if type(node) is Section:
            return {key: node.get_snapshot((key,)) for key in node._items}
        return ("invalid", node.path) if isinstance(node, _InvalidValue) else (node,)

    def find_changed_paths(self, other: "Section") -> set[KeyPath]:
        """Return the paths of the values that differ from `other`, without recording a read."""
        paths = {(*self.path, key) for key in self._items.keys() ^ other._items.keys()}
        for key in self._items.keys() & other._items.keys():
            item, other_item = self._items[key], other._items[key]
            if isinstance(item, Section) and isinstance(other_item, Section):
                paths |= item.find_changed_paths(other_item)
            elif not tree.is_identical(item, other_item):
                paths.add((*self.path, key))
        return paths


def create_view(
    values: Mapping[str, Any],
    sections: SectionTree,
    invalid_paths: Collection[KeyPath] = (),
    reads: ReadTracker | None = None,
) -> Section:
    """Wrap the values in a `Section` that records reads, and mark the values at `invalid_paths` as invalid.

    `values` must have every key of the schema (`schema.fill_removed_defaults`). A section that is not a map is always
    marked invalid. Pass `reads` to record reads together with another view.
    """
    return _build_section(values, (), sections, reads or ReadTracker(), frozenset(invalid_paths))


def _build_section(
    values: Mapping[str, Any],
    path: KeyPath,
    sections: SectionTree,
    reads: ReadTracker,
    invalid_paths: frozenset[KeyPath],
) -> Section:
    """Wrap the map at `path` and its subsections in `Section` objects, marking invalid values."""
    items: dict[str, Any] = dict(values)
    for key, item in items.items() if invalid_paths else [(key, items[key]) for key in sections if key in items]:
        item_path = (*path, key)
        invalid_below = invalid_paths and frozenset(
            invalid_path for invalid_path in invalid_paths if invalid_path[: len(item_path)] == item_path
        )
        if key in sections and isinstance(item, (dict, Mapping)) and item_path not in invalid_below:
            items[key] = _build_section(item, item_path, sections[key], reads, invalid_below)
        elif invalid_below or key in sections:
            items[key] = _InvalidValue(item_path)
    for invalid_path in invalid_paths:
        # the value is missing because its key is misspelled
        if len(invalid_path) == len(path) + 1:
            items.setdefault(str(invalid_path[-1]), _InvalidValue(invalid_path))
    return Section(items, path, reads)


def paths_overlap(first: KeyPath, second: KeyPath) -> bool:
    """Return whether the paths are equal or one is a prefix of the other."""
    shorter = min(len(first), len(second))
    return first[:shorter] == second[:shorter]


if TYPE_CHECKING:
    # type checkers know the behavior of `property`
    fact = property
else:

    class fact(property):
        """A property that its owner computes once and caches; see `Facts.memoize`."""

        def __get__(self, owner: Any, owner_type: type) -> Any:
            return owner.memoize(self.fget)
