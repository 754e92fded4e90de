"""Finds what an installation consists of, as people talk about it, in its objects.

The boxes, their places and who connects to whom are in `schema/_picture.yaml`.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from chartgen import bundle
from chartgen.changes.servers import servers
from chartgen.changes.stored import parts
from chartgen.kubernetes.parts import part
from chartgen.kubernetes.pod_template import pod_spec

Objects = Sequence[Mapping[str, Any]]
_WORKLOADS = ("DaemonSet", "Deployment", "StatefulSet")
# the objects that say what runs
KINDS = (*_WORKLOADS, "ConfigMap", "PodMonitor", "Service")
# the label `component` of boxes that have another name there
_COMPONENTS = {"dns": "dns-proxy", "telemetry-collector": "consul-telemetry-collector"}
# the port at which sidecars accept connections
_PROXY = ("proxy", 20000)
# the ports of servers to which client agents connect
_JOINED = (("server", 8300), ("serflan-tcp", 8301))


class Box(NamedTuple):
    """A thing that runs, or that is outside. `facts` are short lines about it."""

    key: str
    facts: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """Its name as people know it."""
        return str(bundle.table("picture")["boxes"][self.key]["title"])


class Line(NamedTuple):
    """Who connects to whom, on which ports, and whether with TLS."""

    start: str
    end: str
    ports: tuple[int, ...]
    encrypted: bool


class Installation(NamedTuple):
    """All boxes by their keys, and the lines between them."""

    boxes: Mapping[str, Box]
    lines: tuple[Line, ...]


def installation(objects: Objects) -> Installation:
    """What some objects install."""
    boxes, ports = {}, {}
    for key in bundle.table("picture")["boxes"]:
        found = workloads(objects, key)
        if key == "server":
            facts = _servers(found, objects)
        elif not found and key in _OTHERS:
            facts = _OTHERS[key](objects)
        else:
            facts = (_size(found),) if found else None
        if facts is not None:
            boxes[key], ports[key] = Box(key, facts), [*_ports(found)]
    settings = _settings(objects)
    if "server" in boxes and not ports["server"]:
        # servers outside: the programs here know their ports; agents always use the same ones
        api = "https" if settings.get("CONSUL_USE_TLS") == "true" else "http"
        given = ((api, settings.get("CONSUL_HTTP_PORT")), ("grpc", settings.get("CONSUL_GRPC_PORT")))
        ports["server"] = [(name, int(port)) for name, port in given if port is not None and port.isdecimal()]
        ports["server"] += _JOINED if "client" in boxes else ()
    if "mesh" in boxes:
        ports["mesh"] = [_PROXY]
    return Installation(boxes, tuple(_lines(ports)))


def workloads(objects: Objects, key: str) -> list[Mapping[str, Any]]:
    """The workloads of a box."""
    return [data for data in objects if data["kind"] in _WORKLOADS and component(data) == _COMPONENTS.get(key, key)]


def component(data: Mapping[str, Any]) -> str:
    """The label `component` of a workload's pods."""
    return str(part(part(part(part(data, "spec"), "template"), "metadata"), "labels").get("component"))


# ---------------------------------------------------------------- facts


def _size(found: Objects) -> str:
    """How many there are, and how many pods they have."""
    if any(data["kind"] == "DaemonSet" for data in found):
        return "one on each node"
    given = [part(data, "spec").get("replicas") for data in found]
    numbers = [number for number in given if isinstance(number, int)]
    names = f"{len(found)} gateways, " if len(found) > 1 else ""
    pods = sum(numbers)
    return f"{names}{pods} pod{'s' * (pods != 1)}" if len(numbers) == len(given) else f"{names}autoscaled"


def _servers(found: Objects, objects: Objects) -> tuple[str, ...] | None:
    running, settings = servers(objects), _settings(objects)
    if running is not None and found:
        claims = parts(part(found[0], "spec"), "volumeClaimTemplates")
        storage = part(part(part(claims[0], "spec"), "resources"), "requests").get("storage") if claims else None
        size = _size(found) + (f", {storage} each" if storage else "")
        has_acls = bool(part(running.configuration, "acl").get("enabled"))
        has_tls, has_key = "https" in dict(_ports(found)), bool(running.agents[0].gossip_key)
    elif "CONSUL_ADDRESSES" in settings:
        size = f"outside: {settings['CONSUL_ADDRESSES']}"
        has_acls, has_key = "CONSUL_LOGIN_AUTH_METHOD" in settings, False
        has_tls = settings.get("CONSUL_USE_TLS") == "true"
    else:
        return ("outside",) if workloads(objects, "client") else None
    switches = (("TLS", has_tls), ("ACLs", has_acls), ("gossip key", has_key))
    return size, ", ".join(name for name, is_on in switches if is_on) or "no TLS, no ACLs"


def _settings(objects: Objects) -> dict[str, str]:
    """The variables with which programs of the release find the servers."""
    for data in objects:
        if data["kind"] in _WORKLOADS:
            for container in parts(pod_spec(data), "containers"):
                found = {str(each.get("name")): str(each.get("value")) for each in parts(container, "env")}
                if "CONSUL_ADDRESSES" in found:
                    return found
    return {}


def _mesh(objects: Objects) -> tuple[str, ...] | None:
    injectors = workloads(objects, "connect-injector")
    if not injectors:
        return None
    return ("all that do not opt out" if "-default-inject=true" in str(injectors) else "those that ask for it",)


def _service(ending: str) -> Callable[[Objects], tuple[str, ...] | None]:
    """The type of the Service whose name has this ending."""

    def found(objects: Objects) -> tuple[str, ...] | None:
        for data in objects:
            if data["kind"] == "Service" and str(data["metadata"]["name"]).endswith(ending):
                return (f"a Service, {part(data, 'spec').get('type') or 'ClusterIP'}",)
        return None

    return found


def _monitoring(objects: Objects) -> tuple[str, ...] | None:
    if any(data["kind"] == "PodMonitor" for data in objects):
        return ("Prometheus Operator",)
    annotations = "".join(map(str, workloads(objects, "server")))
    programs = {"prometheus.io/scrape": "Prometheus", "ad.datadoghq.com": "Datadog"}
    return next(((name,) for sign, name in programs.items() if sign in annotations), None)


def _datacenters(objects: Objects) -> tuple[str, ...] | None:
    if not workloads(objects, "mesh-gateway"):
        return None
    running = servers(objects)
    connect = part(running.configuration, "connect") if running is not None else {}
    return ("federated",) if connect.get("enable_mesh_gateway_wan_federation") else ("peers",)


def _if_there(key: str) -> Callable[[Objects], tuple[str, ...] | None]:
    return lambda objects: () if workloads(objects, key) else None


# what needs no workload of its own: its facts, or None if it is not there
_OTHERS: Mapping[str, Callable[[Objects], tuple[str, ...] | None]] = {
    "datacenters": _datacenters,
    "callers": _if_there("ingress-gateway"),
    "outside": _if_there("terminating-gateway"),
    "mesh": _mesh,
    "monitoring": _monitoring,
    "dns": _service("-dns"),
    "ui": _service("-ui"),
}


# ---------------------------------------------------------------- lines


def _ports(found: Objects) -> Iterator[tuple[str, int]]:
    for workload in found:
        for container in parts(pod_spec(workload), "containers"):
            for port in parts(container, "ports"):
                # containers of the user may have anything
                if isinstance(number := port.get("containerPort"), int):
                    yield str(port.get("name")), number


def _lines(ports: Mapping[str, Sequence[tuple[str, int]]]) -> Iterator[Line]:
    has_tls = any("https" in dict(ports.get(key, ())) for key in ("server", "client"))
    for row in bundle.table("picture")["lines"]:
        start, end = row["from"], row["to"]
        if start in ports and end in ports:
            found = [number for wanted in row["ports"] for number in _named(ports[end], wanted)]
            if row["ports"] and not found:
                # such as DNS of servers outside, which nothing here asks
                continue
            # between proxies, always; what users send from outside, and DNS, is up to them
            encrypted = has_tls if end == "server" else start != "callers" and end != "outside"
            yield Line(start, end, tuple(dict.fromkeys(found)), encrypted and start != "dns")


def _named(ports: Sequence[tuple[str, int]], wanted: str) -> list[int]:
    """The ports with one of the names in `a|b`: those of the first name that there are any of."""
    for pattern in wanted.split("|"):
        if found := [number for name, number in ports if fnmatchcase(name, pattern)]:
            return found
    return []
