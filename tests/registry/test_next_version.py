"""Builds choose the next version from a registry. test_pages.py runs the documented commands."""

import json
import shutil

import pytest

from tests.registry import server
from tests.support.workstation import Workstation


@pytest.fixture
def desk(tmp_path):
    return Workstation(tmp_path / "desk")


@pytest.fixture
def registry(tmp_path):
    with server.run_registry(tmp_path / "open") as running:
        yield running


def run_ci_job(desk, registry, values, *options):
    """Build in a fresh checkout and push. Return the version."""
    shutil.rmtree(desk.folder / "charts", ignore_errors=True)
    (desk.folder / "values.yaml").write_text(values)
    remote = f"oci://{registry.host}/charts"
    built = desk.chartgen(
        "build", "-f", "values.yaml", "--registry", remote, "--plain-http", "--format", "json", *options
    )
    assert built.returncode == 0, built.stdout + built.stderr
    (archive,) = (desk.folder / "charts").glob("*.tgz")
    assert desk.push(archive, registry)["pushed"]["written"]
    return json.loads(built.stdout)["chart"]["version"]


def test_pre_releases_follow_the_registry(desk, registry):
    run_ci_job(desk, registry, "server: {replicas: 3}")
    versions = [
        run_ci_job(desk, registry, f"server: {{replicas: 3}}\nconnectInject: {{replicas: {replicas}}}", *options)
        for replicas, options in ((4, ("--bump", "prerelease")), (5, ()), (5, ("--bump", "patch")))
    ]
    assert versions == ["0.1.1-rc.1", "0.1.1-rc.2", "0.1.1"]


def test_charts_of_a_build_file_follow_their_registry(desk, registry):
    (desk.folder / "chartgen.yaml").write_text(
        f"defaults: {{registry: 'oci://{registry.host}/charts'}}\n"
        "charts:\n" + "".join(f"  - {{name: consul-{name}, values: [{name}.yaml]}}\n" for name in "abcdef")
    )
    for replicas, version in ((3, "0.1.0"), (3, "0.1.0"), (5, "0.1.1")):
        shutil.rmtree(desk.folder / "charts", ignore_errors=True)
        for name in "abcdef":
            (desk.folder / f"{name}.yaml").write_text(f"connectInject: {{replicas: {replicas}}}\n")
        done = desk.chartgen("build", "--plain-http", "--format", "json")
        assert done.returncode == 0, done.stdout + done.stderr
        assert {chart["version"] for chart in json.loads(done.stdout)["charts"]} == {version}
        assert desk.chartgen("push", "--plain-http").returncode == 0


def test_chart_that_was_never_pushed_does_not_hide_the_registry(desk, registry):
    run_ci_job(desk, registry, "server: {replicas: 3}")
    shutil.rmtree(desk.folder / "charts")
    desk.build(values="server: {replicas: 3, logLevel: debug}\n")
    (desk.folder / "values.yaml").write_text("server: {replicas: 3}")
    remote = ("--registry", f"oci://{registry.host}/charts", "--plain-http")
    done = desk.chartgen("build", "-f", "values.yaml", *remote, "--format", "json")
    assert json.loads(done.stdout)["chart"]["version"] == "0.1.1"


def test_unreachable_registry_writes_nothing(desk):
    (desk.folder / "values.yaml").write_text("{}")
    with server.reserve_unused_address() as host:
        remote = f"oci://{host}/charts"
        done = desk.chartgen("build", "-f", "values.yaml", "--registry", remote, "--plain-http")
    assert done.returncode == 2 and "error[registry-unreachable]" in done.stderr
    assert not (desk.folder / "charts").exists()
