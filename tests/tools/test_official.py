"""The comparison with an official chart reports every difference and nothing else."""

import copy
import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from chartgen import Chart, compile, schema
from chartgen.findings import Finding, Hint
from chartgen.findings.hints import Edit
from chartgen.schema import consul_versions
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.values import tree
from tests.support import answering_chart
from tools.official import charts, trials
from tools.official.__main__ import main
from tools.official.charts import NAMESPACE, RELEASE, OfficialChart
from tools.official.defaults import compare_defaults
from tools.official.objects import compare_trial, run_trials
from tools.official.report import format_comparison_report
from tools.official.trials import DEFAULTS, Trial, compile_trial, generate_trials

CONSUL = consul_versions.get_newest_version().name
# the dataplane image is chartgen's, whose tag differs from the control plane's
NEWER_IMAGES = {"image": "hashicorp/consul:2.2.0", "imageK8S": "hashicorp/consul-k8s-control-plane:2.2.0"}
VERSION_ROWS = [
    *(
        f"- `global.{key}`: official `{image}`, chartgen `{schema.load_defaults()['global'][key]}`"
        for key, image in NEWER_IMAGES.items()
    ),
    "- Kubernetes: official `>=1.32.0-0`, chartgen 1.32 to 1.37",
]
TRIED_KEYS = ("ui.service.type", "server.priorityClassName", "dns.type", "ui.ingress.hosts")
Objects = list[Any]


def make_defaults() -> dict[str, Any]:
    """Return the values.yaml of an official chart for the newest Consul version."""
    defaults = copy.deepcopy(dict(schema.load_defaults()))
    for path in filter(is_chartgen_only, schema.index_defaults()):
        defaults = tree.remove_value(defaults, path)
    return tree.replace_value(defaults, ("global",), {**defaults["global"], **NEWER_IMAGES})


def select_trials() -> list[Trial]:
    by_name = {trial.name: trial for trial in generate_trials() if trial.name in (DEFAULTS, *TRIED_KEYS)}
    invalid = Trial("gateway.yaml", {"meshGateway": {"enabled": True}, "connectInject": {"enabled": False}})
    return [*by_name.values(), invalid]


def write_official_chart(
    directory: Path, defaults: dict[str, Any], change: Callable[[str, Objects], Objects | None] | None = None
) -> OfficialChart:
    """Write a chart that renders what chartgen does. `change` alters a trial's objects, or returns None to reject it."""
    answers = []
    for trial in select_trials():
        values, outcome = compile_trial(trial, defaults, CONSUL)
        chart = outcome if isinstance(outcome, Chart) else compile({}, strict=False)
        objects = [copy.deepcopy(data) for _, data in chart.objects(RELEASE, NAMESPACE)]
        answers.append((values, change(trial.name, objects) if change else objects if chart is outcome else None))
    metadata = {"version": "2.2.0", "appVersion": "2.2.0", "kubeVersion": ">=1.32.0-0"}
    return OfficialChart(answering_chart.write(directory, metadata, defaults, answers))


def list_report_rows(official: OfficialChart) -> list[str]:
    results = run_trials(official.path, CONSUL, select_trials())
    text = format_comparison_report(official, CONSUL, compare_defaults(official.defaults, CONSUL), results)
    return [line.partition(": `execution error")[0] for line in text.splitlines() if line.startswith(("- ", "newFlag"))]


def find_object(objects: Objects, title: str) -> Any:
    (data,) = (data for data in objects if f"{data['kind']}/{data['metadata']['name']}" == title)
    return data


def write_chart(directory: Path, version: str, template: str = "", name: str = "consul") -> Path:
    (directory / "templates").mkdir(parents=True)
    (directory / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": name, "version": version}))
    (directory / "templates" / "object.yaml").write_text(template)
    return directory


def test_same_chart_has_no_differences(tmp_path: Path) -> None:
    assert list_report_rows(write_official_chart(tmp_path, make_defaults())) == VERSION_ROWS


def test_each_difference_is_reported(tmp_path: Path) -> None:
    defaults = tree.remove_value(make_defaults(), ("ui", "dashboardURLTemplates"))
    defaults = tree.replace_value(defaults, ("server", "newFlag"), True)
    defaults = tree.replace_value(defaults, ("connectInject", "replicas"), 3)

    def change(trial: str, objects: Objects) -> Objects | None:
        if trial == "dns.type":
            return None
        find_object(objects, "Service/consul-consul-ui")["spec"]["ports"][0]["port"] = 81
        objects.remove(find_object(objects, "Service/consul-consul-dns"))
        objects.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "consul-consul-new"}})
        if trial == "server.priorityClassName":
            find_object(objects, "StatefulSet/consul-consul-server")["spec"]["template"]["spec"]["hostIPC"] = True
        crd = find_object(objects, "CustomResourceDefinition/meshes.consul.hashicorp.com")
        crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["extra"] = {"type": "string"}
        return objects

    assert list_report_rows(write_official_chart(tmp_path, defaults, change)) == [
        "- `connectInject.replicas`: official `3`, chartgen `1`",
        "- `server.newFlag` exists only in the official chart (default `true`)",
        '- `ui.dashboardURLTemplates` exists only in chartgen (default `{"service": ""}`)',
        "- `dns-service.yaml`: Service/consul-consul-dns: only in chartgen",
        "- `templates/answers.yaml`: ConfigMap/consul-consul-new: only in the official chart",
        "- `ui-service.yaml`: Service/consul-consul-ui: `spec.ports[http].port`: official `81`, chartgen `80`",
        "- `server-statefulset.yaml`: StatefulSet/consul-consul-server: `spec.template.spec.hostIPC`: "
        "official `true`, chartgen not set (with server.priorityClassName)",
        "- CustomResourceDefinition/meshes.consul.hashicorp.com: "
        '`spec.versions[v1alpha1].schema.openAPIV3Schema.properties.extra`: official `{"type": "string"}`, '
        "chartgen not set",
        "- gateway.yaml: `mesh-gateway-without-injector`",
        "- dns.type",
        *VERSION_ROWS,
        "newFlag:",
    ]


def test_invalid_yaml_from_the_official_chart_counts_as_a_rejection(tmp_path: Path) -> None:
    official = OfficialChart(write_chart(tmp_path, "2.0.3", "kind: Service\nmetadata:\n  name: a\nx\n"))
    result = compare_trial(official, Trial(DEFAULTS, {}), CONSUL)
    assert result.official_error.startswith("templates/object.yaml is rendered incorrectly: invalid YAML")


@pytest.mark.parametrize("key", ["ui.ingress.hosts", "syncCatalog.k8sTag", "externalServers.httpsPort"])
def test_prerequisites_of_a_value_are_found(key: str) -> None:
    """Most values belong to a feature that is disabled by default. External servers also need `server` disabled."""
    trial = next(trial for trial in generate_trials() if trial.name == key)
    values, chart = compile_trial(trial, {}, CONSUL)
    assert isinstance(chart, Chart)
    assert tree.get_value(values, (*trial.path[:-1], "enabled")) is True


@pytest.mark.parametrize(
    ("edit", "is_used"),
    [(Edit(("server", "updatePartition"), 0), True), (Edit(("server", "enabled"), False), False)],
)
def test_prerequisite_may_be_zero_but_must_not_disable_the_section(edit: Edit, is_used: bool) -> None:
    finding = Finding("code", "message", hint=Hint("hint", ((edit,),)))
    assert trials.find_prerequisites(("server", "replicas"), [finding]) == ((edit,) if is_used else ())


def test_embedded_values_become_strings_for_the_official_chart() -> None:
    values = {"server": {"nodeSelector": {"a": "b"}, "extraConfig": {"c": 1}, "resources": {"limits": {"cpu": 1}}}}
    assert trials.stringify_embedded_values(values, schema.load_defaults()) == {
        "server": {"nodeSelector": "a: b\n", "extraConfig": '{"c": 1}', "resources": {"limits": {"cpu": 1}}}
    }


@pytest.mark.parametrize(("version", "consul"), [("2.2.0", "2.1"), ("2.0.4", "2.0"), ("1.18.3", "1.21")])
def test_nearest_consul_version_is_used(version: str, consul: str) -> None:
    assert trials.find_nearest_version(version) == consul


def test_archives_and_directories_are_found_by_version(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    downloads = tmp_path / "downloads"
    write_chart(downloads / "unpacked", "1.10.0")
    write_chart(downloads / "prerelease", "2.1.0-dev")
    write_chart(downloads / "other", "3.0.0", name="vault")
    write_chart(tmp_path / "consul", "1.9.0")
    archive = Path(shutil.make_archive(str(tmp_path / "chart"), "gztar", tmp_path, "consul"))
    archive.rename(downloads / "consul-1.9.0.tgz")
    monkeypatch.setenv(charts.DIRECTORY_VARIABLE, str(downloads))
    assert [*charts.find_official_charts().items()] == [
        ("1.9.0", downloads / "consul-1.9.0.tgz"),
        ("1.10.0", downloads / "unpacked"),
    ]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "helm pull consul --repo https://helm.releases.hashicorp.com --destination"),
        (["2.0.3"], "--version 2.0.3 --destination"),
        (["typo.tgz"], "typo.tgz is neither an existing path nor a chart version"),
        ([__file__], "Helm cannot load"),
    ],
)
def test_missing_chart_is_explained(tmp_path: Path, arguments: list[str], message: str) -> None:
    result = CliRunner().invoke(main, arguments, env={charts.DIRECTORY_VARIABLE: str(tmp_path / "missing")})
    assert result.exit_code == 2
    assert message in result.output
