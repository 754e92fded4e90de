"""The API server admits all pods with the values under `pods`."""

import pytest

import chartgen
from tests.support.cluster import Cluster
from tests.support.paths import ROOT

ALL_SETTINGS = {
    "nodeSelector": {"dedicated": "consul"},
    "tolerations": [{"key": "dedicated", "operator": "Exists"}],
    "affinity": {
        "nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": {
                "nodeSelectorTerms": [{"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}]
            }
        }
    },
    "topologySpreadConstraints": [
        {
            "maxSkew": 1,
            "topologyKey": "zone",
            "whenUnsatisfiable": "ScheduleAnyway",
            "labelSelector": {"matchLabels": {"app": "consul"}},
        }
    ],
    "priorityClassName": "system-cluster-critical",
    "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
    "containerSecurityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
    "resources": {"limits": {"ephemeral-storage": "1Gi"}},
    "imagePullPolicy": "Always",
    "labels": {"team": "platform"},
    "annotations": {"example.com/team": "platform"},
    "env": [{"name": "HTTPS_PROXY", "value": "http://proxy.example.com:3128"}],
    "volumes": [{"name": "company-ca", "configMap": {"name": "company-ca"}}],
    "volumeMounts": [{"name": "company-ca", "mountPath": "/etc/company-ca", "readOnly": True}],
}


@pytest.mark.parametrize("example", ["pods", "secure", "gateways", "openshift", "federation-primary"])
def test_pods_with_all_values_are_admitted(cluster: Cluster, example: str) -> None:
    path = ROOT / "examples" / f"{example}.yaml"
    more = {} if example == "pods" else {"pods": {"defaults": ALL_SETTINGS, "cni": {"nodeSelector": None}}}
    objects = (data for _, data in chartgen.compile([path, more]).objects("consul", "default"))
    # plain Kubernetes does not have OpenShift's kinds
    made = [data for data in objects if "openshift" not in data["apiVersion"]]
    assert [*cluster.asker.refusals(made, "default")] == []
