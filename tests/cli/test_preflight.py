"""The `preflight` command, with a fake kubectl. tests/cluster/test_preflight.py uses real clusters."""

import json
import sys
from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen.report.formats import FORMATS
from tests.support import fake_kubectl
from tests.support.commands import Result, run_chartgen
from tests.support.json_output import parse_json_output

VALUES = "connectInject: {enabled: false}\nserver:\n  replicas: 3\n"
BROKEN = f"{VALUES}  priorityClassName: high\n"
CHART = "charts/consul-0.1.0.tgz"


class Project:
    """A directory with values.yaml, and a cluster behind the only kubectl on the PATH."""

    def __init__(self, directory: Path) -> None:
        self.directory, self._state = directory, directory / "cluster.json"
        self.kubectl = directory / "bin" / "kubectl"
        self.kubectl.parent.mkdir()
        self.kubectl.write_text(
            f'#!/bin/sh\nexec "{sys.executable}" -S "{fake_kubectl.__file__}" "{self._state}" "$@"\n'
        )
        self.kubectl.chmod(0o755)
        self.write("values.yaml", VALUES)

    def write(self, name: str, text: str) -> None:
        (self.directory / name).write_text(text, encoding="utf-8")

    def set_cluster(self, **state: Any) -> None:
        self._state.write_text(json.dumps(state))

    def install(self, *, consul: str | None = None, release_values: Any = None, **record: Any) -> None:
        """Store a release of values.yaml, with `release_values` as the values that were passed to Helm."""
        chart = chartgen.compile([self.directory / "values.yaml", release_values or {}], consul=consul)
        objects = [data for _, data in chart.objects("consul", "consul") if "helm.sh/hook" not in str(data["metadata"])]
        manifest = "\n---\n".join(map(json.dumps, objects))
        self.set_cluster(
            objects=objects, releases={"consul/consul": [{"manifest": manifest, "values": release_values, **record}]}
        )

    def run(self, *arguments: str) -> Result:
        return run_chartgen(*arguments, cwd=self.directory)

    def run_json(self, *arguments: str) -> dict[str, Any]:
        """Run a preflight; return its report with the finding codes and the exit code."""
        result = self.run("preflight", *arguments, "--format", "json")
        report = parse_json_output("preflight", result.stdout)
        return {**report, "codes": [finding["code"] for finding in report["diagnostics"]], "exit": result.returncode}

    def list_calls(self) -> list[str]:
        log = self.directory / "cluster.json.calls"
        return log.read_text().splitlines() if log.exists() else []


@pytest.fixture
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Project:
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    monkeypatch.delenv("HELM_DRIVER", raising=False)
    return Project(tmp_path)


def test_clean_preflight_names_the_cluster_first_and_the_commands_last(project: Project) -> None:
    result = project.run("preflight", "-f", "values.yaml", "-n", "mesh", "--context", "eu")
    lines = result.stdout.splitlines()
    assert (result.returncode, lines[0]) == (0, "context eu, server https://eu.example")
    assert lines[-2:] == [
        "  chartgen build -f values.yaml",
        f"  helm install consul {CHART} --namespace mesh --create-namespace --kube-context eu",
    ]
    calls = project.list_calls()
    assert len(calls) < 20 and all(call.endswith("--context eu") for call in calls)


@pytest.mark.parametrize("arguments", [("-f", "values.yaml", "--lenient"), (CHART,)])
def test_object_that_only_lenient_mode_accepts_is_an_error(project: Project, arguments: tuple[str, ...]) -> None:
    project.write("values.yaml", f"{VALUES}pods: {{defaults: {{env: [1]}}}}\n")
    assert project.run("build", "-f", "values.yaml", "--lenient").returncode == 0
    result = project.run("preflight", *arguments)
    assert (result.returncode, "error[refused-by-kubernetes]" in result.stdout + result.stderr) == (1, True)


def test_error_is_located_and_withholds_the_helm_command(project: Project) -> None:
    project.write("values.yaml", BROKEN)
    result = project.run("preflight", "-f", "values.yaml", "--context", "eu")
    assert result.returncode == 1
    for text in ("✗ PriorityClasses exist", "--> values.yaml:4:22", "kubectl --context eu create priorityclass high"):
        assert text in result.stdout
    assert result.stdout.endswith("Do not install yet. First resolve: priority-class-missing.\n")
    report = project.run_json("-f", "values.yaml", "--fail-on", "never")
    assert (report["exit"], report["preflights"][0]["commands"]) == (0, [])


@pytest.mark.slow
def test_ignored_check_is_not_shown_as_passed(project: Project) -> None:
    project.write("values.yaml", BROKEN.replace("high", "high  # chartgen: ignore[priority-class-missing]"))
    result = project.run("preflight", "-f", "values.yaml")
    assert result.returncode == 0 and "- PriorityClasses exist (ignored)" in result.stdout
    assert project.run("check", "values.yaml", "--fail-on", "warning").returncode == 0
    project.write("values.yaml", BROKEN)
    assert project.run_json("-f", "values.yaml", "--ignore", "priority-class-*")["codes"] == []


@pytest.mark.slow
@pytest.mark.parametrize("report_format", FORMATS)
def test_findings_appear_in_every_format(report_format: str, project: Project) -> None:
    project.write("values.yaml", BROKEN)
    result = project.run("preflight", "-f", "values.yaml", "--format", report_format, "--output-file", "report")
    assert (result.returncode, result.stdout) == (1, "")
    assert "priority-class-missing" in (project.directory / "report").read_text()


def test_forbidden_kind_affects_only_its_checks(project: Project) -> None:
    project.write("values.yaml", BROKEN)
    project.set_cluster(forbidden=["priorityclasses"])
    report = project.run_json("-f", "values.yaml", "--fail-on", "warning")
    statuses = {check["title"]: check["status"] for check in report["preflights"][0]["checks"]}
    assert statuses.pop("PriorityClasses exist") == "not checked" and {*statuses.values()} == {"passed"}
    assert (report["codes"], report["exit"]) == (["not-checked"], 1)


@pytest.mark.slow
def test_unreadable_release_is_an_error(project: Project) -> None:
    project.set_cluster(forbidden=["secrets"])
    report = project.run_json("-f", "values.yaml")
    assert "release-unreadable" in report["codes"] and (report["exit"], report["preflights"][0]["action"]) == (1, None)


@pytest.mark.slow
def test_call_that_hangs_is_not_checked(project: Project) -> None:
    project.set_cluster(slow=["storageclasses"])
    report = project.run_json("-f", "values.yaml", "--timeout", "3")
    assert any("no answer within 3 seconds" in finding["message"] for finding in report["diagnostics"])


def test_missing_kubectl_and_unreachable_cluster_exit_with_2(project: Project) -> None:
    project.set_cluster(unreachable=["fake"])
    report = project.run_json("-f", "values.yaml", "--fail-on", "never")
    assert (report["codes"], report["exit"]) == (["cluster-unreachable"], 2)
    assert project.run_json("--set", "server.replica=3")["codes"] == ["cluster-unreachable", "unknown-key"]
    project.kubectl.write_text("#!/bin/sh\necho 'error: current-context must exist' >&2\nexit 1\n")
    assert project.run_json("-f", "values.yaml")["codes"] == ["cluster-unreachable"]
    project.kubectl.unlink()
    report = project.run_json("-f", "values.yaml")
    assert (report["codes"], report["exit"]) == (["kubectl-missing"], 2)


def test_check_and_build_never_run_kubectl(project: Project) -> None:
    project.write("chartgen.yaml", "charts: [{name: consul, values: [values.yaml], context: eu}]\n")
    for command in ("check", "check values.yaml", "check .", "build -f values.yaml -o other", "build"):
        result = project.run(*command.split())
        assert result.returncode == 0, result
    assert f"chartgen preflight {CHART} --namespace consul --context eu" in result.stdout
    assert project.list_calls() == []


@pytest.mark.slow
def test_built_chart_accepts_only_install_time_values(project: Project) -> None:
    project.run("build", "-f", "values.yaml", "--late", "server.priorityClassName")
    (finding,) = project.run_json(CHART, "--set", "server.priorityClassName=high")["diagnostics"]
    assert (finding["code"], finding["spans"][0]["source"][:5]) == ("priority-class-missing", "--set")
    assert project.run_json(CHART, "--set", "server.replicas=5")["codes"] == ["value-baked-in"]
    assert project.run("preflight", CHART, "--lenient").returncode == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release_values", "arguments", "flags"),
    [
        ({"server": {"replicas": 5}}, (), ""),
        (
            {"server": {"replicas": 5}},
            ("--set", "server.replicas=5"),
            " --reset-then-reuse-values --set server.replicas=5",
        ),
        ({"server": {"replicas": 5}, "ui": {"enabled": False}}, (), " --reset-values --set-json server.replicas=5"),
    ],
)
def test_upgrade_keeps_the_install_time_values(
    release_values: Any, arguments: Any, flags: str, project: Project
) -> None:
    project.run("build", "-f", "values.yaml", "--late", "server.replicas")
    project.install(release_values=release_values)
    (result,) = project.run_json(CHART, *arguments)["preflights"]
    assert result["commands"] == [f"helm upgrade consul {CHART} --namespace consul{flags}"]
    assert "spec.replicas" not in json.dumps(result["difference"])


@pytest.mark.slow
def test_secrets_of_the_release_are_never_printed(project: Project) -> None:
    token = "3f2a9c1e-7b4d-4e8a-9c6f-1d2e3f4a5b6c"
    project.run("build", "-f", "values.yaml", "--late", "server.extraConfig")
    config = json.dumps({"acl": {"tokens": {"agent": token}}})
    project.install(release_values={"server": {"extraConfig": config}, "ui": {"enabled": False}})
    kept = project.run("preflight", CHART, "--verbose")
    assert "Replace FILE with a values file that sets server.extraConfig" in kept.stdout, kept
    dropped = project.run("preflight", "-f", "values.yaml", "--verbose")
    assert "ConfigMap/" in dropped.stdout and token not in str((kept, dropped))


def test_command_with_a_redacted_secret_says_so(project: Project) -> None:
    token = "3f2a9c1e-7b4d-4e8a-9c6f-1d2e3f4a5b6c"
    result = project.run("preflight", "-f", "values.yaml", "--set", f"server.extraEnvironmentVars.HTTP_TOKEN={token}")
    assert "Secrets are redacted" in result.stdout and token not in str(result)


def test_upgrade_with_manual_steps_withholds_the_helm_command(project: Project) -> None:
    project.install()
    arguments = (
        "-f",
        "values.yaml",
        "--set",
        "global.domain=example",
        "--ignore",
        "servers-unhealthy,rollout-unfinished",
    )
    report = project.run_json(*arguments)
    assert (report["codes"], report["exit"]) == (["upgrade-needs-steps"], 1)
    result = project.run("preflight", *arguments)
    assert result.returncode == 1 and result.stdout.splitlines()[-1].startswith("Do not upgrade yet. Follow the steps")
    assert "RELEASE" not in result.stdout
    assert project.run_json(*arguments, "--ignore", "upgrade-needs-steps")["preflights"][0]["commands"]


@pytest.mark.slow
def test_upgrade_that_only_needs_a_review_prints_the_helm_command(project: Project) -> None:
    project.install()
    ingress = ("--set", "ui.ingress.enabled=true,ui.ingress.hosts[0].host=ui.example.com")
    result = project.run("preflight", "-f", "values.yaml", *ingress, "--ignore", "servers-unhealthy,rollout-unfinished")
    assert result.returncode == 0 and result.stdout.splitlines()[-1].startswith("  helm upgrade"), result
    assert "warning[upgrade-needs-review]" in result.stdout and "major version" not in result.stdout


def test_finding_about_an_install_time_value_names_the_release(project: Project) -> None:
    project.write("values.yaml", BROKEN)
    project.install(release_values={"server": {"priorityClassName": "higher"}})
    report = project.run_json("-f", "values.yaml", "--late", "server.priorityClassName")
    (finding,) = (finding for finding in report["diagnostics"] if finding["code"] == "priority-class-missing")
    assert "server.priorityClassName was passed to Helm" in finding["message"] and not finding["spans"]


def test_unavailable_extension_api_does_not_stop_the_checks(project: Project) -> None:
    project.set_cluster(unavailable="metrics.k8s.io/v1beta1")
    assert project.run_json("-f", "values.yaml")["codes"] == []


@pytest.mark.slow
def test_values_follow_the_running_consul_version(project: Project) -> None:
    project.install(consul="1.21")
    (result,) = project.run_json("-f", "values.yaml")["preflights"]
    assert result["commands"][0] == "chartgen build -f values.yaml --consul 1.21"
    assert "upgrade-unsafe" in project.run_json("-f", "values.yaml", "--consul", "2.1")["codes"]


@pytest.mark.slow
def test_uninstalled_release_with_history_is_replaced(project: Project) -> None:
    project.set_cluster(releases={"consul/consul": [{"manifest": "", "values": None, "status": "uninstalled"}]})
    assert project.run_json("-f", "values.yaml")["preflights"][0]["commands"][-1].endswith(" --replace")


@pytest.mark.slow
def test_fleet_is_checked_on_the_context_of_each_chart(project: Project) -> None:
    for name, values in (("eu", VALUES), ("us", BROKEN), ("down", VALUES)):
        project.write(f"cluster-{name}.yaml", values)
    entry = "{name: 'consul-{name}', values: ['cluster-{name}.yaml'], context: 'eks-{name}'}"
    project.write("chartgen.yaml", f"charts: [{entry}, {{name: lost, values: [values.yaml]}}]\n")
    project.set_cluster(unreachable=["eks-down"])
    report = project.run_json()
    assert {finding["code"]: finding["charts"] for finding in report["diagnostics"]} == {
        "cluster-unreachable": ["consul-down"], "priority-class-missing": ["consul-us"], "context-missing": ["lost"],
    }  # fmt: skip
    helm = "helm install consul charts/consul-eu-0.1.0.tgz --namespace consul --create-namespace --kube-context eks-eu"
    assert [result["commands"] for result in report["preflights"]] == [
        [],
        ["chartgen build --chart consul-eu", helm],
        [],
        [],
    ]
    text = project.run("preflight", "--chart", "consul-?u", "--chart", "consul-us")
    assert text.returncode == 1 and helm in text.stdout and "2 charts: 1 passed, 1 failed" in text.stderr
    assert project.run_json("-f", "cluster-eu.yaml")["preflights"][0]["context"] == "eks-eu"
