"""Helm installs, upgrades and removes extra manifests."""

import pytest

import chartgen
from tests.cluster.helm import HelmFailed
from tests.cluster.inventory import list_objects, wipe
from tests.support.installation import assert_chart_is_installed
from tests.support.patches import compile_with_patches
from tests.support.paths import ROOT

EXAMPLE = (ROOT / "examples" / "patches" / "objects.yaml").read_text()
ADDED = {("CronJob", "mesh-consul-snapshot"), ("PersistentVolumeClaim", "mesh-consul-snapshots")}
MESH = "objects: [{apiVersion: consul.hashicorp.com/v1alpha1, kind: Mesh, metadata: {name: mesh}}]"


def test_extra_manifests_belong_to_the_release(cluster, tmp_path):
    namespace = "own-objects"
    before = list_objects(cluster.api, namespace)
    first, second = (
        compile_with_patches(EXAMPLE),
        compile_with_patches(EXAMPLE.replace("0 3 * * *", "0 4 * * *"), version="0.2.0"),
    )
    try:
        cluster.helm.install("mesh", first.write_archive(tmp_path / "first.tgz"), namespace)
        assert_chart_is_installed(cluster, first, namespace, "install")
        assert list_objects(cluster.api, namespace) >= ADDED
        cluster.helm.upgrade("mesh", second.write_archive(tmp_path / "second.tgz"), namespace)
        assert_chart_is_installed(cluster, second, namespace, "upgrade")
        without = chartgen.compile({}, version="0.3.0").write_archive(tmp_path / "third.tgz")
        cluster.helm.upgrade("mesh", without, namespace)
        assert not list_objects(cluster.api, namespace) & ADDED
    finally:
        wipe(cluster.api, namespace, before)


def test_helm_rejects_a_custom_resource_installed_with_its_crd(cluster, tmp_path):
    chart = compile_with_patches(MESH, strict=False)
    assert "object-before-definition" in {finding.code for finding in chart.diagnostics}
    with pytest.raises(HelmFailed, match="no matches for kind"):
        cluster.helm.install("mesh", chart.write_archive(tmp_path / "mesh.tgz"), "own-mesh")
