"""On a suitable cluster, preflight has no finding for any example."""

from collections.abc import Iterator
from pathlib import Path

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
    if existing := chart.values["global"]["crds"]["existing"]:
        yield from (data for _, data in chartgen.compile({}).objects() if data["metadata"]["name"] in existing)


def test_examples_pass_without_a_finding(cluster: Cluster, tmp_path: Path) -> None:
    findings = {}
    for path in compiled.EXAMPLES:
        chart = chartgen.compile(path)
        with start_trial(cluster, tmp_path, {}, [*list_platform_objects(chart)]) as trial:
            prepare_cluster(cluster.api, chart, trial.namespace, RELEASE)
            findings[path.stem] = [finding["message"] for finding in trial.predict(path)]
    assert {name: messages for name, messages in findings.items() if messages} == {}
