"""A chart with a baseline keeps the running objects' formatting in their release, and uses its own elsewhere."""

import json
import random
import shutil
import tarfile
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

import chartgen
from chartgen import Rejected
from chartgen.chart import Chart, reader
from chartgen.compiler import pipeline
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.impact.object_diff import get_identity, is_equivalent_object
from chartgen.publishing import rebuild
from chartgen.transforms import Baseline, Transforms
from tests.support import compiled, engine
from tests.support.commands import run_chartgen
from tests.support.git import git
from tests.support.paths import ROOT
from tests.support.respelled import reformat_object
from tests.support.sampling import sample_size

RELEASE, NAMESPACE = "mesh", "consul"
SECURE = ROOT / "examples" / "secure.yaml"
SERVERS, SETTINGS = "consul-server", "consul-server-config"
Objects = dict[tuple[str, ...], dict[str, Any]]


def index_by_identity(objects: Any) -> Objects:
    return {get_identity(data, NAMESPACE): data for data in objects}


def is_hook(data: dict[str, Any]) -> bool:
    return "helm.sh/hook" in (data["metadata"].get("annotations") or {})


def render_running_release(path: Path) -> list[dict[str, Any]]:
    """Render the values as another chart might have formatted them."""
    return [reformat_object(data) for _, data in compiled.list_objects(path) if not is_hook(data)]


def compile_with_baseline(path: Path, runs: list[dict[str, Any]], *more: dict[str, Any]) -> Chart:
    alterations = Transforms(baseline=Baseline(RELEASE, NAMESPACE, tuple(runs)))
    return pipeline.compile_sources(pipeline.load_values([str(path), *more]), Options(transforms=alterations))


def render_with_helm(chart: Chart, folder: Path, release: str = RELEASE, namespace: str = NAMESPACE) -> Objects:
    made = engine.render_objects(
        chart.write(folder / chart.version), release=release, namespace=namespace, upgrade=True
    )
    return index_by_identity(made)


def format_manifest(runs: list[dict[str, Any]], path: Path) -> Path:
    """Format objects as `helm get manifest` does."""
    path.write_text("".join(f"---\n# Source: consul/templates/x.yaml\n{yaml.safe_dump(data)}" for data in runs))
    return path


@pytest.mark.slow
@pytest.mark.parametrize("path", [*compiled.EXAMPLES, *compiled.SETS], ids=lambda path: path.stem)
def test_running_objects_are_unchanged(path: Path, tmp_path: Path) -> None:
    runs = render_running_release(path)
    chart, own = compile_with_baseline(path, runs), compiled.get_chart(path)
    made = render_with_helm(chart, tmp_path)
    for data in runs:
        if data["kind"] != "Secret":
            assert made[get_identity(data, NAMESPACE)] == data
    # chartgen's output equals Helm's
    assert index_by_identity(data for _, data in chart.objects(RELEASE, NAMESPACE, upgrade=True)) == made
    for release, namespace in (("other", NAMESPACE), (RELEASE, "other")):
        plain = dict(own.objects(release, namespace, upgrade=True))
        assert dict(chart.objects(release, namespace, upgrade=True)) == plain
    assert engine.lint(chart.write(tmp_path / "linted")) == []


def test_other_releases_ignore_the_baseline(tmp_path: Path) -> None:
    chart = compile_with_baseline(SECURE, render_running_release(SECURE))
    for release, namespace in (("other", NAMESPACE), (RELEASE, "other")):
        own = render_with_helm(compiled.get_chart(SECURE), tmp_path / "own", release, namespace)
        assert render_with_helm(chart, tmp_path / "held", release, namespace) == own


def test_changed_object_does_not_use_the_baseline(tmp_path: Path) -> None:
    runs = index_by_identity(render_running_release(SECURE))
    change = {"server": {"resources": {"requests": {"cpu": "57m"}}}}
    made = render_with_helm(compile_with_baseline(SECURE, [*runs.values()], change), tmp_path)
    other = {key[3] for key, data in runs.items() if data["kind"] != "Secret" and made[key] != data}
    assert other == {SERVERS}
    own = index_by_identity(
        data for _, data in chartgen.compile([SECURE, change]).objects(RELEASE, NAMESPACE, upgrade=True)
    )
    assert all(made[key] == own[key] for key in made if key[3] == SERVERS)


def test_pods_with_changed_configuration_do_not_use_the_baseline(tmp_path: Path) -> None:
    runs = index_by_identity(render_running_release(SECURE))
    made = render_with_helm(
        compile_with_baseline(SECURE, [*runs.values()], {"global": {"datacenter": "elsewhere"}}), tmp_path
    )
    servers = next(key for key in made if key[1:] == ("StatefulSet", NAMESPACE, SERVERS))
    config = next(key for key in made if key[1:] == ("ConfigMap", NAMESPACE, SETTINGS))
    assert not is_equivalent_object(runs[config], made[config])
    checksum = "consul.hashicorp.com/config-checksum"
    sums = [data[servers]["spec"]["template"]["metadata"]["annotations"][checksum] for data in (runs, made)]
    assert set(sums[0]) == {"0"}
    assert sums[0] != sums[1]


@pytest.mark.slow
@settings(max_examples=sample_size(15), deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(st.sets(st.integers(0, 200)))
def test_baseline_applies_per_object(left_out: set[int]) -> None:
    runs = [data for number, data in enumerate(render_running_release(SECURE)) if number not in left_out]
    there = index_by_identity(runs)
    made = index_by_identity(
        data for _, data in compile_with_baseline(SECURE, runs).objects(RELEASE, NAMESPACE, upgrade=True)
    )
    own = index_by_identity(data for _, data in compiled.list_objects(SECURE))
    config_maps = {key[3] for key in own if key[1] == "ConfigMap"} - {key[3] for key in there if key[1] == "ConfigMap"}
    for key, data in made.items():
        waits = data["kind"] in ("StatefulSet", "DaemonSet", "Deployment") and any(
            f'"{name}"' in json.dumps(data) for name in config_maps
        )
        is_held = key in there and data["kind"] != "Secret" and not is_hook(data) and not waits
        assert data == (there[key] if is_held else own[key])


# ---------------------------------------------------------------- the program


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    shutil.copy(SECURE, tmp_path / "values.yaml")
    format_manifest(render_running_release(SECURE), tmp_path / "running.yaml")
    return tmp_path


def build(folder: Path, *options: str, stdin: str = "") -> dict[str, Any]:
    done = run_chartgen("build", "-f", "values.yaml", "--format", "json", *options, cwd=folder, stdin=stdin)
    assert done.returncode == 0, done.stderr + done.stdout
    chart: dict[str, Any] = json.loads(done.stdout)["chart"]
    return chart


def test_later_builds_reuse_the_baseline(folder: Path) -> None:
    first = build(folder, "--baseline", "running.yaml")
    assert (first["adopted"]["release"], first["adopted"]["namespace"]) == (RELEASE, NAMESPACE)
    (folder / "running.yaml").unlink()
    again = build(folder)
    assert (again["digest"], again["written"], again["adopted"]) == (first["digest"], False, first["adopted"])
    assert chartgen.compile(folder / "values.yaml").archive() == (folder / first["archive"]).read_bytes()
    (folder / "values.adopted.yaml").unlink()
    assert build(folder)["digest"] != first["digest"]


def test_baseline_can_be_stdin_or_a_chart(folder: Path) -> None:
    first = build(folder, "--baseline", "-", stdin=(folder / "running.yaml").read_text())
    of_chart = build(
        folder, "--baseline", first["archive"], "--release", RELEASE, "--namespace", NAMESPACE, "-o", "second"
    )
    assert of_chart["digest"] == first["digest"]


def test_diff_and_render_use_the_baseline(folder: Path) -> None:
    chart = build(folder, "--baseline", "running.yaml")["archive"]
    target = ("--release", RELEASE, "--namespace", NAMESPACE)
    assert "different flags" not in run_chartgen("diff", chart, "values.yaml", *target, cwd=folder).stdout
    done = run_chartgen("diff", "running.yaml", "values.yaml", *target, "--fail-on", "restarts", cwd=folder)
    assert done.returncode == 0, done.stdout
    rendered = run_chartgen("render", "-f", "values.yaml", *target, cwd=folder).stdout
    runs = next(
        data
        for data in render_running_release(SECURE)
        if data["metadata"]["name"] == SERVERS and data["kind"] == "StatefulSet"
    )
    assert runs in list(yaml.safe_load_all(rendered))


def test_chart_with_a_baseline_can_be_verified(folder: Path) -> None:
    archive = folder / build(folder, "--baseline", "running.yaml")["archive"]
    assert rebuild.verify_chart(str(archive)).same
    with tarfile.open(archive) as there:
        there.extractall(folder / "out", filter="data")
    changed = folder / "out/consul/templates/server-statefulset.yaml"
    changed.write_text(changed.read_text().replace("as it was written before", "as it never was", 1))
    assert not rebuild.verify_chart(str(folder / "out/consul")).same


def test_secrets_are_not_stored(folder: Path) -> None:
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "mesh-consul-key"},
        "stringData": {"key": "hush"},
    }
    format_manifest([*render_running_release(SECURE), secret], folder / "running.yaml")
    archive = folder / build(folder, "--baseline", "running.yaml")["archive"]
    assert "hush" not in (folder / "values.adopted.yaml").read_text()
    assert not any(b"hush" in data for data in reader.read_chart_files(archive).values())


def test_plain_secret_in_the_baseline_file_is_reported(tmp_path: Path) -> None:
    token = "9f1c2d3e-aaaa-bbbb-cccc-1234567890ab"
    values = tmp_path / "values.yaml"
    values.write_text(f"server:\n  extraEnvironmentVars:\n    CONSUL_HTTP_TOKEN: {token}\n")
    running = [reformat_object(data) for _, data in chartgen.compile(values).objects(RELEASE, NAMESPACE)]
    format_manifest([data for data in running if not is_hook(data)], tmp_path / "running.yaml")
    done = run_chartgen("build", "-f", "values.yaml", "--baseline", "running.yaml", "--quiet", cwd=tmp_path)
    assert token in (tmp_path / "values.adopted.yaml").read_text()
    assert "values.adopted.yaml contains the secret" in done.stderr
    assert token not in done.stderr


def test_rejected_build_stores_no_baseline(folder: Path) -> None:
    first = build(folder)
    done = run_chartgen(
        "build", "-f", "values.yaml", "--baseline", "running.yaml", "--version", first["version"], cwd=folder
    )
    assert done.returncode == 1
    assert "version-published" in done.stderr
    assert not (folder / "values.adopted.yaml").exists()


def test_nothing_to_adopt_leaves_no_file(folder: Path) -> None:
    build(folder, "--baseline", "running.yaml")
    own = [data for _, data in compiled.list_objects(SECURE) if not is_hook(data)]
    format_manifest(own, folder / "own.yaml")
    assert build(folder, "--baseline", "own.yaml")["adopted"] is None
    assert not (folder / "values.adopted.yaml").exists()


@pytest.mark.parametrize(
    ("text", "options", "code"),
    [
        ("server:\n  replicas: 3\n", (), "no-baseline"),
        ("release: mesh\nnamespace: consul\nobjects: [3]\n", (), "no-baseline"),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n", (), "baseline-without-release"),
        ("apiVersion: v1\nkind: ConfigMap\n", (), "no-object"),
        ("a: [\n", (), "yaml-syntax"),
    ],
)
def test_invalid_baseline_is_rejected(folder: Path, text: str, options: tuple[str, ...], code: str) -> None:
    (folder / "running.yaml").write_text(text)
    done = run_chartgen("build", "-f", "values.yaml", "--baseline", "running.yaml", *options, cwd=folder)
    assert done.returncode == 1
    assert f"error[{code}]" in done.stderr
    assert not (folder / "charts").exists()
    # a stored baseline is validated in the same way
    (folder / "values.adopted.yaml").write_text(text)
    done = run_chartgen("build", "-f", "values.yaml", cwd=folder)
    assert (done.returncode, f"error[{code}]" in done.stderr) == (1, True)


def test_directory_without_a_chart_is_rejected(folder: Path) -> None:
    done = run_chartgen("build", "-f", "values.yaml", "--baseline", ".", cwd=folder)
    assert (done.returncode, "error[no-chart]" in done.stderr) == (1, True), done.stderr


def test_invalid_baseline_options_are_usage_errors(folder: Path) -> None:
    for options, words in (
        (("-f", "-", "--baseline", "running.yaml"), "requires a values file"),
        (("-f", "values.yaml", "--release", "Mesh_"), "--release"),
        (("-f", "values.yaml", "--baseline", "running.yaml", "--namespace", "No_"), "--namespace"),
    ):
        done = run_chartgen("build", *options, cwd=folder)
        assert (done.returncode, words in done.stderr) == (2, True), done.stderr


# ---------------------------------------------------------------- charts of a build file


def write_fleet(folder: Path) -> None:
    (folder / "clusters").mkdir()
    for name in ("north", "south"):
        shutil.copy(SECURE, folder / "clusters" / f"{name}.yaml")
    (folder / "chartgen.yaml").write_text(
        "charts:\n  - name: consul-{cluster}\n    values: ['clusters/{cluster}.yaml']\n"
    )


def adopt(folder: Path, name: str) -> None:
    runs = Baseline(RELEASE, NAMESPACE, tuple(render_running_release(SECURE)))
    kept = compile_with_baseline(SECURE, [*runs.objects]).done
    assert kept is not None
    assert kept.kept is not None
    (folder / "clusters" / f"{name}.adopted.yaml").write_text(baseline_file.format_baseline(kept.kept))


def test_baseline_file_is_not_a_values_layer(tmp_path: Path) -> None:
    write_fleet(tmp_path)
    adopt(tmp_path, "north")
    done = run_chartgen("build", "--format", "json", cwd=tmp_path)
    assert done.returncode == 0, done.stdout
    assert [chart["name"] for chart in json.loads(done.stdout)["charts"]] == ["consul-north", "consul-south"]
    single = run_chartgen("build", "-f", "clusters/north.yaml", "--name", "consul-north", "-o", "single", cwd=tmp_path)
    assert single.returncode == 0, single.stderr
    names = [f"{folder}/consul-north-0.1.0.tgz" for folder in ("charts", "single")]
    assert (tmp_path / names[0]).read_bytes() == (tmp_path / names[1]).read_bytes()
    checked = run_chartgen("check", ".", "-v", cwd=tmp_path)
    assert "north.adopted.yaml: a baseline" in checked.stderr


def test_new_baseline_counts_as_a_chart_change(tmp_path: Path) -> None:
    write_fleet(tmp_path)
    for command in (("init", "-q"), ("add", "-A"), ("commit", "-q", "-m", "two clusters")):
        git(tmp_path, *command)
    adopt(tmp_path, "south")
    done = run_chartgen("build", "--changed-since", "HEAD", "--format", "json", cwd=tmp_path)
    assert [chart["name"] for chart in json.loads(done.stdout)["charts"]] == ["consul-south"]


@pytest.mark.slow
def test_oversized_release_is_reported() -> None:
    """The baseline's objects add to the size of Helm's release Secret."""
    noise = random.Random(3)
    runs = render_running_release(SECURE)
    for data in runs:
        if data["kind"] == "CustomResourceDefinition":
            for version in data["spec"]["versions"]:
                version["schema"]["openAPIV3Schema"]["description"] = noise.randbytes(25_000).hex()
    with pytest.raises(Rejected) as caught:
        compile_with_baseline(SECURE, runs)
    assert [finding.code for finding in caught.value.diagnostics if finding.severity == "error"] == [
        "release-too-large"
    ]
    assert "baseline" in caught.value.diagnostics[-1].hint


@pytest.mark.parametrize(("path", "code"), [(".", "is-a-directory"), ("", "file-not-found")])
def test_values_path_without_a_file_name_is_reported(path: str, code: str) -> None:
    with pytest.raises(Rejected, match=code):
        chartgen.compile(path)
