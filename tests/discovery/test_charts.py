"""Telling HashiCorp's chart from other charts named `consul`."""

from pathlib import Path

import pytest

from chartgen.discovery import charts
from chartgen.discovery.repository import Repository


@pytest.mark.parametrize(
    ("chart", "url", "kind", "version"),
    [
        ("consul", "https://helm.releases.hashicorp.com", "official", None),
        ("hashicorp/consul", None, "official", None),
        ("https://helm.releases.hashicorp.com/consul-1.4.2.tgz", None, "official", "1.4.2"),
        ("https://github.com/hashicorp/consul-helm/archive/v0.24.1.tar.gz", None, "official", "0.24.1"),
        ("vault", "https://helm.releases.hashicorp.com", "other", None),
        ("consul", "https://charts.bitnami.com/bitnami", "other", None),
        ("stable/consul", None, "other", None),
        ("consul", "oci://registry.example.com/mirror", "uncertain", None),
    ],
)
def test_remote_chart_is_identified(chart: str, url: str | None, kind: str, version: str | None) -> None:
    assert charts.identify_remote_chart(chart, url)[:2] == (kind, version)


@pytest.mark.parametrize(
    ("metadata", "defaults", "kind"),
    [
        ("home: https://www.consul.io", "global: {}", "official"),
        ("", "connectInject: {}", "official"),
        ("home: https://www.consul.io", "replicaCount: 1", "other"),
        ("sources: [https://github.com/bitnami/charts]", "global: {}", "other"),
        ("dependencies: [{name: consul}]", "consul: {}", "other"),
        ("annotations: {chartgen/name: consul}", "connectInject: {}", "compiled"),
    ],
)
def test_local_chart_is_identified(tmp_path: Path, metadata: str, defaults: str, kind: str) -> None:
    (tmp_path / "Chart.yaml").write_text(f"name: consul\nversion: 1.4.2\n{metadata}\n")
    (tmp_path / "values.yaml").write_text(defaults)
    identity = charts.identify_local_chart(Repository(tmp_path), str(tmp_path))
    assert identity is not None
    assert identity.kind == kind
