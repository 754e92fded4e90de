"""The fields that an API server refuses to change in an existing object, by kind.

What to say about each is in `schema/_effects.yaml`.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from chartgen import bundle
from chartgen.changes.changes import Change, FieldChange
from chartgen.changes.consequences import Effect, effect, of_row
from chartgen.changes.stored import FIELDS, parts, stored
from chartgen.findings import Path
from chartgen.kubernetes.formats import amount
from chartgen.kubernetes.parts import mapped, part
from chartgen.values import tree
from chartgen.values.reads import touches


def refused(change: Change) -> list[Effect]:
    """The changes of an existing object that the API server refuses."""
    found: dict[tuple[str, Path], Effect] = {}
    for each in _refused(change):
        # report a list once, and not for each of its items
        found.setdefault((each.reason, each.path[:2]), each)
    return [*found.values()]


def find_rejected_rollbacks(change: Change) -> list[Effect]:
    """Return the parts of a change that the API server accepts now, but rejects in the opposite direction."""
    fields = tuple(replace(field, old=field.new, new=field.old) for field in change.fields if not keeps(change, field))
    rejected = refused(replace(change, old=change.new, new=change.old, fields=fields))
    paths = [field.path for field in fields]
    return [
        effect("rollback-rejected", change, reverse.path, reason=reverse.reason)
        for reverse in rejected
        if any(touches(path, reverse.path) for path in paths)
    ]


def _refused(change: Change) -> Iterator[Effect]:
    for row in bundle.table("effects")["fixed"]:
        for field in row["fields"] if change.kind in row["kinds"] else ():
            for changed in _changed(change, *field.split(".")):
                yield of_row(row, change, changed.path, field=field.removeprefix("spec."))
    if change.kind in _CHECKS:
        yield from _CHECKS[change.kind](change)


def _changed(change: Change, *below: str) -> Iterator[FieldChange]:
    """The fields at, above or below a path that the API server would store differently."""
    return (field for field in change.fields if field.weight != "stored" and touches(field.path, below))


def _specs(change: Change) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    return part(stored(mapped(change.old)), "spec"), part(stored(mapped(change.new)), "spec")


def _stateful_set(change: Change) -> Iterator[Effect]:
    yield from _old_strategy(change, "updateStrategy", ("maxUnavailable", "partition"))
    orphan = change.kubectl("delete", "--cascade=orphan")
    for changed in _changed(change, "spec"):
        field = str(changed.path[1]) if len(changed.path) > 1 else ""
        if field == "volumeClaimTemplates":
            yield effect(_classify_template_change(change, changed), change, changed.path, orphan=orphan)
        elif field not in FIELDS["changeable_in_stateful_set"]:
            yield effect("stateful-set", change, changed.path, field=field, orphan=orphan)


def _classify_template_change(change: Change, changed: FieldChange) -> str:
    """Return the name of the effect of a changed field in a volume claim template."""
    is_server = part(part(change.old, "metadata"), "labels").get("component") == "server"
    if is_server and changed.path[-1] in ("storage", "storageClassName"):
        return "server-storage"
    if changed.path[-1] != "storage":
        return "claim-templates"
    return (
        "claim-template-grows" if (amount(changed.old) or 0) < (amount(changed.new) or 0) else "claim-template-shrinks"
    )


def _old_strategy(change: Change, field: str, defaulted: tuple[str, ...]) -> Iterator[Effect]:
    """Defaults of a rolling update that the API server has filled in stay there, and do not fit a different strategy."""
    old, new = (part(spec, field) for spec in _specs(change))
    if old.get("type") != "RollingUpdate" or new.get("type") == "RollingUpdate":
        return
    settings = part(part(part(change.old, "spec"), field), "rollingUpdate")
    if not set(defaulted) <= settings.keys():
        strategy = new.get("type")
        patch = f'{{"spec":{{"{field}":{{"type":"{strategy}","rollingUpdate":null}}}}}}'
        command = change.kubectl("patch", f"--type merge --patch '{patch}'")
        yield effect("strategy", change, ("spec", field), strategy=strategy, patch=command)


def _pod(change: Change) -> Iterator[Effect]:
    for changed in _changed(change, "spec"):
        # tolerations may be added, but not removed
        is_longer = changed.path[1:] == ("tolerations",) and all(
            each in (changed.new or ()) for each in changed.old or ()
        )
        if changed.path[-1] != "image" and changed.path[1:] != ("activeDeadlineSeconds",) and not is_longer:
            yield effect("pod", change, changed.path)


def _service(change: Change) -> Iterator[Effect]:
    old, new = _specs(change)
    types = old.get("type"), new.get("type")
    has_address = "ExternalName" not in types
    first_families = [tree.at(spec, ("ipFamilies", 0)) for spec in (old, new)]
    ports = [spec.get("healthCheckNodePort") for spec in (old, new)]
    classes = [spec.get("loadBalancerClass") for spec in (old, new)]
    for field, what, is_refused in (
        # without clusterIP, the API server keeps the current address
        ("clusterIP", "the cluster IP of a Service", has_address and new.get("clusterIP") not in (None, old.get("clusterIP"))),
        ("ipFamilies", "the first IP family of a Service", has_address and _is_replaced(*first_families)),
        ("loadBalancerClass", "the class of a load balancer", types == ("LoadBalancer",) * 2 and classes[0] != classes[1]),
        ("healthCheckNodePort", "the health check port of a Service", _is_replaced(*ports)),
    ):  # fmt: skip
        if is_refused:
            yield effect("service", change, ("spec", field), what=what)


def _is_replaced(old: Any, new: Any) -> bool:
    """Whether a field is set on both sides, and differs."""
    return bool(old and new and old != new)


def keeps(change: Change, changed: FieldChange) -> bool:
    """Whether the API server silently keeps the old value of a field that the new object no longer sets."""
    if change.kind != "Service" or changed.new is not None or len(changed.path) < 2:
        return False
    types = {str(spec.get("type")) for spec in _specs(change)}
    if changed.path[-1] in ("nodePort", "healthCheckNodePort"):
        return types <= {"NodePort", "LoadBalancer"}
    return changed.path[1] in ("clusterIP", "clusterIPs", "ipFamilies") and "ExternalName" not in types


def _claim(change: Change) -> Iterator[Effect]:
    for changed in _changed(change, "spec"):
        is_size = changed.path[-1] == "storage"
        old, new = amount(changed.old), amount(changed.new)
        if (
            changed.path[1:] == ("volumeAttributesClassName",)
            # a class may be set if there was none
            or (changed.path[-1] == "storageClassName" and changed.old is None)
            # a volume may grow if its StorageClass allows it, which only the cluster knows
            or (is_size and old is not None and new is not None and old < new)
        ):
            continue
        yield effect("claim-shrinks" if is_size else "claim", change, changed.path)


def _data(change: Change) -> Iterator[Effect]:
    """ConfigMaps and Secrets that are marked as immutable."""
    if mapped(change.old).get("immutable") is not True:
        return
    for changed in _changed(change):
        if changed.path[0] in ("data", "binaryData", "immutable", "stringData"):
            yield effect("immutable-data", change, changed.path)


def _definition(change: Change) -> Iterator[Effect]:
    old, new = (parts(spec, "versions") for spec in _specs(change))
    storage_versions = {str(version.get("name")) for version in old if version.get("storage")}
    for version in sorted(storage_versions - {str(version.get("name")) for version in new}):
        yield effect("version-of-stored-objects", change, ("spec", "versions"), version=version)


_CHECKS: Mapping[str, Callable[[Change], Iterator[Effect]]] = {
    "ConfigMap": _data,
    "CustomResourceDefinition": _definition,
    "Deployment": lambda change: _old_strategy(change, "strategy", ("maxSurge", "maxUnavailable")),
    "PersistentVolumeClaim": _claim,
    "Pod": _pod,
    "Secret": _data,
    "Service": _service,
    "StatefulSet": _stateful_set,
}
