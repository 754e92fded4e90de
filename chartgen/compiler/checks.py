"""Validate values before rendering: first against the schema, then against the rules."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen import rules, schema, values
from chartgen.chart import Chart
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selector, selector
from chartgen.discovery import other_files
from chartgen.findings import MAX_FINDINGS, Finding, Path, bounded, dotted, in_mode, single
from chartgen.kubernetes import kube_version
from chartgen.rules import disabled_features, plain_secrets, string_coercion
from chartgen.schema import removed, templated
from chartgen.schema.facts import Facts
from chartgen.secrets.findings import redact_findings
from chartgen.transforms import Alterations
from chartgen.validation import embedded as text_values
from chartgen.validation import install_time, schema_errors, unexpanded_variables, validator
from chartgen.values import Merged, tree
from chartgen.values.access_tracking import Section
from chartgen.values.inputs import Read
from chartgen.values.source import Source

# findings about values that have a different type than templates and rules expect
WRONG_TYPE = ("type", "entry")
# those, plus all other schema findings about a single value
CHECKED_BY_SCHEMA = (*WRONG_TYPE, "value")


class Checked(NamedTuple):
    """Validated values and their findings.

    `opened` is `merged` with embedded YAML strings parsed into data, and `parsed` has the content of each valid YAML
    string, by path. `view` and `facts` are what templates read. `reads` has the paths that each rule read, by code.

    `wrong` has the paths of the invalid values, and `waited_for` those that caused rules to be skipped. `is_readable`
    is false if the intended values cannot be determined, so that no conclusions can be drawn from them.

    `old_names` maps each image renamed by `alterations` to its original names. `chart` is set if there are no errors.
    """

    merged: Merged
    opened: Merged
    view: Section
    facts: Facts
    findings: tuple[Finding, ...]
    selection: Selector
    strict: bool
    parsed: Mapping[Path, Any] = {}
    reads: Mapping[str, frozenset[Path]] = {}
    wrong: frozenset[Path] = frozenset()
    waited_for: frozenset[Path] = frozenset()
    is_readable: bool = True
    alterations: Alterations | None = None
    old_names: Mapping[str, tuple[str, ...]] = {}
    chart: Chart | None = None

    def adding(self, findings: Iterable[Finding]) -> "Checked":
        """Return a copy with the given findings appended, except ignored ones."""
        return self._replace(findings=(*self.findings, *self.reported(findings)))

    def reported(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """Return the findings that are not ignored, with their severities for strict or lenient mode."""
        return in_mode(filter(self.selection.counts, findings), strict=self.strict)


def against_schema(merged: Merged, given: Read, options: Options) -> Checked:
    """Validate keys and types, including those in embedded YAML, and mark the invalid values.

    The result still includes ignored findings, because `against_rules` merges some of them with rule findings.
    """
    sources = merged.sources
    selection = selector(options.selection, sources)
    schema_findings = find_schema_findings(merged.effective, sources)
    is_for_this_chart = all(finding.about != "other file" for finding in schema_findings)
    embedded = text_values.opened(merged.user, merged.effective, sources)
    embedded_findings = text_values.check(embedded, sources) if is_for_this_chart else []
    findings = [
        # read errors and unknown flag values explain most of what follows, so they come first
        *kube_version.findings(options.kube_version),
        *install_time.unknown(options.late),
        *given.findings,
        *(warning for source in sources for warning in source.warnings),
        *schema_findings,
        *embedded_findings,
    ]
    if not options.strict:
        merged = merged._replace(effective=_unquote_values(merged.effective, findings))
    invalid_paths = {*(given.unread or ())}
    for finding in schema_findings:
        invalid_paths |= {
            *_find_unreliable_paths(finding, merged.user, strict=options.strict and selection.counts(finding))
        }
    for finding in embedded_findings if options.strict else ():
        # rules read strings defensively, because a string may contain anything
        if finding.about in WRONG_TYPE and selection.counts(finding):
            invalid_paths |= {*_find_unreliable_paths(finding, merged.user, strict=True)}
    view = schema.view(schema.complete(merged.effective))
    facts = Facts(view)
    return Checked(
        merged=merged,
        opened=Merged((*sources, *embedded.sources), embedded.values, merged.effective),
        view=view,
        facts=facts,
        findings=tuple(_escalate_yaml_syntax(finding, facts) for finding in findings),
        selection=selection,
        strict=options.strict,
        parsed=text_values.select_valid_yaml(embedded, embedded_findings),
        wrong=frozenset(invalid_paths),
        is_readable=is_for_this_chart and (not given.findings or given.unread is not None),
    )


def find_schema_findings(
    effective: Mapping[str, Any], sources: Sequence[Source], limit: int = MAX_FINDINGS
) -> list[Finding]:
    """Return the schema errors, or only their root cause if the input is not a Consul values file."""
    findings = validator.find_schema_errors(effective, sources, limit)
    if findings:
        findings = other_files.summarized(findings, values.layer(sources), sources)
    return [validator.locate_with_hints(finding, sources) for finding in findings]


def against_rules(found: Checked) -> Checked:
    """Add the findings of the rules, and drop all ignored findings.

    Rules that read an invalid value are skipped. All rules are skipped if it is unknown which values could not be read,
    or if the values are for a different chart.
    """
    sources, user, effective = found.merged
    findings = [*found.findings]
    if found.is_readable:
        facts = _prepare_rule_facts(found)
        rule_results = rules.check(facts.values, facts, found.opened.sources)
        found = found._replace(reads=rule_results.reads, waited_for=rule_results.waiting)
        findings = [
            *_deduplicate(findings, rule_results.findings),
            *_waiting(rule_results.waiting),
            *string_coercion.check(user, sources),
        ]
        findings += disabled_features.check(user, effective, sources, [problem.path for problem in single(findings)])
        reported = {finding.path for finding in findings if finding.code == "token-in-extra-config"}
        findings += bounded(plain_secrets.check_values(found.opened, reported))
    return found._replace(
        findings=found.reported(unexpanded_variables.summarized(removed.summarized(findings, sources), user))
    )


def _prepare_rule_facts(checked: Checked) -> Facts:
    """Return the values as rules read them: with YAML strings parsed and invalid values marked."""
    if not checked.wrong and not checked.parsed:
        return checked.facts
    complete = schema.complete(checked.merged.effective)
    written = schema.view(complete, checked.wrong)
    for path, content in checked.parsed.items():
        complete = tree.replaced(complete, path, content)
    return Facts(schema.view(complete, checked.wrong, written.reads), written)


def check_patches(checked: Checked, options: Options) -> Checked:
    """Add the warnings about secrets in patches files."""
    return checked.adding(finding for file in _list_patches(options) for finding in plain_secrets.check_patches(file))


def redact_secrets(checked: Checked, options: Options) -> Checked:
    """Remove the secrets of all values and patches from the findings."""
    patches = _list_patches(options)
    data = [checked.opened.user, *(source.data for source in (*checked.merged.sources, *patches))]
    texts = ["\n".join(file.lines) for file in patches]
    return checked._replace(findings=redact_findings(checked.findings, texts, data))


def _list_patches(options: Options) -> list[Source]:
    return [patches.source for patches in options.alterations.patches] if options.alterations is not None else []


def with_values(found: Checked, effective: dict[str, Any]) -> Checked:
    """Return a copy of the result with different effective values for the templates."""
    view = schema.view(schema.complete(effective))
    return found._replace(merged=found.merged._replace(effective=effective), view=view, facts=Facts(view))


def _find_unreliable_paths(finding: Finding, user: Mapping[str, Any], *, strict: bool) -> list[Path]:
    """Return the paths whose values a finding makes unreliable.

    In lenient mode, only rejected values and values of the wrong type count; with `strict`, all invalid values do.
    """
    if not strict:
        return [finding.path] if finding.weight == "refused" or finding.about in WRONG_TYPE else []
    # a mere warning, such as one about a key without effect, invalidates no value
    errors = [error for error in single([finding]) if error.weight != "unwise"]
    return [path for error in errors for path in _find_intended_paths(error, user)]


def _find_intended_paths(finding: Finding, user: Mapping[str, Any]) -> list[Path]:
    """Return the path of an invalid value or, for a wrong key, the paths that the values under it were meant for."""
    if finding.about not in schema_errors.ABOUT_KEYS:
        return [finding.path]
    subtree, known = tree.at(user, finding.path), schema.leaves()
    # an empty section sets no values
    if not finding.meant or (subtree in (None, {}) and isinstance(known.get(finding.meant), dict)):
        return []
    intended = [(*finding.meant, *leaf) for leaf in tree.leaves(subtree)]
    return [next((ancestor for ancestor in tree.upwards(path) if ancestor in known), path) for path in intended]


def _escalate_yaml_syntax(finding: Finding, facts: Facts) -> Finding:
    """Reject a string with invalid YAML even in lenient mode if Helm would insert it into a manifest."""
    if finding.code != "yaml-syntax" or not finding.path:
        return finding
    breaks_manifest = templated.setting(finding.path) in templated.paths() and templated.is_used(finding.path, facts)
    return replace(finding, weight="refused") if breaks_manifest else finding


def _deduplicate(findings: Sequence[Finding], rule_findings: Sequence[Finding]) -> Iterable[Finding]:
    """Yield schema and rule findings, reporting each mistake once and in the schema's wording.

    A key that a rule also rejects by name gets the rule's code and severity. If the schema and a rule both have an
    expectation for the same value, the rule contributes only its severity.
    """
    expectations = {finding.path: finding for finding in rule_findings if finding.expected}
    duplicate_paths = {
        finding.path for finding in findings if finding.about in CHECKED_BY_SCHEMA and finding.path in expectations
    }
    findings = [
        replace(finding, weight=expectations[finding.path].weight)
        if finding.about in CHECKED_BY_SCHEMA and finding.path in duplicate_paths
        else finding
        for finding in findings
    ]
    rule_findings = [finding for finding in rule_findings if not (finding.expected and finding.path in duplicate_paths)]
    removed_keys = {finding.path: finding for finding in rule_findings if removed.is_about(finding)}
    reported = set()
    for finding in findings:
        removed_path = next((path for path in removed_keys if finding.path[: len(path)] == path), None)
        if removed_path is None or finding.about not in schema_errors.ABOUT_KEYS:
            yield finding
        elif removed_path not in reported:
            reported.add(removed_path)
            yield replace(finding, code=removed_keys[removed_path].code, weight=removed_keys[removed_path].weight)
        else:
            yield finding
    yield from (finding for finding in rule_findings if finding.path not in reported)


def _waiting(paths: Iterable[Path]) -> Iterable[Finding]:
    """Yield one finding that lists the invalid values that caused rules to be skipped.

    It neither counts nor names the rules, so that adding a rule does not change it.
    """
    keys = sorted(map(dotted, paths))
    if keys:
        verb = "is" if len(keys) == 1 else "are"
        yield Finding("rules-wait", f"some checks were skipped because {', '.join(keys)} {verb} invalid")


def _unquote_values(effective: dict[str, Any], findings: Iterable[Finding]) -> dict[str, Any]:
    """Replace quoted integers and lists in `effective` with real ones, because no program accepts them as strings."""
    for fix in (finding.fix for finding in findings if finding.fix):
        if fix.action == "replace" and type(fix.to) in (int, list):
            effective = tree.replaced(effective, fix.path, fix.to)
    return effective
