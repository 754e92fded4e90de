"""Checks for the values of annotations and labels."""

import json
from collections.abc import Iterator

from chartgen.findings import Fix, KeyPath
from chartgen.kubernetes import formats
from chartgen.mesh.annotation_keys import list_key_uses
from chartgen.mesh.annotation_values import is_valid_value
from chartgen.mesh.check import Problem, check, is_any_object
from chartgen.mesh.context import MeshContext
from chartgen.mesh.features import is_feature_enabled
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.pods.injection import is_excluded, is_injected
from chartgen.mesh.pods.pod import Pod, get_pod
from chartgen.schema.annotations import OUTCOMES, Annotation, Outcome
from chartgen.schema.consul_versions import is_consul_at_least

_BOOLEAN_TYPES = ("boolean", "flag")
_BOOLEAN_WORDS = {
    **dict.fromkeys(("true", "yes", "y", "on", "enable", "enabled"), "true"),
    **dict.fromkeys(("false", "no", "n", "off", "disable", "disabled"), "false"),
}


@check("error", is_any_object)
def annotation_malformed(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Kubernetes rejects an object with a malformed annotation or label. Values must be strings, so `true` and `8080`
    need quotes.
    """
    uses = list_key_uses(object_, context)
    for use in uses:
        if not has_placeholder(use.key) and (expected := formats.check_annotation_key(use.key)):
            yield Problem(f"Kubernetes will reject the key {use.key}", use.path, "rename the key", expected=expected)
        elif use.value is None:
            yield Problem(f"{use.key} has no value", use.path, "set a value, or remove the key", is_uncertain=True)
        elif not isinstance(use.value, str):
            is_boolean = bool(use.entry and use.entry.type.name in _BOOLEAN_TYPES)
            yield _report_unquoted_value(object_, use.path, is_boolean=is_boolean)
    # other keys matter only if they keep a mesh pod from being created
    if object_.pod_path is not None and is_injected(get_pod(object_, context)):
        reported = {use.path for use in uses}
        for path in ((*object_.pod_path, "metadata", field) for field in ("annotations", "labels")):
            for key, value in object_.get_map(*path).items():
                if isinstance(value, int | float) and (*path, key) not in reported:
                    yield _report_unquoted_value(object_, (*path, key), is_boolean=False)


def _report_unquoted_value(object_: MeshObject, path: KeyPath, *, is_boolean: bool) -> Problem:
    """Report a value that is not a string. If the key `is_boolean`, words such as `yes` are fixed to "true"."""
    value, span = object_.get(*path), object_.locate(path, at_value=True)
    text = (
        json.dumps(value)
        if is_boolean and isinstance(value, bool)
        else span.text[span.column - 1 : span.end_column - 1]
    )
    is_plain = isinstance(value, int | float) and text.replace(".", "").lstrip("+-").isalnum()
    return Problem(
        f"Kubernetes will reject the object, because the value of {path[-1]} is not a string",
        path,
        f'write "{text}"' if is_plain else "write the value as one quoted string",
        Fix("replace", path, text) if is_plain else None,
        at_value=True,
    )


@check("error", is_any_object)
def annotation_invalid(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul cannot parse the value of an annotation or label. This is an error if the pod will be rejected or the
    object will not be applied, and a warning if Consul ignores the value.
    """
    for use in list_key_uses(object_, context):
        entry, text = use.entry, use.value
        if not entry or not isinstance(text, str) or has_placeholder(text) or (not text and entry.can_be_empty):
            continue
        pod = get_pod(object_, context) if use.kind == "Pod" else None
        if (entry.since and not is_consul_at_least(entry.since)) or is_valid_value(text, entry.type, object_, pod):
            continue
        outcome = _find_port_list_outcome(text, pod) if pod and entry.type.name == "ports" else entry.if_invalid
        is_parsed = _is_parsed(entry, object_, context)
        consequence = f"; {OUTCOMES[outcome]}" if is_parsed else ""
        meant = _BOOLEAN_WORDS.get(text.strip().lower()) if entry.type.name in _BOOLEAN_TYPES else None
        problem = Problem(
            f"{use.key} has an invalid value{consequence}",
            use.path,
            f'write "{meant}"' if meant else f"use {entry.type.expected}",
            Fix("replace", use.path, meant) if meant else None,
            found=json.dumps(text, ensure_ascii=False),
            at_value=True,
            is_uncertain=not is_parsed or outcome in ("ignored", "unchecked"),
        )
        yield (
            pod.allow_for_namespace_labels(problem, "transparent-proxy")
            if pod and use.name == "consul-dns"
            else problem
        )


def _is_parsed(entry: Annotation, object_: MeshObject, context: MeshContext) -> bool:
    """Return whether Consul is known to parse a key's value."""
    if object_.pod_path is not None and (entry.is_always_parsed or not entry.needs):
        pod = get_pod(object_, context)
        return bool(context.read_if_known(lambda: is_injected(pod))) if entry.needs else not is_excluded(pod)
    return not entry.needs or bool(is_feature_enabled(entry.needs, object_, context))


def _find_port_list_outcome(text: str, pod: Pod) -> Outcome:
    """Return what an invalid `connect-service-port` leads to."""
    # the first entry is parsed as the default of service-metrics-port
    if pod.resolve_port(text) is None and not pod.get_annotation("service-metrics-port"):
        return "rejected"
    used_entries = pod.service_ports[: len(pod.service_names)] if pod.has_several_services else ()
    return "stuck" if any(entry and pod.resolve_port(entry) is None for entry in used_entries) else "ignored"
