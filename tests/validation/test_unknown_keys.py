"""Unknown keys are always reported, with a suggestion for the intended key."""

import random
from collections.abc import Iterator
from typing import Any

import pytest

from chartgen import bundle, schema
from chartgen.findings import Finding, KeyPath, format_path
from chartgen.schema import nodes, suggest
from chartgen.validation import unknown_keys
from chartgen.values import source
from tests.support.checked import check_sources
from tests.support.hints import strip_caveat
from tests.support.typos import KINDS, misspell

# these maps accept any key
FREE = {("client", "nodeMeta")}


def walk_defaults() -> Iterator[tuple[KeyPath, Any]]:
    """Yield the path and default of each value, descending into default sections."""

    def walk(node: dict[str, Any], path: KeyPath) -> Iterator[tuple[KeyPath, Any]]:
        for key, child in node.get("properties", {}).items():
            if "default" in child:
                yield (*path, key), child["default"]
            else:
                yield from walk(child, (*path, key))

    return walk(schema.load_full_schema(), ())


def inject_typos(kind: str, seed: int) -> tuple[dict[str, Any], dict[KeyPath, KeyPath]]:
    """Return values with a typo in each segment of each path, and the intended path for each typo."""
    pick = random.Random(f"{kind} {seed}")
    values: dict[str, Any] = {}
    meant: dict[KeyPath, KeyPath] = {}
    # one value per section, chosen by the seed
    chosen: dict[KeyPath, tuple[KeyPath, Any]] = {}
    for path, default in pick.sample(list(walk_defaults()), k=len(list(walk_defaults()))):
        for length in range(1, len(path) + 1):
            chosen.setdefault(path[:length], (path, default))
    for right, (path, value) in chosen.items():
        parent, word = right[:-1], str(right[-1])
        known = set(_get_node(parent).get("properties", {}))
        for _ in range(20):
            wrong = (*parent, misspell(word, kind, pick))
            if wrong[-1] and wrong[-1] not in known and wrong not in meant and parent not in FREE:
                meant[wrong] = path
                _put(values, (*wrong, *path[len(right) :]), value)
                break
    return values, meant


def _get_node(path: KeyPath) -> dict[str, Any]:
    node = schema.load_full_schema()
    for key in path:
        node = node["properties"][key]
    return node


def _put(values: dict[str, Any], path: KeyPath, value: Any) -> None:
    for key in path[:-1]:
        values = values.setdefault(str(key), {})
    values[str(path[-1])] = value


def list_findings(values: dict[str, Any]) -> list[Finding]:
    found = check_sources([source.read_mapping(values)]).findings
    return [one for one in found if one.severity != "note"]


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_every_typo_is_reported_once_with_the_right_suggestion(kind: str) -> None:
    values, meant = inject_typos(kind, seed=1)
    assert len(meant) > 550
    # one section at a time, because reports are capped at 500 findings
    findings = [one for key, section in values.items() for one in list_findings({key: section})]
    assert sorted(map(format_path, (one.path for one in findings))) == sorted(map(format_path, meant))
    # the hint for a misspelled section names the section or the value in it
    right = [
        one
        for one in findings
        for path in {meant[one.path], meant[one.path][: len(one.path)]}
        if strip_caveat(one.hint) == f"did you mean {format_path(path)}?"
    ]
    assert len(right) >= 0.99 * len(meant)


@pytest.mark.parametrize(
    ("values", "hint"),
    [
        ({"server": {"grpc": 30502}}, "did you mean server.exposeService.nodePort.grpc?"),
        ({"global": {"manageSystemACLs": True}}, "did you mean global.acls.manageSystemACLs?"),
        ({"global": {"cls": {"manageSystemACLs": True}}}, "did you mean global.acls.manageSystemACLs?"),
        ({"global": {"cls": {"httpsOnly": True}}}, "did you mean global.tls.httpsOnly?"),
        ({"global": {"connectInject": {"enabled": True}}}, "connectInject belongs at the top level, not under global"),
        (
            {"server": {"logJSON": True}},
            "set server.extraConfig.log_json: true: global.logJSON does not apply to Consul agents",
        ),
        ({"client": {"log_json": True}}, "did you mean client.extraConfig.log_json?"),
        ({"server": {"leave_on_terminate": True}}, "did you mean server.extraConfig.leave_on_terminate?"),
        (
            {"client": {"performance": {"raft_multiplier": 1}}},
            "did you mean client.extraConfig.performance.raft_multiplier?",
        ),
        ({"server": {"tls": {"httpsOnly": True}}}, "did you mean global.tls.httpsOnly?"),
        ({"server": {"log_level": "debug"}}, "did you mean server.logLevel?"),
        ({"connectInject": {"logJSON": True}}, "did you mean global.logJSON?"),
        ({"server": {"hostNetwork": True}}, "to set hostNetwork on the Kubernetes object, use a patch (--patches)"),
        (
            {"ui": {"tolerations": []}},
            "available keys: enabled, service, ingress, metrics, dashboardURLTemplates",
        ),
        ({"server": {"livenessProbe": {}}}, "to set livenessProbe on the Kubernetes object, use a patch (--patches)"),
        (
            {"global": {"gossipEncryption": {"tolerations": []}}},
            "available keys: autoGenerate, secretName, secretKey, logLevel; "
            "to set tolerations on the Kubernetes object, use a patch (--patches)",
        ),
        ({"server": {"maxUnavailable": 1}}, "did you mean server.disruptionBudget.maxUnavailable?"),
        ({"server": {"replicaCount": 3}}, "did you mean server.replicas?"),
        ({"client": {"tolerations": [{"efect": "NoSchedule"}]}}, "did you mean client.tolerations[0].effect?"),
        ({"ui": {"ingress": {"hosts": [{"hots": "a"}]}}}, "did you mean ui.ingress.hosts[0].host?"),
        ({"server": {"resources": {"requets": {"cpu": 1}}}}, "did you mean server.resources.requests.cpu?"),
    ],
)  # fmt: skip
def test_suggestion_considers_location_and_spelling(values: dict[str, Any], hint: str) -> None:
    (one,) = list_findings(values)
    assert (one.code, strip_caveat(one.hint)) == ("unknown-key", hint)


@pytest.mark.parametrize(
    ("values", "certain"),
    [
        ({"server": {"replica": 3}}, True),
        ({"global": {"manageSystemACLs": True}}, True),
        ({"global": {"cls": {}}}, False),
        ({"server": {"grpc": True}}, False),
        ({"server": {"replicaCount": 3}}, False),
        ({"server": {"replica": {"a": 1}}}, False),
        # the same word
        ({"ui": {"enable": True}}, True),
        ({"ui": {"enable": "yes, please"}}, False),
        ({"ui": {"enable": True, "enabled": False}}, False),
        ({"global": {"loglevel": "debug"}}, True),
        # a different word, a letter apart
        ({"externalServers": {"httpPort": 8500}}, False),
        ({"global": {"tls": {"httpOnly": True}}}, False),
        # one component is not all of them, and a common word says little about its place
        ({"client": {"logJSON": True}}, False),
        ({"ui": {"domain": "consul.example.com"}}, False),
        ({"global": {"protocol": "http"}}, False),
    ],
)
def test_only_certain_suggestions_have_a_fix(values: dict[str, Any], certain: bool) -> None:
    (one,) = list_findings(values)
    assert (one.fix is not None) == certain


@pytest.mark.parametrize(
    "values",
    [
        {"server": {"annotations": {"replcas": "x"}}},
        {"server": {"extraLabels": {"enabld": "x"}}},
        {"client": {"enabled": True, "nodeMeta": {"host-pi": "x"}}},
        {"server": {"resources": {"limits": {"example.com/gpu": 1}}}},
    ],
)
def test_free_form_maps_accept_any_key(values: dict[str, Any]) -> None:
    assert list_findings(values) == []


def test_case_difference_counts_as_one_edit() -> None:
    assert suggest.find_closest_name("LOGJSON", ["logJSON", "logLevel"]) == "logJSON"
    assert suggest.find_closest_name("infp", ["info", "debug"]) == "info"
    assert suggest.find_closest_name("zzz", ["info", "debug"]) == ""


def test_synonyms_point_to_existing_values() -> None:
    """No synonym is itself a value."""
    known = {format_path(path) for path in schema.index_defaults()} | schema.load_defaults().keys()
    lists = {"ingressGateways.gateways"}
    assert set(bundle.load_table("words")["paths"].values()) - known - lists == set()
    assert bundle.load_table("words")["paths"].keys() & known == set()
    names = {path[-1] for path in schema.index_defaults()}
    for definition in ("pod", "agent"):
        names |= schema.load_full_schema()["$defs"][definition]["properties"].keys()
    assert set(bundle.load_table("words")["names"].values()) <= names


WORDS = [
    ({"global": {"logLevel": "warning"}}, "use warn"),
    ({"server": {"storage": "10GB"}}, "use 10Gi or 10G"),
    ({"server": {"storage": "10 Gi"}}, "use 10Gi"),
    ({"server": {"connect": "flase"}}, "use false"),
    ({"client": {"enabled": "enabled"}}, "use true"),
    ({"server": {"storage": {"size": "1Gi"}}}, 'use a single value: storage: "1Gi"'),
    ({"ui": {"service": "NodePort"}}, 'did you mean ui.service.type: "NodePort"?'),
    ({"global": {"tls": True}}, "did you mean global.tls.enabled: true?"),
    ({"connectInject": "enabled"}, "did you mean connectInject.enabled: true?"),
    ({"acl": {"enabled": True}}, "did you mean global.acls.manageSystemACLs?"),
    ({"replicaCount": 3}, "did you mean server.replicas?"),
    ({"externalServers": {"address": "a"}}, "did you mean externalServers.hosts?"),
    ({"syncCatalog": {"aclToken": {"secretName": "a"}}}, "did you mean syncCatalog.aclSyncToken.secretName?"),
    (
        {"connectInject": {"transparentProxy": True}},
        "did you mean connectInject.transparentProxy.defaultEnabled: true?",
    ),
    ({"ui": {"ingress": {"hosts": ["a.example.com"]}}}, 'use {"host": "a.example.com"}'),
    ({"server": {"enableUI": True}}, "did you mean ui.enabled?"),
    (
        {"global": {"metrics": {"enable": True, "enabled": True}}},
        "remove it: global.metrics.enabled has the same value",
    ),
    (
        {"connect": {"enabled": False}, "connectInject": {"enabled": False}},
        "remove it: connectInject.enabled has the same value",
    ),
    ({"uiService": {"type": "LoadBalancer"}}, "did you mean ui.service.type?"),
    ({"server": {"extraConfig": {"join-wan": "192.0.2.1"}}}, "did you mean server.extraConfig.retry_join_wan?"),
    (
        {"server": {"persistence": {"enabled": True, "size": "10Gi"}}},
        "remove it: servers always use PVCs, configured by server.storage and server.storageClass",
    ),
    (
        {"server": {"tls": {"verify_incoming": True}}},
        "remove it: agents verify each other's certificates if global.tls.verify is true, which is the default",
    ),
    (
        {"server": {"extraConfig": {"tls": {"ca_file": "/ca.pem"}}}},
        'did you mean {"tls": {"defaults": {"ca_file": …}}}?',
    ),
    (
        {"server": {"exposeWANPorts": True}},
        "remove it: no chart version had this key; server.exposeGossipAndRPCPorts exposes the server ports as host "
        "ports, including the WAN port",
    ),
]


@pytest.mark.parametrize(("values", "hint"), WORDS)
def test_keys_of_other_charts_get_a_hint(values: dict[str, Any], hint: str) -> None:
    (one,) = list_findings(values)
    assert strip_caveat(one.hint) == hint


SILENT = [
    {"server": {"replica": 3, "replicas": 5}},
    {"client": {"replicas": 3}},
    {"client": {"replicas": 3}, "server": {"replicas": 5}},
    {"ui": {"tolerations": [{"operator": "Exists"}]}},
    {"ingressGateways": {"defaults": {"hostNetwork": True}}},
    {"global": {"tls": {"grpc": True}}},
    {"dns": {"tolerations": [{"operator": "Exists"}]}},
    {"ui": {"ports": {"http": 8080}}},
    {"server": {"ports": {"http": 8500}}},
    {"server": {"persistentVolumeClaim": {"size": "10Gi"}}},
    {"server": {"serviceMonitor": {"enabled": True}}},
    {"global": {"tolerations": []}},
    {"api-gateway": {"enabled": True}},
    {"namespace": "consul"},
    {"ingressGateways": {"service": "LoadBalancer"}},
    {"server": {"updateStrategy": {"type": "RollingUpdate"}}},
    {"meshGateway": {"terminationGracePeriodSeconds": 10}},
    {"client": {"caCert": "x"}},
    {"global": {"imageConsulDataplaneWindows": "example.com/dataplane:1.0.0"}},
]


@pytest.mark.parametrize("values", SILENT)
def test_misleading_hint_is_withheld(values: dict[str, Any]) -> None:
    (one,) = list_findings(values)
    assert one.fix is None
    assert not one.hint.startswith("did you mean")


def list_misplacements() -> Iterator[tuple[KeyPath, KeyPath, Any]]:
    """Return the correct path, wrong path and value for each value in each other section."""
    sections = [(key,) for key, node in schema.load_full_schema()["properties"].items() if node.get("properties")]
    for right, default in walk_defaults():
        for section in sections:
            wrong = (*section, right[-1])
            if section != right[:1] and right[-1] not in _get_node(section)["properties"] and section not in FREE:
                yield right, wrong, default


@pytest.mark.slow
def test_misplaced_key_gets_no_misleading_hint() -> None:
    """A hint names a value in the same section, a global value, or the only value with that name."""
    astray = []
    for _, wrong, value in list_misplacements():
        one = unknown_keys.explain_unknown_key(wrong, _get_node(wrong[:-1])["properties"], value)
        meant = one.meant
        near = not meant or meant[0] in (wrong[0], "global") or len(meant) == 1 or meant[-1] != wrong[-1]
        if (
            not near
            and sum(path[-1] == wrong[-1] and path[0] != "global" for path in nodes.find_paths_named(str(wrong[-1])))
            > 1
        ):
            fitting = [
                path for path, node in nodes.index_by_key(())[str(wrong[-1])] if nodes.rate_match(node, value) < 2
            ]
            astray += [(format_path(wrong), format_path(meant))] if len(fitting) > 1 else []
    assert astray == []


@pytest.mark.slow
def test_fixed_value_is_valid_at_its_new_path() -> None:
    """The only exception is a quoted number or boolean."""
    mended = 0
    # sections left out, besides sections that are wrong
    outside = [
        (right, (right[0], right[-1]), default)
        for right, default in walk_defaults()
        if len(right) > 2 and right[-1] not in _get_node(right[:1])["properties"] and right[:-1] not in FREE
    ]
    pick = random.Random(1)
    for _, wrong, default in (*pick.sample(list(list_misplacements()), k=300), *pick.sample(outside, k=100)):
        for value in (default, {"x": 1}, [1], "x", 3, None, "3"):
            one = unknown_keys.explain_unknown_key(wrong, _get_node(wrong[:-1])["properties"], value)
            if one.fix is None:
                continue
            mended += 1
            moved: dict[str, Any] = {}
            _put(moved, one.meant, value)
            assert [
                left for left in list_findings(moved) if left.code in ("unknown-key", "wrong-type") and not left.fix
            ] == []
    assert mended > 5


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"global": {"enableNamespaces": True}}, "can disrupt a running cluster; run `chartgen diff` first"),
        ({"server": {"replicas": 5, "replica": 3}}, "remove replica to keep that value, or move its value"),
        ({"partitionInit": {"enabled": True}}, "the partition-init Job runs whenever"),
        ({"zzzzzz": 1, "server": {"replicas": 3}}, "remove it"),
    ],
)
def test_hint_has_a_next_step(values: dict[str, Any], expected: str) -> None:
    findings = check_sources([source.read_mapping(values)]).findings
    assert expected in next(finding.hint for finding in findings if finding.code == "unknown-key")
