"""Read the ports of an Ingress, and whether a controller or load balancer adds TLS. Only annotations can say so."""

import json
import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen.impact.accessors import get_annotations, list_maps
from chartgen.kubernetes.accessors import as_map
from chartgen.network.addresses import parse_port

_ALB = "alb.ingress.kubernetes.io/"
# the annotations with which cloud providers and Ingress controllers serve TLS without `spec.tls`
_TLS_ANNOTATION = re.compile(r"certificate|(ssl|shared)-cert|ssl-(redirect|passthrough)|router\.tls$|tls-secret")


class IngressPort(NamedTuple):
    """A port at which an Ingress controller accepts requests for an Ingress."""

    number: int
    has_tls: bool
    # whether the Ingress does not name the port, so that it is only the standard port
    is_assumed: bool = False
    # whether the controller only redirects to HTTPS
    is_redirect: bool = False


def list_ingress_ports(ingress: Mapping[str, Any], host: object) -> list[IngressPort]:
    """Return the ports at which an Ingress serves a host."""
    annotations = get_annotations(ingress)
    if declared := _parse_alb_ports(annotations):
        return declared
    patterns = (host, f"*.{str(host).partition('.')[2]}")
    has_certificate = bool(annotations.get(f"{_ALB}certificate-arn")) or any(
        not entry.get("hosts") or any(pattern in entry["hosts"] for pattern in patterns)
        for entry in list_maps(ingress, "spec", "tls")
    )
    http, https = IngressPort(80, has_tls=False, is_assumed=True), IngressPort(443, has_tls=True, is_assumed=True)
    if has_certificate:
        return [https]
    return [http, https] if has_tls_annotation(ingress) else [http]


def has_tls_annotation(data: Mapping[str, Any]) -> bool:
    """Return whether an annotation of an Ingress or a Service suggests that TLS ends in front of the pods."""
    return any(_TLS_ANNOTATION.search(str(name)) and value != "false" for name, value in get_annotations(data).items())


def _parse_alb_ports(annotations: Mapping[str, Any]) -> list[IngressPort]:
    """Return the ports for the AWS Load Balancer Controller; none if its annotation is missing or malformed."""
    try:
        entries = json.loads(str(annotations.get(f"{_ALB}listen-ports")))
    except ValueError:
        return []
    has_redirect = bool(annotations.get(f"{_ALB}ssl-redirect"))
    return [
        IngressPort(number, has_tls=protocol == "HTTPS", is_redirect=has_redirect and protocol == "HTTP")
        for entry in (entries if isinstance(entries, list) else ())
        for protocol, port in as_map(entry).items()
        if protocol in ("HTTP", "HTTPS") and (number := parse_port(port))
    ]
