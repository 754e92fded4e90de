"""Decide whether a comparison fails `--fail-on`. A comparison that could not be made fails at every level."""

import re
from collections.abc import Iterator, Sequence

from chartgen.diff import charts
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding
from chartgen.impact.consequences import CONSEQUENCES, Consequence
from chartgen.values import files

# from the most lenient level to the strictest, followed by the level that disables the gate
LEVELS = ("refused", "loses-data", "restarts", "any", "never")
# no chart was built from invalid values, so the cluster may run something else
LENIENT_HINT = "if the official chart was installed with the old values, pass --lenient"
# what Helm, yq and jq print when they have nothing
_NO_CONTENT = re.compile(r"(#.*|---|\.\.\.|null|~)?")


def has_stored_changes(difference: UpgradeDiff) -> bool:
    """Return whether the upgrade changes any object as stored by the API server."""
    return any(impact.change.weight != "stored" for impact in difference.impacts)


def is_fail_level_reached(level: str, consequence: Consequence, *, is_changed: bool) -> bool:
    """Return whether an upgrade with this consequence reaches the `--fail-on` level."""
    if level == "any":
        return is_changed or is_fail_level_reached("restarts", consequence, is_changed=False)
    return level != "never" and consequence in CONSEQUENCES[: LEVELS.index(level) + 1]


def check_state_comparable(state: ReleaseState, paths: Sequence[str]) -> Iterator[Finding]:
    """Report a state that may not match the running release because the state is empty or has errors."""
    blank = [path for path in paths if _is_blank_file(path)]
    # an empty layer is common; an empty pipe, or nothing but empty files, means that a command failed
    empty = blank if blank == list(paths) else [path for path in blank if files.is_pipe(path)]
    if empty or not state.objects:
        name = files.get_display_name(empty[0]) if empty else state.name
        hint = (
            "check the command that produced this input. To compare with the defaults, pass `{}`. "
            "For a first installation, omit --fail-on"
        )
        yield Finding("cannot-compare", f"cannot compare: {name} is empty", hint=hint)
    if any(finding.code == "old-values-wrong" for finding in state.findings):
        message = f"cannot compare: {state.name} has errors, so it may not match the running release"
        yield Finding("cannot-compare", message, hint=LENIENT_HINT)


def select_errors(findings: Sequence[Finding]) -> tuple[Finding, ...]:
    """Return the findings whose severity is "error"."""
    return tuple(finding for finding in findings if finding.severity == "error")


def convert_old_revision_error(error: Finding, since: str) -> Finding:
    """Convert an error at an old git revision to a `cannot-compare` finding.

    The location goes into the message, because the lines may have moved since that revision.
    """
    location = f"{error.spans[0]}: " if error.spans else ""
    return Finding("cannot-compare", f"cannot compare with {since}: {location}{error.message}")


def _is_blank_file(path: str) -> bool:
    """Return whether a file contains only blank lines, comments, YAML document markers or null."""
    if charts.is_chart_path(path):
        return False
    data = files.read_input(path)
    text = data.decode(files.detect_encoding(data), errors="replace").removeprefix("\ufeff")
    return all(_NO_CONTENT.fullmatch(line.strip()) for line in text.splitlines())
