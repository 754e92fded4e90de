"""Length limits and formats of object names.

Most names are DNS subdomains of at most 253 characters. A Service name is a DNS label, and a Job name becomes a label
on its pods, so both are limited to 63 characters. A StatefulSet appends an 11-character hash suffix to its name for the
`controller-revision-hash` label, and creates no pods if the result is too long.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.kubernetes.accessors import part
from chartgen.kubernetes.formats import LABEL_LENGTH, SUBDOMAIN_LENGTH, Format, dns_label, dns_subdomain, service_name

_HASH_LENGTH = len("-5dfb647fd4")
_MAX_LENGTHS = {
    "Service": LABEL_LENGTH,
    "Job": LABEL_LENGTH,
    "Pod": LABEL_LENGTH,
    "StatefulSet": LABEL_LENGTH - _HASH_LENGTH,
}
_WITHOUT_DOTS = ("Service", "StatefulSet")
# the first version in which names of Services may start with a digit (RelaxedServiceNameValidation)
_RELAXED_NAMES = (1, 36)
# built-in roles have colons in their names, such as `system:node`
_ANY_CHARACTERS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")


def lengths(data: Mapping[str, Any]) -> Iterator[tuple[str, int]]:
    """Yield (string, maximum length) for an object's name, its label values and those of its pod template."""
    name = str(part(data, "metadata").get("name"))
    yield name, _MAX_LENGTHS.get(str(data.get("kind")), SUBDOMAIN_LENGTH)
    for owner in (data, part(part(data, "spec"), "template")):
        for value in part(part(owner, "metadata"), "labels").values():
            if isinstance(value, str):
                yield value, LABEL_LENGTH


def name_format(data: Mapping[str, Any], version: tuple[int, int]) -> Format | None:
    """Return the format of an object's name in a Kubernetes version; None if nearly any character is allowed."""
    kind = str(data.get("kind"))
    if kind in _ANY_CHARACTERS:
        return None
    if kind == "Service" and version < _RELAXED_NAMES:
        return service_name
    return dns_label if kind in _WITHOUT_DOTS else dns_subdomain
