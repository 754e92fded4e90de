"""Texts by which agents find servers with cloud auto-join: `provider=k8s namespace=consul label_selector="app=consul"`."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from chartgen.kubernetes import formats

# a word of such a text; one with a space, an equals sign or a quotation mark is in double quotes
_WORD = r'("(?:[^"\\]|\\.)*+"|[^ ="][^ =]*+)'
_ENTRY = re.compile(f" *{_WORD} *= *{_WORD}(?!=)")
# the agent's options that take such texts and search the release's own network
_OPTIONS = ("retry_join", "retry_join_wan")


class Unreadable(ValueError):
    """The agent cannot read a text. The error names the entry at which it stops."""


def entries(text: str) -> dict[str, str]:
    """The entries of a text, as the agent reads them; none if it is an address. Raises Unreadable."""
    # the agent looks for this word, wherever it is
    if "provider=" not in text:
        return {}
    found: dict[str, str] = {}
    position, text = 0, text.strip()
    while position < len(text):
        entry = _ENTRY.match(text, position)
        if entry is None or _unquoted(entry[1]) in found:
            raise Unreadable(text[position:].strip())
        found[_unquoted(entry[1])] = _unquoted(entry[2])
        position = entry.end()
    return found


def _unquoted(word: str) -> str:
    return re.sub(r"\\(.)", r"\1", word[1:-1]) if word.startswith('"') else word


def texts(config: Any) -> Iterator[tuple[tuple[str, int], str]]:
    """(option and position, text) of each text in the configuration of an agent."""
    for option in _OPTIONS if isinstance(config, Mapping) else ():
        for position, text in enumerate(_listed(config.get(option))):
            yield (option, position), text


def has_wan_pod_discovery(config: Any) -> bool:
    """Return whether an agent configuration finds the servers of other datacenters with `provider=k8s`."""
    for (option, _), text in texts(config):
        with suppress(Unreadable):
            if option == "retry_join_wan" and entries(text).get("provider") == "k8s":
                return True
    return False


def _listed(given: Any) -> list[str]:
    """The texts of a list, which may be a single text."""
    items = given if isinstance(given, list) else [given]
    return [item for item in items if isinstance(item, str)]


def searched_namespace(given: Mapping[str, str]) -> str:
    """The namespace whose pods an agent lists, for the entries of a text; "" if it lists none."""
    return (given.get("namespace") or "default") if given.get("provider") == "k8s" else ""


def searched_namespaces(join: Any, config: Any) -> list[str]:
    """The namespaces in which agents list pods with the rights of their own pod.

    `join` are the addresses that they join, and `config` is their further configuration. With a kubeconfig, they have other rights.
    """
    found: dict[str, None] = {}
    for text in (*_listed(join), *(text for _, text in texts(config))):
        with suppress(Unreadable):
            given = entries(text)
            namespace = searched_namespace(given)
            is_valid = formats.unknown(namespace) or formats.dns_label(namespace) is None
            if namespace and not given.get("kubeconfig") and is_valid:
                found[namespace] = None
    return list(found)
