"""An invalid section causes no follow-up findings, in other sections or below it."""

from collections.abc import Iterator, Mapping
from typing import Any

import pytest
import yaml

from chartgen.findings import KeyPath, format_path
from chartgen.values import source, tree
from tests.support.checked import check_sources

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


def walk_sections(node: Mapping[str, Any], path: KeyPath = ()) -> Iterator[KeyPath]:
    for key, item in node.items():
        if isinstance(item, dict):
            yield (*path, key)
            yield from walk_sections(item, (*path, key))


def remove_value(path: KeyPath) -> dict[str, Any]:
    above = dict(tree.get_value(VAULT, path[:-1]))
    del above[path[-1]]
    whole: dict[str, Any] = tree.replace_value(VAULT, path[:-1], above)
    return whole


def list_mistakes(path: KeyPath) -> Iterator[tuple[KeyPath, dict[str, Any]]]:
    """Return the invalid key and the values for each way to break a section."""
    key, section = str(path[-1]), tree.get_value(VAULT, path)
    for shape in ("text", [section]):
        yield path, tree.replace_value(VAULT, path, shape)
    for below in (None, {}, section, dict([*section.items()][:1])):
        yield (*path, key), tree.replace_value(VAULT, path, {**section, key: below})
    yield (*path, key), tree.replace_value(VAULT, path, {key: section})
    for wrong in (
        (*path[:-1], f"{key}x"),
        (*path[:-2], key),
        ("global" if len(path) == 1 else "server", key),
    ):
        if not tree.has_path(VAULT, wrong) and wrong != ("global", "global"):
            yield wrong, tree.replace_value(remove_value(path), wrong, section)


def test_base_values_are_valid() -> None:
    assert check_sources([source.read_mapping(VAULT)]).findings == ()


@pytest.mark.slow
@pytest.mark.parametrize("path", list(walk_sections(VAULT)), ids=format_path)
def test_invalid_section_causes_no_findings_elsewhere(path: KeyPath) -> None:
    for wrong, values in list_mistakes(path):
        found = [one for one in check_sources([source.read_mapping(values)]).findings if one.severity != "note"]
        assert [format_path(one.path) for one in found if one.path[: len(wrong)] != wrong] == []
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
    found = check_sources([source.read_mapping(values)], strict=strict).findings
    assert [(one.code, format_path(one.path)) for one in found] == [("unknown-key", wrong)]


def test_strings_below_an_unknown_key_are_not_validated() -> None:
    read = source.read_text("common: {extraEnvironmentVars: {VERSION: 1.10}}\n", "values.yaml")
    assert [one.code for one in check_sources([read]).findings] == ["unknown-key"]


def test_unknown_key_does_not_hide_errors_in_its_section() -> None:
    """Only rules that read the intended key are skipped."""
    values = {"global": {"tls": {"tls": {"httpsOnly": False}}, "peering": {"enabled": True}}}
    found = {one.code for one in check_sources([source.read_mapping(values)]).findings}
    assert {"unknown-key", "peering-without-tls"} <= found
