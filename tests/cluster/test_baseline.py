"""Upgrading an official chart's release to a chart built with `--baseline` changes nothing.

Later changes to single values restart only the affected pods.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.cluster.api import GONE
from tests.cluster.inventory import list_objects, wipe
from tests.cluster.programs import WHOLE
from tests.support.cluster import PAIRS, Cluster
from tests.support.installation import make_priorities
from tests.support.official_objects import OBSERVED, WORKLOADS, Observed, load_official_cases, write_static_chart
from tests.support.release_state import wait_until_settled

# the default cases cover every workload template that any case has
USUAL = (
    "scenario/everything-on", "scenario/secure-all-clients-sync", "scenario/federation-primary",
    "scenario/vault-everything", "scenario/enterprise-license-job", "scenario/sync-catalog-cleanup",
    "scenario/fullname-override", "scenario/announcement-2018-clients-only",
)  # fmt: skip
# additional cases for `make test-cluster-whole`
MORE = (
    "scenario/default", "scenario/everything-on@consul-ns", "scenario/secure-all", "scenario/secure-gossip-auto",
    "scenario/all-gateways", "scenario/api-gateway-tuned", "scenario/federation-secondary", "scenario/vault",
    "scenario/partitions-server-secure", "scenario/namespaces-mirroring-prefix", "scenario/cni", "scenario/cni-multus",
    "scenario/metrics-everything", "scenario/datadog-tls-acls", "scenario/telemetry-collector-secure",
    "scenario/snapshot-agent-secure", "scenario/dns-proxy-secure", "scenario/external-servers-tls-acls",
    "scenario/trusted-cas", "scenario/extra-config", "scenario/scheduling-everything", "scenario/labels-everything",
)  # fmt: skip
CASES = USUAL + MORE if WHOLE else USUAL
# each case on one pair of versions
DEALT = [
    pytest.param(pair, case, id=f"{case.rpartition('/')[2]}-{pair}")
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

pytestmark = pytest.mark.skipif(not OBSERVED.is_dir(), reason="the observed objects are not beside the project")


@pytest.fixture(scope="module")
def observed() -> Observed:
    return load_official_cases(CASES)


def build_archive(values: Path, output: Path, *options: str) -> Path:
    """Build a chart archive from the command line."""
    command = [sys.executable, "-m", "chartgen", "build", "-f", values.name, "--lenient", "-o", str(output)]
    done = subprocess.run(
        [*command, "--format", "json", *options],
        cwd=values.parent,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr + done.stdout
    return values.parent / json.loads(done.stdout)["chart"]["archive"]


def drop_rejected_objects(
    objects: list[dict[str, Any]], release: str, folder: Path
) -> tuple[list[dict[str, Any]], list[str]]:
    """Return the objects that the server accepts, and the build flags that omit removed kinds and an empty Ingress."""
    gone = [data for data in objects if data["kind"] in GONE]
    nowhere = [data for data in objects if data["kind"] == "Ingress" and not data["spec"].get("rules")]
    flags = ["--set", "ui.ingress.enabled=false"] if nowhere else []
    if gone:
        patches = [
            {
                "kind": data["kind"],
                "name": data["metadata"]["name"].removeprefix(f"{release}-"),
                "merge": {"$patch": "delete"},
            }
            for data in gone
        ]
        (folder / "patches.yaml").write_text(json.dumps({"patches": patches}))
        flags += ["--patches", "patches.yaml"]
    return [data for data in objects if data not in gone + nowhere], flags


def test_default_cases_cover_all_workload_templates() -> None:
    made = {
        name: {
            file
            for file, data in chartgen.compile(told["values"], strict=False).objects(told["release"], told["namespace"])
            if data["kind"] in (*WORKLOADS, "Job")
        }
        for name, (told, _) in load_official_cases(USUAL + MORE).items()
    }
    usual = {file for name in USUAL for file in made[name]}
    assert {file for files in made.values() for file in files} == usual
    # no single case covers all templates
    assert len(usual) > max(map(len, made.values()))


@pytest.mark.parametrize(("cluster", "case"), DEALT, indirect=["cluster"])
def test_upgrade_restarts_no_pods(cluster: Cluster, case: str, observed: Observed, tmp_path: Path) -> None:
    told, objects = observed[case]
    release, namespace = told["release"], told["namespace"]
    objects, flags = drop_rejected_objects(objects, release, tmp_path)
    values = tmp_path / "values.yaml"
    values.write_text(json.dumps(told["values"]))
    make_priorities(cluster.api, chartgen.compile(told["values"], strict=False), namespace)
    before = list_objects(cluster.api, namespace)
    try:
        cluster.helm.install(release, write_static_chart(objects, tmp_path / "official"), namespace, wait=False)
        manifest = tmp_path / "running.yaml"
        manifest.write_text(cluster.helm.run("get", "manifest", release, "--namespace", namespace))
        running = [data for data in objects if "helm.sh/hook" not in (data["metadata"].get("annotations") or {})]
        # do not wait for pods that the injector's webhook blocks, because the injector does not run
        then = wait_until_settled(cluster.api, running, namespace)
        assert then.objects
        archive = build_archive(values, tmp_path / "charts", *flags, "--baseline", manifest.name)
        cluster.helm.upgrade(release, archive, namespace, "--reset-values", wait=False)
        assert wait_until_settled(cluster.api, running, namespace) == then
        for change, kind, ending in CHANGES:
            concerned = {name for name in then.objects if name[0] == kind and name[1].endswith(ending)}
            if not concerned:
                continue
            flags += ["--set", change]
            archive = build_archive(values, tmp_path / "charts", *flags)
            cluster.helm.upgrade(release, archive, namespace, "--reset-values", wait=False)
            now = wait_until_settled(cluster.api, running, namespace)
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
        wipe(cluster.api, namespace, before)
