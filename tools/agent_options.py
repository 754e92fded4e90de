"""Convert the table of Consul agent options (`schema/_agent.yaml`) to definitions in the values schema."""

from collections.abc import Mapping
from typing import Any, NamedTuple

Node = dict[str, Any]

# null is always allowed, and means that the option is not set
_KINDS: Mapping[str, Node] = {
    "any": {},
    "bool": {"type": ["boolean", "null"]},
    "int": {"type": ["integer", "null"]},
    "number": {"type": ["number", "null"]},
    "text": {"type": ["string", "null"]},
    # the agent rejects an empty string
    "duration": {"allOf": [{"$ref": "#/$defs/duration"}], "minLength": 1},
    "texts": {"type": ["array", "null"], "items": {"type": "string"}},
    "list": {"type": ["array", "null"]},
    # because the agent reads HCL, a map may also be in a list
    "map": {"type": ["object", "array", "null"]},
}


class AgentOption(NamedTuple):
    """An agent option in `schema/_agent.yaml`: its type, its first Consul version and its replacement.

    `replacement` is the successor of a deprecated option, "" if it has none, and None if it is not deprecated.
    """

    kind: str
    since: str = ""
    replacement: str | None = None

    @classmethod
    def parse_option_line(cls, line: str) -> "AgentOption":
        """Parse a type and its annotations. Raise `ValueError` for an annotation other than `since` and `gone`."""
        kind, *annotations = line.split(", ")
        option = cls(kind)
        for annotation in annotations:
            keyword, _, argument = annotation.partition(" ")
            if keyword == "since":
                option = option._replace(since=argument)
            elif keyword == "gone":
                option = option._replace(replacement=argument.removeprefix("to "))
            else:
                raise ValueError(f"{line}: unknown annotation {annotation}; expected `since` or `gone`")
        return option


def select_options_for_version(options: Mapping[str, Any], consul_version: str) -> dict[str, Any]:
    """Return the agent options that exist in a Consul version such as `2.0`."""
    available: dict[str, Any] = {}
    for key, kind in options.items():
        if isinstance(kind, dict):
            nested = select_options_for_version(kind, consul_version)
            if nested:
                available[key] = nested
        elif _parse_version(AgentOption.parse_option_line(kind).since) <= _parse_version(consul_version):
            available[key] = kind
    return available


def _parse_version(version: str) -> tuple[int, ...]:
    return tuple(int(part) for part in version.split(".") if part)


def _build_type_schema(kind: str) -> Node:
    """Return the JSON Schema for an agent option type. Raise `KeyError` for an unknown type."""
    if kind.startswith("map of "):
        return {**_KINDS["map"], "additionalProperties": _build_type_schema(kind.removeprefix("map of "))}
    return dict(_KINDS[kind])


def build_agent_definitions(options: Mapping[str, Any]) -> dict[str, Node]:
    """Return schema definitions for the whole configuration (`agent`) and for each section (`agent.acl.tokens`).

    Raise `KeyError` for an unknown kind of value.
    """
    schemas: dict[str, Node] = {}

    def define_section(name: str, keys: Mapping[str, Any]) -> Node:
        properties = {key: build_option(f"{name}.{key}", kind) for key, kind in keys.items()}
        schemas[name] = {
            "type": ["object", "array", "null"],
            "properties": properties,
            "additionalProperties": False,
            "items": {"$ref": f"#/$defs/{name}"},
        }
        return {"$ref": f"#/$defs/{name}"}

    def build_option(name: str, line: Any) -> Node:
        if isinstance(line, dict):
            return define_section(name, line)
        parsed = AgentOption.parse_option_line(line)
        if parsed.replacement is None:
            return _build_type_schema(parsed.kind)
        advice = f"use {parsed.replacement}" if parsed.replacement else "remove it"
        return {**_build_type_schema(parsed.kind), "deprecated": True, "deprecationMessage": advice}

    define_section("agent", options)
    # the whole configuration may also be a string
    schemas["agent"] = {**schemas["agent"], "type": ["object", "string"]}
    del schemas["agent"]["items"]
    return schemas


def collect_option_replacements(options: Mapping[str, Any]) -> dict[str, str]:
    """Map each deprecated option to its replacement, or to "" if it has none."""
    replacements: dict[str, str] = {}

    def visit_section(keys: Mapping[str, Any], path: str) -> None:
        for key, line in keys.items():
            if isinstance(line, dict):
                visit_section(line, f"{path}{key}.")
            else:
                replacement = AgentOption.parse_option_line(line).replacement
                if replacement is not None:
                    replacements[path + key] = replacement

    visit_section(options, "")
    return replacements
