"""Enabling gateway autoscaling in a running release, as docs/guides/autoscaling.md describes."""

import re

import pytest
import yaml

import chartgen
from tests.cluster.inventory import list_objects, wipe
from tests.support.installation import assert_chart_is_installed
from tests.support.paths import ROOT

# with its flag, Helm 4 installs and upgrades as Helm 3 does
AS_HELM_3 = "--server-side=false"
PAGE = ROOT / "docs" / "guides" / "autoscaling.md"
NAMESPACE = "autoscaling"


def compile_chart(version, autoscaling, level="info"):
    gateways = {"enabled": True, "replicas": 3, "autoscaling": {"enabled": autoscaling}}
    values = {
        "global": {"name": "consul", "logLevel": level},
        "connectInject": {"enabled": True},
        "meshGateway": gateways,
    }
    return chartgen.compile(values, version=version)


@pytest.mark.parametrize("options", [(), (AS_HELM_3,)], ids=["helm-4", "after-helm-3"])
def test_upgrade_does_not_reset_the_replica_count(cluster, options, tmp_path):
    if options and not cluster.helm.version.startswith("4."):
        pytest.skip("Helm 3 removes `replicas` in any case")
    before = list_objects(cluster.api, NAMESPACE)
    fixed, scaled, changed = (
        compile_chart("0.1.0", False),
        compile_chart("0.2.0", True),
        compile_chart("0.3.0", True, "warn"),
    )
    owner = yaml.safe_load(PAGE.read_text().partition("<<'END'\n")[2].partition("END\n")[0])
    path = cluster.api.paths(owner, NAMESPACE)[1]
    (server_side,) = re.findall("helm upgrade .* (--server-side.*)", PAGE.read_text()) if options else ("",)
    try:
        cluster.helm.install("consul", fixed.write_archive(tmp_path / "fixed.tgz"), NAMESPACE, *options)
        query = "fieldManager=autoscaling"
        assert cluster.api.request(f"{path}?{query}", "PATCH", owner, "application/apply-patch+yaml").fine
        cluster.helm.upgrade(
            "consul", scaled.write_archive(tmp_path / "scaled.tgz"), NAMESPACE, *filter(None, [server_side])
        )
        assert_chart_is_installed(cluster, scaled, NAMESPACE, "upgrade", "consul")
        assert not [text for text in list_events(cluster.api) if "Scaled down" in text]
        # as the autoscaler does it
        more = {"spec": {"replicas": 4}}
        assert cluster.api.request(f"{path}/scale", "PATCH", more, "application/merge-patch+json").fine
        cluster.helm.upgrade("consul", changed.write_archive(tmp_path / "changed.tgz"), NAMESPACE)
        assert cluster.api.get(path)["spec"]["replicas"] == 4
    finally:
        wipe(cluster.api, NAMESPACE, before)


def list_events(api):
    """Return the cluster's messages about the gateway Deployment."""
    events = api.listed(f"/api/v1/namespaces/{NAMESPACE}/events")
    found = [event["message"] for event in events if event["involvedObject"]["name"] == "consul-mesh-gateway"]
    assert found
    return found
