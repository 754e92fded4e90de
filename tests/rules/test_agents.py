"""Validation of Consul agent options in `extraConfig`."""

import json
import random
from collections.abc import Iterator
from typing import Any

import pytest

from chartgen.findings import format_path
from chartgen.schema import bundled_paths
from chartgen.values import source
from tests.support.checked import check_sources
from tests.support.hints import strip_caveat
from tests.support.typos import KINDS, misspell
from tools import agent_options, schema_build

WHOLE: dict[str, Any] = schema_build.load_schema_sources(bundled_paths.SCHEMA)["_agent"]
OPTIONS = agent_options.select_options_for_version(WHOLE, "2.0")

# a realistic production configuration
PRODUCTION = {
    "acl": {"enabled": True, "default_policy": "deny", "down_policy": "extend-cache", "token_ttl": "30s",
            "tokens": {"agent": "{{ .Release.Name }}-token"}},
    "auto_encrypt": {"allow_tls": True},
    "autopilot": {"cleanup_dead_servers": True, "server_stabilization_time": "10s", "min_quorum": 3},
    "config_entries": {"bootstrap": [{"kind": "proxy-defaults", "name": "global", "config": {"protocol": "http"}}]},
    "connect": {"ca_provider": "vault", "ca_config": {"address": "https://vault:8200", "leaf_cert_ttl": "72h"}},
    "dns_config": {"node_ttl": "10s", "service_ttl": {"*": "5s"}, "soa": {"min_ttl": 0}, "use_cache": True},
    "gossip_lan": {"probe_timeout": "500ms"},
    "disable_kv_key_validation": True,
    "http_config": {"response_headers": {"Access-Control-Allow-Origin": "*"}, "read_timeout": "60s"},
    "limits": {"http_max_conns_per_client": 500, "request_limits": {"mode": "permissive", "read_rate": 100.5}},
    "log_level": "DEBUG",
    "node_meta": {"rack": "r12"},
    "performance": [{"raft_multiplier": 1}],
    "ports": {"grpc": 8502, "https": -1},
    "raft_logstore": {"backend": "wal", "verification": {"enabled": True, "interval": "60s"}},
    "serf_lan_allowed_cidrs": ["10.0.0.0/8"],
    "retry_join": ["provider=aws tag_key=consul tag_value=server"],
    "services": [{"id": "web", "name": "web", "port": 80, "check": {"tcp": "localhost:80", "interval": "10s"}}],
    "telemetry": {"dogstatsd_addr": "localhost:8125", "filter_default": False, "circonus_check_tags": None},
    "tls": {"defaults": {"verify_incoming": True, "ca_file": "/consul/userconfig/ca/tls.crt"}, "grpc": {"use_auto_cert": True}},
    "ui_config": {"metrics_proxy": {"base_url": "http://prometheus", "add_headers": [{"name": "a", "value": "b"}]}},
    "watches": [{"type": "key", "key": "a", "args": ["sh", "-c", "true"]}],
}  # fmt: skip


def walk_options(options: dict[str, Any], path: str = "") -> Iterator[tuple[str, str]]:
    for key, kind in options.items():
        here = f"{path}.{key}" if path else key
        yield from walk_options(kind, here) if isinstance(kind, dict) else [(here, kind)]


def test_replacement_of_each_renamed_option_exists() -> None:
    known = dict(walk_options(OPTIONS))
    sections = {name.rpartition(".")[0] for name in known}
    gone = {name: kind.partition(" gone to ")[2] for name, kind in known.items() if " gone to " in kind}
    assert len(gone) > 20
    assert [name for name, new in gone.items() if new not in known.keys() | sections] == []


def test_each_section_rejects_unknown_options() -> None:
    found = agent_options.build_agent_definitions(OPTIONS)
    assert found["agent.acl.tokens"]["additionalProperties"] is False
    assert found["agent"]["properties"]["acl"] == {"$ref": "#/$defs/agent.acl"}
    assert found["agent"]["properties"]["acl_token"]["deprecationMessage"] == "use acl.tokens.default"


def test_newer_consul_version_adds_options() -> None:
    older, newer = (agent_options.select_options_for_version(WHOLE, release) for release in ("2.0", "2.1"))
    assert newer.keys() - older.keys() == {"feature_gates", "global_registry"}
    assert newer["tls"]["grpc"].keys() - older["tls"]["grpc"].keys() == {"tls_ecdh_curves"}


def test_unknown_kind_is_an_error() -> None:
    with pytest.raises(KeyError, match="txt"):
        agent_options.build_agent_definitions({"log_level": "txt"})


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_typo_in_any_option_is_reported_and_fixable(kind: str) -> None:
    pick = random.Random(kind)
    config: dict[str, Any] = {}
    meant: dict[str, str] = {}

    def inject(options: dict[str, Any], place: dict[str, Any], path: str) -> None:
        for name, value in options.items():
            below = place.setdefault(name, {}) if isinstance(value, dict) else None
            for _ in range(20):
                wrong = misspell(name, kind, pick)
                if wrong and wrong not in options and wrong not in place:
                    place[wrong] = None
                    meant[path + wrong] = path + name
                    break
            if below is not None:
                inject(value, below, f"{path}{name}.")

    inject(OPTIONS, config, "server.extraConfig.")
    assert len(meant) > 350
    found = check_sources([source.read_mapping({"server": {"extraConfig": config}})]).findings
    # rules look at the text as a whole
    findings = [one for one in found if len(one.path) > 2]
    assert sorted(format_path(one.path) for one in findings) == sorted(meant)
    right = [one for one in findings if strip_caveat(one.hint) == f"did you mean {meant[format_path(one.path)]}?"]
    assert len(right) >= 0.97 * len(meant)


@pytest.mark.parametrize("form", [dict, json.dumps], ids=["map", "text"])
def test_production_configuration_is_accepted(form: Any) -> None:
    values = {"server": {"extraConfig": form(PRODUCTION)}}
    assert [one for one in check_sources([source.read_mapping(values)]).findings if one.severity == "error"] == []


@pytest.mark.parametrize("form", [dict, json.dumps], ids=["map", "text"])
@pytest.mark.parametrize(
    ("config", "code", "hint"),
    [
        ({"enable_debgu": True}, "unknown-key", "enable_debug"),
        ({"acl": {"tokns": {"agent": "Zq7"}}}, "unknown-key", "acl.tokens.agent"),
        ({"node_ttl": "10s"}, "unknown-key", '{"dns_config": {"node_ttl": …}}'),
        ({"connect": [{"ca_confg": {"leaf_cert_ttl": "1h"}}]}, "unknown-key", "connect[0].ca_config"),
        ({"tls": {"http": {"verify_incoming": True}}}, "unknown-key", "tls.https.verify_incoming"),
        ({"retry_join": "10.0.0.1"}, "not-a-list", 'use ["10.0.0.1"]'),
        ({"bootstrap_expect": "3"}, "wrong-type", "remove the quotes: 3"),
        ({"leave_on_terminate": "yes"}, "wrong-type", "use true"),
        ({"check_update_interval": "5"}, "bad-format", ""),
        ({"dns_config": {"service_ttl": {"web": "5"}}}, "bad-format", ""),
        ({"node_meta": {"rack": 12}}, "wrong-type", 'quote it: "12"'),
        ({"ui_config": {"enabld": True}}, "unknown-key", "ui_config.enabled"),
    ],
    ids=lambda one: next(iter(one)) if isinstance(one, dict) else None,
)  # fmt: skip
def test_configuration_that_an_agent_rejects_is_an_error(
    form: Any, config: dict[str, Any], code: str, hint: str
) -> None:
    for component in ("server", "client"):
        values = {"client": {"enabled": True}} | {component: {"enabled": True, "extraConfig": form(config)}}
        findings = check_sources([source.read_mapping(values)]).findings
        (one,) = [one for one in findings if one.path[:2] == (component, "extraConfig")]
        assert (one.code, one.severity) == (code, "error")
        meant = hint if hint.startswith("{") else f"{component}.extraConfig.{hint}"
        assert strip_caveat(one.hint) == (f"did you mean {meant}?" if code == "unknown-key" else hint)
