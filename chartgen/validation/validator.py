"""Validation of the keys and types of values, with the source location of each error."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import Any

from chartgen import schema, values
from chartgen.findings import MAX_FINDINGS, Finding, Hint, KeyPath, format_path, limit_findings
from chartgen.findings.hints import remove, set_to
from chartgen.findings.kinds import KEY_SUBJECTS
from chartgen.schema import consul_versions, fast_validator, nodes, templated
from chartgen.schema.describe import format_with_type
from chartgen.values import tree
from chartgen.values.source import Source

# the schema of any section
_SECTION_SCHEMA = {"type": "object"}


def is_schema_valid(effective: Mapping[str, Any]) -> bool:
    """Return whether the effective values match the schema. Defaults are always valid and are skipped."""
    return fast_validator.matches_schema(
        _strip_defaults(effective, schema.load_defaults()),
        schema.load_validation_schema(),
        schema.load_validation_schema()["$defs"],
    )


def _strip_defaults(effective: Mapping[str, Any], defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that do not come from the defaults."""
    return {
        key: _strip_defaults(value, defaults[key])
        if isinstance(value, dict) and isinstance(defaults.get(key), dict)
        else value
        for key, value in effective.items()
        if key not in defaults or value is not defaults[key]
    }


def validate_values(effective: Mapping[str, Any], sources: Sequence[Source]) -> list[Finding]:
    """Return the schema errors in the effective values, with their locations."""
    return [locate_with_hints(finding, sources) for finding in find_schema_errors(effective, sources)]


def find_schema_errors(
    effective: Mapping[str, Any], sources: Sequence[Source], limit: int = MAX_FINDINGS
) -> list[Finding]:
    """Return up to `limit` schema errors without locations, plus one more finding if errors were omitted.

    An unknown key is allowed if a template in the user's values reads it.
    """
    section_findings = [*_check_sections(effective, schema.load_defaults(), schema.load_sections(), ())]
    errors = [] if is_schema_valid(effective) else [*islice(_build_validator().iter_errors(effective), limit + 1)]
    if not errors and not section_findings:
        return []
    user = values.merge_sources(sources)
    in_templates = _find_template_reads(effective)
    reported = {finding.path for finding in section_findings}
    findings = (
        finding
        for finding in _explain_errors(errors, effective, user, sources)
        if finding.path not in reported and not (finding.code == "unknown-key" and finding.path in in_templates)
    )
    return limit_findings(chain(findings, section_findings), limit)


@consul_versions.cache_per_version
def _build_validator() -> Any:
    """Build a jsonschema validator for the values schema, with the pattern matching of `fast_validator`."""
    import jsonschema

    def check_pattern(_: Any, regex: str, instance: Any, __: Any) -> Iterator[Any]:
        if isinstance(instance, str) and not fast_validator.matches_pattern(regex, instance):
            yield jsonschema.ValidationError(f"{instance!r} does not match {regex!r}")

    return jsonschema.validators.extend(jsonschema.Draft7Validator, {"pattern": check_pattern})(
        schema.load_full_schema()
    )


def _find_template_reads(effective: Mapping[str, Any]) -> frozenset[KeyPath]:
    """Return the paths that templates in the values read, and their ancestors."""
    texts = [text for _, text in templated.iter_templated_strings(effective)]
    if not texts:
        return frozenset()
    from chartgen.schema import template_results

    return frozenset(chain.from_iterable(map(tree.iter_ancestors, template_results.find_referenced_values(texts))))


def _check_sections(
    effective: Mapping[str, Any], defaults: Mapping[str, Any], sections: Mapping[str, Any], path: KeyPath
) -> Iterator[Finding]:
    """Yield a finding for each section that is not a map.

    `effective`, `defaults` and `sections` are the subtrees at `path`.
    """
    for key, subsections in sections.items():
        value, section_path = effective.get(key), (*path, key)
        if isinstance(value, dict):
            yield from _check_sections(value, defaults[key], subsections, section_path)
        elif key in effective or not schema.is_all_null_section(defaults[key]):
            # imported lazily: valid values need no hints
            from chartgen.validation import value_hints

            yield Finding(
                "section-set-to-null" if value is None else "section-not-a-map",
                f"{format_path(section_path)} is a section and must be a map",
                path=section_path,
                found="" if value is None else format_with_type(value),
                expected="a map, or {} for the defaults",
                hint=value_hints.diagnose_misread_value(section_path, value, _SECTION_SCHEMA)
                or value_hints.suggest_section_key(section_path, value)
                or value_hints.suggest_list_or_map(section_path, value, _SECTION_SCHEMA)
                or Hint(
                    f"remove the line, or use {key}: {{}}",
                    (remove(section_path) | set_to(section_path, {})).alternatives,
                ),
            )


def _explain_errors(
    errors: Sequence[Any], effective: Mapping[str, Any], user: Mapping[str, Any], sources: Sequence[Source]
) -> Iterator[Finding]:
    """Yield findings for jsonschema errors, recognizing removed keys and keys of other Consul versions."""
    # imported lazily: valid values have no errors to explain
    from chartgen.schema import removed
    from chartgen.validation import unknown_keys
    from chartgen.validation.schema_errors import explain_schema_errors

    def report_unknown_key(path: KeyPath, known: Mapping[str, Any], value: Any) -> Finding:
        return unknown_keys.explain_unknown_key(path, known, value, user)

    for finding in explain_schema_errors(errors, report_unknown_key, sources):
        if finding.code == "unknown-key" and removed.find_removal(finding.path):
            yield removed.drop_unsafe_fix(removed.report_removed_value(finding.path, effective, user), effective)
        elif finding.code == "unknown-key" and (version := _find_consul_version_supporting_key(finding.path)):
            current = consul_versions.get_current_version()
            direction = "later" if consul_versions.parse_version_number(version) > current.sort_key else "earlier"
            with consul_versions.use_consul_version(version):
                is_built = schema.find_unsupported_section(finding.path) is None
            alternative = f", or build the chart with --consul {version}" if is_built else ""
            yield Finding(
                "setting-of-other-release",
                f"{format_path(finding.path)} requires Consul {version} or {direction}, "
                f"but this chart is for {current.name}",
                path=finding.path,
                hint=remove(finding.path).with_suffix(alternative),
            )
        else:
            yield finding


def _find_consul_version_supporting_key(path: KeyPath) -> str | None:
    """Return the first later Consul version that has a key, or else the newest version that has it, or else None."""
    supporting = []
    for version in consul_versions.load_supported_versions().values():
        with consul_versions.use_consul_version(version.name):
            if path in schema.index_defaults():
                supporting.append(version)
    later = [version for version in supporting if version.sort_key > consul_versions.get_current_version().sort_key]
    return (later or supporting[-1:])[0].name if supporting else None


def locate_with_hints(finding: Finding, sources: Sequence[Source]) -> Finding:
    """Attach locations to a finding and its parts, adapting hints to how the value was set."""
    if hint := _suggest_escaping_dots(finding, sources) or _suggest_anchor_prefix(finding, sources):
        finding = replace(finding, hint=hint, meant=())
    return replace(
        locate_finding(finding, sources), parts=tuple(locate_with_hints(part, sources) for part in finding.parts)
    )


def locate_finding(finding: Finding, sources: Sequence[Source]) -> Finding:
    """Attach the source location of the offending key or value."""
    find_spans = values.find_key_spans if finding.about in KEY_SUBJECTS else values.find_value_spans
    spans = find_spans(finding.path, sources)
    if spans and spans[0].source.startswith("--set") and not spans[0].source.startswith("--set-json"):
        # imported lazily: valid values need no hints
        from chartgen.validation import value_hints

        finding = replace(
            finding,
            hint=value_hints.adapt_hint_to_flag(finding.hint, finding.path, spans[0].text[spans[0].column - 1 :]),
        )
    return replace(finding, spans=spans)


def _suggest_escaping_dots(finding: Finding, sources: Sequence[Source]) -> str:
    """Return the hint for a flag such as `--set server.annotations.example.com/a=b`, or "" for other findings."""
    if finding.code not in ("wrong-type", "unknown-key"):
        return ""
    depth = len(finding.path) - 1
    allows_any_key = isinstance(nodes.get_keywords(finding.path[:depth]).get("additionalProperties"), dict)
    for source in reversed(sources):
        for path, _ in source.edits:
            is_below = path[: depth + 1] == finding.path and len(path) > depth + 1
            if is_below and allows_any_key:
                name = "\\.".join(map(str, path[depth:]))
                return f"escape each dot in the key: {format_path(finding.path[:depth])}.{name}=…"
    return ""


def _suggest_anchor_prefix(finding: Finding, sources: Sequence[Source]) -> str:
    """Return the hint for an unknown top-level key that only defines a YAML anchor, or "" for other findings."""
    if finding.code != "unknown-key" or len(finding.path) != 1 or finding.fix:
        return ""
    key = str(finding.path[0])
    lines = [source.spans[finding.path].text for source in sources if finding.path in source.spans]
    if key and any(re.match(r"[\"']?\s*:\s*&\S", line.partition(key)[2]) for line in lines):
        from chartgen.validation import unknown_keys

        return unknown_keys.suggest_anchor_key(key)
    return ""
