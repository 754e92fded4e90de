"""Parse the annotation `connect-service-upstreams`."""

import re
from typing import NamedTuple
from urllib.parse import parse_qsl

from chartgen.mesh.context import MeshContext
from chartgen.mesh.pods.pod import Pod
from chartgen.schema.consul_versions import is_consul_at_least

ANNOTATION = "connect-service-upstreams"
# the field of `Upstream` for each spelling of an option
_OPTIONS = {
    **dict.fromkeys(("destination_port", "destination-port", "destinationPort", "port"), "destination_port"),
    **dict.fromkeys(("local_bind_address", "local-bind-address", "localBindAddress"), "local_address"),
    **dict.fromkeys(("mesh_gateway_mode", "mesh-gateway-mode", "meshGatewayMode"), "gateway_mode"),
    **dict.fromkeys(("datacenter", "dc"), "datacenter"),
}
# the field of `Upstream` for each label in a name such as `db.svc.west.peer`
_LABELS = {"svc": "name", "ns": "namespace", "peer": "peer", "dc": "datacenter", "ap": "partition"}
# the valid sequences of labels, without and with namespaces or partitions
_PLAIN_FORMS = (("svc",), ("svc", "peer"), ("svc", "dc"))
_NAMESPACED_FORMS = (("svc",), ("svc", "ns"), ("svc", "ns", "peer"), ("svc", "ns", "dc"), ("svc", "ns", "ap"))


class Upstream(NamedTuple):
    """One valid entry of the annotation."""

    entry: str
    local_port: int
    is_query: bool = False
    name: str = ""
    namespace: str = ""
    partition: str = ""
    peer: str = ""
    datacenter: str = ""
    destination_port: str = ""
    local_address: str = "127.0.0.1"
    gateway_mode: str = ""

    @property
    def destination(self) -> tuple[object, ...]:
        """What Consul compares to find duplicates."""
        location = (self.namespace, self.partition, self.peer, self.datacenter)
        return (self.is_query, self.name, *location, self.destination_port)


class UpstreamError(ValueError):
    """Raised for an entry that the injector cannot register. The message continues a sentence about the entry."""

    def __init__(self, message: str, hint: str) -> None:
        super().__init__(message)
        self.hint = hint


def list_entries(pod: Pod) -> list[str]:
    """Return the entries of a pod's annotation."""
    text = pod.get_annotation(ANNOTATION)
    return [entry.strip() for entry in text.split(",")] if text else []


def has_namespaces(context: MeshContext) -> bool | None:
    """Return whether names can have a namespace and a partition, or None if the values are unknown."""
    return context.read_if_known(lambda: context.facts.namespaces or context.facts.partitions)


def parse_upstreams(pod: Pod) -> tuple[list[Upstream], dict[str, UpstreamError]]:
    """Return a pod's valid upstreams, and the error of each invalid entry.

    If the values are unknown, an entry is valid if it is valid with or without namespaces.
    """
    namespaced = has_namespaces(pod.context)
    upstreams, errors = [], {}
    for entry in list_entries(pod):
        try:
            upstreams.append(_parse_entry(entry, pod, namespaced))
        except UpstreamError as error:
            errors[entry] = error
    return upstreams, errors


def _parse_entry(entry: str, pod: Pod, namespaced: bool | None) -> Upstream:
    if not entry:
        raise UpstreamError("is empty", "remove the extra comma")
    target, *fields = (field.strip() for field in entry.split(":", 2))
    is_query = target == "prepared_query"
    if is_query:
        target, *fields = fields or [""]
    if not fields:
        form = "prepared_query:QUERY:PORT" if is_query else "NAME:PORT, such as db:5432"
        raise UpstreamError("has no local port", f"write it as {form}")
    port = pod.resolve_port(fields[0])
    if port is None or port <= 0:
        is_list = bool(re.search(r"[\s;]", fields[0]))
        hint = "separate the entries with commas" if is_list else "use a port number or the name of a container port"
        raise UpstreamError(f'has the invalid local port "{fields[0]}"', hint)
    is_labeled = not is_query and target.split(".")[1:2] == ["svc"]
    if is_labeled:
        parts = _parse_labeled_name(target, namespaced)
    elif namespaced and not is_query:
        parts = dict(zip(("name", "namespace", "partition"), map(str.strip, target.split(".", 2)), strict=False))
    else:
        parts = {"name": target}
    if parts["name"] in ("", "*"):
        raise UpstreamError("does not name a service", "put the service's name before the colon")
    options = _parse_third_field(fields[1], is_labeled=is_labeled) if len(fields) > 1 else {}
    if len({source["datacenter"] for source in (parts, options) if source.get("datacenter")}) > 1:
        raise UpstreamError("names two datacenters", "remove one of them")
    return Upstream(entry, port, is_query, **parts | options)


def _parse_labeled_name(target: str, namespaced: bool | None) -> dict[str, str]:
    """Parse a name such as `db.svc.west.peer` into fields of `Upstream`."""
    pieces = [piece.strip() for piece in target.split(".")]
    labels = tuple(pieces[1::2]) if len(pieces) % 2 == 0 else ()
    if labels not in (*_PLAIN_FORMS, *_NAMESPACED_FORMS):
        forms = "NAME.svc.NAMESPACE.ns.PEER.peer" if namespaced else "NAME.svc.PEER.peer or NAME.svc.DATACENTER.dc"
        raise UpstreamError("has a malformed name", f"use the service's name alone, or a form such as {forms}")
    if namespaced and labels not in _NAMESPACED_FORMS:
        hint = f"write {'.'.join([*pieces[:2], 'NAMESPACE', 'ns', *pieces[2:]])}"
        raise UpstreamError("lacks a namespace, which Consul namespaces and partitions require", hint)
    if namespaced is False and labels not in _PLAIN_FORMS:
        hint = "remove the namespace, or set global.enableConsulNamespaces: true (Consul Enterprise)"
        raise UpstreamError("has a namespace, but Consul namespaces are disabled", hint)
    return {_LABELS[label]: piece for piece, label in zip(pieces[::2], labels, strict=True)}


def _parse_third_field(text: str, *, is_labeled: bool) -> dict[str, str]:
    """Parse the text after the port into fields of `Upstream`."""
    if not is_consul_at_least("2.0"):
        return {} if is_labeled else {"datacenter": text}
    if not re.search("[?=&]", text):
        return {"destination_port" if is_labeled else "datacenter": text}
    if is_labeled or "?" not in text:
        return _parse_options(text)
    datacenter, _, query = text.partition("?")
    return {"datacenter": datacenter.strip()} | _parse_options(query)


def _parse_options(query: str) -> dict[str, str]:
    if re.search("%(?![0-9A-Fa-f]{2})", query):
        raise UpstreamError("has a malformed % escape", "write a percent sign as %25")
    # the first value of a key counts
    pairs = dict(reversed(parse_qsl(query.strip().removeprefix("?").replace(";", "&"), keep_blank_values=True)))
    options = {}
    for key, value in pairs.items():
        if not value.strip():
            continue
        if key.strip() not in _OPTIONS:
            hint = "use destination_port, local_bind_address, mesh_gateway_mode or datacenter"
            raise UpstreamError(f"has the unknown option {key}", hint)
        options[_OPTIONS[key.strip()]] = value.strip()
    if options.get("gateway_mode", "none") not in ("none", "local", "remote"):
        raise UpstreamError("has an unknown mesh gateway mode", "use none, local or remote")
    return options
