"""Report values that configure a feature without enabling it."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.findings import Finding, KeyPath, format_path
from chartgen.findings.hints import set_to
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap
from chartgen.values.source import Source

# the value that "-" inherits from, for features that are disabled by default
_INHERITED_FROM = {
    "dns": "connectInject.transparentProxy.defaultEnabled",
    "server.exposeService": "global.adminPartitions.enabled",
    "ui.metrics": "global.metrics.enabled",
    "connectInject.apiGateway.managedGatewayClass.metrics": "global.metrics.enabled",
}
# the `enabled` key of this section does not control its other value
_UNGATED_SECTION = ("connectInject", "multiportServiceRegistration")


def check_disabled_features(
    user: Mapping[str, Any], effective: Mapping[str, Any], sources: Sequence[Source], reported: Collection[KeyPath]
) -> Iterator[Finding]:
    """Warn about each section whose values have no effect because `enabled` is not set.

    Sections that already have a finding at one of the `reported` paths are skipped.
    """
    sections = [
        path[:-1]
        for path in schema.index_defaults()
        if path[-1] == "enabled" and not schema.find_unsupported_section(path)
    ]
    disabled = [section for section in sections if not _is_section_enabled(effective, section)]
    for section in disabled:
        section_values = tree.get_value(user, section)
        if not isinstance(section_values, Mapping) or "enabled" in section_values or section == _UNGATED_SECTION:
            continue
        # values in a subsection with its own `enabled` depend on that key, and all values depend on the enclosing
        # sections
        subsections = [other for other in sections if other[: len(section)] == section != other]
        is_parent_disabled = any(section[: len(other)] == other != section for other in disabled)
        changed = [
            path
            for path, value in tree.collect_leaves(section_values, section).items()
            if value not in (None, "", [], {})
            and not tree.is_identical(value, schema.index_defaults().get(path))
            and not any(path[: len(other)] == other for other in subsections)
        ]
        if changed and not is_parent_disabled and not any(paths_overlap(path, section) for path in reported):
            enabled_path = format_path((*section, "enabled"))
            message = f"{format_path(section)} is configured but disabled: {enabled_path} is not set"
            alternatives = set_to(enabled_path, True) | set_to(enabled_path, False)
            hint = alternatives.with_text(f"set {enabled_path}: true, or set it to false if this is intended")
            spans = values.find_key_spans(changed[0], sources)
            yield Finding("settings-of-what-is-off", message, path=changed[0], spans=spans, hint=hint)


def _is_section_enabled(effective: Mapping[str, Any], section: KeyPath) -> bool:
    """Return whether the section's `enabled` key is true, resolving "-" through `_INHERITED_FROM`."""
    state = tree.get_value(effective, (*section, "enabled"))
    if state == "-" and format_path(section) in _INHERITED_FROM:
        state = tree.get_value(effective, _INHERITED_FROM[format_path(section)].split("."))
    return bool(state)
