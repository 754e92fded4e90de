"""Length limits and formats of object names.

Most names are DNS subdomains of at most 253 characters. A Service name is a DNS label, and a Job name becomes a label
on its pods, so both are limited to 63 characters. A StatefulSet appends an 11-character hash suffix to its name for the
`controller-revision-hash` label, and creates no pods if the result is too long. A CronJob appends as much to the names of
its Jobs.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import (
    MAX_LABEL_LENGTH,
    MAX_SUBDOMAIN_LENGTH,
    FormatCheck,
    dns_label,
    dns_subdomain,
    service_name,
)

_HASH_LENGTH = len("-5dfb647fd4")
_MAX_LENGTHS = {
    "Service": MAX_LABEL_LENGTH,
    "Job": MAX_LABEL_LENGTH,
    "CronJob": MAX_LABEL_LENGTH - _HASH_LENGTH,
    "Pod": MAX_LABEL_LENGTH,
    "StatefulSet": MAX_LABEL_LENGTH - _HASH_LENGTH,
}
_DNS_LABEL_KINDS = ("Service", "StatefulSet")
# the first version in which names of Services may start with a digit (RelaxedServiceNameValidation)
_RELAXED_SERVICE_NAMES_SINCE = (1, 36)
# built-in roles have colons in their names, such as `system:node`
_FREE_FORM_NAME_KINDS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")


def iter_length_limits(data: Mapping[str, Any]) -> Iterator[tuple[str, int]]:
    """Yield (string, maximum length) for an object's name, label values and pod template label values."""
    name = str(get_map(data, "metadata").get("name"))
    yield name, _MAX_LENGTHS.get(str(data.get("kind")), MAX_SUBDOMAIN_LENGTH)
    for owner in (data, get_map(get_map(data, "spec"), "template")):
        for value in get_map(get_map(owner, "metadata"), "labels").values():
            if isinstance(value, str):
                yield value, MAX_LABEL_LENGTH


def get_name_format(data: Mapping[str, Any], version: tuple[int, int]) -> FormatCheck | None:
    """Return the format check for an object's name in a Kubernetes version, or None for roles and role bindings."""
    kind = str(data.get("kind"))
    if kind in _FREE_FORM_NAME_KINDS:
        return None
    if kind == "Service" and version < _RELAXED_SERVICE_NAMES_SINCE:
        return service_name
    return dns_label if kind in _DNS_LABEL_KINDS else dns_subdomain
