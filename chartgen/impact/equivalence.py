"""Recognize values that are written differently but are equivalent, such as `1000m` and `1`."""

import json
import re
from collections.abc import Callable, Mapping
from typing import Any

import yaml12

from chartgen.findings import KeyPath
from chartgen.impact import shell_equivalence
from chartgen.impact.normalize import FIELD_GROUPS
from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import parse_quantity

_QUANTITY_MAPS = (("capacity",), ("hard",), ("limits",), ("requests",))
_QUANTITY_FIELDS = frozenset(("divisor", "sizeLimit", "storage"))
# labels that name the tool and the version of the chart; selectors do not use them
_TOOL_LABELS = frozenset(("app.kubernetes.io/managed-by", "app.kubernetes.io/version", "helm.sh/chart"))
# annotations with such a name contain the digest of a ConfigMap or Secret
_CHECKSUM = re.compile(r"checksum|config-hash", re.IGNORECASE)
_SHELL_COMMAND_FLAG = re.compile(r"-[a-z]*c[a-z]*")
# an action of a Go template, and the quoted strings in it
_TEMPLATE_ACTION = re.compile(r"\{\{.*?\}\}", re.DOTALL)
_QUOTED = re.compile(r'("(?:[^"\\]|\\.)*"|`[^`]*`)')
_REFERENCE = re.compile(r"\$\(([^)]+)\)")
KeyFunction = Callable[[Mapping[str, Any]], str]


def _make_key_function(*names: str) -> KeyFunction:
    """Return a function that identifies a list item by the values of the fields `names`."""

    def get_item_key(item: Mapping[str, Any]) -> str:
        return "/".join(str(item.get(name, "")) for name in names)

    return get_item_key


def _get_port_key(item: Mapping[str, Any]) -> str:
    number = item.get("containerPort", item.get("port"))
    return str(item.get("name") or f"{number}/{item.get('protocol', 'TCP')}")


# lists whose items have names, with the function that returns the name of an item
LIST_ITEM_KEYS: Mapping[str, KeyFunction] = {
    "additionalPrinterColumns": _make_key_function("name"),
    "containers": _make_key_function("name"),
    "env": _make_key_function("name"),
    "ephemeralContainers": _make_key_function("name"),
    "initContainers": _make_key_function("name"),
    "paths": _make_key_function("path", "pathType"),
    "ports": _get_port_key,
    "versions": _make_key_function("name"),
    "volumeClaimTemplates": lambda item: str(get_map(item, "metadata").get("name", "")),
    "volumeDevices": _make_key_function("devicePath"),
    "volumeMounts": _make_key_function("mountPath"),
    "volumes": _make_key_function("name"),
    "webhooks": _make_key_function("name"),
}
# lists in LIST_ITEM_KEYS whose order matters
_ORDERED_LISTS = frozenset(("additionalPrinterColumns", "containers", "initContainers", "webhooks"))


def is_unordered_list(kind: str, field: str) -> bool:
    """Return whether the order of a list without named items is irrelevant."""
    return field in FIELD_GROUPS["sets"] or field in FIELD_GROUPS["sets_of"].get(kind, ())


def is_reordering_harmless(field: str, old: list[Any], new: list[Any]) -> bool:
    """Return whether two lists of the same named items are equivalent despite their different order."""
    if field == "env":
        return _map_env_references(old) == _map_env_references(new)
    return field not in _ORDERED_LISTS


def _map_env_references(variables: list[Any]) -> dict[str, list[str]]:
    """Map each environment variable to the earlier variables that it references as `$(NAME)`."""
    defined: set[str] = set()
    references = {}
    for variable in variables:
        name = str(variable.get("name"))
        used = _REFERENCE.findall(str(variable.get("value", "")))
        references[name] = [other for other in used if other in defined]
        defined.add(name)
    return references


def is_same_quantity(path: KeyPath, old: Any, new: Any) -> bool:
    """Return whether a field holds a quantity and both values are equal quantities."""
    if not path or not (path[-1] in _QUANTITY_FIELDS or path[-2:-1] in _QUANTITY_MAPS):
        return False
    old_quantity, new_quantity = parse_quantity(old), parse_quantity(new)
    return old_quantity is not None and old_quantity == new_quantity


def is_equivalent_string(kind: str, path: KeyPath, old: Any, new: Any) -> bool:
    """Return whether two different strings in a field have the same effect."""
    field = str(path[-1]) if path else ""
    parent = str(path[-2]) if len(path) > 1 else ""
    if kind == "CustomResourceDefinition" and field == "description":
        return True
    if parent == "labels" and "template" not in path[:-2]:
        return field in _TOOL_LABELS
    if parent == "annotations" and _CHECKSUM.search(field):
        # the ConfigMap or Secret behind the digest is compared separately
        return old is not None and new is not None
    if not (isinstance(old, str) and isinstance(new, str)):
        return False
    # a network's configuration is JSON in a string field
    holds_data = parent in FIELD_GROUPS["free_maps"] or (kind, field) == ("NetworkAttachmentDefinition", "config")
    return holds_data and _is_equivalent_embedded_file(field, old, new)


def is_same_command(field: str, old: list[Any], new: list[Any]) -> bool:
    """Return whether two commands, or two argument lists, are equivalent."""
    return bool(_normalize_command(field, old) == _normalize_command(field, new))


def has_same_arguments(old: Mapping[str, Any], new: Mapping[str, Any]) -> bool:
    """Return whether two containers start their programs with equivalent arguments."""
    if not isinstance(old.get("args"), list) or not isinstance(new.get("args"), list):
        return False
    old_argv, new_argv = ([_get_container_program(side), *side["args"]] for side in (old, new))
    return is_same_command("command", old_argv, new_argv) or is_same_command("args", old_argv, new_argv)


def _get_container_program(container: Mapping[str, Any]) -> str:
    """Return a container's command, or the last segment of its image name if it has no command."""
    command = container.get("command")
    if isinstance(command, list):
        return str(command[0]) if len(command) == 1 else " ".join(map(str, command))
    return image_name.get_short_name(str(container.get("image", "")))


def _normalize_command(field: str, words: list[Any]) -> Any:
    """Normalize a command or argument list for comparison: parse its scripts, or sort the flags of a plain command."""
    parts: list[Any] = []
    is_plain = True
    for index, word in enumerate(words):
        text = str(word)
        is_script = "\n" in text.strip() or (index > 0 and _SHELL_COMMAND_FLAG.fullmatch(str(words[index - 1])))
        is_plain = is_plain and not is_script
        parts.append(shell_equivalence.parse_shell_script(text) if is_script else text)
    if is_plain and field == "command":
        return shell_equivalence.sort_flags(parts)
    return tuple(parts)


def _is_equivalent_embedded_file(name: str, old: str, new: str) -> bool:
    """Return whether two embedded files, such as JSON, YAML or scripts in a ConfigMap, differ only in formatting."""
    if old.strip() == new.strip() and "\n" in old.strip():
        return True
    if name.startswith("vault.hashicorp.com/") and "{{" in old:
        return _TEMPLATE_ACTION.sub(_collapse_whitespace, old) == _TEMPLATE_ACTION.sub(_collapse_whitespace, new)
    if name.endswith(".sh"):
        return shell_equivalence.parse_shell_script(old) == shell_equivalence.parse_shell_script(new)
    is_json = old.lstrip()[:1] in ("{", "[")
    if not is_json and not name.endswith((".yaml", ".yml")):
        return False
    parse = json.loads if is_json else yaml12.parse_yaml
    try:
        old_json, new_json = (json.dumps(parse(text), sort_keys=True, default=repr) for text in (old, new))
    except (TypeError, ValueError):
        # a document has a syntax error, or keys that cannot be sorted
        return False
    return old_json == new_json


def _collapse_whitespace(action: re.Match[str]) -> str:
    """Collapse each run of whitespace outside the quoted strings of a Go template action to one space."""
    parts = _QUOTED.split(action[0])
    return "".join(part if index % 2 else re.sub(r"\s+", " ", part) for index, part in enumerate(parts))
