"""Loading the two sides of a comparison, and tracing differences to values."""

import json
import os
import sys
from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen import diff as comparison
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.diff import difference, upgrade
from chartgen.diff.text import format_diff
from chartgen.findings import Rejected, format_path
from chartgen.impact import effects
from chartgen.impact.object_diff import Change, diff_objects
from chartgen.impact.version_bump import choose_bump
from chartgen.transforms import Transforms, patch_files
from chartgen.transforms.images import ImageRewrite, read_digests
from chartgen.values.inputs import ValuesArguments
from tests.support import compiled
from tests.support.comparison import NOTHING, TARGET, compare_sides, load_sides
from tests.support.paths import ROOT, TESTS


def list_error_codes(old: object, new: object) -> list[str]:
    with pytest.raises(Rejected) as rejected:
        load_sides(old, new)
    return [one.code for one in rejected.value.diagnostics if one.severity == "error"]


def list_causes(found: tuple[Change, ...]) -> dict[str, list[str]]:
    return {
        f"{one.title} {each.display_path}": [format_path(cause.path) for cause in each.causes]
        for one in found
        for each in one.fields
    }


@pytest.mark.slow
@pytest.mark.parametrize("path", (*compiled.EXAMPLES, *compiled.SETS[::5]), ids=lambda path: path.stem)
def test_chart_renders_as_with_helm(path: Path, tmp_path: Path) -> None:
    """A compiled chart's directory and archive render the same objects as its values, with or without Helm."""
    chart = compiled.get_chart(path)
    expected = [data for _, data in compiled.list_objects(path)]
    folder, archive = load_sides(chart.write(tmp_path / "chart"), chart.write_archive(tmp_path / "chart.tgz"))
    assert diff_objects(expected, folder.objects) == diff_objects(expected, archive.objects) == ()
    # empty values force rendering with Helm's engine
    (tmp_path / "none.yaml").write_text("{}\n")
    rendered, _ = load_sides(f"{tmp_path / 'chart'},{tmp_path / 'none.yaml'}", tmp_path / "chart")
    assert diff_objects(expected, rendered.objects) == ()


def test_third_party_chart_is_rendered_with_values(tmp_path: Path) -> None:
    (tmp_path / "templates").mkdir()
    (tmp_path / "Chart.yaml").write_text("apiVersion: v2\nname: other\nversion: 1.0.0\n")
    (tmp_path / "values.yaml").write_text("a: 1\n")
    text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }}}\ndata: {a: {{ quote .Values.a }}}\n"
    (tmp_path / "templates" / "map.yaml").write_text(text)
    (tmp_path / "two.yaml").write_text("a: 2\n")
    (change,) = compare_sides(tmp_path, f"{tmp_path},{tmp_path / 'two.yaml'}")
    assert (change.title, change.fields[0].old, change.fields[0].new) == ("ConfigMap/mesh", "1", "2")
    assert compare_sides(tmp_path, tmp_path, ValuesArguments((), (("set", "a=3"),))) == ()
    (tmp_path / "templates" / "map.yaml").write_text('{{ fail "no" }}')
    assert list_error_codes(tmp_path, tmp_path) == ["helm-refuses"]


def test_third_party_chart_needs_the_helm_engine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "Chart.yaml").write_text("apiVersion: v2\nname: other\nversion: 1.0.0\n")
    monkeypatch.setitem(sys.modules, "helm_python", None)
    assert list_error_codes(tmp_path, tmp_path) == ["needs-helm-engine"]


def test_kubectl_output_equals_the_applied_objects(tmp_path: Path) -> None:
    asked = {
        "apiVersion": "v1", "kind": "Service", "metadata": {"name": "a", "namespace": "consul"},
        "spec": {"ports": [{"port": 80}]},
    }  # fmt: skip
    live = {
        **asked,
        "metadata": {**asked["metadata"], "uid": "1", "resourceVersion": "5", "creationTimestamp": "2026-01-01T00:00:00Z"},  # type: ignore[dict-item]
        "spec": {
            "clusterIP": "10.0.0.1", "clusterIPs": ["10.0.0.1"], "ipFamilies": ["IPv4"], "ipFamilyPolicy": "SingleStack",
            "ports": [{"port": 80, "protocol": "TCP", "targetPort": 80}], "sessionAffinity": "None", "type": "ClusterIP",
            "internalTrafficPolicy": "Cluster",
        },
        "status": {"loadBalancer": {}},
    }  # fmt: skip
    (tmp_path / "asked.json").write_text(json.dumps(asked))
    (tmp_path / "live.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [live]}))
    found = compare_sides(tmp_path / "asked.json", tmp_path / "live.json")
    assert choose_bump(found) is None


def test_hooks_missing_from_manifests_are_not_changes(tmp_path: Path) -> None:
    """`helm get manifest` omits hooks. A Job that a hook deletes is recreated, so any change to it is allowed."""
    values, manifests = tmp_path / "values.yaml", tmp_path / "manifests.json"
    values.write_text("global: {acls: {manageSystemACLs: true}, tls: {enabled: true}}\n")
    compiled_side, _ = load_sides(values, values)
    kept = [one for one in compiled_side.objects if "helm.sh/hook" not in one["metadata"].get("annotations", {})]
    assert len(kept) < len(compiled_side.objects)
    manifests.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": kept}))
    assert compare_sides(manifests, values) == compare_sides(values, manifests) == ()
    found = effects.predict_impacts(compare_sides(manifests, f"{values},global.logLevel=debug"))
    told = {one.change.title: one.consequence for one in found}
    assert told["Job/mesh-consul-server-acl-init"] == "reloads"
    assert "Job/mesh-consul-tls-init" not in told
    causes_of = {title: paths for title, paths in list_causes(tuple(one.change for one in found)).items() if paths}
    assert causes_of


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("apiVersion: v1\nkind: Secret\n", ["no-object"]),
        ("apiVersion: v1\nkind: [\n", ["yaml-syntax"]),
        ("", []),
    ],
)
def test_invalid_side_is_rejected(text: str, expected: list[str], tmp_path: Path) -> None:
    (tmp_path / "side.yaml").write_text(text)
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    if not expected:
        assert compare_sides(tmp_path / "side.yaml", tmp_path / "values.yaml")
        return
    assert list_error_codes(tmp_path / "side.yaml", tmp_path / "values.yaml") == expected
    assert list_error_codes(tmp_path / "values.yaml", tmp_path / "side.yaml") == expected


def test_only_the_new_values_must_be_valid(tmp_path: Path) -> None:
    (tmp_path / "wrong.yaml").write_text("server: {replica: 1}\n")
    (tmp_path / "right.yaml").write_text("server: {replicas: 3}\n")
    assert list_error_codes(tmp_path / "right.yaml", tmp_path / "wrong.yaml") == ["unknown-key"]
    assert compare_sides(tmp_path / "wrong.yaml", tmp_path / "right.yaml")


def test_invalid_chart_is_rejected(tmp_path: Path) -> None:
    (tmp_path / "broken.tgz").write_bytes(b"no archive")
    assert list_error_codes(tmp_path, tmp_path / "broken.tgz") == ["no-chart", "no-chart"]
    assert list_error_codes(tmp_path / "missing.tgz", tmp_path / "missing.yaml") == ["file-not-found", "file-not-found"]
    assert list_error_codes("-", "-") == ["stdin-twice"]


def test_causes_are_only_the_values_that_change_the_field(tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text("server:\n  replicas: 3\n")
    (tmp_path / "new.yaml").write_text("server:\n  replicas: 5\n  logLevel: debug\nglobal:\n  datacenter: dc2\n")
    found = list_causes(compare_sides(tmp_path / "old.yaml", tmp_path / "new.yaml"))
    assert found["StatefulSet/mesh-consul-server spec.replicas"] == ["server.replicas"]
    assert found["ConfigMap/mesh-consul-server-config data[\"server.json\"]"] == [
        "global.datacenter", "server.logLevel", "server.replicas",
    ]  # fmt: skip
    injector = "Deployment/mesh-consul-connect-injector spec.template.spec.containers[sidecar-injector].env"
    assert found[f"{injector}[CONSUL_DATACENTER].value"] == ["global.datacenter"]


def test_cause_has_a_source_location(tmp_path: Path) -> None:
    old, new = tmp_path / "old.yaml", tmp_path / "new.yaml"
    old.write_text("server:\n  replicas: 3\n")
    new.write_text("# nothing\n{}\n")
    (servers,) = (one for one in compare_sides(old, new) if one.kind == "StatefulSet")
    # the value is back at its default, so the location is on the old side
    assert [one.set_by for one in servers.fields[0].causes] == [f"{old}:2"]
    (servers,) = (one for one in compare_sides(new, f"{old},server.replicas=5") if one.kind == "StatefulSet")
    assert [one.set_by for one in servers.fields[0].causes] == ["--set server.replicas=5"]


# the values, flags and patches of each chart
CHARTS: dict[str, tuple[str, dict[str, Any]]] = {
    "plain": ("server: {replicas: 3}", {}),
    "five": ("server:\n  replicas: 5\nui:\n  enabled: true\n", {}),
    "kept": ("server: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}", {"kube_version": "1.36"}),
    "old-cluster": (
        "server: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}", {"kube_version": "1.22"},
    ),
    "mirrored": ("server: {replicas: 3}", {"mirror": "registry.example.com/m"}),
    "mirrored-five": ("server: {replicas: 5}", {"mirror": "registry.example.com/m"}),
    "pinned": ("server: {replicas: 3}", {"digests": True}),
    "gvisor": (
        "server: {replicas: 3}",
        {"patches": "patches:\n- kind: StatefulSet\n  name: server\n"
         "  merge: {spec: {template: {spec: {runtimeClassName: gvisor}}}}\n"},
    ),
    "kata-five": (
        "server: {replicas: 5}",
        {"patches": "patches:\n- kind: StatefulSet\n  name: server\n  json:\n"
         "  - {op: add, path: /spec/template/spec/runtimeClassName, value: kata}\n"},
    ),
    "without-dns": (
        "server: {replicas: 3}",
        {"patches": "patches:\n- kind: Service\n  name: dns\n  merge:\n    $patch: delete\n"},
    ),
}  # fmt: skip


def publish_chart(name: str, folder: Path) -> Path:
    """Publish one of the charts and return its archive."""
    text, asked = CHARTS[name]
    file = folder / f"{name}.yaml"
    file.write_text(text)
    renaming = None
    if "mirror" in asked:
        renaming = ImageRewrite(asked["mirror"])
    if "digests" in asked:
        (folder / "digests.yaml").write_text(f"hashicorp/consul:2.1.1: sha256:{'a' * 64}\n")
        renaming = ImageRewrite("", read_digests(str(folder / "digests.yaml")))
    said = ()
    if "patches" in asked:
        (folder / f"{name}-patches.yaml").write_text(asked["patches"])
        said = (patch_files.read_patch_file(str(folder / f"{name}-patches.yaml")),)
    options = Options(kube_version=asked.get("kube_version"), transforms=Transforms(renaming, said) if asked else None)
    chart = pipeline.compile_sources(pipeline.load_values(file), options)
    return chart.write_archive(folder / f"{name}.tgz")


SERVERS = "StatefulSet/mesh-consul-server"
IMAGE = f"{SERVERS} spec.template.spec.containers[consul].image"
RUNTIME = f"{SERVERS} spec.template.spec.runtimeClassName"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "place", "expected"),
    [
        ("plain", "five", f"{SERVERS} spec.replicas", ["server.replicas {new}/values.yaml:154"]),
        # the value is back at its default, which has no location
        ("five", "kept", f"{SERVERS} spec.replicas", ["server.replicas {old}/values.yaml:154"]),
        ("kept", "old-cluster", f"{SERVERS} spec.persistentVolumeClaimRetentionPolicy.whenDeleted",
         [" --kube-version 1.36 → 1.22"]),
        ("plain", "mirrored", IMAGE, ["global.image --mirror registry.example.com/m"]),
        ("mirrored", "plain", IMAGE, ["global.image --mirror registry.example.com/m"]),
        ("mirrored", "mirrored-five", f"{SERVERS} spec.replicas", ["server.replicas {new}/values.yaml:154"]),
        ("plain", "pinned", IMAGE, ["global.image --digests sha256:"]),
        ("plain", "gvisor", RUNTIME, [" {new}/patches/1.yaml:4"]),
        ("gvisor", "plain", RUNTIME, [" {old}/patches/1.yaml:4"]),
        # both sides patch it, so the differing values are not a cause
        ("gvisor", "kata-five", RUNTIME, [" {new}/patches/1.yaml:5"]),
        ("gvisor", "kata-five", f"{SERVERS} spec.replicas", ["server.replicas {new}/values.yaml:154"]),
        ("plain", "without-dns", "Service/mesh-consul-dns", [" {new}/patches/1.yaml:4"]),
        ("without-dns", "plain", "Service/mesh-consul-dns", [" {old}/patches/1.yaml:4"]),
    ],
)  # fmt: skip
def test_causes_are_found_between_two_charts(
    old: str, new: str, place: str, expected: list[str], tmp_path: Path
) -> None:
    sides = {"old": publish_chart(old, tmp_path), "new": publish_chart(new, tmp_path)}
    told = {}
    for one in compare_sides(sides["old"], sides["new"]):
        told[one.title] = one.causes
        told |= {f"{one.title} {each.display_path}": each.causes for each in one.fields}
    found = [f"{format_path(cause.path)} {cause.set_by}" for cause in told[place]]
    wanted = [text.format(**sides) for text in expected]
    assert len(found) == len(wanted)
    assert all(one.startswith(text) for one, text in zip(found, wanted, strict=True)), found


def test_patch_that_deletes_an_object_is_its_cause(tmp_path: Path) -> None:
    old = publish_chart("plain", tmp_path)
    chart = pipeline.compile_sources(
        pipeline.load_values(tmp_path / "plain.yaml"),
        Options(transforms=Transforms(None, (patch_files.read_patch_file(str(_write_patch_removing_dns(tmp_path))),))),
    )
    folder = chart.write(tmp_path / "folder")
    (change,) = compare_sides(old, folder)
    assert [one.set_by for one in change.causes] == [f"{folder}/patches/1.yaml:4"]
    options = Options(
        transforms=Transforms(None, (patch_files.read_patch_file(str(_write_patch_removing_dns(tmp_path))),))
    )
    first, second = comparison.load_states(str(old), str(tmp_path / "plain.yaml"), NOTHING, options, TARGET)
    (change,) = comparison.compare_states(first, second, TARGET)
    assert [one.set_by for one in change.causes] == [f"{tmp_path / 'without.yaml'}:4"]


def _write_patch_removing_dns(folder: Path) -> Path:
    path = folder / "without.yaml"
    path.write_text(CHARTS["without-dns"][1]["patches"])
    return path


@pytest.mark.slow
def test_differing_build_flags_are_listed(tmp_path: Path) -> None:
    old, new = load_sides(publish_chart("kept", tmp_path), publish_chart("mirrored", tmp_path))
    assert comparison.diff_build_flags(old, new) == (
        ("--kube-version", "1.36", None), ("--mirror", None, "registry.example.com/m"),
    )  # fmt: skip
    assert comparison.diff_build_flags(old, old) == ()
    lenient = chartgen.compile(tmp_path / "kept.yaml", strict=False).write_archive(tmp_path / "lenient.tgz")
    changes = comparison.compare_states(*load_sides(publish_chart("kept", tmp_path), lenient), TARGET)
    found = difference.UpgradeDiff(
        "a",
        "b",
        effects.predict_impacts(changes),
        (),
        None,
        comparison.diff_build_flags(*load_sides(old.name, lenient)),
    )
    assert format_diff(found).splitlines() == [
        "No differences that affect the cluster.",
        "",
        "Built with different flags: --kube-version 1.36 → none, --lenient no → yes.",
    ]


def test_chart_that_cannot_be_rebuilt_is_compared_without_causes(tmp_path: Path) -> None:
    chart = chartgen.compile({"server": {"replicas": 3}})
    chart.write(tmp_path / "old")
    folder = chart.write(tmp_path / "new")
    (folder / "values.yaml").write_text("server: {replicas: many}\n")
    text = (folder / "templates" / "server-statefulset.yaml").read_text()
    (folder / "templates" / "server-statefulset.yaml").write_text(text.replace("replicas: 3", "replicas: 4"))
    (change,) = compare_sides(tmp_path / "old", folder)
    assert (change.fields[0].new, change.fields[0].causes) == (4, ())


UPGRADED = sorted((TESTS / "cases" / "upgraded").iterdir())


def test_each_example_has_an_upgrade_case() -> None:
    assert [folder.name for folder in UPGRADED] == sorted(path.stem for path in compiled.EXAMPLES)


@pytest.mark.slow
@pytest.mark.parametrize("folder", UPGRADED, ids=lambda path: path.name)
def test_upgrade_report_matches_the_case(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """`difference.txt` is the report for `change.yaml` on top of the example. CHARTGEN_UPDATE_CASES=1 rewrites it."""
    monkeypatch.chdir(ROOT)
    example, change = f"examples/{folder.name}.yaml", f"tests/cases/upgraded/{folder.name}/change.yaml"
    old, new = load_sides(example, f"{example},{change}")
    said = format_diff(upgrade.assess_upgrade(comparison.compare_states(old, new, TARGET), old, new), details=True)
    expected = folder / "difference.txt"
    if os.environ.get("CHARTGEN_UPDATE_CASES"):
        expected.write_text(said, encoding="utf-8")
    assert said == expected.read_text(encoding="utf-8")


def test_assignment_after_manifests_is_rejected(tmp_path: Path) -> None:
    manifests = tmp_path / "running.yaml"
    manifests.write_text("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n")
    assert list_error_codes(manifests, f"{manifests},server.replicas=5") == ["cannot-compare"]
