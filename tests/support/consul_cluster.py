"""A test cluster that runs Consul servers."""

from dataclasses import dataclass

from tests.cluster.api import Api
from tests.cluster.helm import Helm


@dataclass(frozen=True)
class Cluster:
    """A control plane whose pods run, and its clients."""

    api: Api
    helm: Helm
