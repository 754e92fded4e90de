"""Sequences of builds in one directory, as users run them."""

import json
import re
import subprocess

import pytest
import yaml12

from tests.support.commands import run_chartgen

pytestmark = pytest.mark.slow

STAGING = "global: {datacenter: staging}\nserver: {replicas: 3}\n"
PRODUCTION = "global: {datacenter: production}\nserver: {replicas: 5}\n"


def build(folder, *options):
    """Build a chart, and return its JSON data with the finding codes."""
    done = run_chartgen("build", *options, "--format", "json", cwd=folder)
    assert done.returncode == 0, done.stderr + done.stdout
    answer = json.loads(done.stdout)
    return {**answer["chart"], "codes": [finding["code"] for finding in answer["diagnostics"]]}


def test_second_cluster_gets_a_warning(tmp_path):
    (tmp_path / "staging.yaml").write_text(STAGING)
    (tmp_path / "production.yaml").write_text(PRODUCTION)
    assert build(tmp_path, "-f", "staging.yaml")["version"] == "0.1.0"
    done = run_chartgen("build", "-f", "production.yaml", cwd=tmp_path)
    assert "the datacenter changed from staging to production" in done.stderr
    assert "--name" in done.stderr and "chartgen.yaml" in done.stderr
    assert "helm upgrade" not in done.stdout
    assert run_chartgen("verify", "charts/consul-1.0.0.tgz", cwd=tmp_path).returncode == 0
    again = build(tmp_path, "-f", "production.yaml")
    assert (again["version"], again["written"], again["codes"]) == ("1.0.0", False, [])
    named = build(tmp_path, "-f", "staging.yaml", "--name", "consul-staging")
    assert (named["version"], named["codes"]) == ("0.1.0", [])


def get_next_command(done):
    """Return the command that a build or a comparison prints last."""
    return done.stdout.rstrip().splitlines()[-1].strip().partition("   # ")[0]


INSTALL = "helm install consul charts/consul-{}.tgz --namespace consul --create-namespace"
UPGRADE = "helm upgrade consul charts/consul-{}.tgz --namespace consul --reset-values"
PREFLIGHT = "chartgen preflight charts/consul-{}.tgz --namespace consul"
PREFLIGHT_OF_UNKNOWN_RELEASE = "chartgen preflight charts/consul-{}.tgz --release RELEASE --namespace NAMESPACE"


def test_each_build_prints_a_safe_next_command(tmp_path):
    """The running version is unknown, so an upgrade starts with a preflight, even after a rebuild."""
    commands = []
    for server in ("{}", "{}", "{storage: 20Gi}", "{storage: 20Gi}", "{storage: 20Gi, logLevel: debug}"):
        (tmp_path / "values.yaml").write_text(f"server: {server}\n")
        commands.append(get_next_command(run_chartgen("build", "-f", "values.yaml", cwd=tmp_path)))
    install = INSTALL.format("0.1.0")
    assert commands == [install, install, *map(PREFLIGHT_OF_UNKNOWN_RELEASE.format, ("1.0.0", "1.0.0", "1.0.1"))]


def render_running_release(folder, *options):
    return run_chartgen("render", *options, "--namespace", "consul", cwd=folder).stdout


@pytest.mark.parametrize(
    ("replaced", "command", "warning"),
    [
        ((), UPGRADE, ""),
        ((":2.1", ":1.21"), PREFLIGHT, "1.21 → 2.1 must go through 2.0"),
        (("10Gi", "5Gi"), PREFLIGHT, "the PVCs must grow from 5Gi to 10Gi"),
    ],
    ids=["the same", "an older Consul", "smaller volumes"],
)
def test_build_with_a_baseline_prints_the_same_command_as_diff(replaced, command, warning, tmp_path):
    (tmp_path / "values.yaml").write_text("global: {name: consul}\n")
    manifests = render_running_release(tmp_path, "-f", "values.yaml")
    # only the image of the servers has a version of Consul itself
    (tmp_path / "running.yaml").write_text(manifests.replace(*replaced) if replaced else manifests)
    done = run_chartgen("build", "-f", "values.yaml", "--baseline", "running.yaml", "--consul", "2.1", cwd=tmp_path)
    assert get_next_command(done) == command.format("0.1.0")
    assert ("warning[harmful-upgrade]" in done.stderr, warning in done.stderr) == (bool(warning), True), done.stderr
    (tmp_path / "chartgen.yaml").write_text(
        "charts: [{name: consul, values: [values.yaml], baseline: running.yaml, output: fleet}]\n"
    )
    of_file = run_chartgen("build", cwd=tmp_path)
    assert get_next_command(of_file) == command.format("0.1.0").replace("charts/", "fleet/")
    assert ("warning[harmful-upgrade]" in of_file.stderr) == bool(warning)
    compared = run_chartgen("diff", "running.yaml", "charts/consul-0.1.0.tgz", "--namespace", "consul", cwd=tmp_path)
    assert (get_next_command(compared) == UPGRADE.format("0.1.0")) == (not warning)
    assert "helm upgrade" not in compared.stdout or not warning


def test_diff_without_a_release_suggests_installing(tmp_path):
    run_chartgen("build", "-f", "-", stdin="{}", cwd=tmp_path)
    done = run_chartgen("diff", "-", "charts/consul-0.1.0.tgz", "--namespace", "consul", stdin="", cwd=tmp_path)
    assert get_next_command(done) == INSTALL.format("0.1.0")
    assert "note[no-release]" in done.stderr and " removed" not in done.stdout


@pytest.mark.parametrize("command", ["build", "render", "images", "runbook uninstall"])
def test_forgotten_values_file_gets_a_warning(command, tmp_path):
    """The suggested command works and keeps the other options."""
    (tmp_path / "prometheus.yaml").write_text("scrape_configs: []\n")
    if command == "build":
        assert run_chartgen("build", cwd=tmp_path).returncode == 0
    (tmp_path / "consul-values.yaml").write_text(STAGING)
    done = run_chartgen(*command.split(), "--consul=2.1", cwd=tmp_path)
    assert (done.returncode, "warning: consul-values.yaml is not used" in done.stderr) == (0, True)
    (typed,) = re.findall(r"^  chartgen (.*)$", done.stderr, re.MULTILINE)
    assert "-f consul-values.yaml" in typed and typed.endswith("--consul=2.1")
    assert run_chartgen(*typed.split(), cwd=tmp_path).returncode == 0


def test_state_without_a_file_gives_a_warning(tmp_path):
    states = ("server.replicas=3", "server.replicas=5")
    assert run_chartgen("diff", *states, cwd=tmp_path).returncode == 0
    (tmp_path / "values.yaml").write_text(STAGING)
    done = run_chartgen("diff", *states, cwd=tmp_path)
    assert done.returncode == 0
    assert "warning[no-values]" in done.stderr and "values.yaml,server.replicas=5" in done.stderr


def test_stale_chart_is_built_with_the_command_in_its_hint(tmp_path):
    (tmp_path / "values.yaml").write_text(STAGING)
    check = ("build", "-f", "values.yaml", "--set", "server.logLevel=debug", "-o", "out", "--check")
    (typed,) = re.findall(r"run:\n +chartgen (.*)", run_chartgen(*check, cwd=tmp_path).stderr)
    assert run_chartgen(*typed.split(), cwd=tmp_path).returncode == 0
    assert run_chartgen(*check, cwd=tmp_path).returncode == 0


@pytest.mark.parametrize("folder", ["version", "none"])
def test_reported_directory_exists(folder, tmp_path):
    (tmp_path / "values.yaml").write_text(STAGING)
    built = build(tmp_path, "-f", "values.yaml", "--folder", folder)
    assert (tmp_path / built["folder"]).is_dir()
    done = run_chartgen("build", "-f", "values.yaml", "--folder", folder, "--bump", "patch", cwd=tmp_path)
    (place,) = re.findall("objects in (.*)", done.stdout)
    assert (tmp_path / place).exists()


def test_file_name_does_not_affect_the_version(tmp_path):
    for number, name in enumerate(("values.yaml", "values.yml", "other/values-2026-12-22.yaml")):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(f"connectInject: {{replicas: {2 * number + 3}}}\n")
        built = build(tmp_path, "-f", name)
        assert (built["version"], built["codes"]) == (f"0.1.{number}", [])


def test_renamed_file_with_the_same_values_gets_no_warning(tmp_path):
    (tmp_path / "values.yaml").write_text(STAGING)
    build(tmp_path, "-f", "values.yaml")
    (tmp_path / "values.yaml").rename(tmp_path / "consul.yaml")
    renamed = build(tmp_path, "-f", "consul.yaml")
    assert (renamed["version"], renamed["written"], renamed["codes"]) == ("0.1.0", False, [])
    # a comment changes only the description of the chart
    (tmp_path / "consul.yaml").write_text(f"# Ours\n{STAGING}")
    assert build(tmp_path, "-f", "consul.yaml")["codes"] == []
    (tmp_path / "consul.yaml").write_text(STAGING.replace("replicas: 3", "replicas: 5"))
    assert build(tmp_path, "-f", "consul.yaml")["codes"] == []


def test_additional_layer_counts_as_the_same_cluster(tmp_path):
    (tmp_path / "values.yaml").write_text(STAGING)
    (tmp_path / "more.yaml").write_text("server: {logLevel: debug}\n")
    build(tmp_path, "-f", "values.yaml")
    layered = build(tmp_path, "-f", "values.yaml", "-f", "more.yaml")
    assert (layered["version"], layered["codes"]) == ("0.1.1", [])


def test_checkout_path_does_not_affect_the_chart(tmp_path):
    digests = []
    for name in ("a", "b"):
        (tmp_path / name / "clusters").mkdir(parents=True)
        (tmp_path / name / "clusters" / "values.yaml").write_text(STAGING)
        digests.append(build(tmp_path / name, "-f", "./clusters/values.yaml")["digest"])
    assert digests[0] == digests[1]
    build(tmp_path, "-f", str(tmp_path / "a/clusters/values.yaml"))
    assert build(tmp_path, "-f", "a/clusters/values.yaml")["codes"] == []
    metadata = yaml12.parse_yaml((tmp_path / "charts/consul/0.1.0/Chart.yaml").read_text())
    assert metadata["annotations"]["chartgen/values-files"] == "values.yaml"


def git(folder, *arguments):
    identity = ("-c", "user.name=a", "-c", "user.email=a@example.com", "-c", "commit.gpgsign=false")
    return subprocess.run(["git", *identity, *arguments], cwd=folder, check=True, capture_output=True, text=True).stdout


def test_git_shows_only_the_lines_that_change(tmp_path):
    """Only the chart directory is committed, and each build starts from a fresh checkout."""
    (tmp_path / "values.yaml").write_text(STAGING)
    (tmp_path / "chartgen.yaml").write_text("charts: [{name: consul, values: [values.yaml], folder: name}]\n")
    (tmp_path / ".gitignore").write_text("charts/*.tgz\ncharts/index.yaml\n")
    git(tmp_path, "init", "-q")
    assert run_chartgen("build", cwd=tmp_path).returncode == 0
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "-qm", "first")
    git(tmp_path, "clean", "-fdxq")
    assert run_chartgen("build", "--check", cwd=tmp_path).returncode == 0
    (tmp_path / "values.yaml").write_text(STAGING + "connectInject: {replicas: 3}\n")
    assert run_chartgen("build", "--check", cwd=tmp_path).returncode == 1
    done = run_chartgen("build", cwd=tmp_path)
    assert "consul  0.1.1, patch bump from 0.1.0" in done.stdout
    changed = [line.split("\t") for line in git(tmp_path, "diff", "--numstat", "--", "charts").splitlines()]
    changed.remove([str(len(changed) - 1)] * 2 + ["charts/consul/SHA256SUMS"])
    assert len(changed) <= 8 and sum(int(added) for added, _, _ in changed) <= 30, changed
    assert git(tmp_path, "status", "--short", "--", "charts").count("??") == 0


def test_leftovers_of_a_branch_do_not_affect_main(tmp_path):
    """Git tracks only the chart directory, so the archives and index of an unmerged branch remain."""
    values = tmp_path / "values.yaml"
    values.write_text(STAGING)
    (tmp_path / ".gitignore").write_text("charts/*.tgz\ncharts/index.yaml\n")
    git(tmp_path, "init", "-q", "-b", "main")
    options = ("-f", "values.yaml", "--folder", "name")
    build(tmp_path, *options)
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "-qm", "first")
    git(tmp_path, "checkout", "-qb", "branch")
    values.write_text(STAGING + "connectInject: {replicas: 5}\n")
    assert build(tmp_path, *options)["version"] == "0.1.1"
    git(tmp_path, "commit", "-qam", "second")
    git(tmp_path, "checkout", "-q", "main")
    assert run_chartgen("build", *options, "--check", cwd=tmp_path).returncode == 0
    assert build(tmp_path, *options)["version"] == "0.1.0"
    # a different change gets the same version as in a fresh clone, with the changes since main
    values.write_text(STAGING + "connectInject: {replicas: 4}\n")
    built = build(tmp_path, *options)
    assert (built["version"], built["previous"]) == ("0.1.1", "0.1.0")
    assert any("spec.replicas from 1 to 4" in change["description"] for change in built["changes"])
    assert run_chartgen("build", *options, "--check", cwd=tmp_path).returncode == 0


def test_chart_directory_can_move(tmp_path):
    (tmp_path / "values.yaml").write_text(STAGING)
    build(tmp_path, "-f", "values.yaml")
    assert build(tmp_path, "-f", "values.yaml", "--folder", "name")["folder"] == "charts/consul"
    assert (tmp_path / "charts/consul/Chart.yaml").is_file()
    assert not (tmp_path / "charts/consul/0.1.0").exists()
    (tmp_path / "values.yaml").write_text(PRODUCTION)
    assert build(tmp_path, "-f", "values.yaml", "--folder", "name")["version"] == "1.0.0"
    assert 'version: "1.0.0"' in (tmp_path / "charts/consul/Chart.yaml").read_text()
    assert build(tmp_path, "-f", "values.yaml", "--folder", "none", "--bump", "patch")["version"] == "1.0.1"
    assert 'version: "1.0.0"' in (tmp_path / "charts/consul/Chart.yaml").read_text()
    refused = run_chartgen("build", "-f", "values.yaml", "--bump", "patch", cwd=tmp_path)
    assert refused.returncode == 2 and "--folder name" in refused.stderr
    assert (tmp_path / "charts/consul-0.1.0.tgz").is_file()
