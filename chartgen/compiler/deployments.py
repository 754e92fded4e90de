"""Check the values embedded in deployments. This is the entry point for `check`, `fix` and the language server."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from chartgen import values
from chartgen.compiler import pipeline, unknown_values
from chartgen.compiler.official.keys import is_about_key_of_other_version
from chartgen.compiler.official.relevance import is_about_image_version, is_about_type
from chartgen.compiler.options import Options
from chartgen.discovery.deployment import Deployment, Layer, Unknown
from chartgen.discovery.layers import build_unknown_layer
from chartgen.findings import Finding, Hint, KeyPath, Span, format_path
from chartgen.findings.caveats import adapt_caveat_to_deployment, warn_of_activation
from chartgen.schema.chart_pin import resolve_pin
from chartgen.schema.pin_origin import PinOrigin
from chartgen.secrets.findings import redact_findings
from chartgen.secrets.search import Secret
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.values import set_flag, tree
from chartgen.values.inputs import LoadedValues


class DeploymentResult(NamedTuple):
    """The findings about a deployment, and the values that could not be checked."""

    deployment: Deployment
    findings: tuple[Finding, ...]
    unknown: tuple[Unknown, ...]


def check_deployment(deployment: Deployment, options: Options) -> DeploymentResult:
    """Check a deployment's merged values against its chart version, skipping the checks that read unknown values."""
    layers = _replace_conflicting_layers(deployment.layers)
    unknown = unknown_values.collect_unknown_values(layers)
    unknown_paths = frozenset(value.path for value in unknown)
    loaded, options = load_deployment(deployment, options)
    checked = pipeline.run_pipeline(loaded, options)
    certain = unknown_values.select_certain_findings(checked, unknown_paths)
    certain += _check_sensitive_types(deployment, options, unknown_paths)
    findings = [_add_fallback_location(_adapt_to_deployment(finding), deployment) for finding in certain]
    if options.pin_origin.state != "pinned":
        findings = [*_adjust_unpinned_findings(findings, is_unknown=options.pin_origin.state == "unknown")]
    return DeploymentResult(deployment, _redact_secrets(findings, layers), unknown)


def _check_sensitive_types(deployment: Deployment, options: Options, unknown: frozenset[KeyPath]) -> Iterator[Finding]:
    """Yield a finding for each sensitive string that is assigned to a key of another type."""
    if not any(layer.stand_in for layer in deployment.layers):
        return
    layers = tuple(layer.stand_in or layer for layer in deployment.layers)
    loaded, _ = load_deployment(replace(deployment, layers=layers), options)
    for finding in pipeline.run_pipeline(loaded, options).findings:
        if is_about_type(finding) and finding.path in unknown.difference(loaded.unreadable_paths or ()):
            # the finding's own text describes the stand-in
            message, hint = f"{format_path(finding.path)} has the wrong type", "correct the value or the key"
            yield replace(finding, message=message, found="a sensitive string", hint=hint, fix=None, parts=())


def _adapt_to_deployment(finding: Finding) -> Finding:
    """Replace the advice that applies only to a file on the command line."""
    if finding.code == "values-of-a-parent-chart":
        hint = Hint(f"the Consul chart ignores {format_path(finding.path)}; move the values under it to the top level")
        finding = replace(finding, hint=warn_of_activation(hint))
    return adapt_caveat_to_deployment(finding)


def add_command_line_values(deployment: Deployment, loaded: LoadedValues) -> Deployment:
    """Return a deployment whose values override the -f files in `loaded`, while --set flags override both."""
    below = tuple(Layer(source) for source in loaded.sources if not source.name.startswith("--"))
    above = tuple(Layer(source) for source in loaded.sources if source.name.startswith("--"))
    layers, findings = (*below, *deployment.layers, *above), (*loaded.findings, *deployment.findings)
    return replace(deployment, layers=layers, findings=findings)


def load_deployment(deployment: Deployment, options: Options) -> tuple[LoadedValues, Options]:
    """Return a deployment's values, and `options` with its target and chart version."""
    layers = _replace_conflicting_layers(deployment.layers)
    unknown_paths = frozenset(value.path for value in unknown_values.collect_unknown_values(layers))
    sources = [layer.source for layer in layers]
    sources += unknown_values.build_null_sources(layers, values.merge_sources(sources))
    read_findings = (*deployment.findings, *(finding for layer in layers for finding in layer.findings))
    return LoadedValues(tuple(sources), read_findings, unknown_paths), _add_deployment_target(options, deployment)


def _add_fallback_location(finding: Finding, deployment: Deployment) -> Finding:
    """Point a finding without a location, such as a finding about a default, at the deployment's declaration."""
    if finding.spans:
        return finding
    is_note = finding.severity == "note"
    return replace(finding, shown_at=deployment.span) if is_note else replace(finding, spans=(deployment.span,))


def _add_deployment_target(options: Options, deployment: Deployment) -> Options:
    """Return `options` with the deployment's release name and namespace, and its chart version unless one is set."""
    location = f"{deployment.span.source}:{deployment.span.line}"
    candidate = TargetCandidate(
        TargetOrigin.DEPLOYMENT, location, release=deployment.release, namespace=deployment.namespace
    )
    if options.chart_version is None:
        origin = PinOrigin(deployment.chart_version_span or deployment.span)
        if deployment.chart_version is None:
            origin = origin._replace(state="unknown" if deployment.chart_version_span else "unpinned")
        # without a version, Helm installs the latest chart
        options = options._replace(chart_version=deployment.chart_version or "*", pin_origin=origin)
    return options.with_target_candidates(candidate)


def _adjust_unpinned_findings(findings: Iterable[Finding], *, is_unknown: bool) -> Iterator[Finding]:
    """Adjust the findings for a deployment whose chart version is unpinned or unknown.

    If the version is unknown, version-dependent findings become warnings, and `chart-outdated` is dropped. Without a pin,
    the running release may be older than the latest chart, so the keys and images of older charts are warnings.
    """
    latest = resolve_pin("*")
    for finding in findings:
        if is_unknown and _is_version_dependent(finding):
            if finding.code != "chart-outdated":
                message = f"{finding.message} (not verified: the chart version is unknown)"
                yield replace(finding, message=message, weight="unwise", fix=None, parts=())
        elif is_about_key_of_other_version(finding, latest) or (
            finding.severity == "error" and is_about_image_version(finding)
        ):
            message = (
                f"{finding.message} (no chart version is pinned, so the next upgrade will install {latest.version})"
            )
            yield replace(finding, message=message, weight="unwise")
        else:
            yield finding


def _is_version_dependent(finding: Finding) -> bool:
    if finding.code in ("chart-outdated", "key-not-in-chart", "removed-value"):
        return True
    return finding.severity == "error" and bool(finding.path) and finding.about in ("chart", "object", "value")


def _replace_conflicting_layers(layers: Iterable[Layer]) -> list[Layer]:
    """Replace each layer that Helm would reject with an unknown layer that carries the error.

    Helm rejects an assignment to a key below an earlier scalar or list.
    """
    accepted: list[Layer] = []
    merged: dict[str, object] = {}
    for layer in layers:
        try:
            merged = values.merge_sources([layer.source._replace(data=merged, edits=()), layer.source])
            accepted.append(layer)
        except set_flag.AssignmentConflictError as conflict:
            path, _ = layer.source.edits[0]
            span = layer.source.spans.get(path, Span(layer.source.name, 0, 0))
            parent = path[: conflict.step + 1]
            message = f"cannot set {format_path(path)} because {format_path(parent)} is not {conflict.expected}"
            error = Finding("bad-set-syntax", message, path=path, spans=(span,), expected=conflict.expected)
            is_certain = not any(
                value.path == parent[: len(value.path)] for below in accepted for value in below.unknown
            )
            replacement = build_unknown_layer(
                span, "the assignment conflicts with an earlier value", [error] * is_certain
            )
            accepted.append(replacement._replace(secrets=layer.secrets))
    return accepted


def _redact_secrets(findings: Sequence[Finding], layers: Sequence[Layer]) -> tuple[Finding, ...]:
    """Redact the deployment's sensitive values, and any secrets in its files, from the findings."""
    sensitive = [
        Secret(path, "a sensitive value", text)
        for layer in layers
        for text in layer.secrets
        for path in tree.collect_leaves(layer.source.data)
    ]
    texts = {"\n".join(layer.source.lines) for layer in layers if layer.source.is_embedded} if findings else ()
    return redact_findings(findings, texts, known=sensitive)


def merge_findings(results: Sequence[DeploymentResult]) -> list[Finding]:
    """Return the findings of several deployments without duplicates.

    An ignore comment is unused only if no deployment that reads its file needs it.
    """
    findings: dict[tuple[object, ...], Finding] = {}
    for result in results:
        for finding in result.findings:
            if finding.code != "ignore-unused" or _is_reported_by_all_readers(finding, results):
                findings.setdefault((finding.code, finding.message, finding.spans[:1], finding.found), finding)
    return list(findings.values())


def merge_outdated_charts(findings: Sequence[Finding]) -> list[Finding]:
    """Keep the `chart-outdated` finding with the most CVEs at each location, then merge identical findings."""
    outdated = [finding for finding in findings if finding.code == "chart-outdated"]
    worst = {finding.spans: finding for finding in sorted(outdated, key=lambda finding: finding.found.count("CVE-"))}
    merged: dict[tuple[str, str], Finding] = {}
    for finding in (finding for finding in outdated if worst[finding.spans] is finding):
        first = merged.setdefault((finding.message, finding.found), finding)
        merged[finding.message, finding.found] = replace(first, spans=(*dict.fromkeys(first.spans + finding.spans),))
    return [*(finding for finding in findings if finding.code != "chart-outdated"), *merged.values()]


def _is_reported_by_all_readers(finding: Finding, results: Sequence[DeploymentResult]) -> bool:
    """Return whether every deployment that reads the finding's file reports the finding."""
    readers = (result for result in results if finding.spans[0].source in result.deployment.files)
    return all(
        any((other.message, other.spans) == (finding.message, finding.spans) for other in result.findings)
        for result in readers
    )
