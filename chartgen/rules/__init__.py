"""Rules that detect contradictory values. Each rule can read all values, and yields findings."""

from collections.abc import Mapping, Sequence
from functools import cache, partial
from typing import NamedTuple

from chartgen import bundle, values
from chartgen.findings import Finding, KeyPath, limit_findings
from chartgen.findings.kinds import KINDS, FindingKind, Weight
from chartgen.rules import (
    agents,
    autoscaling,
    consul_versions,
    datacenters,
    images,
    kubernetes,
    mesh,
    monitoring,
    proxies,
    removed_keys,
    security,
    servers,
    templates,
    unused,
)
from chartgen.rules.rule import Rule, RuleFinding, get_module_rules
from chartgen.schema import bundled_paths
from chartgen.schema.facts import Facts
from chartgen.validation import embedded
from chartgen.values.access_tracking import InvalidValueError, Section
from chartgen.values.source import Source

# rules run in this order
_RULE_MODULES = (
    removed_keys,
    templates,
    servers,
    agents,
    security,
    datacenters,
    mesh,
    monitoring,
    autoscaling,
    kubernetes,
    images,
    consul_versions,
    proxies,
    unused,
)


@cache
def index_finding_kinds() -> Mapping[str, FindingKind]:
    """Return the kinds in `KINDS` and one kind per rule and manifest check, keyed and sorted by finding code."""
    no_effect_rules = get_module_rules(unused)
    rule_kinds = [
        FindingKind(
            code, weight, "no effect" if code in no_effect_rules else "chart", " ".join((rule.__doc__ or "").split())
        )
        for code, (weight, rule) in index_rules().items()
    ]
    return {kind.code: kind for kind in sorted((*KINDS.values(), *rule_kinds, *index_manifest_checks().values()))}


@cache
def index_manifest_checks() -> Mapping[str, FindingKind]:
    """Return the kinds of the checks in `chartgen.mesh`, from a generated table that spares importing them."""
    return {code: FindingKind(code, about="object", **row) for code, row in bundle.load_table("mesh_checks").items()}


def has_rule_page(code: str) -> bool:
    """Return whether a finding code has a page in the documentation."""
    return code in index_rules() or code in index_manifest_checks()


def load_finding_page(code: str) -> str:
    """Return the Markdown documentation of a finding code. The page of a rule includes an example."""
    if has_rule_page(code):
        return (bundled_paths.RULE_PAGES / f"{code}.md").read_text(encoding="utf-8")
    return f"# {code}\n\n{index_finding_kinds()[code].text}\n"


@cache
def index_rules() -> dict[str, tuple[Weight, Rule]]:
    """Return the (weight, rule function) pair of every rule, by finding code."""
    return {code: entry for module in _RULE_MODULES for code, entry in get_module_rules(module).items()}


class RuleResults(NamedTuple):
    """The result of running all rules."""

    findings: tuple[Finding, ...]
    # the key paths that each rule read, by finding code
    reads: Mapping[str, frozenset[KeyPath]]
    # the paths of the invalid values that caused rules to be skipped
    invalid_paths: frozenset[KeyPath]


def run_all_rules(values: Section, facts: Facts, sources: Sequence[Source]) -> RuleResults:
    """Run all rules on the effective `values`.

    A rule that reads an invalid value is skipped, because its result would depend on that value.
    """
    findings: list[Finding] = []
    reads: dict[str, frozenset[KeyPath]] = {}
    invalid_paths: set[KeyPath] = set()
    for code in index_rules():
        try:
            rule_findings, reads[code] = values.reads.track_reads(partial(run_rule, code, values, facts, sources))
            findings += rule_findings
        except InvalidValueError as skipped:
            invalid_paths.add(skipped.path)
    return RuleResults(tuple(limit_findings(findings)), reads, frozenset(invalid_paths))


def run_rule(code: str, values: Section, facts: Facts, sources: Sequence[Source]) -> list[Finding]:
    """Run one rule and return its findings. Raise `InvalidValueError` if it reads a value that is marked invalid."""
    weight, rule = index_rules()[code]
    return [_make_finding(code, rule_finding, weight, sources) for rule_finding in rule(values, facts)]


def _make_finding(code: str, rule_finding: RuleFinding, weight: Weight, sources: Sequence[Source]) -> Finding:
    """Convert a `RuleFinding` to a `Finding`, resolving its key paths to source locations."""
    paths = [tuple(path.split(".")) if isinstance(path, str) else path for path in rule_finding.paths]
    spans = tuple(dict.fromkeys(span for path in paths for span in values.find_key_spans(path, sources, exact=True)))
    if not spans:
        spans = next((ancestor_spans for path in paths if (ancestor_spans := values.find_key_spans(path, sources))), ())
    if rule_finding.offset is not None:
        spans = embedded.locate_string_offset(paths[0], rule_finding.offset, sources) or spans
    return Finding(
        code,
        rule_finding.message,
        "unwise" if rule_finding.is_uncertain and weight == "harmful" else weight,
        paths[0],
        spans,
        expected=rule_finding.expected,
        hint=rule_finding.hint,
    )
