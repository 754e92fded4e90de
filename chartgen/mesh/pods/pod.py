"""A workload's pod, with the settings that follow from its annotations, its namespace and the values."""

from collections.abc import Callable, Iterator, Mapping
from functools import cached_property
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import as_map
from chartgen.mesh.check import Problem
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.pods import strconv
from chartgen.schema.annotations import PREFIX
from chartgen.schema.consul_versions import is_consul_at_least
from chartgen.schema.facts import resolve_enabled
from chartgen.values.access_tracking import InvalidValueError
from chartgen.values.helm_scalar import format_go_value

# the names of what the injector adds to a pod
SIDECAR, INIT_CONTAINER, DATA_VOLUME = "consul-dataplane", "consul-connect-inject-init", "consul-connect-inject-data"
# the user IDs of the sidecar and the init container
SIDECAR_USER, INIT_USER = 5995, 5996
PROBES = ("livenessProbe", "readinessProbe", "startupProbe")


class ContainerPort(NamedTuple):
    """A port of a regular container."""

    path: KeyPath
    # "" if the port has no name
    name: str
    number: int
    protocol: str


def read_scalar(value: Any, path: KeyPath) -> str | None:
    """Return a string, number or boolean as a string, or None for any other value.

    Raise `InvalidValueError`, which skips the current check, if the string contains a placeholder.
    """
    if has_placeholder(value):
        raise InvalidValueError(path)
    return format_go_value(value) if isinstance(value, str | int | float) else None


def get_pod(workload: MeshObject, context: MeshContext) -> "Pod":
    """Return the pod of a workload, which all checks share."""
    return context.memoize(Pod, workload)


class Pod:
    """A workload's pod as the injector sees it. Annotation names omit Consul's prefix.

    A property raises `InvalidValueError` if it depends on an unknown value.
    """

    def __init__(self, workload: MeshObject, context: MeshContext) -> None:
        self.workload, self.context = workload, context
        self.path: KeyPath = workload.pod_path or ()
        self.spec_path: KeyPath = (*self.path, "spec")
        self.spec = workload.get_pod_map("spec")
        self.annotations = workload.get_pod_map("metadata", "annotations")
        # None if the Namespace was not read, or the workload can be applied to any namespace
        self.namespace_object = (
            context.objects.find("Namespace", workload.namespace, None) if workload.namespace else None
        )

    def get_annotation_path(self, name: str) -> KeyPath:
        return (*self.path, "metadata", "annotations", PREFIX + name)

    def get_annotation(self, name: str) -> str | None:
        """Return an annotation's value, or None if the pod lacks it."""
        value = self.annotations.get(PREFIX + name)
        return None if value is None else read_scalar(value, self.get_annotation_path(name))

    def iter_containers(self, field: str = "containers") -> Iterator[tuple[KeyPath, Mapping[str, Any]]]:
        """Yield (path, container) for the regular containers, or for those in another field."""
        return ((path, as_map(item)) for path, item in self.workload.iter_items(*self.spec_path, field))

    @cached_property
    def ports(self) -> list[ContainerPort]:
        """The ports of the regular containers."""
        return [port for path, _ in self.iter_containers() for port in self.list_container_ports(path)]

    def list_container_ports(self, container_path: KeyPath) -> list[ContainerPort]:
        """Return the ports of one container."""
        ports = []
        for path, item in self.workload.iter_items(*container_path, "ports"):
            port = as_map(item)
            number = strconv.parse_decimal(read_scalar(port.get("containerPort"), path) or "")
            if number is not None:
                name = read_scalar(port.get("name"), path) or ""
                ports.append(ContainerPort(path, name, number, str(port.get("protocol") or "TCP")))
        return ports

    @cached_property
    def port_numbers(self) -> Mapping[str, int]:
        """The number of the first port with each name."""
        return {port.name: port.number for port in reversed(self.ports)}

    def resolve_port(self, text: str) -> int | None:
        """Return the number for a port's name or number, or None. Only the first entry of a list counts."""
        entry = text.partition(",")[0]
        return self.port_numbers[entry] if entry in self.port_numbers else strconv.parse_integer_literal(entry)

    @cached_property
    def service_names(self) -> list[str]:
        """The entries of `connect-service`, with any spaces around them."""
        text = self.get_annotation("connect-service")
        return text.split(",") if text else []

    @property
    def has_several_services(self) -> bool:
        return len(self.service_names) > 1

    @cached_property
    def service_ports(self) -> list[str]:
        """The entries of `connect-service-port`, or of its default."""
        text = self.get_annotation("connect-service-port")
        if text is not None:
            return [entry.strip() for entry in text.split(",")] if text.strip() else []
        ports = self.list_container_ports((*self.spec_path, "containers", 0))
        return [port.name or str(port.number) for port in (ports if is_consul_at_least("2.0") else ports[:1])]

    @property
    def default_service_port(self) -> int | None:
        """The port to which the first sidecar forwards connections, or None if there is none."""
        numbers = [number for number in map(self.resolve_port, self.service_ports) if number]
        chosen = self.get_annotation("connect-service-default-port") if is_consul_at_least("2.0") else None
        number = self.resolve_port(chosen.strip()) if chosen else None
        return number if number in numbers else next(iter(numbers), None)

    @property
    def account_path(self) -> KeyPath:
        """The path of the ServiceAccount's name, which has a deprecated alias."""
        uses_alias = self.spec.get("serviceAccount") and not self.spec.get("serviceAccountName")
        return (*self.spec_path, "serviceAccount" if uses_alias else "serviceAccountName")

    @property
    def account_name(self) -> str:
        return read_scalar(self.workload.get(*self.account_path), self.account_path) or "default"

    def find_local_object(self, kind: str, name: str) -> MeshObject | None:
        """Return the core object with this name in the pod's namespace."""
        return self.context.objects.find(kind, name, self.workload.namespace)

    @property
    def uses_acls(self) -> bool:
        return bool(self.context.facts.acls or self._get_value("overrideAuthMethodName"))

    @property
    def uses_transparent_proxy(self) -> bool:
        return self._resolve_with_namespace(
            "transparent-proxy", lambda: self._get_value("transparentProxy", "defaultEnabled")
        )

    @property
    def redirects_dns(self) -> bool:
        facts = self.context.facts
        return self.uses_transparent_proxy and self._resolve_with_namespace(
            "consul-dns", lambda: facts.dns and facts.dns_redirection
        )

    @property
    def overwrites_probes(self) -> bool:
        return self.uses_transparent_proxy and self._resolve_flag(
            "transparent-proxy-overwrite-probes", "transparentProxy", "defaultOverwriteProbes"
        )

    @property
    def uses_lifecycle(self) -> bool:
        return self._resolve_flag("enable-sidecar-proxy-lifecycle", "sidecarProxy", "lifecycle", "defaultEnabled")

    @property
    def uses_native_sidecar(self) -> bool:
        return self._resolve_flag(
            "enable-consul-dataplane-as-sidecar", "dataplaneAsSidecarInitContainer", "defaultEnabled"
        )

    @property
    def exposes_metrics(self) -> bool:
        if text := self.get_annotation("enable-metrics"):
            return bool(strconv.parse_bool(text))
        inherited = self.context.values["global"]["metrics"]["enabled"]
        return resolve_enabled(self._get_value("metrics", "defaultEnabled"), inherited)

    @property
    def requests_merging(self) -> bool:
        return self._resolve_flag("enable-metrics-merging", "metrics", "defaultEnableMerging")

    @property
    def merges_metrics(self) -> bool:
        """Whether merging is enabled, and the application has a port to read metrics from."""
        has_port = bool(self.get_annotation("service-metrics-port") or self.service_ports)
        return has_port and self.requests_merging and self.exposes_metrics

    def resolve_port_setting(self, name: str, *default_path: str) -> int | None:
        """Return the port from an annotation, or else from a value below `connectInject`."""
        return self.resolve_port(self.get_annotation(name) or format_go_value(self._get_value(*default_path)))

    def allow_for_namespace_labels(self, problem: Problem, *names: str) -> Problem:
        """Make a problem a warning if a Namespace that was not read could disable these settings with a label."""
        inherited = [PREFIX + name for name in names if self.get_annotation(name) is None]
        if not inherited or self.namespace_object or self.context.objects.is_complete:
            return problem
        hint = f"{problem.hint}. This assumes that no label of its Namespace disables {' or '.join(inherited)}"
        return problem._replace(hint=hint, is_from_absence=True)

    def _resolve_with_namespace(self, name: str, read_default: Callable[[], Any]) -> bool:
        """Return a boolean from an annotation, the namespace's label or the values. Invalid text is false."""
        text = self.get_annotation(name)
        if text is None and self.namespace_object:
            path = ("metadata", "labels", PREFIX + name)
            text = read_scalar(self.namespace_object.get(*path), path)
        return bool(read_default() if text is None else strconv.parse_bool(text))

    def _resolve_flag(self, name: str, *default_path: str) -> bool:
        """Return a boolean from an annotation, or else from a value below `connectInject`. Invalid text is false."""
        text = self.get_annotation(name)
        return bool(strconv.parse_bool(text) if text else self._get_value(*default_path))

    def _get_value(self, *path: str) -> Any:
        value = self.context.values["connectInject"]
        for key in path:
            value = value[key]
        return value
