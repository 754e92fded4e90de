"""Generate the table of manifest checks, and a page for each check from its docstring and test case."""

import json

from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding
from chartgen.mesh import runner
from chartgen.mesh.check import Check, index_checks
from chartgen.mesh.context import Installation
from chartgen.mesh.loader import load_manifests
from chartgen.report import text as text_report
from chartgen.schema import bundled_paths, consul_versions

CASES = bundled_paths.ROOT / "tests" / "cases" / "mesh"
_SEVERITY_DESCRIPTIONS = {
    "harmful": "An error in manifests that you pass to `chartgen check`. A warning with `--lenient`, or if it depends "
    "on something that chartgen cannot see.",
    "unwise": "A warning: the object will be accepted, but probably not work as intended.",
}


def check_case(code: str, file: str = "manifests.yaml") -> list[Finding]:
    """Return the findings with a code in a file of its test case, for the newest Consul version that has any."""
    values = CASES / code / "values.yaml"
    loaded = pipeline.load_values(values if values.is_file() else {})
    text = (CASES / code / file).read_text(encoding="utf-8")
    for version in reversed(consul_versions.load_supported_versions()):
        target = Options(consul=version).resolve_target(loaded.sources)
        installation = Installation.from_sources(loaded.sources, target)
        if findings := [finding for finding in _check_example(code, text, installation) if finding.code == code]:
            return findings
    return []


def _check_example(code: str, text: str, installation: Installation) -> list[Finding]:
    """Return the findings of manifests, as the resources of the test case's kustomization if it has one."""
    kustomization = CASES / code / "kustomization.yaml"
    files = {"manifests.yaml": text}
    if kustomization.is_file():
        files[kustomization.name] = kustomization.read_text(encoding="utf-8")
    return [
        finding for _, finding in runner.check_groups(load_manifests(files, files.get).groups, installation).findings
    ]


def render_check_page(check: Check) -> str:
    """Return a check's page as Markdown."""
    page = f"# {check.code}\n\n{check.description}\n\n{_SEVERITY_DESCRIPTIONS[check.weight]}\n"
    manifests, values = CASES / check.code / "manifests.yaml", CASES / check.code / "values.yaml"
    if not manifests.is_file():
        return page
    page += f"\nFor example, these manifests:\n\n```yaml\n{manifests.read_text(encoding='utf-8').rstrip()}\n```\n\n"
    if values.is_file():
        page += f"with these values:\n\n```yaml\n{values.read_text(encoding='utf-8').rstrip()}\n```\n\n"
    return page + f"produce:\n\n```text\n{text_report.format_findings(check_case(check.code)).rstrip()}\n```\n"


def render_check_index() -> str:
    """Return the section of the rule index that lists the manifest checks."""
    rows = [
        f"| [{code}]({code}.md) | {check.weight} | {check.description} |\n" for code, check in index_checks().items()
    ]
    return "\n## Manifest checks\n\n| Check | Weight | Description |\n|---|---|---|\n" + "".join(rows)


def generate_files() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root."""
    table = {code: {"weight": check.weight, "text": check.description} for code, check in index_checks().items()}
    pages = {f"docs/reference/rules/{code}.md": render_check_page(check) for code, check in index_checks().items()}
    return {"schema/mesh_checks.json": json.dumps(table, indent=1) + "\n", **pages}
