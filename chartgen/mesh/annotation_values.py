"""Validate the value of an annotation or label against its type in `schema/_annotations.yaml`."""

import ipaddress
import re
from collections.abc import Callable, Mapping
from typing import Any

from chartgen.kubernetes import fields, formats
from chartgen.kubernetes.accessors import as_map
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import strconv
from chartgen.mesh.pods.pod import Pod
from chartgen.mesh.pods.strconv import MAX_PORT, parse_json
from chartgen.mesh.resources.formats import is_cipher_suite, parse_duration
from chartgen.schema.annotations import ValueType

_FIRST_UNPRIVILEGED_PORT = 1024
_PROBE_HANDLERS = {"exec", "grpc", "httpGet", "tcpSocket"}
# what Go's shlex accepts: comments, and words made of quoted strings, escapes and other characters
_ARGUMENTS = re.compile(r"""(?:\s|#[^\n]*+|(?:"(?:[^"\\]|\\.)*+"|'[^']*+'|\\.|[^\s"'\\])++)*+""", re.DOTALL)


def is_valid_value(text: str, value_type: ValueType, object_: MeshObject, pod: Pod | None) -> bool:
    """Return whether a string has a type. `pod` is the object's pod if the string is one of its annotations."""
    if value_type.choices:
        return text in value_type.choices
    if value_type.minimum is not None:
        number = strconv.parse_decimal(text)
        return number is not None and value_type.minimum <= number <= (value_type.maximum or number)
    if value_type.name == "service-port":
        names = (as_map(port).get("name") for _, port in object_.iter_items("spec", "ports"))
        return strconv.parse_integer_literal(text) is not None or text in names
    if value_type.name in _POD_VALIDATORS:
        return pod is None or _POD_VALIDATORS[value_type.name](text, pod)
    return _VALIDATORS[value_type.name](text)


def parse_json_items(text: str) -> list[dict[str, Any]] | None:
    """Parse a JSON list of Kubernetes structs; return None if it is anything else. Go ignores the case of keys."""
    items = parse_json(text)
    if items is None:
        return []
    if not isinstance(items, list) or not all(isinstance(item, dict) for item in items):
        return None
    spellings = {"name": "name", "mountpath": "mountPath"}
    return [{spellings.get(key.lower(), key): value for key, value in item.items()} for item in items]


def _is_valid_pod_list(text: str, field: str) -> bool:
    """Return whether the API server accepts the items of a JSON list as `volumes` or `volumeMounts`."""
    items = parse_json_items(text)
    spec = {"volumes": items} if field == "volumes" else {"containers": [{field: items}]}
    findings = fields.validate_object({"apiVersion": "v1", "kind": "Pod", "spec": spec})
    # Go drops unknown fields, and `pod-name-conflict` and `sidecar-volume-missing` relate the items to the pod
    return items is not None and not any(
        field in finding.path and finding.code == "refused-by-kubernetes" and not finding.is_cross_field
        for finding in findings
    )


def _is_port_in_range(number: int | None, first: int = 1) -> bool:
    return number is not None and first <= number <= MAX_PORT


def _is_port_range(text: str) -> bool:
    """Return whether iptables accepts a string as a port or a range of ports."""
    # iptables also looks up names in /etc/services
    is_name = bool(re.fullmatch("[a-z][-a-z0-9]*", text))
    bounds = [strconv.parse_unsigned(bound) for bound in text.split(":", 1) if bound]
    return is_name or (bool(text) and all(bound is not None and bound <= MAX_PORT for bound in bounds))


def _is_network(text: str) -> bool:
    try:
        ipaddress.ip_network(text, strict=False)
    except ValueError:
        # iptables also resolves host names
        return not formats.dns_subdomain(text) and text[-1].isalpha()
    return True


def _is_probe(text: str) -> bool:
    return len(_PROBE_HANDLERS & as_map(parse_json(text)).keys()) == 1


def _is_container_list(text: str, pod: Pod) -> bool:
    return set(text.split(",")) <= {str(container.get("name")) for _, container in pod.iter_containers()}


_VALIDATORS: Mapping[str, Callable[[str], bool]] = {
    "text": lambda _: True,
    # has its own checks
    "upstreams": lambda _: True,
    "boolean": lambda text: strconv.parse_bool(text) is not None,
    "cipher-suites": lambda text: all(is_cipher_suite(suite.strip()) for suite in text.split(",")),
    "unsigned": lambda text: strconv.parse_unsigned(text) is not None,
    "port-ranges": lambda text: all(map(_is_port_range, text.split(","))),
    "networks": lambda text: all(map(_is_network, text.split(","))),
    "users": lambda text: all(re.fullmatch(r"\w[-\w]*", user) for user in text.split(",")),
    "service-name": lambda text: 1 <= len(text.strip()) <= 255,
    "quantity": lambda text: (quantity := strconv.parse_quantity(text)) is not None and quantity >= 0,
    "duration": lambda text: parse_duration(text) is not None,
    "url-path": lambda text: text.startswith("/"),
    "arguments": lambda text: bool(_ARGUMENTS.fullmatch(text)),
    "json-object": lambda text: isinstance(parse_json(text), dict),
    "volumes": lambda text: _is_valid_pod_list(text, "volumes"),
    "volume-mounts": lambda text: _is_valid_pod_list(text, "volumeMounts"),
    "probe": _is_probe,
}
_POD_VALIDATORS: Mapping[str, Callable[[str, Pod], bool]] = {
    "port": lambda text, pod: _is_port_in_range(pod.resolve_port(text)),
    "unprivileged-port": lambda text, pod: _is_port_in_range(pod.resolve_port(text), _FIRST_UNPRIVILEGED_PORT),
    "ports": lambda text, pod: (
        pod.resolve_port(text) is not None
        and all(_is_port_in_range(pod.resolve_port(entry)) for entry in pod.service_ports)
    ),
    "containers": _is_container_list,
}
