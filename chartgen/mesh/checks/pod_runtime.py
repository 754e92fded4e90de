"""Checks for mesh pods that start, but do not work as intended."""

from collections.abc import Iterator

from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import get_map
from chartgen.mesh.check import Problem, check, is_workload
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import services, strconv, upstreams
from chartgen.mesh.pods.injection import for_injected_pods, is_injected
from chartgen.mesh.pods.pod import INIT_USER, PROBES, Pod, get_pod, read_scalar
from chartgen.schema.annotations import PREFIX

_ADMIN_PORT, _INBOUND_PORT, _HEALTH_PORT, _OUTBOUND_PORT, _DNS_PORT = 19000, 20000, 21000, 15001, 8600
# the ports to which the first container's probes are rewritten
_PROBE_PORTS = dict(zip(PROBES, (20300, 20400, 20500), strict=True))
_DISABLE_REDIRECTION = f'annotate the pod with {PREFIX}transparent-proxy: "false"'


@check("warning", is_workload)
@for_injected_pods
def pod_port_conflict(pod: Pod) -> Iterator[Problem]:
    """The application, the sidecar and the upstreams share the pod's network, so only one of them can listen on a
    port.
    """
    reserved: dict[int | None, str] = {}
    # keep the ports that are known before the first unknown value
    pod.context.read_if_known(lambda: reserved.update(_iter_sidecar_ports(pod)))
    for port in pod.ports:
        # a pod may declare one of the sidecar's ports so that a Service or PodMonitor can refer to it
        is_declared_for_sidecar = reserved.get(port.number) in ("metrics", "graceful shutdown", "its admin API")
        is_used = port.number == pod.default_service_port or not is_declared_for_sidecar
        if port.number in reserved and is_used and (port.protocol == "TCP" or port.number == _DNS_PORT):
            message = f"the sidecar also uses port {port.number}, for {reserved[port.number]}"
            yield Problem(message, (*port.path, "containerPort"), "move the application to another port", at_value=True)
    path, hint = pod.get_annotation_path(upstreams.ANNOTATION), "give the upstream another local port"
    application_ports = {port.number for port in pod.ports if port.protocol == "TCP"}
    for upstream in upstreams.parse_upstreams(pod)[0]:
        subject, number = f'the upstream "{upstream.entry}" uses port {upstream.local_port}', upstream.local_port
        # a container port whose name the upstream uses is declared for the upstream
        is_by_number = f":{number}" in upstream.entry.replace(" ", "")
        if number in reserved:
            yield Problem(f"{subject}, which the sidecar needs for {reserved[number]}", path, hint, at_value=True)
        elif number == pod.default_service_port or (is_by_number and number in application_ports):
            yield Problem(f"{subject}, which is also a port of the application", path, hint, at_value=True)


def _iter_sidecar_ports(pod: Pod) -> Iterator[tuple[int | None, str]]:
    """Yield each port of the pod's sidecars with its purpose."""
    offsets = range(max(len(pod.service_names), 1))
    for offset in offsets:
        yield _ADMIN_PORT + offset, "its admin API"
        yield _INBOUND_PORT + offset, "inbound traffic"
        if strconv.parse_bool(pod.get_annotation("use-proxy-health-check") or ""):
            yield _HEALTH_PORT + offset, "its health check"
    if pod.uses_transparent_proxy:
        yield _OUTBOUND_PORT, "outbound traffic"
    if pod.redirects_dns:
        yield _DNS_PORT, "DNS"
    if port := pod.resolve_port_setting(
        "sidecar-proxy-lifecycle-graceful-port", "sidecarProxy", "lifecycle", "defaultGracefulPort"
    ):
        yield from ((port + offset, "graceful shutdown") for offset in offsets)
    if pod.exposes_metrics:
        yield pod.resolve_port_setting("prometheus-scrape-port", "metrics", "defaultPrometheusScrapePort"), "metrics"
    if pod.merges_metrics:
        yield pod.resolve_port_setting("merged-metrics-port", "metrics", "defaultMergedMetricsPort"), "metrics"
    for index, (_, container) in enumerate(pod.iter_containers() if pod.overwrites_probes else ()):
        for probe, first_port in _PROBE_PORTS.items():
            if get_map(container.get(probe), "httpGet"):
                yield first_port + index, f"a rewritten {probe}"


@check("warning", is_workload)
@for_injected_pods
def pod_bypasses_proxy(pod: Pod) -> Iterator[Problem]:
    """Transparent proxy does not redirect the traffic of user 5996, which belongs to Consul's init container."""
    user: KeyPath = ("securityContext", "runAsUser")
    owners = (
        path if pod.workload.get(*path, *user) is not None else pod.spec_path for path, _ in pod.iter_containers()
    )
    for path in dict.fromkeys(owners):
        if (
            pod.workload.get(*path, *user) == INIT_USER
            and pod.uses_transparent_proxy
            and not pod.context.facts.openshift
        ):
            message = f"outgoing traffic will bypass the sidecar, because user {INIT_USER} is exempt from redirection"
            yield Problem(message, (*path, *user), "run as another user", at_value=True)


@check("warning", is_workload)
@for_injected_pods
def pod_probe_intercepted(pod: Pod) -> Iterator[Problem]:
    """With transparent proxy, a probe reaches the sidecar instead of the application, unless it is an HTTP probe that
    the injector rewrites.
    """
    for container_path, container in pod.iter_containers():
        for probe, handler in ((probe, handler) for probe in PROBES for handler in ("tcpSocket", "grpc", "httpGet")):
            path = (*container_path, probe, handler)
            number = pod.resolve_port(read_scalar(get_map(container.get(probe), handler).get("port"), path) or "none")
            if number is None or not pod.uses_transparent_proxy or _is_excluded_inbound(pod, number):
                continue
            if handler != "httpGet" or not pod.overwrites_probes:
                outcome = "pass even if the application is down" if handler == "tcpSocket" else "fail"
                hint = (
                    f'set the annotation {PREFIX}transparent-proxy-overwrite-probes: "true"'
                    if handler == "httpGet"
                    else "use an httpGet or exec probe"
                )
                yield Problem(f"the {probe} will reach the sidecar and {outcome}", path, hint)


def _is_excluded_inbound(pod: Pod, number: int) -> bool:
    for entry in (pod.get_annotation("transparent-proxy-exclude-inbound-ports") or "").split(","):
        bounds = [strconv.parse_unsigned(bound.strip()) or 0 for bound in entry.split(":")]
        if bounds[0] <= number <= bounds[-1]:
            return True
    return False


@check("warning", is_workload)
@for_injected_pods
def pod_host_network(pod: Pod) -> Iterator[Problem]:
    """With `hostNetwork`, transparent proxy redirects the traffic of the whole node to the pod's sidecar."""
    if pod.spec.get("hostNetwork") is True and pod.uses_transparent_proxy:
        message = "transparent proxy will redirect the node's traffic, because the pod uses the host network"
        yield Problem(message, (*pod.spec_path, "hostNetwork"), f"remove hostNetwork, or {_DISABLE_REDIRECTION}")


@check("warning", is_workload)
@for_injected_pods
def job_never_completes(pod: Pod) -> Iterator[Problem]:
    """A Job's pod keeps running as long as its sidecar does, unless the proxy runs as a native sidecar or the Job
    stops it.
    """
    if pod.workload.kind not in ("Job", "CronJob") or pod.uses_native_sidecar:
        return
    commands = str([(container.get("command"), container.get("args")) for _, container in pod.iter_containers()])
    shutdown_path = pod.get_annotation("sidecar-proxy-lifecycle-graceful-shutdown-path") or "/graceful_shutdown"
    if shutdown_path not in commands and "/quitquitquit" not in commands:
        yield Problem(
            "the Job will not complete unless it stops the sidecar itself",
            pod.get_annotation_path("connect-inject"),
            _suggest_stopping_sidecar(pod, shutdown_path),
        )


def _suggest_stopping_sidecar(pod: Pod, shutdown_path: str) -> str:
    """Return a way to stop the sidecar that the installed chart version supports."""
    if pod.context.is_chart_before("1.2.0"):
        return "end the Job's command with a POST request to http://127.0.0.1:19000/quitquitquit"
    if pod.context.is_chart_before("1.8.2"):
        port = pod.get_annotation("sidecar-proxy-lifecycle-graceful-port") or 20600
        return f"end the Job's command with a POST request to http://127.0.0.1:{port}{shutdown_path}"
    return f'set the annotation {PREFIX}enable-consul-dataplane-as-sidecar: "true"'


@check("warning", is_workload)
@for_injected_pods
def service_name_shared(pod: Pod) -> Iterator[Problem]:
    """Unless Consul namespaces mirror Kubernetes namespaces, services with the same name are one service with one
    identity, whatever their Kubernetes namespace.
    """
    context, namespace = pod.context, pod.workload.namespace
    for name in services.list_consul_names(pod) if namespace else ():
        first = context.memoize(_index_first_workloads).get(name, pod.workload)
        if first.namespace == namespace:
            continue
        if not context.mirrors_namespaces:
            message = f"the service {name} also runs in the namespace {first.namespace}; Consul will treat both as one"
            hint = f"if they are different services, give one another name with {PREFIX}connect-service"
            yield Problem(message, ("metadata", "namespace"), hint, related=((first, ("metadata", "namespace")),))


def _index_first_workloads(context: MeshContext) -> dict[str, MeshObject]:
    """Return the first workload with a namespace for each Consul service name."""

    def list_names(pod: Pod) -> list[str]:
        return context.read_if_known(lambda: services.list_consul_names(pod) if is_injected(pod) else []) or []

    workloads = [object_ for object_ in context.objects if is_workload(object_) and object_.namespace]
    return {name: workload for workload in reversed(workloads) for name in list_names(get_pod(workload, context))}
