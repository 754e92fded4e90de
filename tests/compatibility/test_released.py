"""Calls recorded with each released commit keep working, and what it stored keeps opening."""

import dataclasses
import json
import pickle
import shutil

import pytest
import yaml

import chartgen
from chartgen.chart import checksums, index
from tests.compatibility.record import observe
from tests.support.commands import read_tree, run_chartgen
from tests.support.paths import TESTS

DATA = TESTS / "data"
# each release's directory, with how `verify` names it
RELEASES = {
    "0.1.0": "chartgen 0.1.0 (commit 3bb8a56)",
    "0.2.0-d029a6f7": "chartgen 0.2.0 (commit d029a6f7)",
    "0.2.0-44062cab": "chartgen 0.2.0 (commit 44062cab)",
}
RECORDED = {release: json.loads((DATA / release / "calls.json").read_text()) for release in RELEASES}
EAST = "charts/consul-east-0.1.0.tgz"


@pytest.fixture(params=RELEASES)
def project(request, tmp_path):
    return shutil.copytree(DATA / request.param, tmp_path / request.param)


@pytest.mark.slow
@pytest.mark.parametrize("call", sorted({call for calls in RECORDED.values() for call in calls}))
def test_recorded_call_has_its_exit_code_keys_and_files(call, tmp_path):
    now = observe(call, run_chartgen, tmp_path)
    for release, calls in RECORDED.items():
        if then := calls.get(call):
            assert now["exitCode"] == then["exitCode"], release
            assert set(then["keys"]) - set(now["keys"]) == set(), release
            assert set(then["files"]) - set(now["files"]) == set(), release


def test_this_version_differs_from_every_released_one():
    assert chartgen.__version__ not in {release.partition("-")[0] for release in RELEASES}


def test_verify_names_the_compiler_and_claims_no_difference(project):
    result = run_chartgen("verify", EAST, cwd=project)
    assert result.returncode == 1
    assert f"error[made-by-another]: this chart was built by {RELEASES[project.name]}" in result.stderr
    assert "chart-differs" not in result.stdout + result.stderr


def test_build_keeps_stored_charts_and_their_consul_version(project):
    archives = {name: content for name, content in read_tree(project).items() if name.endswith(".tgz")}
    result = run_chartgen("build", "--bump", "patch", cwd=project)
    assert result.returncode == 0, result.stderr
    assert archives.items() <= read_tree(project).items()
    for new, old in index.read_index(project / "charts").entries.values():
        assert (new["version"], old["version"]) == ("0.1.1", "0.1.0")
        assert old["appVersion"].startswith(new["annotations"]["chartgen/consul"])


def test_stored_chart_can_be_compared(project):
    result = run_chartgen("diff", EAST, "clusters/east.yaml,server.storage=20Gi", "--fail-on", "refused", cwd=project)
    assert (result.returncode, "The upgrade will be rejected" in result.stdout) == (1, True), result.stdout


@pytest.mark.parametrize("release", RELEASES)
def test_pickled_findings_load(release):
    finding = pickle.loads((DATA / release / "findings.pickle").read_bytes())[0]
    assert (finding.code, finding.severity, finding.fix.to) == ("unknown-key", "error", "replicas")


@pytest.mark.parametrize("values", [{"server": {"replicas": 2}}, {"server": {"replica": 3}}])
def test_findings_are_plain_data(values):
    try:
        findings = chartgen.compile(values).diagnostics
    except chartgen.Rejected as rejected:
        findings = rejected.diagnostics
    assert findings[0].hint
    for finding in findings:
        assert type(finding) is chartgen.Diagnostic
        assert yaml.safe_load(yaml.safe_dump([finding.message, finding.hint])) == [finding.message, finding.hint]
        fields = json.loads(json.dumps(dataclasses.asdict(finding)))
        assert fields["fix"] == fields["mend"]
        assert dataclasses.replace(finding, code="other").fix == finding.fix
        assert dataclasses.replace(finding, fix=None).mend is dataclasses.replace(finding, mend=None).fix is None


@pytest.mark.parametrize(
    ("compiler", "is_altered", "code"),
    [
        (chartgen.__version__, False, "made-by-another"),
        (chartgen.__version__, True, "chart-differs"),
        ("9.0.0", False, "made-by-another"),
        ("9.0.0", True, "chart-differs"),
    ],
)
def test_verify_distinguishes_another_compiler_from_tampering(tmp_path, compiler, is_altered, code):
    chart = chartgen.compile({"connectInject": {"enabled": False}})
    files = {name: text for name, text in chart.files.items() if name != checksums.FILE}
    files["Chart.yaml"] = files["Chart.yaml"].replace(f'"{chartgen.__version__}"', f'"{compiler}"')
    files["templates/server-service.yaml"] += "# as another compiler writes it\n"
    files[checksums.FILE] = checksums.format_checksums(files)
    if is_altered:
        files["templates/server-service.yaml"] += "# edited\n"
    for name in files:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(files[name])
    result = run_chartgen("verify", ".", "--format", "json", cwd=tmp_path)
    assert result.returncode == 1
    assert {finding["code"] for finding in json.loads(result.stdout)["diagnostics"]} == {code}


def test_defaults_beside_values_warn_unless_they_would_replace_the_values(tmp_path):
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    for _ in range(2):
        result = run_chartgen("build", cwd=tmp_path)
        assert (result.returncode, "warning: values.yaml is not used" in result.stderr) == (0, True)
    assert run_chartgen("build", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    before = read_tree(tmp_path)
    result = run_chartgen("build", cwd=tmp_path)
    assert (result.returncode, "  chartgen build -f values.yaml\n" in result.stderr) == (2, True)
    assert read_tree(tmp_path) == before
