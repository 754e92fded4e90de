"""The kinds of findings: the meaning, severity and subject of each code."""

from collections.abc import Mapping
from typing import Literal, NamedTuple

from chartgen import bundle

Severity = Literal["error", "warning", "note"]
# The severity class of a finding; `get_severity` maps it to a severity for each mode.
# refused: neither chartgen nor the official chart accepts it.
# harmful: the official chart accepts it, but the installation does not work.
# unwise: the installation works, but not as the user expects.
# note: explains the other findings.
Weight = Literal["refused", "harmful", "unwise", "note"]
# The subject of a finding.
# setup: the files, registries and options of a command.
# whole text, text: a file that cannot be parsed as YAML, or a location in that file.
# other file: a file that has no values for this chart.
# key: an unknown key, and everything under it. entry: a list entry that lacks a required key.
# type: a value whose type templates cannot use. value: any other invalid value.
# no effect: a line that changes nothing.
# object: a rendered object.
# chart: a combination of values, or a built chart.
# cluster: a conflict between a chart and a cluster, which only `preflight` reports.
About = Literal[
    "setup", "whole text", "text", "other file", "key", "entry", "type", "value", "no effect", "object", "chart",
    "cluster",
]  # fmt: skip
# findings about a key, or about everything below it; all others are about a value
KEY_SUBJECTS = ("other file", "key", "entry")

_STRICT_SEVERITIES: dict[str, Severity] = {"refused": "error", "harmful": "error", "unwise": "warning", "note": "note"}
_LENIENT_SEVERITIES: dict[str, Severity] = {**_STRICT_SEVERITIES, "harmful": "warning"}


class FindingKind(NamedTuple):
    """The properties that all findings with one code share."""

    code: str
    # the default severity class
    weight: Weight = "refused"
    # the subject of the findings
    about: About = "chart"
    # a short explanation of the code
    text: str = ""
    # the default for `Finding.expected`
    expected: str = ""
    # the default for `Finding.hint`
    hint: str = ""


def get_severity(weight: Weight, *, lenient: bool = False) -> Severity:
    """Return the severity for a weight in strict or lenient mode."""
    return (_LENIENT_SEVERITIES if lenient else _STRICT_SEVERITIES)[weight]


# the findings in `schema/_findings.yaml`, by code; rules describe themselves (`chartgen.rules.index_finding_kinds`)
KINDS: Mapping[str, FindingKind] = {
    code: FindingKind(code, **row) for code, row in bundle.load_table("findings").items()
}

# maps codes from older versions of chartgen to their replacements
OLD_CODES = {"late-not-built": "install-value-decides"}
