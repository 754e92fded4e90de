"""Installing the example of one chart for several clusters with each cluster's values."""

import json
import re
import subprocess

import pytest
import yaml

import chartgen
from tests.cluster import programs
from tests.cluster.helm import HelmFailed
from tests.cluster.infrastructure import make_storage_class
from tests.cluster.inventory import list_objects, wipe
from tests.cluster.kept import find_dropped_fields, normalize_as_stored
from tests.support.paths import ROOT

EXAMPLE = ROOT / "examples" / "clusters"


def test_one_chart_installs_with_the_values_of_each_cluster(cluster, tmp_path):
    build_file = yaml.safe_load((EXAMPLE / "chartgen.yaml").read_text())
    late = build_file["charts"][0]["late"]
    archive = chartgen.compile(EXAMPLE / "values.yaml", late=late).write_archive(tmp_path / "consul.tgz")
    cluster.api.apply(make_storage_class("fast"))
    installed = []
    for values in list_cluster_values():
        namespace = f"cluster-{values['global']['datacenter']}"
        before = list_objects(cluster.api, namespace)
        file = tmp_path / f"{namespace}.yaml"
        file.write_text(yaml.safe_dump(values))
        try:
            cluster.helm.install("consul", archive, namespace, "--values", str(file))
            assert_installed(cluster.api, chartgen.compile([EXAMPLE / "values.yaml", values], strict=False), namespace)
            installed.append(namespace)
            with pytest.raises(HelmFailed, match="/server/replicas"):
                cluster.helm.upgrade("consul", archive, namespace, "--set", "server.replicas=many")
        finally:
            wipe(cluster.api, namespace, before)
    assert installed == ["cluster-staging", "cluster-eu-west", "cluster-us-east"]


def assert_installed(api, expected, namespace):
    """Assert that the objects equal those with baked values, except for checksums."""
    for file, data in expected.objects("consul", namespace):
        if "helm.sh/hook" in (data["metadata"].get("annotations") or {}):
            continue
        notes = ((data.get("spec") or {}).get("template") or {}).get("metadata", {}).get("annotations") or {}
        notes.pop("consul.hashicorp.com/config-checksum", None)
        assert not list(find_dropped_fields(normalize_as_stored(data), api.live(data, namespace))), file


def test_upgrade_keeps_install_time_values(cluster, tmp_path):
    """`--reuse-values` would also keep the old chart's values (docs/guides/upgrades.md)."""
    old, new = (
        chartgen.compile(
            {"global": {"logLevel": level}}, late=["server.replicas"], version=version, strict=False
        ).write_archive(tmp_path / f"{version}.tgz")
        for version, level in (("0.1.0", "info"), ("0.1.1", "warn"))
    )
    namespace = "reuse"
    before = list_objects(cluster.api, namespace)
    path = f"/apis/apps/v1/namespaces/{namespace}/statefulsets/consul-consul-server"
    try:
        cluster.helm.install("consul", old, namespace, "--set", "server.replicas=3", wait=False)
        with pytest.raises(HelmFailed, match="omit --reuse-values"):
            cluster.helm.upgrade("consul", new, namespace, "--reuse-values", wait=False)
        for options in ((), ("--reset-then-reuse-values",)):
            cluster.helm.upgrade("consul", new, namespace, *options, wait=False)
            assert cluster.api.get(path)["spec"]["replicas"] == 3
    finally:
        wipe(cluster.api, namespace, before)


def list_cluster_values():
    """Return the values that the ApplicationSet generates for each cluster."""
    spec = yaml.safe_load((EXAMPLE / "applicationset.yaml").read_text())["spec"]
    text = spec["template"]["spec"]["source"]["helm"]["values"]
    for element in spec["generators"][0]["list"]["elements"]:
        yield yaml.safe_load(re.sub(r"\{\{ \.(\w+) \}\}", lambda found, element=element: str(element[found[1]]), text))


@pytest.mark.parametrize("version", programs.HELM.values())
def test_all_ways_to_pass_a_value_render_the_same_objects(tmp_path, version):
    helm = programs.helm(version).folder / "helm"
    if not helm.exists():
        pytest.skip(f"Helm {version} is not built")
    values = {"global": {"datacenter": "dc-2"}, "server": {"replicas": 5, "extraLabels": {"team": "x"}}}
    archive = chartgen.compile({}, late=["global.datacenter", "server.replicas", "server.extraLabels"])
    chart = archive.write_archive(tmp_path / "consul.tgz")
    (tmp_path / "values.json").write_text(json.dumps(values))
    ways = (
        ["--values", str(tmp_path / "values.json")],
        ["--set", "global.datacenter=dc-2,server.replicas=5", "--set-string", "server.extraLabels.team=x"],
        [
            "--set-json",
            'global.datacenter="dc-2"',
            "--set-json",
            "server.replicas=5",
            "--set-json",
            'server.extraLabels={"team": "x"}',
        ],
    )
    rendered = [
        subprocess.run(
            [str(helm), "template", "consul", str(chart), "--kube-version", "1.33.0", *way],
            check=True,
            capture_output=True,
            text=True,
        ).stdout
        for way in ways
    ]
    assert rendered[0] == rendered[1] == rendered[2]
    expected = {
        get_identity(data): data for _, data in chartgen.compile(values, strict=False).objects("consul", "default")
    }
    for data in filter(None, yaml.safe_load_all(rendered[0])):
        assert remove_checksums(data) == remove_checksums(expected[get_identity(data)])


def get_identity(data):
    return data["kind"], data["metadata"]["name"]


def remove_checksums(data):
    """Parse embedded JSON and remove checksums, which depend on the values."""
    if isinstance(data, dict):
        return {
            key: remove_checksums(item) for key, item in data.items() if "checksum" not in str(key) and item is not None
        }
    if isinstance(data, list):
        return [remove_checksums(item) for item in data]
    return json.loads(data) if isinstance(data, str) and data.startswith("{") else data
