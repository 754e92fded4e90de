"""Replace secrets in data and text with their length, such as `(36 characters)`."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from chartgen.findings import KeyPath
from chartgen.secrets.policy import REDACTED
from chartgen.secrets.search import Secret, find_secrets


def format_redacted_length(length: int, *, changed: bool = False) -> str:
    """Return the replacement text for a secret of this length, such as `(36 characters)`."""
    return f"({length} character{'s' * (length != 1)}{', changed' * changed})"


def is_redacted(value: Any) -> bool:
    """Return whether a value contains a redacted secret."""
    return isinstance(value, str) and re.search(REDACTED, value) is not None


def redact_data(data: Any, keys: KeyPath = ()) -> Any:
    """Return data or text with its secrets redacted. `keys` is the key path of `data`, which can make it secret."""
    return _replace_secrets(data, find_secrets(data, keys), _format_redacted_secret)


def redact_text(text: str) -> str:
    """Redact the secrets in text, such as a command-line argument or another program's error message."""
    return str(redact_data(text))


def redact_quoted_arguments(message: str, words: Iterable[str]) -> str:
    """Redact the secrets in any of `words`, such as command-line arguments, that appear in a message."""
    for word in words:
        message = message.replace(word, redact_text(word)).replace(repr(word), repr(redact_text(word)))
    return message


def redact_preserving_lines(text: str) -> str:
    """Return the text of a file with its secrets redacted, preserving line numbers."""
    return str(_replace_secrets(text, find_secrets(text), _format_redacted_lines))


def redact_change(old: Any, new: Any, keys: KeyPath = ()) -> tuple[Any, Any]:
    """Redact an old and a new value. A new secret with the same length as the old secret is marked as changed."""
    before = [*find_secrets(old, keys)]
    kept = {(secret.path, secret.name, secret.text) for secret in before}
    lengths = {(secret.path, secret.name, len(secret.text)) for secret in before}

    def format_new_secret(secret: Secret) -> str:
        path, name, text, _ = secret
        return format_redacted_length(
            len(text), changed=(path, name, text) not in kept and (path, name, len(text)) in lengths
        )

    return _replace_secrets(old, before, _format_redacted_secret), _replace_secrets(
        new, find_secrets(new, keys), format_new_secret
    )


def _format_redacted_secret(secret: Secret) -> str:
    return format_redacted_length(len(secret.text))


def _format_redacted_lines(secret: Secret) -> str:
    """Return a secret with the content of each line replaced by its length."""
    return re.sub(r"\S(?:.*\S)?", lambda line: format_redacted_length(len(line[0])), secret.text)


def _replace_secrets(data: Any, secrets: Iterable[Secret], describe: Callable[[Secret], str]) -> Any:
    """Return data with each of `secrets` replaced by the result of `describe`. The input is not modified."""
    by_path: dict[KeyPath, list[Secret]] = defaultdict(list)
    for secret in secrets:
        by_path[secret.path].append(secret)

    def copy_redacted(node: Any, path: KeyPath) -> Any:
        if isinstance(node, Mapping):
            return {key: copy_redacted(item, (*path, key)) for key, item in node.items()}
        if isinstance(node, list):
            return [copy_redacted(item, (*path, index)) for index, item in enumerate(node)]
        if path not in by_path:
            return node
        text, parts, position = str(node), [], 0
        for secret in by_path[path]:
            parts += [text[position : secret.start], describe(secret)]
            position = secret.end
        return "".join(parts) + text[position:]

    return copy_redacted(data, ()) if by_path else data
