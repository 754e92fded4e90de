"""Generate a documentation page for each rule from its docstring and test case, and record the values it reads."""

import json
from functools import partial
from pathlib import Path

from chartgen import rules
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import format_path
from chartgen.findings.kinds import Weight
from chartgen.report import text as text_report
from chartgen.schema import bundled_paths
from chartgen.values import source
from chartgen.values.inputs import LoadedValues
from tools import mesh_pages

CASES = bundled_paths.ROOT / "tests" / "cases" / "rejected"

_SEVERITY_DESCRIPTIONS: dict[Weight, str] = {
    "refused": "Always an error: no chart can be built from these values.",
    "harmful": "An error, or a warning with `--lenient`: the official chart accepts these values, but the release "
    "will not work.",
    "unwise": "A warning: the release will work, but probably not as intended.",
}


def render_rule_page(code: str) -> str:
    """Return a rule's page as Markdown.

    Raise `KeyError` for an unknown rule, and `ValueError` if its test case does not violate the rule.
    """
    weight, rule = rules.index_rules()[code]
    reason = " ".join((rule.__doc__ or "").split())
    text = f"# {code}\n\n{reason}\n\n{_SEVERITY_DESCRIPTIONS[weight]}\n"
    case = CASES / code
    values = case / "values.yaml"
    if values.is_file():
        text += f"\nFor example, these values:\n\n```yaml\n{values.read_text(encoding='utf-8').rstrip()}\n```\n\n"
        reported = _load_expected_report(case)
        if f"[{code}]" not in reported:
            text += f"violate the rule:\n\n```text\n{_report_single_rule(code, values)}\n```\n\n"
            text += "The schema also rejects them, so `chartgen check` reports only the schema's finding:\n\n"
        else:
            text += "produce:\n\n"
        text += f"```text\n{reported.rstrip()}\n```\n"
    for doubtful in sorted(case.glob("doubtful*.yaml")):
        values_text = doubtful.read_text(encoding="utf-8").rstrip()
        text += f"\nThese values may be correct, so they only cause a warning:\n\n```yaml\n{values_text}\n```\n"
    return text


def _load_expected_report(case: Path) -> str:
    """Return a test case's `report.txt`, or compute the report if `make cases` has not written it yet."""
    report = case / "report.txt"
    if report.is_file():
        return report.read_text(encoding="utf-8")
    values = source.read_text((case / "values.yaml").read_bytes(), "values.yaml")
    return text_report.format_findings(pipeline.run_pipeline(LoadedValues((values,)), Options()).findings)


def _report_single_rule(code: str, file: Path) -> str:
    """Run one rule on a values file and return its report, even if the schema rejects the values."""
    values = source.read_text(file.read_bytes(), file.name)
    checked = pipeline.run_pipeline(LoadedValues((values,)), Options(strict=False))
    findings = rules.run_rule(code, checked.view, checked.facts, [values])
    if not findings:
        raise ValueError(f"{file} does not violate the rule {code}")
    return text_report.format_findings(findings).rstrip()


def collect_rule_reads() -> dict[str, list[str]]:
    """Return the values that each rule reads when it runs on its test case."""
    paths_by_rule = {}
    for code in rules.index_rules():
        loaded = pipeline.load_values(CASES / code / "values.yaml")
        checked = pipeline.run_pipeline(loaded, Options(strict=False))
        run = partial(rules.run_rule, code, checked.view, checked.facts, loaded.sources)
        paths_by_rule[code] = sorted(map(format_path, checked.view.reads.track_reads(run)[1]))
    return paths_by_rule


def render_rule_index() -> str:
    """Return the index of all rules as Markdown."""
    rows = []
    for code, (weight, rule) in sorted(rules.index_rules().items()):
        rows.append(f"| [{code}]({code}.md) | {weight} | {' '.join((rule.__doc__ or '').split())} |")
    legend = "\n".join(f"- *{weight}*: {text}" for weight, text in _SEVERITY_DESCRIPTIONS.items())
    return f"# Rules\n\n{legend}\n\n| Rule | Weight | Description |\n|---|---|---|\n" + "\n".join(rows) + "\n"


def generate_files() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root."""
    pages = {f"docs/reference/rules/{code}.md": render_rule_page(code) for code in rules.index_rules()}
    return {
        "docs/reference/rules/README.md": render_rule_index() + mesh_pages.render_check_index(),
        "schema/rule_reads.json": json.dumps(collect_rule_reads(), indent=1) + "\n",
        **pages,
        **mesh_pages.generate_files(),
    }
