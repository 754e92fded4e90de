"""Parse `chartgen.yaml` and validate it against its schema (schema/_chartgen.yaml)."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from chartgen import bundle
from chartgen.findings import Finding, KeyPath, Rejected, format_path, limit_findings
from chartgen.schema import fast_validator, suggest
from chartgen.validation import schema_errors, validator
from chartgen.values import source
from chartgen.values.source import Source
from chartgen.version import require_supported_format

# such as `[{cluster}.yaml]`, where YAML takes the brace for the start of a map
_VARIABLE_IN_FLOW_LIST = r"\[[^\]]*\{[A-Za-z]"


def parse_build_file_source(content: bytes, name: str) -> Source:
    """Parse a build file. Raise `Rejected` on syntax errors, schema violations, or a format that is too new."""
    try:
        build_file = source.read_text(content, name)
    except Rejected as rejected:
        raise Rejected([_add_quoting_hint(finding) for finding in rejected.diagnostics]) from None
    require_supported_format(build_file.data.get("format"), name, build_file.value_spans.get(("format",)))
    if not fast_validator.matches_schema(build_file.data, bundle.load_table("build_file"), {}):
        raise Rejected(limit_findings(_iter_schema_errors(build_file)))
    return build_file


def _add_quoting_hint(finding: Finding) -> Finding:
    """Add a quoting hint to a syntax error about an unquoted path variable in a `[...]` list."""
    if finding.code == "yaml-syntax" and any(re.search(_VARIABLE_IN_FLOW_LIST, span.text) for span in finding.spans):
        return replace(finding, hint="quote any string that contains { inside a [...] list")
    return finding


def _iter_schema_errors(build_file: Source) -> Iterator[Finding]:
    """Yield a finding for each schema violation in chartgen.yaml."""
    import jsonschema

    errors = jsonschema.Draft7Validator(bundle.load_table("chartgen.schema")).iter_errors(build_file.data)
    for finding in schema_errors.explain_schema_errors(errors, _report_unknown_key, [build_file]):
        # `chartgen fix` rewrites values only, not this file
        yield replace(validator.locate_finding(finding, [build_file]), fix=None)


def _report_unknown_key(path: KeyPath, properties: Mapping[str, Any], _: Any) -> Finding:
    """Return an error for an unknown key in chartgen.yaml, with the closest valid key as a hint."""
    key, parent = str(path[-1]), path[:-1]
    suggestion = suggest.find_closest_name(key, sorted(properties))
    return Finding(
        "unknown-key",
        f"unknown key {format_path(path)}",
        path=path,
        found=key,
        expected=f"a key of {format_path(parent)}" if parent else "a section",
        hint=f"did you mean {suggestion}?" if suggestion else "valid keys: " + ", ".join(properties),
    )
