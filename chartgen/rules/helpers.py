"""Helpers that rules use to read values."""

import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, TypeAlias

from chartgen.findings import KeyPath
from chartgen.values import tree

Values: TypeAlias = Mapping[str, Any]


def get_value(values: Values, path: str) -> Any:
    """Return the value at a dotted path, or None if there is none."""
    return tree.get_value(values, path.split("."))


def iter_gateways(values: Values, section: str) -> Iterator[tuple[KeyPath, Values]]:
    """Yield (path, values) for each gateway in a section, without the inherited defaults."""
    for position, gateway in enumerate(values[section]["gateways"] or ()):
        if isinstance(gateway, Mapping):
            yield (section, "gateways", position), gateway


class IngressService(NamedTuple):
    """The effective Service of an ingress gateway."""

    # the key path of the gateway
    gateway: KeyPath
    # the name of the gateway
    name: Any
    type: str
    # where `type` is set: in the gateway or in `ingressGateways.defaults`
    type_path: KeyPath
    ports: list[Any]
    # where `ports` is set: in the gateway or in `ingressGateways.defaults`
    ports_path: KeyPath


def iter_ingress_services(values: Values) -> Iterator[IngressService]:
    """Yield the effective Service of each ingress gateway."""
    for path, gateway in iter_gateways(values, "ingressGateways"):
        service = gateway.get("service") or {}
        type_path, ports_path = (
            (*(path if service.get(key) else ("ingressGateways", "defaults")), "service", key)
            for key in ("type", "ports")
        )
        service_type, ports = tree.get_value(values, type_path), tree.get_value(values, ports_path) or []
        yield IngressService(path, gateway.get("name"), service_type, type_path, ports, ports_path)


def list_disabled_paths(values: Values, *paths: str) -> list[str]:
    """Return the paths whose values are disabled or unset."""
    return [path for path in paths if not get_value(values, path)]


def has_agent_option(values: Values, component: str, *options: str) -> bool:
    """Return whether a component's `extraConfig` mentions any of the given agent options."""
    config = values[component]["extraConfig"]
    text = config if isinstance(config, str) else json.dumps(config, default=str)
    return any(f'"{option}"' in text for option in options)


def has_external_config(values: Values, component: str) -> bool:
    """Return whether the agents load configuration from a Secret or ConfigMap, whose content chartgen cannot see."""
    volumes = values[component]["extraVolumes"]
    return any(
        isinstance(volume, Mapping) and bool(volume.get("load"))
        for volume in (volumes if isinstance(volumes, list) else ())
    )


def to_int(value: Any) -> int:
    """Convert a value to an integer as Helm's `int` function does; return 0 if it is not a number."""
    try:
        return int(float(value)) if value is not None else 0
    except (TypeError, ValueError, OverflowError):
        return 0
