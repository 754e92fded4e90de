"""Formats of names, labels, amounts and addresses.

Each function returns None for valid text, and otherwise what Kubernetes expects. It is not for text that is `unknown`.
"""

import ipaddress
import math
import re
from collections.abc import Callable
from contextlib import suppress
from decimal import Decimal
from typing import Any

from chartgen.values.placeholders import OPEN

Format = Callable[[str], "str | None"]

LABEL_LENGTH, SUBDOMAIN_LENGTH = 63, 253
# replaces template actions in text (a private character of Unicode)
_ACTION = "\ue000"
_LABEL = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_NAME_PART = r"([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"
_QUANTITY = r"([+-]?)([0-9]{1,99}(?:\.[0-9]{0,99})?|\.[0-9]{1,99})([numkMGTPE]?|[KMGTPE]i|[eE][+-]?[0-9]{1,3})"
_FACTORS = {
    **{prefix: f"1e{3 * power}" for power, prefix in enumerate(["n", "u", "m", "", *"kMGTPE"], -3)},
    **{f"{prefix}i": str(1024**power) for power, prefix in enumerate("KMGTPE", 1)},
}


def unknown(value: Any) -> bool:
    """True for text that contains a placeholder or a template action, so that its final form is not known yet."""
    return isinstance(value, str) and (OPEN in value or _ACTION in value)


def _matching(pattern: str, expected: str, most: float = math.inf) -> Format:
    """The format of text that matches a pattern and has at most `most` characters."""
    return lambda text: None if re.fullmatch(pattern, text) and len(text) <= most else expected


# a DNS label (RFC 1123), such as the name of a namespace, container or volume
dns_label = _matching(
    _LABEL,
    "at most 63 lower-case letters, digits and hyphens, with a letter or digit at both ends",
    LABEL_LENGTH,
)
# a DNS label that starts with a letter (RFC 1035), such as the name of a Service before Kubernetes 1.36
service_name = _matching(
    r"[a-z]([-a-z0-9]*[a-z0-9])?",
    "at most 63 lower-case letters, digits and hyphens, starting with a letter",
    LABEL_LENGTH,
)
# DNS labels separated by dots, such as the names of most objects
dns_subdomain = _matching(
    rf"{_LABEL}(\.{_LABEL})*",
    "at most 253 lower-case letters, digits, hyphens and dots, with a letter or digit at both ends of each part",
    SUBDOMAIN_LENGTH,
)
# the value of a label, which may be empty
label_value = _matching(
    f"({_NAME_PART})?",
    'at most 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends',
    LABEL_LENGTH,
)
# the name of an environment variable in Kubernetes 1.32 and later
environment_name = _matching("[ -<>-~]+", 'printable ASCII without "="')
# a key of a ConfigMap or Secret
config_key = _matching(
    r"(?!\.\.|\.\Z)[-._a-zA-Z0-9]+",
    'letters, digits, "-", "_" and ".", not starting with ".."',
    SUBDOMAIN_LENGTH,
)
# the name of a container's port (RFC 6335)
port_name = _matching(
    "(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*",
    "at most 15 lower-case letters, digits and single hyphens, with at least one letter",
    15,
)
# the name of an HTTP header
header_name = _matching("[-A-Za-z0-9]+", 'letters, digits and "-"')
# the name of a kernel parameter
sysctl_name = _matching(
    r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?",
    "a name such as net.core.somaxconn",
    SUBDOMAIN_LENGTH,
)


# numbers of pods as a share of all of them
pods_or_percentage = _matching("[0-9]+%", "a number, or a percentage such as 25%")
share_of_pods = _matching("[0-9]{1,2}%|100%", "a number, or a percentage of at most 100%")
# when a CronJob runs
schedule = _matching(r"@.+|(CRON_)?TZ=.+|(\S+\s+){4}\S+", 'five fields, such as "0 3 * * *"')
# the path of an Ingress
url_path = _matching("/.*", "a path that starts with /")
# a field that variables and files can have as their content
field_of_pod = _matching(
    r"metadata\.(name|namespace|uid|(labels|annotations)(\['.+'\])?)|spec\.(nodeName|serviceAccountName)|status\.(host|pod)IPs?",
    "a field such as status.podIP",
)


def qualified_name(text: str) -> str | None:
    """A name of at most 63 characters that may follow a domain and a slash, such as the key of a label."""
    domain, slash, name = text.rpartition("/")
    if slash and (dns_subdomain(domain) or "/" in domain):
        return "a key such as team or example.com/team"
    if not re.fullmatch(_NAME_PART, name) or len(name) > LABEL_LENGTH:
        return "a key such as team or example.com/team, at most 63 characters after the slash"
    return None


def annotation_key(text: str) -> str | None:
    """Like `qualified_name`, but capitals are allowed everywhere."""
    return qualified_name(text.lower())


def local_path(text: str) -> str | None:
    """A relative path without `..`."""
    if text.startswith("/"):
        return "a relative path, without / at the start"
    return "a path without .." if ".." in text.split("/") else None


def local_unreserved_path(text: str) -> str | None:
    """A relative path that does not start with `..`, as files of the kubelet do."""
    return "a path that does not start with .." if text.startswith("..") else local_path(text)


def ip_address(text: str) -> str | None:
    """An IPv4 or IPv6 address without leading zeros. IPv4 addresses inside IPv6 are refused."""
    with suppress(ValueError):
        address = ipaddress.ip_address(text)
        if "%" not in text and not (isinstance(address, ipaddress.IPv6Address) and address.ipv4_mapped):
            return None
    return "an IP address such as 10.0.0.10 or fd00::10"


def address_or_none(text: str) -> str | None:
    """The address of a Service, which may have none."""
    return None if text == "None" else ip_address(text)


def ingress_host(text: str) -> str | None:
    """A DNS name that may start with `*.`."""
    is_valid = ip_address(text) and not dns_subdomain(text.removeprefix("*."))
    return None if is_valid else "a host name such as consul.example.com or *.example.com"


def cidr(text: str) -> str | None:
    """A block of addresses in Kubernetes 1.36 and later: the bits after the prefix are 0."""
    with suppress(ValueError):
        block = ipaddress.ip_network(text.strip(), strict=False)
        if "/" in text and not (isinstance(block, ipaddress.IPv6Network) and block.network_address.ipv4_mapped):
            written = ipaddress.ip_address(text.strip().partition("/")[0])
            return None if written == block.network_address else f"{block}, the start of the block"
    return "a block of addresses such as 10.0.0.0/8"


def amount(quantity: Any) -> float | None:
    """A Kubernetes quantity as a number of cores or bytes; None for an invalid quantity."""
    match = None if isinstance(quantity, bool) else re.fullmatch(_QUANTITY, str(quantity))
    if match is None:
        return None
    sign, number, suffix = match.groups()
    # multiply exactly and round once, so that equal quantities such as 700m and 0.7 give the same float
    return float(Decimal(f"{sign}{number}") * Decimal(_FACTORS.get(suffix) or f"1{suffix}"))
