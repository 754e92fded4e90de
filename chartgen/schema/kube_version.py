"""Versions of Kubernetes as people write them."""

import re

from chartgen.findings import Finding, Rejected

OLDEST = (1, 22)
# the oldest series that is still maintained (kubernetes.io/releases): where no version is named, objects suit it and those
# after it
MAINTAINED = (1, 35)
# the newest release that is known here; a chart made for it is one for those after it, as far as can be told
NEWEST = (1, 38)
# the newest version with strict schemas and a tested API server
NEWEST_TESTED = (1, 37)


def parsed(text: str | None) -> tuple[int, int] | None:
    """(major, minor) of a version such as `1.30`, `v1.30.4` or `1.30.4-gke.1`; None for none.

    Raises Rejected for text that is no version.
    """
    if text is None:
        return None
    match = re.match(r"v?(\d+)\.(\d+)(?:[.+-].*)?$", text.strip())
    if match is None:
        expected = "such as 1.30 or v1.30.4"
        raise Rejected([Finding("bad-kube-version", "not a Kubernetes version", found=text, expected=expected)])
    return int(match[1]), int(match[2])


def findings(text: str | None) -> list[Finding]:
    """The finding that the cluster is older than what the objects need, if it is."""
    pair = parsed(text)
    if pair is None or OLDEST <= pair <= NEWEST:
        return []
    if pair < OLDEST:
        message = "Consul's objects use APIs that this Kubernetes does not have"
        return [Finding("kubernetes-too-old", message, found=text or "")]
    newest, message = "{}.{}".format(*NEWEST), "nothing is known about this version of Kubernetes"
    found, expected = text or "", f"1.22 to {newest}"
    if pair[0] > NEWEST[0]:
        return [Finding("kubernetes-unknown", message, found=found, expected=expected, hint="")]
    hint = f"objects are as for {newest}"
    return [Finding("kubernetes-unknown", message, "unwise", found=found, expected=expected, hint=hint)]
