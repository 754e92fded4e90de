"""Install, upgrade, roll back, test, uninstall and reinstall charts with Helm.

ClusterRoles and CRDs are cluster-scoped, so the releases run one after another.
"""

import re
from pathlib import Path

import pytest

import chartgen
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.schema import names
from tests.cluster.api import GONE
from tests.cluster.helm import HelmFailed
from tests.cluster.inventory import Name, list_objects, wait_for_objects, wipe
from tests.cluster.programs import WHOLE
from tests.cluster.simulated_programs import list_created_secrets
from tests.support import compiled
from tests.support.cluster import PAIRS, Cluster
from tests.support.installation import RELEASE, USUAL, assert_chart_is_installed, prepare_cluster
from tests.support.paths import ROOT

DOCUMENT = ROOT / "docs" / "guides" / "helm.md"
CASES = [
    pytest.param(pair, path, id=f"{path.stem}-{pair}")
    for turn, pair in enumerate(PAIRS)
    for number, path in enumerate((*compiled.EXAMPLES, *compiled.SETS))
    if path.stem in USUAL or (WHOLE and (path in compiled.EXAMPLES or number % len(PAIRS) == turn))
]


@pytest.mark.parametrize(("cluster", "path"), CASES, indirect=["cluster"])
def test_release_survives_its_full_lifecycle(cluster: Cluster, path: Path, tmp_path: Path) -> None:
    chart = chartgen.compile(path)
    changed = chartgen.compile([path, {"global": {"logLevel": "warn"}}], version="0.2.0")
    first, second = chart.write_archive(tmp_path / "first.tgz"), changed.write_archive(tmp_path / "second.tgz")
    namespace = f"of-{path.stem}"
    if gone := {data["kind"] for _, data in chart.objects(RELEASE, namespace)} & GONE.keys():
        with pytest.raises(HelmFailed, match="|".join(gone)):
            cluster.helm.install(RELEASE, first, namespace)
        return
    prepare_cluster(cluster.api, chart, namespace)
    before = list_objects(cluster.api, namespace)
    try:
        cluster.helm.install(RELEASE, first, namespace)
        assert_chart_is_installed(cluster, chart, namespace, "install")
        cluster.helm.upgrade(RELEASE, second, namespace)
        assert_chart_is_installed(cluster, changed, namespace, "upgrade")
        cluster.helm.rollback(RELEASE, 1, namespace)
        assert_chart_is_installed(cluster, chart, namespace, "rollback")
        cluster.helm.test(RELEASE, namespace)
        notes = cluster.helm.status(RELEASE, namespace)["info"]["notes"]
        cluster.helm.uninstall(RELEASE, namespace)
        documented = list_expected_leftovers(changed, namespace)
        left = wait_for_objects(lambda: list_objects(cluster.api, namespace) - before, documented)
        assert left == documented
        for kind, name in left:
            assert re.search(rf"\b{kind}\b.* {re.sub(r'-[0-9]+$', '-NUMBER', name)}\b", notes), (kind, name)
        cluster.helm.install(RELEASE, first, namespace)
    finally:
        wipe(cluster.api, namespace, before)


# ---------------------------------------------------------------- what the documentation says


def read_documented_leftovers() -> list[tuple[set[str], str]]:
    """Return the kinds and name in each row of the table of objects that remain after an uninstall."""
    rows = re.findall(r"^\| ([^|]*) \| `([^|`]*)` \|", DOCUMENT.read_text("utf-8"), re.M)
    return [(set(re.findall(r"`(\w+)`", kinds)), name) for kinds, name in rows]


def list_expected_leftovers(chart: chartgen.Chart, namespace: str) -> set[Name]:
    """Return the objects that this chart leaves behind according to the documentation."""
    full = names.get_fullname(chart.values, RELEASE)
    objects = [data for _, data in chart.objects(RELEASE, namespace, upgrade=True)]
    there = {(data["kind"], data["metadata"]["name"]) for data in objects}
    for data in objects:
        for claim in data.get("spec", {}).get("volumeClaimTemplates", []) if data["kind"] == "StatefulSet" else []:
            for number in range(data["spec"]["replicas"]):
                there.add(("PersistentVolumeClaim", f"{claim['metadata']['name']}-{data['metadata']['name']}-{number}"))
    stays = set()
    for kinds, pattern in read_documented_leftovers():
        wanted = re.escape(pattern.replace("NAMESPACE", namespace[:58]).replace("NAME", full)).replace("NUMBER", r"\d+")
        stays |= {(kind, name) for kind, name in there if kind in kinds and re.fullmatch(wanted, name)}
    generated = {name for data in objects if (spec := get_pod_spec(data)) for name, _ in list_created_secrets(spec)}
    documented = re.findall(r"^\| `NAME(-[a-z-]+)` \|", DOCUMENT.read_text("utf-8"), re.M)
    return stays | {("Secret", full + ending) for ending in documented if full + ending in generated}
