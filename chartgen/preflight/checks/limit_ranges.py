"""Check containers, pods and PVCs against LimitRanges."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.findings import Finding
from chartgen.findings.hints import Hint, set_to
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.resources import (
    UNIT,
    format_amount,
    parse_amount,
    parse_amounts,
    round_amount_up,
    sum_pod_amounts,
)
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods import rollouts
from chartgen.preflight.pods.rollouts import Rollout
from chartgen.values import tree

_CODE = "limit-range-violated"


class _Violation(NamedTuple):
    resource: str
    text: str


@check("LimitRanges admit the pods and PVCs")
def check_limit_ranges(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report resources outside a minimum, maximum or ratio, and default limits below a request."""
    for rollout in rollouts.plan_rollouts(installation, cluster):
        if rollout.workload.pods != 0:
            yield from _check_workload(installation, cluster, rollout)
    yield from _check_volumes(installation, cluster)


def _check_workload(installation: Installation, cluster: Snapshot, rollout: Rollout) -> Iterator[Finding]:
    namespace = rollout.workload.namespace
    container_limits = [*rollouts.list_limit_ranges(cluster, namespace, "Container")]
    pod_limits = [*rollouts.list_limit_ranges(cluster, namespace, "Pod")]
    violations: list[_Violation] = []
    for container in rollout.containers:
        requests, limits = (parse_amounts(container["resources"][bound]) for bound in ("requests", "limits"))
        subject = f"container {container['name']}"
        violations += _find_violations(subject, requests, limits, container_limits)
        for name in (name for name in limits if container_limits and requests[name] > limits[name]):
            request, limit = format_amount(name, requests[name]), format_amount(name, limits[name])
            violations.append(
                _Violation(name, f"{subject} requests {request} of {name}, above the default limit {limit}")
            )
    totals = sum_pod_amounts(rollout.spec, "requests"), sum_pod_amounts(rollout.spec, "limits")
    violations += _find_violations("the pod", *totals, pod_limits)
    if not violations:
        return
    names = ", ".join(dict.fromkeys(name for name, _ in (*container_limits, *pod_limits)))
    message = f"LimitRange {names} will reject the pods of {rollout}: {'; '.join(violation.text for violation in violations[:3])}"
    resources = [*dict.fromkeys(violation.resource for violation in violations)]
    hint = _suggest_resources(
        installation, rollout, resources, [bounds for _, bounds in (*container_limits, *pod_limits)]
    )
    # Kubernetes does not define which of several defaults applies
    is_ambiguous = len({str(bounds["default"]) for _, bounds in container_limits if bounds.get("default")}) > 1
    location = rollout.locate(installation, ("containers", 0, "resources"))
    yield location.report(_CODE, message, is_certain=rollout.creates_pods and not is_ambiguous, hint=hint)


def _find_violations(
    subject: str,
    requests: Mapping[str, int],
    limits: Mapping[str, int],
    ranges: Sequence[tuple[str, Mapping[str, Any]]],
) -> Iterator[_Violation]:
    for _, bounds in ranges:
        for name, quantity in get_map(bounds, "min").items():
            if name not in requests or requests[name] < parse_amount(quantity):
                request = format_amount(name, requests.get(name, 0))
                yield _Violation(name, f"{subject} requests {request} of {name}, below the minimum {quantity}")
        for name, quantity in get_map(bounds, "max").items():
            if name not in limits:
                yield _Violation(name, f"{subject} has no {name} limit, but the maximum is {quantity}")
            elif limits[name] > parse_amount(quantity):
                limit = format_amount(name, limits[name])
                yield _Violation(name, f"{subject} has a {name} limit of {limit}, above the maximum {quantity}")
        for name, ratio in get_map(bounds, "maxLimitRequestRatio").items():
            if not requests.get(name) or not limits.get(name):
                yield _Violation(name, f"{subject} must have both a {name} request and a {name} limit")
            elif limits[name] * UNIT > requests[name] * parse_amount(ratio):
                yield _Violation(name, f"the {name} limit of {subject} is more than {ratio} times its request")


def _suggest_resources(
    installation: Installation, rollout: Rollout, names: Sequence[str], ranges: Sequence[Mapping[str, Any]]
) -> Hint:
    """Suggest the nearest requests and limits that the LimitRanges allow for every container of a workload."""
    requests, limits = {}, {}
    for name in names:

        def list_bounds(field: str, name: str = name) -> Iterator[float]:
            for bounds in (bounds for bounds in ranges if name in get_map(bounds, field)):
                sharers = len(rollout.spec["containers"]) if bounds["type"] == "Pod" and field in ("min", "max") else 1
                yield parse_amount(bounds[field][name]) / sharers

        request = rollout.choose_amount("requests", name)
        lowest = round_amount_up(name, max(list_bounds("min"), default=0))
        limit = int(min((max(rollout.choose_amount("limits", name), request, lowest), *list_bounds("max"))))
        by_ratio = (round_amount_up(name, limit * UNIT / ratio) for ratio in list_bounds("maxLimitRequestRatio"))
        requests[name] = format_amount(name, min(limit, max(request, lowest, *by_ratio)))
        limits[name] = format_amount(name, limit)
    edit = rollout.suggest_resources(installation, {"requests": requests, "limits": limits})
    return edit.with_suffix(", or change the LimitRange")


def _check_volumes(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    for volume in installation.requirements.volumes:
        if all(cluster.get_object("PersistentVolumeClaim", name, volume.namespace) for name in volume.claims):
            continue
        size = parse_amount(volume.size)
        for name, bounds in rollouts.list_limit_ranges(cluster, volume.namespace, "PersistentVolumeClaim"):
            for field, word, sign in (("min", "minimum", -1), ("max", "maximum", 1)):
                bound = tree.get_value(bounds, (field, "storage"))
                if bound is None or (size - parse_amount(bound)) * sign <= 0:
                    continue
                message = (
                    f"LimitRange {name} will reject the PVCs of {volume.kind} {volume.name}: they request {volume.size}, "
                    f"but the {word} is {bound}"
                )
                is_server = volume.name == f"{installation.fullname}-server"
                location = installation.locate_value("server.storage") if is_server else Location()
                # the size of a running StatefulSet's volumes is immutable
                can_resize = is_server and not installation.existing
                hint = set_to("server.storage", bound).with_suffix(", or ") if can_resize else Hint()
                yield location.report(_CODE, message, hint=hint.with_suffix("change the LimitRange"))
