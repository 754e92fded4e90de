"""Installing a chart in a cluster that already has the Gateway API CRDs."""

import pytest

import chartgen
from tests.cluster.helm import HelmFailed
from tests.cluster.inventory import list_objects, wipe
from tests.support.paths import ROOT

EXAMPLE = ROOT / "examples" / "gateway-api-present.yaml"
DEFINITION = "CustomResourceDefinition"


def test_chart_omits_existing_crds(cluster, tmp_path):
    whole, fitting = chartgen.compile({"server": {"replicas": 3}}), chartgen.compile(EXAMPLE)
    present = {data["metadata"]["name"] for _, data in fitting.objects() if data["kind"] == DEFINITION}
    namespace = "gateway-api"
    before = list_objects(cluster.api, namespace)
    try:
        for _, data in whole.objects("other", namespace):
            if data["kind"] == DEFINITION and data["metadata"]["name"] not in present:
                cluster.api.apply(data)
        with pytest.raises(HelmFailed, match="cannot be imported into the current release"):
            cluster.helm.install("consul", whole.write_archive(tmp_path / "whole.tgz"), namespace)
        cluster.helm.install("consul", fitting.write_archive(tmp_path / "fitting.tgz"), "gateway-api-2")
    finally:
        wipe(cluster.api, namespace, before)
        wipe(cluster.api, "gateway-api-2", before)
