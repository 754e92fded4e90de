"""Parsing and validation of Kubernetes versions."""

import re

from chartgen.findings import Finding, Rejected

OLDEST_SUPPORTED = (1, 22)
# the oldest maintained minor version (kubernetes.io/releases); by default, objects target it and later versions
OLDEST_MAINTAINED = (1, 35)
# the newest known version; a chart built for it is assumed to work on later versions
NEWEST_KNOWN = (1, 38)


def parse_kube_version(text: str | None) -> tuple[int, int] | None:
    """Parse a version such as `1.30`, `v1.30.4` or `1.30.4-gke.1` into (major, minor); return None for None.

    Raise `Rejected` if the string is not a version.
    """
    if text is None:
        return None
    match = re.match(r"v?(\d+)\.(\d+)(?:[.+-].*)?$", text.strip())
    if match is None:
        expected = "a version such as 1.30 or v1.30.4"
        raise Rejected([Finding("bad-kube-version", "invalid Kubernetes version", found=text, expected=expected)])
    return int(match[1]), int(match[2])


def check_kube_version(text: str | None) -> list[Finding]:
    """Return a finding if the Kubernetes version is too old for the objects or newer than any known version."""
    version = parse_kube_version(text)
    if version is None or OLDEST_SUPPORTED <= version <= NEWEST_KNOWN:
        return []
    if version < OLDEST_SUPPORTED:
        message = "this Kubernetes version lacks APIs that the chart requires"
        return [Finding("kubernetes-too-old", message, found=text or "")]
    newest, message = "{}.{}".format(*NEWEST_KNOWN), "unknown Kubernetes version"
    found, expected = text or "", f"1.22 to {newest}"
    if version[0] > NEWEST_KNOWN[0]:
        return [Finding("kubernetes-unknown", message, found=found, expected=expected, hint="")]
    hint = f"building for Kubernetes {newest} instead"
    return [Finding("kubernetes-unknown", message, "unwise", found=found, expected=expected, hint=hint)]
