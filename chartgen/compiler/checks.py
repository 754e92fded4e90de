"""Checks values before they are rendered: against the schema, then against the rules."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen import rules, schema
from chartgen.adjust import Alterations
from chartgen.chart import Chart
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selector, selector
from chartgen.findings import Finding, Path, bounded, dotted, in_mode, single
from chartgen.rules import numbers_as_text, plain_secrets, switched_off
from chartgen.schema import (
    install_time,
    kube_version,
    removed,
    schema_errors,
    templated,
    text_values,
    unfilled,
    validator,
)
from chartgen.schema.facts import Facts
from chartgen.secrets.findings import redact_findings
from chartgen.values import Merged, tree
from chartgen.values.inputs import Read
from chartgen.values.reads import Section
from chartgen.values.source import Source

# findings about values that have a different type than templates and rules expect
WRONG_TYPE = ("type", "entry")
# … and all that the schema says of one value
CHECKED_BY_SCHEMA = (*WRONG_TYPE, "value")


class Checked(NamedTuple):
    """Values that were checked, and everything that is wrong with them.

    `merged` has the texts that contain YAML as data, too (`opened`). `view` and `facts` are what templates read. `reads` are the
    paths that each rule read, by its slug. `wrong` are the paths of the values that are set aside, and `waited_for` those that
    rules wait for. `is_readable` is false if nobody can tell which values the user meant, so that nothing follows from them.
    `old_names` are the images that `alterations` give other names to, by their new names. `chart` is there if the values have no
    errors. `parsed` has the content of each valid YAML string, by its path.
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
        """The same with more findings, as far as they are reported."""
        return self._replace(findings=(*self.findings, *self.reported(findings)))

    def reported(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """The findings that are not ignored, with their severities in the mode of this check."""
        return in_mode(filter(self.selection.counts, findings), strict=self.strict)


def against_schema(merged: Merged, given: Read, options: Options) -> Checked:
    """Finds wrong names and types, also in text that contains YAML, and sets these values aside.

    The result also has the findings that are ignored, because `against_rules` joins some of them with those of rules.
    """
    sources = merged.sources
    selection = selector(options.selection, sources)
    by_schema = validator.check(merged.effective, sources)
    is_ours = all(finding.about != "other file" for finding in by_schema)
    texts = text_values.opened(merged.user, merged.effective, sources)
    in_texts = text_values.check(texts, sources) if is_ours else []
    findings = [
        # what cannot be read, or is no setting, explains most of what follows, so it comes first
        *kube_version.findings(options.kube_version),
        *install_time.unknown(options.late),
        *given.findings,
        *(warning for source in sources for warning in source.warnings),
        *by_schema,
        *in_texts,
    ]
    if not options.strict:
        merged = merged._replace(effective=_unquoted(merged.effective, findings))
    aside = {*(given.unread or ())}
    for finding in by_schema:
        aside |= {*_in_doubt(finding, merged.user, strict=options.strict and selection.counts(finding))}
    for finding in in_texts if options.strict else ():
        # rules read text with care: it may contain anything
        if finding.about in WRONG_TYPE and selection.counts(finding):
            aside |= {*_in_doubt(finding, merged.user, strict=True)}
    view = schema.view(schema.complete(merged.effective))
    facts = Facts(view)
    return Checked(
        merged=merged,
        opened=Merged((*sources, *texts.sources), texts.values, merged.effective),
        view=view,
        facts=facts,
        findings=tuple(_refused_as_text(finding, facts) for finding in findings),
        selection=selection,
        strict=options.strict,
        parsed=text_values.select_valid_yaml(texts, in_texts),
        wrong=frozenset(aside),
        is_readable=is_ours and (not given.findings or given.unread is not None),
    )


def against_rules(found: Checked) -> Checked:
    """Adds the findings of the rules, and leaves out all findings that are ignored.

    The rules that read a wrong value wait. All rules wait if nobody can tell which values could not be read, or if the values
    are for a different chart.
    """
    sources, user, effective = found.merged
    findings = [*found.findings]
    if found.is_readable:
        facts = _prepare_rule_facts(found)
        judged = rules.check(facts.values, facts, found.opened.sources)
        found = found._replace(reads=judged.reads, waited_for=judged.waiting)
        findings = [*_once(findings, judged.findings), *_waiting(judged.waiting), *numbers_as_text.check(user, sources)]
        findings += switched_off.check(user, effective, sources, [each.path for each in single(findings)])
        reported = {finding.path for finding in findings if finding.code == "token-in-extra-config"}
        findings += bounded(plain_secrets.check_values(found.opened, reported))
    return found._replace(findings=found.reported(unfilled.summarized(removed.summarized(findings, sources), user)))


def _prepare_rule_facts(checked: Checked) -> Facts:
    """Return the values as rules read them: with YAML strings as data, and with invalid values set aside."""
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
    """What was checked, with other effective values for the templates."""
    view = schema.view(schema.complete(effective))
    return found._replace(merged=found.merged._replace(effective=effective), view=view, facts=Facts(view))


def _in_doubt(finding: Finding, user: Mapping[str, Any], *, strict: bool) -> list[Path]:
    """The settings whose values nobody can trust after a finding.

    These are values of a wrong type, and if `strict` all wrong ones.
    """
    if not strict:
        return [finding.path] if finding.weight == "refused" or finding.about in WRONG_TYPE else []
    # a setting that changed nothing was meant to change nothing
    wrong = [each for each in single([finding]) if each.weight != "unwise"]
    return [path for each in wrong for path in _meant(each, user)]


def _meant(finding: Finding, user: Mapping[str, Any]) -> list[Path]:
    """The settings that a wrong value belongs to. For a wrong key, these are the ones that the values below it were meant for."""
    if finding.about not in schema_errors.ABOUT_KEYS:
        return [finding.path]
    below, known = tree.at(user, finding.path), schema.leaves()
    # a section without a value sets none
    if not finding.meant or (below in (None, {}) and isinstance(known.get(finding.meant), dict)):
        return []
    meant = [(*finding.meant, *leaf) for leaf in tree.leaves(below)]
    return [next((each for each in tree.upwards(path) if each in known), path) for path in meant]


def _refused_as_text(finding: Finding, facts: Facts) -> Finding:
    """Text that is no YAML is refused in each mode if Helm would put it into a manifest."""
    if finding.code != "yaml-syntax" or not finding.path:
        return finding
    stops = templated.setting(finding.path) in templated.paths() and templated.is_used(finding.path, facts)
    return finding._replace(weight="refused") if stops else finding


def _once(findings: Sequence[Finding], by_rules: Sequence[Finding]) -> Iterable[Finding]:
    """All findings, each mistake once and in the words of the schema.

    A key that a rule refuses by name, too, has the rule's code and weight. Where schema and rule expect something of the same
    value, the rule gives only its weight.
    """
    expecting = {finding.path: finding for finding in by_rules if finding.expected}
    twice = {finding.path for finding in findings if finding.about in CHECKED_BY_SCHEMA and finding.path in expecting}
    findings = [
        finding._replace(weight=expecting[finding.path].weight)
        if finding.about in CHECKED_BY_SCHEMA and finding.path in twice
        else finding
        for finding in findings
    ]
    by_rules = [finding for finding in by_rules if not (finding.expected and finding.path in twice)]
    refused = {finding.path: finding for finding in by_rules if removed.is_about(finding)}
    reported = set()
    for finding in findings:
        above = next((path for path in refused if finding.path[: len(path)] == path), None)
        if above is None or finding.about not in schema_errors.ABOUT_KEYS:
            yield finding
        elif above not in reported:
            reported.add(above)
            yield finding._replace(code=refused[above].code, weight=refused[above].weight)
        else:
            yield finding
    yield from (finding for finding in by_rules if finding.path not in reported)


def _waiting(waiting: Iterable[Path]) -> Iterable[Finding]:
    """One finding that says which rules did not run and why. It counts and names no rules, so that a new rule does not change it."""
    values = sorted(map(dotted, waiting))
    if values:
        until = "it is right" if len(values) == 1 else "they are right"
        yield Finding("rules-wait", f"the rules that read {', '.join(values)} wait until {until}")


def _unquoted(effective: dict[str, Any], findings: Iterable[Finding]) -> dict[str, Any]:
    """`effective` with numbers and lists in place of those in quotes: no program could read them as text."""
    for change in (finding.fix for finding in findings if finding.fix):
        if change.action == "replace" and type(change.to) in (int, list):
            effective = tree.replaced(effective, change.path, change.to)
    return effective
