"""Parse the addresses in flags and configuration, keeping only the parts that cannot be secret."""

import re
from typing import NamedTuple

_ADDRESS = re.compile(
    r"(?:(?P<scheme>[a-z]+)://(?:[^/]*@)?)?(?P<host>\[[0-9a-fA-F:.]+\]|[\w.${}()-]+)(?::(?P<port>[0-9]{1,5}))?(?:[/?].*)?"
)
_SCHEME_PORTS = {"http": 80, "https": 443}


class Address(NamedTuple):
    """A network address without its credentials, path or auto-join arguments."""

    # a host name, an IP address, or a description such as "auto-join (aws)"
    host: str
    port: int | None = None
    scheme: str = ""
    is_in_cluster: bool = False
    # the cloud auto-join provider that finds the hosts, or ""
    provider: str = ""

    @property
    def encryption(self) -> str:
        """The encryption that the URL scheme implies."""
        return {"https": "TLS", "http": "none"}.get(self.scheme, "unknown")

    @property
    def possible_namespace(self) -> str:
        """The last label of a name such as `otel.monitoring`, which may be a Service or an outside host; or ""."""
        match = re.fullmatch(r"[\w-]+\.([a-z][\w-]*)", self.host)
        return match[1] if match and not self.is_in_cluster else ""

    @property
    def is_loopback(self) -> bool:
        return self.host in ("localhost", "127.0.0.1", "[::1]")


def parse_address(text: str, default_port: int | None = None) -> Address:
    """Parse a URL, a host with an optional port, or a cloud auto-join string."""
    if provider := re.search(r"provider=(\w+)", text):
        is_in_cluster = provider[1] == "k8s" and "kubeconfig" not in text
        return Address(f"auto-join ({provider[1]})", default_port, is_in_cluster=is_in_cluster, provider=provider[1])
    if re.fullmatch(r"[0-9a-fA-F]*(:[0-9a-fA-F]*){2,7}", text):
        return Address(f"[{text}]", default_port)
    match = _ADDRESS.fullmatch(text.strip())
    if match is None:
        return Address("found at run time")
    host, scheme = match["host"], match["scheme"] or ""
    port = int(match["port"]) if match["port"] else _SCHEME_PORTS.get(scheme, default_port)
    return Address(host, port, scheme, bool(re.search(r"\.svc(\.|$)|^[\w${}()-]+$", host)))


def parse_port(value: object) -> int | None:
    """Return a port number from an integer or a string, or None if the value is not a number."""
    return int(str(value)) if re.fullmatch("[0-9]{1,5}", str(value)) else None
