"""Find updates to immutable fields, which the API server rejects.

The messages are in `schema/_effects.yaml`.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from chartgen import bundle
from chartgen.findings import KeyPath
from chartgen.impact.accessors import get_component, list_maps
from chartgen.impact.consequences import Effect, create_effect, create_effect_from_entry
from chartgen.impact.normalize import FIELD_GROUPS, normalize_object
from chartgen.impact.object_diff import Change, FieldChange
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.kubernetes.formats import parse_quantity
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap


def find_rejected_updates(change: Change) -> list[Effect]:
    """Return an effect for each field update that the API server will reject."""
    rejections: dict[tuple[str, KeyPath], Effect] = {}
    for rejection in _iter_rejected_updates(change):
        # report a list once, and not for each of its items
        rejections.setdefault((rejection.reason, rejection.path[:2]), rejection)
    return [*rejections.values()]


def find_rejected_rollbacks(change: Change) -> list[Effect]:
    """Return an effect for each field update that the API server will reject during a rollback."""
    fields = tuple(
        replace(field, old=field.new, new=field.old) for field in change.fields if not is_old_value_kept(change, field)
    )
    rejected = find_rejected_updates(replace(change, old=change.new, new=change.old, fields=fields))
    paths = [field.path for field in fields]
    return [
        create_effect("rollback-rejected", change, reverse.path, reason=reverse.reason)
        for reverse in rejected
        if any(paths_overlap(path, reverse.path) for path in paths)
    ]


def _iter_rejected_updates(change: Change) -> Iterator[Effect]:
    """Yield an effect for each changed immutable field, possibly with duplicates."""
    for row in bundle.load_table("effects")["immutable"]:
        for field in row["fields"] if change.kind in row["kinds"] else ():
            for changed in _select_changed_fields(change, *field.split(".")):
                yield create_effect_from_entry(row, change, changed.path, field=field.removeprefix("spec."))
    if change.kind in _CHECKS_BY_KIND:
        yield from _CHECKS_BY_KIND[change.kind](change)


def _select_changed_fields(change: Change, *path: str) -> Iterator[FieldChange]:
    """Yield the fields at, above or below a path that the API server would store differently."""
    return (field for field in change.fields if field.weight != "stored" and paths_overlap(field.path, path))


def _normalize_specs(change: Change) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return the old and the new spec as the API server stores them."""
    return get_map(normalize_object(as_map(change.old)), "spec"), get_map(normalize_object(as_map(change.new)), "spec")


def _check_stateful_set_update(change: Change) -> Iterator[Effect]:
    """Report changes to the immutable fields of a StatefulSet, such as `volumeClaimTemplates`."""
    yield from _check_update_strategy_change(change, "updateStrategy", ("maxUnavailable", "partition"))
    for changed in _select_changed_fields(change, "spec"):
        field = str(changed.path[1]) if len(changed.path) > 1 else ""
        if field == "volumeClaimTemplates":
            yield create_effect(_classify_pvc_template_change(change, changed), change, changed.path)
        elif field not in FIELD_GROUPS["changeable_in_stateful_set"]:
            yield create_effect("stateful-set", change, changed.path, field=field)


def _classify_pvc_template_change(change: Change, changed: FieldChange) -> str:
    """Return the effect name in `schema/_effects.yaml` for a change to a volume claim template."""
    is_server = get_component(change.old) == "server"
    if is_server and changed.path[-1] in ("storage", "storageClassName"):
        return "server-storage"
    if changed.path[-1] != "storage":
        return "pvc-templates"
    return (
        "pvc-template-grows"
        if (parse_quantity(changed.old) or 0) < (parse_quantity(changed.new) or 0)
        else "pvc-template-shrinks"
    )


def _check_update_strategy_change(change: Change, field: str, defaulted: tuple[str, ...]) -> Iterator[Effect]:
    """Report a switch away from RollingUpdate that conflicts with defaults stored by the API server.

    `field` is the spec field with the strategy, and `defaulted` lists the `rollingUpdate` keys that have defaults.
    """
    old, new = (get_map(spec, field) for spec in _normalize_specs(change))
    if old.get("type") != "RollingUpdate" or new.get("type") == "RollingUpdate":
        return
    rolling_update = get_map(get_map(get_map(change.old, "spec"), field), "rollingUpdate")
    if not set(defaulted) <= rolling_update.keys():
        strategy = new.get("type")
        patch = f'{{"spec":{{"{field}":{{"type":"{strategy}","rollingUpdate":null}}}}}}'
        command = change.format_kubectl("patch", f"--type merge --patch '{patch}'")
        yield create_effect("strategy", change, ("spec", field), strategy=strategy, patch=command)


def _check_pod_update(change: Change) -> Iterator[Effect]:
    """Report changes to a Pod's spec, except to images, `activeDeadlineSeconds` and added tolerations."""
    for changed in _select_changed_fields(change, "spec"):
        # tolerations may be added, but not removed
        only_adds = changed.path[1:] == ("tolerations",) and all(
            toleration in (changed.new or ()) for toleration in changed.old or ()
        )
        if changed.path[-1] != "image" and changed.path[1:] != ("activeDeadlineSeconds",) and not only_adds:
            yield create_effect("pod", change, changed.path)


def _check_service_update(change: Change) -> Iterator[Effect]:
    """Report rejected changes to a Service's cluster IP, IP family, load balancer class or health check port."""
    old, new = _normalize_specs(change)
    types = old.get("type"), new.get("type")
    has_address = "ExternalName" not in types
    first_families = [tree.get_value(spec, ("ipFamilies", 0)) for spec in (old, new)]
    ports = [spec.get("healthCheckNodePort") for spec in (old, new)]
    classes = [spec.get("loadBalancerClass") for spec in (old, new)]
    changes_address = new.get("clusterIP") not in (None, old.get("clusterIP"))
    changes_class = types == ("LoadBalancer",) * 2 and classes[0] != classes[1]
    for field, subject, is_rejected in (
        # without clusterIP, the API server keeps the current address
        ("clusterIP", "the cluster IP of a Service", has_address and changes_address),
        ("ipFamilies", "the primary IP family of a Service", has_address and _is_value_replaced(*first_families)),
        ("loadBalancerClass", "the load balancer class of a Service", changes_class),
        ("healthCheckNodePort", "the health check port of a Service", _is_value_replaced(*ports)),
    ):
        if is_rejected:
            yield create_effect("service", change, ("spec", field), subject=subject)


def _is_value_replaced(old: Any, new: Any) -> bool:
    """Return whether both values are set and differ."""
    return bool(old and new and old != new)


def is_old_value_kept(change: Change, changed: FieldChange) -> bool:
    """Return whether the API server silently keeps the old value of a field that the new object omits."""
    if change.kind != "Service" or changed.new is not None or len(changed.path) < 2:
        return False
    types = {str(spec.get("type")) for spec in _normalize_specs(change)}
    if changed.path[-1] in ("nodePort", "healthCheckNodePort"):
        return types <= {"NodePort", "LoadBalancer"}
    return changed.path[1] in ("clusterIP", "clusterIPs", "ipFamilies") and "ExternalName" not in types


def _check_pvc_update(change: Change) -> Iterator[Effect]:
    """Report changes to a PVC's spec, except for growth and `volumeAttributesClassName`.

    A PVC that names no class has usually received the cluster's default class, so adding one is a change too.
    """
    for changed in _select_changed_fields(change, "spec"):
        is_size = changed.path[-1] == "storage"
        old, new = parse_quantity(changed.old), parse_quantity(changed.new)
        if (
            changed.path[1:] == ("volumeAttributesClassName",)
            # a volume may grow if its StorageClass allows it, which only the cluster knows
            or (is_size and old is not None and new is not None and old < new)
        ):
            continue
        yield create_effect("pvc-shrinks" if is_size else "pvc", change, changed.path)


def _check_immutable_data(change: Change) -> Iterator[Effect]:
    """Report changes to a ConfigMap or Secret that is marked as immutable."""
    if as_map(change.old).get("immutable") is not True:
        return
    is_partition = get_component(change.old) == "partition-init"
    for changed in _select_changed_fields(change):
        if changed.path[0] in ("data", "binaryData", "immutable", "stringData"):
            yield create_effect("partition" if is_partition else "immutable-data", change, changed.path)


def _check_crd_update(change: Change) -> Iterator[Effect]:
    """Report the removal of a CRD's storage version."""
    old, new = (list_maps(spec, "versions") for spec in _normalize_specs(change))
    storage_versions = {str(version.get("name")) for version in old if version.get("storage")}
    for version in sorted(storage_versions - {str(version.get("name")) for version in new}):
        yield create_effect("version-of-stored-objects", change, ("spec", "versions"), version=version)


_CHECKS_BY_KIND: Mapping[str, Callable[[Change], Iterator[Effect]]] = {
    "ConfigMap": _check_immutable_data,
    "CustomResourceDefinition": _check_crd_update,
    "Deployment": lambda change: _check_update_strategy_change(change, "strategy", ("maxSurge", "maxUnavailable")),
    "PersistentVolumeClaim": _check_pvc_update,
    "Pod": _check_pod_update,
    "Secret": _check_immutable_data,
    "Service": _check_service_update,
    "StatefulSet": _check_stateful_set_update,
}
