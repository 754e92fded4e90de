"""Generates docs/rules/, a page for each rule from its docstring and its rejected test case, and what each rule reads."""

import json
from functools import partial
from pathlib import Path

from chartgen import rules
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import dotted
from chartgen.findings.kinds import Weight
from chartgen.report import text as text_report
from chartgen.schema import paths
from chartgen.values import source
from chartgen.values.inputs import Read

CASES = paths.ROOT / "tests" / "cases" / "rejected"

_WEIGHTS: dict[Weight, str] = {
    "refused": "An error in every mode: no chart can be made of these values.",
    "harmful": "An error, or a warning with `--lenient`: the official chart accepts these values, but the installation does "
    "not work.",
    "unwise": "A warning: the installation works, but not as well as it could.",
}


def page(slug: str) -> str:
    """The page of a rule, as Markdown.

    Raises KeyError for an unknown rule, and ValueError if its test case does not break the rule.
    """
    weight, rule = rules.by_slug()[slug]
    reason = " ".join((rule.__doc__ or "").split())
    text = f"# {slug}\n\n{reason}\n\n{_WEIGHTS[weight]}\n"
    case = CASES / slug
    values = case / "values.yaml"
    if values.is_file():
        text += f"\nThese values\n\n```yaml\n{values.read_text(encoding='utf-8').rstrip()}\n```\n\n"
        reported = _expected_report(case)
        if f"[{slug}]" not in reported:
            text += f"break the rule:\n\n```text\n{_own_report(slug, values)}\n```\n\n"
            text += (
                "The schema refuses them too, so `chartgen check` reports them once, with the code of the schema:\n\n"
            )
        else:
            text += "produce\n\n"
        text += f"```text\n{reported.rstrip()}\n```\n"
    for doubtful in sorted(case.glob("doubtful*.yaml")):
        values_text = doubtful.read_text(encoding="utf-8").rstrip()
        text += f"\nThese values may be correct, so they only cause a warning\n\n```yaml\n{values_text}\n```\n"
    return text


def _expected_report(case: Path) -> str:
    """The report that a test expects for the values of a case. `make cases` writes it; a new rule has none yet."""
    report = case / "report.txt"
    if report.is_file():
        return report.read_text(encoding="utf-8")
    read = source.read_text((case / "values.yaml").read_bytes(), "values.yaml")
    return text_report.written(pipeline.check(Read((read,)), Options()).findings)


def _own_report(slug: str, file: Path) -> str:
    """The report of a rule for values that a normal check leaves to the schema."""
    read = source.read_text(file.read_bytes(), file.name)
    checked = pipeline.check(Read((read,)), Options(strict=False))
    found = rules.run(slug, checked.view, checked.facts, [read])
    if not found:
        raise ValueError(f"{file} does not break the rule {slug}")
    return text_report.written(found).rstrip()


def reads() -> dict[str, list[str]]:
    """The settings that each rule reads, as far as it gets with the values of its test case."""
    found = {}
    for slug in rules.by_slug():
        given = pipeline.read(CASES / slug / "values.yaml")
        checked = pipeline.check(given, Options(strict=False))
        run = partial(rules.run, slug, checked.view, checked.facts, given.sources)
        found[slug] = sorted(map(dotted, checked.view.reads.of(run)[1]))
    return found


def index() -> str:
    """The list of all rules, as Markdown."""
    rows = []
    for slug, (weight, rule) in sorted(rules.by_slug().items()):
        rows.append(f"| [{slug}]({slug}.md) | {weight} | {' '.join((rule.__doc__ or '').split())} |")
    kinds = "\n".join(f"- *{weight}*: {text}" for weight, text in _WEIGHTS.items())
    return f"# Rules\n\n{kinds}\n\n| rule | weight | why |\n|---|---|---|\n" + "\n".join(rows) + "\n"


def outputs() -> dict[str, str]:
    """The text of each page, by its path below the root of the project."""
    pages = {f"docs/rules/{slug}.md": page(slug) for slug in rules.by_slug()}
    return {"docs/rules/README.md": index(), "schema/rule_reads.json": json.dumps(reads(), indent=1) + "\n", **pages}
