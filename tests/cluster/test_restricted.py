"""Under the `restricted` Pod Security Standard, exactly the pods that chartgen does not report are admitted."""

import pytest

import chartgen
from chartgen.manifests import pod_security
from chartgen.render import pods
from chartgen.values import tree
from tests.support import compiled
from tests.support.paths import ROOT

NAMESPACE = "restricted"
LABEL = {"pod-security.kubernetes.io/enforce": "restricted"}
RESTRICTED = {"pods": {"restricted": True}}


@pytest.fixture(scope="module")
def namespace(cluster):
    cluster.api.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE, "labels": LABEL}})
    cluster.api.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}, NAMESPACE)
    yield f"/api/v1/namespaces/{NAMESPACE}/pods?dryRun=All"
    cluster.api.request(f"/api/v1/namespaces/{NAMESPACE}", "DELETE")


def test_pod_security_admission_agrees_with_chartgen(cluster, namespace):
    refused = {}
    for path in [*compiled.EXAMPLES, *compiled.SETS]:
        for more in ({}, RESTRICTED):
            for file, data in chartgen.compile([path, more], strict=False).objects("consul", NAMESPACE):
                place = pods.find_pod_template_path(data)
                if place is None:
                    continue
                spec = {
                    **tree.get_value(data, (*place, "spec")),
                    "serviceAccountName": "default",
                    "restartPolicy": "Always",
                }
                pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pod"}, "spec": spec}
                answer = cluster.api.request(namespace, "POST", pod)
                message = answer.data.get("message", "")
                if not answer.fine and "violates PodSecurity" not in message:
                    # a pod without its workload lacks PVCs and similar objects
                    continue
                broken = [*pod_security.find_pod_security_violations(spec)]
                assert answer.fine == (not broken), (path.stem, file, broken, message)
                refused.setdefault(bool(more), set()).update([file] if broken else [])
    # with `pods.restricted`, only the pods that need host access are rejected
    assert refused[True] < refused[False]
    assert {file.partition("-")[0] for file in refused[True]} <= {"client", "cni", "mesh", "server", "datadog"}, (
        refused[True]
    )


def test_example_runs_in_a_restricted_namespace(cluster, namespace, tmp_path):
    chart = chartgen.compile(ROOT / "examples" / "restricted.yaml")
    assert not [each for each in chart.diagnostics if each.code == "pod-not-restricted"]
    cluster.helm.install("consul", chart.write_archive(tmp_path / "chart.tgz"), NAMESPACE)
    cluster.helm.test("consul", NAMESPACE)
    cluster.helm.uninstall("consul", NAMESPACE)
