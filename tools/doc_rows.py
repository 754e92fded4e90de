"""Add missing rows to the tables of components, report formats and runbooks in docs/. Existing rows may be reworded."""

import re
from collections.abc import Mapping
from importlib import import_module

from chartgen import runbooks
from chartgen.render import components
from chartgen.report.formats import FORMATS
from chartgen.schema import bundled_paths


def insert_missing_rows(page: str, rows: Mapping[str, str]) -> str:
    """Append the missing `rows` to a page's table. `rows` maps the name in each row to its Markdown."""
    lines = page.splitlines(keepends=True)
    positions = {name: position for position, line in enumerate(lines) for name in rows if f"| `{name}` |" in line}
    insert_at = max(positions.values()) + 1
    lines[insert_at:insert_at] = [f"{row}\n" for name, row in rows.items() if name not in positions]
    return "".join(lines)


def _format_component_row(component: components.Component) -> str:
    text = (bundled_paths.TEMPLATES / component.name / "component.yaml").read_text(encoding="utf-8")
    description = text.partition("\n")[0].removeprefix("# ").rstrip(".")
    return f"| `{component.name}` | {description} | `{component.when.replace('values.', '')}` | |"


def _format_report_row(name: str) -> str:
    description = (import_module(f"chartgen.report.{name}").__doc__ or "").partition("\n")[0]
    return f"| `{name}` | {description.rstrip('.')} |"


def _format_runbook_row(name: str) -> str:
    page = (bundled_paths.TEMPLATES / "_runbooks" / f"{name}.md.j2").read_text(encoding="utf-8")
    title = re.search(r'set title = "(.*)"', page)
    return f"| {title[1] if title else ''} | `{name}` |"


def generate_files() -> dict[str, str]:
    """Return the updated pages on components, report formats and runbooks, by path relative to the project root."""
    rows = {
        "docs/reference/components.md": {
            item.name: _format_component_row(item) for item in components.load_components()
        },
        "docs/reference/findings.md": {name: _format_report_row(name) for name in FORMATS},
        "docs/guides/runbooks.md": {name: _format_runbook_row(name) for name in runbooks.list_runbook_names()},
    }
    return {
        file: insert_missing_rows((bundled_paths.ROOT / file).read_text(encoding="utf-8"), item)
        for file, item in rows.items()
    }
