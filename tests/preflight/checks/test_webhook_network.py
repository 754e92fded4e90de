"""Networks on which the API server cannot reach the injector."""

import pytest

from chartgen.preflight.checks.webhook_network import HOST_NETWORK_PATCH, check_webhook_network
from tests.support.patches import compile_with_patches
from tests.support.preflight import make_object, run_check


@pytest.mark.parametrize(
    ("version", "apps", "status"),
    [
        ("v1.34.1-eks-3025e55", ["calico-node"], "warning"),
        ("v1.34.1-eks-3025e55", ["calico-node", "aws-node"], "passed"),
        ("v1.34.1", ["calico-node"], "passed"),
    ],
)
def test_only_eks_with_calico_networking_is_reported(version, apps, status):
    pods = [make_object("Pod", app, "kube-system", metadata={"labels": {"k8s-app": app}}) for app in apps]
    assert run_check(check_webhook_network, "{}", pods, version=version).status == status


def test_suggested_patch_moves_the_injector_to_the_host_network():
    workloads = compile_with_patches(HOST_NETWORK_PATCH).requirements().workloads
    assert [workload.spec.get("hostNetwork") for workload in workloads if "injector" in workload.name] == [True]
