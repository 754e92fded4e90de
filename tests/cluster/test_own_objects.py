"""Helm installs, upgrades and removes extra manifests."""

import pytest

import chartgen
from tests.cluster.helm import Failed
from tests.cluster.inventory import everything, wipe
from tests.support.installation import kept
from tests.support.patches import built
from tests.support.paths import ROOT

EXAMPLE = (ROOT / "examples" / "patches" / "objects.yaml").read_text()
ADDED = {("CronJob", "mesh-consul-snapshot"), ("PersistentVolumeClaim", "mesh-consul-snapshots")}
MESH = "objects: [{apiVersion: consul.hashicorp.com/v1alpha1, kind: Mesh, metadata: {name: mesh}}]"


def test_extra_manifests_belong_to_the_release(cluster, tmp_path):
    namespace = "own-objects"
    before = everything(cluster.api, namespace)
    first, second = built(EXAMPLE), built(EXAMPLE.replace("0 3 * * *", "0 4 * * *"), version="0.2.0")
    try:
        cluster.helm.install("mesh", first.write_archive(tmp_path / "first.tgz"), namespace)
        kept(cluster, first, namespace, "install")
        assert everything(cluster.api, namespace) >= ADDED
        cluster.helm.upgrade("mesh", second.write_archive(tmp_path / "second.tgz"), namespace)
        kept(cluster, second, namespace, "upgrade")
        without = chartgen.compile({}, version="0.3.0").write_archive(tmp_path / "third.tgz")
        cluster.helm.upgrade("mesh", without, namespace)
        assert not everything(cluster.api, namespace) & ADDED
    finally:
        wipe(cluster.api, namespace, before)


def test_helm_rejects_a_custom_resource_installed_with_its_crd(cluster, tmp_path):
    chart = built(MESH, strict=False)
    assert "object-before-definition" in {finding.code for finding in chart.diagnostics}
    with pytest.raises(Failed, match="no matches for kind"):
        cluster.helm.install("mesh", chart.write_archive(tmp_path / "mesh.tgz"), "own-mesh")
