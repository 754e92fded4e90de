"""Choosing a build's version from the published charts and the changes since then."""

import gzip
import hashlib
import json
import shutil
import sys
from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen.chart import index, publish
from chartgen.findings import Rejected
from chartgen.project import stale
from chartgen.project.build import Build
from chartgen.publishing import version as versions
from tests.support.commands import run_chartgen

BASE = {"server": {"replicas": 3}}
# a change from BASE, and the resulting version
STEPS: dict[str, tuple[dict[str, Any], str]] = {
    "nothing": ({}, "0.1.0"),
    "a default that is spelt out": ({"server": {"replicas": 3, "storage": "10Gi"}}, "0.1.0"),
    "a configuration": ({"server": {"replicas": 3, "logLevel": "debug"}}, "0.1.1"),
    "objects that come": ({"server": {"replicas": 3}, "ingressGateways": {"enabled": True}}, "0.2.0"),
    "a volume of another size": ({"server": {"replicas": 3, "storage": "20Gi"}}, "1.0.0"),
}


def list_versions(folder: Path) -> list[str]:
    return [one["version"] for one in index.read_index(folder).entries["consul"]]


@pytest.mark.parametrize("name", STEPS)
def test_version_bump_follows_the_change(name: str, tmp_path: Path) -> None:
    changed, version = STEPS[name]
    first = versions.publish_chart(chartgen.compile(BASE), tmp_path)
    assert (first.decision.chart.version, first.published.written) == ("0.1.0", True)
    second = versions.publish_chart(chartgen.compile({**BASE, **changed}), tmp_path)
    assert second.decision.chart.version == version
    assert second.published.written == (version != "0.1.0") == (not second.decision.unchanged)
    assert second.decision.previous == "0.1.0"


def test_chart_lists_its_changes(tmp_path: Path) -> None:
    versions.publish_chart(chartgen.compile(BASE), tmp_path)
    changed = chartgen.compile({**BASE, "connectInject": {"replicas": 5}, "syncCatalog": {"enabled": True}})
    made = versions.publish_chart(changed, tmp_path).decision.chart
    assert ("added", "Deployment/RELEASE-consul-sync-catalog") in made.changes
    assert ("changed", "Deployment/RELEASE-consul-connect-injector: spec.replicas from 1 to 5") in [
        (kind, text.partition(",")[0]) for kind, text in made.changes
    ]
    entry = index.read_index(tmp_path).find_entry("consul", made.version)
    assert entry is not None and entry["annotations"]["artifacthub.io/changes"].startswith("- kind: ")


@pytest.mark.parametrize(
    ("there", "step", "version"),
    [
        ([], None, "0.1.0"),
        ([], "major", "1.0.0"),
        ([], "prerelease", "0.0.1-rc.1"),
        (["1.2.3"], "major", "2.0.0"),
        (["1.2.3"], "prerelease", "1.2.4-rc.1"),
        (["1.3.0-rc.1", "1.2.3"], "prerelease", "1.3.0-rc.2"),
        (["1.3.0-rc.1", "1.2.3"], "minor", "1.3.0"),
        # the pre-release already allows for a change of this size
        (["1.3.0-rc.1", "1.2.3"], None, "1.3.0-rc.2"),
        # the change is too large for the pre-release
        (["1.2.4-beta.3", "1.2.3"], None, "1.3.0-rc.1"),
        (["v1.2.3"], "patch", "1.2.4"),
        # versions are compared numerically
        (["1.9.0", "1.10.0"], "patch", "1.10.1"),
    ],
)
def test_bumps_follow_semantic_versioning(
    there: list[str], step: versions.VersionBump | None, version: str, tmp_path: Path
) -> None:
    old = chartgen.compile(BASE)
    for number in there:
        made = chartgen.compile(BASE, version=number)
        made.publish(tmp_path)
    changed = chartgen.compile({**BASE, "ingressGateways": {"enabled": True}}) if there else old
    assert versions.publish_chart(changed, tmp_path, step=step).decision.chart.version == version


@pytest.mark.parametrize("text", ["1.4", "latest", "01.2.3", "1.2.3-", "", "vv1.0.0"])
def test_invalid_version_is_rejected(text: str, tmp_path: Path) -> None:
    done = run_chartgen("build", "-f", "-", "--version", text, stdin="{}", cwd=tmp_path)
    assert (done.returncode, "error[bad-version]" in done.stderr) == (2, True)
    assert not (tmp_path / "charts").exists()


def test_v_prefix_is_stripped(tmp_path: Path) -> None:
    done = run_chartgen("build", "-f", "-", "--version", "v1.4.0-rc.1+build.5", "-q", stdin="{}", cwd=tmp_path)
    assert done.returncode == 0
    assert list_versions(tmp_path / "charts") == ["1.4.0-rc.1+build.5"]


def test_published_version_rebuilds_identically(tmp_path: Path) -> None:
    """This holds even if lower versions, which it would now be compared with, were published later."""
    for values, number in (({}, "1.0.0"), ({"server": {"replicas": 3}}, "1.2.0"), (BASE, "1.1.0")):
        versions.publish_chart(chartgen.compile(values), tmp_path, number)
    again = versions.publish_chart(chartgen.compile({"server": {"replicas": 3}}), tmp_path, "1.2.0")
    assert not again.published.written


def test_new_chartgen_version_alone_causes_no_bump(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    versions.publish_chart(chartgen.compile(BASE), tmp_path)
    monkeypatch.setattr("chartgen.chart.metadata.__version__", "9.9.9")
    again = versions.publish_chart(chartgen.compile(BASE), tmp_path)
    assert (again.decision.unchanged, list_versions(tmp_path)) == (True, ["0.1.0"])
    assert again.published.archive.is_file()


@pytest.mark.parametrize("folder", [True, False])
def test_different_packing_alone_causes_no_bump(folder: bool, tmp_path: Path) -> None:
    """Early chartgen versions and other tools write a single gzip member."""
    made = versions.publish_chart(chartgen.compile(BASE), tmp_path, folder=folder).published
    one_member = gzip.compress(gzip.decompress(made.archive.read_bytes()), mtime=0)
    made.archive.write_bytes(one_member)
    known = (tmp_path / "index.yaml").read_text()
    (tmp_path / "index.yaml").write_text(known.replace(made.digest, hashlib.sha256(one_member).hexdigest()))
    again = versions.publish_chart(chartgen.compile(BASE), tmp_path, folder=folder)
    assert (again.decision.unchanged, again.published.written, list_versions(tmp_path)) == (True, False, ["0.1.0"])
    assert made.archive.read_bytes() == one_member
    assert not stale.check_staleness(chartgen.compile(BASE), Build("consul", output=str(tmp_path))).stale
    # it serves as the previous version like any other
    changed = versions.publish_chart(chartgen.compile({"server": {"replicas": 5}}), tmp_path, folder=folder)
    assert ("StatefulSet/RELEASE-consul-server: spec.replicas from 3 to 5") in dict(
        changed.decision.chart.changes
    ).values()


def test_missing_archive_is_reported(tmp_path: Path) -> None:
    for name, stdin, code in (("a", "{}", 0), ("b", "server: {replicas: 3}", 2)):
        done = run_chartgen("build", "-f", "-", "-o", "out", stdin=stdin, cwd=tmp_path)
        assert done.returncode == code, name
        (tmp_path / "out" / "consul-0.1.0.tgz").unlink(missing_ok=True)
        shutil.rmtree(tmp_path / "out" / "consul", ignore_errors=True)
    assert "error[previous-missing]" in done.stderr


@pytest.mark.parametrize("missing", [("index.yaml",), ("index.yaml", "consul-0.1.0.tgz")])
def test_charts_without_an_index_count_as_published(missing: tuple[str, ...], tmp_path: Path) -> None:
    """Git may track the charts without the index, or the directories without the archives."""
    made = versions.publish_chart(chartgen.compile(BASE), tmp_path).published
    for name in missing:
        (tmp_path / name).unlink()
    before = (made.folder / "values.yaml").read_bytes()
    assert versions.publish_chart(chartgen.compile(BASE), tmp_path).published.digest == made.digest
    (tmp_path / "index.yaml").unlink()
    versions.publish_chart(chartgen.compile({"server": {"replicas": 3, "logLevel": "debug"}}), tmp_path)
    assert list_versions(tmp_path) == ["0.1.1", "0.1.0"]
    assert (made.folder / "values.yaml").read_bytes() == before


@pytest.mark.parametrize("name", ["consul-0.1.0.tgz", "renamed.tgz"])
@pytest.mark.parametrize("engine", [True, False], ids=["with Helm's engine", "without"])
def test_archives_of_other_tools_are_never_overwritten(
    engine: bool, name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`helm package` writes them to a directory without an index."""
    if not engine:
        monkeypatch.setitem(sys.modules, "helm_python", None)
    files = {
        "Chart.yaml": "apiVersion: v2\nname: consul\nversion: 0.1.0\n",
        "templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n",
    }
    publish.write_archive("consul", files, tmp_path / name)
    before = (tmp_path / name).read_bytes()
    with pytest.raises(Rejected) as refused:
        versions.publish_chart(chartgen.compile(BASE), tmp_path, "0.1.0")
    assert [found.code for found in refused.value.diagnostics] == ["version-published"]
    versions.publish_chart(chartgen.compile(BASE), tmp_path)
    # with the engine, a rollback would delete the new CRDs; without it, the change may be anything
    assert list_versions(tmp_path) == ["1.0.0", "0.1.0"]
    assert (tmp_path / name).read_bytes() == before


def test_build_reports_its_version_decision(tmp_path: Path) -> None:
    told = []
    for stdin in ("{}", "{}", "server: {logLevel: debug}"):
        done = run_chartgen("build", "-f", "-", "--format", "json", stdin=stdin, cwd=tmp_path)
        told.append(json.loads(done.stdout)["chart"])
    assert [(one["version"], one["previous"], one["step"], one["written"]) for one in told] == [
        ("0.1.0", None, None, True),
        ("0.1.0", "0.1.0", None, False),
        ("0.1.1", "0.1.0", "patch", True),
    ]
    assert told[0]["digest"] == told[1]["digest"] != told[2]["digest"]
