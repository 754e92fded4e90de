"""On a suitable cluster, preflight has no finding for any example."""

from collections.abc import Iterator
from pathlib import Path

import pytest

import chartgen
from tests.cluster.trial import RELEASE, Object, start_trial
from tests.support import compiled
from tests.support.cluster import Cluster
from tests.support.installation import prepare_cluster

VAULT_INJECTOR = {
    "apiVersion": "admissionregistration.k8s.io/v1",
    "kind": "MutatingWebhookConfiguration",
    "metadata": {"name": "vault-agent-injector-cfg"},
    "webhooks": [
        {
            "name": "vault.hashicorp.com",
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "failurePolicy": "Ignore",
            "clientConfig": {"service": {"name": "vault-agent-injector-svc", "namespace": "vault"}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
        }
    ],
}


def list_platform_objects(chart: chartgen.Chart) -> Iterator[Object]:
    """Yield what the example expects other products to have installed."""
    if chart.values["global"]["secretsBackend"]["vault"]["enabled"]:
        yield VAULT_INJECTOR
    if chart.values["global"]["crds"]["existing"] or chart.values["global"]["openshift"]["enabled"]:
        own = {data["metadata"]["name"] for _, data in chart.objects()}
        for _, data in chartgen.compile({}).objects():
            if data["metadata"]["name"].endswith(".gateway.networking.k8s.io") and data["metadata"]["name"] not in own:
                yield data


@pytest.mark.parametrize("path", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_example_passes_without_a_finding(cluster: Cluster, path: Path, tmp_path: Path) -> None:
    chart = chartgen.compile(path)
    with start_trial(cluster, tmp_path, {}, [*list_platform_objects(chart)]) as trial:
        prepare_cluster(cluster.api, chart, trial.namespace, RELEASE)
        assert [finding["message"] for finding in trial.predict(path)] == []
