"""The Consul version, such as `2.1`, that values are validated against and charts are built for.

Like a `decimal` context, the version applies to all code inside `use_consul_version`; the default is the newest
version. Markers in `schema/` and `templates/` express the differences between versions.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, wraps
from typing import Any, NamedTuple, TypeVar

from chartgen import bundle
from chartgen.findings import Finding, Rejected

T = TypeVar("T")


class ConsulVersion(NamedTuple):
    """A supported Consul minor version."""

    # the minor version, such as `2.0`
    name: str
    # the full Consul version, such as `2.0.3`
    version: str
    # the oldest and newest supported Kubernetes versions
    kubernetes: tuple[str, str]
    # the control plane version, which differed from the Consul version before 2.0
    control_plane: str

    @property
    def sort_key(self) -> tuple[int, ...]:
        """The name as a comparable tuple."""
        return parse_version_number(self.name)


@cache
def load_supported_versions() -> dict[str, ConsulVersion]:
    """Return the supported Consul versions by name, oldest first."""
    return {
        name: ConsulVersion(
            name, row["version"], (row["kubernetes"][0], row["kubernetes"][1]), row.get("control_plane", row["version"])
        )
        for name, row in bundle.load_table("consul_versions").items()
    }


def get_supported_version(name: str) -> ConsulVersion:
    """Return the Consul version with this name. Raise `Rejected` if it is not supported."""
    if name not in load_supported_versions():
        message, supported = "unsupported Consul version", " or ".join(load_supported_versions())
        raise Rejected(
            [Finding("bad-consul-version", message, found=name, expected=supported, hint=describe_upgrade_path(name))]
        )
    return load_supported_versions()[name]


def describe_upgrade_path(version: str) -> str:
    """Describe the upgrade path from an unsupported Consul 1.x version; return "" for any other version."""
    major, _, minor = version.partition(".")
    minor = minor.partition(".")[0]
    if major != "1" or not minor.isdecimal() or minor == "21":
        return ""
    if int(minor) > 21:
        return "to upgrade from Consul 1.22 (chart 1.9), use --consul 2.0; see docs/guides/adoption.md"
    return "upgrade to Consul 1.21 with the official chart first; see docs/guides/adoption.md"


def get_newest_version() -> ConsulVersion:
    """Return the newest Consul version, which is the default."""
    return list(load_supported_versions().values())[-1]


def find_minor_version(version: str) -> str | None:
    """Return the minor version of a Consul version such as `2.0.3`, or None if it is not supported."""
    minor_version = ".".join(version.split(".")[:2])
    return minor_version if minor_version in load_supported_versions() else None


def parse_version_number(version: str) -> tuple[int, ...]:
    """Parse a version into a comparable tuple, so that `2.10` sorts after `2.9`."""
    return tuple(int(part) for part in version.split("."))


_current_version: ContextVar[ConsulVersion | None] = ContextVar("consul_version", default=None)
_is_explicit: ContextVar[bool] = ContextVar("is_explicit", default=False)


def get_current_version() -> ConsulVersion:
    """Return the Consul version of the current context."""
    return _current_version.get() or get_newest_version()


def is_version_explicit() -> bool:
    """Return whether the current Consul version was specified explicitly, rather than inferred or defaulted."""
    return _is_explicit.get()


def is_consul_at_least(version: str) -> bool:
    """Return whether the current Consul version is `version` or newer."""
    return get_current_version().sort_key >= parse_version_number(version)


@contextmanager
def use_consul_version(version: str | None, *, explicit: bool = True) -> Iterator[None]:
    """Use a Consul version inside the block; None keeps the current version. Raise `Rejected` if unsupported.

    Pass `explicit=False` for a version that the user did not specify.
    """
    if version is None:
        yield
        return
    version_token, explicit_token = _current_version.set(get_supported_version(version)), _is_explicit.set(explicit)
    try:
        yield
    finally:
        _current_version.reset(version_token)
        _is_explicit.reset(explicit_token)


def cache_per_version(function: Callable[..., T]) -> Callable[..., T]:
    """Cache a function like `functools.cache`, with separate results for each Consul version."""

    @cache
    def call_for_version(_: ConsulVersion, *args: Any) -> T:
        return function(*args)

    @wraps(function)
    def wrapper(*args: Any) -> T:
        return call_for_version(get_current_version(), *args)

    return wrapper
