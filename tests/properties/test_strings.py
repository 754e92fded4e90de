"""Any string in any value is either rejected or rendered by Helm unchanged and in the right location.

All string values get the same string at once, in a few charts that together enable every component.
"""

import json
import re
import subprocess
import tempfile
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

import chartgen
from chartgen import values
from chartgen.render import scalar
from chartgen.values import source
from tests.support import engine, strings
from tests.support.paths import TESTS
from tests.support.sampling import sample_size
from tests.support.strings import Place

pytestmark = pytest.mark.slow

# (layered sets of values, values that are left unchanged)
Context = tuple[tuple[str, ...], tuple[Place, ...]]
# values that a rule rejects or that disable a component in some contexts
MESH_SERVICE: Place = ("meshGateway", "consulServiceName")
INGRESS: Place = ("ingressGateways", "gateways", 0, "name")
TERMINATING: Place = ("terminatingGateways", "gateways", 0, "name")
IMAGE: Place = ("global", "image")
GIVEN_CERTIFICATE: Place = ("server", "serverCert", "secretName")
# only one of the two can be set: the second one in the context "vault", the first one in all others
AUTH_METHOD: Place = ("connectInject", "overrideAuthMethodName")
AUTH_METHOD_PREFIX: Place = ("global", "acls", "authMethod", "name")
CONTEXTS: dict[str, Context] = {
    "whole": (
        ("policies-whole", "servers-tuned", "clients-tuned", "snapshots-and-audit", "injector-tuned",
         "api-gateway-tuned", "cni-multus", "sync-tuned", "mesh-gateway-tuned", "ingress-gateways-tuned",
         "terminating-gateways-tuned", "telemetry-tuned", "dns-tuned", "ui-ingress", "pod-monitors"),
        (MESH_SERVICE, TERMINATING),
    ),
    "vault": (("vault-whole",), (MESH_SERVICE, INGRESS)),
    "secondary": (("federation-secondary-tuned", "exposed-servers"), (MESH_SERVICE, INGRESS)),
    "partition": (("partition-named",), (MESH_SERVICE, INGRESS, ("server",))),
    "datadog": (("datadog-udp", "mesh-gateway-service"), (IMAGE,)),
    "jobs": (("mesh-gateway-tuned", "argocd", "generated-manifests"),
             (MESH_SERVICE, GIVEN_CERTIFICATE, ("global", "gossipEncryption", "secretName"),
              ("global", "gossipEncryption", "secretKey"))),
}  # fmt: skip
# names of objects, which Kubernetes limits
NAMES: set[Place] = {("nameOverride",), ("fullnameOverride",), ("global", "name")}
# text that a script writes to a file
CERTIFICATES: set[Place] = {("global", "trustedCAs", 0), ("server", "snapshotAgent", "caCert")}
# quotes around these values are stripped, as a shell would strip them
TRIMMED: set[Place] = {
    ("connectInject", "aclBindingRuleSelector"),
    ("global", "metrics", "prefixFilter", "allowList", 0),
    ("global", "metrics", "prefixFilter", "blockList", 0),
}
# where the shell expands `${NAME}`, as users expect
EXPANDED: Place = ("client", "nodeMeta")
# deeper values are repeated fields of Kubernetes objects
DEPTH = 7
# one entry represents all agent configuration, which is passed through as a whole
AGENT: tuple[Place, ...] = (
    ("server", "extraConfig", "node_meta", "note"),
    ("client", "extraConfig", "node_meta", "note"),
)
# values that reject arbitrary strings, treat them as true, or reach no object
SWITCHES = {"enabled", "enableRedirection", "defaultEnabled"}
WITHOUT_TEXT: tuple[Place, ...] = (
    ("global", "imagePullPolicy"),  # one of three words
    ("global", "metrics", "datadog", "dogstatsd", "dogstatsdTags"),  # key:value
    ("global", "metrics", "datadog", "namespace"),  # Datadog's own objects, made elsewhere
    ("global", "metrics", "podMonitors", "interval"),  # a duration
    ("global", "crds", "existing"),  # names of CRDs that the chart omits
    ("connectInject", "disruptionBudget", "maxUnavailable"),  # a number
    ("syncCatalog", "metrics", "port"),  # a number
    ("global", "secretsBackend", "vault", "adminPartitionsRole"),  # only in a named partition
    ("global", "secretsBackend", "vault", "featureGateSetRole"),  # for a Job that chartgen does not create
    ("pods",),  # identical names would merge variables and volumes; test_pods.py covers these
    # the official chart does nothing with these either
    ("connectInject", "apiGateway", "serviceAccount", "annotations"),
    # of these only memory and CPU
    ("connectInject", "sidecarProxy", "resources"),
    ("connectInject", "initContainer", "resources"),
)
CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")

HOSTILE = [
    'a"b\'c\\d{{e}}f$g`h#i #j: k %l@m!n&o*p|q>r<s(t)u[v]w~x?y=z,1;2 {{ .Release.Name }}-$(id)',
    "yes", " lead", "trail ", '"', "'", "{{", "}}", "{{- end }}", "1e3", "0755", "0x1f", "~", "-", "null", "12:30:45",
    "\u00e9 \u2603 \U0001f600", "\u2028", "a\nb\n---\nc: d\n", "\n", "a\tb", "\x00", "\x1b[0m", "- x", "*a", "&a", "!x", "%",
    "@LABELS@", "$(NAMESPACE)", "\\", "a\\", '{"a": 1}', "[", "x" * 5000, "EOF", "#", "=", "<<", "{", "a{",
    "|", "@", "`id`", "a: b",
]  # fmt: skip


PLACES = (*(place for place in strings.list_string_paths() if place[1:2] != ("extraConfig",)), *AGENT)


@dataclass(frozen=True)
class MarkedChart:
    """A context with its string values, those that end up in shell commands, and the objects rendered with markers."""

    base: dict[str, Any]
    places: tuple[tuple[int, Place], ...]
    in_shell: frozenset[int]
    objects: list[dict[str, Any]]


def fill_values(base: dict[str, Any], places: tuple[tuple[int, Place], ...], text: str | None) -> dict[str, Any]:
    for number, place in places:
        base = strings.put(base, place, f"zq{number}z" if text is None else text)
    return base


def render_with_helm(given: dict[str, Any], folder: Path) -> list[dict[str, Any]]:
    chart = chartgen.compile(given, strict=False)
    return engine.render_objects(chart.write(folder), release="mesh", namespace="consul", upgrade=True)


@cache
def get_marked_chart(name: str) -> MarkedChart:
    with tempfile.TemporaryDirectory() as folder:
        return _build_marked_chart(name, Path(folder) / "chart")


def _build_marked_chart(name: str, folder: Path) -> MarkedChart:
    sets, apart = CONTEXTS[name]
    apart = (*apart, AUTH_METHOD if name == "vault" else AUTH_METHOD_PREFIX)
    files = [str(TESTS / "cases" / "compiled" / f"{one}.yaml") for one in sets]
    base = values.merge_sources([source.read_file(file) for file in files])
    # volumes need a type, and ingress and terminating gateways need distinct names
    for path in (("server",), ("client",), ("server", "snapshotAgent"), ("terminatingGateways", "defaults"),
                 ("terminatingGateways", "gateways", 0)):  # fmt: skip
        base = strings.put(base, (*path, "extraVolumes", 0, "type"), "secret")
    if name == "vault":
        base["global"]["globalRegistry"] = {"enabled": True}
    if INGRESS in apart:
        base = strings.put(base, INGRESS, "in")
    for number, gateway in enumerate(base.get("terminatingGateways", {}).get("gateways") or []):
        gateway["name"] = f"out-{number}"
    if ("global", "gossipEncryption", "secretName") not in apart:
        base.get("global", {}).get("gossipEncryption", {}).pop("autoGenerate", None)
    chosen = tuple(
        (number, place)
        for number, place in enumerate(PLACES)
        if len(place) <= DEPTH
        and place[-1] not in SWITCHES
        and not any(place[: len(one)] == one for one in (*apart, *WITHOUT_TEXT))
    )
    objects = render_with_helm(fill_values(base, chosen, None), folder)
    reached = strings.find_markers(objects)
    in_shell = strings.find_markers([text for one in objects for text in strings.find_scripts(one)])
    there = tuple((number, place) for number, place in chosen if number in reached)
    # values that reach no object in this context are left unchanged
    return MarkedChart(base, there, frozenset(in_shell), render_with_helm(fill_values(base, there, None), folder))


def find_mismatches(name: str, text: str, folder: Path) -> list[strings.Wrong]:
    """Return where a string was not rendered unchanged. Values that reject it by rule keep their marker."""
    context = get_marked_chart(name)
    given, kept = [], set()
    for number, place in context.places:
        refused = (
            (number in context.in_shell and CONTROL.search(text))
            or (place in NAMES and re.fullmatch(r"[A-Za-z0-9]([A-Za-z0-9._-]{0,60}[A-Za-z0-9])?", text) is None)
            or (place in CERTIFICATES and re.search(r"[$`\\]|^EOF$", text, re.MULTILINE))
            or (place in TRIMMED and text != text.strip('"'))
            or (place[:2] == EXPANDED and "$" in text)
        )
        if refused:
            kept.add(number)
        else:
            given.append((number, place))
    base = fill_values(context.base, tuple(one for one in context.places if one[0] in kept), None)
    objects = render_with_helm(fill_values(base, tuple(given), text), folder)
    return strings.find_mismatches(context.objects, objects, strings.Text(text, frozenset(kept)))


@pytest.mark.parametrize("text", HOSTILE, ids=ascii)
def test_hostile_string_is_preserved(text: str, tmp_path: Path) -> None:
    assert find_mismatches("whole", text, tmp_path / "chart") == []


@pytest.mark.parametrize("number", range(2))
@pytest.mark.parametrize("name", [name for name in CONTEXTS if name != "whole"])
def test_hostile_string_is_preserved_in_other_contexts(name: str, number: int, tmp_path: Path) -> None:
    assert find_mismatches(name, HOSTILE[number], tmp_path / "chart") == []


@settings(
    max_examples=sample_size(8),
    deadline=None,
    derandomize=True,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    text=st.text(st.characters(exclude_categories=["Cs"], exclude_characters="\ufdd0\ufdd1"), min_size=1, max_size=30)
)
def test_random_string_is_preserved(text: str, tmp_path: Path) -> None:
    assert find_mismatches("whole", text, tmp_path / "chart") == []


@pytest.mark.parametrize("value", [True, 1.5], ids=str)
@pytest.mark.parametrize("name", CONTEXTS)
def test_non_string_is_formatted_as_in_go(name: str, value: bool | float, tmp_path: Path) -> None:
    context = get_marked_chart(name)
    # object names, and the keys by which the tests find entries, must be strings
    names = {"name", "secretName", "namespace", "caCert", "openshiftSCCName", strings.KEY}
    kept = {
        number
        for number, place in context.places
        if place[-1] in names or place in NAMES | CERTIFICATES | {INGRESS, TERMINATING}
    }
    given = fill_values(context.base, tuple(one for one in context.places if one[0] in kept), None)
    for number, place in context.places:
        if number not in kept:
            given = strings.put(given, place, value)
    text = strings.Text("true" if value is True else str(value), frozenset(kept))
    found = strings.find_mismatches(context.objects, render_with_helm(given, tmp_path / "chart"), text)
    # outside a string, the value may keep its type
    assert [one for one in found if one[2] is not value and one[2] != value] == []


def test_every_string_value_is_covered() -> None:
    reached = {place for name in CONTEXTS for _, place in get_marked_chart(name).places}
    missing = [place for place in PLACES if len(place) <= DEPTH and place not in reached and place[-1] not in SWITCHES]
    assert [place for place in missing if not any(place[: len(one)] == one for one in WITHOUT_TEXT)] == []


@pytest.mark.parametrize("text", ["a\nb", "\x00", "\x85", "\u2028"], ids=ascii)
def test_control_character_in_a_command_is_rejected(text: str) -> None:
    context = get_marked_chart("whole")
    in_shell = [one for one in context.places if one[0] in context.in_shell and one[1] not in CERTIFICATES]
    assert len(in_shell) > 50
    harmless = fill_values(context.base, context.places, None)
    for one in in_shell[:: len(in_shell) // 5]:
        with pytest.raises(chartgen.Rejected) as caught:
            chartgen.compile(fill_values(harmless, (one,), text), strict=False)
        # the markers also cause unrelated findings
        errors = [found for found in caught.value.diagnostics if found.code == "unwritable-value"]
        assert [found.severity for found in errors] == ["error"] * len(errors) != []
        assert {found.path[: len(one[1]) - 1] for found in errors} == {one[1][:-1]}


@pytest.mark.parametrize("text", ["\ud800", "a\ufdd0b", "\ufdd1"], ids=ascii)
def test_invalid_unicode_is_rejected(text: str) -> None:
    with pytest.raises(chartgen.Rejected):
        chartgen.compile({"server": {"annotations": {"note": text}}}, strict=False)


def test_charts_of_hostile_values_pass_lint(tmp_path: Path) -> None:
    context = get_marked_chart("whole")
    places = tuple(one for one in context.places if one[1] not in NAMES | CERTIFICATES | {INGRESS})
    folder = chartgen.compile(fill_values(context.base, places, HOSTILE[0]), strict=False).write(tmp_path / "chart")
    assert engine.lint(folder) == []


@pytest.mark.parametrize("text", [text for text in HOSTILE if not CONTROL.search(text)], ids=ascii)
def test_word_splitting_matches_a_real_shell(text: str) -> None:
    script = (
        f"printf '%s\\0' {scalar.quote_shell(text)} {scalar.quote_shell_expanding(text.replace('$', ''))} a\\\n b # c"
    )
    printed = subprocess.run(["sh", "-c", script], capture_output=True, check=True).stdout.decode().split("\0")[:-1]
    assert strings.split_words(script) == ["printf", "%s\\0", *printed]


@given(
    st.recursive(
        st.one_of(st.none(), st.booleans(), st.integers(), st.floats(allow_nan=False, allow_infinity=False), st.text(max_size=5)),
        lambda inner: st.one_of(
            st.lists(inner, max_size=3), st.dictionaries(st.one_of(st.text(max_size=3), st.booleans(), st.integers()), inner, max_size=3)
        ),
    )
)  # fmt: skip
@settings(max_examples=sample_size(100), deadline=None)
def test_inline_json_matches_python(data: object) -> None:
    # results are cached, and equal values of different types must not share an entry
    for each in (
        data,
        data,
        1,
        True,
        0,
        False,
        None,
        {"a": "b"},
        {"b": "a"},
        {"a": "b", "c": "\ufdd00\ufdd1\x7f"},
        {"a": 1},
        {"a": True},
    ):
        written = re.sub(
            "[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff\ud800-\udfff]",
            lambda match: f"\\u{ord(match[0]):04x}",
            json.dumps(each, ensure_ascii=False),
        )
        assert scalar.format_inline_json(each) == written
        assert type(each) is str or scalar.format_expression_result(each) == written


def test_non_json_value_is_rejected() -> None:
    for wrong in (float("nan"), [float("inf")], {"a": float("-inf")}):
        with pytest.raises(ValueError, match="not JSON compliant"):
            scalar.format_inline_json(wrong)
    with pytest.raises(TypeError, match="not JSON serializable"):
        scalar.format_inline_json([object()])
