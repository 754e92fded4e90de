"""Report the defaults that differ between an official chart version and the current chart."""

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Hint, KeyPath, flatten_findings, format_path
from chartgen.findings.hints import Edit
from chartgen.schema import chart_versions, consul_versions, removed
from chartgen.schema.chart_versions import is_key_in_use, resolve_value
from chartgen.values import merging, source, tree
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source

_INJECTOR = ("connectInject", "enabled")
_MAX_LISTED = 8
_MAX_CHANGE_LENGTH = 60


def get_chart_key(path: KeyPath) -> KeyPath:
    """Return the chart key that contains a path, such as `server.resources` for `server.resources.limits.cpu`."""
    return next(
        (
            ancestor
            for ancestor in reversed([*tree.iter_ancestors(path)])
            if not tree.has_path(schema.load_sections(), ancestor)
        ),
        path,
    )


def report_default_changes(sources: Sequence[Source], old_user: Mapping[str, Any], version: str) -> Iterator[Finding]:
    """Yield a warning for each default that the values rely on and that has changed since chart `version`.

    `sources` hold the migrated values, and `old_user` the values before the migration.
    """
    _, user, new = values.merge_values(sources, schema.load_defaults())
    old = merging.apply_defaults(user, chart_versions.get_default((), version))
    errors = collect_error_codes(sources)
    for key in list_non_image_keys():
        if not chart_versions.has_key(key, version) or not is_key_in_use(key, old):
            continue
        before, after = resolve_value(key, old), resolve_value(key, new)
        if tree.is_identical(before, after) or removed.is_required_by_removed_value(key, old_user):
            continue
        message = f"the default of {format_path(key)} has changed since chart {version}"
        if (
            len(change := f"{json.dumps(tree.get_value(old, key))} to {json.dumps(tree.get_value(new, key))}")
            <= _MAX_CHANGE_LENGTH
        ):
            message += f", from {change}"
        yield Finding("default-changed", message, path=key, hint=_suggest_old_default(key, old, new, sources, errors))


def summarize_unset_defaults(user: Mapping[str, Any]) -> Iterator[Finding]:
    """Yield a note if the values rely on defaults that differ in older chart versions.

    The note suggests no value, because none fits all chart versions.
    """
    effective = merging.apply_defaults(user, schema.load_defaults())
    changed = {}
    for key in list_non_image_keys():
        is_relied_on = not tree.has_path(user, key) and is_key_in_use(key, effective)
        if is_relied_on and (versions := chart_versions.list_affected_versions(key, schema.index_defaults()[key], key)):
            changed[key] = versions[-1]
    if changed:
        message = "these values rely on defaults that depend on the chart version"
        hint = "pass --from CHART_VERSION to see which defaults your upgrade changes"
        yield Finding("default-changed", message, "note", found=_format_changed_defaults(changed), hint=hint)


def summarize_kept_defaults(kept: Mapping[KeyPath, str], since: str | None) -> Iterator[Finding]:
    """Yield one note about the defaults that `tidy` kept.

    `kept` maps each path to the last chart version with a different default.
    """
    if kept:
        message = "kept values whose default depends on the chart version"
        hint = "" if since else "pass --from CHART_VERSION to remove the values that your chart version does not need"
        yield Finding("default-changed", message, "note", found=_format_changed_defaults(kept), hint=hint)


def _format_changed_defaults(changed: Mapping[KeyPath, str]) -> str:
    """List the keys, each with the last chart version that has a different default, newest first."""
    newest_first = sorted(changed, key=lambda path: consul_versions.parse_version_number(changed[path]), reverse=True)
    listed = ", ".join(f"{format_path(path)} (differs up to {changed[path]})" for path in newest_first[:_MAX_LISTED])
    return listed + (f" and {len(changed) - _MAX_LISTED} more" if len(changed) > _MAX_LISTED else "")


def list_non_image_keys() -> list[KeyPath]:
    """Return the current chart's keys except the images, which every upgrade is meant to change."""
    keys = dict.fromkeys(map(get_chart_key, tree.collect_leaves(schema.load_defaults())))
    return [key for key in keys if format_path(key) not in schema.list_paths_referencing("imageReference")]


def _suggest_old_default(
    key: KeyPath, old: Mapping[str, Any], new: Mapping[str, Any], sources: Sequence[Source], errors: set[str]
) -> Hint:
    """Return a hint that says how to keep a key's old default, or that the current chart rejects that default."""
    change = tree.get_value(tree.diff_from_defaults(old, new), key)
    if added := collect_error_codes([*sources, source.read_mapping(tree.replace_value({}, key, change))]) - errors:
        return Hint(f"the current chart rejects the old default with these values ({', '.join(sorted(added))})")
    text = f"to keep the old default, set {format_path(key)}: {json.dumps(change)}"
    if key == _INJECTOR:
        text += "; the chart will then install no CRDs, and the upgrade will delete the release's CRDs"
    return Hint(text, [(Edit(key, change),)])


def collect_error_codes(sources: Sequence[Source]) -> set[str]:
    """Compile values, and return the codes of their errors."""
    findings = pipeline.run_pipeline(LoadedValues(tuple(sources)), Options()).findings
    return {finding.code for finding in flatten_findings(findings) if finding.severity == "error"}
