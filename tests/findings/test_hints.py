"""Apply each hint that sets or removes a value, and check the values again."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from chartgen import Rejected, findings, rules, schema
from chartgen.compiler.checks import CheckResult
from chartgen.findings import Finding, Hint
from chartgen.findings.hints import REMOVED, Edit
from chartgen.kubernetes.image_name import parse_image_reference
from chartgen.rules.helpers import to_int
from chartgen.values import source, tree
from tests.support.checked import check_sources
from tests.support.paths import TESTS

pytestmark = pytest.mark.slow

FILES = sorted((TESTS / "cases" / "rejected").glob("*/*.yaml"))
# values that must not change in a running cluster: they identify the cluster or an immutable volume
_LASTING = ("global.name", "global.datacenter", "global.domain", "server.storage", "server.storageClass")


@pytest.mark.parametrize("file", FILES, ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_following_a_hint_resolves_its_finding(file: Path) -> None:
    wrong = [*find_bad_hints(file.read_text(encoding="utf-8"))]
    assert not wrong, "\n".join(wrong)


def find_bad_hints(text: str) -> Iterator[str]:
    """Yield a message for each problem that results from following the hints for these values."""
    try:
        before = check_sources([source.read_text(text, "values.yaml")])
    except Rejected:
        return
    for finding in findings.flatten_findings(before.findings):
        for way in finding.hint.alternatives if isinstance(finding.hint, Hint) else ():
            values, idle = _apply_edits(before, way)
            after = check_sources([source.read_mapping(values)])
            for problem in (*idle, *_find_unresolved(finding, before, after), *_find_losses(finding, before, after)):
                steps = " and ".join(f"{edit.verb} {edit}" for edit in way)
                yield f"{finding.code} at {findings.format_path(finding.path)}, after {steps!r}: {problem}"


def _apply_edits(before: CheckResult, way: tuple[Edit, ...]) -> tuple[Any, list[str]]:
    """Return the edited values, and a message for each edit that has no effect."""
    values, idle = before.merged.user, []
    for edit in way:
        for length in range(1, len(edit.path)):
            # embedded YAML or JSON, such as extraConfig, is edited inside the string
            if isinstance(tree.get_value(values, edit.path[:length]), str):
                values = tree.replace_value(
                    values, edit.path[:length], tree.get_value(before.expanded.user, edit.path[:length])
                )
        was = values
        values = (
            tree.remove_value(values, edit.path)
            if edit.value == REMOVED
            else tree.replace_value(values, edit.path, edit.value)
        )
        if tree.is_identical(was, values):
            idle.append(f"{findings.format_path(edit.path)} was so before")
    return values, idle


def _find_unresolved(finding: Finding, before: CheckResult, after: CheckResult) -> Iterator[str]:
    """Report the finding if it remains, and any new errors."""
    old, new = ([*findings.flatten_findings(each.findings)] for each in (before, after))
    if _count_matches(old, finding) <= _count_matches(new, finding):
        yield "the finding is still there"
    for error in new:
        waited = error.code in rules.index_rules() and error.code not in before.reads
        if error.severity == "error" and not waited and _count_matches(old, error) < _count_matches(new, error):
            yield f"new error {error.code} at {findings.format_path(error.path)}: {error.message}"


def _count_matches(among: list[Finding], finding: Finding) -> int:
    return sum((each.code, each.path) == (finding.code, finding.path) for each in among)


def _find_losses(finding: Finding, before: CheckResult, after: CheckResult) -> Iterator[str]:
    """Report what a running cluster would lose, other than through the finding's own value."""
    servers, fewer = _count_servers(before), _count_servers(after)
    if fewer < servers and findings.format_path(finding.path) not in ("server.replicas", "server.enabled"):
        yield f"{fewer} servers instead of {servers}"
    was, becomes = _list_persistent_state(before), _list_persistent_state(after)
    for path in was:
        if was[path] != becomes[path] and findings.format_path(finding.path) != path:
            yield f"{path} changes from {was[path]} to {becomes[path]}"


def _list_persistent_state(found: CheckResult) -> dict[str, Any]:
    """Return what a running cluster must keep: names, volumes, and image registries and repositories."""
    kept = {path: tree.get_value(found.merged.effective, path.split(".")) for path in _LASTING}
    for option in ("datacenter", "domain"):
        # extraConfig takes precedence for the servers
        own = tree.get_value(found.expanded.user, ("server", "extraConfig", option))
        kept[f"global.{option}"] = own or kept[f"global.{option}"]
    return kept | {
        path: _get_repository(tree.get_value(found.merged.effective, path.split(".")))
        for path in schema.list_paths_referencing("imageReference")
    }


def _count_servers(found: CheckResult) -> int:
    """Return the number of servers. Older charts defaulted to three, and `bootstrapExpect` reveals it."""
    server = found.view["server"]
    return max(to_int(server["replicas"]), to_int(server["bootstrapExpect"])) if found.facts.server else 0


def _get_repository(image: Any) -> Any:
    """Return an image's registry and repository, without the tag.

    On Docker Hub, Consul has moved to HashiCorp's namespace, where Enterprise has a separate repository.
    """
    parts = parse_image_reference(image) if isinstance(image, str) else None
    if parts is None:
        return image
    registry, repository = parts.qualified_name
    return registry, "hashicorp/consul" if repository in (
        "library/consul",
        "hashicorp/consul-enterprise",
    ) else repository
