"""Checks for relations between the annotations and TLS options of a Gateway."""

from collections.abc import Iterator

from chartgen.findings import KeyPath
from chartgen.mesh.annotation_keys import KeyUse, list_key_uses
from chartgen.mesh.check import Problem, check
from chartgen.mesh.context import MeshContext
from chartgen.mesh.features import is_feature_enabled
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import strconv
from chartgen.schema.consul_versions import is_consul_at_least

_SDS_NAMES = ("tls_sds_cluster_name", "tls_sds_cert_resource")
_DEFAULT_MAX_REPLICAS = 10


def _is_gateway(object_: MeshObject) -> bool:
    return object_.kind == "Gateway"


@check("error", _is_gateway)
def gateway_annotation_conflict(gateway: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A Gateway's annotations or TLS options contradict each other, or one of a pair is missing."""
    # by the path of their map, then by their name without a prefix
    uses: dict[KeyPath, dict[str, KeyUse]] = {}
    for use in list_key_uses(gateway, context):
        if use.entry and use.value and (not use.entry.since or is_consul_at_least(use.entry.since)):
            uses.setdefault(use.path[:-1], {})[use.key.partition("/")[2]] = use
    annotations = uses.get(("metadata", "annotations"), {})
    problems = (
        problem
        for path, _ in gateway.iter_items("spec", "listeners")
        if gateway.get(*path, "tls")
        for problem in _check_listener(uses.get((*path, "tls", "options"), {}), annotations)
    )
    # all listeners share the annotations
    yield from dict.fromkeys(problems)
    minimum, maximum = annotations.get("hpa-minimum-replicas"), annotations.get("hpa-maximum-replicas")
    if minimum and minimum.entry and minimum.entry.needs and is_feature_enabled(minimum.entry.needs, gateway, context):
        lowest = strconv.parse_decimal(str(minimum.value))
        highest = strconv.parse_decimal(str(maximum.value)) if maximum else _DEFAULT_MAX_REPLICAS
        if lowest and highest and lowest > highest:
            message = f"the gateway will not be deployed, because its minimum of {lowest} replicas exceeds {highest}"
            yield Problem(message, minimum.path, "raise hpa-maximum-replicas, or lower hpa-minimum-replicas")


def _check_listener(options: dict[str, KeyUse], annotations: dict[str, KeyUse]) -> Iterator[Problem]:
    sds = annotations if options.keys().isdisjoint(_SDS_NAMES) else options
    for name, other in (_SDS_NAMES, _SDS_NAMES[::-1]):
        if name in sds and other not in sds:
            message = f"a listener will be rejected, because it has {name} without {other}"
            yield Problem(message, sds[name].path, f"also set {sds[name].key.replace(name, other)}")
    suites, version = options.get("tls_cipher_suites"), options.get("tls_min_version")
    if suites and version and version.value == "TLSv1_3":
        message = "a listener will be rejected, because the cipher suites of TLS 1.3 are not configurable"
        yield Problem(message, suites.path, "remove tls_cipher_suites, or lower tls_min_version")
