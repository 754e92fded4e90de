"""Upgrading an official chart's release to a chart built with `--baseline` changes nothing.

Later changes to single values restart only the affected pods.
"""

import json
import subprocess
import sys
from pathlib import Path

import pytest

import chartgen
from tests.cluster.inventory import list_objects, wipe
from tests.cluster.programs import WHOLE
from tests.support.cluster import PAIRS, Cluster
from tests.support.installation import prepare_cluster
from tests.support.official_release import load_values, prepare_release
from tests.support.release_state import WORKLOADS, wait_until_settled
from tools.official.charts import NAMESPACE, RELEASE

# the default cases cover every workload template that any case has
USUAL = (
    "secure",
    "gateways",
    "client-grpc",
    "federation-primary",
    "vault",
    "licence-job",
    "clean-up",
    "cni-multus",
    "dns-tuned",
    "datadog-otlp",
    "admin-partition",
    "api-gateway-tuned",
)
# additional cases for `make test-cluster-whole`
MORE = (
    "default",
    "sync-catalog",
    "federation-secondary",
    "external-servers",
    "snapshots-and-audit",
    "telemetry-tuned",
    "injector-tuned",
    "servers-templated-text",
    "own-certificates",
    "long-names",
)
CASES = USUAL + MORE if WHOLE else USUAL
# each case on one pair of versions
DEALT = [
    pytest.param(pair, case, id=f"{case}-{pair}")
    for turn, pair in enumerate(PAIRS)
    for number, case in enumerate(CASES)
    if number % len(PAIRS) == turn
]
# a change of values, and the kind and name suffix of the workload that it affects
CHANGES = (
    ("connectInject.resources.requests.cpu=37m", "Deployment", "-connect-injector"),
    ('server.extraConfig={"log_level": "DEBUG"}'.replace(",", "\\,"), "StatefulSet", "-server"),
    ("client.resources.requests.cpu=37m", "DaemonSet", "-client"),
)


def build_archive(values: Path, output: Path, *options: str) -> Path:
    """Build a chart archive from the command line."""
    command = [
        sys.executable,
        "-m",
        "chartgen",
        "build",
        "-f",
        values.name,
        "--lenient",
        "--consul",
        "2.0",
        "-o",
        str(output),
    ]
    done = subprocess.run(
        [*command, "--format", "json", *options],
        cwd=values.parent,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr + done.stdout
    return values.parent / json.loads(done.stdout)["chart"]["archive"]


def test_default_cases_cover_all_workload_templates() -> None:
    templates = {
        name: {
            file
            for file, data in chartgen.compile(load_values(name), strict=False, consul="2.0").objects()
            if data["kind"] in (*WORKLOADS, "Job")
        }
        for name in USUAL + MORE
    }
    usual = {file for name in USUAL for file in templates[name]}
    assert {file for files in templates.values() for file in files} == usual
    # no single case covers all templates
    assert len(usual) > max(map(len, templates.values()))


@pytest.mark.parametrize(("cluster", "case"), DEALT, indirect=["cluster"])
def test_upgrade_restarts_no_pods(cluster: Cluster, case: str, tmp_path: Path) -> None:
    official = prepare_release("2.0", load_values(case))
    values = tmp_path / "values.yaml"
    values.write_text(json.dumps(official.pinned_values))
    prepare_cluster(
        cluster.api, chartgen.compile(official.pinned_values, strict=False, consul="2.0"), NAMESPACE, RELEASE
    )
    before = list_objects(cluster.api, NAMESPACE)
    flags: list[str] = []
    try:
        running = official.install(cluster.helm, tmp_path)
        manifest = tmp_path / "running.yaml"
        manifest.write_text(cluster.helm.run("get", "manifest", RELEASE, "--namespace", NAMESPACE))
        then = wait_until_settled(cluster.api, running, NAMESPACE)
        assert then.objects
        archive = build_archive(values, tmp_path / "charts", "--baseline", manifest.name)
        cluster.helm.upgrade(RELEASE, archive, NAMESPACE, "--reset-values", wait=False)
        assert wait_until_settled(cluster.api, running, NAMESPACE) == then
        for change, kind, ending in CHANGES:
            concerned = {name for name in then.objects if name[0] == kind and name[1].endswith(ending)}
            if not concerned:
                continue
            flags += ["--set", change]
            archive = build_archive(values, tmp_path / "charts", *flags)
            cluster.helm.upgrade(RELEASE, archive, NAMESPACE, "--reset-values", wait=False)
            now = wait_until_settled(cluster.api, running, NAMESPACE)
            moved = {name for name, known in now.objects.items() if known != then.objects.get(name)}
            assert moved == concerned
            assert now.schemas == then.schemas
            gone = then.pods.keys() - now.pods.keys() | {
                name for name in then.pods if now.pods.get(name, then.pods[name]) != then.pods[name]
            }
            # a workload that matches no node has no pods to restart
            ran = any(owner in pod for pod in then.pods for _, owner in concerned)
            assert bool(gone) == ran
            assert all(any(owner in name for _, owner in concerned) for name in gone)
            then = now
    finally:
        wipe(cluster.api, NAMESPACE, before)
