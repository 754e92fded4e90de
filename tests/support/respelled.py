"""Reformat objects without changing their meaning, as another chart might write them."""

import json
from collections.abc import Mapping
from typing import Any

BEFORE = "# as it was written before"


def reformat_object(data: Mapping[str, Any]) -> dict[str, Any]:
    made: dict[str, Any] = _reformat_node(data, "", "")
    if made["kind"] == "CustomResourceDefinition":
        for version in made["spec"]["versions"]:
            version["schema"]["openAPIV3Schema"]["description"] = "As it was described before."
    return made


def _reformat_node(node: Any, key: str, parent: str) -> Any:
    if isinstance(node, Mapping):
        # key order is insignificant
        return {name: _reformat_node(node[name], name, key) for name in sorted(node, reverse=True)}
    if isinstance(node, list):
        if key == "verbs":
            return [*reversed(node)]
        return [_reformat_node(item, key, parent) for item in node]
    if isinstance(node, str):
        return _reformat_string(node, key, parent)
    return node


def _reformat_string(text: str, key: str, parent: str) -> str:
    if key in ("command", "args") and "\n" in text.strip():
        return f"{BEFORE}\n{text}"
    if parent == "annotations" and "checksum" in key:
        return "0" * len(text)
    if parent == "data" and key.endswith(".sh"):
        first, _, rest = text.partition("\n")
        return f"{first}\n{BEFORE}\n{rest}"
    if parent == "data" and key.endswith(".json") and text.strip().startswith("{"):
        return json.dumps(json.loads(text), indent=5)
    if parent in ("limits", "requests") and key == "cpu" and text.endswith("m"):
        return str(int(text[:-1]) / 1000)
    return text
