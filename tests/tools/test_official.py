"""The comparison with an official chart reports every difference and nothing else."""

import copy
from pathlib import Path
from typing import Any

import pytest

from chartgen import compile, schema
from chartgen.schema import consul_versions
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.values import tree
from tests.support import answering_chart
from tools.official import defaults as settings
from tools.official import report
from tools.official.objects import NAMESPACE, RELEASE, OfficialChart, run_trials
from tools.official.trials import DEFAULTS, Trial, compile_trial, generate_trials

IMAGES = {
    "image": "hashicorp/consul:2.2.0",
    "imageK8S": "hashicorp/consul-k8s-control-plane:2.2.0",
    "imageConsulDataplane": "hashicorp/consul-dataplane:2.2.0",
}
NUMBER = consul_versions.get_current_version().version
VERSIONS = [
    *(
        f"- `global.{key}` is `{image}`, here `{NUMBER}` (`schema/_consul_versions.yaml`)"
        for key, image in IMAGES.items()
    ),
    "- it asks for Kubernetes `>=1.32.0-0`; here 1.32 to 1.37 are supported",
]
SETTINGS = ("ui.service.type", "server.priorityClassName", "dns.type", "ui.ingress.hosts")


def make_defaults() -> dict[str, Any]:
    """Return the values.yaml of an official chart for the current Consul version."""
    found = copy.deepcopy(dict(schema.load_defaults()))
    for path in schema.index_defaults():
        if is_chartgen_only(path):
            found = tree.remove_value(found, path)
    return tree.replace_value(found, ("global",), {**found["global"], **IMAGES})


def list_trials() -> list[Trial]:
    chosen = {trial.name: trial for trial in generate_trials() if trial.name in (DEFAULTS, *SETTINGS)}
    return [
        *chosen.values(),
        Trial("gateway.yaml", {"meshGateway": {"enabled": True}, "connectInject": {"enabled": False}}),
    ]


def write_official_chart(folder: Path, values: dict[str, Any], change: Any = None) -> OfficialChart:
    """Write an official chart with these defaults. `change` alters a trial's objects, or returns None to reject it."""
    answers = []
    for trial in list_trials():
        given, chart = compile_trial(trial, IMAGES, consul_versions.get_current_version().name)
        made = chart if chart is not None else compile({}, strict=False)
        objects: Any = (
            [copy.deepcopy(data) for _, data in made.objects(RELEASE, NAMESPACE)] if chart or change else None
        )
        answers.append((given, change(trial.name, objects) if change else objects))
    about = {"version": "2.2.0", "appVersion": "2.2.0", "kubeVersion": ">=1.32.0-0"}
    return OfficialChart(str(answering_chart.write(folder, about, values, answers)))


def format_report(folder: Path, official: OfficialChart) -> str:
    release = consul_versions.get_current_version().name
    found = run_trials(str(folder), release, list_trials())
    return report.format_report(official, release, settings.compare_defaults(official.values, release), found)


def find_object(objects: list[dict[str, Any]], title: str) -> dict[str, Any]:
    (found,) = (each for each in objects if f"{each['kind']}/{each['metadata']['name']}" == title)
    return found


def test_same_chart_has_no_differences(tmp_path: Path) -> None:
    text = format_report(tmp_path / "chart", write_official_chart(tmp_path / "chart", make_defaults()))
    assert [line for line in text.splitlines() if line.startswith("- ")] == VERSIONS


@pytest.mark.slow
def test_each_difference_is_reported(tmp_path: Path) -> None:
    values = tree.remove_value(make_defaults(), ("ui", "dashboardURLTemplates"))
    values = tree.replace_value(values, ("server", "newSwitch"), True)
    values = tree.replace_value(values, ("connectInject", "replicas"), 3)

    def change(trial: str, objects: list[dict[str, Any]]) -> list[dict[str, Any]] | None:
        if trial == "dns.type":
            return None
        find_object(objects, "Service/consul-consul-ui")["spec"]["ports"][0]["port"] = 81
        objects.remove(find_object(objects, "Service/consul-consul-dns"))
        objects.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "consul-consul-new"}})
        if trial == "server.priorityClassName":
            find_object(objects, "StatefulSet/consul-consul-server")["spec"]["template"]["spec"]["hostIPC"] = True
        definition = find_object(objects, "CustomResourceDefinition/meshes.consul.hashicorp.com")
        definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["extra"] = {"type": "string"}
        return objects

    text = format_report(tmp_path / "chart", write_official_chart(tmp_path / "chart", values, change))
    assert [line for line in text.splitlines() if line.startswith(("- ", "newSwitch"))] == [
        "- `connectInject.replicas` has the default `3`, here `1`",
        "- `server.newSwitch` is new, with the default `true`",
        '- `ui.dashboardURLTemplates` is gone; its default here is `{"service": ""}`',
        "newSwitch:",
        "- `dns-service.yaml`: Service/consul-consul-dns: only here",
        "- `templates/answers.yaml`: ConfigMap/consul-consul-new: only in the official chart",
        "- `ui-service.yaml`: Service/consul-consul-ui: `spec.ports[http].port` is `81`, here `80`",
        "- `server-statefulset.yaml`: StatefulSet/consul-consul-server: `spec.template.spec.hostIPC` is `true`, here not set, "
        "with server.priorityClassName",
        "- gateway.yaml",
        "- dns.type",
        *VERSIONS,
        "- CustomResourceDefinition/meshes.consul.hashicorp.com: "
        '`spec.versions[v1alpha1].schema.openAPIV3Schema.properties.extra` is `{"type": "string"}`, here not set',
    ]


@pytest.mark.slow
def test_prerequisites_of_a_value_are_found() -> None:
    """Most values belong to a feature that is disabled by default, or need a second value."""
    trials = [trial for trial in generate_trials() if trial.name in ("ui.ingress.hosts", "syncCatalog.k8sTag")]
    for trial in trials:
        given, chart = compile_trial(trial, {}, consul_versions.get_current_version().name)
        assert chart is not None and tree.get_value(given, (*trial.path[:-1], "enabled")) is True


@pytest.mark.parametrize(("version", "release"), [("2.2.0", "2.1"), ("2.0.4", "2.0"), ("1.18.3", "1.21")])
def test_nearest_consul_version_is_used(version: str, release: str) -> None:
    from tools.official.trials import find_nearest_version

    assert find_nearest_version(version) == release
