"""Convert `schema/_removed.yaml` to the JSON that chartgen reads, and to a page in `docs/`."""

import json
from collections.abc import Mapping
from typing import Any

from ruamel.yaml import YAML

from chartgen import schema
from chartgen.findings import dotted
from chartgen.schema import bundled_paths, chart_versions
from chartgen.values import tree


def build() -> str:
    """Return the content of `schema/removed.json`, generated from `schema/_removed.yaml`."""
    removed_values = YAML(typ="safe").load(bundled_paths.SCHEMA / "_removed.yaml")
    return json.dumps(removed_values, indent=1, ensure_ascii=False, sort_keys=True) + "\n"


def page(removed_values: Mapping[str, Mapping[str, Any]]) -> str:
    """Return the content of `docs/reference/removed-values.md`: removed values with their replacements, and changed defaults."""
    lines = [
        "# Removed values",
        "",
        "<!-- made by `make generate` from schema/_removed.yaml: edit there -->",
        "",
        "These values exist in earlier versions of the official chart, but not in 2.0.3. Keep them for as long as you deploy such a",
        "version. `chartgen migrate --from CHART_VERSION values.yaml` converts them where it can, and lists the others. An entry also",
        "applies to the values below it.",
    ]
    section = ""
    for name, entry in removed_values.items():
        if name.split(".")[0] != section:
            section = name.split(".")[0]
            lines += [
                "",
                f"## {section}",
                "",
                "| value | last in | reason | today |",
                "|---|---|---|---|",
            ]
        replacement = entry.get("today") or f"set `{entry['to']}`"
        lines.append(f"| `{name}` | {entry['last']} | {entry['why']} | {replacement} |")
    lines += [
        "",
        "## Defaults that changed",
        "",
        "`chartgen migrate --from CHART_VERSION FILE` lists the changes that affect a values file. Image tags are omitted here.",
        "",
        "| value | until chart | default then | default now |",
        "|---|---|---|---|",
    ]
    for path, default in tree.leaves(schema.defaults()).items():
        versions = chart_versions.list_affected_versions(path, default, path)
        if versions and dotted(path) not in schema.referring("imageReference"):
            old_default = chart_versions.get_default(path, versions[-1])
            lines.append(
                f"| `{dotted(path)}` | {versions[-1]} | {_format_default(old_default)} | {_format_default(default)} |"
            )
    return "\n".join(lines) + "\n"


def _format_default(default: Any) -> str:
    return "a YAML string" if isinstance(default, str) and "\n" in default else f"`{json.dumps(default)}`"


def outputs() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root."""
    text = build()
    return {"schema/removed.json": text, "docs/reference/removed-values.md": page(json.loads(text))}
