"""Spelling suggestions for unknown names, such as `replicas` for `replcias`."""

from collections.abc import Iterable, Sequence
from functools import cache

# (maximum length of the known name, maximum edit distance)
_DISTANCE_LIMITS = ((8, 1), (12, 2), (1_000_000, 3))


def find_closest_name(name: str, names: Sequence[str]) -> str:
    """Return the most similar name, or "" if none is similar."""
    return next((candidate for _, candidate in find_similar_names(name, names)), "")


def find_similar_names(name: str, names: Iterable[str]) -> list[tuple[int, str]]:
    """Return (edit distance, name) for each similar name, nearest first. Longer names allow a larger distance."""
    matches = [
        (distance, abs(len(candidate) - len(name)), candidate)
        for candidate, distance in find_within_distance(name, names, _DISTANCE_LIMITS[-1][1])
        if distance <= next(limit for length, limit in _DISTANCE_LIMITS if len(candidate) <= length)
    ]
    return [(distance, candidate) for distance, _, candidate in sorted(matches)]


def find_within_distance(name: str, names: Iterable[str], max_distance: int) -> list[tuple[str, int]]:
    """Return (name, edit distance) for each name within `max_distance`. A case-only difference has distance 1."""
    from rapidfuzz import process
    from rapidfuzz.distance import OSA

    candidates = tuple(names)
    matches = process.extract(
        name.lower(), _lowercase_names(candidates), scorer=OSA.distance, score_cutoff=max_distance, limit=None
    )
    return [
        (candidates[index], 0 if candidates[index] == name else int(distance) or 1) for _, distance, index in matches
    ]


@cache
def _lowercase_names(names: tuple[str, ...]) -> list[str]:
    return [name.lower() for name in names]
