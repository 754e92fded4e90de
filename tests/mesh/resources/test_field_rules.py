"""The rules in templates/crds/_rules reject what they should, and nothing close to it."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen.findings import format_path
from chartgen.mesh.checks.resource_fields import FEATURES
from chartgen.mesh.objects import CONSUL_GROUP
from chartgen.mesh.resources import definitions, field_rules
from chartgen.mesh.resources.json_schemas import iter_field_schemas
from tests.support.mesh import check_text, make_installation
from tests.support.resources import ENTERPRISE, format_resource, split_case

CASES = yaml.safe_load(Path(__file__).with_name("field_rules.yaml").read_text(encoding="utf-8"))
KINDS = sorted(path.stem for path in field_rules.RULES_DIRECTORY.glob("[A-Z]*.yaml"))
INSTALLATION = make_installation(ENTERPRISE)
MODIFIERS = {"at", "then", "if", "unless", "needs", "hint", "even-empty", "ignore-case"}
FIELD_LISTS = ("required", "forbidden", "at-least-one", "at-most-one", "exactly-one")


def list_errors(kind: str, spec: str) -> list[str]:
    findings = check_text(format_resource(kind, spec.replace("LONG", "a" * 511)), INSTALLATION)
    return [
        f"{finding.code.removeprefix('resource-')} {format_path(finding.path[1:])}"
        for finding in findings
        if finding.severity == "error" and finding.hint
    ]


@pytest.mark.parametrize(
    ("kind", "case"), [pytest.param(kind, case, id=f"{kind} {case['error']}") for kind in CASES for case in CASES[kind]]
)
def test_rule_rejects_its_case_and_accepts_the_near_miss(kind: str, case: dict[str, str]) -> None:
    failing, near_miss = split_case(case["spec"])
    assert list_errors(kind, failing) == [case["error"]]
    assert list_errors(kind, near_miss) == []


def test_each_rule_has_a_case(monkeypatch: pytest.MonkeyPatch) -> None:
    def identify(rule: field_rules.Rule) -> tuple[int, ...]:
        """Identify a rule by its arguments, which all uses of a shared rule have in common."""
        return tuple(hash(repr(item)) for item in rule.items() if item[0] != "at" or not is_shared(rule))

    def is_shared(rule: field_rules.Rule) -> bool:
        return {**rule, "at": ""} in shared

    def check_and_record(rule: field_rules.Rule, field: Any) -> list[Any]:
        problems = list(check_field(rule, field))
        violated.update([identify(rule)] if problems else [])
        return problems

    rule_sets = field_rules.load_rule_file("_shared").values()
    shared = [{**rule, "at": ""} for rule_set in rule_sets for rules in rule_set.values() for rule in rules]
    violated: set[tuple[int, ...]] = set()
    check_field = field_rules._check_field
    monkeypatch.setattr(field_rules, "_check_field", check_and_record)
    for kind, cases in CASES.items():
        for case in cases:
            list_errors(kind, split_case(case["spec"])[0])
    rules = [rule for kind in KINDS for _, rule in field_rules.list_rules(kind) if "needs" not in rule]
    # test_relations.py covers the rules for names and namespaces
    untested = [rule.get("check", rule) for rule in rules if identify(rule) not in violated]
    assert untested == ["partition-name", "default-namespace"]


@pytest.mark.parametrize("kind", KINDS)
def test_rules_use_known_keywords_and_fields(kind: str) -> None:
    spec = definitions.index_definitions()[CONSUL_GROUP, kind].schemas["v1alpha1"]["properties"]["spec"]
    for _, rule in field_rules.list_rules(kind):
        assert rule.keys() <= {*MODIFIERS, *field_rules.KEYWORDS}, rule
        assert rule.get("needs", "enterprise") in {*FEATURES, "enterprise"}, rule
        target = f"{rule['at']}.{rule.get('then', '')}"
        conditions = [rule[key] for key in ("if", "unless") if key in rule]
        patterns = [
            target,
            *(f"{target.strip('.')}.{name}" for key in FIELD_LISTS for name in rule.get(key, ())),
            *(f"{rule['at']}.{name if isinstance(name, str) else next(iter(name))}" for name in conditions),
        ]
        for pattern in patterns:
            steps = pattern.strip(".").split(".")
            for index, step in enumerate(steps):
                for name in step.split("|"):
                    assert any(iter_field_schemas(spec, ".".join([*steps[:index], name]))), (name, rule)
