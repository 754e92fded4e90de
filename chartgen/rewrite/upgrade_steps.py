"""List what each step of the upgrade path from an official chart version changes for a set of values."""

import json
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

from chartgen.compiler.official import keys, upgrades
from chartgen.discovery.deployment import Deployment
from chartgen.findings import Finding, KeyPath, Span, format_path
from chartgen.rewrite import changed_defaults
from chartgen.rules import image_versions
from chartgen.schema import chart_pin, chart_versions, consul_versions, removed
from chartgen.values import merging, tree

NEEDS_NEWER_CHART = "needs-newer-chart"
_MAX_VALUE_LENGTH = 30


def report_required_chart(
    converted: Sequence[Finding], name: str, since: str, deployments: Sequence[Deployment]
) -> Iterator[Finding]:
    """Report the chart version that converted values need, and an error for each deployment pinned to an older one."""
    versions = [entry.last for finding in converted if (entry := removed.find_removal(finding.path))]
    if not versions:
        return
    required = chart_versions.get_next_version(max(versions, key=consul_versions.parse_version_number))
    message = f"the converted values require chart {required} or later"
    hint = f"keep using the previous values with chart {since} and with any upgrade step before {required}"
    yield Finding(NEEDS_NEWER_CHART, message, spans=(Span(name, 0, 0),), hint=hint)
    for deployment in deployments:
        if deployment.chart_version and chart_pin.resolve_pin(deployment.chart_version).is_before(required):
            span = deployment.chart_version_span or deployment.span
            yield Finding(
                NEEDS_NEWER_CHART,
                f"{message}, but {deployment.name} pins {deployment.chart_version}",
                "harmful",
                spans=(span,),
                hint=f"keep the previous {name} until the version at {span.source}:{span.line} is {required} or later",
            )


def describe_upgrade_steps(user: Mapping[str, Any], since: str) -> Iterator[Finding]:
    """Yield notes on what changes at each step of the upgrade path from chart version `since`.

    `user` holds the values before their conversion. The path ends at the target's Consul version, if the user set one.
    """
    image = tree.get_value(user, ("server", "image")) or tree.get_value(user, ("global", "image"))
    target = consul_versions.get_current_version().name if consul_versions.is_version_explicit() else None
    path = upgrades.find_upgrade_path(since, enterprise=image_versions.is_enterprise_image(str(image)), consul=target)
    for number, (old, new) in enumerate(pairwise([since, *path]), 1):
        step = f"step {number} of {len(path)} (chart {old} → {new})"
        changes = [*_iter_key_changes(user, old, new), *((text, "") for text in _iter_default_changes(user, old, new))]
        for change, hint in changes or [("no keys or defaults change for these values", "")]:
            yield Finding("upgrade-step", f"{step}: {change}", hint=hint)


def _iter_key_changes(user: Mapping[str, Any], old: str, new: str) -> Iterator[tuple[str, str]]:
    """Yield a message and a hint for each of the user's keys that only one of two chart versions reads."""
    old_pin, new_pin = chart_pin.resolve_pin(old), chart_pin.resolve_pin(new)
    reported: set[KeyPath] = set()
    for path, _ in tree.walk_tree(user):
        key = keys.get_table_path(path)
        if reported.intersection(tree.iter_ancestors(path)):
            continue
        if old_pin.reads(key) and not keys.is_key_in_chart(path, new_pin):
            reported.add(path)
            yield f"{format_path(path)} will no longer be read", keys.describe_replacement(key, new_pin)
        elif new_pin.reads(key) and not keys.is_key_in_chart(path, old_pin):
            reported.add(path)
            yield (
                f"{format_path(path)} will take effect",
                f"chart {old} ignores this key; review the value before this step",
            )


def _iter_default_changes(user: Mapping[str, Any], old: str, new: str) -> Iterator[str]:
    """Yield a message for each default in use that differs between chart versions `old` and `new`."""
    before, after = (merging.apply_defaults(user, chart_versions.get_default((), version)) for version in (old, new))
    for key in changed_defaults.list_non_image_keys():
        is_shared = chart_versions.has_key(key, old) and chart_versions.has_key(key, new)
        if not is_shared or not chart_versions.is_key_in_use(key, before):
            continue
        if not tree.is_identical(chart_versions.resolve_value(key, before), chart_versions.resolve_value(key, after)):
            yield f"the default of {format_path(key)} will change{_describe_default_change(key, old, new)}"


def _describe_default_change(key: KeyPath, old: str, new: str) -> str:
    before, after = (json.dumps(chart_versions.get_default(key, version)) for version in (old, new))
    return f" from {before} to {after}" if max(len(before), len(after)) <= _MAX_VALUE_LENGTH else ""
