"""The chart as Helm and kubectl use it: notes, install order and frozen values."""

import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import helm_python
import jsonschema_rs
import pytest
import yaml12

import chartgen
from chartgen.kubernetes import kube_version
from chartgen.render import components
from tests.support import compiled, engine
from tests.support.commands import run_chartgen
from tests.support.paths import ROOT

EXAMPLES = sorted((ROOT / "examples").glob("*.yaml"))


def render_notes(values: Any, folder: Path) -> str:
    out = engine.render(chartgen.compile(values).write(folder), release="mesh", namespace="net")
    return out["templates/NOTES.txt"]


@pytest.mark.slow
@pytest.mark.parametrize("example", EXAMPLES, ids=lambda path: path.stem)
def test_notes_refer_only_to_existing_objects(example: Path, tmp_path: Path) -> None:
    """Each object in a command is part of the chart or is created by one of its Jobs."""
    chart = compiled.get_chart(example)
    text = engine.render(chart.write(tmp_path / "c"), release="mesh", namespace="net")["templates/NOTES.txt"]
    found = {f"{one['kind']}/{one['metadata']['name']}".lower() for _, one in chart.objects("mesh", "net")}
    for kind, name in re.findall(r"kubectl .*?(service|statefulset)[ /]([a-z0-9-]+)", text):
        if f"{kind}/{name}" not in found:
            assert f"kubectl get {kind}" not in text and f"{kind}/{name}" not in text, name
    assert "<no value>" not in text and "{{" not in text
    assert ("rollout status" in text) == any(one.startswith("statefulset/") for one in found)
    assert ("bootstrap token" in text) == any(one.endswith("-server-acl-init") for one in found)


def test_notes_explain_how_to_reach_the_ui(tmp_path: Path) -> None:
    plain = render_notes({"server": {"replicas": 1}}, tmp_path / "a")
    assert "port-forward service/mesh-consul-ui 8500:80 --namespace net" in plain
    assert "helm upgrade mesh" in plain and "bootstrap" not in plain
    tls = {
        "global": {"tls": {"enabled": True}},
        "ui": {"service": {"type": "LoadBalancer", "port": {"https": 8443}}},
    }
    assert "https://ADDRESS:8443/ui/" in render_notes(tls, tmp_path / "b")
    hosts = {"ui": {"ingress": {"enabled": True, "hosts": [{"host": "consul.example.com", "paths": ["/"]}]}}}
    assert "consul.example.com" in render_notes(hosts, tmp_path / "c")
    assert "localhost" not in render_notes({"server": {"enabled": False}, "ui": {"enabled": False},
                                     "externalServers": {"enabled": True, "hosts": ["x"]}}, tmp_path / "d")  # fmt: skip


def test_notes_escape_template_braces(tmp_path: Path) -> None:
    token = {"secretName": "my-{{ x }}", "secretKey": "key"}
    values = {"global": {"acls": {"manageSystemACLs": True, "bootstrapToken": token}}}
    chart = chartgen.compile(values, strict=False)
    text = engine.render(chart.write(tmp_path / "c"))["templates/NOTES.txt"]
    assert "my-{{ x }}" in text


def test_manifests_are_in_helm_install_order() -> None:
    done = run_chartgen("render", "-f", str(ROOT / "examples/secure.yaml"), "--release", "mesh", "--namespace", "net")
    assert done.returncode == 0, done.stderr
    objects = [one for one in yaml12.parse_yaml(done.stdout, multi=True) if one]
    kinds = [one["kind"] for one in objects]
    hooks = [(one["metadata"].get("annotations") or {}).get("helm.sh/hook") for one in objects]
    release = [kind for kind, hook in zip(kinds, hooks, strict=True) if hook is None]
    for before, after in (
        ("ServiceAccount", "Deployment"), ("ConfigMap", "StatefulSet"), ("CustomResourceDefinition", "ClusterRole"),
        ("ClusterRole", "ClusterRoleBinding"), ("Service", "StatefulSet"), ("StatefulSet", "Job"),
        ("StatefulSet", "MutatingWebhookConfiguration"),
    ):  # fmt: skip
        last = max(index for index, kind in enumerate(release) if kind == before)
        assert last < release.index(after), (before, after)
    first, last = hooks.index(None), len(hooks) - 1 - hooks[::-1].index(None)
    assert all("pre-install" in str(hook) for hook in hooks[:first])
    assert all("post-install" in str(hook) for hook in hooks[last + 1 :])


def test_manifests_omit_pre_delete_hooks() -> None:
    """A cleanup Job must not be applied together with the objects that it deletes."""
    path = ROOT / "examples/secure.yaml"
    chart = compiled.get_chart(path)
    plain, everything = chart.manifests(), chart.manifests(every_hook=True)
    assert "pre-delete" not in plain and "pre-delete" in everything
    left_out = everything.count("\n---\n") - plain.count("\n---\n")
    hooks = [(one["metadata"].get("annotations") or {}).get("helm.sh/hook", "-install") for _, one in chart.objects()]
    assert left_out == sum("-install" not in hook for hook in hooks) > 0


@pytest.mark.parametrize("arguments", [["--release", "Bad_Name"], ["--namespace", "a.b"], ["--release", "x" * 54]])
def test_invalid_release_or_namespace_is_rejected(arguments: list[str]) -> None:
    assert run_chartgen("render", *arguments).returncode == 2


def walk_leaves(node: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Any]]:
    if isinstance(node, dict) and node:
        for key, item in node.items():
            yield from walk_leaves(item, (*path, key))
    else:
        yield path, node


def replace_value(values: Any, path: tuple[str, ...], value: Any) -> Any:
    if not path:
        return value
    return {**values, path[0]: replace_value(values.get(path[0], {}), path[1:], value)}


def make_different_value(value: Any) -> Any:
    if isinstance(value, bool):
        return not value
    if isinstance(value, (int, float)):
        return value + 1
    if isinstance(value, list):
        return [*value, "x"]
    return {"x": 1} if isinstance(value, dict) else f"{value or ''}x"


def get_helm_error(folder: Path, values: dict[str, Any]) -> str:
    with pytest.raises(helm_python.HelmError) as refused:
        engine.render(folder, values=values)
    return str(refused.value)


@pytest.mark.slow
@pytest.mark.parametrize("change", [make_different_value, lambda value: None], ids=["changed", "removed"])
def test_helm_lists_each_changed_value(change: Callable[[Any], Any], tmp_path: Path) -> None:
    chart = compiled.get_chart(ROOT / "examples/secure.yaml")
    given: dict[str, Any] = {}
    changed = []
    for path, value in walk_leaves(chart.values):
        if change(value) != value:
            given = replace_value(given, path, change(value))
            changed.append(path)
    assert len(changed) > 300
    text = get_helm_error(chart.write(tmp_path / "consul"), given)
    listed = set(re.findall(r"^  (\S+) is set to", text, re.MULTILINE))
    assert [path for path in changed if not any(".".join(path[:n]) in listed for n in range(1, 9))] == []


@pytest.mark.parametrize(
    ("values", "line"),
    [
        ({"server": {"replicas": 5}}, "server.replicas is set to 5 but is 3 in the chart"),
        ({"server": {"replicas": None}}, "server.replicas is set to null but is 3 in the chart"),
        ({"server": None}, "server is set to null but is a map in the chart"),
        ({"global": None}, "global is set to null but is a map in the chart"),
        ({"servers": {"replicas": 5}}, 'servers is set to {"replicas":5} but is not in the chart'),
        ({"global": {"tls": {"enable": True}}}, "global.tls.enable is set to true but is not in the chart"),
        # a short release name, so that its length is not the error
        ({"fullnameOverride": "x" * 70}, f'fullnameOverride is set to "{"x" * 70}" but is not in the chart'),
        ({"enabled": False}, "enabled is set to false but is true in the chart"),
    ],
    ids=str,
)
def test_helm_reports_that_values_are_frozen(values: dict[str, Any], line: str, tmp_path: Path) -> None:
    chart = compiled.get_chart(ROOT / "examples/secure.yaml")
    text = get_helm_error(chart.write(tmp_path / "consul"), values)
    assert f"\n  {line}\n" in text
    assert "the values of consul are baked into the chart" in text and "see the chart's README.md" in text


def test_helm_accepts_the_values_file_of_the_chart(tmp_path: Path) -> None:
    """This includes values that have several JSON or YAML representations."""
    values = {
        "server": {"annotations": "a: 1e3", "extraConfig": '{"a": 1}'},
        "ours": [2**60 + 1, 1e30, 0.1, None, "<&>"],
    }
    chart = chartgen.compile(values, strict=False)
    folder = chart.write(tmp_path / "consul")
    engine.render(folder)
    engine.render(folder, values=yaml12.parse_yaml(chart.files["values.yaml"]))


def test_schema_describes_the_values() -> None:
    chart = compiled.get_chart(ROOT / "examples/secure.yaml")
    schema = json.loads(chart.files["values.schema.json"])
    assert schema["properties"]["server"]["properties"]["replicas"] == {"default": 3}
    validator = jsonschema_rs.Draft7Validator(schema)
    assert validator.is_valid({"server": {"replicas": 5}}), "Helm would refuse it before the template can explain it"


@pytest.mark.slow
@pytest.mark.parametrize("path", [*EXAMPLES, *compiled.SETS], ids=lambda path: path.stem)
def test_chart_rebuilds_from_its_own_values(path: Path, tmp_path: Path) -> None:
    chart = compiled.get_chart(path)
    # the chart names its files of values
    (tmp_path / path.name).write_text(chart.files["values.yaml"], encoding="utf-8")
    assert chartgen.compile(tmp_path / path.name).files == chart.files


def test_two_releases_share_only_crds() -> None:
    chart = chartgen.compile({"server": {"replicas": 3}, "client": {"enabled": True}})

    def identities(release: str, namespace: str) -> set[tuple[str, str, str]]:
        return {
            (one["kind"], one["metadata"].get("namespace") or "", one["metadata"]["name"])
            for _, one in chart.objects(release, namespace)
        }

    shared = identities("blue", "a") & identities("green", "b")
    assert {kind for kind, _, _ in shared} == {"CustomResourceDefinition"}, shared


def test_chart_requires_the_minimum_kubernetes_version() -> None:
    major, minor = kube_version.OLDEST_SUPPORTED
    assert components.load_chart_metadata()["kubeVersion"] == f">={major}.{minor}.0-0"
