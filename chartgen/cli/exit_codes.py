"""The exit codes of the program."""

from collections.abc import Iterable

from chartgen.findings import Finding

SUCCESS, FINDINGS, USAGE_ERROR, BUG, INTERRUPTED, TERMINATED = 0, 1, 2, 3, 130, 143
# the severities that make a command fail, by the value of --fail-on
_FAILING_SEVERITIES = {"error": ("error",), "warning": ("error", "warning"), "never": ()}


def get_exit_code(findings: Iterable[Finding], fail_on: str = "error") -> int:
    """Return the exit code for these findings. Setup errors give `USAGE_ERROR` regardless of `fail_on`."""
    code = SUCCESS
    for finding in findings:
        if finding.about == "setup" and finding.severity == "error":
            return USAGE_ERROR
        if finding.severity in _FAILING_SEVERITIES[fail_on]:
            code = FINDINGS
    return code
