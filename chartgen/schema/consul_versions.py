"""The Consul version, such as `2.1`, that values are validated against and charts are built for.

Like a `decimal` context, the version applies to all code inside `use`; the default is the newest version. Markers in
`schema/` and `templates/` express the differences between versions.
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
    """A Consul minor version, with the oldest and newest supported Kubernetes versions and its image versions.

    `version` is the full Consul version. The control plane was versioned separately before 2.0.
    """

    name: str
    version: str
    kubernetes: tuple[str, str]
    control_plane: str

    @property
    def number(self) -> tuple[int, ...]:
        """The name as a comparable tuple."""
        return number(self.name)


@cache
def all_releases() -> dict[str, Release]:
    """Return the supported Consul versions by name, oldest first."""
    return {
        name: Release(
            name, row["version"], (row["kubernetes"][0], row["kubernetes"][1]), row.get("control_plane", row["version"])
        )
        for name, row in bundle.table("consul_versions").items()
    }


def named(name: str) -> Release:
    """Return the Consul version with this name. Raise `Rejected` if it is not supported."""
    if name not in all_releases():
        message, supported = "unsupported Consul version", " or ".join(all_releases())
        raise Rejected(
            [Finding("bad-consul-version", message, found=name, expected=supported, hint=describe_upgrade_path(name))]
        )
    return all_releases()[name]


def describe_upgrade_path(version: str) -> str:
    """Describe the upgrade path from an unsupported Consul 1.x version; return "" for any other version."""
    major, _, minor = version.partition(".")
    minor = minor.partition(".")[0]
    if major != "1" or not minor.isdecimal() or minor == "21":
        return ""
    if int(minor) > 21:
        return "to upgrade from Consul 1.22 (chart 1.9), use --consul 2.0; see docs/guides/adoption.md"
    return "upgrade to Consul 1.21 with the official chart first; see docs/guides/adoption.md"


def newest() -> Release:
    """Return the newest Consul version, which is the default."""
    return list(all_releases().values())[-1]


def of_version(version: str) -> str | None:
    """Return the minor version of a Consul version such as `2.0.3`, or None if it is not supported."""
    minor_version = ".".join(version.split(".")[:2])
    return minor_version if minor_version in all_releases() else None


def number(version: str) -> tuple[int, ...]:
    """Parse a version into a comparable tuple, so that `2.10` sorts after `2.9`."""
    return tuple(int(part) for part in version.split("."))


_current_version: ContextVar[Release | None] = ContextVar("consul_version", default=None)
_is_stated: ContextVar[bool] = ContextVar("is_stated", default=False)


def current() -> Release:
    """Return the Consul version of the current context."""
    return _current_version.get() or newest()


def is_stated() -> bool:
    """Return whether the user specified the current Consul version, rather than an input or the default."""
    return _is_stated.get()


def at_least(version: str) -> bool:
    """Return whether the current Consul version is `version` or newer."""
    return current().number >= number(version)


@contextmanager
def use(version: str | None, *, stated: bool = True) -> Iterator[None]:
    """Apply a Consul version inside the block; None changes nothing. Raise `Rejected` as `named` does.

    Pass `stated=False` for a version that the user did not specify.
    """
    if version is None:
        yield
        return
    version_token, stated_token = _current_version.set(named(version)), _is_stated.set(stated)
    try:
        yield
    finally:
        _current_version.reset(version_token)
        _is_stated.reset(stated_token)


def cached(function: Callable[..., T]) -> Callable[..., T]:
    """Cache a function like `functools.cache`, with separate results for each Consul version."""

    @cache
    def call_for_version(_: Release, *args: Any) -> T:
        return function(*args)

    @wraps(function)
    def wrapper(*args: Any) -> T:
        return call_for_version(current(), *args)

    return wrapper
