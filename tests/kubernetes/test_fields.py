"""Validating objects that only patches and extra manifests can produce. The verdicts are those of Kubernetes 1.37."""

from typing import Any

import pytest

from chartgen.kubernetes import fields, names
from chartgen.values import tree

CONTAINER = {
    "name": "app",
    "image": "app",
    "ports": [{"containerPort": 80, "hostPort": 80, "hostIP": "10.0.0.1", "protocol": "TCP"}],
    "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    "resources": {"claims": [{"name": "gpu"}]},
}
POD = ("spec", "template", "spec")
DEPLOYMENT = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "app"},
    "spec": {
        "selector": {"matchLabels": {"app": "app"}},
        "strategy": {"rollingUpdate": {"maxUnavailable": 0}},
        "template": {
            "metadata": {"labels": {"app": "app"}},
            "spec": {
                "initContainers": [{**CONTAINER, "name": "init"}],
                "containers": [CONTAINER],
                "volumes": [{"name": "data", "emptyDir": {}}],
                "resourceClaims": [{"name": "gpu", "resourceClaimName": "gpu"}],
            },
        },
    },
}


def test_default_surge_a_claim_and_the_host_port_of_an_init_container_are_valid() -> None:
    assert [*fields.validate_object(DEPLOYMENT)] == []


@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        (("spec", "strategy", "rollingUpdate", "maxSurge"), "0%", "maxSurge and maxUnavailable cannot both be 0"),
        ((*POD, "containers"), [CONTAINER, {**CONTAINER, "name": "other"}], "host port 80 is used twice"),
        ((*POD, "resourceClaims"), [], "the pod has no resource claim gpu"),
    ],
)
def test_conflict_is_reported(path: tuple[str, ...], value: Any, message: str) -> None:
    findings = fields.validate_object(tree.replace_value(DEPLOYMENT, path, value))
    assert {finding.message for finding in findings} == {message}


def test_list_in_place_of_any_field_is_reported() -> None:
    for path, _ in tree.walk_tree(DEPLOYMENT):
        if len(path) > 1:
            findings = [*fields.validate_object(tree.replace_value(DEPLOYMENT, path, [[]]))]
            assert any(finding.is_malformed for finding in findings), path


def test_name_of_a_cron_job_leaves_room_for_its_jobs() -> None:
    assert [*names.iter_length_limits({"kind": "CronJob", "metadata": {"name": "backup"}})] == [("backup", 52)]
