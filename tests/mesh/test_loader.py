"""Files become groups of objects: kustomizations are built, and alternatives are kept apart."""

import shutil
import subprocess
from collections.abc import Mapping
from pathlib import Path

import pytest
import yaml

from chartgen.mesh.loader import load_manifests
from chartgen.mesh.runner import check_groups
from tests.support.mesh import make_deployment, make_installation, make_resource, make_service
from tests.support.repository import write_files

PATCH = """apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    metadata:
      annotations:
        consul.hashicorp.com/connect-service-upstreams: {}
"""
OVERLAYS = {
    "base/kustomization.yaml": "resources: [web.yaml]\n",
    "base/web.yaml": make_deployment("web") + make_service("web") + make_resource("ServiceDefaults", "web"),
    "dev/kustomization.yaml": "namespace: dev\nresources: [../base]\npatches: [{path: patch.yaml}]\n",
    "dev/patch.yaml": PATCH.format("db:5432"),
    "prod/kustomization.yaml": "namespace: prod\nresources: [../base]\npatchesStrategicMerge: [patch.yaml]\n",
    "prod/patch.yaml": PATCH.format("db"),
}
HTTP = make_resource("ProxyDefaults", "global", "{config: {protocol: http}}")
ROUTER = make_resource("ServiceRouter", "web")


def check_files(files: Mapping[str, str], *names: str) -> list[str]:
    findings = check_groups(load_manifests(names or files, files.get).groups, make_installation()).findings
    return sorted(
        {f"{found.severity} {found.code} {found.spans[0].source}:{found.spans[0].line}" for _, found in findings}
    )


def test_each_overlay_is_checked_with_its_patches() -> None:
    assert check_files(OVERLAYS) == ["error upstream-invalid prod/patch.yaml:9"]
    assert check_files(OVERLAYS, "dev/kustomization.yaml") == []


def test_patch_alone_is_skipped() -> None:
    assert check_files(OVERLAYS, "prod/patch.yaml") == []
    assert check_files({"patch.yaml": PATCH.format("db")}) == []


def test_patch_can_correct_its_base() -> None:
    patch = "patches:\n- target: {kind: Mesh}\n  patch: '[{op: replace, path: /metadata/name, value: mesh}]'\n"
    files = {"mesh.yaml": make_resource("Mesh", "wrong"), "kustomization.yaml": "resources: [mesh.yaml]\n"}
    assert check_files(files) == ["error resource-rejected mesh.yaml:5"]
    assert check_files({**files, "kustomization.yaml": files["kustomization.yaml"] + patch}) == []


@pytest.mark.parametrize(
    "change", ["replacements: [{path: r.yaml}]", "patches: [{target: {kind: Mesh}, patch: '[{op: remove, path: /x}]'}]"]
)
def test_change_that_is_not_emulated_leaves_only_warnings(change: str) -> None:
    files = {"mesh.yaml": make_resource("Mesh", "wrong"), "kustomization.yaml": f"resources: [mesh.yaml]\n{change}\n"}
    assert check_files(files) == ["warning resource-rejected mesh.yaml:5"]


def test_kustomizations_that_include_each_other_are_still_checked() -> None:
    files = {
        "a/kustomization.yaml": "resources: [mesh.yaml, ../b]\n",
        "a/mesh.yaml": make_resource("Mesh", "wrong"),
        "b/kustomization.yaml": "resources: [../a]\n",
    }
    assert check_files(files) == ["error resource-rejected a/mesh.yaml:5"]


@pytest.mark.skipif(not shutil.which("kustomize"), reason="needs kustomize")
def test_build_equals_that_of_kustomize(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    account = "---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n"
    files = {**OVERLAYS, "base/web.yaml": OVERLAYS["base/web.yaml"] + account}
    files["dev/kustomization.yaml"] += "namePrefix: eu-\nlabels: [{pairs: {tier: a}, includeSelectors: true}]\n"
    monkeypatch.chdir(tmp_path)
    write_files(files)
    built = subprocess.run(["kustomize", "build", "dev"], capture_output=True, text=True, check=True).stdout
    expected = {data["kind"]: data for data in yaml.safe_load_all(built)}
    # no check reads a workload's selector
    del expected["Deployment"]["spec"]["selector"]["matchLabels"]["tier"]
    (group,) = load_manifests(["dev/kustomization.yaml"], files.get).groups
    assert {object_.kind: object_.data for object_ in group} == expected


@pytest.mark.parametrize(
    ("selector", "is_patched"),
    [
        ("tier=db", True),
        ("tier!=db", False),
        ("tier in (db, cache)", True),
        ("tier notin (db)", False),
        ("team", False),
    ],
)
def test_patch_applies_only_to_the_objects_that_its_selector_matches(selector: str, is_patched: bool) -> None:
    kustomization = f"resources: [web.yaml]\npatches: [{{path: patch.yaml, target: {{labelSelector: '{selector}'}}}}]\n"
    web = make_deployment("web").replace("  name: web\n", "  name: web\n  labels: {tier: db}\n", 1)
    files = {"kustomization.yaml": kustomization, "web.yaml": web, "patch.yaml": PATCH.format("db")}
    assert ("error upstream-invalid patch.yaml:9" in check_files(files)) == is_patched


def test_directories_for_different_clusters_are_not_mixed() -> None:
    tcp = make_resource("ProxyDefaults", "global", "{config: {protocol: tcp}}")
    assert check_files({"dc1/a.yaml": HTTP, "dc1/b.yaml": ROUTER, "dc2/a.yaml": tcp}) == []
    assert check_files({"a.yaml": HTTP + HTTP.replace("name: global", "name: global\n  namespace: x")}) != []


def test_missing_object_may_be_in_another_group() -> None:
    files = {"app/kustomization.yaml": "resources: [router.yaml]\n", "app/router.yaml": ROUTER}
    assert [finding.split()[0] for finding in check_files(files)] == ["warning"]
    assert check_files({**files, "platform/defaults.yaml": HTTP}) == []


def test_exports_of_two_partitions_are_not_certainly_duplicates() -> None:
    spec = "{services: [{name: web, consumers: [{peer: eu}]}]}"
    files = {f"{name}.yaml": make_resource("ExportedServices", name, spec) for name in ("default", "team")}
    assert "warning resource-duplicate team.yaml:5" in check_files(files)


def test_text_that_another_tool_replaces_is_not_checked() -> None:
    assert (
        check_files({"a.yaml": make_deployment("web", connect_service_upstreams="${UPSTREAMS}") + make_service("web")})
        == []
    )


@pytest.mark.parametrize(
    ("text", "is_template"),
    [
        ("hosts:\n- *.example.com\n# ${X}\n", False),
        ("script: echo ${HOME}\nport: 80\nhosts:\n- *.example.com\n", False),
        ("script: curl -w %{http_code}\nport: 80\nhosts:\n- *.example.com\n", False),
        ("hosts: [${HOST}]\n", True),
        ("a: 1\n${KEYS}\n  b: 2\n  c: 3\n", True),
        ("a: ${ANCHOR}\n\n  b: 2\n", True),
        ("a: ${jsonencode({\nb = 1\n})}\n", True),
        ("{% if a %}\nb: 1\n{% endif %}\n", True),
    ],
)
def test_invalid_yaml_is_a_template_only_if_rendering_may_repair_it(text: str, is_template: bool) -> None:
    files = {"a.yaml": HTTP + ROUTER + text}
    (file,) = load_manifests(files, files.get).files
    assert file.is_template == is_template
    assert [finding.code for finding in file.findings] == ([] if is_template else ["yaml-syntax"])


def test_control_character_is_located() -> None:
    files = {"a.yaml": HTTP + ROUTER + "a: b\x9c ${X}\n"}
    (file,) = load_manifests(files, files.get).files
    assert [(error.spans[0].line, error.spans[0].column) for error in file.findings] == [(13, 5)]


def test_object_that_a_kustomization_lists_twice_is_an_error() -> None:
    files = {"a/web.yaml": HTTP, "b/web.yaml": HTTP, "kustomization.yaml": "resources: [a/web.yaml, b/web.yaml]\n"}
    assert check_files(files) == ["error kustomize-duplicate b/web.yaml:5"]


def test_base_of_two_overlays_in_one_kustomization_is_no_duplicate() -> None:
    files = {**OVERLAYS, "kustomization.yaml": "resources: [dev, prod]\n"}
    assert not any("kustomize-duplicate" in finding for finding in check_files(files))
