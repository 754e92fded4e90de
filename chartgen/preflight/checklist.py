"""Define checks, and run them on a snapshot."""

from collections.abc import Callable, Iterable
from typing import Literal, NamedTuple, TypeAlias

from chartgen.findings import Finding, has_errors
from chartgen.preflight.cluster.snapshot import NotReadError, Permission, Query, Snapshot
from chartgen.preflight.installation import Installation

CheckFunction: TypeAlias = Callable[[Installation, Snapshot], Iterable[Finding]]
RequestLister: TypeAlias = Callable[[Installation], Iterable[Query | Permission]]
Status: TypeAlias = Literal["passed", "warning", "failed", "not checked", "ignored"]


class Check(NamedTuple):
    """One line of the checklist."""

    # what is true if the check passes, such as "Required Secrets exist"
    title: str
    run: CheckFunction
    # lists what the check reads in addition to `queries.list_common_queries`
    reads: RequestLister
    # whether the check is relevant to an installation; other checks are not run or listed
    applies: Callable[[Installation], object]


class CheckOutcome(NamedTuple):
    """The result of one check."""

    title: str
    findings: tuple[Finding, ...] = ()
    # why the check could not finish, or ""
    obstacle: str = ""
    # the number of findings that the user has ignored
    ignored: int = 0

    @property
    def status(self) -> Status:
        if has_errors(self.findings):
            return "failed"
        if self.obstacle:
            return "not checked"
        if any(finding.severity == "warning" for finding in self.findings):
            return "warning"
        return "ignored" if self.ignored else "passed"


def check(
    title: str, *, reads: RequestLister = lambda _: (), applies: Callable[[Installation], object] = lambda _: True
) -> Callable[[CheckFunction], Check]:
    """Turn a generator of findings into a check. The arguments are the fields of `Check`."""
    return lambda function: Check(title, function, reads, applies)


def run_checks(checks: Iterable[Check], installation: Installation, cluster: Snapshot) -> list[CheckOutcome]:
    """Run the checks that apply. A check that needs unreadable data keeps its findings so far, but never passes."""
    outcomes = []
    for item in checks:
        findings: list[Finding] = []
        obstacle = ""
        try:
            if not item.applies(installation):
                continue
            for finding in item.run(installation, cluster):
                findings.append(finding)
        except NotReadError as error:
            obstacle = str(error)
        outcomes.append(CheckOutcome(item.title, tuple(findings), obstacle))
    return outcomes
