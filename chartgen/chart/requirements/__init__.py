"""What a chart requires of a cluster, derived from its objects as Helm installs them."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from chartgen.chart.requirements.secrets import RequiredKey, SecretRequirement, list_secret_requirements
from chartgen.chart.requirements.workloads import (
    HostPort,
    Resources,
    Volume,
    Workload,
    describe_workload,
    list_volumes,
)
from chartgen.impact.accessors import index_autoscalers
from chartgen.impact.normalize import FIELD_GROUPS
from chartgen.kubernetes.merge_keys import is_built_in_api_version
from chartgen.manifests.pod_security import LEVELS, PodSecurityLevel

__all__ = [
    "HostPort",
    "RequiredKey",
    "Requirements",
    "Resources",
    "SecretRequirement",
    "Volume",
    "Workload",
    "derive_requirements",
]


class Requirements(NamedTuple):
    """Everything that a Helm release of a chart needs from its cluster."""

    namespace: str
    # every object that creates pods, including hooks
    workloads: tuple[Workload, ...]
    volumes: tuple[Volume, ...]
    # the Secrets and ConfigMaps that pods use or Jobs create
    secrets: tuple[SecretRequirement, ...]
    # the kind and name of each cluster-scoped object, including CRDs
    cluster_objects: tuple[tuple[str, str], ...]

    @property
    def crds(self) -> tuple[str, ...]:
        """The names of the CRDs that the chart installs."""
        return tuple(name for kind, name in self.cluster_objects if kind == "CustomResourceDefinition")

    @property
    def nodes(self) -> int:
        """The number of nodes that the most demanding workload needs."""
        return max((workload.nodes for workload in self.workloads), default=0)

    @property
    def prerequisite_secrets(self) -> tuple[SecretRequirement, ...]:
        """The Secrets and ConfigMaps that must exist before the installation."""
        return tuple(secret for secret in self.secrets if secret.is_prerequisite)

    @property
    def pod_security(self) -> dict[str, PodSecurityLevel]:
        """The strictest Pod Security level that each namespace can enforce. `helm test` pods are not considered."""
        levels: dict[str, PodSecurityLevel] = {}
        for workload in self.workloads:
            if not workload.is_test:
                current = levels.get(workload.namespace, "restricted")
                levels[workload.namespace] = max(current, workload.pod_security, key=LEVELS.index)
        return levels

    @property
    def requests(self) -> Resources:
        """The total requests of the long-running pods, excluding DaemonSets."""
        counted = [
            (workload.pods, workload.requests)
            for workload in self.workloads
            if workload.pods and workload.is_long_running
        ]
        return Resources(
            sum(pods * requests.cpu for pods, requests in counted),
            sum(pods * requests.memory for pods, requests in counted),
        )


def derive_requirements(
    objects: Iterable[Mapping[str, Any]], values: Mapping[str, Any], release: str, namespace: str
) -> Requirements:
    """Derive the requirements of a Helm release from its objects and effective values.

    The values determine only which Secrets the Jobs create and which value names a Secret. The chart's Consul version
    must be active.
    """
    objects = tuple(objects)
    # the fields of a custom resource have no known meaning, even if it shares its kind with a built-in object
    built_in = [data for data in objects if is_built_in_api_version(str(data["apiVersion"]))]
    autoscalers = index_autoscalers(built_in)
    workloads = tuple(filter(None, (describe_workload(data, namespace, autoscalers) for data in built_in)))
    return Requirements(
        namespace=namespace,
        workloads=workloads,
        volumes=tuple(volume for data in built_in for volume in list_volumes(data, namespace)),
        secrets=list_secret_requirements(built_in, workloads, values, release, namespace),
        cluster_objects=tuple(
            (data["kind"], data["metadata"]["name"]) for data in objects if data["kind"] in FIELD_GROUPS["cluster_wide"]
        ),
    )
