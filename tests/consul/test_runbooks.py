"""Run each runbook's commands against running servers.

The chart's Jobs are simulated by `tests.consul.jobs`, and the service mesh does not run.
"""

import os
import re
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.consul.kubectl import find_process
from tests.consul.shell import KV, SERVER, TOKEN, Shell, open_shell
from tests.support.consul_cluster import Cluster

CLASS = """\
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: example.com/disks
allowVolumeExpansion: true
"""
SECURE = """\
global:
  tls: {enabled: true}
  acls: {manageSystemACLs: true}
  gossipEncryption: {autoGenerate: true}
server: {replicas: 3, storage: 1Gi, storageClass: disks}
"""
PLAIN = "server: {replicas: 3, storage: 1Gi, storageClass: disks}\n"


@pytest.fixture(scope="module")
def disks(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> None:
    folder = tmp_path_factory.mktemp("disks")
    (folder / "disks.yaml").write_text(CLASS)
    shell = open_shell(folder, cluster)
    shell.run("kubectl apply --filename disks.yaml")
    shell.close()


def installed(cluster: Cluster, folder: Path, values: str) -> Shell:
    (folder / "values.yaml").write_text(values)
    shell = open_shell(folder, cluster)
    shell.run("chartgen build -f values.yaml")
    shell.run("helm install main charts/consul-0.1.0.tgz --namespace mesh --create-namespace --wait --timeout 5m")
    return shell


@pytest.fixture(scope="module")
def secure(cluster: Cluster, disks: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shell]:
    shell = installed(cluster, tmp_path_factory.mktemp("secure"), SECURE)
    yield shell
    shell.close()


def count_voters(printed: str) -> int:
    return len(re.findall(r"(?:leader|follower) +true", printed))


def test_rotate_gossip_replaces_the_key(secure: Shell) -> None:
    first, _, last = secure.follow("rotate-gossip")
    keys = [re.findall(r"^ +(\S+=) \[3/3\]", printed, re.M) for printed in (first, last)]
    assert len({*keys[0]}) == 2
    assert len({*keys[1]}) == 1
    assert {*keys[1]} < {*keys[0]}


def test_resize_storage_keeps_all_voters(secure: Shell) -> None:
    pods = "kubectl get pods --selector component=server --namespace mesh --output jsonpath='{.items[*].metadata.uid}'"
    before = secure.run(pods)
    *_, last = secure.follow("resize-storage")
    assert count_voters(last) == 3
    assert secure.run(pods) == before
    claims = secure.run(
        "kubectl get persistentvolumeclaims --namespace mesh --output jsonpath='{.items[*].status.capacity.storage}'"
    )
    assert claims.split() == ["2Gi"] * 3
    secure.run("sed -i 's/storage: 1Gi/storage: 2Gi/' values.yaml")


def test_replace_server_restores_three_members(secure: Shell) -> None:
    # a server that fails without leaving the cluster
    os.kill(find_process("main-consul-server-2"), signal.SIGSTOP)
    *_, last = secure.follow("replace-server")
    assert last.count("alive") == 3


def test_recover_bootstrap_token_creates_a_management_token(secure: Shell) -> None:
    secure.run("kubectl delete secret main-consul-bootstrap-acl-token --namespace mesh")
    *_, shown, deleted = secure.steps("recover-bootstrap-token")
    assert "global-management" in shown
    assert "true" in deleted


def test_rotate_server_certificate_replaces_the_certificate(secure: Shell) -> None:
    made, used = secure.follow("rotate-server-certificate")
    old, new = re.findall("notAfter=(.*)", made)
    assert old != new
    assert f"expire date: {new}" in used
    assert count_voters(used) == 3


def test_rotate_ca_keeps_all_voters(secure: Shell) -> None:
    *_, last = secure.follow("rotate-ca")
    assert count_voters(last) == 3


def test_uninstall_leaves_no_objects(secure: Shell) -> None:
    secure.run(f"{KV} put colour blue")
    *_, left = secure.steps("uninstall")
    assert "consul" not in left.partition("NAME ")[2]


@pytest.fixture(scope="module")
def plain(cluster: Cluster, disks: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shell]:
    shell = installed(cluster, tmp_path_factory.mktemp("plain"), PLAIN)
    yield shell
    # the next installation needs the same custom resources
    shell.run("helm uninstall main --namespace mesh")
    shell.close()


def test_enable_tls_keeps_all_voters(plain: Shell) -> None:
    *_, last = plain.follow("enable-tls")
    assert count_voters(last) == 3
    plain.run("echo 'global: {tls: {enabled: true}}' >> values.yaml")


def test_enable_acls_keeps_all_voters(plain: Shell) -> None:
    # The step for the mesh needs a running injector. Remove it first, because a runbook never deletes CRDs.
    plain.run("echo 'connectInject: {enabled: false}' >> values.yaml")
    plain.run("chartgen build -f values.yaml --version 0.1.0 --output-dir without-mesh")
    plain.run("helm upgrade main without-mesh/consul-0.1.0.tgz --namespace mesh --wait")
    *_, last = plain.follow("enable-acls")
    assert count_voters(last) == 3
    refused = plain.run(f"{SERVER} consul kv get colour || true")
    assert "Permission denied" in refused


def test_uninstall_snapshot_can_be_restored(secure: Shell, plain: Shell) -> None:
    """A new installation gets the data and tokens of the previous one."""
    restore = "cat > /tmp/backup.snap && consul snapshot restore /tmp/backup.snap"
    secure.run(f"""{SERVER} env CONSUL_HTTP_TOKEN="{TOKEN}" sh -c '{restore}' < "$BACKUP" """)
    assert secure.run(f'{SERVER} env CONSUL_HTTP_TOKEN="$TOKEN" consul kv get colour').strip() == "blue"
