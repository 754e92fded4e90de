"""One finding per file for unexpanded variables such as `${datacenter}`, which another tool must substitute."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen.findings import Finding, Hint
from chartgen.schema.describe import format_value
from chartgen.values import tree

# placeholders of Terraform and envsubst
VARIABLE_PATTERN = r"\$\{[\w.]+\}"
UNEXPANDED_HINT = Hint("another tool must substitute ${…} first; pass its output instead")
_MAX_NAMED = 4
_SUMMARY_CODE = "unrendered-template"


def summarize_unexpanded_variables(findings: Sequence[Finding], user: Mapping[str, Any]) -> tuple[Finding, ...]:
    """Merge each file's errors about values with unexpanded variables into one finding."""
    # keyed by file, or by index for a finding that is not merged
    groups: dict[str | int, list[Finding]] = {}
    for index, finding in enumerate(findings):
        value = tree.get_value(user, finding.path)
        if finding.severity == "error" and isinstance(value, str) and re.search(VARIABLE_PATTERN, value):
            file = finding.spans[0].source if finding.spans else ""
            groups.setdefault(file, []).append(replace(finding, hint=UNEXPANDED_HINT))
        else:
            groups[index] = [finding]
    return tuple(_merge_findings(group, user) for group in groups.values())


def _merge_findings(group: Sequence[Finding], user: Mapping[str, Any]) -> Finding:
    """Merge a group into one finding, located at the first member."""
    first = group[0]
    if len(group) == 1:
        return first
    # the group may include an earlier summary, because rendered objects can reveal more placeholders
    unexpanded = dict.fromkeys(
        finding.found if finding.code == _SUMMARY_CODE else format_value(tree.get_value(user, finding.path))
        for finding in group
    )
    more = f" and {len(unexpanded) - _MAX_NAMED} more" if len(unexpanded) > _MAX_NAMED else ""
    return replace(
        first,
        code=_SUMMARY_CODE,
        message="this file is an unrendered template",
        found=", ".join([*unexpanded][:_MAX_NAMED]) + more,
        expected="rendered YAML, such as the output of Terraform's templatefile()",
        spans=tuple(
            span
            for finding in group
            for span in (finding.spans if finding.code == _SUMMARY_CODE else finding.spans[:1])
        ),
        fix=None,
        meant=(),
    )
