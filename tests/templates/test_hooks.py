"""Which Helm hooks the chart has, and when they run."""

from pathlib import Path
from typing import Any

import chartgen
from tests.support import engine
from tests.support.paths import ROOT


def render_jobs(values: dict[str, Any] | Path, folder: Path, **options: Any) -> dict[str, dict[str, Any]]:
    """Return every Job that Helm renders, by name without the release prefix."""
    chart = chartgen.compile(values)
    found = engine.render_objects(chart.write(folder), release="r", **options)
    return {
        one["metadata"]["name"].removeprefix("r-").removeprefix("consul-"): one for one in found if one["kind"] == "Job"
    }


def get_hook_events(job: dict[str, Any]) -> set[str]:
    return {one.strip() for one in job["metadata"]["annotations"]["helm.sh/hook"].split(",")}


def test_catalog_sync_node_is_removed_with_catalog_sync(tmp_path: Path) -> None:
    values = {"syncCatalog": {"cleanupNodeOnRemoval": True, "enabled": False}}
    installed, upgraded = (render_jobs(values, tmp_path / str(on), upgrade=on) for on in (False, True))
    assert get_hook_events(installed["sync-catalog-cleanup-on-uninstall"]) == {"pre-delete"}
    assert set(upgraded) - set(installed) == {"sync-catalog-cleanup-on-upgrade"}
    assert get_hook_events(upgraded["sync-catalog-cleanup-on-upgrade"]) == {"pre-upgrade"}


def test_catalog_sync_node_survives_an_upgrade(tmp_path: Path) -> None:
    values = {"syncCatalog": {"cleanupNodeOnRemoval": True, "enabled": True}}
    assert "sync-catalog-cleanup-on-upgrade" not in render_jobs(values, tmp_path / "chart", upgrade=True)


def test_partition_is_created_before_installation(tmp_path: Path) -> None:
    found = render_jobs(ROOT / "examples" / "admin-partition.yaml", tmp_path / "chart")
    assert get_hook_events(found["partition-init"]) == {"pre-install"}
    container = found["partition-init"]["spec"]["template"]["spec"]["containers"][0]
    env = {one["name"]: one for one in container["env"]}
    assert env["CONSUL_PARTITION"]["value"] == "team-1"
    token = env["CONSUL_ACL_TOKEN"]["valueFrom"]["secretKeyRef"]
    assert token == {"name": "consul-partitions-acl-token", "key": "token"}


def test_default_partition_needs_no_job(tmp_path: Path) -> None:
    values = {
        "global": {"enableConsulNamespaces": True, "adminPartitions": {"enabled": True}},
        "server": {"enabled": False},
        "externalServers": {"enabled": True, "hosts": ["consul.example.com"]},
    }
    chart = chartgen.compile(values)
    found = {(one["kind"], one["metadata"]["name"]): one for _, one in chart.objects("r")}
    assert ("Job", "r-consul-partition-init") not in found
    assert found["ConfigMap", "r-consul-partition"]["data"] == {"partitionName": "default"}


def test_license_job_runs_only_without_autoload(tmp_path: Path) -> None:
    license = {"secretName": "license", "secretKey": "key"}
    loaded = render_jobs({"global": {"enterpriseLicense": license}}, tmp_path / "loaded")
    applied = render_jobs(
        {"global": {"enterpriseLicense": {**license, "enableLicenseAutoload": False}}}, tmp_path / "applied"
    )
    assert set(applied) - set(loaded) == {"enterprise-license"}


def test_manifests_are_saved_before_an_upgrade_and_applied_after(tmp_path: Path) -> None:
    found = render_jobs({"global": {"generateManifests": True}}, tmp_path / "chart")
    saving, applying = found["generate-manifests"], found["apply-manifests-in-pvc"]
    assert (get_hook_events(saving), get_hook_events(applying)) == ({"pre-upgrade"}, {"post-upgrade"})
    claims = {
        volume["persistentVolumeClaim"]["claimName"]
        for job in (saving, applying)
        for volume in job["spec"]["template"]["spec"]["volumes"]
    }
    assert claims == {"r-consul-gatewayapi-pvc"}


def test_multiport_conversion_is_opt_in_for_consul_2_0() -> None:
    """The injector supports it since 2.0.4. Older versions would fail to start with the flag."""
    multiport = {"multiportServiceRegistration": {"conversionStrategy": "TRANSLATE"}}
    asked, not_asked = (
        "\n".join(chartgen.compile({"connectInject": {"enabled": True, **more}}, consul="2.0").files.values())
        for more in (multiport, {})
    )
    for text in ("-disable-multiport-registration=true", "-strategy=TRANSLATE", "- daemonsets"):
        assert text in asked and text not in not_asked
