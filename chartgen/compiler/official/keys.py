"""Validate keys against a pinned chart version, and check types where chartgen's schema does not apply."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen import schema
from chartgen.findings import Finding, Fix, Hint, KeyPath, flatten_findings, format_path, limit_findings, truncate_text
from chartgen.findings.caveats import warn_of_activation
from chartgen.findings.hints import remove
from chartgen.schema import chart_versions, nodes, removed, suggest
from chartgen.schema.chart_pin import ChartPin
from chartgen.schema.consul_versions import parse_version_number
from chartgen.schema.describe import format_with_type
from chartgen.validation import validator
from chartgen.values import merging, tree
from chartgen.values.source import Source

_GATEWAY_LISTS = (("ingressGateways", "gateways"), ("terminatingGateways", "gateways"))
# the chart passes these maps to Kubernetes, so their defaults do not limit their keys
_OPEN_MAPS = ("resources", "securityContext")
_MAX_LISTED_KEYS = 12


def check_pinned_keys(
    user: Mapping[str, Any], sources: Sequence[Source], pin: ChartPin
) -> tuple[Mapping[str, Any], list[Finding]]:
    """Check keys against the pinned chart. Return the values left for schema validation, and the findings."""
    effective = merging.apply_defaults(user, chart_versions.get_default((), pin.version))
    described, findings, removals = user, [], _find_removal_fixes(user)
    for path, finding in _iter_excluded_keys(user, (), effective, pin):
        described = tree.remove_value(described, path)
        if finding and finding.code == "removed-value":
            finding = replace(finding, fix=removals.get(path))
        findings += [validator.locate_finding(finding, sources)] if finding else []
    return described, limit_findings(findings)


def _find_removal_fixes(user: Mapping[str, Any]) -> dict[KeyPath, Fix]:
    """Return the fixes that delete obsolete keys from the user's values, by key path."""
    conversions = removed.find_conversions(user, merging.apply_defaults(user, schema.load_defaults()))
    fixes = (finding.fix for finding in flatten_findings(conversions))
    return {fix.path: fix for fix in fixes if fix and fix.action == "remove"}


def get_table_path(path: KeyPath) -> KeyPath:
    """Return a key's path in the chart version table. A gateway's keys are recorded under `defaults`."""
    return (path[0], "defaults", *path[3:]) if path[:2] in _GATEWAY_LISTS and len(path) > 2 else path


def is_key_in_chart(path: KeyPath, pin: ChartPin) -> bool:
    """Return whether the pinned chart may read a key.

    The result is False if the key or one of its parents exists only in chartgen or in other chart versions.
    """
    key = get_table_path(path)
    return not chart_versions.is_chartgen_only(key) and not any(
        _is_section(ancestor[:-1], pin)
        and chart_versions.list_versions_reading_key(ancestor)
        and not pin.reads(ancestor)
        for ancestor in tree.iter_ancestors(key)
    )


def suggest_key(path: KeyPath, pin: ChartPin) -> str:
    """Return the hint for an unknown key, based on the keys of its section in the pinned chart."""
    siblings = _list_pinned_keys(get_table_path(path)[:-1], pin)
    if closest := suggest.find_closest_name(str(path[-1]), siblings):
        return f"did you mean {format_path((*path[:-1], closest))}?"
    return f"available keys: {', '.join(siblings)}" if 0 < len(siblings) <= _MAX_LISTED_KEYS else ""


def _iter_excluded_keys(
    section: Mapping[str, Any], parent: KeyPath, effective: Mapping[str, Any], pin: ChartPin
) -> Iterator[tuple[KeyPath, Finding | None]]:
    """Yield (path, finding or None) for each value in a section that is excluded from schema validation."""
    for name, value in section.items():
        path = (*parent, name)
        key = get_table_path(path)
        if chart_versions.is_chartgen_only(key):
            yield path, _report_chartgen_only_key(path)
        elif not pin.reads(key):
            if versions := chart_versions.list_versions_reading_key(key):
                yield path, _report_key_of_other_version(path, versions, pin)
            elif not _is_in_schema(key[:-1]):
                yield path, _report_unknown_key(path, pin)
        elif path in _GATEWAY_LISTS and isinstance(value, list):
            for index, gateway in enumerate(value):
                if isinstance(gateway, Mapping):
                    yield from _iter_excluded_keys(gateway, (*path, index), effective, pin)
        else:
            yield from _iter_excluded_values(value, path, effective, pin)


def _iter_excluded_values(
    value: Any, path: KeyPath, effective: Mapping[str, Any], pin: ChartPin
) -> Iterator[tuple[KeyPath, Finding | None]]:
    """Yield (path, finding or None) for each part of a value that chartgen's schema cannot validate for this pin."""
    key = get_table_path(path)
    if isinstance(value, Mapping) and _is_section(key, pin):
        yield from _iter_excluded_keys(value, path, effective, pin)
        if not _is_in_schema(key):
            yield path, None
    elif all(chart_versions.requires_string(key, version) for version in pin.candidates):
        if value and isinstance(value, (Mapping, list)):
            yield path, _report_non_string(path, value, effective, pin)
        elif not _is_in_schema(key) or (isinstance(value, str) and not _can_be_string(key)):
            yield path, None
    elif not _is_in_schema(key) or (tree.has_path(schema.load_sections(), key) and not _is_section(key, pin)):
        yield path, _check_type_against_default(path, value, pin)


def _list_pinned_keys(section: KeyPath, pin: ChartPin) -> list[str]:
    return [name for name in chart_versions.list_section_keys(section) if pin.reads((*section, name))]


def _is_section(key: KeyPath, pin: ChartPin) -> bool:
    """Return whether a key holds a map with fixed keys in the pinned chart."""
    if key and (key[-1] in _OPEN_MAPS or (_is_in_schema(key) and not tree.has_path(schema.load_sections(), key))):
        return False
    children = [(*key, name) for name in chart_versions.list_section_keys(key)]
    return any(chart_versions.has_key(child, version) for child in children for version in pin.candidates)


def _is_in_schema(key: KeyPath) -> bool:
    """Return whether a key is in chartgen's schema and outside its unsupported sections."""
    return not key or (nodes.find_node(key) is not None and schema.find_unsupported_section(key) is None)


def _can_be_string(key: KeyPath) -> bool:
    types = nodes.get_types(nodes.get_keywords(key))
    return not types or "string" in types


def _check_type_against_default(path: KeyPath, value: Any, pin: ChartPin) -> Finding | None:
    """Return a finding if a value's type differs from its default's type. Helm treats `1` and `"1"` alike."""
    key = get_table_path(path)
    default = chart_versions.get_default(key, pin.version)
    if value is None or value == "-":
        return None
    if _is_section(key, pin):
        expected, is_valid = "a map", False
    elif isinstance(default, bool):
        expected, is_valid = "a boolean", isinstance(value, bool) or value == "true"
    elif isinstance(default, int):
        expected, is_valid = "an integer", str(value).removeprefix("-").isdecimal()
    elif isinstance(default, list):
        expected, is_valid = "a list", isinstance(value, list) or not value
    else:
        return None
    message = f"{format_path(path)} has the wrong type"
    finding = Finding("wrong-type", message, path=path, found=format_with_type(value), expected=expected)
    return None if is_valid else finding


def _report_non_string(path: KeyPath, value: Any, effective: Mapping[str, Any], pin: ChartPin) -> Finding:
    """Report a map or list where the pinned chart requires a string. It is a warning if the component is disabled."""
    finding = Finding(
        "wrong-type",
        f"{format_path(path)} must be a string in chart {pin.name}",
        path=path,
        found="a list" if isinstance(value, list) else "a map",
        expected="a string",
        hint=f"use a block scalar: write `{path[-1]}: |` and indent the content below it",
    )
    return finding if chart_versions.is_key_in_use(path, effective) else replace(finding, weight="unwise")


def _report_chartgen_only_key(path: KeyPath) -> Finding:
    message = f"the official chart ignores {format_path(path)}; only charts that chartgen compiles have this key"
    hint = remove(path).with_text("remove the key, or deploy a chart from `chartgen build`")
    return Finding("key-not-in-chart", message, path=path, hint=hint)


def _report_unknown_key(path: KeyPath, pin: ChartPin) -> Finding:
    return Finding(
        "unknown-key",
        f"unknown key {format_path(path)}",
        path=path,
        found=truncate_text(str(path[-1])),
        expected=f"a key under {format_path(path[:-1])}",
        hint=suggest_key(path, pin),
    )


def _report_key_of_other_version(path: KeyPath, versions: Sequence[str], pin: ChartPin) -> Finding:
    """Report a key that the pinned chart lacks because it was added later or removed earlier."""
    later = [version for version in versions if parse_version_number(version) > parse_version_number(pin.version)]
    if later:
        message = f"{format_path(path)} needs chart {later[0]}{_mention_pin(pin)}"
        hint: str = remove(path).with_text(f"upgrade the chart to {later[0]}, or remove the key, which has no effect")
        return Finding("key-not-in-chart", message, path=path, hint=hint)
    message = f"{format_path(path)} was removed after chart {versions[-1]}{_mention_pin(pin)}"
    replacement, removal = describe_replacement(get_table_path(path), pin), removed.find_removal(get_table_path(path))
    if removal and removal.to and pin.reads(removal.to):
        replacement = warn_of_activation(replacement)
    return Finding("removed-value", message, path=path, hint=replacement)


def _mention_pin(pin: ChartPin) -> str:
    """Return the clause that ends a message with the pinned version, or "" if it is unpinned or unknown."""
    span, state, discovered_file = pin.origin
    if state != "pinned":
        return ""
    subject = f"{span.source}:{span.line} pins" if span and discovered_file else "you pin"
    return f"; {subject} {pin.text}" + (f", which resolves to {pin.version}" if pin.resolution == "range" else "")


def is_about_key_of_other_version(finding: Finding, pin: ChartPin) -> bool:
    """Return whether a finding is about a key that only other versions of the official chart have."""
    key = get_table_path(finding.path)
    is_elsewhere = not pin.reads(key) and not chart_versions.is_chartgen_only(key)
    return finding.code in ("key-not-in-chart", "removed-value") and is_elsewhere


def describe_replacement(key: KeyPath, pin: ChartPin) -> Hint:
    """Return the hint for a key that was removed before the pinned chart version."""
    removal = removed.find_removal(key)
    if removal is None or (removal.to and not pin.reads(removal.to)):
        return Hint("remove the key")
    advice = removal.advice or f"set {format_path((*removal.to, *key[len(removal.path) :]))}"
    return Hint(f"{removal.why}; {advice}")
