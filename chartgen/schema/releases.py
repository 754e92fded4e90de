"""The release of Consul that values are checked for and charts are made of, such as `2.1`.

Like the context of Python's `decimal`, it applies to all that runs inside `use`; without it, the newest release does. What
differs between releases are markers in `schema/` and `templates/`.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, wraps
from typing import Any, NamedTuple, TypeVar

from chartgen import bundle
from chartgen.findings import Finding, Rejected

T = TypeVar("T")


class Release(NamedTuple):
    """A release: its name, the oldest and newest Kubernetes that it supports, and the versions of its own images.

    `version` is that of Consul. The control plane had numbers of its own before 2.0.
    """

    name: str
    version: str
    kubernetes: tuple[str, str]
    control_plane: str

    @property
    def number(self) -> tuple[int, ...]:
        """The name as a number that can be compared."""
        return number(self.name)


@cache
def all_releases() -> dict[str, Release]:
    """Every release that charts can be made for, by its name, oldest first."""
    return {
        name: Release(
            name, row["version"], (row["kubernetes"][0], row["kubernetes"][1]), row.get("control_plane", row["version"])
        )
        for name, row in bundle.table("releases").items()
    }


def named(name: str) -> Release:
    """The release with this name. Raises Rejected if charts cannot be made for it."""
    if name not in all_releases():
        message, known = "there are no charts for this release of Consul", " or ".join(all_releases())
        raise Rejected(
            [Finding("bad-consul-version", message, found=name, expected=known, hint=describe_upgrade_path(name))]
        )
    return all_releases()[name]


def describe_upgrade_path(version: str) -> str:
    """Return how to reach a compiled chart from a Consul 1.x version that charts are not built for; empty for other versions."""
    major, _, minor = version.partition(".")
    minor = minor.partition(".")[0]
    if major != "1" or not minor.isdecimal() or minor == "21":
        return ""
    if int(minor) > 21:
        return 'From Consul 1.22 (chart 1.9), upgrade with --consul 2.0; see "From Consul 1.22" in docs/upgrading.md.'
    return "Upgrade to Consul 1.21 with the official chart first; see docs/upgrading.md."


def newest() -> Release:
    """The default."""
    return list(all_releases().values())[-1]


def of_version(version: str) -> str | None:
    """The release that a version such as `2.0.3` belongs to; None if charts cannot be made for it."""
    release = ".".join(version.split(".")[:2])
    return release if release in all_releases() else None


def number(release: str) -> tuple[int, ...]:
    """A release's name as a number that can be compared: `2.10` is newer than `2.9`."""
    return tuple(int(part) for part in release.split("."))


_chosen: ContextVar[Release | None] = ContextVar("release", default=None)
_is_stated: ContextVar[bool] = ContextVar("is_stated", default=False)


def current() -> Release:
    """The release that applies here."""
    return _chosen.get() or newest()


def is_stated() -> bool:
    """Return whether the user specified the current Consul version, rather than an input or the default."""
    return _is_stated.get()


def at_least(release: str) -> bool:
    """Whether the release that applies here is this one or a newer one."""
    return current().number >= number(release)


@contextmanager
def use(release: str | None, *, stated: bool = True) -> Iterator[None]:
    """Apply a Consul version inside the block; None changes nothing. Raise `Rejected` as `named` does.

    Pass `stated=False` for a version that the user did not specify.
    """
    if release is None:
        yield
        return
    release_token, stated_token = _chosen.set(named(release)), _is_stated.set(stated)
    try:
        yield
    finally:
        _chosen.reset(release_token)
        _is_stated.reset(stated_token)


def cached(function: Callable[..., T]) -> Callable[..., T]:
    """`functools.cache` with a result for each release."""

    @cache
    def of_release(_: Release, *args: Any) -> T:
        return function(*args)

    @wraps(function)
    def result(*args: Any) -> T:
        return of_release(current(), *args)

    return result
