"""A test cluster, and the versions of Kubernetes and Helm that are tested."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.cluster import control_plane, programs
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

    def get_kubeconfig(self, user: str = "admin") -> Path:
        """Return the kubeconfig of `admin`, `auditor` (an audited administrator) or `visitor` (audited, no roles)."""
        path = Path(self.helm.environment["KUBECONFIG"])
        return path if user == "admin" else control_plane.get_kubeconfig(path, user)

    def read_audit_log(self) -> list[dict[str, Any]]:
        """Return the audit events of `auditor` and `visitor`, oldest first."""
        return control_plane.read_audit_log(self.get_kubeconfig())
