"""Decide what to read from the cluster."""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from chartgen.preflight.checklist import Check
from chartgen.preflight.cluster.snapshot import NotReadError, Permission, Query
from chartgen.preflight.cluster.suppliers import AUTOSCALER_STATUS
from chartgen.preflight.installation import Installation

# listed in the whole cluster; Secrets and ConfigMaps are only ever read by name
CLUSTER_WIDE_KINDS = (
    "Node", "Pod", "Service", "Namespace", "StorageClass", "PersistentVolume", "PriorityClass",
    "MutatingWebhookConfiguration",
)  # fmt: skip
# listed in each namespace that the chart creates objects in
NAMESPACED_KINDS = ("PersistentVolumeClaim", "ResourceQuota", "LimitRange", "StatefulSet")


def list_common_queries(installation: Installation) -> Iterator[Query]:
    """Yield the queries that all checks can rely on, including one for each object of the chart."""
    yield from map(Query, CLUSTER_WIDE_KINDS)
    yield from (Query(kind, namespace) for namespace in installation.namespaces for kind in NAMESPACED_KINDS)
    yield AUTOSCALER_STATUS
    yield from map(installation.make_query, installation.objects)


def list_requests(checks: Iterable[Check], installation: Installation) -> list[Query | Permission]:
    """Return everything that the checks will look up in the snapshot."""
    requests: list[Query | Permission] = [*list_common_queries(installation)]
    for item in checks:
        # the check will raise the same error when it runs
        with suppress(NotReadError):
            requests += item.reads(installation) if item.applies(installation) else ()
    return [*dict.fromkeys(requests)]
