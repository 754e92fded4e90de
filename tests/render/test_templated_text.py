"""Every templated value, in every notation, renders in Helm like its plain form.

A plain map or list is the reference. `check` rejects strings that cannot be rendered.
"""

import json
import tempfile
from collections.abc import Callable, Iterable
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml12

import chartgen
from chartgen.findings import Rejected
from chartgen.schema import templated
from chartgen.values import source
from tests.support import engine, strings
from tests.support.checked import check_sources
from tests.support.paths import ROOT

Leaf = Callable[[str], str]

# values that together enable every templated value
BASES: dict[str, dict[str, Any]] = {
    "whole": {
        "global": {"tls": {"enabled": True}, "acls": {"manageSystemACLs": True}},
        "server": {"exposeService": {"enabled": True}},
        "client": {"enabled": True},
        "connectInject": {"enabled": True, "cni": {"enabled": True}},
        "syncCatalog": {"enabled": True},
        "meshGateway": {"enabled": True, "service": {"enabled": True}},
        "ingressGateways": {"enabled": True, "gateways": [{"name": "in"}, {"name": "in-too"}]},
        "terminatingGateways": {"enabled": True, "gateways": [{"name": "out"}, {"name": "out-too"}]},
        "telemetryCollector": {"enabled": True},
        "dns": {"enabled": True},
        "ui": {"enabled": True, "ingress": {"enabled": True, "hosts": [{"host": "a.example"}]}},
    },
    "vault": dict(source.read_file(str(ROOT / "tests/cases/compiled/vault-whole.yaml")).data),
}
NOTES = {"example.com/team": "infra", "note": "a: b # c"}
AFFINITY = {
    "nodeAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": {
            "nodeSelectorTerms": [
                {"matchExpressions": [{"key": "role", "operator": "In", "values": ["consul", "mesh"]}]}
            ]
        }
    }
}
SPREAD = [
    {
        "maxSkew": 1,
        "topologyKey": "zone",
        "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": {"app": "consul", "release": "mesh"}},
    }
]
# by the last part of the setting's path
PLAIN: dict[str, Any] = {
    "annotations": NOTES,
    "agentAnnotations": NOTES,
    "affinity": AFFINITY,
    "tolerations": [{"key": "dedicated", "operator": "Equal", "value": "mesh", "effect": "NoSchedule"}],
    "topologySpreadConstraints": SPREAD,
    "nodeSelector": {"kubernetes.io/arch": "amd64", "zone": "mesh"},
    "resources": {
        "requests": {"memory": "200Mi", "cpu": "100m"},
        "limits": {"memory": "300Mi", "cpu": "200m"},
    },
    "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 2}},
    "namespaceSelector": {"matchLabels": {"team": "mesh"}},
    "additionalSpec": {"sessionAffinity": "ClientIP", "externalTrafficPolicy": "Local"},
    "extraConfig": {"node_meta": {"rack": "mesh", "note": "a: b # c"}, "leave_on_terminate": True},
    "additionalConfig": {"connect": [{"ca_config": [{"leaf_cert_ttl": "36h"}]}]},
    "customExporterConfig": {"receivers": {"otlp": {}}, "exporters": {"note": "mesh"}},
}
CONFIGS = ("extraConfig", "additionalConfig", "customExporterConfig")


def parse_path(path: str) -> strings.Place:
    out: list[str | int] = []
    for part in path.split("."):
        out += [part.removesuffix("[]"), 0] if part.endswith("[]") else [part]
    return tuple(out)


PLACES = [parse_path(path) for path in sorted(templated.load_templated_paths())]
OF_VAULT = ("global", "secretsBackend")


def list_paths(context: str) -> list[strings.Place]:
    return [one for one in PLACES if (one[:2] == OF_VAULT) == (context == "vault")]


def render_values(given: Any, *, upgrade: bool = False) -> dict[str, Any]:
    """Return the objects that Helm renders, by kind and name."""
    return render_chart(chartgen.compile(given, strict=False), upgrade=upgrade)


def render_chart(chart: chartgen.Chart, *, upgrade: bool = False) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        found = engine.render_objects(
            chart.write(Path(folder) / "c"), release="mesh", namespace="consul", upgrade=upgrade
        )
    return index_by_identity(found)


def index_by_identity(found: Iterable[dict[str, Any]]) -> dict[str, Any]:
    """Index objects by kind and name, removing checksums and parsing embedded JSON."""
    return {
        f"{one['kind']}/{one['metadata']['name']}": normalize(one)
        for one in found
        # contains the values verbatim; CRDs have no templates
        if one["metadata"]["name"] != "helm-values" and one["kind"] != "CustomResourceDefinition"
    }


def normalize(node: Any) -> Any:
    if isinstance(node, dict):
        return {
            key: normalize(item)
            for key, item in node.items()
            if not key.endswith("checksum") and item not in (None, "", {}, [])
        }
    if isinstance(node, list):
        return [normalize(item) for item in node]
    if isinstance(node, str) and node.strip()[:1] in ("{", "["):
        try:
            return json.loads(node)
        except ValueError:
            return node
    return node


def set_templated_values(name: str, spell: Callable[[Any, strings.Place], Any]) -> dict[str, Any]:
    """Return the set with each templated value in the given notation, plus the user's custom values."""
    given = {**BASES[name], "mine": {str(number): get_plain_value(one) for number, one in enumerate(PLACES)}}
    for one in list_paths(name):
        given = strings.put(given, one, spell(get_plain_value(one), one))
    return given


def get_plain_value(at: strings.Place) -> Any:
    return PLAIN[str(at[-1])]


@cache
def render_reference(name: str, *, upgrade: bool = False) -> dict[str, Any]:
    return render_values(set_templated_values(name, lambda data, _: data), upgrade=upgrade)


def format_block(data: Any, leaf: Leaf, indent: str = "") -> str:
    """Format block YAML, with `leaf` formatting each scalar and key."""
    if isinstance(data, dict) and data:
        return "".join(
            f"{indent}{key}: {inner}\n" if not nested else f"{indent}{key}:\n{inner}"
            for key, item in data.items()
            for nested in [isinstance(item, (dict, list)) and bool(item)]
            for inner in [format_block(item, leaf, indent + "  ") if nested else format_scalar(item, leaf)]
        )
    if isinstance(data, list) and data:
        return "".join(
            indent + "- " + format_block(item, leaf, indent + "  ").lstrip() if isinstance(item, dict)
            else f"{indent}- {format_scalar(item, leaf)}\n" for item in data
        )  # fmt: skip
    return format_scalar(data, leaf)


def format_scalar(data: Any, leaf: Leaf) -> str:
    return leaf(data) if isinstance(data, str) else json.dumps(data)


def format_flow(data: Any, leaf: Leaf) -> str:
    """Format JSON, with `leaf` formatting each string."""
    if isinstance(data, dict):
        return "{" + ", ".join(f"{json.dumps(key)}: {format_flow(item, leaf)}" for key, item in data.items()) + "}"
    if isinstance(data, list):
        return "[" + ", ".join(format_flow(item, leaf) for item in data) + "]"
    return format_scalar(data, leaf)


def format_with_quoted_keys(data: Any, leaf: Leaf, indent: str = "") -> str:
    if isinstance(data, dict):
        return format_block({json.dumps(key): item for key, item in data.items()}, leaf, indent)
    return format_block(data, leaf, indent)


def template_release_name(text: str) -> str:
    return text.replace("mesh", "{{ .Release.Name }}")


Spelling = Callable[[Any, strings.Place], str]
# spelling → (text of YAML, text of JSON for a configuration file)
SPELLINGS: dict[str, tuple[Spelling, Spelling]] = {}


def add_notation(name: str, leaf: Leaf, write: Callable[[Any, Leaf], str] = format_block, around: str = "{}") -> None:
    SPELLINGS[name] = (
        lambda data, _: around.replace("{}", write(data, leaf), 1),
        lambda data, _: around.replace("{}", format_flow(data, leaf) + "\n", 1),
    )


def add_action_notation(name: str, text: str) -> None:
    """Add a notation in which one action produces the whole value. NUMBER is the index of the value."""
    filled: Spelling = lambda _, at: text.replace("NUMBER", str(PLACES.index(at)))  # noqa: E731
    in_json = filled if "Json" in text else lambda data, at: filled(data, at).replace("toYaml", "toJson")
    SPELLINGS[name] = filled, in_json


add_notation("the release's name in quotes", lambda text: json.dumps(template_release_name(text)))
add_notation("keys in quotes", lambda text: json.dumps(template_release_name(text)), format_with_quoted_keys)
add_notation("an action for each scalar", lambda text: f"{{{{ {json.dumps(text)} | quote }}}}")
add_notation("raw strings", lambda text: f"{{{{ `{json.dumps(text)}` }}}}")
add_notation("JSON text", lambda text: json.dumps(template_release_name(text)), format_flow)
add_notation("actions in flow lists", lambda text: f"{{{{ {json.dumps(text)} | toJson }}}}", format_flow)
add_notation("printf", lambda text: f'{{{{ printf "%q" {json.dumps(text)} }}}}')
add_notation("trim markers", lambda text: f'{{{{- print " " ({json.dumps(text)} | quote) -}}}}\n', format_flow)
add_notation("if around all", json.dumps, around="{{- if true }}\n{}{{- end }}\n")
add_notation("if of the installation", json.dumps, around="{{ if .Release.Name | hasPrefix `x` | not }}\n{}{{ end }}\n")
add_notation(
    "else of the installation",
    json.dumps,
    around="{{ if .Release.Revision | lt 5 }}a: b{{ else }}\n{}{{ end }}\n",
)
add_notation(
    "a variable",
    lambda text: "{{ $x | replace `text` " + json.dumps(text) + " | quote }}",
    around="{{- $x := `text` }}\n{}",
)
add_notation(
    "with",
    lambda text: "{{ if not $.Values.mine }}x{{ end }}" + json.dumps(text),
    around="{{ with .Values.mine }}\n{}{{ end }}",
)
add_notation("a range of one", json.dumps, around="{{ range list 1 }}\n{}{{ end }}")
add_notation("a template of its own", json.dumps, around='{{ define "mine" }}\n{}{{ end }}{{ template "mine" . }}')
add_notation(
    "include of its own",
    json.dumps,
    around='{{ define "mine" }}\n{}{{ end }}{{ include "mine" . | nindent 2 }}',
)
add_notation("comments", json.dumps, around="{{- /* a comment with }} in it */ -}}\n{}{{/* and one at the end */}}")
add_notation(
    "an action that only Helm works out",
    json.dumps,
    around="{{ if regexMatch `z$` .Release.Name | not }}\n{}{{ end }}",
)
add_notation("of the cluster", json.dumps, around="{{ if not (lookup `v1` `Secret` `a` `b`) }}\n{}{{ end }}")
add_notation("windows line ends", json.dumps, around="{{- if true }}\r\n{}{{- end }}\r\n")
add_notation("single quotes", lambda text: f"'{template_release_name(text)}'")
SPELLINGS["single quotes"] = SPELLINGS["single quotes"][0], SPELLINGS["JSON text"][1]
add_action_notation("toYaml", '{{ toYaml (index .Values.mine "NUMBER") | nindent 2 }}')
add_action_notation("toYaml in a pipeline", '{{ index .Values.mine "NUMBER" | toYaml }}')
add_action_notation("toJson", '{{ get .Values.mine "NUMBER" | toJson }}')
add_action_notation("tpl", '{{ tpl (toYaml (index .Values.mine "NUMBER")) . }}')
add_action_notation("with toJson", '{{ with index .Values.mine "NUMBER" }}{{ toJson . }}{{ end }}')
add_action_notation(
    "an own value through the engine",
    '{{ if .Release.IsInstall }}{{ end }}{{ toJson (index .Values.mine "NUMBER") }}',
)


def make_notation(name: str) -> Callable[[Any, strings.Place], Any]:
    in_yaml, in_json = SPELLINGS[name]
    return lambda data, at: (in_json if at[-1] in CONFIGS else in_yaml)(data, at)


@pytest.mark.parametrize("context", BASES)
def test_every_templated_value_reaches_an_object(context: str) -> None:
    """Otherwise, the comparison below would prove nothing about it."""

    def marked(data: Any, at: strings.Place) -> Any:
        mark = {f"zq{PLACES.index(at)}z": "x"}
        return [mark] if isinstance(data, list) else mark

    reached = strings.find_markers(render_values(set_templated_values(context, marked)))
    silent = [one for number, one in enumerate(PLACES) if one in list_paths(context) and number not in reached]
    # the gateway's own values replace them
    assert [one for one in silent if "defaults" not in one] == []


@pytest.mark.slow
@pytest.mark.parametrize("context", BASES)
@pytest.mark.parametrize("name", SPELLINGS)
def test_each_notation_equals_the_plain_form(name: str, context: str) -> None:
    """This holds in Helm and in `render`, which reports templates that it cannot evaluate."""
    chart = chartgen.compile(set_templated_values(context, make_notation(name)), strict=False)
    made = render_chart(chart)
    wanted = render_reference(context)
    assert made.keys() == wanted.keys()
    for identity, one in wanted.items():
        assert made[identity] == one, identity
    try:
        text = chart.manifests("mesh", "consul", every_hook=True)
        printed = [yaml12.parse_yaml(one) for one in text.split("---\n")[1:]]
    except Rejected as rejected:
        assert [one.code for one in rejected.diagnostics] == ["needs-helm"]
        assert name in ONLY_HELM
    else:
        assert index_by_identity(printed) == made
        assert name not in ONLY_HELM


ONLY_HELM = (
    "an action that only Helm works out", "of the cluster", "else of the installation", "a variable", "a range of one",
    "a template of its own", "include of its own", "toYaml", "toYaml in a pipeline", "tpl",
)  # fmt: skip


def list_findings(text: str, *, strict: bool = True) -> list[tuple[str, str]]:
    """Return the code and underlined text of each finding."""
    read = [source.read_text(text, "values.yaml")]
    return [
        (one.code, one.spans[0].text[one.spans[0].column - 1 : one.spans[0].end_column - 1])
        for one in check_sources(read, strict=strict).findings
        if one.severity != "note"
    ]


@pytest.mark.parametrize(
    "text",
    [
        # Go's two ways to escape template text for other programs
        "server: {annotations: 'a: \"{{ `{{Service.Name}}` }}\"'}",
        "server:\n  annotations: |\n    a: '{{ \"{{ .Data.token }}\" }}'\n",
        'server:\n  extraConfig: |\n    {"node_meta": {"a": {{ .Release.Name | quote }}}}\n',
        "server: {nodeSelector: 'zone: {{ .Values.global.datacenter }}'}",
        "server: {annotations: '{{- /* }} */ -}}'}",
        # a custom value, in each way to refer to it
        "server: {annotations: 'a: {{ .Values.myteam }}'}\nmyteam: infra",
        "server: {annotations: 'a: {{ $.Values.my.team | upper }}'}\nmy: {team: infra}",
        'server: {annotations: \'a: {{ index .Values "my-team" "name" }}\'}\nmy-team: {name: infra}',
        "server: {annotations: 'a: {{ .Values.server.owner }}', owner: infra}",
    ],
)
def test_templates_valid_in_the_official_chart_are_accepted(text: str) -> None:
    assert list_findings(text) == []


def test_templates_of_disabled_components_are_not_evaluated() -> None:
    text = (
        "server: {enabled: false}\nexternalServers: {enabled: true, hosts: [a.example], httpsPort: 8500}\nui: {enabled: false}\n"
        "client: {annotations: '{{ nosuch }}'}"
    )
    assert [code for code, _ in list_findings(text)] == ["settings-of-what-is-off"]


@pytest.mark.parametrize(
    ("text", "code", "shown"),
    [
        ("server: {resources: '{{ nofunc 1 }}'}", "value-template-malformed", "nofunc"),
        ("server: {annotations: 'a: {{ .Values.nope }}'}", "value-template-leaves-gap", "."),
        ("server: {annotations: 'a: {{ .Env.HOME }}'}", "value-template-of-another-language", "."),
        ("server: {annotations: 'a: {{ .Values.nope.more }}'}", "value-template-malformed", "."),
        ("server: {annotations: 'a: {{ include \"consul.restrictedSecurityContext\" . }}'}",
         "value-template-malformed", '"consul.restrictedSecurityContext"'),
        ("server: {annotations: 'a: {{ .Values.global.datacenter }}: b'}", "value-template-yields-no-yaml", ":"),
        ("server: {annotations: 'a: {{ fail `no` }}'}", "value-template-malformed", "fail"),
        ("server: {nodeSelector: x}", "wrong-type", "x"),
        ("server: {tolerations: '[{key: {{ .Values.server.replicas }}}]'}", "wrong-type", "{"),
        ("server: {nodeSelector: '{{ .Release.Name }}'}", "wrong-type", "{"),
        ("server: {extraConfig: '{\"a\": {{ .Release.Name }}}'}", "extra-config-not-json", "{"),
        # unused, even though a similar key is used
        ("server: {annotations: 'a: {{ .Values.server.owner }}', owner: a, ownr: b}", "unknown-key", "ownr"),
        ("server: {annotations: 'a: {{ .Values.team }}'}\nteam: a\ntaem: b", "unknown-key", "taem"),
    ],
)  # fmt: skip
def test_invalid_template_is_reported(text: str, code: str, shown: str) -> None:
    found = list_findings(text)
    assert [one for one, _ in found] == [code]
    assert found[0][1].startswith(shown) or found[0][1] == shown


@pytest.mark.parametrize("key", ["annotations", "tolerations", "affinity", "nodeSelector", "resources", "extraConfig"])
def test_template_that_only_helm_can_evaluate_is_accepted(key: str) -> None:
    write = format_flow if key in CONFIGS else format_block
    text = "{{ if .Release.IsInstall }}\n" + write(PLAIN[key], json.dumps) + "\n{{ end }}"
    assert chartgen.compile({"server": {key: text}}).diagnostics == ()


def test_custom_value_is_baked_into_the_chart() -> None:
    chart = chartgen.compile({"server": {"annotations": "a: {{ .Values.myteam }}"}, "myteam": "infra"})
    assert "myteam: infra" in chart.files["values.yaml"]
    assert '"myteam": {"default": "infra"}' in chart.files["values.schema.json"]


@pytest.mark.parametrize("wrapped", ['"{"log_level": "DEBUG"}"', '""', ' "{"log_level": "DEBUG"}"\n'])
def test_quotes_around_extra_config_are_stripped(wrapped: str) -> None:
    """The official chart documents such quotes for --set, and strips them."""
    read = [source.read_mapping({"server": {"extraConfig": wrapped}})]
    assert [one.code for one in check_sources(read).findings] == []
    config = chartgen.compile({"server": {"extraConfig": wrapped}})
    text = render_chart(config)["ConfigMap/mesh-consul-server-tmp-extra-config"]["data"].get(
        "extra-from-values.json", ""
    )
    assert text == ({"log_level": "DEBUG"} if "log" in wrapped else "")
