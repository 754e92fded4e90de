"""Releases of the official chart, which the adoption tests start from."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen.kubernetes import manifest_reader
from chartgen.schema import consul_versions
from tests.cluster.helm import Helm
from tests.support.paths import CASES, ROOT
from tools.official import charts, trials
from tools.official.charts import NAMESPACE, RELEASE

# the chart version that is tested for each Consul version; `make official-charts` downloads them
CHART_VERSIONS = {"1.21": "1.8.16", "2.0": "2.0.3"}
SECURE_VALUES = {
    "global": {"tls": {"enabled": True}, "acls": {"manageSystemACLs": True}, "gossipEncryption": {"autoGenerate": True}}
}


@dataclass(frozen=True)
class OfficialRelease:
    """An official chart with the values of a release. The release and its namespace are both named `consul`."""

    chart: charts.OfficialChart
    values: Mapping[str, Any]

    @property
    def pinned_values(self) -> dict[str, Any]:
        """The values with the running images pinned, because chartgen defaults to newer images."""
        return {
            **self.values,
            "global": {**charts.get_default_images(self.chart.defaults), **self.values.get("global", {})},
        }

    def install(self, helm: Helm, directory: Path) -> list[Any]:
        """Install the release, and return its objects without hooks.

        Do not wait for the pods: the injector does not run, so its webhook blocks some of them.
        """
        file = directory / "official-values.yaml"
        file.write_text(json.dumps(self.values))
        helm.install(RELEASE, self.chart.path, NAMESPACE, "--values", str(file), wait=False)
        manifest = helm.run("get", "manifest", RELEASE, "--namespace", NAMESPACE)
        return manifest_reader.parse_manifests("manifest", manifest)


def prepare_release(consul_version: str, values: Mapping[str, Any]) -> OfficialRelease:
    """Return a release of the official chart for a Consul version. Skip the test if that chart is not downloaded."""
    version = CHART_VERSIONS[consul_version]
    path = charts.find_official_charts().get(version)
    if path is None:
        pytest.skip(charts.describe_missing_chart(version))
    chart = charts.OfficialChart(path)
    with consul_versions.use_consul_version(consul_version):
        return OfficialRelease(chart, trials.stringify_embedded_values(values, chart.defaults))


def load_values(name: str) -> dict[str, Any]:
    """Load an example or a file in tests/cases/compiled, without its Consul image, which is for the newest version."""
    example = ROOT / "examples" / f"{name}.yaml"
    values = yaml.safe_load((example if example.exists() else CASES / "compiled" / example.name).read_text()) or {}
    values.get("global", {}).pop("image", None)
    return values
