"""A test cluster, and the versions of Kubernetes and Helm that are tested."""

from dataclasses import dataclass

from tests.cluster import programs
from tests.cluster.api import Api, DryRunner
from tests.cluster.helm import Helm

# the newest Kubernetes with the newest Helm, and the oldest with the oldest
PAIRS = {
    f"kubernetes-{kubernetes}-helm-{helm}": (kubernetes, helm)
    for kubernetes, helm in list(zip(programs.KUBERNETES.values(), programs.HELM.values(), strict=True))[
        : programs.USED
    ]
}


@dataclass(frozen=True)
class Cluster:
    """A running control plane and its clients."""

    version: str
    api: Api
    asker: DryRunner
    helm: Helm
