"""Finds out which settings can be set at the installation, and generates their page.

The templates are rendered with the values of all examples and test cases, each with all settings as install-time values at once.
"""

import json
import re
from collections.abc import Collection, Mapping
from functools import cache
from typing import Any

from chartgen import schema
from chartgen.compiler import install_values, pipeline
from chartgen.compiler.install_values.value import Limits, Reason
from chartgen.compiler.options import Options
from chartgen.findings import Path, any_error, dotted
from chartgen.schema import install_time, paths
from chartgen.values.placeholders import expressions

_FOLDERS = ("examples", "tests/cases/compiled")
_HEAD = """\
# Settings that can change at the installation

With `chartgen build -f values.yaml --late SETTING`, a setting has an install-time value: `helm install` can set it
([one chart for several clusters](clusters.md)). This page is generated: it lists the settings for which that works, and for all others
what needs their value at the build.

"""


def settings() -> list[Path]:
    """All settings that chartgen builds. Of a map with defaults, these are its entries."""
    found = [path for path in install_time.settings() if not dotted(path).startswith(schema.not_built())]
    above = {path[:length] for path in found for length in range(1, len(path))}
    return [path for path in found if path not in above]


@cache
def reasons() -> Mapping[Path, Mapping[str, Reason | None]]:
    """By setting and by file of values that uses it: why it cannot be set at the installation, or None if it can."""
    found: dict[Path, dict[str, Reason | None]] = {path: {} for path in settings()}
    for file in sorted(file for folder in _FOLDERS for file in (paths.ROOT / folder).glob("*.yaml")):
        checked = pipeline.check(pipeline.read(file), Options())
        if any_error(checked.findings):
            continue
        limits = Limits()
        # settings for pods cannot be merged with install-time values
        effective = {key: value for key, value in checked.merged.effective.items() if key != "pods"}
        rendered = install_values.with_values(effective, settings(), limits)
        text = json.dumps([document.head for document in rendered.documents], ensure_ascii=False)
        used = " ".join(each.text for each in expressions(text))
        for path in found:
            if path in limits.reasons:
                found[path][str(file)] = limits.reasons[path]
            elif install_values.go_name(path) in used:
                found[path][str(file)] = None
    return found


def _answer(found: Collection[Reason | None]) -> str:
    """Why a setting cannot be set at the installation; "" if it can."""
    hard = [reason for reason in found if reason is not None and not reason.is_missing]
    if not hard or None in found:
        return ""
    # without the line, which often changes
    return re.sub(r":\d+", "", hard[0].text)


def outputs() -> dict[str, str]:
    """Each file by its path."""
    found = {dotted(path): _answer(each.values()) for path, each in reasons().items()}
    can = "".join(f"- `{name}`\n" for name, reason in found.items() if not reason)
    cannot = "".join(f"| `{name}` | {reason} |\n" for name, reason in found.items() if reason)
    page = f"{_HEAD}## Can be install-time values\n\n{can}\n## Must be known at the build\n\n| setting | why |\n|---|---|\n{cannot}"
    data: Any = {name: reason for name, reason in found.items() if reason}
    return {"schema/install_time.json": json.dumps(data, indent=1) + "\n", "docs/install-time.md": page}
