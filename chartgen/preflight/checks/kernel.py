"""Check that the nodes' kernels support traffic redirection."""

import re
from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation
from chartgen.schema import consul_versions

_TRANSPARENT_PROXY = "connectInject.transparentProxy.defaultEnabled"
_OLDEST_KERNEL = (5, 2)


def _uses_nftables(installation: Installation) -> bool:
    is_redirected = installation.has_injector and installation.get_value(_TRANSPARENT_PROXY)
    return bool(is_redirected) and consul_versions.is_consul_at_least("2.1")


@check("Node kernels support nftables", applies=_uses_nftables)
def check_kernel_versions(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report Linux nodes that are too old for transparent proxy."""
    systems = {
        node["metadata"]["name"]: get_map(node.get("status"), "nodeInfo") for node in cluster.list_objects("Node")
    }
    linux = {name: info for name, info in systems.items() if info.get("operatingSystem", "linux") == "linux"}
    old = {name: info["kernelVersion"] for name, info in linux.items() if _is_too_old(info.get("kernelVersion", ""))}
    if not old:
        return
    name, kernel = min(old.items())
    message = (
        f"transparent proxy requires Linux 5.2 or later, but {len(old)} of {len(linux)} nodes run an older kernel "
        f"({name} has {kernel}); injected pods will not start there"
    )
    # mesh workloads may avoid the old nodes, and Red Hat backports nftables features to its 4.18 kernels
    is_certain = len(old) == len(linux) and not any(".el8" in kernel for kernel in old.values())
    location = installation.locate_value(_TRANSPARENT_PROXY, "connectInject.enabled")
    hint = "upgrade these nodes, or build for Consul 2.0, which uses iptables"
    yield location.report("node-kernel-too-old", message, is_certain=is_certain, hint=hint)


def _is_too_old(kernel: str) -> bool:
    match = re.match(r"(\d+)\.(\d+)", kernel)
    return match is not None and (int(match[1]), int(match[2])) < _OLDEST_KERNEL
