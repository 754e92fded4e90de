"""Determine which values can be set at install time, and generate the page that lists them.

The templates are rendered for every example and test case, with all values treated as install-time values at once.
"""

import json
import re
from collections.abc import Collection, Mapping
from functools import cache
from typing import Any

from chartgen import schema
from chartgen.compiler import install_values, pipeline
from chartgen.compiler.install_values.value import BuildTimeReason, Constraints
from chartgen.compiler.options import Options
from chartgen.findings import KeyPath, format_path, has_errors
from chartgen.schema import bundled_paths
from chartgen.validation import install_time
from chartgen.values.placeholders import decode_placeholders

_VALUES_DIRECTORIES = ("examples", "tests/cases/compiled")
_PAGE_HEADER = """\
# Install-time values reference

`chartgen build -f values.yaml --late KEY` makes `KEY` an [install-time value](../guides/install-time-values.md), which
`helm install` can set. This generated page lists the values that support `--late`, and why each of the other values is
required at build time.

"""


def list_supported_paths() -> list[KeyPath]:
    """Return the path of every supported value. For a map with defaults, return the paths of its entries instead."""
    supported = [
        path
        for path in install_time.list_value_paths()
        if not format_path(path).startswith(schema.list_unsupported_sections())
    ]
    parents = {path[:length] for path in supported for length in range(1, len(path))}
    return [path for path in supported if path not in parents]


@cache
def collect_build_time_reasons() -> Mapping[KeyPath, Mapping[str, BuildTimeReason | None]]:
    """Return why each value is needed at build time, by key path and then by values file.

    The reason is None if the value can be set at install time with that file.
    """
    by_path: dict[KeyPath, dict[str, BuildTimeReason | None]] = {path: {} for path in list_supported_paths()}
    for file in sorted(
        file for directory in _VALUES_DIRECTORIES for file in (bundled_paths.ROOT / directory).glob("*.yaml")
    ):
        checked = pipeline.run_pipeline(pipeline.load_values(file), Options())
        if has_errors(checked.findings):
            continue
        constraints = Constraints()
        # values under `pods` cannot be merged with install-time values
        effective = {key: value for key, value in checked.merged.effective.items() if key != "pods"}
        rendered = install_values.render_with_expressions(effective, list_supported_paths(), constraints)
        text = json.dumps([document.head for document in rendered.documents], ensure_ascii=False)
        used = " ".join(expression.text for expression in decode_placeholders(text))
        for path in by_path:
            if path in constraints.reasons:
                by_path[path][str(file)] = constraints.reasons[path]
            elif install_values.format_go_operand(path) in used:
                by_path[path][str(file)] = None
    return by_path


def _find_blocking_reason(file_reasons: Collection[BuildTimeReason | None]) -> str:
    """Return why a value cannot be set at install time, or "" if it can."""
    blocking = [reason for reason in file_reasons if reason is not None and not reason.is_missing]
    if not blocking or None in file_reasons:
        return ""
    # omit the line number, which changes often
    return re.sub(r":\d+", "", blocking[0].text)


def generate_files() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root."""
    reason_by_name = {
        format_path(path): _find_blocking_reason(by_file.values())
        for path, by_file in collect_build_time_reasons().items()
    }
    allowed_items = "".join(f"- `{name}`\n" for name, reason in reason_by_name.items() if not reason)
    rejected_rows = "".join(f"| `{name}` | {reason} |\n" for name, reason in reason_by_name.items() if reason)
    page = (
        f"{_PAGE_HEADER}## Can be set at install time\n\n{allowed_items}\n"
        f"## Must be set at build time\n\n| Value | Reason |\n|---|---|\n{rejected_rows}"
    )
    data: Any = {name: reason for name, reason in reason_by_name.items() if reason}
    return {"schema/install_time.json": json.dumps(data, indent=1) + "\n", "docs/reference/late-keys.md": page}
