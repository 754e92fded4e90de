"""`diff` names the manifests that an upgrade breaks."""

from pathlib import Path

import pytest

from tests.support.commands import run_chartgen
from tests.support.mesh import make_deployment, make_resource, make_service
from tests.support.repository import commit, git, write_files

PORTS = "          ports: [{name: a, containerPort: 80}, {name: b, containerPort: 81}]\n"
BUILD_FILE = "charts: [{name: consul, values: [values.yaml], manifests: [apps], consul: '%s'}]\n"
BROKEN = "apps/web.yaml:20: Deployment/web: the pod will be rejected"


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    others = make_deployment("api") + make_service("api") + make_resource("Mesh", "already-wrong")
    write_files({"values.yaml": "{}", "apps/web.yaml": make_deployment("web") + PORTS + make_service("web")})
    write_files({"apps/others.yaml": others})


def test_only_new_findings_are_listed_and_fail_the_gate() -> None:
    not_annotated = make_deployment("job").replace('consul.hashicorp.com/connect-inject: "true"', "team: a")
    write_files({"apps/job.yaml": f"{not_annotated}      securityContext: {{runAsUser: 5995}}\n{make_service('job')}"})
    states = ("values.yaml", "values.yaml,connectInject.default=true", "--fail-on", "loses-data")
    assert run_chartgen("diff", *states).returncode == 0
    result = run_chartgen("diff", *states, "--manifests", "apps")
    assert result.returncode == 1 and "1 object will be invalid" in result.stdout
    assert "Deployment/job" in result.stdout and "already-wrong" not in result.stdout


def test_running_release_without_values_is_compared() -> None:
    running = run_chartgen("render", "-f", "values.yaml", "--consul", "2.0").stdout
    result = run_chartgen("diff", "-", "values.yaml", "--consul", "2.1", "--manifests", "apps", stdin=running)
    assert BROKEN in result.stdout and "Deployment/api" not in result.stdout


def test_manifests_of_changed_charts_are_listed() -> None:
    git("init", "--quiet")
    commit({"chartgen.yaml": BUILD_FILE % "2.0"})
    write_files({"chartgen.yaml": BUILD_FILE % "2.1"})
    assert BROKEN in run_chartgen("diff", "--changed-since", "HEAD", "--format", "json").stdout


def test_unreadable_manifest_fails_the_comparison() -> None:
    write_files({"apps/broken.yaml": f"{make_service('db')}  bad: a: b\n"})
    result = run_chartgen("diff", "values.yaml", "values.yaml", "--manifests", "apps")
    assert result.returncode == 1 and "apps/broken.yaml:9" in result.stderr


def test_workload_without_a_namespace_is_listed_only_if_more_namespaces_are_excluded() -> None:
    narrow, warning = "values.yaml,connectInject.k8sAllowNamespaces={shop}", "Deployment/api: the pod will not get"
    assert warning in run_chartgen("diff", "values.yaml", narrow, "--manifests", "apps").stdout
    assert warning not in run_chartgen("diff", narrow, "values.yaml", "--manifests", "apps").stdout
