"""Compute the fingerprints that CI platforms use to match a finding across reports."""

import hashlib
from collections import Counter
from collections.abc import Callable, Sequence

from chartgen.findings import Finding, format_path
from chartgen.report.finding import get_report_location, make_relative_path


def _get_report_path(finding: Finding) -> str:
    return make_relative_path(get_report_location(finding).source)


# The fields that identify a finding across reports, by fingerprint version. Version 3 does not depend on the wording of
# messages. The older versions let platforms match findings reported by older versions of chartgen.
FINGERPRINT_VERSIONS: dict[str, Callable[[Finding], tuple[str, ...]]] = {
    "chartgen/v1": lambda finding: (finding.code, format_path(finding.path), finding.message),
    "chartgen/v2": lambda finding: (
        _get_report_path(finding),
        finding.code,
        format_path(finding.path),
        finding.message,
    ),
    "chartgen/v3": lambda finding: (_get_report_path(finding), finding.code, format_path(finding.path)),
}


def compute_fingerprints(findings: Sequence[Finding], version: str = "chartgen/v3") -> list[str]:
    """Return a unique ID for each finding, which stays the same when the finding moves to another line."""
    counts: Counter[str] = Counter()
    ids = []
    for finding in findings:
        content = "\0".join(FINGERPRINT_VERSIONS[version](finding))
        occurrence = counts[content]
        counts[content] += 1
        content += f"\0{occurrence}" if occurrence else ""
        ids.append(hashlib.sha256(content.encode(errors="surrogatepass")).hexdigest()[:32])
    return ids
