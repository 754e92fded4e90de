"""Schema validation agrees with the samples in tests/crds, which tests/cluster submits to a real API server."""

import re
from collections.abc import Iterator
from typing import Any

import pytest
import yaml12

from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.mesh.resources.validation import ValidatedResource, validate_resource
from tests.support.crds import ALL, RELEASES, read_manifests
from tests.support.mesh import make_installation


def validate_samples(file: str, release: str) -> Iterator[tuple[str, ValidatedResource]]:
    """Validate the samples of the CRDs that are new in a Consul version."""
    installation = make_installation({"global": {"crds": {"enableTcpRoute": True}}}, release)
    with installation.target.use_consul():
        context = MeshContext(ObjectSet([]), installation)
        for crd in (crd for crd in ALL if crd.release == release):
            spec = crd.definition.body["spec"]
            version = next(version["name"] for version in spec["versions"] if version["storage"])
            for text in read_manifests(file, crd):
                data: Any = yaml12.parse_yaml(text)
                resource = MeshObject({**data, "apiVersion": f"{spec['group']}/{version}", "kind": crd.definition.kind})
                yield text, validate_resource(resource, context)


@pytest.mark.parametrize("release", RELEASES)
def test_valid_samples_are_accepted(release: str) -> None:
    assert [result for _, result in validate_samples("valid.yaml", release) if result.unreliable_paths] == []


@pytest.mark.parametrize("release", RELEASES)
def test_invalid_samples_are_rejected_at_the_field(release: str) -> None:
    missed = []
    for text, result in validate_samples("invalid.yaml", release):
        field = re.findall(r"^# wrong at (\S+):", text, re.MULTILINE)[0].replace("(top)", "")
        paths = [".".join(map(str, problem.path)) for problem in result.invalid_fields]
        # users do not write a status, and `oneOf` is not evaluated
        if not field.startswith(("status", "spec.addresses")) and not any(path.startswith(field) for path in paths):
            missed.append(text)
    assert missed == []
