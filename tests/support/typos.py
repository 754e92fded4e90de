"""Generate typos."""

import random
import string

KINDS = ("deletion", "insertion", "substitution", "transposition")


def misspell(word: str, kind: str, pick: random.Random) -> str:
    """Return the word with one typo."""
    place = pick.randrange(len(word))
    if kind == "deletion":
        return word[:place] + word[place + 1 :]
    if kind == "insertion":
        return word[:place] + pick.choice(string.ascii_lowercase) + word[place:]
    if kind == "substitution":
        return word[:place] + pick.choice(string.ascii_lowercase) + word[place + 1 :]
    place = min(place, len(word) - 2)
    return word[:place] + word[place + 1] + word[place] + word[place + 2 :]
