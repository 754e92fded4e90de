"""Check the Kubernetes version and the APIs that the cluster serves."""

from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.kubernetes.kube_version import OLDEST_SUPPORTED, parse_kube_version
from chartgen.preflight.checklist import check
from chartgen.preflight.installation import Installation
from chartgen.preflight.snapshot import Snapshot
from chartgen.schema import consul_versions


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
