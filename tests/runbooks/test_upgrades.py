"""The upgrades in runbooks, run by bash with stand-ins that log their calls."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen

TOKEN = "9f1c2d3e-aaaa-bbbb-cccc-1234567890ab"
TLS = ("--set", "global.tls.enabled=true")
ACLS = ("--set", "global.acls.manageSystemACLs=true")
GOSSIP = ("--set", "global.gossipEncryption.autoGenerate=true")
UPGRADING = {
    "resize-storage": (),
    "enable-tls": (),
    "enable-acls": (),
    "rotate-ca": TLS,
    "rotate-server-certificate": TLS,
}
STAND_INS = """
log() { echo "$*" >> calls; [[ "$*" != $FAILING ]]; }
chartgen() { log chartgen "$@"; }
helm() { log helm "$@"; }
kubectl() { log kubectl "$@"; echo "server true voter"; }
consul() { kubectl exec consul "$@"; }
openssl() { :; }
"""


def list_upgrade_steps(directory: Path, name: str, *options: str) -> list[str]:
    """Return the shell blocks of a runbook that build a chart."""
    values = ("--set", "server.replicas=1", *UPGRADING[name])
    result = run_chartgen("runbook", name, *values, *options, "--format", "markdown", cwd=directory)
    assert result.returncode == 0, result.stderr
    steps = [block for block in re.findall(r"^```sh\n(.*?)^```", result.stdout, re.M | re.S) if "chartgen" in block]
    assert steps
    return steps


def run_step(directory: Path, step: str, failing: str = "") -> list[str]:
    """Run a step in which the calls that match the glob `failing` fail, and return all calls."""
    log = directory / "calls"
    log.write_text("")
    for file in ("old.crt", "new.crt", "new.key"):
        (directory / file).write_text("from an earlier step")
    script = f"FAILING='{failing}'{STAND_INS}{step}"
    subprocess.run(["bash", "-c", script], cwd=directory, capture_output=True, check=False, timeout=30)
    return log.read_text(errors="replace").splitlines()


@pytest.mark.parametrize("name", UPGRADING)
def test_step_stops_at_a_failed_build_or_upgrade(name: str, tmp_path: Path) -> None:
    for step in list_upgrade_steps(tmp_path, name):
        for failing, last in (("chartgen *", "chartgen build"), ("helm upgrade *", "--dry-run")):
            calls = run_step(tmp_path, step, failing)
            assert last in calls[-1]
            assert not any(call.startswith(("kubectl delete", "kubectl patch")) for call in calls)
        if "--timeout 15m &&" in step:
            assert run_step(tmp_path, step, "helm * --timeout *")[-1].startswith("helm upgrade")


@pytest.mark.parametrize("name", UPGRADING)
def test_first_upgrade_stops_if_the_comparison_with_the_release_fails(name: str, tmp_path: Path) -> None:
    calls = run_step(tmp_path, list_upgrade_steps(tmp_path, name)[0], "chartgen diff *")
    assert any(call.startswith("chartgen diff") for call in calls)
    assert not any(call.startswith(("helm upgrade", "kubectl delete", "kubectl patch")) for call in calls)


@pytest.mark.slow
@pytest.mark.parametrize(("running", "is_upgraded"), [("server.replicas=1", True), ("server.replicas=3", False)])
def test_values_that_would_harm_the_release_are_not_installed(running: str, is_upgraded: bool, tmp_path: Path) -> None:
    target = ("--release", "main", "--namespace", "mesh", "--consul", "2.1")
    (step,) = list_upgrade_steps(tmp_path, "rotate-server-certificate", *target)
    manifest = run_chartgen("render", *TLS, "--set", running, *target, cwd=tmp_path).stdout
    (tmp_path / "manifest.yaml").write_text(manifest)
    programs = f"""
        chartgen() {{ {sys.executable} -m chartgen "$@"; }}
        helm() {{ if [ "$1" = get ]; then cat manifest.yaml; else log helm "$@"; fi; }}
    """
    calls = run_step(tmp_path, programs + step)
    assert any(call.startswith("helm upgrade") for call in calls) == is_upgraded


@pytest.mark.parametrize("name", UPGRADING)
def test_each_run_installs_its_own_chart_and_resets_values(name: str, tmp_path: Path) -> None:
    directories = []
    for step in list_upgrade_steps(tmp_path, name) * 2:
        calls = "\n".join(run_step(tmp_path, step))
        directory = re.findall(r"--output-dir (\S+)", calls)[-1]
        upgrades = re.findall(r"^helm upgrade RELEASE (\S+) --namespace NAMESPACE (\S+)", calls, re.M)
        assert {*upgrades} == {(f"{directory}/consul-0.1.0.tgz", "--reset-values")}
        directories.append(directory)
    assert len({*directories}) == len(directories)


@pytest.mark.parametrize("late", ["server.replicas", "server.storage"])
def test_install_time_values_are_kept_except_for_the_new_size(late: str, tmp_path: Path) -> None:
    step = list_upgrade_steps(tmp_path, "resize-storage", "--late", late)[-1]
    build, *calls = run_step(tmp_path, f"SIZE=20Gi\n{step}")
    assert f"--late {late}" in build
    _, upgrade = (call for call in calls if call.startswith("helm"))
    assert "--reset-then-reuse-values" in upgrade
    assert ("--set server.storage=20Gi" in upgrade) == (late == "server.storage")


@pytest.mark.parametrize(("name", "late"), [("enable-tls", "global.tls.verify"), ("enable-acls", "server.extraConfig")])
def test_install_time_value_that_would_override_a_step_is_rejected(name: str, late: str, tmp_path: Path) -> None:
    result = run_chartgen("runbook", name, "--late", late, cwd=tmp_path)
    assert result.returncode == 2
    assert f"override what the steps set in {late}" in result.stderr


@pytest.mark.parametrize(
    ("arguments", "fix"),
    [
        ("enable-acls -f server.yaml", "Kubernetes Secret"),
        ("enable-tls -f server.yaml", "Kubernetes Secret"),
        ("enable-tls -f client.yaml --set client.enabled=true", "Kubernetes Secret"),
        (f"resize-storage --set server.extraEnvironmentVars.CONSUL_HTTP_TOKEN={TOKEN}", "values file"),
        ("resize-storage --chart east", "values file"),
        ("resize-storage -f server.yaml", ""),
        ("uninstall --chart east", ""),
    ],
)
def test_secrets_are_never_printed(arguments: str, fix: str, tmp_path: Path) -> None:
    for role in ("server", "client"):
        (tmp_path / f"{role}.yaml").write_text(
            f"""{role}:\n  extraConfig: '{{"acl": {{"tokens": {{"agent": "{TOKEN}"}}}}}}'\n"""
        )
    (tmp_path / "chartgen.yaml").write_text(
        f"charts:\n- name: east\n  set: {{server.extraEnvironmentVars.CONSUL_HTTP_TOKEN: {TOKEN}}}\n"
    )
    result = run_chartgen("runbook", *arguments.split(), cwd=tmp_path)
    assert result.returncode == (2 if fix else 0), result.stderr
    assert fix in result.stderr
    assert TOKEN not in result.stdout + result.stderr


@pytest.mark.parametrize(
    ("name", "options"), [("rotate-ca", TLS), ("recover-bootstrap-token", ACLS), ("rotate-gossip", GOSSIP)]
)
def test_secret_is_not_emptied_if_an_earlier_step_failed(name: str, options: tuple[str, ...], tmp_path: Path) -> None:
    text = run_chartgen("runbook", name, *options, "--format", "markdown", cwd=tmp_path).stdout
    steps = re.findall(r"^```sh\n(.*?)^```", text, re.M | re.S)
    step = next(step for step in steps if "kubectl patch secret" in step)
    commands = step[: step.index("\n", step.index("kubectl patch secret"))]
    assert not any("patch" in call for call in run_step(tmp_path, f"rm -f ./*.crt; unset NEW TOKEN\n{commands}"))


@pytest.mark.parametrize(("failed", "is_deleted"), [(2, True), (0, False)])
def test_server_is_replaced_only_if_the_others_have_quorum(failed: int, is_deleted: bool, tmp_path: Path) -> None:
    text = run_chartgen(
        "runbook", "replace-server", "--set", "server.replicas=3", "--format", "markdown", cwd=tmp_path
    ).stdout
    step = re.findall(r"^```sh\n(.*?)^```", text, re.M | re.S)[1]
    members = "".join(
        f"s-{n}  10.0.0.{n}:8301  {'failed' if n == failed else 'alive '}  server  2.1.1\n" for n in range(3)
    )
    calls = run_step(tmp_path, f"BACKUP=old.crt POD=s-2 LOST=2\nconsul() {{ echo '{members}'; }}\n{step}")
    assert any(call.startswith("kubectl delete") for call in calls) == is_deleted


def test_token_and_gossip_key_are_not_arguments_of_kubectl_exec(tmp_path: Path) -> None:
    """The API server's audit log records the arguments of `kubectl exec`, but not its standard input."""
    values = ("--set", "global.acls.manageSystemACLs=true,global.gossipEncryption.autoGenerate=true")
    runbook = run_chartgen("runbook", "rotate-gossip", *values, "--format", "markdown", cwd=tmp_path).stdout
    (function,) = re.findall(r"^consul\(\) .*", runbook, re.M)
    kubectl = 'kubectl() { echo "arguments: $*"; echo "input: $(cat)"; }'
    script = f"{kubectl}\n{function}\nTOKEN=Zq7token\nconsul keyring -install=Zq7key="
    arguments, stdin = subprocess.check_output(["sh", "-c", script], text=True).splitlines()
    assert "Zq7" not in arguments
    assert stdin == "input: CONSUL_HTTP_TOKEN=Zq7token consul keyring -install=Zq7key="


def test_uninstall_needs_a_backup_if_it_deletes_the_volumes(tmp_path: Path) -> None:
    policy = "server.persistentVolumeClaimRetentionPolicy.whenDeleted=Delete"
    runbook = run_chartgen("runbook", "uninstall", "--set", policy, "--format", "markdown", cwd=tmp_path).stdout
    assert 'test -s "$BACKUP" && helm uninstall' in runbook
    assert "remains in the volumes" not in runbook


HISTORY = """REVISION\tUPDATED                 \tSTATUS    \tCHART       \tAPP VERSION\tDESCRIPTION
9       \tMon Oct  3 10:15:13 2016\tsuperseded\tconsul-0.1.0\t2.1.1      \tInstall complete
10      \tMon Oct  3 10:16:13 2016\t{status}\tconsul-0.1.1\t2.1.1      \tUpgrade complete
11      \tMon Oct  3 10:17:13 2016\tfailed    \tconsul-0.1.2\t2.1.1      \tUpgrade failed: not deployed
"""


@pytest.mark.parametrize(
    ("status", "unsafe", "compared", "is_upgraded"),
    [
        ("deployed", "none", ["10", "0"], True),
        ("deployed", "10", ["10"], False),
        ("deployed", "0", ["10", "0"], False),
        ("failed", "none", ["0", "0"], True),
    ],
)
def test_chart_must_be_safe_for_the_deployed_and_the_failed_revision(
    status: str, unsafe: str, compared: list[str], is_upgraded: bool, tmp_path: Path
) -> None:
    step = list_upgrade_steps(tmp_path, "resize-storage")[0]
    (tmp_path / "history").write_text(HISTORY.format(status=status))
    programs = f"""
        helm() {{ log helm "$@"; if [ "$1" = history ]; then cat history; else echo "${{@: -1}}"; fi; }}
        chartgen() {{ [ "$1" != diff ] || [ "$(cat)" != {unsafe} ]; }}
    """
    calls = run_step(tmp_path, programs + step)
    assert [call.split()[-1] for call in calls if call.startswith("helm get manifest")] == compared
    assert any(call.startswith("helm upgrade") for call in calls) == is_upgraded
