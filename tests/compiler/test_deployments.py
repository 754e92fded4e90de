"""Checking a deployment: what is unknown is not wrong, and what is known is still checked."""

import pytest

from chartgen.compiler.deployments import DeploymentResult, check_deployment, merge_findings
from chartgen.compiler.options import Options
from chartgen.discovery import layers
from chartgen.discovery.deployment import Deployment, Layer
from chartgen.discovery.segments import Segment, TextFile
from chartgen.findings import Span
from chartgen.schema.chart_pin import resolve_pin
from tests.support.templates import split_template

DECLARATION = Span("main.tf", 1, 1)
SECRET = layers.build_unknown_layer(DECLARATION, "a Secret")
EXTERNAL_SERVERS = "server: {enabled: false}\nexternalServers:\n  enabled: true\n  httpsPort: 8500\n"


def parse(text: str) -> Layer:
    layer = layers.parse_text_layer("template", split_template(text))
    return layer._replace(source=layer.source._replace(lines=text.split("\n")))


def assign(name: str, value: str, *, is_sensitive: bool = False) -> Layer:
    file = TextFile("main.tf", f"{name}\n{value}")
    key, text = Segment(name, file.make_span(0, len(name))), Segment(value, file.make_span(len(name) + 1, 999))
    return layers.parse_assignment_layer(key, text, is_sensitive=is_sensitive)


def check(*sources: Layer) -> DeploymentResult:
    return check_deployment(Deployment("terraform", "consul", DECLARATION, sources), Options())


def list_problems(result: DeploymentResult) -> list[str]:
    """Return the codes of the findings, except those about the chart version itself."""
    return [finding.code for finding in result.findings if not finding.code.startswith("chart-")]


def list_errors(result: DeploymentResult) -> list[tuple[str, int]]:
    return [(finding.code, finding.spans[0].line) for finding in result.findings if finding.severity == "error"]


@pytest.mark.parametrize(
    "text",
    [
        "server:\n  replicas: ${x}\n  bootstrapExpect: 3\n",
        "global:\n  name: ${x}\n  image: ${x}\n  datacenter: ${x}\n",
        "global:\n  tls:\n    enabled: ${x}\n    enableAutoEncrypt: true\n",
        "meshGateway:\n  enabled: ${x}\n  replicas: 2\n",
        "server: ${x}\nglobal:\n  ${x}\n",
        "server:\n  extraConfig: |\n    {${x}}\n",
        f"{EXTERNAL_SERVERS}  hosts:\n    - ${{x}}\n",
    ],
)
def test_unknown_values_cause_no_findings(text: str) -> None:
    result = check(parse(text))
    assert result.unknown
    assert list_problems(result) == []


def test_key_of_an_unknown_value_is_still_checked() -> None:
    assert list_errors(check(parse("server:\n  replicsa: ${x}\n"))) == [("unknown-key", 2)]


def test_known_value_beside_an_unknown_block_is_still_checked() -> None:
    assert [line for _, line in list_errors(check(parse("server:\n  replicas: three\n  ${x}\n")))] == [2]


def test_unknown_source_suppresses_missing_values_but_not_typos() -> None:
    assert list_errors(check(parse(EXTERNAL_SERVERS)))
    assert list_errors(check(SECRET, parse(EXTERNAL_SERVERS))) == []
    assert list_errors(check(SECRET, parse("ui:\n  enabeld: true\n"))) == [("unknown-key", 2)]


def test_later_layer_determines_an_unknown_value() -> None:
    assert check(parse("server:\n  replicas: ${x}\n"), assign("server.replicas", "3")).unknown == ()


def test_wrong_type_is_reported_where_the_value_is_written() -> None:
    assert [line for _, line in list_errors(check(assign("server.replicas", "three")))] == [2]


def test_assignment_below_a_scalar_is_an_error() -> None:
    assert list_errors(check(parse("global: {name: a}\n"), assign("global.name.b", "c"))) == [("bad-set-syntax", 1)]


@pytest.mark.parametrize(("name", "is_sensitive"), [("server.replicas", True), ("global.acls.bootstrapToken", False)])
def test_secrets_are_not_shown(name: str, is_sensitive: bool) -> None:
    result = check(assign(name, "hunter2", is_sensitive=is_sensitive))
    assert list_errors(result)
    assert "hunter2" not in repr(result.findings)


def test_ignore_comment_applies_in_embedded_values() -> None:
    assert list_problems(check(parse("server:\n  replicas: 2 # chartgen: ignore[server-replicas-even]\n"))) == []


def test_finding_of_several_deployments_is_reported_once() -> None:
    shared = parse("ui:\n  enabeld: true\n")
    findings = merge_findings([check(shared), check(shared, assign("server.replicas", "3"))])
    assert [finding.code for finding in findings].count("unknown-key") == 1


@pytest.mark.parametrize(
    ("version", "span", "is_error"),
    [("0.49.8", DECLARATION, False), ("1.6.3", DECLARATION, True), (None, None, False), (None, DECLARATION, False)],
)
def test_removed_key_is_an_error_only_if_the_chart_certainly_lacks_it(
    version: str | None, span: Span | None, is_error: bool
) -> None:
    sources = (parse("controller:\n  enabled: true\n"),)
    result = check_deployment(Deployment("terraform", "consul", DECLARATION, sources, version, span), Options())
    assert bool(list_errors(result)) == is_error


@pytest.mark.parametrize(
    ("version", "span", "ending"),
    [
        ("1.6.3", DECLARATION, "; you pin 1.6.3"),
        (None, None, f" (no chart version is pinned, so the next upgrade will install {resolve_pin('*').version})"),
        (None, DECLARATION, " (not verified: the chart version is unknown)"),
    ],
)
def test_message_says_what_is_known_about_the_pin(version: str | None, span: Span | None, ending: str) -> None:
    sources = (parse("controller: {}\n"),)
    result = check_deployment(Deployment("terraform", "consul", DECLARATION, sources, version, span), Options())
    messages = [finding.message for finding in result.findings if finding.code == "removed-value"]
    assert messages == [f"controller was removed after chart 0.49.8{ending}"]
