"""Every value that the official chart has removed gets specific advice."""

from typing import Any

import pytest
import yaml

from chartgen import compile, schema
from chartgen.findings import Finding, Fix, KeyPath, flatten_findings, format_path
from chartgen.rewrite import fix
from chartgen.rewrite.apply import apply_fixes
from chartgen.rewrite.migrate import migrate_values_text
from chartgen.schema import removed
from chartgen.values import merging, source, tree
from tests.support import old_values
from tests.support.checked import check_sources
from tests.support.paths import TESTS

ROWS = [line.split("\t") for line in (TESTS / "data/values-history.tsv").read_text().splitlines()[1:]]
GONE = [(tuple(path.split(".")), last) for path, _, last in ROWS if last != "2.0.3"]


def test_every_removed_value_has_an_entry() -> None:
    assert [path for path, _ in GONE if removed.find_removal(path) is None] == []


def test_entries_name_the_last_chart_version() -> None:
    last = dict(GONE)
    assert {one.path: one.last for one in removed.load_removed_values().values()} == {
        key: last[key] for key in removed.load_removed_values()
    }


def test_replacements_exist() -> None:
    targets = {
        target
        for one in removed.load_removed_values().values()
        for target in (one.to, *(path for path, _ in one.also), *one.unless,
                       *(path for _, news in one.becomes for path, _ in news))
        if target
    }  # fmt: skip
    assert targets - schema.index_defaults().keys() == set()


def test_current_values_are_not_removed() -> None:
    current = [tuple(path.split(".")) for path, _, last in ROWS if last == "2.0.3"]
    assert [path for path in current if removed.find_removal(path)] == []


def map_fixes(values: dict[str, Any]) -> dict[str, Fix | None]:
    """Return the fix for each removed value, by path."""
    top = [key for key in values if removed.find_removal((key,))]
    paths_ = [(key,) for key in top] or [
        (key, name) for key, section in values.items() for name in section if removed.find_removal((key, name))
    ]
    effective = merging.apply_defaults(values, schema.load_defaults())
    return {
        format_path(one.path): one.fix
        for path in paths_
        for one in flatten_findings([removed.report_removed_value(path, effective)])
    }


def test_renamed_value_is_moved() -> None:
    assert map_fixes({"global": {"bootstrapACLs": True}}) == {
        "global.bootstrapACLs": Fix("move", ("global", "bootstrapACLs"), ("global", "acls", "manageSystemACLs"))
    }


def test_section_without_effect_is_removed_entirely() -> None:
    values = {"client": {"snapshotAgent": {"enabled": False, "replicas": 2, "configSecret": {"secretName": None}}}}
    assert map_fixes(values) == {"client.snapshotAgent": Fix("remove", ("client", "snapshotAgent"))}


def test_keys_with_their_own_entries_are_reported_separately() -> None:
    values = {"connectInject": {"centralConfig": {"enabled": True, "defaultProtocol": "http"}}}
    assert map_fixes(values) == {
        "connectInject.centralConfig.enabled": Fix("remove", ("connectInject", "centralConfig", "enabled")),
        "connectInject.centralConfig.defaultProtocol": None,
    }


def test_fix_depends_on_the_value() -> None:
    place = ("meshGateway", "wanAddress", "useNodeIP")
    source_ = ("meshGateway", "wanAddress", "source")
    for value, mend in (
        (False, Fix("remove", place)),
        (True, Fix("become", place, ((source_, "NodeIP"),))),
    ):
        values = {"meshGateway": {"enabled": True, "wanAddress": {"useNodeIP": value}}}
        assert removed.report_removed_value(place, values).fix == mend


# The current equivalent of each migrated value, according to the changelog of the chart version that removed it
# (consul-helm until 0.32, then consul-k8s).
GATEWAY_CLASS = "connectInject.apiGateway.managedGatewayClass"
SECRET = {"secretName": "a", "secretKey": "b"}
PEM = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"
MEANT: list[tuple[str, Any, dict[str, Any]]] = [
    ("apiGateway.managedGatewayClass.serviceType", "NodePort", {f"{GATEWAY_CLASS}.serviceType": "NodePort"}),
    ("apiGateway.managedGatewayClass.nodeSelector", "a: b", {f"{GATEWAY_CLASS}.nodeSelector": "a: b"}),
    ("apiGateway.managedGatewayClass.tolerations", "- key: a", {f"{GATEWAY_CLASS}.tolerations": "- key: a"}),
    ("apiGateway.managedGatewayClass.copyAnnotations.service.annotations", "- a",
     {f"{GATEWAY_CLASS}.copyAnnotations.service.annotations": "- a"}),
    ("apiGateway.managedGatewayClass.deployment.maxInstances", 4, {f"{GATEWAY_CLASS}.deployment.maxInstances": 4}),
    ("connectInject.apiGateway.resources.limits.cpu", "1", {f"{GATEWAY_CLASS}.resources.limits.cpu": "1"}),
    ("client.snapshotAgent.enabled", True, {"server.snapshotAgent.enabled": True}),
    ("client.snapshotAgent.interval", "2h", {"server.snapshotAgent.interval": "2h"}),
    ("client.snapshotAgent.configSecret", SECRET, {"server.snapshotAgent.configSecret": SECRET}),
    ("client.snapshotAgent.caCert", PEM, {"server.snapshotAgent.caCert": PEM}),
    ("client.snapshotAgent.resources.limits.cpu", "1", {"server.snapshotAgent.resources.limits.cpu": "1"}),
    # its port was 443 by default, and is 8501 today
    ("externalServers.https.address", "a", {"externalServers.hosts": ["a"], "externalServers.httpsPort": 443}),
    ("externalServers.https.port", 444, {"externalServers.httpsPort": 444}),
    ("externalServers.https.tlsServerName", "a", {"externalServers.tlsServerName": "a"}),
    ("externalServers.https.useSystemRoots", True, {"externalServers.useSystemRoots": True}),
    ("global.adminPartitions.service.type", "ClusterIP", {"server.exposeService.type": "ClusterIP"}),
    ("global.adminPartitions.service.annotations", "a: b", {"server.exposeService.annotations": "a: b"}),
    ("global.adminPartitions.service.nodePort.rpc", 30001, {"server.exposeService.nodePort.rpc": 30001}),
    ("global.bootstrapACLs", True, {"global.acls.manageSystemACLs": True}),
    ("meshGateway.wanAddress.host", "a",
     {"meshGateway.wanAddress.static": "a", "meshGateway.wanAddress.source": "Static"}),
    ("meshGateway.wanAddress.useNodeIP", True, {"meshGateway.wanAddress.source": "NodeIP"}),
    ("meshGateway.wanAddress.useNodeName", True, {"meshGateway.wanAddress.source": "NodeName"}),
    ("server.enterpriseLicense", SECRET, {"global.enterpriseLicense": SECRET}),
]  # fmt: skip


def nest(values: dict[str, Any]) -> dict[str, Any]:
    whole: dict[str, Any] = {}
    for name, value in values.items():
        *above, last = name.split(".")
        node = whole
        for key in above:
            node = node.setdefault(key, {})
        node[last] = value
    return whole


def apply_removal_fixes(values: dict[str, Any]) -> dict[str, Any]:
    """Return the values after fixing all removed values, without the surrounding enabled features."""
    read = source.read_mapping(values)
    effective = merging.apply_defaults(read.data, schema.load_defaults())
    gone = [entry.path for entry in removed.load_removed_values().values() if tree.has_path(values, entry.path)]
    outermost = [path for path in gone if not any(path[: len(other)] == other != path for other in gone)]
    mends = [
        one.fix
        for path in outermost
        for one in flatten_findings([removed.report_removed_value(path, effective)])
        if one.fix
    ]
    return dict(source.read_text(apply_fixes(yaml.safe_dump(values), mends), "v").data)


# the other values that an old value needs to take effect, in old and current form
BESIDE: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
    "": ({}, {}),
    "apiGateway": ({"apiGateway.enabled": True}, {}),
    "client.snapshotAgent": ({"client.snapshotAgent.enabled": True}, {"server.snapshotAgent.enabled": True}),
    "client.snapshotAgent.enabled": ({}, {}),
    "externalServers": (
        {"externalServers.enabled": True, "server.enabled": False, "global.tls.caCert": SECRET,
         "externalServers.https.address": "b"},
        {"externalServers.enabled": True, "server.enabled": False, "global.tls.caCert": SECRET,
         "externalServers.hosts": ["b"], "externalServers.httpsPort": 443},
    ),
    "global.adminPartitions": (
        {"global.adminPartitions.enabled": True, "global.enableConsulNamespaces": True,
         "global.adminPartitions.service.type": "NodePort"},
        {"global.adminPartitions.enabled": True, "global.enableConsulNamespaces": True,
         "server.exposeService.type": "NodePort"},
    ),
    "meshGateway": ({"meshGateway.enabled": True}, {"meshGateway.enabled": True}),
}  # fmt: skip
MODES: tuple[dict[str, Any], ...] = ({}, {"global.tls.enabled": True, "global.acls.manageSystemACLs": True})


def render_objects(values: dict[str, Any]) -> list[Any]:
    return list(compile(values).objects())


@pytest.mark.slow
@pytest.mark.parametrize(("name", "value", "meant"), MEANT, ids=[name for name, *_ in MEANT])
def test_fix_preserves_the_meaning_of_the_old_value(name: str, value: Any, meant: dict[str, Any]) -> None:
    """The objects are the same with and without TLS and ACLs, and the value affects them."""
    then, today = BESIDE[max(("", *(key for key in BESIDE if f"{name}.".startswith(f"{key}."))), key=len)]
    counts = False
    for mode in MODES:
        mode = {key: item for key, item in mode.items() if key not in meant}
        after, wanted = apply_removal_fixes(nest({**mode, **then, name: value})), nest({**mode, **today, **meant})
        assert after == wanted
        installed = render_objects(after)
        assert installed == render_objects(wanted)
        counts = counts or installed != render_objects(nest({**mode, **today}))
    assert counts


def test_every_migrated_value_has_a_meaning_test() -> None:
    carried = {format_path(one.path) for one in removed.load_removed_values().values() if one.to or one.becomes}
    assert [name for name in carried if not any(f"{old}.".startswith(f"{name}.") for old, *_ in MEANT)] == []


# every feature that removed values belong to, with TLS and ACLs
AROUND = {
    "global.tls.enabled": True, "global.acls.manageSystemACLs": True, "global.adminPartitions.enabled": True,
    "meshGateway.enabled": True, "externalServers.enabled": True,
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", [format_path(one.path) for one in removed.load_removed_values().values() if not one.to]
)
def test_value_without_a_replacement_is_only_removed(name: str) -> None:
    """The current chart ignores it, so no object changes."""
    around = nest(AROUND)
    for value in ("x", True, False):
        values = nest({**AROUND, name: value})
        assert apply_removal_fixes(values) in (around, values) or any(old == name for old, *_ in MEANT)


@pytest.mark.parametrize(
    "values",
    [
        # the feature was disabled by default, and another file may enable it
        {"client.snapshotAgent.interval": "2h"},
        {"apiGateway.managedGatewayClass.serviceType": "NodePort"},
        # no server pods to run in
        {"client.snapshotAgent.enabled": True, "server.enabled": False},
        {"client.snapshotAgent.enabled": True, "global.enabled": False},
        # the old and new values conflict
        {"meshGateway.enabled": True, "meshGateway.wanAddress.useNodeIP": True, "meshGateway.wanAddress.host": "a"},
        # the default was false, and is true today
        {"global.enableConsulNamespaces": True, "apiGateway.consulNamespaces.mirroringK8S": False},
        # gateways without a Service are no longer supported
        {"meshGateway.enabled": True, "meshGateway.service.enabled": False},
        # a mirror, which must also provide the new image
        {"global.imageEnvoy": "registry.example.com/envoy:v1.20.0"},
    ],
)  # fmt: skip
def test_ambiguous_value_is_not_fixed(values: dict[str, Any]) -> None:
    assert apply_removal_fixes(nest(values)) == nest(values)


# a feature that is disabled by default, and an old value that has an effect when it is enabled
OFF_BY_DEFAULT = {
    entry.needs: entry.path
    for entry in removed.load_removed_values().values()
    if entry.needs and not entry.drop and not tree.get_value(schema.load_defaults(), entry.needs)
}


@pytest.mark.parametrize(("switch", "old"), OFF_BY_DEFAULT.items(), ids=map(format_path, OFF_BY_DEFAULT))
def test_old_values_are_removed_only_if_their_feature_is_disabled(switch: KeyPath, old: KeyPath) -> None:
    wanted = {format_path(old): {"unknown": "x"}}
    alone, off = nest(wanted), nest({format_path(switch): False})
    after, done, left = fix.fix_values_text(yaml.safe_dump(alone), "v")
    assert (source.read_text(after, "v").data, done) == (alone, [])
    assert [(one.path[: len(old)], one.fix) for one in left] in ([(old, None)], [(old[:1], None)])
    assert fix.fix_values_text(yaml.safe_dump(alone), "v", others=[])[0].strip() in ("", "{}")
    both = yaml.safe_dump(nest({**wanted, format_path(switch): False}))
    assert source.read_text(fix.fix_values_text(both, "v")[0], "v").data == off


def test_value_that_matters_with_another_is_not_fixed() -> None:
    """Without the injector, nothing runs the requested controllers."""
    assert map_fixes({"controller": {"enabled": True}}) == {"controller": Fix("remove", ("controller",))}
    values = {"controller": {"enabled": True}, "connectInject": {"enabled": False}}
    assert map_fixes(values) == {"controller.enabled": None}


def test_every_entry_has_advice() -> None:
    """The advice is an explanation or the path of the replacement."""
    assert [format_path(one.path) for one in removed.load_removed_values().values() if not one.why] == []
    assert [
        format_path(one.path) for one in removed.load_removed_values().values() if bool(one.advice) == bool(one.to)
    ] == []


def test_file_with_every_removed_value_is_migrated_or_reported() -> None:
    """Each value is moved, removed or reported, and a second run changes nothing."""
    leaves = [path for path, _ in GONE if not any(other[: len(path)] == path != other for other, _ in GONE)]
    values: dict[str, Any] = {}
    for path in leaves:
        node = values
        for key in path[:-1]:
            node = node.setdefault(key, {})
        node[path[-1]] = "x"
    after, done, left = migrate_values_text(yaml.dump(values))
    told = {one.path for one in flatten_findings((*done, *left)) if one.code.startswith("removed-")}
    assert [path for path in leaves if not any(path[: len(place)] == place for place in told)] == []
    assert {one.path for one in flatten_findings(left) if one.code.startswith("removed-")} == {
        path for path in told if path not in {one.path for one in done}
    }
    assert migrate_values_text(after)[:2] == (after, [])


@pytest.mark.slow
@pytest.mark.parametrize("release", old_values.RELEASES)
def test_full_copy_of_an_old_chart_has_at_most_three_findings(release: str) -> None:
    """Values without effect are errors only if the official chart also rejects them."""
    text = yaml.safe_dump(old_values.make_full_copy(release), sort_keys=False)
    found = list_findings(text)
    # each vulnerable image has its own finding
    assert 0 < len([one for one in found if one.code != "known-hole"]) <= 3
    errors = [one for one in found if one.severity == "error"]
    refused = {
        "removed-server-license-key",
        "removed-api-gateway-stanza",
        "control-plane-without-commands",
        "incompatible-image",
    }
    assert {one.code for one in errors} <= refused
    # fixes do not change images
    after, _, left = fix.fix_values_text(text, "values.yaml", since="2.0.0")
    assert [one.code for one in left if one.code.startswith("removed-")] == []
    assert list_findings(after) == left


@pytest.mark.slow
@pytest.mark.parametrize("release", old_values.RELEASES)
def test_old_file_with_all_features_has_at_most_three_findings(release: str) -> None:
    values = old_values.make_copy_with_removed_features(release)
    text = yaml.safe_dump(values, sort_keys=False)
    about = [one for one in list_findings(text) if one.code.startswith("removed-") or "image" in one.code]
    assert 0 < len(about) <= 3
    gone = [path for path, first, last in old_values.ROWS if old_values.has_value(values, path) and last != "2.0.3"]
    told = [one.path for one in flatten_findings(about)]
    assert [path for path in gone if not any(_is_on_same_path(tuple(path.split(".")), one) for one in told)] == []


def _is_on_same_path(one: KeyPath, other: KeyPath) -> bool:
    return all(left == right for left, right in zip(one, other, strict=False))


def list_findings(text: str) -> tuple[Finding, ...]:
    found = check_sources([source.read_text(text, "values.yaml")]).findings
    return tuple(one for one in found if one.code != "rules-wait")


def test_removed_value_without_effect_is_a_fixable_warning() -> None:
    text = "connectInject:\n  healthChecks:\n    enabled: true\nserver:\n  replicas: 3\n"
    assert [(one.code, one.severity) for one in list_findings(text)] == [("removed-value", "warning")]
    assert fix.fix_values_text(text, "values.yaml")[0] == "server:\n  replicas: 3\n"


def test_value_that_equals_its_replacement_can_be_removed() -> None:
    [one] = check_sources(
        [source.read_mapping({"global": {"bootstrapACLs": False, "acls": {"manageSystemACLs": False}}})]
    ).findings
    assert one.hint == "remove it: global.acls.manageSystemACLs has the same value"


def test_removed_value_with_an_effect_is_an_error() -> None:
    for text in (
        "global:\n  imageEnvoy: registry.example.com/envoy:v1.20.0\n",
        "global:\n  cloud:\n    enabled: true\n",
        "connectInject:\n  certs:\n    secretName: webhook\n",
    ):
        assert [(one.code, one.severity) for one in list_findings(text)] == [("removed-value", "error")]


def test_changed_defaults_are_not_reported_for_other_files() -> None:
    """An Argo CD Application or another chart's values do not rely on them."""
    for text in ("apiVersion: argoproj.io/v1alpha1\nkind: Application\n", "master: {}\nreplica: {}\nsentinel: {}\n"):
        (finding,) = migrate_values_text(text)[2]
        assert finding.code in ("object-as-values", "values-of-another-chart")
