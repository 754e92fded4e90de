"""Parse cloud auto-join strings, such as `provider=k8s namespace=consul label_selector="app=consul"`."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from chartgen.kubernetes import formats

# a key or value; double-quoted if it contains a space, an equals sign or a quotation mark
_WORD = r'("(?:[^"\\]|\\.)*+"|[^ ="][^ =]*+)'
_ENTRY = re.compile(f" *{_WORD} *= *{_WORD}(?!=)")
# the agent options that accept auto-join strings and search the release's own network
_OPTIONS = ("retry_join", "retry_join_wan")


class AutoJoinSyntaxError(ValueError):
    """Raised when the agent cannot parse an auto-join string. The message starts at the invalid entry."""


class DuplicateAutoJoinKeyError(AutoJoinSyntaxError):
    """Raised when an auto-join string repeats a key. The message is the key."""


def parse_auto_join(text: str) -> dict[str, str]:
    """Parse an auto-join string, or return {} for a plain address. Raise `AutoJoinSyntaxError` if it is invalid."""
    # the agent looks for this substring at any position
    if "provider=" not in text:
        return {}
    pairs: dict[str, str] = {}
    position, text = 0, text.strip()
    while position < len(text):
        entry = _ENTRY.match(text, position)
        if entry is None:
            raise AutoJoinSyntaxError(text[position:].strip())
        if _unquote(entry[1]) in pairs:
            raise DuplicateAutoJoinKeyError(_unquote(entry[1]))
        pairs[_unquote(entry[1])] = _unquote(entry[2])
        position = entry.end()
    return pairs


def _unquote(word: str) -> str:
    return re.sub(r"\\(.)", r"\1", word[1:-1]) if word.startswith('"') else word


def iter_join_strings(config: Any) -> Iterator[tuple[tuple[str, int], str]]:
    """Yield ((option, index), string) for each join string in an agent configuration."""
    for option in _OPTIONS if isinstance(config, Mapping) else ():
        for position, text in enumerate(list_strings(config.get(option))):
            yield (option, position), text


def has_wan_join(config: Any) -> bool:
    """Return whether an agent configuration joins the servers of other datacenters directly."""
    return any(option == "retry_join_wan" for (option, _), _ in iter_join_strings(config))


def has_wan_pod_discovery(config: Any) -> bool:
    """Return whether an agent configuration finds the servers of other datacenters with `provider=k8s`."""
    for (option, _), text in iter_join_strings(config):
        with suppress(AutoJoinSyntaxError):
            if option == "retry_join_wan" and parse_auto_join(text).get("provider") == "k8s":
                return True
    return False


def list_strings(value: Any) -> list[str]:
    """Return the strings in a list, treating a single string as a list of one."""
    items = value if isinstance(value, list) else [value]
    return [item for item in items if isinstance(item, str)]


def get_search_namespace(pairs: Mapping[str, str]) -> str:
    """Return the namespace in which a parsed auto-join string searches for pods; "" for other providers."""
    return (pairs.get("namespace") or "default") if pairs.get("provider") == "k8s" else ""


def list_search_namespaces(join: Any, config: Any) -> list[str]:
    """Return the namespaces in which agents list pods using their own service account.

    `join` holds the join addresses and `config` the extra agent configuration. Strings that specify a kubeconfig are
    skipped, because they use other credentials.
    """
    namespaces: dict[str, None] = {}
    for text in (*list_strings(join), *(text for _, text in iter_join_strings(config))):
        with suppress(AutoJoinSyntaxError):
            pairs = parse_auto_join(text)
            namespace = get_search_namespace(pairs)
            is_valid = formats.has_placeholder(namespace) or formats.dns_label(namespace) is None
            if namespace and not pairs.get("kubeconfig") and is_valid:
                namespaces[namespace] = None
    return list(namespaces)
