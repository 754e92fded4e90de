"""`check` succeeds only if it checked something, and always writes its report."""

from pathlib import Path

import pytest

from chartgen.report.formats import FORMATS
from tests.support.commands import run_chartgen
from tests.support.repository import FLEET, write_files

TYPO = "server:\n  replicas: 3\n  storge: 10Gi\n"
VALID = "connectInject: {enabled: true}\n"
PEERING = "global: {peering: {enabled: true}}\nmeshGateway: {enabled: true}\n"
TLS = "global: {tls: {enabled: true}}\n"

pytestmark = pytest.mark.usefixtures("in_tmp_path")


@pytest.mark.parametrize("arguments", [(".",), ("--skip-others", "deploy/values.yaml")])
def test_plausible_file_is_checked_but_not_written(arguments: tuple[str, ...]) -> None:
    write_files({"deploy/values.yaml": TYPO})
    result = run_chartgen("check", *arguments)
    assert (result.returncode, "deploy/values.yaml:3:3" in result.stdout) == (1, True)
    run_chartgen("fix", *arguments)
    assert Path("deploy/values.yaml").read_text() == TYPO


@pytest.mark.parametrize("report_format", FORMATS)
def test_checking_nothing_fails_with_a_report(report_format: str) -> None:
    write_files({"vault/values.yaml": TYPO})
    result = run_chartgen("check", "--fail-on", "never", "--format", report_format, "--output-file", "report", ".")
    assert result.returncode == 2
    report = Path("report").read_text()
    assert "nothing-checked" in report
    assert "file-skipped" in report and "vault/values.yaml" in report


@pytest.mark.parametrize("text", ["server: {replicas: 3, xyzzy: 1}\n", VALID + "sops: {version: 3.9.0}\n"])
def test_doubtful_file_is_reported_as_skipped(text: str) -> None:
    write_files({"consul.yaml": VALID, "deploy/values.yaml": text})
    result = run_chartgen("check", "--fail-on", "warning", ".")
    assert (result.returncode, "deploy/values.yaml was not checked" in result.stdout) == (0, True)
    assert run_chartgen("check", "--ignore", "file-skipped", ".").stdout == ""


def test_hook_passes_on_files_of_other_charts_and_writes_its_report() -> None:
    write_files({"apps/redis/values.yaml": TYPO, "web/values.yaml": "replicaCount: 2\n"})
    files = ("apps/redis/values.yaml", "web/values.yaml")
    assert (
        run_chartgen("check", "--skip-others", "--format", "junit", "--output-file", "report", *files).returncode == 0
    )
    assert "apps/redis/values.yaml was not checked" in Path("report").read_text()


@pytest.mark.parametrize("command", ["check", "images"])
def test_empty_pipe_fails(command: str) -> None:
    result = run_chartgen(command, "-", stdin="")
    assert (result.returncode, "error[nothing-checked]: <stdin> is empty" in result.stdout + result.stderr) == (2, True)


@pytest.mark.parametrize("command", ["fix", "tidy", "migrate"])
def test_dry_run_without_a_file_fails(command: str) -> None:
    write_files({"deploy/values.yaml": TYPO})
    result = run_chartgen(command, "--diff", ".")
    assert (result.returncode, "nothing-checked" in result.stderr) == (2, True)
    assert run_chartgen(command, "--diff", "--skip-others", "deploy/values.yaml").returncode == 0


def test_usage_error_replaces_an_outdated_report() -> None:
    write_files({**FLEET, "report": "outdated"})
    assert run_chartgen("check", "--chart", "eu-*", "--format", "sarif", "--output-file", "report").returncode == 2
    assert "has no chart named eu-*" in Path("report").read_text()


@pytest.mark.parametrize(
    ("command", "code"), [("check", 2), ("check .", 2), ("check --shard 1/2", 2), ("build --check", 2), ("build", 0)]
)
def test_patterns_that_define_no_chart_fail_a_check(command: str, code: int) -> None:
    write_files({"chartgen.yaml": 'charts: [{name: "c-{c}", values: [{file: "x/{c}.yaml", optional: true}]}]\n'})
    result = run_chartgen(*command.split())
    assert (result.returncode, "defines no charts" in result.stdout + result.stderr) == (code, True)


@pytest.mark.parametrize(("project", "path"), [(".", "."), (".", "clusters"), ("deploy", ".")])
def test_layers_in_a_directory_are_checked_as_charts(project: str, path: str) -> None:
    def write_layers(base: str, cluster: str) -> None:
        files = {"chartgen.yaml": FLEET["chartgen.yaml"], "base.yaml": base, "clusters/a.yaml": cluster}
        write_files({f"{project}/{name}": text for name, text in files.items()})

    write_layers(TLS, PEERING)
    assert run_chartgen("check", path).returncode == 0
    write_layers(PEERING.replace("global: {", "global: {tls: {enabled: true}, "), TLS.replace("true", "false"))
    result = run_chartgen("check", "--format", "concise", path)
    assert (result.returncode, "peering-without-tls" in result.stdout) == (1, True)
    assert Path(result.stdout.partition(":")[0]).is_file()


def test_file_outside_the_charts_is_still_checked() -> None:
    write_files({**FLEET, "consul-lab.yaml": TYPO})
    result = run_chartgen("check", ".")
    assert (result.returncode, "consul-lab.yaml:3:3" in result.stdout) == (1, True)


def test_chart_version_flag_selects_the_keys(tmp_path: Path) -> None:
    file = tmp_path / "values.yaml"
    file.write_text("server:\n  logLevel: info\n")
    versions = ("1.1.4", "1.1.2", "latest")
    assert [run_chartgen("check", "--chart-version", version, str(file)).returncode for version in versions] == [
        0,
        1,
        2,
    ]
