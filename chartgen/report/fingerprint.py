"""Compute the fingerprints that CI platforms use to match a finding across reports."""

import hashlib
from collections import Counter
from collections.abc import Callable, Sequence

from chartgen.findings import Finding, dotted
from chartgen.report.finding import line, relative


def _file(finding: Finding) -> str:
    return relative(line(finding).source)


# The fields that identify a finding across reports, by fingerprint version. Version 3 does not depend on the wording of
# messages. The older versions let platforms match findings reported by older versions of chartgen.
VERSIONS: dict[str, Callable[[Finding], tuple[str, ...]]] = {
    "chartgen/v1": lambda finding: (finding.code, dotted(finding.path), finding.message),
    "chartgen/v2": lambda finding: (_file(finding), finding.code, dotted(finding.path), finding.message),
    "chartgen/v3": lambda finding: (_file(finding), finding.code, dotted(finding.path)),
}


def fingerprints(findings: Sequence[Finding], version: str = "chartgen/v3") -> list[str]:
    """Return a unique ID for each finding, which stays the same when the finding moves to another line."""
    counts: Counter[str] = Counter()
    ids = []
    for finding in findings:
        content = "\0".join(VERSIONS[version](finding))
        occurrence = counts[content]
        counts[content] += 1
        content += f"\0{occurrence}" if occurrence else ""
        ids.append(hashlib.sha256(content.encode(errors="surrogatepass")).hexdigest()[:32])
    return ids
