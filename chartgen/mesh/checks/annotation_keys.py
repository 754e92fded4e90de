"""Checks for annotations and labels that Consul does not read."""

from collections.abc import Iterator

from chartgen.findings import Fix, KeyPath, format_path
from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items
from chartgen.mesh.annotation_keys import KeyUse, is_known_key, list_key_uses, suggest_key
from chartgen.mesh.check import Problem, check, is_any_object
from chartgen.mesh.context import MeshContext
from chartgen.mesh.features import is_feature_enabled
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import strconv
from chartgen.mesh.pods.injection import is_excluded, is_injected, read_namespace_selector
from chartgen.mesh.pods.pod import get_pod
from chartgen.schema import annotations
from chartgen.schema.consul_versions import get_current_version, is_consul_at_least

_NOUNS = {"annotations": "annotation", "labels": "label", "options": "option"}


@check("warning", is_any_object)
def annotation_unknown(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul ignores a misspelled or unknown annotation or label without any message."""
    for use in list_key_uses(object_, context):
        if is_known_key(use.key) or _is_selected_label(use, context):
            continue
        message = f"Consul will ignore the unknown {_NOUNS[use.field]} {use.key}"
        if suggestion := suggest_key(use.key, use.kind, use.field):
            fix = _rename_key(object_, use, suggestion.key) if suggestion.is_certain else None
            yield Problem(message, use.path, f"did you mean {suggestion.key}?", fix)
        else:
            yield Problem(message, use.path, "remove it, or look up the right key in docs/reference/annotations.md")


@check("warning", is_any_object)
def annotation_misplaced(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul reads each key in one place. For example, `connect-inject` has no effect on a Deployment itself, on a
    Namespace or as a label; it must be an annotation of the pod template.
    """
    for use in list_key_uses(object_, context):
        entries = annotations.find_annotations(use.key)
        if use.entry or not entries or not use.kind or _is_harmless_copy(object_, use, context):
            continue
        # a Gateway can pass its labels and annotations on to its Service
        if use.kind == "Gateway" and any("Service" in entry.placement.kinds for entry in entries):
            continue
        owner = "the pod template" if use.kind == "Pod" and object_.pod_path else f"the {use.kind}"
        message = (
            f"{use.key} has no effect as {'a label' if use.field == 'labels' else f'an {_NOUNS[use.field]}'} of {owner}"
        )
        if (target := _find_correct_map(object_, use)) is None:
            yield Problem(message, use.path, f"set it as {' or '.join(entry.placement.location for entry in entries)}")
        else:
            # a selector may depend on a label
            can_move = use.key not in object_.get_map(*target) and use.field != "labels"
            fix = Fix("move", use.path, (*target, use.key)) if can_move else None
            yield Problem(message, use.path, f"move it to {format_path(target)}", fix)


@check("warning", is_any_object)
def annotation_unsupported(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """This Consul version ignores the annotation, because it was removed or belongs to a later version."""
    for use in list_key_uses(object_, context):
        # charts before 1.0 still read many of the obsolete keys
        obsolete = None if context.is_chart_before("1.0.0") else annotations.index_obsolete_keys().get(use.key)
        # the chart still sets mesh-inject: "false" on its own pods
        if obsolete and not _is_false(use):
            fix = _rename_key(object_, use, obsolete.replacement) if obsolete.replacement else None
            yield Problem(f"Consul will ignore {use.key}: {obsolete.reason}", use.path, obsolete.advice, fix)
        elif use.entry and use.entry.since and not is_consul_at_least(use.entry.since):
            message = f"Consul {get_current_version().name} will ignore {use.key}"
            yield Problem(message, use.path, f"remove it, or upgrade to Consul {use.entry.since}")


@check("warning", is_any_object)
def annotation_unused(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The annotation configures a feature that the values or other annotations disable, or the injector overwrites
    it.
    """
    uses = list_key_uses(object_, context)
    if object_.pod_path is not None and uses and not is_injected(get_pod(object_, context)):
        yield from _report_uninjected_pod(object_, uses, context)
        return
    for use in uses:
        if use.kind == "Pod" and use.name == "consul-namespace":
            hint = "remove it; connectInject.consulNamespaces in the values chooses the Consul namespace"
            yield Problem(f"{use.key} has no effect, because the injector sets it", use.path, hint)
        elif use.entry and (feature := use.entry.needs) and not _is_false(use):
            # multi-service-feature reports that the annotation gets the pod rejected
            if use.name == "enable-metrics-merging" and get_pod(object_, context).has_several_services:
                continue
            is_supported = not use.entry.since or is_consul_at_least(use.entry.since)
            if is_supported and is_feature_enabled(feature, object_, context) is False:
                yield Problem(
                    f"{use.key} has no effect without {feature.name}", use.path, f"{feature.hint}, or remove it"
                )


def _report_uninjected_pod(workload: MeshObject, uses: list[KeyUse], context: MeshContext) -> Iterator[Problem]:
    """Report the first sidecar annotation of a pod that does not say whether it wants a sidecar."""
    pod = get_pod(workload, context)
    # other checks report a `connect-inject` that is misspelled, misplaced or overruled
    if is_excluded(pod) or any(_get_intended_key(use) == f"{annotations.PREFIX}connect-inject" for use in uses):
        return
    if use := next((use for use in uses if use.entry and use.entry.needs and not _is_false(use)), None):
        hint = f'add the annotation {annotations.PREFIX}connect-inject: "true"'
        yield Problem(f"{use.key} has no effect, because the pod does not get a sidecar", use.path, hint)


def _get_intended_key(use: KeyUse) -> str:
    suggestion = None if is_known_key(use.key) else suggest_key(use.key, use.kind, use.field)
    return suggestion.key if suggestion else use.key


def _is_false(use: KeyUse) -> bool:
    """Return whether a key only disables something, so that nothing is lost if Consul ignores it."""
    return use.value != "0" and strconv.parse_bool(str(use.value)) is False


def _rename_key(object_: MeshObject, use: KeyUse, key: str) -> Fix | None:
    """Return the fix that renames a key, unless the object already has the new key."""
    return None if key in object_.get_map(*use.path[:-1]) else Fix("rename", use.path, key)


def _find_correct_map(object_: MeshObject, use: KeyUse) -> KeyPath | None:
    """Return the path of the map in the same object where Consul reads a key, or None."""
    path, kind = ((), object_.kind) if object_.pod_path is None else (object_.pod_path, "Pod")
    for entry in annotations.find_annotations(use.key):
        for field in ("annotations", "labels"):
            if annotations.is_read_at(entry, kind, field):
                return (*path, "metadata", field)
    return None


def _is_harmless_copy(object_: MeshObject, use: KeyUse, context: MeshContext) -> bool:
    """Return whether a misplaced key is also in the right place, as with kustomize's `commonAnnotations`."""
    if _is_selected_label(use, context):
        return True
    if (target := _find_correct_map(object_, use)) is not None and object_.get(*target, use.key) == use.value:
        return True
    if object_.pod_path is not None:
        return False
    owner = object_ if object_.kind == "Service" else None
    return (owner, use.key, str(use.value)) in context.memoize(_index_pod_annotations)


def _index_pod_annotations(context: MeshContext) -> set[tuple[MeshObject | None, str, str]]:
    """Return (Service, key, value) for each pod annotation and each Service that selects the pod, and for None."""
    return {
        (service, use.key, str(use.value))
        for workload in context.objects
        if workload.pod_path is not None
        for service in (None, *context.objects.list_selecting_services(workload))
        for use in list_key_uses(workload, context)
        if use.entry
    }


def _is_selected_label(use: KeyUse, context: MeshContext) -> bool:
    """Return whether a key is a label of a Namespace that `connectInject.namespaceSelector` refers to."""
    if (use.kind, use.field) != ("Namespace", "labels"):
        return False
    selector = context.read_if_known(lambda: context.memoize(read_namespace_selector))
    keys = [as_map(item).get("key") for _, item in iter_list_items(selector, "matchExpressions")]
    return use.key in (*get_map(selector, "matchLabels"), *keys)
