"""Notes which values a rule, a template or a condition reads.

They get the values as sections. A section notes the path of each value that is read from it, but not the paths of the sections
above. A wrong value is set aside: reading it raises SetAside, so that only the rules that need it are skipped.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from typing import TYPE_CHECKING, Any, TypeVar

from chartgen.findings import Path, dotted
from chartgen.values import tree

T = TypeVar("T")

# the names of sections, each with the sections in it
Sections = Mapping[str, "Sections"]


class SetAside(Exception):
    """Raised when a rule or template reads the wrong value at `path`."""

    def __init__(self, path: Path) -> None:
        super().__init__(f"{dotted(path)} is set aside")
        self.path = path


class Reads:
    """The paths that were read. All sections of one view share them."""

    def __init__(self) -> None:
        self.paths: set[Path] = set()

    def of(self, reader: Callable[[], T]) -> tuple[T, frozenset[Path]]:
        """The result of `reader` and the paths that it read. They also count as read by the caller."""
        outer, self.paths = self.paths, set()
        try:
            value = reader()
            return value, frozenset(self.paths)
        finally:
            outer |= self.paths
            self.paths = outer

    def taken(self) -> frozenset[Path]:
        """The paths noted since the last call."""
        taken = frozenset(self.paths)
        self.paths.clear()
        return taken


class _Aside:
    """Replaces a wrong value."""

    def __init__(self, path: Path) -> None:
        self.path = path


class Section(Mapping[str, "Any"]):
    """A section of the values. Reading a value notes its path; reading one that is set aside raises SetAside."""

    def __init__(self, items: Mapping[str, Any], path: Path, reads: Reads) -> None:
        self._items, self.path, self.reads = items, path, reads

    def __getitem__(self, key: str) -> Any:
        item = self._items[key]
        # faster than isinstance, which asks Mapping about each value
        if type(item) is Section:
            return item
        self.reads.paths.add((*self.path, key))
        if isinstance(item, _Aside):
            raise SetAside(item.path)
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
        """The keys, except those of values that are set aside."""
        self.reads.paths.add(self.path)
        return (key for key, item in self._items.items() if not isinstance(item, _Aside))

    def __len__(self) -> int:
        self.reads.paths.add(self.path)
        return len(self._items)

    def __hash__(self) -> int:
        return id(self)

    def only(self, keys: Collection[str]) -> Iterator[tuple[str, Any]]:
        """The sections in this one, and the values with the given keys. Only these values count as read."""
        for key, item in self._items.items():
            if type(item) is Section:
                yield key, item
            elif key in keys:
                self.reads.paths.add((*self.path, key))
                if not isinstance(item, _Aside):
                    yield key, item

    def content(self, path: Path) -> Any:
        """Plain data for comparing what is at a path: a section, a value or nothing. Nothing counts as read."""
        node: Any = self
        for depth, key in enumerate(path):
            if type(node) is not Section:
                return ("below a value", depth)
            if key not in node._items:
                return ("nothing", depth)
            node = node._items[str(key)]
        if type(node) is Section:
            return {key: node.content((key,)) for key in node._items}
        return ("aside", node.path) if isinstance(node, _Aside) else (node,)

    def changed(self, other: "Section") -> set[Path]:
        """The paths of the values that differ from the other section. Nothing counts as read."""
        found = {(*self.path, key) for key in self._items.keys() ^ other._items.keys()}
        for key in self._items.keys() & other._items.keys():
            mine, theirs = self._items[key], other._items[key]
            if isinstance(mine, Section) and isinstance(theirs, Section):
                found |= mine.changed(theirs)
            elif not tree.same(mine, theirs):
                found.add((*self.path, key))
        return found


def view(
    values: Mapping[str, Any], sections: Sections, aside: Collection[Path] = (), reads: Reads | None = None
) -> Section:
    """The values as rules and templates read them. Values at the paths `aside`, or above one of them, are set aside.

    `values` must have every key of the schema (`schema.complete`). A section that is not a map is always set aside.
    Pass `reads` to record reads together with another view.
    """
    return _section(values, (), sections, reads or Reads(), frozenset(aside))


def _section(
    values: Mapping[str, Any], path: Path, sections: Sections, reads: Reads, aside: frozenset[Path]
) -> Section:
    items: dict[str, Any] = dict(values)
    for key, item in items.items() if aside else [(key, items[key]) for key in sections if key in items]:
        here = (*path, key)
        below = frozenset(wrong for wrong in aside if wrong[: len(here)] == here)
        if key in sections and isinstance(item, Mapping) and here not in below:
            items[key] = _section(item, here, sections[key], reads, below)
        elif below or key in sections:
            items[key] = _Aside(here)
    for wrong in aside:
        # the value is missing because its key is misspelled
        if len(wrong) == len(path) + 1:
            items.setdefault(str(wrong[-1]), _Aside(wrong))
    return Section(items, path, reads)


def touches(read: Path, changed: Path) -> bool:
    """True if the paths are equal or one is below the other."""
    shorter = min(len(read), len(changed))
    return read[:shorter] == changed[:shorter]


if TYPE_CHECKING:
    # type checkers know the behaviour of `property`
    fact = property
else:

    class fact(property):
        """A property that is computed once. Its owner does so, see `Facts.once`."""

        def __get__(self, owner: Any, kind: type) -> Any:
            return owner.once(self.fget)
