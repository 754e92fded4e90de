"""Semantic version ranges, as Helm reads them. Terraform, Flux, Argo CD and helmfile use the same syntax for charts."""

import re
from collections.abc import Iterable

from chartgen.schema.consul_versions import parse_version_number

_PART = r"(?:[0-9]{1,9}|[xX*])"
_VERSION = rf"v?{_PART}(?:\.{_PART}){{0,2}}(?:-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?"
_COMPARISON = re.compile(rf"(!=|>=|=>|<=|=<|~>|[=<>~^]|)\s*({_VERSION})")
_HYPHEN_RANGE = re.compile(rf"({_VERSION})\s+-\s+({_VERSION})")


def is_version_range(text: str) -> bool:
    """Return whether a string is a valid range. An exact version counts as a range."""
    return all(
        comparisons and all(map(_COMPARISON.fullmatch, comparisons)) for comparisons in _split_alternatives(text)
    )


def filter_versions(text: str, versions: Iterable[str]) -> list[str]:
    """Return the versions that satisfy the range `text`, which must be valid."""
    alternatives = _split_alternatives(text)
    return [
        version
        for version in versions
        if any(
            all(_satisfies_comparison(parse_version_number(version), comparison) for comparison in comparisons)
            for comparisons in alternatives
        )
    ]


def _split_alternatives(text: str) -> list[list[str]]:
    """Split a range at `||`, and each alternative into its comparisons."""
    text = re.sub(r"(?<=[=<>~^])\s+", "", _HYPHEN_RANGE.sub(r">=\1 <=\2", text))
    return [alternative.replace(",", " ").split() for alternative in text.split("||")]


def _satisfies_comparison(version: tuple[int, ...], comparison: str) -> bool:
    """Return whether a version satisfies one comparison, such as `>=1.2` or `~1.6.x`."""
    operator, operand = _COMPARISON.findall(comparison)[0]
    numbers, _, prerelease = operand.removeprefix("v").partition("+")[0].partition("-")
    # a wildcard is the same as omitting that part and the following ones
    fixed_numbers = re.split("[xX*]", numbers)[0].rstrip(".")
    bound = parse_version_number(fixed_numbers) if fixed_numbers else ()
    prefix = version[: len(bound)]
    # a release is higher than its prereleases
    order = (prefix > bound) - (prefix < bound) or int(bool(prerelease) and len(bound) == 3)
    if operator in ("~", "~>", "^"):
        first_nonzero = next((index for index, number in enumerate(bound) if number), len(bound))
        fixed = bound[: first_nonzero + 1] if operator == "^" else bound[:2]
        return order >= 0 and version[: len(fixed)] == fixed
    if operator == "!=":
        return order != 0
    return {-1: "<", 0: "=", 1: ">"}[order] in (operator or "=")
