"""Upgrading to the next Consul version and rolling back."""

import os
import re
import subprocess
import time
from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen.schema import consul_versions
from tests.cluster import jobs, programs
from tests.cluster.api import MERGE
from tests.cluster.inventory import list_objects, wipe
from tests.cluster.programs import WHOLE
from tests.support import compiled
from tests.support.cluster import Cluster
from tests.support.installation import RELEASE, assert_chart_is_installed, prepare_cluster
from tests.support.paths import ROOT

TCP_ROUTES = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "tcproutes.gateway.networking.k8s.io"},
}
ROUTE = {
    "apiVersion": "gateway.networking.k8s.io/v1alpha2",
    "kind": "TCPRoute",
    "metadata": {"name": "db"},
    "spec": {"rules": [{"backendRefs": [{"name": "db", "port": 5432}]}]},
}
# ACLs and TLS, gateways, and client agents; `make test-cluster-whole` upgrades every example
CORE_EXAMPLES = ("client-in-cluster-join", "gateways", "secure")
OLD, NEW = list(consul_versions.load_supported_versions())[-2:]


def read_rollback_commands() -> str:
    """Return the commands that docs/guides/consul-upgrades.md says to run before the rollback."""
    page = (ROOT / "docs" / "guides" / "consul-upgrades.md").read_text("utf-8")
    section = page.partition("### Roll back to 2.0")[2]
    found = re.search(r"^```sh\n(.*?)^```", section, re.M | re.S)
    assert found
    return found[1]


def run_shell(cluster: Cluster, commands: str) -> None:
    kubectl = programs.ensure_program(programs.kubectl(), "kubectl")
    environment = {**os.environ, **cluster.helm.environment, "PATH": f"{kubectl.parent}:{os.environ['PATH']}"}
    done = subprocess.run(["bash", "-c", commands], env=environment, text=True, capture_output=True, check=False)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    "path", [path for path in compiled.EXAMPLES if WHOLE or path.stem in CORE_EXAMPLES], ids=lambda path: path.stem
)
def test_upgrade_to_the_newest_version_can_be_rolled_back(cluster: Cluster, path: Path, tmp_path: Path) -> None:
    namespace = f"release-{path.stem}"
    # the old version has a known ACL vulnerability
    old = chartgen.compile(path, consul=OLD, strict=False)
    new = chartgen.compile(path, consul=NEW, version="1.0.0")
    newer = new.write_archive(tmp_path / "new.tgz")
    prepare_cluster(cluster.api, new, namespace)
    before = list_objects(cluster.api, namespace)
    try:
        cluster.helm.install(RELEASE, old.write_archive(tmp_path / "old.tgz"), namespace)
        routes = bool(cluster.api.live(TCP_ROUTES, namespace))
        if routes:
            cluster.api.apply(ROUTE, namespace)
            route = cluster.api.live(ROUTE, namespace)
        cluster.helm.upgrade(RELEASE, newer, namespace)
        assert_chart_is_installed(cluster, new, namespace, "upgrade")
        if routes:
            run_shell(cluster, read_rollback_commands())
        cluster.helm.rollback(RELEASE, 1, namespace)
        assert_chart_is_installed(cluster, old, namespace, "rollback")
        if routes:
            # the same object, which was never deleted
            live = cluster.api.live(ROUTE, namespace)
            assert (live["metadata"]["uid"], live["spec"]) == (route["metadata"]["uid"], route["spec"])
        # a rollback leaves the ACL Job in place, and Jobs are immutable
        cluster.helm.upgrade(RELEASE, newer, namespace)
        assert_chart_is_installed(cluster, new, namespace, "upgrade")
    finally:
        wipe(cluster.api, namespace, before)


def annotate_release(release: str | None) -> dict[str, Any]:
    """Return the patch that marks an object as part of a Helm release, or removes that mark."""
    return {"metadata": {"annotations": {"meta.helm.sh/release-name": release}}}


def test_only_an_old_acl_job_is_removed(cluster: Cluster, tmp_path: Path) -> None:
    namespace = "old-job"
    secure = {"name": "consul", "tls": {"enabled": True}, "acls": {"manageSystemACLs": True}}
    chart = chartgen.compile({"global": secure})
    objects = [data for _, data in chart.objects("consul", namespace, upgrade=True)]
    before = list_objects(cluster.api, namespace)
    cluster.api.make_namespace(namespace)
    try:
        mine = [data for data in objects if data["metadata"]["name"] == "consul-server-acl-init-removal"]
        (old,) = (
            data for data in objects if data["metadata"]["name"] == "consul-server-acl-init" and data["kind"] == "Job"
        )
        (job,) = (data for data in mine if data["kind"] == "Job")
        # only this test runs its script: when it ends by itself, the control plane deletes the old job
        job = {**job, "spec": {**job["spec"], "suspend": True}}
        for data in (*(data for data in mine if data["kind"] != "Job"), job):
            cluster.api.apply(data, namespace)
        assert jobs.run(cluster, job, namespace, tmp_path / "none") == ""
        # a Job that is newer than the hook belongs to the current rollout
        cluster.api.apply(old, namespace)
        path = cluster.api.paths(old, namespace)[1]
        assert cluster.api.request(path, "PATCH", annotate_release("consul"), MERGE).fine
        assert jobs.run(cluster, job, namespace, tmp_path / "newer") == ""
        assert cluster.api.live(old, namespace)
        cluster.api.request(cluster.api.paths(job, namespace)[1] + "?propagationPolicy=Background", "DELETE")
        # timestamps have a resolution of one second
        time.sleep(1.1)
        cluster.api.apply(job, namespace)
        # `helm template | kubectl apply` creates the hook just after the Job, which must keep running
        assert cluster.api.request(path, "PATCH", annotate_release(None), MERGE).fine
        assert jobs.run(cluster, job, namespace, tmp_path / "applied") == ""
        assert cluster.api.request(path, "PATCH", annotate_release("consul"), MERGE).fine
        assert "deleted the job consul-server-acl-init" in jobs.run(cluster, job, namespace, tmp_path / "old")
        assert not cluster.api.live(old, namespace)
    finally:
        wipe(cluster.api, namespace, before)
