"""Chart metadata: maintainers, app version and the rebuild command."""

import re
import shlex
import tarfile
from pathlib import Path
from typing import Any

import helm_python
import pytest
import yaml12

import chartgen
from chartgen.diff import recompile
from tests.support import engine
from tests.support.commands import run_chartgen

MAINTAINER = {"name": "Platform team", "email": "platform@example.com"}
BUILD_FILE = """
defaults:
  maintainers: [{name: Platform team, email: platform@example.com}]
  sources: ["https://git.example.com/{cluster}"]
charts:
- name: consul-{cluster}
  values: ["clusters/{cluster}.yaml"]
  home: https://wiki.example.com/consul
  icon: https://example.com/icon.svg
"""


def read_chart_yaml(folder: Path) -> Any:
    return yaml12.parse_yaml((folder / "Chart.yaml").read_text(encoding="utf-8"))


def test_build_file_sets_maintainers(tmp_path: Path) -> None:
    (tmp_path / "chartgen.yaml").write_text(BUILD_FILE, encoding="utf-8")
    (tmp_path / "clusters").mkdir()
    (tmp_path / "clusters/eu.yaml").write_text("server: {replicas: 3}\n", encoding="utf-8")
    done = run_chartgen("build", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    folder = tmp_path / "charts/consul-eu/0.1.0"
    about = read_chart_yaml(folder)
    assert about["maintainers"] == [MAINTAINER]
    assert about["sources"] == ["https://git.example.com/eu"]
    assert about["home"] == "https://wiki.example.com/consul"
    assert about["icon"] == "https://example.com/icon.svg"
    assert run_chartgen("verify", str(folder), cwd=tmp_path).returncode == 0
    with pytest.raises(helm_python.HelmError, match=r"Chart source: https://git\.example\.com/eu"):
        engine.render(folder, values={"server": {"replicas": 5}})


def test_options_set_maintainers(tmp_path: Path) -> None:
    options = [
        "--maintainer",
        "Platform team <platform@example.com>",
        "--maintainer",
        "Ann",
        "--source",
        "https://git.example.com",
    ]
    assert run_chartgen("build", "--set", "server.replicas=3", *options, cwd=tmp_path).returncode == 0
    about = read_chart_yaml(tmp_path / "charts/consul/0.1.0")
    assert about["maintainers"] == [MAINTAINER, {"name": "Ann"}]
    assert about["sources"] == ["https://git.example.com"]


def test_chart_has_no_maintainers_by_default() -> None:
    about = chartgen.compile({}).chart_yaml
    assert "maintainers" not in about and "sources" not in about


@pytest.mark.parametrize(
    ("image", "version"),
    [
        ("hashicorp/consul:2.0.1", "2.0.1"),
        ("registry.example.com:5000/consul-enterprise:v2.1.3-ent", "2.1.3-ent"),
        # the chart's Consul version is the best guess
        ("registry.example.com/consul:stable", "2.1.1"),
    ],
)
def test_app_version_is_the_deployed_consul_version(image: str, version: str) -> None:
    chart = chartgen.compile({"global": {"image": image}}, strict=False)
    assert chart.chart_yaml["appVersion"] == version
    assert chart.files["templates/NOTES.txt"].startswith(f"Consul {version} is being installed")
    assert f"\nConsul {version} for Kubernetes" in chart.files["README.md"]
    # the image does not determine the Consul version of the rebuild
    files = {name: text.encode() for name, text in chart.files.items()}
    assert recompile.recompile_chart("chart", files, chart.chart_yaml).files == chart.files


def test_readme_command_rebuilds_the_chart(tmp_path: Path) -> None:
    patch = "patches: [{kind: StatefulSet, name: server, merge: {metadata: {annotations: {team: ours}}}}]\n"
    (tmp_path / "patch.yaml").write_text(patch, encoding="utf-8")
    (tmp_path / "production.yaml").write_text("server: {replicas: 3}\n", encoding="utf-8")
    about = ("--maintainer", "Platform team <platform@example.com>", "--source", "https://git.example.com")
    options = ("--name", "ours", "--kube-version", "1.33", "--patches", "patch.yaml", *about)
    first = run_chartgen("build", "-f", "production.yaml", *options, cwd=tmp_path)
    assert first.returncode == 0, first.stderr
    text = (tmp_path / "charts/ours/0.1.0/README.md").read_text(encoding="utf-8")
    (command,) = re.findall(r"^    chartgen (build .+)$", text, re.MULTILINE)
    with tarfile.open(tmp_path / "charts/ours-0.1.0.tgz") as archive:
        archive.extractall(tmp_path, filter="data")
    again = run_chartgen(*shlex.split(command), cwd=tmp_path)
    assert again.returncode == 0 and "ours 0.1.0 is up to date" in again.stdout, again.stdout + again.stderr
    values = tmp_path / "ours/values.yaml"
    values.write_text(values.read_text(encoding="utf-8").replace("logLevel: info", "logLevel: warn"), encoding="utf-8")
    changed = run_chartgen(*shlex.split(command), cwd=tmp_path)
    assert changed.returncode == 0 and "different-cluster" not in changed.stderr, changed.stderr
    assert [path.name for path in sorted((tmp_path / "charts").glob("*.tgz"))] == ["ours-0.1.0.tgz", "ours-0.1.1.tgz"]
    assert read_chart_yaml(tmp_path / "charts/ours/0.1.1")["maintainers"] == [MAINTAINER]
    assert read_chart_yaml(tmp_path / "charts/ours/0.1.1")["sources"] == ["https://git.example.com"]
