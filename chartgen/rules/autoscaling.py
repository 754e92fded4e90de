"""Rules about gateway autoscaling."""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.findings import KeyPath
from chartgen.findings.hints import set_to_user_choice
from chartgen.rules.helpers import Values, iter_gateways, to_int
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema.facts import Facts
from chartgen.values import tree

# the gateway values that affect its autoscaler
_SCALING_PATHS: tuple[tuple[str, ...], ...] = (
    ("replicas",), ("resources",), ("autoscaling", "enabled"), ("autoscaling", "minReplicas"),
    ("autoscaling", "maxReplicas"), ("autoscaling", "metrics"),
)  # fmt: skip


def _iter_autoscaled_gateways(
    values: Values, facts: Facts
) -> Iterator[tuple[Mapping[str, Any], Mapping[str, KeyPath]]]:
    """Yield (values, paths) for each autoscaled gateway: its effective scaling values and where each is set."""
    mesh_path: KeyPath = ("meshGateway",)
    gateway_paths = [(mesh_path, mesh_path)] if facts.mesh_gateway else []
    for key in ("ingressGateways", "terminatingGateways"):
        gateway_paths += (
            [(path, (key, "defaults")) for path, _ in iter_gateways(values, key)] if facts.is_enabled(key) else []
        )
    for gateway_path, defaults_path in gateway_paths:
        paths: dict[str, KeyPath] = {}
        for relative_path in _SCALING_PATHS:
            value = tree.get_value(values, (*gateway_path, *relative_path))
            # an empty string and 0 replicas count as unset
            is_overridden = bool(value) if len(relative_path) == 1 else value is not None
            paths[relative_path[-1]] = (*(gateway_path if is_overridden else defaults_path), *relative_path)
        gateway = {key: tree.get_value(values, path) for key, path in paths.items()}
        if gateway["enabled"]:
            yield gateway, paths


@rule("broken")
def autoscaling_min_above_max(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Kubernetes rejects a HorizontalPodAutoscaler whose `minReplicas` exceeds its `maxReplicas`."""
    for gateway, paths in _iter_autoscaled_gateways(values, facts):
        key = "minReplicas" if gateway["minReplicas"] else "replicas"
        minimum, maximum = to_int(gateway[key]), to_int(gateway["maxReplicas"])
        if minimum > maximum:
            message = f"the autoscaler's minimum of {minimum} replicas exceeds its maximum of {maximum}"
            hint = set_to_user_choice(paths["maxReplicas"], minimum).with_text(f"set maxReplicas to {minimum} or more")
            yield RuleFinding(message, (paths[key], paths["maxReplicas"]), hint)


@rule("warning")
def autoscaling_without_request(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Scaling on utilization requires a resource request, because utilization is a percentage of the request."""
    for gateway, paths in _iter_autoscaled_gateways(values, facts):
        resources = gateway["resources"]
        if isinstance(resources, str):
            continue
        requests_and_limits = [(resources or {}).get(key) or {} for key in ("requests", "limits")]
        for metric in gateway["metrics"] or []:
            resource = (metric or {}).get("resource") or {}
            name, target = str(resource.get("name")), resource.get("target") or {}
            # Kubernetes defaults a missing request to the limit
            if target.get("type") == "Utilization" and not any(
                quantities.get(name) for quantities in requests_and_limits
            ):
                message = f"the autoscaler will not work: the pods have no {name} request"
                example = "128Mi" if name == "memory" else "100m"
                hint = set_to_user_choice((*paths["resources"], "requests", name), example).with_text(
                    f"set resources.requests.{name}, or choose a different metric"
                )
                yield RuleFinding(message, (paths["metrics"], paths["resources"]), hint)
