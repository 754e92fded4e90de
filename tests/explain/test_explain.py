"""`chartgen explain`: what a setting is, what set it, and which objects it reaches."""

import re

import pytest

from chartgen import Rejected, explain, rules, schema
from chartgen.compiler.checks import Checked
from chartgen.explain import affected_objects
from chartgen.explain.lookup import setting_named
from chartgen.findings import Finding
from chartgen.schema import consul_versions
from chartgen.values import source
from tests.support.checked import checked
from tests.support.paths import ROOT
from tools import schema_build

WHOLE = schema_build.schema(schema_build.sources(ROOT / "schema"), consul_versions.newest().name)


def validated(text: str = "{}") -> Checked:
    return checked([source.read_text(text.encode(), "values.yaml")], strict=False)


def told(what: str, text: str = "{}") -> str:
    return explain.answer(what, validated(text))


def objects(path: str, text: str) -> set[str]:
    found = setting_named(path)
    assert found is not None
    return {name for name, _ in affected_objects.reached(found.path, validated(text).merged.effective)}


def test_a_setting() -> None:
    shown = told("server.replicas", "server:\n  replicas: 5\n")
    for line in (
        r"server\.replicas",
        r"  Number of servers\. .*",
        r"  type       integer, at least 0, at most \d+",
        r"  default    1",
        r"  value      5",
        r"             set by: values\.yaml:2",
        r"  affects    ConfigMap/RELEASE-consul-server-config  templates/server-config-configmap\.yaml",
        r"             StatefulSet/RELEASE-consul-server  templates/server-statefulset\.yaml",
        r".*server-replicas-even: An even number of servers .*",
    ):
        assert re.search(f"^{line}$", shown, re.MULTILINE), (line, shown)


@pytest.mark.parametrize("path", ["client.enabled", "dns.enableRedirection"])
def test_each_rule_that_reads_a_setting_is_listed(path: str) -> None:
    """Most rules read a switch through a fact, and do not name it."""
    found = validated("client: {enabled: true}")
    reading = {code for code, read in found.reads.items() if tuple(path.split(".")) in read}
    assert len(reading) > 1
    listed = {rule["code"]: rule["meaning"] for rule in explain.data(path, found)["rules"]}
    assert reading <= listed.keys()
    assert listed == {code: rules.kinds()[code].text for code in listed}
    assert "server-replicas-even" not in listed
    assert (
        re.findall(r"^(?:  rules| {7}) {6}([a-z]+(?:-[a-z0-9]+)+): ", told(path), re.MULTILINE)[:20] == [*listed][:20]
    )


@pytest.mark.parametrize(
    ("path", "codes"),
    [
        ("dns.enabled", ["dns-redirection-without-dns", "dns-service-without-pods", "enabled-given-as-text"]),
        (
            "server.replicas",
            [
                "bootstrap-expect-below-replicas", "extra-config-same-node-name", "server-replicas-even",
                "server-replicas-none", "update-partition-holds-all", "exposed-servers-on-one-node",
                "server-budget-below-quorum", "bootstrap-expect-above-replicas", "extra-config-undoes-chart",
            ],
        ),
    ],
)  # fmt: skip
def test_rules_that_read_few_settings_come_first(path: str, codes: list[str]) -> None:
    """New rules may stand between them."""
    listed = [rule["code"] for rule in explain.data(path, validated())["rules"]]
    assert [code for code in listed if code in codes] == codes
    shown = " ".join(told(path).split())
    assert all(f"{code}: {rules.kinds()[code].text}" in shown for code in codes)


@pytest.mark.parametrize(
    ("code", "strict", "lenient"),
    [
        ("refused-by-kubernetes", "error", "warning"),
        ("name-too-long", "error", "warning"),
        ("no-values", "warning", "warning"),
        ("text-respelt", "warning", "warning"),
        ("pod-not-restricted", "warning", "warning"),
        ("different-cluster", "warning", "warning"),
        ("dropped-by-kubernetes", "warning", "warning"),
        ("install-value-without-effect", "warning", "warning"),
        ("old-values-wrong", "note", "note"),
        ("install-value-unchecked", "note", "note"),
    ],
)
def test_a_code_has_the_severity_of_its_findings(code: str, strict: str, lenient: str) -> None:
    finding = Finding(code, "a message")
    assert (finding.severity, finding._replace(lenient=True).severity) == (strict, lenient)
    explained = explain.data(code, validated())
    assert (explained["severity"], explained["lenient"]) == (strict, lenient)


def test_nothing_lists_the_sections() -> None:
    rows = told("").splitlines()[2:]
    assert [row.split()[0] for row in rows] == list(schema.document()["properties"])


def test_a_section_lists_its_keys_and_what_is_set_in_it() -> None:
    shown = told("global.tls", "global:\n  tls:\n    enabled: true\n")
    assert "global.tls.enabled: true  (values.yaml:3)" in shown
    keys = [line.split()[0] for line in shown.partition("  keys\n")[2].splitlines()]
    assert keys == list(schema.document()["properties"]["global"]["properties"]["tls"]["properties"])


@pytest.mark.parametrize(
    "name",
    [
        "ingressGateways.gateways[].service",
        "ingressGateways.gateways[0].service",
        "ingressGateways.gateways.service",
    ],
)
def test_a_key_of_a_list_entry(name: str) -> None:
    found = setting_named(name)
    assert found is not None
    assert (found.name, found.path) == (
        "ingressGateways.gateways[].service",
        ("ingressGateways", "gateways"),
    )
    assert {"type", "ports"} <= found.keys.keys()


def test_a_list_lists_the_keys_of_its_entries() -> None:
    shown = told("ingressGateways.gateways")
    assert "keys of each item\n    name " in shown
    assert "nothing with these values, because ingressGateways.enabled is false" in shown


@pytest.mark.parametrize(
    ("path", "text", "some", "none"),
    [
        # read by templates
        ("server.extraLabels", "server: {extraLabels: {a: b}}", "StatefulSet/RELEASE-consul-server", "DaemonSet/"),
        # only through what follows from the values
        ("global.acls.manageSystemACLs", "{}", "Job/RELEASE-consul-server-acl-init", "DaemonSet/"),
        # what another value would add
        ("client.enabled", "{}", "DaemonSet/RELEASE-consul-client", "StatefulSet/RELEASE-consul-client"),
        # what it would take away
        ("ui.enabled", "{}", "Service/RELEASE-consul-ui", "DaemonSet/"),
        # the definitions that it switches, and no others
        ("connectInject.apiGateway.manageExternalCRDs", "{}",
         "CustomResourceDefinition/httproutes.gateway.networking.k8s.io", "CustomResourceDefinition/service"),
        ("global.installK8sNetworkingCRDs", "{}",
         "CustomResourceDefinition/gateways.gateway.networking.k8s.io", "CustomResourceDefinition/service"),
        ("global.crds.enableTcpRoute", "{}",
         "CustomResourceDefinition/tcproutes.gateway.networking.k8s.io", "CustomResourceDefinition/gateways"),
        ("global.openshift.enabled", "{}", "StatefulSet/RELEASE-consul-server", "CustomResourceDefinition/service"),
        # of an entry: what the list reaches
        ("ingressGateways.gateways[].name", "{ingressGateways: {enabled: true}, connectInject: {enabled: true}}",
         "Deployment/RELEASE-consul-ingress-gateway", "DaemonSet/"),
    ],
)  # fmt: skip
def test_what_a_value_reaches(path: str, text: str, some: str, none: str) -> None:
    found = objects(path, text)
    assert some in found
    assert not any(name.startswith(none) for name in found)


def test_rejected_values_have_no_reach() -> None:
    assert "unknown because the values have errors" in told(
        "server.replicas", "{ingressGateways: {enabled: true}, connectInject: {enabled: false}}"
    )


def test_a_removed_setting() -> None:
    shown = told("global.bootstrapACLs")
    assert "Removed after chart 0.21.0" in shown
    assert "set global.acls.manageSystemACLs" in shown


@pytest.mark.parametrize(
    ("what", "meant"),
    [
        ("server.replica", "did you mean server.replicas?"),
        ("sever.replicas", "did you mean server?"),
        ("ingressGateways.gateways[].nam", "did you mean ingressGateways.gateways[].name?"),
        ("ingress-port", "did you mean ingress-ports?"),
        ("unknown-keys", "did you mean unknown-key?"),
    ],
)
def test_what_is_misspelt_is_suggested(what: str, meant: str) -> None:
    with pytest.raises(Rejected) as caught:
        told(what)
    (one,) = caught.value.diagnostics
    assert one.hint == meant


@pytest.mark.parametrize("code", [*rules.kinds()])
def test_every_code(code: str) -> None:
    shown = told(code)
    assert shown.startswith(f"{code}\n\n")
    assert "```" not in shown and len(shown) > len(code) + 20


def test_every_setting_can_be_explained() -> None:
    for leaf in schema_build.leaves(WHOLE):
        found = setting_named(".".join(leaf.path))
        assert found is not None
        assert (found.path, found.default) == (leaf.path, leaf.default)
        assert explain.kinds(found.schema) not in ("", "any")


@pytest.mark.parametrize("width", [40, 80])
def test_it_fits_the_terminal(width: int) -> None:
    for what in ("server.replicas", "global.tls", "ingressGateways.gateways"):
        shown = explain.answer(what, validated(), width=width)
        assert max(map(len, shown.splitlines())) <= max(width, 60)
