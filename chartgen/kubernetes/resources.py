"""Add up the resources of a pod as the scheduler and ResourceQuotas do.

Amounts are integers in thousandths of a core, byte or object, so that sums and comparisons are exact.
"""

import math
from collections import Counter
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, Literal, TypeAlias

from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import parse_quantity

Amounts: TypeAlias = Counter[str]
Bound: TypeAlias = Literal["requests", "limits"]
# the amount of one core, byte or object
UNIT = 1000
_BYTE_SUFFIXES = {"Gi": 2**30, "Mi": 2**20}


def parse_amount(quantity: Any) -> int:
    """Convert a quantity to an amount. An invalid quantity is zero."""
    return _parse_scalar_amount(quantity) if isinstance(quantity, (str, int, float)) else 0


@lru_cache(maxsize=1024)
def _parse_scalar_amount(quantity: str | float) -> int:
    return round((parse_quantity(quantity) or 0) * UNIT)


def parse_amounts(quantities: Mapping[str, Any]) -> Amounts:
    """Convert a ResourceList to amounts."""
    return Counter({name: parse_amount(quantity) for name, quantity in quantities.items() if quantity is not None})


def format_amount(resource: str, amount: int) -> str:
    """Format an amount of a resource, such as `requests.memory`, as an exact quantity."""
    if amount % UNIT:
        return f"{amount}m"
    if amount and resource.endswith(("memory", "storage")):
        for suffix, factor in _BYTE_SUFFIXES.items():
            if amount % (factor * UNIT) == 0:
                return f"{amount // (factor * UNIT)}{suffix}"
    return str(amount // UNIT)


def round_amount_up(resource: str, amount: float) -> int:
    """Round an amount up to whole millicores, or to whole mebibytes of memory or storage."""
    step = _BYTE_SUFFIXES["Mi"] * UNIT if resource.endswith(("memory", "storage")) else 1
    return math.ceil(amount / step) * step


def get_container_amounts(container: Mapping[str, Any], bound: Bound) -> Amounts:
    """Return a container's requests or limits. A missing request defaults to the limit."""
    resources = get_map(container, "resources")
    return Counter({**parse_amounts(get_map(resources, "limits")), **parse_amounts(get_map(resources, bound))})


def sum_pod_amounts(spec: Mapping[str, Any], bound: Bound) -> Amounts:
    """Return a pod's requests or limits: the greater of the running containers and of any initialization step."""
    running: Amounts = Counter()
    peak: Amounts = Counter()
    for container in spec.get("initContainers") or ():
        step = running + get_container_amounts(container, bound)
        peak |= step
        if container.get("restartPolicy") == "Always":
            running = step
    for container in spec.get("containers") or ():
        running += get_container_amounts(container, bound)
    pod_level = parse_amounts(get_map(get_map(spec, "resources"), bound))
    return Counter({**(running | peak), **pod_level}) + parse_amounts(get_map(spec, "overhead"))
