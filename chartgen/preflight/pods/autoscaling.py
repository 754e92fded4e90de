"""Predict what an upgrade does to the replica count of an autoscaled workload."""

from dataclasses import replace

from chartgen.impact.accessors import index_autoscalers
from chartgen.impact.consequences import sort_by_severity
from chartgen.impact.effects import Impact
from chartgen.impact.workloads import predict_autoscaler_takeover
from chartgen.preflight.cluster.managed_fields import FOREIGN_FIELDS, ForeignField
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.values import tree

_HPA = "HorizontalPodAutoscaler"
_REPLICAS = ("spec", "replicas")


def list_autoscaler_queries(installation: Installation) -> list[Query]:
    """Return the queries that `find_live_autoscaler` needs."""
    return [Query(_HPA, namespace) for namespace in installation.namespaces]


def find_live_autoscaler(
    data: KubernetesObject, field: ForeignField, installation: Installation, cluster: Snapshot
) -> str:
    """Name the HorizontalPodAutoscaler that controls a field of one of the chart's objects, or return ""."""
    if field.names != _REPLICAS:
        return ""
    query = Query(_HPA, installation.get_namespace(data))
    if not cluster.can_read(query):
        return f"the {_HPA}" if field.manager == "kube-controller-manager" else ""
    autoscalers = index_autoscalers(cluster.list_objects(query.kind, query.namespace))
    live = autoscalers.get(f"{data['kind']}/{data['metadata']['name']}")
    return f"{_HPA}/{live['metadata']['name']}" if live else ""


def refine_autoscaler_takeover(impact: Impact, installation: Installation, cluster: Snapshot) -> Impact:
    """If the chart hands `replicas` to an autoscaler, predict the effect from the live count and its field managers."""
    change = impact.change
    autoscaler = index_autoscalers(installation.objects).get(change.title)
    is_removed = tree.get_value(change.old, _REPLICAS) is not None and tree.get_value(change.new, _REPLICAS) is None
    if not (autoscaler and is_removed and change.new and installation.existing):
        return impact
    query = installation.make_query(change.new)
    if not cluster.can_read(query) or (live := cluster.find_object(query)) is None:
        return impact
    # server-side apply keeps a field that has another manager; client-side apply removes it in any case
    is_kept = installation.existing.uses_server_side_apply and any(
        field.names == _REPLICAS and not field.is_set_by_helm for field in live.get(FOREIGN_FIELDS, ())
    )
    count = tree.get_value(live, _REPLICAS) or 0
    effect = predict_autoscaler_takeover(change, f"{_HPA}/{autoscaler['metadata']['name']}", count, is_kept=is_kept)
    others = (other for other in impact.effects if other.path != _REPLICAS)
    # `diff` shows the default of 1 in place of the removed field
    fields = tuple(replace(field, new=None) if field.path == _REPLICAS else field for field in change.fields)
    return Impact(replace(change, fields=fields), tuple(sort_by_severity((*others, effect))))
