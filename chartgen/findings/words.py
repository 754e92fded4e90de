"""Join words for messages."""

from collections.abc import Iterable


def join_words(words: Iterable[object], conjunction: str = "and") -> str:
    """Join words as in "a, b and c"."""
    texts = [*map(str, words)]
    return f"{', '.join(texts[:-1])} {conjunction} {texts[-1]}" if len(texts) > 1 else "".join(texts)
