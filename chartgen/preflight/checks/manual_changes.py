"""Check the fields that someone changed with another tool, such as `kubectl edit`, and that the chart also sets.

Server-side apply (Helm 4) rejects such an upgrade. Client-side apply (Helm 3) silently reverts the change.
"""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from chartgen.findings import Finding, KeyPath, format_path
from chartgen.impact.accessors import is_hook
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster import owners
from chartgen.preflight.cluster.live_objects import format_names
from chartgen.preflight.cluster.managed_fields import ForeignField, find_conflicts, find_reverted_fields
from chartgen.preflight.cluster.snapshot import KubernetesObject, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods.autoscaling import find_live_autoscaler, list_autoscaler_queries
from chartgen.secrets.conceal import redact_for_publishing
from chartgen.values import tree

_MAX_VALUE_LENGTH = 80


def _list_live_pairs(
    objects: Iterable[KubernetesObject], installation: Installation, cluster: Snapshot
) -> Iterator[tuple[KubernetesObject, KubernetesObject]]:
    """Pair each object with the release's live object. Hooks and unreadable objects are skipped."""
    for data in objects:
        query = installation.make_query(data)
        live = cluster.find_object(query) if cluster.can_read(query) and not is_hook(data) else None
        if live and owners.get_helm_owner(live) == installation.owner:
            yield data, live


def _require_live_objects(installation: Installation, cluster: Snapshot) -> None:
    """Raise `NotReadError` if an object is unreadable, so that the check does not pass."""
    for data in installation.objects:
        if not is_hook(data):
            cluster.find_object(installation.make_query(data))


def list_field_conflicts(
    objects: Iterable[KubernetesObject], installation: Installation, cluster: Snapshot
) -> list[tuple[KubernetesObject, list[ForeignField]]]:
    """Pair each object that server-side apply will reject with its conflicts. Unreadable objects are skipped."""
    pairs = _list_live_pairs(objects, installation, cluster)
    return [(data, fields) for data, live in pairs if (fields := find_conflicts(data, live))]


@check(
    "No manual change conflicts with the chart",
    reads=list_autoscaler_queries,
    applies=lambda installation: installation.existing is None or installation.existing.uses_server_side_apply,
)
def check_field_conflicts(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report fields that Helm 4 will not overwrite. For an install, the version of Helm is unknown."""
    is_upgrade = installation.existing is not None
    overwrite = (
        "pass --ignore field-conflict, which adds --force-conflicts to the printed Helm command"
        if is_upgrade
        else "pass --force-conflicts to Helm 4"
    )
    for data, fields in list_field_conflicts(installation.objects, installation, cluster):
        location, changes, keep = _describe_changes(data, fields, installation, cluster)
        message = f"Helm 4 will fail with a conflict, because {changes}"
        yield location.report(
            "field-conflict", message, is_certain=is_upgrade, hint=f"{keep}. To overwrite them, {overwrite}"
        )
    _require_live_objects(installation, cluster)


@check(
    "The upgrade reverts no manual change",
    reads=list_autoscaler_queries,
    applies=lambda installation: installation.existing and not installation.existing.uses_server_side_apply,
)
def check_reverted_changes(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report manual changes that a client-side upgrade will overwrite."""
    deployed = {installation.make_query(data): data for data in installation.deployed_objects}
    for data, live in _list_live_pairs(installation.objects, installation, cluster):
        old = deployed.get(installation.make_query(data), {})
        if fields := find_reverted_fields(old, data, live):
            location, changes, keep = _describe_changes(data, fields, installation, cluster)
            yield location.report(
                "manual-change-reverted", f"the upgrade will revert manual changes: {changes}", hint=keep
            )
    _require_live_objects(installation, cluster)


def _describe_changes(
    data: KubernetesObject, fields: list[ForeignField], installation: Installation, cluster: Snapshot
) -> tuple[Location, str, str]:
    """Return the location of the values, who changed which fields to what, and the advice to keep the changes."""
    locations, details, edits, managers = [], [], [], []
    for field in fields:
        path = field.find_path(data)
        applied = tree.get_value(data, path)
        key = installation.find_field_key(data, path)
        locations.append(installation.locate_field(data, path))
        live_text, applied_text = (_format_value(value, field, data) for value in (field.value, applied))
        notes = [f"live: {live_text}, chart: {applied_text}"] if live_text and applied_text else []
        if field.is_same_quantity(applied):
            notes.append("Kubernetes compares the text, not the amount")
        details.append(f"{field} ({'; '.join(notes)})" if notes else str(field))
        autoscaler = find_live_autoscaler(data, field, installation, cluster)
        managers.append(autoscaler or field.manager)
        if autoscaler:
            edits.append(_suggest_autoscaling(autoscaler, key, installation))
        elif not key:
            edits.append(f"change {field} with a patch (--patches), unless a value sets it")
        elif live_text and _is_exact_key(key, field, data, installation):
            edits.append(f"set {format_path(key)}: {live_text}")
        else:
            edits.append(f"change {format_path(key)}")
    return (
        next((location for location in locations if location.spans), Location()),
        f"{format_names(managers)} changed {data['kind']}/{data['metadata']['name']}: {format_names(details)}",
        f"to keep these changes, {' and '.join(dict.fromkeys(edits))}",
    )


def _is_exact_key(key: KeyPath, field: ForeignField, data: KubernetesObject, installation: Installation) -> bool:
    """Return whether setting a key to the live value gives the field that value."""
    path = field.find_path(data)
    is_copied = tree.get_value(installation.values, key) == tree.get_value(data, path)
    return bool(is_copied and installation.probe_field(data, path).render_field(key, field.value) == field.value)


def _suggest_autoscaling(autoscaler: str, replicas_key: KeyPath, installation: Installation) -> str:
    """Return the edit that leaves the replica count to an autoscaler. A fixed count holds only until it scales again."""
    section = tree.get_value(installation.values, replicas_key[:1]) if replicas_key else None
    if not any(tree.has_path(section, path) for path in (("autoscaling",), ("defaults", "autoscaling"))):
        return f"remove spec.replicas with a patch (--patches), so that only {autoscaler} sets it"
    key = format_path((*replicas_key[:-1], "autoscaling"))
    return f"set {key}.enabled: true with the same minReplicas and maxReplicas, and delete {autoscaler}"


def _format_value(value: Any, field: ForeignField, data: KubernetesObject) -> str:
    """Format a short scalar as YAML. Return "" for anything else, and for a value that may be secret."""
    if isinstance(value, (dict, list)) or data["kind"] in ("Secret", "ConfigMap"):
        return ""
    text = json.dumps(value)
    return text if len(text) <= _MAX_VALUE_LENGTH and redact_for_publishing(value, field.names) == value else ""
