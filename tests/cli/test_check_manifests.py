"""`check` with manifests: inputs, values, severities and reports."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import jsonschema
import pytest
import yaml

from chartgen.compiler import pipeline
from chartgen.report.formats import FORMATS
from tests.support.commands import run_chartgen
from tests.support.mesh import make_deployment, make_resource, make_service
from tests.support.paths import ROOT
from tests.support.repository import write_files

ACLS = "global:\n  tls: {enabled: true}\n  acls: {manageSystemACLs: true}\n"
TYPO = make_resource("ServiceDefaults", "web", "{protocl: http}")
# valid without ACLs
OTHER_ACCOUNT = make_deployment("web", account="other") + make_service("web")
HELM_TEMPLATE = make_resource("ServiceDefaults", "{{ .Release.Name }}", "{protocl: http}")


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write_files({"values.yaml": ACLS})


def check(*arguments: str, stdin: str | bytes = "") -> tuple[int, list[str]]:
    """Return the exit code, and the severity, code and location of each finding."""
    result = run_chartgen("check", "--format", "json", *arguments, stdin=stdin)
    report = json.loads(result.stdout)
    jsonschema.validate(report, json.loads((ROOT / "schema/report.schema.json").read_text()))
    return result.returncode, [_summarize(finding) for finding in report["diagnostics"]]


def _summarize(finding: Any) -> str:
    locations = [f"{span['source']}:{span['line']}" for span in finding["spans"][:1]]
    return " ".join((finding["severity"], finding["code"], *locations))


@pytest.mark.parametrize("values", ["connect-inject.yaml", "secure.yaml"])
def test_example_application_passes(values: str) -> None:
    assert check(str(ROOT / "examples" / values), str(ROOT / "examples/workloads")) == (0, [])


@pytest.mark.parametrize(
    "arguments", ["values.yaml apps/", "apps/a.yaml apps/b.yaml values.yaml", "-f values.yaml apps"]
)
def test_manifests_are_checked_together_against_the_values(arguments: str) -> None:
    write_files({"apps/a.yaml": make_deployment("web", account="other"), "apps/b.yaml": make_service("web")})
    assert check(*arguments.split()) == (1, ["error pod-account-mismatch apps/a.yaml:16"])


def test_standard_input_is_read() -> None:
    assert check("-f", "values.yaml", "-", stdin=OTHER_ACCOUNT) == (1, ["error pod-account-mismatch <stdin>:16"])


def test_checks_that_need_values_are_skipped_and_counted() -> None:
    result = run_chartgen("check", "-", "-v", stdin=OTHER_ACCOUNT)
    assert result.returncode == 0
    assert "that would need the Helm values" in result.stderr and "  pod-account-mismatch" in result.stderr
    assert "values are valid" not in result.stderr


def test_invalid_value_skips_only_the_checks_that_read_it() -> None:
    write_files({"values.yaml": "global: {acls: {manageSystemACLs: [1]}}\n", "app.yaml": OTHER_ACCOUNT + TYPO})
    in_manifests = [finding for finding in check("values.yaml", "app.yaml")[1] if "app.yaml" in finding]
    assert in_manifests == ["error resource-field-unknown app.yaml:33"]


def test_compiled_chart_stands_for_the_values() -> None:
    write_files({"app.yaml": OTHER_ACCOUNT})
    assert run_chartgen("build", "-f", "values.yaml").returncode == 0
    for chart in (["charts/consul-0.1.0.tgz"], ["charts/consul/0.1.0"], ["-f", "charts/consul-0.1.0.tgz"]):
        assert check(*chart, "app.yaml") == (1, ["error pod-account-mismatch app.yaml:16"])


def test_build_file_lists_manifests_for_each_chart() -> None:
    charts = "charts:\n- {name: 'c-{c}', values: ['{c}/values.yaml'], manifests: ['{c}/apps']}\n"
    write_files({"chartgen.yaml": charts, "eu/values.yaml": ACLS, "us/values.yaml": "{}"})
    write_files({"eu/apps/web.yaml": OTHER_ACCOUNT, "us/apps/web.yaml": OTHER_ACCOUNT})
    assert check() == check(".") == (1, ["error pod-account-mismatch eu/apps/web.yaml:16"])
    assert check("--chart", "c-us") == (0, [])


def test_build_file_without_charts_lists_manifests() -> None:
    write_files({"chartgen.yaml": "manifests: ['apps/*.yaml']\n", "apps/web.yaml": TYPO})
    assert check() == (1, ["error resource-field-unknown apps/web.yaml:6"])
    write_files({"chartgen.yaml": "manifests: [missing]\n"})
    assert check() == (2, ["error file-not-found missing:1"])


def test_discovered_manifests_never_fail() -> None:
    write_files({"apps/web.yaml": OTHER_ACCOUNT, "apps/broken.yaml": f"{TYPO}  x: [\n"})
    expected = ["warning yaml-syntax apps/broken.yaml:7", "warning pod-account-mismatch apps/web.yaml:16"]
    assert check(".", "--fail-on", "warning") == (0, expected)


def test_discovered_manifests_are_checked_against_what_all_values_agree_on() -> None:
    write_files({"consul-dev.yaml": "connectInject: {logLevel: debug}\n", "apps/web.yaml": OTHER_ACCOUNT + TYPO})
    assert check(".") == (0, ["warning resource-field-unknown apps/web.yaml:33"])


def test_hook_for_values_still_skips_manifests() -> None:
    write_files({"consul-defaults.yaml": TYPO})
    assert check("--skip-others", "consul-defaults.yaml") == (0, [])


def test_rendered_chart_is_not_taken_for_an_application() -> None:
    rendered = run_chartgen("render", "-f", "values.yaml").stdout
    code, findings = check("-", stdin=rendered)
    assert code == 1 and "several-documents" in findings[0]


@pytest.mark.parametrize(
    "content",
    [
        TYPO.replace("\n", "\r\n").encode("utf-8-sig"),
        TYPO.encode("utf-16"),
        f"# comment\n---\n{TYPO}...\n---\n".encode(),
        json.dumps(yaml.safe_load(TYPO), indent="\t").encode(),
        json.dumps({"apiVersion": "v1", "kind": "List", "items": [yaml.safe_load(TYPO)]}).encode(),
        "".join(f"{json.dumps(data, indent=2)}\n" for data in yaml.safe_load_all(make_service("a") + TYPO)).encode(),
    ],
    ids=["windows", "powershell", "empty-documents", "json", "list", "jq"],
)
def test_files_are_read_as_people_save_them(content: bytes) -> None:
    code, findings = check("-", stdin=content)
    assert code == 1 and [finding.split()[1] for finding in findings] == ["resource-field-unknown"]


def test_syntax_error_does_not_hide_other_documents() -> None:
    write_files({"app.yaml": f"{make_service('web')}  bad: a: b\n{TYPO}"})
    assert check("app.yaml") == (1, ["error yaml-syntax app.yaml:9", "error resource-field-unknown app.yaml:15"])


def test_templates_are_skipped_and_never_pass_alone() -> None:
    write_files({"apps/web/Chart.yaml": "apiVersion: v2\nname: web\n", "apps/web/templates/a.yaml": HELM_TEMPLATE})
    assert check("values.yaml", "apps") == (2, ["error nothing-checked"])
    write_files({"apps/service.yaml": make_service("web")})
    result = run_chartgen("check", "values.yaml", "apps")
    assert result.returncode == 0 and "skipped 1 template" in result.stderr


def test_findings_can_be_ignored() -> None:
    comment = "# chartgen: ignore[resource-field-unknown]"
    on_line, on_parent = TYPO.replace("}", f"}}  {comment}"), make_resource("Mesh", "mesh", f"{comment}\n  tsl: {{}}")
    unused = make_resource("ServiceDefaults", "api", f"{{}}  {comment}")
    write_files({"a.yaml": on_line + on_parent + unused, "b.yaml": TYPO.replace("web", "db")})
    assert check("values.yaml", "a.yaml", "b.yaml") == (
        1,
        ["warning ignore-unused a.yaml:19", "error resource-field-unknown b.yaml:6"],
    )
    assert check("b.yaml", "--ignore", "resource-*") == (0, [])
    assert check("b.yaml", "--lenient") == (0, ["warning resource-field-unknown b.yaml:6"])


@pytest.mark.parametrize("report_format", FORMATS)
def test_every_format_has_the_location_but_no_secret(report_format: str) -> None:
    write_files({"app.yaml": make_resource("ServiceDefaults", "web", "{password: hunter2hunter2hunter2}")})
    result = run_chartgen("check", "app.yaml", "--format", report_format)
    assert result.returncode == 1 and "app.yaml" in result.stdout and "resource-field-unknown" in result.stdout
    assert "hunter2" not in result.stdout + result.stderr


def test_values_alone_load_no_manifest_code() -> None:
    command = [sys.executable, "-X", "importtime", "-m", "chartgen", "check", "--ignore", "pod-*", "values.yaml"]
    imports = subprocess.run(command, capture_output=True, text=True, check=True).stderr
    assert "chartgen.rules" in imports and "chartgen.mesh" not in imports


def test_empty_pipe_fails_but_an_empty_directory_or_layer_passes() -> None:
    Path("empty").mkdir()
    write_files({"layer.yaml": ""})
    assert check("-f", "values.yaml", "-") == (2, ["error nothing-checked <stdin>:1"])
    assert check("values.yaml", "empty") == (0, ["warning nothing-checked empty:1"])
    assert check("-f", "-", "values.yaml")[0] == check("-f", "values.yaml", "layer.yaml")[0] == 0


def test_value_from_an_inline_patch_is_located_in_the_kustomization() -> None:
    patch = "- target: {kind: ServiceDefaults}\n  patch: '[{op: replace, path: /spec/protocol, value: udp}]'\n"
    write_files({"base/web.yaml": make_resource("ServiceDefaults", "web", "{protocol: http}")})
    write_files({"base/kustomization.yaml": f"resources: [web.yaml]\npatches:\n{patch}"})
    assert check("values.yaml", "base") == (1, ["error resource-rejected base/kustomization.yaml:3"])


@pytest.mark.parametrize(
    ("version", "manifest", "code"),
    [
        ("0.23.1", make_deployment("web"), "pod-service-missing"),
        ("0.34.1", make_deployment("web", connect_service_protocol="http"), "annotation-unsupported"),
        (
            "0.49.8",
            make_resource("ServiceResolver", "web", "{failover: {'*': {datacenters: [b]}}}"),
            "feature-disabled",
        ),
        ("1.9.0", make_resource("TerminatingGateway", "edge"), "terminating-gateways-disabled"),
    ],
)
def test_rules_of_later_versions_do_not_apply_to_a_pinned_chart(version: str, manifest: str, code: str) -> None:
    write_files({"values.yaml": "{}", "app.yaml": manifest})
    assert code in str(check("values.yaml", "app.yaml"))
    assert code not in str(check("--chart-version", version, "values.yaml", "app.yaml"))


@pytest.mark.parametrize(
    "files",
    [
        {"install.sh": "helm install consul hashicorp/consul --version 1.6.3 -f values.yaml\n"},
        {
            "values.yaml": "global: {imageK8S: 'hashicorp/consul-k8s-control-plane:1.0.2'}\nconnectInject: {enabled: true}"
        },
    ],
)
def test_search_applies_the_pinned_version_to_manifests(files: dict[str, str]) -> None:
    ports = "          ports: [{name: a, containerPort: 80}, {name: b, containerPort: 81}]\n"
    write_files({"app.yaml": make_deployment("web") + ports + make_service("web")})
    assert "multiport-disabled" in str(check("."))
    write_files(files)
    assert "multiport-disabled" not in str(check("."))


def test_search_checks_a_gateway_of_consuls_class() -> None:
    gateway = "apiVersion: gateway.networking.k8s.io/v1alpha2\nkind: Gateway\nmetadata: {name: edge}\n"
    write_files({"gateway.yaml": f"{gateway}spec: {{gatewayClassName: consul}}\n", "app.yaml": TYPO})
    assert "warning resource-kind-unknown gateway.yaml:1" in check(".")[1]


def test_values_inside_the_passed_directory_are_checked_once_and_apply_to_all_pods() -> None:
    pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: debug}\nspec: {containers: [{name: a, image: a}]}\n"
    values = "connectInject: {default: true}\nserver: {replicas: 2}\n"
    write_files(
        {"k8s/consul-values.yaml": values, "k8s/pod.yaml": pod, "k8s/proxy.yaml": make_resource("Mesh", "mesh")}
    )
    for name in ("k8s/consul-values.yaml", "./k8s/consul-values.yaml"):
        codes = [finding.split()[1] for finding in check(name, "k8s")[1]]
        assert codes.count("server-replicas-even") == codes.count("pod-service-missing") == 1


def test_summary_names_the_discovered_values() -> None:
    write_files({"apps/web.yaml": OTHER_ACCOUNT})
    assert "checked against the values in values.yaml" in run_chartgen("check", ".").stderr


def test_search_keeps_the_values_of_a_self_contained_directory_to_itself() -> None:
    Path("values.yaml").unlink()
    write_files({"a/consul/consul-values.yaml": ACLS, "b/web.yaml": OTHER_ACCOUNT + TYPO})
    assert "pod-account-mismatch b/web.yaml" in str(check("."))
    write_files({"a/apps/web.yaml": OTHER_ACCOUNT})
    assert sorted(finding for finding in check(".")[1] if "web.yaml" in finding) == [
        "warning pod-account-mismatch a/apps/web.yaml:16",
        "warning resource-field-unknown b/web.yaml:33",
    ]


def test_search_does_not_check_the_values_again_for_manifests(monkeypatch: pytest.MonkeyPatch) -> None:
    script = "helm install consul hashicorp/consul --version 1.6.3\n"
    write_files({"values.yaml": f"{ACLS}server: {{replicas: x}}\n", "install.sh": script})
    run_pipeline = Mock(side_effect=pipeline.run_pipeline)
    monkeypatch.setattr(pipeline, "run_pipeline", run_pipeline)
    check(".")
    without_manifests = run_pipeline.call_count
    write_files({"web.yaml": OTHER_ACCOUNT})
    assert "pod-account-mismatch" in str(check("."))
    assert run_pipeline.call_count == 2 * without_manifests > 0


def test_gateway_api_version_is_unchecked_if_the_crd_is_not_the_charts() -> None:
    route = "apiVersion: gateway.networking.k8s.io/v1alpha2\nkind: HTTPRoute\nmetadata: {name: web}\nspec: {}\n"
    crd = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\n"
    write_files({"route.yaml": route, "crd.yaml": f"{crd}metadata: {{name: httproutes.gateway.networking.k8s.io}}\n"})
    warning = "warning resource-kind-unknown route.yaml:1"
    assert warning in check("values.yaml", "route.yaml")[1]
    assert warning not in check("values.yaml", "route.yaml", "crd.yaml")[1]
    assert warning not in check("--chart-version", "0.49.1", "values.yaml", "route.yaml")[1]


@pytest.mark.parametrize(("version", "advice"), [("0.49.1", "/quitquitquit"), ("1.4.3", ":20600/graceful_shutdown")])
def test_hint_for_a_job_fits_the_pinned_chart(version: str, advice: str) -> None:
    job = make_deployment("web").replace("apps/v1", "batch/v1").replace("Deployment", "Job")
    write_files({"values.yaml": "connectInject: {enabled: true}\n", "job.yaml": job})
    report = run_chartgen("check", "--format", "json", "--chart-version", version, "values.yaml", "job.yaml").stdout
    (hint,) = (item["hint"] for item in json.loads(report)["diagnostics"] if item["code"] == "job-never-completes")
    assert advice in hint and f"not verified for chart {version}" in hint
