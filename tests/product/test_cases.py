"""The cases of rejected, accepted and migrated values in tests/cases.

The input is `values.yaml` and the expected output is `report.txt`, which CHARTGEN_UPDATE_CASES=1 rewrites.
"""

import os
from pathlib import Path

import pytest

from chartgen import Rejected, compile, rules
from chartgen.findings import format_path
from chartgen.report import text as text_report
from chartgen.rewrite import fix
from chartgen.rewrite.migrate import migrate_values_text
from chartgen.values import source
from tests.support import engine
from tests.support.checked import check_sources
from tests.support.paths import CASES

REJECTED = sorted(path for path in (CASES / "rejected").iterdir() if path.is_dir())
ACCEPTED = sorted((CASES / "accepted").iterdir())
MIGRATED = sorted((CASES / "migrated").iterdir())
CHART_VERSIONS = {"2018": "0.2.0", "2019": "0.13.0", "2020": "0.19.0", "2021": "0.36.0", "2022": "0.49.0"}


def _find_case_files(pattern: str) -> list[Path]:
    return sorted((CASES / "rejected").glob(f"*/{pattern}"))


UPDATE = bool(os.environ.get("CHARTGEN_UPDATE_CASES"))


def format_report(folder: Path) -> str:
    """Return the text report for a case, as if run from its directory."""
    text = (folder / "values.yaml").read_bytes()
    try:
        read = source.read_text(text, "values.yaml")
        return text_report.format_findings(check_sources([read]).findings)
    except Rejected as rejected:
        return text_report.format_findings(rejected.diagnostics)


@pytest.mark.parametrize("folder", REJECTED, ids=lambda path: path.name)
def test_report_matches_the_case(folder: Path) -> None:
    told = format_report(folder)
    expected = folder / "report.txt"
    if UPDATE:
        expected.write_text(told, encoding="utf-8")
    assert told == expected.read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("slug", sorted(rules.index_rules()))
def test_every_rule_has_a_rejected_case(slug: str) -> None:
    """Check in lenient mode, because the schema may reject the same values first."""
    weight, rule = rules.index_rules()[slug]
    read = source.read_text((CASES / "rejected" / slug / "values.yaml").read_bytes(), "values.yaml")
    result = check_sources([read], strict=False)
    found = {one.code: one.severity for one in result.findings}
    if slug not in found:
        contradiction, *_ = rule(result.view, result.facts)
        found[slug] = next(
            one.severity
            for one in result.findings
            if format_path(one.path) == contradiction.paths[0] and one.code.startswith("bad-")
        )
    assert found[slug] == ("error" if weight == "refused" else "warning")


def test_every_near_miss_belongs_to_a_rule() -> None:
    beside = {path.parent.name for path in _find_case_files("near-miss*.yaml")}
    assert len(beside) > 50 and beside <= rules.index_rules().keys()


@pytest.mark.slow
@pytest.mark.parametrize(
    "path", _find_case_files("near-miss*.yaml"), ids=lambda path: f"{path.parent.name}-{path.stem}"
)
def test_near_miss_does_not_trigger_the_rule(path: Path) -> None:
    """The rule must have run."""
    result = check_sources([source.read_text(path.read_bytes(), path.name)], strict=False)
    assert path.parent.name in result.reads
    assert path.parent.name not in {one.code for one in result.findings}


@pytest.mark.parametrize("path", _find_case_files("doubtful*.yaml"), ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_doubtful_values_compile_with_a_warning(path: Path) -> None:
    result = check_sources([source.read_text(path.read_bytes(), path.name)])
    assert {one.code: one.severity for one in result.findings}[path.parent.name] == "warning"
    assert "error" not in {one.severity for one in result.findings}


@pytest.mark.slow
@pytest.mark.parametrize("folder", MIGRATED, ids=lambda path: path.name)
def test_migration_matches_the_case_and_is_idempotent(folder: Path) -> None:
    """Old values become `migrated.yaml`, and `report.txt` lists the changes and the remaining findings."""
    since = CHART_VERSIONS.get(folder.name)
    after, done, left = migrate_values_text(
        fix.read_values_text(str(folder / "values.yaml")), "values.yaml", since=since
    )
    told = "".join(f"done: {one.message}; {one.hint}\n" for one in done) + "\n" + text_report.format_findings(left)
    for name, text in (("migrated.yaml", after), ("report.txt", told)):
        if UPDATE:
            (folder / name).write_text(text, encoding="utf-8")
        assert text == (folder / name).read_text(encoding="utf-8")
    again, done, _ = migrate_values_text(after, "values.yaml", since=since)
    assert (again, done) == (after, [])


@pytest.mark.slow
@pytest.mark.parametrize("file", ACCEPTED, ids=lambda path: path.stem)
def test_realistic_values_have_no_findings(file: Path, tmp_path: Path) -> None:
    """Helm also renders the compiled chart."""
    assert check_sources([source.read_file(str(file))]).findings == ()
    assert engine.render_objects(compile(file).write(tmp_path))


@pytest.mark.parametrize(
    ("text", "strict", "lenient"),
    [
        ("client: {enabled: \"false\"}\n", ["bad-enum"], ["bad-enum"]),
        ("meshGateway: {enabled: true, wanAddress: {source: static}}\n", ["bad-enum"], ["bad-enum"]),
        ("server: {enterpriseLicense: null}\n", ["removed-value"], ["removed-value"]),
        ("server: {enterpriseLicense: {secretName: null}}\n", ["removed-server-license-key"], ["removed-server-license-key"]),
        ("global: {imagePullPolicy: Sometimes}\n", ["bad-enum"], ["bad-enum"]),
        ("other: {resources: {requests: x, limits: [1]}}\n", ["unknown-key"], ["unknown-key"]),
        ("\"\": 1\n", ["unknown-key"], ["unknown-key"]),
    ],
)  # fmt: skip
def test_mistake_is_reported_once_in_both_modes(text: str, strict: list[str], lenient: list[str]) -> None:
    read = source.read_text(text, "values.yaml")
    for mode, expected in ((True, strict), (False, lenient)):
        told = [one for one in check_sources([read], strict=mode).findings if one.severity != "note"]
        assert [one.code for one in told] == expected


@pytest.mark.parametrize(("on", "severity"), [("true", "error"), ("false", "warning")])
def test_invalid_pull_policy_is_rejected_only_with_pods(on: str, severity: str) -> None:
    """Helm installs the official chart if no pod uses the policy."""
    text = f"global: {{enabled: {on}, imagePullPolicy: Sometimes}}\nconnectInject: {{enabled: false}}\ntests: {{enabled: false}}\n"
    found = check_sources([source.read_text(text, "values.yaml")], strict=False).findings
    assert severity in {one.severity for one in found}
    assert any(one.severity == "error" for one in found) == (severity == "error")
