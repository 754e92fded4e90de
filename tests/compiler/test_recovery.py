"""An invalid section causes no follow-up findings, in other sections or below it."""

from collections.abc import Iterator, Mapping
from typing import Any

import pytest
import yaml

from chartgen.findings import Path, dotted
from chartgen.values import source, tree
from tests.support.checked import checked

# each section is required by values in the others
VAULT: dict[str, Any] = yaml.safe_load("""
global:
  image: hashicorp/consul:2.1.1
  imageK8S: hashicorp/consul-k8s-control-plane:2.1.1
  secretsBackend:
    vault: {enabled: true, consulServerRole: server, consulClientRole: client, consulCARole: ca, manageSystemACLsRole: acl}
  gossipEncryption: {secretName: consul/data/gossip, secretKey: key}
  acls: {manageSystemACLs: true, bootstrapToken: {secretName: consul/data/boot, secretKey: token}}
  tls: {enabled: true, enableAutoEncrypt: true, caCert: {secretName: pki/cert/ca}}
server: {replicas: 3, bootstrapExpect: 3, serverCert: {secretName: pki/issue/consul}}
connectInject: {image: hashicorp/consul-k8s-control-plane:2.1.1}
""")


def sections(node: Mapping[str, Any], path: Path = ()) -> Iterator[Path]:
    for key, item in node.items():
        if isinstance(item, dict):
            yield (*path, key)
            yield from sections(item, (*path, key))


def without(path: Path) -> dict[str, Any]:
    above = dict(tree.at(VAULT, path[:-1]))
    del above[path[-1]]
    whole: dict[str, Any] = tree.replaced(VAULT, path[:-1], above)
    return whole


def mistakes(path: Path) -> Iterator[tuple[Path, dict[str, Any]]]:
    """Return the invalid key and the values for each way to break a section."""
    key, section = str(path[-1]), tree.at(VAULT, path)
    for shape in ("text", [section]):
        yield path, tree.replaced(VAULT, path, shape)
    for below in (None, {}, section, dict([*section.items()][:1])):
        yield (*path, key), tree.replaced(VAULT, path, {**section, key: below})
    yield (*path, key), tree.replaced(VAULT, path, {key: section})
    for wrong in (
        (*path[:-1], f"{key}x"),
        (*path[:-2], key),
        ("global" if len(path) == 1 else "server", key),
    ):
        if not tree.has(VAULT, wrong) and wrong != ("global", "global"):
            yield wrong, tree.replaced(without(path), wrong, section)


def test_base_values_are_valid() -> None:
    assert checked([source.from_mapping(VAULT)]).findings == ()


@pytest.mark.slow
@pytest.mark.parametrize("path", list(sections(VAULT)), ids=dotted)
def test_invalid_section_causes_no_findings_elsewhere(path: Path) -> None:
    for wrong, values in mistakes(path):
        found = [one for one in checked([source.from_mapping(values)]).findings if one.severity != "note"]
        assert [dotted(one.path) for one in found if one.path[: len(wrong)] != wrong] == []
        assert found


# values that Kubernetes rejects, and values that Helm formats differently
PARTS = {
    "resources": {"requests": {"storage": "1Gi"}},
    "securityContext": {"allowPrivilegeEscalation": False},
    "tolerations": [{"effect": "x"}],
    "secretName": "a/b",
}


@pytest.mark.parametrize("strict", [True, False], ids=["strict", "lenient"])
@pytest.mark.parametrize(
    ("values", "wrong"),
    [
        ({"common": PARTS}, "common"),
        ({"common": {"volumeClaimTemplates": [{"spec": PARTS}]}}, "common"),
        ({"server": {"common": PARTS}}, "server.common"),
        ({"ingressGateways": {"enabled": True, "gateways": [{"name": "a", "common": PARTS}]}},
         "ingressGateways.gateways[0].common"),
    ],
    ids=str,
)  # fmt: skip
def test_values_below_an_unknown_key_are_not_validated(values: dict[str, Any], wrong: str, strict: bool) -> None:
    found = checked([source.from_mapping(values)], strict=strict).findings
    assert [(one.code, dotted(one.path)) for one in found] == [("unknown-key", wrong)]


def test_strings_below_an_unknown_key_are_not_validated() -> None:
    read = source.read_text("common: {extraEnvironmentVars: {VERSION: 1.10}}\n", "values.yaml")
    assert [one.code for one in checked([read]).findings] == ["unknown-key"]


def test_unknown_key_does_not_hide_errors_in_its_section() -> None:
    """Only rules that read the intended key are skipped."""
    values = {"global": {"tls": {"tls": {"httpsOnly": False}}, "peering": {"enabled": True}}}
    found = {one.code for one in checked([source.from_mapping(values)]).findings}
    assert {"unknown-key", "peering-without-tls"} <= found
