"""The exit codes of the program."""

from collections.abc import Iterable

from chartgen.findings import Finding

FINE, FINDINGS, UNUSABLE, BUG, INTERRUPTED, TERMINATED = 0, 1, 2, 3, 130, 143
# the severities that make a command fail, by the value of --fail-on
_FAILING = {"error": ("error",), "warning": ("error", "warning"), "never": ()}


def exit_code(findings: Iterable[Finding], fail_on: str = "error") -> int:
    """Return the exit code for these findings. Setup errors give `UNUSABLE` regardless of `fail_on`."""
    code = FINE
    for finding in findings:
        if finding.about == "setup" and finding.severity == "error":
            return UNUSABLE
        if finding.severity in _FAILING[fail_on]:
            code = FINDINGS
    return code
