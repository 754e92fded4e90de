"""`chartgen explain`: what a value means, where it was set, and which objects it affects."""

import re
from dataclasses import replace

import pytest

from chartgen import Rejected, explain, rules, schema
from chartgen.compiler.checks import CheckResult
from chartgen.explain import affected_objects
from chartgen.explain.keys import describe_types
from chartgen.explain.lookup import find_key_by_name
from chartgen.findings import Finding
from chartgen.schema import consul_versions
from chartgen.values import source
from tests.support.checked import check_sources
from tests.support.paths import ROOT
from tools import schema_build

WHOLE = schema_build.build_values_schema(
    schema_build.load_schema_sources(ROOT / "schema"), consul_versions.get_newest_version().name
)


def check_text(text: str = "{}") -> CheckResult:
    return check_sources([source.read_text(text.encode(), "values.yaml")], strict=False)


def explain_subject(what: str, text: str = "{}") -> str:
    return explain.explain_as_text(what, check_text(text))


def list_affected_objects(path: str, text: str) -> set[str]:
    found = find_key_by_name(path)
    assert found is not None
    return {name for name, _ in affected_objects.find_affected_objects(found.path, check_text(text).merged.effective)}


def test_value_is_described() -> None:
    shown = explain_subject("server.replicas", "server:\n  replicas: 5\n")
    for line in (
        r"server\.replicas",
        r"  Number of servers\. .*",
        r"  type       integer, at least 0, at most \d+",
        r"  default    1",
        r"  value      5",
        r"             set by: values\.yaml:2",
        r"  affects    ConfigMap/RELEASE-consul-server-config  templates/server-config-configmap\.yaml",
        r"             StatefulSet/RELEASE-consul-server  templates/server-statefulset\.yaml",
        r".*server-replicas-even: The number of servers should be odd.*",
    ):
        assert re.search(f"^{line}$", shown, re.MULTILINE), (line, shown)


@pytest.mark.parametrize("path", ["client.enabled", "dns.enableRedirection"])
def test_each_rule_that_reads_a_value_is_listed(path: str) -> None:
    """Most rules read a boolean indirectly, through a fact."""
    found = check_text("client: {enabled: true}")
    reading = {code for code, read in found.reads.items() if tuple(path.split(".")) in read}
    assert len(reading) > 1
    listed = {rule["code"]: rule["meaning"] for rule in explain.explain_as_data(path, found)["rules"]}
    assert reading <= listed.keys()
    assert listed == {code: rules.index_finding_kinds()[code].text for code in listed}
    assert "server-replicas-even" not in listed
    assert (
        re.findall(r"^(?:  rules| {7}) {6}([a-z]+(?:-[a-z0-9]+)+): ", explain_subject(path), re.MULTILINE)[:20]
        == [*listed][:20]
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
def test_rules_that_read_few_values_come_first(path: str, codes: list[str]) -> None:
    """Only the relative order is checked, so that new rules can be added."""
    listed = [rule["code"] for rule in explain.explain_as_data(path, check_text())["rules"]]
    assert [code for code in listed if code in codes] == codes
    shown = " ".join(explain_subject(path).split())
    assert all(f"{code}: {rules.index_finding_kinds()[code].text}" in shown for code in codes)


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
def test_code_has_the_severity_of_its_findings(code: str, strict: str, lenient: str) -> None:
    finding = Finding(code, "a message")
    assert (finding.severity, replace(finding, lenient=True).severity) == (strict, lenient)
    explained = explain.explain_as_data(code, check_text())
    assert (explained["severity"], explained["lenient"]) == (strict, lenient)


def test_empty_subject_lists_the_sections() -> None:
    rows = explain_subject("").splitlines()[2:]
    assert [row.split()[0] for row in rows] == list(schema.load_full_schema()["properties"])


def test_section_lists_its_keys_and_overrides() -> None:
    shown = explain_subject("global.tls", "global:\n  tls:\n    enabled: true\n")
    assert "global.tls.enabled: true  (values.yaml:3)" in shown
    keys = [line.split()[0] for line in shown.partition("  keys\n")[2].splitlines()]
    assert keys == list(schema.load_full_schema()["properties"]["global"]["properties"]["tls"]["properties"])


@pytest.mark.parametrize(
    "name",
    [
        "ingressGateways.gateways[].service",
        "ingressGateways.gateways[0].service",
        "ingressGateways.gateways.service",
    ],
)
def test_key_of_a_list_item_is_found(name: str) -> None:
    found = find_key_by_name(name)
    assert found is not None
    assert (found.name, found.path) == (
        "ingressGateways.gateways[].service",
        ("ingressGateways", "gateways"),
    )
    assert {"type", "ports"} <= found.keys.keys()


def test_list_shows_the_keys_of_its_items() -> None:
    shown = explain_subject("ingressGateways.gateways")
    assert "keys of each item\n    name " in shown
    assert "nothing with these values, because ingressGateways.enabled is false" in shown


@pytest.mark.parametrize(
    ("path", "text", "some", "none"),
    [
        # read by templates
        ("server.extraLabels", "server: {extraLabels: {a: b}}", "StatefulSet/RELEASE-consul-server", "DaemonSet/"),
        # only through facts
        ("global.acls.manageSystemACLs", "{}", "Job/RELEASE-consul-server-acl-init", "DaemonSet/"),
        # objects that another value would add
        ("client.enabled", "{}", "DaemonSet/RELEASE-consul-client", "StatefulSet/RELEASE-consul-client"),
        # objects that it would remove
        ("ui.enabled", "{}", "Service/RELEASE-consul-ui", "DaemonSet/"),
        # only the CRDs that it enables
        ("connectInject.apiGateway.manageExternalCRDs", "{}",
         "CustomResourceDefinition/httproutes.gateway.networking.k8s.io", "CustomResourceDefinition/service"),
        ("global.installK8sNetworkingCRDs", "{}",
         "CustomResourceDefinition/gateways.gateway.networking.k8s.io", "CustomResourceDefinition/service"),
        ("global.crds.enableTcpRoute", "{}",
         "CustomResourceDefinition/tcproutes.gateway.networking.k8s.io", "CustomResourceDefinition/gateways"),
        ("global.openshift.enabled", "{}", "StatefulSet/RELEASE-consul-server", "CustomResourceDefinition/service"),
        # a list item affects the same objects as its list
        ("ingressGateways.gateways[].name", "{ingressGateways: {enabled: true}, connectInject: {enabled: true}}",
         "Deployment/RELEASE-consul-ingress-gateway", "DaemonSet/"),
    ],
)  # fmt: skip
def test_affected_objects_are_listed(path: str, text: str, some: str, none: str) -> None:
    found = list_affected_objects(path, text)
    assert some in found
    assert not any(name.startswith(none) for name in found)


def test_affected_objects_are_unknown_for_invalid_values() -> None:
    assert "unknown because the values have errors" in explain_subject(
        "server.replicas", "{ingressGateways: {enabled: true}, connectInject: {enabled: false}}"
    )


def test_removed_value_is_described() -> None:
    shown = explain_subject("global.bootstrapACLs")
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
def test_misspelled_subject_gets_a_suggestion(what: str, meant: str) -> None:
    with pytest.raises(Rejected) as caught:
        explain_subject(what)
    (one,) = caught.value.diagnostics
    assert one.hint == meant


@pytest.mark.slow
@pytest.mark.parametrize("code", [*rules.index_finding_kinds()])
def test_every_finding_code_is_described(code: str) -> None:
    shown = explain_subject(code)
    assert shown.startswith(f"{code}\n\n")
    assert "```" not in shown and len(shown) > len(code) + 20


@pytest.mark.slow
def test_every_value_is_described() -> None:
    for leaf in schema_build.iter_schema_leaves(WHOLE):
        found = find_key_by_name(".".join(leaf.path))
        assert found is not None
        assert (found.path, found.default) == (leaf.path, leaf.default)
        assert describe_types(found.schema) not in ("", "any")


@pytest.mark.parametrize("width", [40, 80])
def test_output_fits_the_terminal(width: int) -> None:
    for what in ("server.replicas", "global.tls", "ingressGateways.gateways"):
        shown = explain.explain_as_text(what, check_text(), width=width)
        assert max(map(len, shown.splitlines())) <= max(width, 60)
