"""What a chart's pods require: nodes, resources, host ports and volumes."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.impact.accessors import get_annotations
from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items
from chartgen.kubernetes.pod_template import find_pod_template_path
from chartgen.kubernetes.resources import UNIT, sum_pod_amounts
from chartgen.kubernetes.selectors import is_selected_by
from chartgen.manifests.pod_security import PodSecurityLevel, find_pod_security_level
from chartgen.values import tree

_HOSTNAME_LABEL = "kubernetes.io/hostname"
_REQUIRED_ANTI_AFFINITY = ("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")


class Resources(NamedTuple):
    """An amount of CPU in cores, and of memory in bytes."""

    cpu: float
    memory: float


class HostPort(NamedTuple):
    """A port that a pod occupies on its node."""

    port: int
    protocol: str


class Workload(NamedTuple):
    """An object that creates pods."""

    kind: str
    name: str
    namespace: str
    # the number of pods, or the minimum with an autoscaler; None for a DaemonSet, which has one per node
    pods: int | None
    # the Helm events at which the object is created, such as pre-install; () if it is not a hook
    hooks: tuple[str, ...]
    # the whole object, and the path of its pod template
    data: Mapping[str, Any]
    template_path: KeyPath

    @property
    def spec(self) -> Mapping[str, Any]:
        """The PodSpec, with the scheduling constraints: nodeSelector, affinity, tolerations and topology spread."""
        return as_map(tree.get_value(self.data, (*self.template_path, "spec")))

    @property
    def labels(self) -> Mapping[str, Any]:
        """The labels of the pods."""
        return as_map(tree.get_value(self.data, (*self.template_path, "metadata", "labels")))

    @property
    def containers(self) -> list[Mapping[str, Any]]:
        """The init containers, followed by the regular containers."""
        return [*(self.spec.get("initContainers") or ()), *self.spec["containers"]]

    @property
    def is_test(self) -> bool:
        """Whether only `helm test` creates the pods."""
        return any(event.startswith("test") for event in self.hooks)

    @property
    def is_long_running(self) -> bool:
        return not self.hooks and self.kind not in ("Job", "CronJob")

    @property
    def host_ports(self) -> tuple[HostPort, ...]:
        """The ports that each pod occupies on its node. On the host network, these are all container ports."""
        field = "containerPort" if self.spec.get("hostNetwork") else "hostPort"
        ports = (port for container in self.containers for _, port in iter_list_items(container, "ports"))
        return tuple(
            sorted({HostPort(port[field], port.get("protocol") or "TCP") for port in ports if port.get(field)})
        )

    @property
    def has_hostname_anti_affinity(self) -> bool:
        """Whether a required anti-affinity keeps the workload's own pods on different nodes."""
        return any(
            as_map(term).get("topologyKey") == _HOSTNAME_LABEL
            and is_selected_by(self.labels, term.get("labelSelector"))
            for _, term in iter_list_items(self.spec, *_REQUIRED_ANTI_AFFINITY)
        )

    @property
    def nodes(self) -> int:
        """The number of nodes that the pods need."""
        pods = 1 if self.pods is None else self.pods
        return pods if self.has_hostname_anti_affinity or self.host_ports else min(pods, 1)

    @property
    def pod_security(self) -> PodSecurityLevel:
        """The strictest Pod Security level that admits the pods."""
        return find_pod_security_level(self.spec)

    @property
    def requests(self) -> Resources:
        """The requests of one pod, as the scheduler counts them."""
        amounts = sum_pod_amounts(self.spec, "requests")
        return Resources(amounts["cpu"] / UNIT, amounts["memory"] / UNIT)


class Volume(NamedTuple):
    """The PVCs of a StatefulSet's volume claim template, or a single PVC."""

    # the kind and name of the object that declares the PVCs
    kind: str
    name: str
    namespace: str
    # the number of PVCs, and the name of their template; "" for a single PVC
    claim_count: int
    template: str
    # the PersistentVolumeClaimSpec
    spec: Mapping[str, Any]

    @property
    def claims(self) -> tuple[str, ...]:
        """The names of the PVCs."""
        if self.kind != "StatefulSet":
            return (self.name,)
        return tuple(f"{self.template}-{self.name}-{ordinal}" for ordinal in range(self.claim_count))

    @property
    def storage_class(self) -> str | None:
        """The StorageClass: None for the cluster's default, or "" for PersistentVolumes without a class."""
        return self.spec.get("storageClassName")

    @property
    def size(self) -> str:
        """The size of each PVC, as a quantity."""
        return str(tree.get_value(self.spec, ("resources", "requests", "storage")))


def describe_workload(
    data: Mapping[str, Any], namespace: str, autoscalers: Mapping[str, Mapping[str, Any]] = {}
) -> Workload | None:
    """Return the workload of an object, or None if it creates no pods.

    `namespace` is the release's namespace, and `autoscalers` is the result of `index_autoscalers`.
    """
    path = find_pod_template_path(data)
    if path is None:
        return None
    metadata = data["metadata"]
    events = str(get_annotations(data).get("helm.sh/hook") or "").split(",")
    return Workload(
        kind=data["kind"],
        name=metadata["name"],
        namespace=metadata.get("namespace") or namespace,
        pods=_count_pods(data, autoscalers.get(f"{data['kind']}/{metadata['name']}")),
        hooks=tuple(filter(None, map(str.strip, events))),
        data=data,
        template_path=path,
    )


def list_volumes(data: Mapping[str, Any], namespace: str) -> Iterator[Volume]:
    """Yield the volumes that an object declares. `namespace` is the release's namespace."""
    kind, name = data["kind"], data["metadata"]["name"]
    namespace = data["metadata"].get("namespace") or namespace
    if kind == "PersistentVolumeClaim":
        yield Volume(kind, name, namespace, 1, "", get_map(data, "spec"))
    elif kind == "StatefulSet":
        for _, template in iter_list_items(data, "spec", "volumeClaimTemplates"):
            template_name = str(get_map(template, "metadata").get("name"))
            yield Volume(kind, name, namespace, _count_pods(data) or 0, template_name, get_map(template, "spec"))


def _count_pods(data: Mapping[str, Any], autoscaler: Mapping[str, Any] | None = None) -> int | None:
    """Return how many pods an object runs at least, or None for a DaemonSet."""
    if data["kind"] == "DaemonSet":
        return None
    count = get_map(data, "spec").get("parallelism" if data["kind"] == "Job" else "replicas")
    if autoscaler is not None:
        count = autoscaler["spec"].get("minReplicas")
    return count if isinstance(count, int) else 1
