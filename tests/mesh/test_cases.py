"""Each manifest check has an example in tests/cases/mesh, which its page shows."""

from chartgen import rules
from chartgen.findings.kinds import KINDS
from chartgen.mesh.check import index_checks
from tools.mesh_pages import CASES, check_case


def test_each_check_reports_its_example_with_a_hint() -> None:
    assert sorted(case.parent.name for case in CASES.glob("*/manifests.yaml")) == [*index_checks()]
    for code in index_checks():
        findings = check_case(code)
        assert findings, code
        assert all(finding.hint and finding.spans[0].line for finding in findings), code


def test_near_misses_pass() -> None:
    assert [case for case in CASES.glob("*/near-miss.yaml") if check_case(case.parent.name, case.name)] == []


def test_codes_are_unique_and_described() -> None:
    assert index_checks().keys().isdisjoint({*KINDS, *rules.index_rules()})
    assert all(check.description.endswith(".") for check in index_checks().values())
