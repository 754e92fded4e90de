"""chartgen replaces only what it can prove it wrote."""

import io
import shutil
import tarfile

import pytest

import chartgen
from tests.support.commands import read_tree, run_chartgen
from tests.support.paths import TESTS

STORED = TESTS / "data"
SMALL = "connectInject: {enabled: false}\nserver: {replicas: 3}\n"
OWN_CHART = "apiVersion: v2\nname: consul\nversion: 9.0.0\n"


@pytest.fixture
def project(tmp_path):
    (tmp_path / "values.yaml").write_text(SMALL)
    return tmp_path


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def rebuild(project, *arguments):
    return run_chartgen("build", "-f", "values.yaml", "--set", "global.logLevel=warn", *arguments, cwd=project)


def assert_rejected(project, arguments, named):
    before = read_tree(project)
    result = rebuild(project, *arguments)
    assert (result.returncode, named in result.stderr) == (2, True), result.stderr
    assert read_tree(project) == before


@pytest.mark.parametrize("layout", ["name", "version"])
def test_chart_of_another_author_is_not_replaced_or_written_into(project, layout):
    write(project / "charts/consul/Chart.yaml", OWN_CHART)
    write(project / "charts/consul/templates/own.yaml", "kind: ConfigMap\n")
    assert_rejected(project, ("--folder", layout), "is not a chart that chartgen compiled")


@pytest.mark.parametrize("file", ["notes.txt", "templates/ui-ingress.yaml", "values.yaml", ".git/HEAD"])
def test_added_or_edited_file_is_not_deleted(project, file):
    assert run_chartgen("build", "-f", "values.yaml", "--folder", "name", cwd=project).returncode == 0
    write(project / "charts/consul" / file, "# mine\n")
    assert_rejected(project, ("--folder", "name"), file)
    (project / "charts/consul" / file).unlink()
    assert rebuild(project, "--folder", "name").returncode == 0


def test_directory_with_an_input_is_not_replaced(project):
    assert run_chartgen("build", "-f", "values.yaml", "--folder", "name", cwd=project).returncode == 0
    assert_rejected(project, ("--folder", "name", "-f", "charts/consul/values.yaml"), "an input of this build")


def test_fleet_build_does_not_replace_an_input(project):
    assert run_chartgen("build", "-f", "values.yaml", "--folder", "name", cwd=project).returncode == 0
    write(
        project / "chartgen.yaml",
        "charts: [{name: consul, values: [charts/consul/values.yaml], folder: name, set: {ui.enabled: false}}]\n",
    )
    before = read_tree(project)
    result = run_chartgen("build", cwd=project)
    assert result.returncode != 0
    assert "an input of this build" in result.stdout + result.stderr
    assert read_tree(project) == before


def test_switching_layout_keeps_files_in_version_directories(project):
    assert run_chartgen("build", "-f", "values.yaml", cwd=project).returncode == 0
    write(project / "charts/consul/0.1.0/notes.txt", "mine")
    assert_rejected(project, ("--folder", "name"), "notes.txt")


def test_windows_checkout_and_file_manager_litter_are_replaced(project):
    assert run_chartgen("build", "-f", "values.yaml", "--folder", "name", cwd=project).returncode == 0
    for name, content in read_tree(project / "charts/consul").items():
        (project / "charts/consul" / name).write_bytes(content.replace(b"\n", b"\r\n"))
    write(project / "charts/consul/templates/.DS_Store", "")
    assert rebuild(project, "--folder", "name").returncode == 0


def test_unindexed_archive_of_another_author_is_not_replaced(project):
    assert run_chartgen("build", "-f", "values.yaml", cwd=project).returncode == 0
    with tarfile.open(project / "charts/consul-0.1.1.tgz", "w:gz") as archive:
        member = tarfile.TarInfo("consul/Chart.yaml")
        member.size = len(OWN_CHART)
        archive.addfile(member, io.BytesIO(OWN_CHART.encode()))
    assert_rejected(project, (), "consul-0.1.1.tgz")


@pytest.mark.parametrize("has_archive", [True, False])
@pytest.mark.parametrize("archive", sorted(STORED.glob("*/charts/*-0.1.0.tgz")), ids=lambda path: path.parts[-3])
def test_directory_of_an_earlier_chartgen_is_replaced_only_without_extra_files(tmp_path, archive, has_archive):
    name = archive.name.removesuffix("-0.1.0.tgz")
    shutil.unpack_archive(archive, tmp_path, filter="data")
    if has_archive:
        shutil.copy(archive, tmp_path)
    chart = chartgen.compile({"connectInject": {"enabled": False}}, name=name, version="2.0.0")
    write(tmp_path / name / "templates/own.yaml", "kind: ConfigMap\n")
    with pytest.raises(FileExistsError, match=r"after the build: templates/own\.yaml\. Move"):
        chart.publish(tmp_path, folder="name")
    (tmp_path / name / "templates/own.yaml").unlink()
    assert chart.publish(tmp_path, folder="name").written


def test_write_does_not_replace_another_chart(tmp_path):
    write(tmp_path / "consul/Chart.yaml", OWN_CHART)
    with pytest.raises(FileExistsError):
        chartgen.compile({}).write(tmp_path / "consul")
    assert read_tree(tmp_path) == {"consul/Chart.yaml": OWN_CHART.encode()}


def test_render_replaces_only_rendered_manifests(project):
    command = ("render", "-f", "values.yaml", "--output-dir", ".")
    assert run_chartgen(*command, cwd=project).returncode == 0
    assert run_chartgen(*command, cwd=project).returncode == 0
    write(project / "consul/templates/server-statefulset.yaml", "{{- if .Values.server.enabled }}\n")
    before = read_tree(project)
    assert run_chartgen(*command, "--set", "global.logLevel=warn", cwd=project).returncode == 2
    assert read_tree(project) == before


def test_file_with_the_name_of_a_baseline_is_not_replaced(project):
    write(project / "running.yaml", run_chartgen("render", "-f", "values.yaml", "-n", "mesh", cwd=project).stdout)
    write(project / "values.adopted.yaml", "server: {replicas: 5}\n")
    assert_rejected(project, ("--baseline", "running.yaml"), "values.adopted.yaml")
