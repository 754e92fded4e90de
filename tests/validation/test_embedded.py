"""YAML and JSON embedded in strings are validated as data, and findings point inside the string."""

import json
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import chartgen
from chartgen import schema
from chartgen.findings import Finding, Span
from chartgen.values import source
from tests.support.checked import check_sources
from tests.support.hints import strip_caveat
from tests.support.sampling import sample_size


def list_findings(text: str, *, strict: bool = True) -> tuple[Finding, ...]:
    found = check_sources([source.read_text(text, "values.yaml")], strict=strict).findings
    return tuple(one for one in found if one.severity != "note")


def get_underlined_text(span: Span) -> str:
    return span.text[span.column - 1 : span.end_column - 1]


@pytest.mark.parametrize(
    ("written", "shown"),
    [
        ("|\n    - key: a\n      efect: NoSchedule\n", "efect"),
        ("|-\n\n    # why\n    - key: a\n      efect: NoSchedule\n", "efect"),
        ("|4\n      - key: a\n        efect: NoSchedule\n", "efect"),
        ('"- key: a\\n  efect: NoSchedule"', "efect"),
        ('"- key: \\"\\x61\\u00e4\\"\\n  efect: NoSchedule"', "efect"),
        ("'- {key: ''a'', efect: NoSchedule}'", "efect"),
        ('&taints "[{efect: NoSchedule}]"', "efect"),
        ('!!str "[{efect: NoSchedule}]"', "efect"),
        ("'[{efect:\n    NoSchedule}]'", "'[{efect:"),
        (">\n    - {key: a,\n    efect: NoSchedule}\n", ">"),
    ],
)
def test_finding_points_to_the_key_inside_the_string(written: str, shown: str) -> None:
    (one,) = (told for told in list_findings(f"server:\n  tolerations: {written}\n") if told.code == "unknown-key")
    assert strip_caveat(one.hint) == "did you mean server.tolerations[0].effect?"
    assert get_underlined_text(one.spans[0]) == shown


def test_location_is_correct_with_crlf() -> None:
    (one,) = list_findings("server:\r\n  tolerations: |\r\n    - key: a\r\n      efect: NoSchedule\r\n")
    assert (one.spans[0].line, get_underlined_text(one.spans[0])) == (4, "efect")


def test_truncated_text_is_reported_at_its_end() -> None:
    (one,) = list_findings('server:\n  tolerations: "x: [a"\n')
    assert (one.spans[0].line, one.spans[0].column) == (2, 22)


# characters that both JSON and YAML write as they are
PRINTED = st.text(st.characters(max_codepoint=0xD7FF, categories=["L", "N", "P", "S", "Zs"]), min_size=1)


@pytest.mark.slow
@settings(max_examples=sample_size(20), deadline=None)
@given(st.dictionaries(PRINTED, st.integers(), max_size=4))
def test_location_is_correct_for_any_json_and_quoting(meta: dict[str, int]) -> None:
    """The misspelled option is underlined regardless of what precedes it."""
    config = json.dumps({"connect": {"ca_config": meta}, "log_levl": "info"}, ensure_ascii=False)
    if "{{" in config:
        return
    single = "'" + config.replace("'", "''") + "'"
    for written in (json.dumps(config), json.dumps(config, ensure_ascii=False), single, f"|\n    {config}\n"):
        (one,) = list_findings(f"server:\n  extraConfig: {written}\n")
        assert one.hint == "did you mean server.extraConfig.log_level?"
        assert "log_levl" in get_underlined_text(one.spans[0]).replace("\\", "")


def test_finding_in_a_flag_points_to_the_flag() -> None:
    from chartgen.values import set_flag

    flag = set_flag.parse_set_flag("set-json", 'server.tolerations="[{efect: NoSchedule}]"', {})
    (one, *_) = check_sources([flag]).findings
    assert strip_caveat(one.hint) == "did you mean server.tolerations[0].effect?"
    assert one.spans[0].source.startswith("--set-json")


@pytest.mark.parametrize(
    "text",
    [
        "server: {annotations: '{{ if .Values.x }}a b: c{{ end }}'}",
        'server: {affinity: "{{ toYaml .Values.other | nindent 2 }}"}\nother: {podAntiAffinity: {}}',
        'server: {tolerations: "- {key: {{ .Values.taint }}, effect: NoExecute, tolerationSeconds: {{ .Values.seconds }}}"}\n'
        "taint: a\nseconds: 4",
        "server: {annotations: ''}",
        "server: {annotations: '# nothing yet'}",
        'server: {extraConfig: \'{"ports": {"grpc": {{ .Values.port }}}}\'}\nport: -1',
        'server: {extraConfig: \'{"node_meta": {"a": "{{ .Release.Name }}"}}\'}',
        'global: {secretsBackend: {vault: {enabled: true, consulServerRole: a, connectCA: {additionalConfig: \'{"connect": [{"ca_config": [{}]}]}\'}}}}',
        "client: {enabled: true, updateStrategy: \"type: RollingUpdate\"}",
    ],
)  # fmt: skip
def test_possibly_valid_text_is_accepted(text: str) -> None:
    assert [one for one in list_findings(text) if one.severity == "error"] == []


def test_json_that_is_not_yaml_is_parsed() -> None:
    text = 'server:\n  extraConfig: |\n    {"node_meta": {"a": "\\ud83d\\ude00"}, "log_levl": "info"}\n'
    (one,) = list_findings(text)
    assert one.hint == "did you mean server.extraConfig.log_level?"


def test_template_action_is_shown_as_a_placeholder() -> None:
    (one,) = list_findings('server: {tolerations: "{ {{ .Release.Name }}: }"}')
    assert (one.code, one.found) == ("wrong-type", '{"{{ }}": null} (a map)')
    assert one.hint.isprintable() and "\ue000" not in one.hint


def test_lenient_mode_only_warns() -> None:
    text = 'server: {extraConfig: \'{"log_levl": "info"}\', tolerations: "- efect: NoSchedule"}'
    assert {one.severity for one in list_findings(text, strict=False)} == {"warning"}
    assert {one.severity for one in list_findings(text)} == {"error"}


@pytest.mark.parametrize(("on", "severity"), [("true", "error"), ("false", "warning")])
def test_invalid_yaml_is_an_error_only_where_helm_parses_it(on: str, severity: str) -> None:
    (one,) = list_findings(f'client: {{enabled: {on}, annotations: "a: ["}}', strict=False)
    assert (one.code, one.severity) == ("yaml-syntax", severity)


def test_default_strings_are_valid() -> None:
    whole: Any = schema.load_defaults()
    texts = {"server": {"affinity": whole["server"]["affinity"], "extraConfig": whole["server"]["extraConfig"]},
             "connectInject": {"namespaceSelector": whole["connectInject"]["namespaceSelector"]}}  # fmt: skip
    assert check_sources([source.read_mapping(texts)]).findings == ()


@pytest.mark.parametrize("section", ["server", "client", "meshGateway"])
def test_string_replaces_the_default(section: str) -> None:
    """The default's limits do not apply to a string, but they are merged into a map."""
    on = {"client": {"enabled": True}, "meshGateway": {"enabled": True}, "global": {"tls": {"enabled": True}}}
    requests = {"requests": {"memory": "1Gi"}}

    def compiled(resources: object) -> chartgen.Chart:
        return chartgen.compile([on, {section: {"resources": resources}}])

    chart = compiled(json.dumps(requests))
    assert "refused-by-kubernetes" not in {finding.code for finding in chart.diagnostics}
    pods = [data["spec"]["template"]["spec"] for _, data in chart.objects() if "template" in data.get("spec", {})]
    assert requests in [container.get("resources") for pod in pods for container in pod["containers"]]
    with pytest.raises(chartgen.Rejected, match="more memory"):
        compiled(requests)


@pytest.mark.parametrize("text", ["x", "[a]", "5"])
@pytest.mark.parametrize("setting", ["server:\n  annotations", "ui:\n  service:\n    annotations"])
def test_non_map_string_is_one_error_in_lenient_mode(setting: str, text: str) -> None:
    (one,) = list_findings(f'{setting}: "{text}"\n', strict=False)
    assert (one.code, one.severity, one.spans[0].source) == ("wrong-type", "error", "values.yaml")
