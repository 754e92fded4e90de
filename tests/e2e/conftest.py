"""The cluster that the end-to-end tests share."""

import os
import shutil

import pytest

from tests.e2e.cluster import CONTEXT_VARIABLE, DisposableCluster


@pytest.fixture(scope="session")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> DisposableCluster:
    context = os.environ.get(CONTEXT_VARIABLE)
    if not context:
        pytest.skip(f"set {CONTEXT_VARIABLE} to the kubeconfig context of a disposable cluster, such as kind-chartgen")
    if missing := [name for name in ("kubectl", "helm", "jq") if not shutil.which(name)]:
        pytest.fail(f"not on the PATH: {', '.join(missing)}", pytrace=False)
    return DisposableCluster(context, tmp_path_factory.mktemp("kubeconfig"))
