"""The values under `pods` reach every pod in every configuration."""

from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen import schema
from chartgen.render import pods
from chartgen.values import source
from tests.support import compiled, engine
from tests.support.checked import check_sources
from tests.support.commands import run_chartgen
from tests.support.hints import strip_caveat
from tests.support.paths import ROOT

SETS = [*compiled.EXAMPLES, *compiled.SETS]
EXAMPLE = "examples/pods.yaml"
VARIABLE = {"name": "MARK", "value": "here"}
TOLERATION = {"key": "mark", "operator": "Exists"}
FOR_ALL = {
    "pods": {
        "defaults": {
            "nodeSelector": {"mark": "here"},
            "tolerations": [TOLERATION],
            "labels": {"mark": "here"},
            "env": [VARIABLE],
        }
    }
}


def find_pod_templates(node: Any) -> list[dict[str, Any]]:
    """Yield each pod template in an object, at any depth."""
    if isinstance(node, list):
        return [found for item in node for found in find_pod_templates(item)]
    if not isinstance(node, dict):
        return []
    has_containers = isinstance(node.get("spec"), dict) and "containers" in node["spec"]
    return [node] if has_containers else [found for item in node.values() for found in find_pod_templates(item)]


def list_pods(chart: chartgen.Chart) -> list[tuple[str, dict[str, Any]]]:
    """Return the workload and pod template of each pod in the chart, including hooks."""
    objects = [document for document in chart.documents if document.kind != "CustomResourceDefinition"]
    return [
        (pods.get_workload_name(document), found) for document in objects for found in find_pod_templates(document.data)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("path", SETS, ids=lambda path: path.stem)
def test_all_pods_are_reached(path: Path) -> None:
    found = list_pods(chartgen.compile([path, FOR_ALL], strict=False))
    assert len(found) == len(list_pods(compiled.get_chart(path)))
    for _, pod in found:
        assert pod["metadata"]["labels"]["mark"] == "here"
        assert pod["spec"]["nodeSelector"]["mark"] == "here"
        assert TOLERATION in pod["spec"]["tolerations"]
        assert all(VARIABLE in container["env"] for container in compiled.find_containers(pod))


@pytest.mark.parametrize(
    "text", ["a\"b'c\\d{{e}}$f`g`#h: i", " {{ .Release.Name }} ", "two\nlines\n", "0755", "\u2028"], ids=ascii
)
def test_strings_are_preserved(text: str, tmp_path: Path) -> None:
    given = {"annotations": {"note": text}, "env": [{"name": "TEXT", "value": text}]}
    chart = chartgen.compile({"pods": {"defaults": given}}).write(tmp_path / "chart")
    for data in engine.render_objects(chart):
        for pod in find_pod_templates(data):
            assert pod["metadata"]["annotations"]["note"] == text
            assert all(given["env"][0] in container["env"] for container in compiled.find_containers(pod))


@pytest.mark.slow
def test_schema_has_all_workloads() -> None:
    made = {workload for path in SETS for workload, _ in list_pods(compiled.get_chart(path))}
    assert made | {pods.DEFAULTS, pods.API_GATEWAY, pods.RESTRICTED} == {
        *schema.load_full_schema()["properties"]["pods"]["properties"]
    }


@pytest.mark.slow
def test_explain_names_the_value_that_takes_precedence() -> None:
    field = "spec.template.spec.priorityClassName"
    own = ("--set", "server.priorityClassName=own")
    for more, wins, loses in (
        ((), "pods.defaults", "pods.server"),
        (own, "server.priorityClassName", "pods.defaults"),
        ((*own, "--set", "pods.server.priorityClassName=mine"), "pods.server.priorityClassName", "pods.defaults"),
    ):
        text = run_chartgen("explain", "-f", EXAMPLE, *more, "StatefulSet/consul-server", field, cwd=ROOT).stdout
        assert wins in text and loses not in text


def test_diff_names_the_value_as_the_cause() -> None:
    new = f"{EXAMPLE},pods.defaults.priorityClassName=low,pods.server.nodeSelector.disk=hdd"
    text = run_chartgen("diff", "-v", EXAMPLE, new, cwd=ROOT).stdout
    assert "disk: ssd → hdd  # pods.server.nodeSelector" in text
    assert "priorityClassName: system-cluster-critical → low  # pods.defaults.priorityClassName" in text


def test_install_time_map_cannot_be_merged(tmp_path: Path) -> None:
    late = ("--set", "server.nodeSelector.disk=ssd", "--late", "server.nodeSelector")
    made = run_chartgen("build", "-f", EXAMPLE, *late, "-o", str(tmp_path), cwd=ROOT)
    assert "bad-pods" in made.stdout + made.stderr
    assert f"{EXAMPLE}:" in made.stdout + made.stderr


@pytest.mark.parametrize("strict", [True, False])
def test_unknown_key_is_reported(strict: bool) -> None:
    (one, *_) = check_sources(
        [source.read_mapping({"pods": {"defaults": {"nodSelector": {"a": "b"}}}}, "v")], strict=strict
    ).findings
    assert (one.code, strip_caveat(one.hint)) == ("unknown-key", "did you mean pods.defaults.nodeSelector?")


@pytest.mark.parametrize("scope", ["defaults", "server"])
@pytest.mark.parametrize("is_reversed", [False, True])
def test_init_container_resources_win_over_those_of_all_containers(scope: str, is_reversed: bool) -> None:
    options = [("initContainerResources", {"limits": {"cpu": "10m"}}), ("resources", {"limits": {"cpu": "2"}})]
    chart = chartgen.compile({"pods": {scope: dict(reversed(options) if is_reversed else options)}})
    spec = dict(list_pods(chart))["server"]["spec"]
    assert spec["initContainers"][0]["resources"] == {"limits": {"cpu": "10m"}}
    assert spec["containers"][0]["resources"]["limits"]["cpu"] == ("2" if scope == "server" else "100m")


def test_init_container_resources_are_validated_like_other_resources() -> None:
    resources = {"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}
    with pytest.raises(chartgen.Rejected) as rejected:
        chartgen.compile({"pods": {"server": {"initContainerResources": resources}}})
    assert [finding.code for finding in rejected.value.diagnostics] == ["requests-above-limits"]
