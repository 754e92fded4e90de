"""The ports of an Ingress, and TLS in front of the pods, come from annotations or are marked as assumed."""

import json
from typing import Any

import pytest

from chartgen.diff.html_exposure import describe_exposure_changes
from chartgen.network.model import Topology, format_ports
from chartgen.network.topology import derive_topology
from tests.support.networks import list_objects

ALB = "alb.ingress.kubernetes.io/"
HTTP, HTTPS = ("80/TCP → 8500", "none"), ("443/TCP → 8500", "TLS")


def derive(kind: str, annotations: dict[str, str], **fields: Any) -> Topology:
    return derive_topology(list_objects({"ui": {kind: {"annotations": json.dumps(annotations), **fields}}}))


def list_entries(topology: Topology) -> list[tuple[str, ...]]:
    return [
        (*format_ports(entry.ports), entry.encryption) for entry in topology.connections if entry.source == "browsers"
    ]


@pytest.mark.parametrize(
    ("annotations", "expected", "is_assumed"),
    [
        ({f"{ALB}listen-ports": '[{"HTTP": 80}, {"HTTPS":443}]', f"{ALB}ssl-redirect": "443"}, [("80/TCP", "none"), HTTPS], False),
        ({f"{ALB}listen-ports": '[{"HTTPS": 8443}]'}, [("8443/TCP → 8500", "TLS")], False),
        ({f"{ALB}certificate-arn": "arn:aws:acm:example"}, [HTTPS], True),
        ({"networking.gke.io/managed-certificates": "ui"}, [HTTP, HTTPS], True),
        ({"nginx.ingress.kubernetes.io/ssl-redirect": "false"}, [HTTP], True),
        *(({f"{ALB}listen-ports": text}, [HTTP], True) for text in ("[{", "7", '[1, {"HTTP": []}]')),
    ],
)  # fmt: skip
def test_ingress_ports_follow_the_annotations(annotations: Any, expected: list[Any], is_assumed: bool) -> None:
    topology = derive("ingress", annotations, enabled=True, hosts=[{"host": "ui.example.com"}])
    assert list_entries(topology) == expected
    assert ("Ingress port assumed" in topology.components["browsers"].details.values()) == is_assumed
    [change] = describe_exposure_changes(topology, derive("ingress", {}))
    assert all(ports in change for ports, _ in expected) and "may use other ports" in change


def test_load_balancer_with_a_certificate_is_not_called_unencrypted() -> None:
    annotations = {"service.beta.kubernetes.io/aws-load-balancer-ssl-cert": "arn:aws:acm:example"}
    assert list_entries(derive("service", annotations, type="LoadBalancer")) == [("80/TCP → 8500", "unknown")]
