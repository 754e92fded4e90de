"""Check the Kubernetes version, the served APIs, and the cluster-scoped objects that the chart relies on."""

from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.findings.hints import remove, set_to, suggest_command
from chartgen.kubernetes.kube_version import OLDEST_SUPPORTED, parse_kube_version
from chartgen.kubernetes.pod_template import find_pod_template_path, get_pod_spec
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.live_objects import format_names
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot, format_kind
from chartgen.preflight.installation import Installation
from chartgen.schema import consul_versions

# for each optional kind: the value that enables it, and what provides its API
_OPTIONAL_KINDS = {
    "PodSecurityPolicy": ("global.enablePodSecurityPolicies", "Kubernetes 1.24 or earlier"),
    "SecurityContextConstraints": ("global.openshift.enabled", "OpenShift"),
    "NetworkAttachmentDefinition": ("connectInject.cni.multus", "Multus"),
    "PodMonitor": ("global.metrics.podMonitors.enabled", "the Prometheus Operator"),
}


@check("Kubernetes version is supported")
def check_kubernetes_version(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Compare the cluster's version with the ranges of the chart and of its Consul version."""
    version = parse_kube_version(cluster.version) or OLDEST_SUPPORTED
    running = "the cluster runs Kubernetes {}.{}".format(*version)
    consul = consul_versions.get_current_version()
    oldest, newest = (parse_kube_version(bound) or version for bound in consul.kubernetes)
    if version < OLDEST_SUPPORTED:
        message = "{}, but the chart requires {}.{} or later".format(running, *OLDEST_SUPPORTED)
        yield Finding("cluster-version-unsupported", message, hint="upgrade the cluster")
    elif not oldest <= version <= newest:
        message = f"{running}, but Consul {consul.name} supports {' to '.join(consul.kubernetes)}"
        hint = "upgrade the cluster" if version < oldest else "use a newer Consul version if there is one"
        yield Finding("cluster-version-unsupported", message, "unwise", hint=hint)


@check("The cluster serves all APIs that the chart uses")
def check_served_apis(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report each kind that Helm cannot map. CRDs in the same chart are created too late to help."""
    examples = {format_kind(data["apiVersion"], data["kind"]): data for data in reversed(installation.objects)}
    for kind, data in examples.items():
        if kind in cluster.kinds and data["apiVersion"] in cluster.api_versions:
            continue
        # raises if the kind is missing only because discovery failed
        cluster.get_object(kind, data["metadata"]["name"], installation.get_namespace(data))
        message = f"Helm will fail because the cluster does not serve {data['kind']} in {data['apiVersion']}"
        key, provider = _OPTIONAL_KINDS.get(data["kind"], ("", ""))
        if key and installation.get_value(key):
            hint = set_to(key, False).with_suffix(f"; {data['kind']} requires {provider}")
            yield installation.locate_value(key).report("api-not-served", message, hint=hint)
        else:
            yield installation.locate_field(data, ("apiVersion",)).report("api-not-served", message)


@check(
    "Namespaces can be used",
    reads=lambda installation: (Query("Namespace", name=name) for name in installation.namespaces),
)
def check_namespaces(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report terminating namespaces, and missing ones other than the release's, which Helm creates."""
    created = {installation.namespace, *(data["metadata"]["name"] for data in installation.list_objects("Namespace"))}
    for name in installation.namespaces:
        live = cluster.get_object("Namespace", name)
        if live is None and name not in created:
            first = next(data for data in installation.objects if installation.get_namespace(data) == name)
            yield installation.locate_field(first, ("metadata", "namespace")).report(
                "namespace-missing",
                f"namespace {name} does not exist, and Helm creates only the release's namespace",
                hint=suggest_command(f"{cluster.kubectl} create namespace {name}", "create it with "),
            )
        elif live is not None and "deletionTimestamp" in live["metadata"]:
            hint = suggest_command(
                f"{cluster.kubectl} describe namespace {name}", "wait until it is gone. To see what remains, run "
            )
            yield Finding(
                "namespace-terminating", f"namespace {name} is being deleted and accepts no new objects", hint=hint
            )


def _list_priority_class_users(installation: Installation) -> list[KubernetesObject]:
    """Return the workloads that need a PriorityClass from outside the chart."""
    available = {None, "", *(data["metadata"]["name"] for data in installation.list_objects("PriorityClass"))}
    return [data for data in installation.objects if get_pod_spec(data).get("priorityClassName") not in available]


@check("PriorityClasses exist", applies=_list_priority_class_users)
def check_priority_classes(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report each workload whose PriorityClass does not exist."""
    existing = [data["metadata"]["name"] for data in cluster.list_objects("PriorityClass")]
    for data in _list_priority_class_users(installation):
        if (name := get_pod_spec(data)["priorityClassName"]) in existing:
            continue
        location = installation.locate_field(data, (*(find_pod_template_path(data) or ()), "spec", "priorityClassName"))
        create = suggest_command(f"{cluster.kubectl} create priorityclass {name} --value=1000000", "create it with ")
        yield location.report(
            "priority-class-missing",
            f"{data['kind']} {data['metadata']['name']} will get no pods because PriorityClass {name} does not exist",
            expected=f"an existing PriorityClass: {format_names(existing)}" if existing else "",
            hint=remove(location.path) | create if location.path else create,
        )
