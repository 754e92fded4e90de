"""The formats of strings in custom resources, as Kubernetes and Consul parse them."""

import re
from collections.abc import Callable, Mapping
from typing import NamedTuple

from chartgen import bundle
from chartgen.mesh.pods.strconv import INVALID_JSON, parse_json
from chartgen.mesh.resources.filters import is_valid_filter

_SECONDS_PER_UNIT = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "μs": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}
_DURATION_PART = re.compile(rf"([0-9]++(?:\.[0-9]*+)?|\.[0-9]++)({'|'.join(_SECONDS_PER_UNIT)})")
_DURATION = re.compile(rf"[-+]?(?:0|(?:{_DURATION_PART.pattern})+)")
# Go stores nanoseconds in 64 bits
_MAX_SECONDS = 2**63 / 1e9
# the API server also accepts text such as `1d` and `5 seconds`
_SPELLED_DURATION = re.compile(
    r"[0-9]\s*+(?:(?:[nuµm]?s|m|hr?|d|wk?)(?![a-z])|nano|micro|milli|sec|min|hour|day|week)", re.IGNORECASE
)
_BASE64 = re.compile(r"(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")
# an absolute path, a URL, or a scheme followed by anything but a slash
_URI = re.compile(
    r"\*|/.*|[A-Za-z][-+.A-Za-z0-9]*:(?://(?:\[[^]]*\]|[^/?\s]*@|[^/?:\s])*+(?::[0-9]*)?(?:[/?].*)?|(?!//).*)"
)
_MAX_LABEL_BYTES, _MAX_NAME_BYTES = 63, 255


class Format(NamedTuple):
    """A requirement for a string."""

    is_valid: Callable[[str], object]
    expected: str


def parse_duration(text: str) -> float | None:
    """Parse a Go duration such as `1m30s` into seconds; return None if it is invalid."""
    if not _DURATION.fullmatch(text):
        return None
    seconds = sum(float(number) * _SECONDS_PER_UNIT[unit] for number, unit in _DURATION_PART.findall(text))
    if seconds > _MAX_SECONDS:
        return None
    return -seconds if text.startswith("-") else seconds


def is_cipher_suite(text: str) -> bool:
    """Return whether Consul can configure a TLS cipher suite in Envoy."""
    return text in bundle.load_table("annotations")["types"]["cipher-suites"]["suggestions"]


def _is_domain_name(text: str) -> bool:
    """Return whether Consul accepts a host name. It limits only the lengths, so IP addresses pass too."""
    labels = text.removesuffix(".").encode(errors="replace").split(b".")
    return text == "." or (len(text) <= _MAX_NAME_BYTES and all(0 < len(label) <= _MAX_LABEL_BYTES for label in labels))


def _is_base64(text: str) -> bool:
    return _BASE64.fullmatch(text.replace("\n", "").replace("\r", "")) is not None


# the values of `format` in field rules
RULE_FORMATS: Mapping[str, Format] = {
    "address": Format(
        lambda text: _is_domain_name(text) and "*" not in text, "an IP address, or a host name without a wildcard"
    ),
    "base64": Format(_is_base64, "Base64-encoded text"),
    "cipher-suite": Format(
        is_cipher_suite, "a cipher suite that Envoy supports, such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"
    ),
    "duration": Format(
        lambda text: parse_duration(text) is not None, "a duration such as 500ms, 30s or 1h30m; the largest unit is h"
    ),
    "filter": Format(
        is_valid_filter,
        'a filter such as Service.Meta.version == "1.2" and "canary" not in Service.Tags; write and, or and not instead of &&, || and !',
    ),
    "ingress-host": Format(
        lambda text: text == "*" or (_is_domain_name(text) and "*" not in text.removeprefix("*.")),
        "a host name such as shop.example.com or *.example.com",
    ),
    "json": Format(lambda text: parse_json(text) is not INVALID_JSON, "valid JSON"),
    "no-asterisk": Format(lambda text: "*" not in text, "a name without *"),
    "not-empty": Format(bool, "a non-empty string"),
    "not-negative": Format(lambda text: (parse_duration(text) or 0) >= 0, "a duration that is not negative"),
    "not-wildcard": Format(lambda text: text != "*", "a name instead of *"),
    "path": Format(lambda text: text.startswith("/"), "a path that starts with /"),
    "uri": Format(_URI.fullmatch, "a URL such as https://login.example.com/keys"),
    "whole-wildcard": Format(lambda text: text == "*" or "*" not in text, "an exact name, or * alone"),
}

# the values of `format` in CRD schemas, outside `status`
SCHEMA_FORMATS: Mapping[str, Format] = {
    "byte": RULE_FORMATS["base64"],
    "duration": Format(
        lambda text: parse_duration(text) is not None or _SPELLED_DURATION.search(text), "a duration such as 30s"
    ),
}
