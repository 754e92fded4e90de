"""Parsing and validation of Kubernetes versions."""

import pytest

from chartgen.kubernetes import kube_version
from chartgen.manifests import strict_schemas
from tests.cluster import programs


@pytest.mark.parametrize(
    ("text", "severity"),
    [
        ("1.22", None),
        ("v1.33.4-gke.1", None),
        ("1.21", "error"),
        ("1.38.0", None),
        ("1.99", "warning"),
        ("9.99", "error"),
        ("0.9", "error"),
    ],
)
def test_version_is_validated(text: str, severity: str | None) -> None:
    assert [one.severity for one in kube_version.check_kube_version(text)] == ([severity] if severity else [])


def test_cluster_tests_cover_the_oldest_maintained_and_newest_versions() -> None:
    asked = [tuple(map(int, one.split(".")[:2])) for one in programs.KUBERNETES.values()]
    assert asked == [strict_schemas.list_schema_versions()[-1], kube_version.OLDEST_MAINTAINED]
