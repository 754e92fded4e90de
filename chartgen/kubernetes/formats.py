"""Validate the formats of names, labels, quantities and addresses.

A `FormatCheck` returns None for a valid string, and otherwise describes what Kubernetes expects. Do not pass it a
string for which `has_placeholder` is true.
"""

import ipaddress
import math
import re
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache
from typing import Any

from chartgen.values.placeholders import PLACEHOLDER_START

FormatCheck = Callable[[str], "str | None"]

MAX_LABEL_LENGTH, MAX_SUBDOMAIN_LENGTH = 63, 253
# stands in for template actions in a string (a Unicode private-use character)
_ACTION = "\ue000"
_CACHE_SIZE = 1000
_LABEL = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_NAME_PART = r"([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"
_QUANTITY = r"([+-]?)([0-9]{1,99}(?:\.[0-9]{0,99})?|\.[0-9]{1,99})([numkMGTPE]?|[KMGTPE]i|[eE][+-]?[0-9]{1,3})"
_EXPONENTS = {prefix: f"e{3 * power}" for power, prefix in enumerate(["n", "u", "m", "", *"kMGTPE"], -3)}
_BINARY_FACTORS = {f"{prefix}i": float(1024**power) for power, prefix in enumerate("KMGTPE", 1)}


def has_placeholder(value: Any) -> bool:
    """Return whether a value is a string that contains a placeholder or a template action."""
    return isinstance(value, str) and (PLACEHOLDER_START in value or _ACTION in value)


def _make_format_check(pattern: str, expected: str, max_length: float = math.inf) -> FormatCheck:
    """Return a check that requires a full match of `pattern` and at most `max_length` characters."""

    # cached, because the objects of a chart repeat the same names and labels
    @lru_cache(_CACHE_SIZE)
    def check_format(text: str) -> str | None:
        return None if re.fullmatch(pattern, text) and len(text) <= max_length else expected

    return check_format


# a DNS label (RFC 1123), such as the name of a namespace, container or volume
dns_label = _make_format_check(
    _LABEL,
    "at most 63 lowercase letters, digits and hyphens, with a letter or digit at both ends",
    MAX_LABEL_LENGTH,
)
# a DNS label that starts with a letter (RFC 1035), such as the name of a Service before Kubernetes 1.36
service_name = _make_format_check(
    r"[a-z]([-a-z0-9]*[a-z0-9])?",
    "at most 63 lowercase letters, digits and hyphens, starting with a letter and not ending with a hyphen",
    MAX_LABEL_LENGTH,
)
# DNS labels separated by dots, such as the names of most objects
dns_subdomain = _make_format_check(
    rf"{_LABEL}(\.{_LABEL})*",
    "at most 253 lowercase letters, digits, hyphens and dots, with a letter or digit at both ends of each part",
    MAX_SUBDOMAIN_LENGTH,
)
# the value of a label, which may be empty
label_value = _make_format_check(
    f"({_NAME_PART})?",
    'at most 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends',
    MAX_LABEL_LENGTH,
)
# the name of an environment variable in Kubernetes 1.32 and later
env_var_name = _make_format_check("[ -<>-~]+", 'printable ASCII without "="')
# a key of a ConfigMap or Secret
config_key = _make_format_check(
    r"(?!\.\.|\.\Z)[-._a-zA-Z0-9]+",
    'at most 253 letters, digits, "-", "_" and "."; must not be "." or start with ".."',
    MAX_SUBDOMAIN_LENGTH,
)
# the name of a container's port (RFC 6335)
port_name = _make_format_check(
    "(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*",
    "at most 15 lowercase letters, digits and single hyphens, with at least one letter",
    15,
)
# the name of an HTTP header
header_name = _make_format_check("[-A-Za-z0-9]+", 'letters, digits and "-"')
# the name of a kernel parameter
sysctl_name = _make_format_check(
    r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?",
    "a name such as net.core.somaxconn",
    MAX_SUBDOMAIN_LENGTH,
)


# a number of pods as a percentage
percentage = _make_format_check("[0-9]+%", "a number, or a percentage such as 25%")
percentage_up_to_100 = _make_format_check("[0-9]{1,2}%|100%", "a number, or a percentage of at most 100%")
# the schedule of a CronJob
cron_schedule = _make_format_check(r"@.+|(CRON_)?TZ=.+|(\S+\s+){4}\S+", 'five fields, such as "0 3 * * *"')
# the path of an Ingress
url_path = _make_format_check("/.*", "a path that starts with /")
# a pod field that the downward API exposes to environment variables and files
pod_field_path = _make_format_check(
    r"metadata\.(name|namespace|uid|(labels|annotations)(\['.+'\])?)|spec\.(nodeName|serviceAccountName)"
    r"|status\.(host|pod)IPs?",
    "a field such as status.podIP",
)


@lru_cache(_CACHE_SIZE)
def check_qualified_name(text: str) -> str | None:
    """Validate a qualified name, such as a label key: an optional domain and slash, then at most 63 characters."""
    domain, slash, name = text.rpartition("/")
    if slash and (dns_subdomain(domain) or "/" in domain):
        return "a key such as team or example.com/team"
    if not re.fullmatch(_NAME_PART, name) or len(name) > MAX_LABEL_LENGTH:
        return "a key such as team or example.com/team, at most 63 characters after the slash"
    return None


def check_annotation_key(text: str) -> str | None:
    """Validate an annotation key: a qualified name that may also have uppercase letters in its domain."""
    return check_qualified_name(text.lower())


def check_local_path(text: str) -> str | None:
    """Validate a relative path without `..` segments."""
    if text.startswith("/"):
        return "a relative path, without a leading /"
    return "a path without .." if ".." in text.split("/") else None


def check_local_unreserved_path(text: str) -> str | None:
    """Validate a relative path, also rejecting the prefix `..`, which the kubelet reserves."""
    return "a path that does not start with .." if text.startswith("..") else check_local_path(text)


def check_ip_address(text: str) -> str | None:
    """Validate an IPv4 or IPv6 address, rejecting leading zeros, zones and IPv4-mapped IPv6 addresses."""
    with suppress(ValueError):
        address = ipaddress.ip_address(text)
        if "%" not in text and not (isinstance(address, ipaddress.IPv6Address) and address.ipv4_mapped):
            return None
    return "an IP address such as 10.0.0.10 or fd00::10"


def check_cluster_ip(text: str) -> str | None:
    """Validate a Service's clusterIP: an IP address, or the string "None" for a headless Service."""
    return None if text == "None" else check_ip_address(text)


def check_ingress_host(text: str) -> str | None:
    """Validate a DNS name that may start with `*.` and is not an IP address."""
    is_valid = check_ip_address(text) and not dns_subdomain(text.removeprefix("*."))
    return None if is_valid else "a host name such as consul.example.com or *.example.com"


def check_cidr(text: str) -> str | None:
    """Validate a CIDR block as Kubernetes 1.36 and later do: the bits after the prefix must be 0."""
    with suppress(ValueError):
        block = ipaddress.ip_network(text.strip(), strict=False)
        if "/" in text and not (isinstance(block, ipaddress.IPv6Network) and block.network_address.ipv4_mapped):
            address = ipaddress.ip_address(text.strip().partition("/")[0])
            return None if address == block.network_address else f"{block}, with the host bits set to zero"
    return "a CIDR block such as 10.0.0.0/8"


def parse_quantity(quantity: Any) -> float | None:
    """Parse a Kubernetes quantity into a number of cores or bytes; return None if it is invalid."""
    match = None if isinstance(quantity, bool) else re.fullmatch(_QUANTITY, str(quantity))
    if match is None:
        return None
    sign, number, suffix = match.groups()
    # round only once, so that equal quantities such as 700m and 0.7 give the same float; a power of 2 scales exactly
    if suffix in _BINARY_FACTORS:
        return float(sign + number) * _BINARY_FACTORS[suffix]
    return float(sign + number + _EXPONENTS.get(suffix, suffix))
