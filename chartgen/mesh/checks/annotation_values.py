"""Checks for the values of annotations and labels."""

import json
from collections.abc import Iterator

from chartgen.findings import Fix, KeyPath
from chartgen.kubernetes import formats
from chartgen.mesh.annotation_keys import KeyUse, list_key_uses
from chartgen.mesh.annotation_values import is_valid_value
from chartgen.mesh.check import Problem, check, is_any_object
from chartgen.mesh.context import MeshContext
from chartgen.mesh.features import is_feature_enabled
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import strconv
from chartgen.mesh.pods.injection import is_excluded, is_injected
from chartgen.mesh.pods.pod import Pod, get_pod, has_variable
from chartgen.schema.annotations import OUTCOMES, PREFIX, Annotation, Outcome
from chartgen.schema.consul_versions import is_consul_at_least

_BOOLEAN_WORDS = {
    **dict.fromkeys(("true", "yes", "y", "on", "enable", "enabled"), "true"),
    **dict.fromkeys(("false", "no", "n", "off", "disable", "disabled"), "false"),
}
_SDS_KEYS = tuple(f"api-gateway.{PREFIX}tls_sds_{name}" for name in ("cluster_name", "cert_resource"))


@check("error", is_any_object)
def annotation_malformed(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Kubernetes rejects an object with a malformed annotation or label. Values must be strings, so `true` and `8080`
    need quotes.
    """
    for use in list_key_uses(object_, context):
        if not has_variable(use.key) and (expected := formats.check_annotation_key(use.key)):
            yield Problem(f"Kubernetes will reject the key {use.key}", use.path, "rename the key", expected=expected)
        elif use.value is None:
            yield Problem(f"{use.key} has no value", use.path, "set a value, or remove the key", is_uncertain=True)
        elif not isinstance(use.value, str):
            text = _quote_value(object_, use)
            hint = f"write {json.dumps(text)}" if text else "write the value as one quoted string"
            message = f"Kubernetes will reject the object, because the value of {use.key} is not a string"
            yield Problem(message, use.path, hint, Fix("replace", use.path, text) if text else None, at_value=True)


def _quote_value(object_: MeshObject, use: KeyUse) -> str:
    """Return the string that an unquoted scalar stands for, or "" if that is unclear."""
    if isinstance(use.value, bool) and use.entry and use.entry.type.name in ("boolean", "flag"):
        return json.dumps(use.value)
    span = object_.locate(use.path, at_value=True)
    text = span.text[span.column - 1 : span.end_column - 1]
    is_plain = isinstance(use.value, int | float) and text.replace(".", "").lstrip("+-").isalnum()
    return text if is_plain else ""


@check("error", is_any_object)
def annotation_invalid(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul cannot parse the value of an annotation or label. This is an error if the pod will be rejected or the
    object will not be applied, and a warning if Consul ignores the value.
    """
    for use in list_key_uses(object_, context):
        entry, text = use.entry, use.value
        if not entry or not isinstance(text, str) or has_variable(text) or (not text and entry.can_be_empty):
            continue
        pod = get_pod(object_, context) if use.kind == "Pod" else None
        if (entry.since and not is_consul_at_least(entry.since)) or is_valid_value(text, entry.type, object_, pod):
            continue
        outcome = _find_port_list_outcome(text, pod) if pod and entry.type.name == "ports" else entry.if_invalid
        is_parsed = _is_parsed(entry, object_, context)
        consequence = f"; {OUTCOMES[outcome]}" if is_parsed else ""
        meant = _BOOLEAN_WORDS.get(text.strip().lower()) if entry.type.name in ("boolean", "flag") else None
        yield Problem(
            f"{use.key} has an invalid value{consequence}",
            use.path,
            f'write "{meant}"' if meant else f"use {entry.type.expected}",
            Fix("replace", use.path, meant) if meant else None,
            found=json.dumps(text, ensure_ascii=False),
            at_value=True,
            is_from_absence=bool(pod and use.name == "consul-dns" and pod.may_inherit("transparent-proxy")),
            is_uncertain=not is_parsed or outcome in ("ignored", "unchecked"),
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


def _is_gateway(object_: MeshObject) -> bool:
    return object_.kind == "Gateway"


@check("error", _is_gateway)
def gateway_annotation_conflict(gateway: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A Gateway's annotations or TLS options contradict each other, or one of a pair is missing."""
    if not is_consul_at_least("2.0"):
        return
    uses = {use.path: use for use in list_key_uses(gateway, context) if use.entry and use.value}
    path: KeyPath = ("metadata", "annotations")
    for listener_path, _ in gateway.iter_items("spec", "listeners"):
        maps = ((*listener_path, "tls", "options"), path) if gateway.get(*listener_path, "tls") else ()
        sds = {key: uses[*parent, key] for key in _SDS_KEYS for parent in reversed(maps) if (*parent, key) in uses}
        if len(sds) == 1:
            (use,), (missing,) = sds.values(), set(_SDS_KEYS) - sds.keys()
            yield Problem(
                f"a listener will be rejected, because it has {use.key} alone", use.path, f"also set {missing}"
            )
    minimum, maximum = (uses.get((*path, f"{PREFIX}hpa-{bound}-replicas")) for bound in ("minimum", "maximum"))
    if minimum and minimum.entry and minimum.entry.needs and is_feature_enabled(minimum.entry.needs, gateway, context):
        lowest = strconv.parse_decimal(str(minimum.value))
        highest = strconv.parse_decimal(str(maximum.value)) if maximum else 10
        if lowest and highest and lowest > highest:
            message = f"the gateway will not be deployed, because its minimum of {lowest} replicas exceeds its maximum of {highest}"
            yield Problem(message, minimum.path, f"raise {PREFIX}hpa-maximum-replicas, or lower the minimum")
