"""One preflight from start to end: connect, read the release, render, read the cluster, check."""

from collections.abc import Callable
from dataclasses import replace
from typing import NamedTuple

from chartgen.compiler import pipeline
from chartgen.compiler.selection import create_selector
from chartgen.diff.difference import UpgradeDiff
from chartgen.findings import Finding, Rejected
from chartgen.preflight import checklist, checks, queries
from chartgen.preflight.candidate import Candidate
from chartgen.preflight.checklist import CheckOutcome
from chartgen.preflight.checks.ownership import list_other_releases
from chartgen.preflight.checks.upgrade import MANUAL_STEPS_CODE, refine_difference
from chartgen.preflight.cluster import helm_storage
from chartgen.preflight.cluster.helm_storage import HelmRelease
from chartgen.preflight.cluster.kubectl import Connection, Kubectl
from chartgen.preflight.cluster.reader import ClusterReader, connect_to_cluster
from chartgen.preflight.cluster.snapshot import Snapshot, Unreadable
from chartgen.preflight.helm_command import HelmCommand, plan_helm_command
from chartgen.preflight.installation import Installation, plan_installation
from chartgen.publishing.next_step import PROPOSED_NAME
from chartgen.secrets.findings import redact_findings
from chartgen.target import Target, TargetCandidate, TargetOrigin


class PreflightResult(NamedTuple):
    """The result of a preflight. If it could not start, there are only findings."""

    findings: tuple[Finding, ...]
    connection: Connection | None = None
    kubernetes_version: str = ""
    target: Target | None = None
    # the outcomes of the checks, by the heading of their topic
    outcomes: tuple[tuple[str, CheckOutcome], ...] = ()
    # the verdict of `diff`, for an upgrade
    difference: UpgradeDiff | None = None
    # None if it is unknown whether the release exists
    helm_command: HelmCommand | None = None
    # the input, with what the running release says about its target
    candidate: Candidate | None = None
    # whether the cluster was selected with --context or --kubeconfig, rather than being the current one
    has_cluster_flags: bool = False

    @property
    def needs_manual_steps(self) -> bool:
        """Whether an operator must follow the steps of the upgrade preview instead of running Helm right away."""
        return any(finding.code == MANUAL_STEPS_CODE for finding in self.findings)


def run_preflight(
    candidate: Candidate, kubectl: Kubectl, on_connect: Callable[[Connection], object] = lambda _: None
) -> PreflightResult:
    """Check a candidate against a cluster. Raise `Rejected` if the values are invalid or the cluster is unreachable."""
    target = _resolve_target(candidate)
    cluster_reader = _connect(candidate, kubectl, on_connect)
    stored = helm_storage.read_helm_release(cluster_reader.kubectl, target.release, target.namespace)
    # `helm uninstall --keep-history` leaves a record, but no objects
    has_history = isinstance(stored, HelmRelease) and stored.status == "uninstalled"
    stored = None if has_history else stored
    existing = stored if isinstance(stored, HelmRelease) else None
    if existing is not None:
        candidate = candidate.with_running_release(existing)
        # the release was found, so printed commands can name it
        found = TargetCandidate(TargetOrigin.MANIFESTS, release=target.release, namespace=target.namespace)
        candidate = candidate._replace(options=candidate.options.with_target_candidates(found))
        target = replace(_resolve_target(candidate), install_values=existing.values)
    chart, checked = candidate.compile_chart(target)
    difference, rejected_keys = candidate.assess_upgrade(existing, target) if existing else (None, ())
    is_selected = create_selector(candidate.options.selection, checked.merged.sources).record_and_select
    with chart.target.use_consul():
        installation = plan_installation(chart, checked.expanded, target.release, target.namespace, stored)
        installation = replace(installation, difference=difference, rejected_keys=rejected_keys)
        cluster = cluster_reader.read_snapshot(queries.list_requests(checks.list_checks(), installation))
        other_releases = {
            owner: helm_storage.is_release_installed(cluster_reader.kubectl, owner)
            for owner in list_other_releases(installation, cluster)
        }
        cluster = replace(
            cluster,
            other_releases=other_releases,
            kubectl=kubectl.format_program("kubectl"),
            helm=kubectl.format_program("helm"),
        )
        outcomes = _run_checklist(installation, cluster, is_selected)
    findings = [
        *checked.findings,
        *(finding for _, outcome in outcomes for finding in outcome.findings),
        *filter(is_selected, _report_unfinished_checks(outcomes, installation)),
    ]
    helm_command = None
    if not isinstance(stored, Unreadable):
        helm_command = plan_helm_command(candidate, installation, cluster, has_history=has_history)
    return PreflightResult(
        findings=redact_findings([*map(installation.attribute_to_release, findings)], data=[chart.values]),
        connection=cluster_reader.connection,
        kubernetes_version=cluster.version,
        target=target,
        outcomes=tuple(outcomes),
        difference=difference and refine_difference(installation, difference, cluster),
        helm_command=helm_command,
        candidate=candidate,
        has_cluster_flags=bool(kubectl.list_flags()),
    )


def _connect(candidate: Candidate, kubectl: Kubectl, on_connect: Callable[[Connection], object]) -> ClusterReader:
    """Connect to the cluster. If that fails, raise `Rejected` with any errors in the values too."""
    if candidate.loaded.findings:
        # unreadable values need no cluster to be reported
        candidate.compile_chart(_resolve_target(candidate))
    try:
        connection = kubectl.find_connection()
        on_connect(connection)
        return connect_to_cluster(kubectl.pin_context(connection), connection)
    except Rejected as unreachable:
        value_findings = pipeline.run_pipeline(candidate.loaded, candidate.options).findings
        errors = (finding for finding in value_findings if finding.severity == "error" and not candidate.path)
        raise Rejected([*unreachable.diagnostics, *errors]) from None


def _resolve_target(candidate: Candidate) -> Target:
    """Return the target, with the release name and namespace that `build` proposes as the defaults."""
    proposed = TargetCandidate(TargetOrigin.DEFAULT, release=PROPOSED_NAME, namespace=PROPOSED_NAME)
    return candidate.options.with_target_candidates(proposed).resolve_target(candidate.loaded.sources)


def _run_checklist(
    installation: Installation, cluster: Snapshot, is_selected: Callable[[Finding], bool]
) -> list[tuple[str, CheckOutcome]]:
    """Run all checks, and keep the findings that the user has not ignored."""
    outcomes = []
    for module, heading in checks.TOPICS.items():
        for outcome in checklist.run_checks(checks.list_checks(module), installation, cluster):
            selected = tuple(filter(is_selected, outcome.findings))
            outcomes.append(
                (heading, outcome._replace(findings=selected, ignored=len(outcome.findings) - len(selected)))
            )
    return outcomes


def _report_unfinished_checks(outcomes: list[tuple[str, CheckOutcome]], installation: Installation) -> list[Finding]:
    """Report the checks that could not finish, so that every report format and --fail-on sees them."""
    titles: dict[str, list[str]] = {}
    for _, outcome in outcomes:
        if outcome.obstacle:
            titles.setdefault(outcome.obstacle, []).append(outcome.title)
    findings = [
        Finding("not-checked", f"{obstacle}. Not checked: {'; '.join(skipped)}") for obstacle, skipped in titles.items()
    ]
    if isinstance(installation.stored_release, Unreadable):
        message = (
            f"cannot tell whether this is an install or an upgrade, because Helm release {installation.release} "
            f"in namespace {installation.namespace} is unreadable: {installation.stored_release.reason}"
        )
        findings.append(Finding("release-unreadable", message))
    return findings
