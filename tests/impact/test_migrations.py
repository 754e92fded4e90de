"""Advice for changes that a running Consul cluster must make in steps."""

import json
from pathlib import Path
from typing import Any

import pytest

from chartgen import diff as comparison
from chartgen.compiler.options import Options
from chartgen.diff import comment, difference
from chartgen.impact import consul, effects
from chartgen.impact.version_bump import choose_bump
from tests.support.comparison import NOTHING, TARGET, compare_sides
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("path", "change", "about"),
    [
        ("default", "global.datacenter=dc2", {"datacenter": "loses-data"}),
        ("default", "global.domain=mesh", {"domain": "restarts"}),
        ("secure", "server.replicas=1", {"number of servers": "loses-data"}),
        ("secure", "server.replicas=2", {"number of servers": "restarts"}),
        ("secure", "server.replicas=5", {"number of servers": "restarts"}),
        ("default", "global.gossipEncryption.autoGenerate=true", {"gossip encryption": "loses-data"}),
        ("default", "global.tls.enabled=true", {"TLS": "loses-data"}),
        ("default", "global.acls.manageSystemACLs=true", {"ACLs": "loses-data"}),
        ("secure", "global.tls.verify=false", {"TLS": "loses-data"}),
        ("secure", "server.storageClass=fast", {"storage": "refused"}),
        (
            "secure",
            "global.image=hashicorp/consul-enterprise:1.20.0-ent",
            {"Consul version": "loses-data"},
        ),
        ("secure", "global.image=hashicorp/consul:2.1.1", {"Consul edition": "loses-data"}),
        ("secure", "global.name=mesh", {"name of the servers": "loses-data"}),
        (
            "secure",
            "connectInject.consulNamespaces.consulDestinationNamespace=x",
            {"mesh namespaces": "restarts"},
        ),
        ("secure", "global.logLevel=debug", {}),
    ],
)
def test_consul_impact_is_reported(path: str, change: str, about: dict[str, Any]) -> None:
    side = ROOT / "examples" / f"{path}.yaml"
    found = comparison.load_states(str(side), f"{side},{change}", NOTHING, Options(strict=False), TARGET)
    told = consul.advise_on_consul_changes(comparison.compare_states(*found, TARGET))
    assert {one.about: one.consequence for one in told} == about
    assert all(one.reason and one.source and one.steps for one in told)


def test_disabling_security_is_reported() -> None:
    """Covers secure to default, and verified to unverified."""
    secure, default = (ROOT / "examples" / f"{name}.yaml" for name in ("secure", "default"))
    told = {one.about for one in consul.advise_on_consul_changes(compare_sides(secure, default))}
    assert told >= {"gossip encryption", "TLS", "ACLs"}
    assert {
        one.about for one in consul.advise_on_consul_changes(compare_sides(f"{secure},global.tls.verify=false", secure))
    } == {"TLS"}


def _with_extra_config(**settings: object) -> dict[str, Any]:
    """Return values that configure both servers and client agents."""
    text = json.dumps(settings)
    return {"server": {"extraConfig": text}, "client": {"extraConfig": text}}


def _gossip(**extra: bool) -> dict[str, Any]:
    return {"global": {"gossipEncryption": {"autoGenerate": True}}, **_with_extra_config(**extra)}


def _tls(*, verify: bool, **extra: object) -> dict[str, Any]:
    return {"global": {"tls": {"enabled": True, "verify": verify, "httpsOnly": verify}}, **_with_extra_config(**extra)}


def _acls(**extra: object) -> dict[str, Any]:
    return {"global": {"acls": {"manageSystemACLs": True}}, **_with_extra_config(**extra)}


# the levels between disabled and enabled, in the order that a running cluster must pass them
LEVELS: dict[str, list[dict[str, Any]]] = {
    "gossip encryption": [
        {}, _gossip(encrypt_verify_incoming=False, encrypt_verify_outgoing=False),
        _gossip(encrypt_verify_incoming=False, encrypt_verify_outgoing=True), _gossip(),
    ],
    "TLS": [
        {}, _tls(verify=False), _tls(verify=False, tls={"defaults": {"verify_outgoing": True}}), _tls(verify=True),
    ],
    "ACLs": [{}, _acls(acl={"default_policy": "allow"}), _acls()],
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("about", LEVELS)
def test_only_single_steps_are_safe(about: str, tmp_path: Path) -> None:
    """In both directions, one step is printed for each level in between."""
    levels = [tmp_path / f"{number}.json" for number, _ in enumerate(LEVELS[about])]
    for path, level in zip(levels, LEVELS[about], strict=True):
        path.write_text(json.dumps(level))
    example = ROOT / "examples" / "default.yaml"
    for first, old in enumerate(levels):
        for last, new in enumerate(levels):
            if first == last:
                continue
            found = compare_sides(f"{example},{old}", f"{example},{new}")
            (said,) = consul.advise_on_consul_changes(found)
            assert said.about == about
            if abs(first - last) == 1:
                assert (said.consequence, choose_bump(found)) == ("restarts", "major")
            else:
                assert (said.consequence, choose_bump(found)) == ("loses-data", "major")
                upgrades = [step for step in said.steps if step.edits]
                has_runbook = about != "gossip encryption" and (first, last) == (0, len(levels) - 1)
                assert len(upgrades) == (1 if has_runbook else abs(first - last))


def test_markdown_shows_the_steps_before_the_objects() -> None:
    example = ROOT / "examples" / "default.yaml"
    found = compare_sides(example, f"{example},global.gossipEncryption.autoGenerate=true")
    shown = comment.format_diff_comment(
        difference.UpgradeDiff(
            "a", "b", effects.predict_impacts(found), consul.advise_on_consul_changes(found), choose_bump(found)
        )
    )
    assert "The upgrade splits the cluster" in shown.splitlines()[2]
    assert shown.index("1. Give the agents the key") < shown.index("| object |")


def test_client_agents_must_also_take_each_step(tmp_path: Path) -> None:
    lenient = {"encrypt_verify_incoming": False, "encrypt_verify_outgoing": False}
    servers_only = {**_gossip(), "server": {"extraConfig": json.dumps(lenient)}}
    (tmp_path / "new.json").write_text(json.dumps(servers_only))
    example = ROOT / "examples" / "default.yaml"
    (said,) = consul.advise_on_consul_changes(compare_sides(example, f"{example},{tmp_path / 'new.json'}"))
    assert (said.about, said.consequence) == ("agent configuration", "loses-data")


@pytest.mark.parametrize(
    ("old", "new", "way"),
    [
        ("1.14.0", "2.0.3", "1.16 1.18 1.20 1.21 2.0"),
        ("1.20.0", "2.1.0", "1.21 2.0 2.1"),
        ("1.14.0", "1.22.0", "1.16 1.18 1.20 1.22"),
        ("1.20.0", "1.22.0", ""),
        ("1.21.0", "2.0.3", ""),
        ("1.22.4", "2.0.3", ""),
        ("1.22.4", "2.1.0", "2.0 2.1"),
        ("2.0.3", "2.1.0", ""),
        ("1.18.4-ent", "1.21.0-ent", ""),
        ("1.18.4-ent", "2.0.3-ent", "1.21.7 2.0"),
        ("1.21.3-ent", "2.0.3-ent", "1.21.7 2.0"),
        ("1.21.7-ent", "2.0.3-ent", ""),
    ],
)
def test_consul_upgrade_path_is_checked(old: str, new: str, way: str) -> None:
    example = ROOT / "examples" / "default.yaml"
    sides = [f"{example},global.image=hashicorp/consul:{version}" for version in (old, new)]
    changes = compare_sides(*sides)
    told = {one.about: one.steps for one in consul.advise_on_consul_changes(changes)}
    # even a supported step changes the Consul version
    assert choose_bump(changes) == "major"
    assert told.keys() - {"Consul version"} == (
        {"Consul Enterprise license"} if (old[0], new[0], new[-4:]) == ("1", "2", "-ent") else set()
    )
    assert [step.consul for step in told.get("Consul version", ())] == way.split()


def test_primary_datacenter_is_read_from_the_server_configuration(tmp_path: Path) -> None:
    base = ROOT / "examples" / "federation-secondary.yaml"
    told = consul.advise_on_consul_changes(compare_sides(base, f"{base},global.federation.primaryDatacenter=dc9"))
    assert {one.about for one in told} == {"primary datacenter"}


@pytest.mark.parametrize(
    ("options", "about"),
    [
        ({"encrypt": "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="}, "gossip encryption"),
        ({}, "gossip encryption"),
        ({"tls": {"defaults": {"ca_file": "/ca.pem", "verify_outgoing": True}}}, "TLS"),
        ({"acl": {"enabled": True, "default_policy": "deny"}}, "ACLs"),
    ],
)
def test_options_in_a_loaded_volume_are_unknown(tmp_path: Path, options: dict[str, Any], about: str) -> None:
    inline, loaded = tmp_path / "inline.yaml", tmp_path / "loaded.yaml"
    inline.write_text(json.dumps({"server": {"replicas": 3, "extraConfig": json.dumps(options)}}))
    volume = {"type": "secret", "name": "options", "load": True}
    loaded.write_text(json.dumps({"server": {"replicas": 3, "extraVolumes": [volume]}}))
    for sides in ((inline, loaded), (loaded, inline)):
        (advice,) = (one for one in consul.advise_on_consul_changes(compare_sides(*sides)) if one.about == about)
        assert (advice.consequence, advice.label) == ("loses-data", "may split the cluster")
        assert not any(step.edits or step.commands for step in advice.steps)
