"""The API server accepts the CRDs and validates custom resources of every kind."""

import re
import time
from collections.abc import Iterator
from typing import Any

import pytest
import yaml12

from tests.cluster.api import Response
from tests.cluster.kept import find_dropped_fields
from tests.support.cluster import PAIRS, Cluster
from tests.support.crds import ALL, read_manifests
from tools import crd_expansion
from tools.crd_notation import Crd

DEFINED = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


class InstalledCrds:
    """Keeps the CRDs of one Consul version at a time installed in a cluster."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.release = cluster, ""
        self.installed: list[Crd] = []

    def of(self, release: str) -> Cluster:
        """Install the CRDs of `release` and return the cluster."""
        if release != self.release:
            self.remove()
            self.release, self.installed = release, crd_expansion.load_all_crds(release)
            self._install()
        return self.cluster

    def _install(self) -> None:
        api = self.cluster.api
        answers = [api.request(f"{DEFINED}?fieldValidation=Strict", "POST", one.body) for one in self.installed]
        assert [one.data["message"] for one in answers if not one.fine] == []
        for one in self.installed:
            spec = one.body["spec"]
            for version in spec["versions"]:
                if version["served"]:
                    api.wait_for_kind(f"{spec['group']}/{version['name']}", one.kind)

    def remove(self) -> None:
        api = self.cluster.api
        for one in self.installed:
            api.request(f"{DEFINED}/{one.name}", "DELETE")
        while any(api.get(f"{DEFINED}/{one.name}") for one in self.installed):
            time.sleep(0.2)


@pytest.fixture(scope="module")
def definitions(cluster: Cluster) -> Iterator[InstalledCrds]:
    """Remove the CRDs afterward, because charts install their own."""
    definitions = InstalledCrds(cluster)
    try:
        yield definitions
    finally:
        definitions.remove()


def list_resources(file: str) -> list[Any]:
    """Return the Consul version, manifest, API version and kind for each served version of each CRD."""
    cases = []
    for one in ALL:
        spec = one.definition.body["spec"]
        for version in (version["name"] for version in spec["versions"] if version["served"]):
            cases += [
                pytest.param(
                    one.release,
                    text,
                    f"{spec['group']}/{version}",
                    one.definition.kind,
                    id=f"{one.release}-{one.definition.name}-{version}-{number}",
                )
                for number, text in enumerate(read_manifests(file, one))
            ]
    return cases


def dry_run(cluster: Cluster, text: str, api_version: str, kind: str, how: str) -> tuple[dict[str, Any], Response]:
    """Return the resource and the response to a dry run. `how` is the field validation mode."""
    data: Any = yaml12.parse_yaml(text)
    data = {**data, "apiVersion": api_version, "kind": kind}
    folder, path = cluster.api.paths(data, "default")
    query = f"?dryRun=All&fieldValidation={how}"
    if "status" not in data:
        return data, cluster.api.request(f"{folder}{query}", "POST", data)
    # status is a subresource of an existing resource
    made = cluster.api.request(folder, "POST", {key: item for key, item in data.items() if key != "status"})
    assert made.fine, made.data["message"]
    try:
        return data, cluster.api.request(f"{path}/status{query}", "PUT", {**made.data, "status": data["status"]})
    finally:
        cluster.api.request(path, "DELETE")


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
@pytest.mark.parametrize(("release", "text", "api_version", "kind"), list_resources("valid.yaml"))
def test_valid_resource_is_admitted(
    definitions: InstalledCrds, release: str, text: str, api_version: str, kind: str
) -> None:
    data, answer = dry_run(definitions.of(release), text, api_version, kind, "Strict")
    assert answer.fine, answer.data["message"]
    assert list(find_dropped_fields(data, answer.data)) == []


@pytest.mark.parametrize("cluster", PAIRS, indirect=True)
@pytest.mark.parametrize(("release", "text", "api_version", "kind"), list_resources("invalid.yaml"))
def test_invalid_field_is_named_in_the_rejection(
    definitions: InstalledCrds, release: str, text: str, api_version: str, kind: str
) -> None:
    _, answer = dry_run(definitions.of(release), text, api_version, kind, "Ignore")
    assert answer.status == 422, answer.data
    found = re.search(r"^# wrong at (\S+):", text, re.MULTILINE)
    assert found
    place = re.sub(r"\.(\d+)", r"[\1]", found[1])
    assert place == "(top)" or place in answer.data["message"]
