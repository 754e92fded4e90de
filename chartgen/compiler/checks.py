"""Validate values before rendering: first against the schema, then against the rules."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen import rules, schema, values
from chartgen.chart import Chart
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selector, create_selector
from chartgen.findings import (
    MAX_FINDINGS,
    Finding,
    KeyPath,
    apply_strictness,
    flatten_findings,
    format_path,
    limit_findings,
)
from chartgen.findings.kinds import KEY_SUBJECTS
from chartgen.kubernetes import kube_version
from chartgen.rules import disabled_features, plain_secrets, string_coercion
from chartgen.schema import templated
from chartgen.schema.facts import Facts
from chartgen.secrets.findings import redact_findings
from chartgen.transforms import Transforms
from chartgen.validation import embedded, install_time, unexpanded_variables, validator
from chartgen.values import MergedValues, tree
from chartgen.values.access_tracking import Section, paths_overlap
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source

# findings about values that have a different type than templates and rules expect
TYPE_SUBJECTS = ("type", "entry")
# `TYPE_SUBJECTS`, plus all other schema findings about a single value
SCHEMA_SUBJECTS = (*TYPE_SUBJECTS, "value")


class CheckResult(NamedTuple):
    """Validated values and their findings."""

    merged: MergedValues
    # `merged`, with embedded YAML strings parsed into data
    expanded: MergedValues
    # the effective values, as templates read them
    view: Section
    # the properties that templates derive from `view`
    facts: Facts
    findings: tuple[Finding, ...]
    # decides which findings are reported
    selection: Selector
    strict: bool
    # the content of each valid embedded YAML string, by key path
    parsed: Mapping[KeyPath, Any] = {}
    # the key paths that each rule read, by rule code
    reads: Mapping[str, frozenset[KeyPath]] = {}
    # the key paths of invalid or unknown values
    invalid_paths: frozenset[KeyPath] = frozenset()
    # the subset of `invalid_paths` that caused rules to be skipped
    blocking_paths: frozenset[KeyPath] = frozenset()
    # false if the values are for another chart, or if it is unknown which values failed to load
    is_readable: bool = True
    transforms: Transforms | None = None
    # the original names of each image that `transforms` renamed
    original_images: Mapping[str, tuple[str, ...]] = {}
    # None if there are errors, or if the values are for a pinned version of the official chart
    chart: Chart | None = None

    def with_findings(self, findings: Iterable[Finding]) -> "CheckResult":
        """Return a copy with the given findings appended, except ignored ones."""
        return self._replace(findings=(*self.findings, *self.filter_findings(findings)))

    def filter_findings(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """Return the findings that are not ignored, with their severities for strict or lenient mode."""
        return apply_strictness(filter(self.selection.record_and_select, findings), strict=self.strict)


def validate_schema(merged: MergedValues, loaded: LoadedValues, options: Options) -> CheckResult:
    """Validate keys and types, including those in embedded YAML, and mark the invalid values.

    The result still includes ignored findings, because `run_rules` merges some of them with rule findings.
    """
    sources = merged.sources
    selection = create_selector(options.selection, sources)
    schema_findings = find_schema_findings(merged.effective, sources)
    is_for_this_chart = all(finding.about != "other file" for finding in schema_findings)
    embedded_documents = embedded.parse_embedded_documents(merged.user, merged.effective, sources)
    embedded_findings = embedded.check_embedded_documents(embedded_documents, sources) if is_for_this_chart else []
    findings = [
        # read errors and unknown flag values explain most of what follows, so they come first
        *kube_version.check_kube_version(options.kube_version),
        *install_time.check_install_time_keys(options.late),
        *loaded.findings,
        *(warning for source in sources for warning in source.warnings),
        *schema_findings,
        *embedded_findings,
    ]
    if not options.strict:
        merged = merged._replace(effective=_unquote_values(merged.effective, findings))
    invalid_paths = {*(loaded.unreadable_paths or ())}
    for finding in schema_findings:
        is_strict = options.strict and selection.record_and_select(finding)
        invalid_paths.update(_find_unreliable_paths(finding, merged.user, strict=is_strict))
    for finding in embedded_findings if options.strict else ():
        # rules read strings defensively, because a string may contain anything
        if finding.about in TYPE_SUBJECTS and selection.record_and_select(finding):
            invalid_paths.update(_find_unreliable_paths(finding, merged.user, strict=True))
    view = schema.create_values_view(schema.fill_removed_defaults(merged.effective))
    facts = Facts(view)
    return CheckResult(
        merged=merged,
        expanded=MergedValues((*sources, *embedded_documents.sources), embedded_documents.values, merged.effective),
        view=view,
        facts=facts,
        findings=tuple(_escalate_yaml_syntax(finding, facts) for finding in findings),
        selection=selection,
        strict=options.strict,
        parsed=embedded.select_valid_yaml(embedded_documents, embedded_findings),
        invalid_paths=frozenset(invalid_paths),
        is_readable=is_for_this_chart and (not loaded.findings or loaded.unreadable_paths is not None),
    )


def find_schema_findings(
    effective: Mapping[str, Any], sources: Sequence[Source], limit: int = MAX_FINDINGS
) -> list[Finding]:
    """Return the schema errors. If the input is not a Consul values file, report that instead."""
    findings = validator.find_schema_errors(effective, sources, limit)
    if findings:
        # imported lazily: valid values are no other program's file
        from chartgen.discovery import other_files

        findings = other_files.summarize_wrong_file(findings, values.merge_sources(sources), sources)
    return [validator.locate_with_hints(finding, sources) for finding in findings]


def run_rules(checked: CheckResult) -> CheckResult:
    """Run the rules, and return the result with their findings added and ignored findings removed.

    Rules that read an invalid value are skipped. All rules are skipped if it is unknown which values could not be read,
    or if the values are for a different chart.
    """
    sources, user, effective = checked.merged
    findings = [*checked.findings]
    if checked.is_readable:
        facts = _prepare_rule_facts(checked)
        rule_results = rules.run_all_rules(facts.values, facts, checked.expanded.sources)
        checked = checked._replace(reads=rule_results.reads, blocking_paths=rule_results.invalid_paths)
        findings = [
            *(_deduplicate_findings(findings, rule_results.findings) if findings else rule_results.findings),
            *report_skipped_rules(rule_results.invalid_paths, findings),
            *string_coercion.check_string_coercion(user, sources),
        ]
        findings += disabled_features.check_disabled_features(
            user, effective, sources, [problem.path for problem in flatten_findings(findings)]
        )
        reported = {finding.path for finding in findings if finding.code == "token-in-extra-config"}
        findings += limit_findings(plain_secrets.check_values_for_secrets(checked.expanded, reported))
    if findings:
        # imported lazily: valid values have no findings
        from chartgen.schema import removed

        findings = removed.summarize_removed_values(findings, sources)
    return checked._replace(
        findings=checked.filter_findings(unexpanded_variables.summarize_unexpanded_variables(findings, user))
    )


def _prepare_rule_facts(checked: CheckResult) -> Facts:
    """Return the `Facts` that rules read, with embedded YAML strings parsed and invalid values marked."""
    if not checked.invalid_paths and not checked.parsed:
        return checked.facts
    complete = schema.fill_removed_defaults(checked.merged.effective)
    written = schema.create_values_view(complete, checked.invalid_paths)
    for path, content in checked.parsed.items():
        complete = tree.replace_value(complete, path, content)
    return Facts(schema.create_values_view(complete, checked.invalid_paths, written.reads), written)


def check_patches_for_secrets(checked: CheckResult, options: Options) -> CheckResult:
    """Return the result with warnings about plaintext secrets in patch files added."""
    return checked.with_findings(
        finding for file in _list_patch_sources(options) for finding in plain_secrets.check_patches_for_secrets(file)
    )


def redact_secrets(checked: CheckResult, options: Options) -> CheckResult:
    """Redact the secrets in the values and patches wherever they appear in the findings."""
    patches = _list_patch_sources(options)
    data = [checked.expanded.user, *(source.data for source in (*checked.merged.sources, *patches))]
    texts = ["\n".join(file.lines) for file in patches]
    return checked._replace(findings=redact_findings(checked.findings, texts, data))


def _list_patch_sources(options: Options) -> list[Source]:
    return [patches.source for patches in options.transforms.patches] if options.transforms is not None else []


def replace_effective_values(checked: CheckResult, effective: dict[str, Any]) -> CheckResult:
    """Return a copy of the result with different effective values for the templates."""
    view = schema.create_values_view(schema.fill_removed_defaults(effective))
    return checked._replace(merged=checked.merged._replace(effective=effective), view=view, facts=Facts(view))


def can_enable_feature(path: KeyPath) -> bool:
    """Return whether the value at `path` is a boolean or a whole section, which may affect every object."""
    return path[-1:] == ("enabled",) or isinstance(tree.get_value(schema.load_defaults(), path), (bool, dict))


def _find_unreliable_paths(finding: Finding, user: Mapping[str, Any], *, strict: bool) -> list[KeyPath]:
    """Return the key paths that rules must not read because of a finding.

    In lenient mode, only rejected values and values of the wrong type count; with `strict`, all invalid values do.
    """
    if not strict:
        return [finding.path] if finding.weight == "refused" or finding.about in TYPE_SUBJECTS else []
    # a mere warning, such as one about a key without effect, invalidates no value
    errors = [error for error in flatten_findings([finding]) if error.weight != "unwise"]
    return [path for error in errors for path in _find_intended_paths(error, user)]


def _find_intended_paths(finding: Finding, user: Mapping[str, Any]) -> list[KeyPath]:
    """Return the key paths that a finding invalidates.

    For a misspelled or misplaced key, these are the paths that the user meant to set.
    """
    if finding.about not in KEY_SUBJECTS:
        return [finding.path]
    subtree, known = tree.get_value(user, finding.path), schema.index_defaults()
    # an empty section sets no values
    if not finding.meant or (subtree in (None, {}) and isinstance(known.get(finding.meant), dict)):
        return []
    intended = [(*finding.meant, *leaf) for leaf in tree.collect_leaves(subtree)]
    return [next((ancestor for ancestor in tree.iter_ancestors(path) if ancestor in known), path) for path in intended]


def _escalate_yaml_syntax(finding: Finding, facts: Facts) -> Finding:
    """Make a YAML syntax finding fatal, even in lenient mode, if Helm inserts the string into a manifest."""
    if finding.code != "yaml-syntax" or not finding.path:
        return finding
    is_templated = templated.format_path_pattern(finding.path) in templated.load_templated_paths()
    breaks_manifest = is_templated and templated.is_value_used(finding.path, facts)
    return replace(finding, weight="refused") if breaks_manifest else finding


def _deduplicate_findings(findings: Sequence[Finding], rule_findings: Sequence[Finding]) -> Iterable[Finding]:
    """Yield the schema and rule findings. If both report the same mistake, keep only the schema's finding.

    A key that a rule also rejects by name gets the rule's code and severity. If the schema and a rule both have an
    expectation for the same value, the rule contributes only its severity.
    """
    # imported lazily: valid values have no findings
    from chartgen.schema import removed

    expectations = {finding.path: finding for finding in rule_findings if finding.expected}
    duplicate_paths = {
        finding.path for finding in findings if finding.about in SCHEMA_SUBJECTS and finding.path in expectations
    }
    findings = [
        replace(finding, weight=expectations[finding.path].weight)
        if finding.about in SCHEMA_SUBJECTS and finding.path in duplicate_paths
        else finding
        for finding in findings
    ]
    rule_findings = [finding for finding in rule_findings if not (finding.expected and finding.path in duplicate_paths)]
    removed_keys = {finding.path: finding for finding in rule_findings if removed.is_removed_value_finding(finding)}
    reported = set()
    for finding in findings:
        removed_path = next((path for path in removed_keys if finding.path[: len(path)] == path), None)
        if removed_path is not None and finding.about in KEY_SUBJECTS and removed_path not in reported:
            reported.add(removed_path)
            yield replace(finding, code=removed_keys[removed_path].code, weight=removed_keys[removed_path].weight)
        else:
            yield finding
    yield from (finding for finding in rule_findings if finding.path not in reported)


def report_skipped_rules(paths: Iterable[KeyPath], findings: Sequence[Finding]) -> Iterable[Finding]:
    """Yield a note that some rules were skipped because the values at `paths` are invalid, if there are any.

    The note neither counts nor names the rules, so that adding a rule does not change the note. If `findings` say
    that a key is misspelled or misplaced, the note names that key as the user wrote it.
    """
    written = {finding.meant: finding.path for finding in flatten_findings(findings) if finding.meant}
    blamed = (next((key for meant, key in written.items() if paths_overlap(path, meant)), path) for path in paths)
    keys = sorted({*map(format_path, blamed)})
    if keys:
        verb = "is" if len(keys) == 1 else "are"
        yield Finding("rules-wait", f"some checks were skipped because {', '.join(keys)} {verb} invalid")


def _unquote_values(effective: dict[str, Any], findings: Iterable[Finding]) -> dict[str, Any]:
    """Convert quoted integers and lists in `effective` to real integers and lists, as the findings' fixes suggest."""
    for fix in (finding.fix for finding in findings if finding.fix):
        if fix.action == "replace" and type(fix.to) in (int, list):
            effective = tree.replace_value(effective, fix.path, fix.to)
    return effective
