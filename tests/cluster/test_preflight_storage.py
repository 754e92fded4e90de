"""Kubernetes confirms what preflight predicts about volumes and Secrets, and each hint makes the release ready."""

import json
import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen.values import tree
from tests.cluster import programs
from tests.cluster.helm import HelmFailed
from tests.cluster.infrastructure import DEFAULT_NODES, set_infrastructure, wait_until
from tests.support.cluster import Cluster
from tests.support.commands import run_chartgen
from tests.support.storage import make_class, make_secret, make_volume

_NUMBERS = count()
MANUAL = make_class("local", "kubernetes.io/no-provisioner")


class Release:
    """A Helm release with one server and no injector, in a namespace of the same name."""

    def __init__(self, cluster: Cluster, directory: Path) -> None:
        self.cluster, self.directory, self.name = cluster, directory, f"storage-{next(_NUMBERS)}"
        self.path = f"/api/v1/namespaces/{self.name}"
        self.claim = f"data-{self.name}-{self.name}-consul-server-0"
        self.values: dict[str, Any] = {"connectInject": {"enabled": False}}

    def set_value(self, key: str, value: Any) -> None:
        self.values = tree.replace_value(self.values, tuple(key.split(".")), value)

    def set_storage(self, *objects: Any) -> None:
        """Replace the cluster's StorageClasses, and add PersistentVolumes."""
        set_infrastructure(
            self.cluster.api, DEFAULT_NODES, [data for data in objects if data["kind"] == "StorageClass"]
        )
        for data in objects:
            self.cluster.api.apply(data)

    def predict(self) -> dict[str, str]:
        """Run preflight, and return the hint of each finding by its code."""
        (self.directory / "values.yaml").write_text(json.dumps(self.values))
        target = ("--release", self.name, "--namespace", self.name, "--kubeconfig", str(self.cluster.get_kubeconfig()))
        result = run_chartgen(
            "preflight",
            "-f",
            "values.yaml",
            *target,
            "--ignore",
            "acls-without-tls",
            "--format",
            "json",
            cwd=self.directory,
        )
        return {finding["code"]: finding["hint"] for finding in json.loads(result.stdout)["diagnostics"]}

    def follow(self, hint: str) -> None:
        """Set the value that a hint starts with, or run the command that it ends with."""
        if edit := re.match(r"set ([\w.]+): (\w+)", hint):
            self.set_value(edit[1], edit[2])
        else:
            # the command must select the cluster itself; the fallback is the test server without credentials
            environment = {
                **os.environ,
                **self.cluster.helm.environment,
                "KUBECONFIG": os.devnull,
                "KUBECACHEDIR": str(self.directory),
            }
            environment["KUBERNETES_MASTER"] = self.cluster.api.url
            command = hint.removesuffix("`").rpartition("`")[2]
            subprocess.run(["bash", "-o", "pipefail", "-c", command], env=environment, cwd=self.directory, check=True)

    def apply(self) -> None:
        """Install or upgrade the release, without waiting for it."""
        chart = chartgen.compile(self.values).write_archive(self.directory / f"{next(_NUMBERS)}.tgz")
        self.cluster.helm.upgrade(self.name, chart, self.name, "--install", "--create-namespace", wait=False)

    def uninstall(self, *, keeps_claims: bool = False) -> None:
        with suppress(HelmFailed):
            self.cluster.helm.run("uninstall", self.name, "--namespace", self.name)
        for resource in ("pods",) if keeps_claims else ("pods", "persistentvolumeclaims"):
            self.cluster.api.request(f"{self.path}/{resource}", "DELETE")
            wait_until(lambda resource=resource: not self.cluster.api.listed(f"{self.path}/{resource}"))

    def get(self, path: str) -> dict[str, Any]:
        return self.cluster.api.get(f"{self.path}/{path}")

    def get_server_status(self) -> dict[str, Any]:
        return self.get(f"pods/{self.name}-consul-server-0").get("status", {})

    def wait_until_ready(self) -> None:
        wait_until(lambda: self.get_server_status().get("phase") == "Running")

    def wait_until_binding_fails(self) -> None:
        reasons = ("FailedBinding", "ProvisioningFailed")
        wait_until(lambda: any(event["reason"] in reasons for event in self.get("events")["items"]))
        assert self.get(f"persistentvolumeclaims/{self.claim}")["status"]["phase"] == "Pending"


@pytest.fixture
def release(cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Release]:
    kubectl = programs.ensure_program(programs.kubernetes(cluster.version), "kubectl")
    directories = (kubectl.parent, cluster.helm.program.parent, os.environ["PATH"])
    monkeypatch.setenv("PATH", os.pathsep.join(map(str, directories)))
    release = Release(cluster, tmp_path)
    yield release
    release.uninstall()
    cluster.api.request(release.path, "DELETE")
    cluster.api.request("/api/v1/persistentvolumes?labelSelector=test%3Dstorage", "DELETE")
    set_infrastructure(cluster.api)


def make_test_volume(name: str, size: str = "10Gi", **spec: Any) -> dict[str, Any]:
    volume = make_volume(name, size, **spec)
    return tree.replace_value(volume, ("metadata", "labels"), {"test": "storage"})


def test_missing_default_class_and_recovery_from_the_failed_install(release: Release) -> None:
    release.set_storage(make_class("ssd"))
    hints = release.predict()
    assert [*hints] == ["storage-class-missing"]
    release.apply()
    release.wait_until_binding_fails()

    release.follow(hints["storage-class-missing"])
    hints = release.predict()
    with pytest.raises(HelmFailed, match="StatefulSet"):
        release.apply()
    release.follow(hints["volume-change-rejected"])
    assert not release.predict()
    release.apply()
    release.wait_until_ready()


def test_volumes_that_are_unsuitable_or_reserved_for_another_name(release: Release) -> None:
    release.set_value("server.storageClass", "local")
    reservation = {"namespace": "default", "name": "data-consul-server-0"}
    release.set_storage(
        MANUAL,
        make_test_volume("small", "10G", storageClassName="local"),
        make_test_volume("shared", storageClassName="local", accessModes=["ReadWriteMany"]),
        make_test_volume("block", storageClassName="local", volumeMode="Block"),
        make_test_volume("classless"),
        # once it is reserved for the right name, this volume binds although its class differs
        make_test_volume("reserved", storageClassName="other", claimRef=reservation),
    )
    hints = release.predict()
    assert [*hints] == ["volume-unavailable"]
    release.apply()
    release.wait_until_binding_fails()
    release.uninstall()

    release.follow(hints["volume-unavailable"])
    assert not release.predict()
    release.apply()
    release.wait_until_ready()


def test_missing_secret_and_missing_key(release: Release) -> None:
    release.set_value("global.gossipEncryption", {"secretName": "gossip", "secretKey": "key"})
    release.set_value(
        "server.extraVolumes", [{"type": "secret", "name": "extra", "items": [{"key": "a", "path": "a"}]}]
    )
    (release.directory / "a").write_text("content")
    release.cluster.api.make_namespace(release.name)
    release.cluster.api.apply(make_secret("extra", {"other": b"kept"}, release.name), release.name)
    hints = release.predict()
    assert [*hints] == ["secret-missing", "secret-key-missing"]
    release.apply()

    for code, failure in (("secret-key-missing", "key a not found"), ("secret-missing", "Secret gossip not found")):
        wait_until(lambda failure=failure: failure in str(release.get_server_status()))
        release.follow(hints[code])
    release.wait_until_ready()
    assert not release.predict()
    assert [*release.get("secrets/extra")["data"]] == ["a", "other"]


def test_larger_volumes_are_rejected(release: Release) -> None:
    release.apply()
    release.wait_until_ready()
    release.set_value("server.storage", "20Gi")
    hints = release.predict()
    with pytest.raises(HelmFailed, match="StatefulSet"):
        release.apply()

    release.follow(hints["volume-change-rejected"])
    assert "volume-change-rejected" not in release.predict()
    release.apply()
    release.wait_until_ready()


def test_restart_replaces_a_deleted_pvc_and_the_hint_keeps_its_volume(release: Release) -> None:
    release.apply()
    release.wait_until_ready()
    claim = f"persistentvolumeclaims/{release.claim}"
    volume = release.get(claim)["spec"]["volumeName"]
    release.cluster.api.request(f"{release.path}/{claim}", "DELETE")
    release.set_value("server.logLevel", "debug")
    release.follow(release.predict()["volume-terminating"])

    release.apply()
    wait_until(lambda: release.get(claim).get("spec", {}).get("volumeName") != volume)
    path = f"/api/v1/persistentvolumes/{volume}"
    wait_until(lambda: release.cluster.api.get(path)["status"]["phase"] == "Released")
    assert release.cluster.api.get(path)["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
    release.cluster.api.request(path, "DELETE")


def test_server_cannot_leave_the_node_of_its_volume(release: Release) -> None:
    hostname = "kubernetes.io/hostname"
    term = {"matchExpressions": [{"key": hostname, "operator": "In", "values": ["node-0"]}]}
    affinity = {"required": {"nodeSelectorTerms": [term]}}
    release.set_value("server.storageClass", "local")
    release.set_storage(MANUAL, make_test_volume("pinned", storageClassName="local", nodeAffinity=affinity))
    release.apply()
    release.wait_until_ready()

    release.set_value("server.nodeSelector", f"{hostname}: node-1")
    assert "volume-unavailable" in release.predict()
    release.apply()
    wait_until(lambda: "PersistentVolume's node affinity" in str(release.get_server_status()))


def test_leftovers_of_an_uninstall(release: Release) -> None:
    """No Consul runs here, so this shows only which objects are found, and that the hints delete them."""
    release.set_value("global.acls.manageSystemACLs", True)
    token = f"secrets/{release.name}-consul-bootstrap-acl-token"
    release.apply()
    old_token = release.get(token)["data"]

    # deleting only the PVCs is the common mistake
    release.uninstall()
    hints = release.predict()
    assert [*hints] == ["leftover-acl-token"]
    release.follow(hints["leftover-acl-token"])
    release.apply()
    release.wait_until_ready()
    assert release.get(token)["data"] != old_token

    release.uninstall(keeps_claims=True)
    hints = release.predict()
    assert [*hints] == ["leftover-data"]
    release.follow(hints["leftover-data"])
    assert not release.predict()
