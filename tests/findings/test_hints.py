"""Apply each hint that sets or removes a value, and check the values again."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from chartgen import Rejected, findings, rules, schema
from chartgen.compiler.checks import Checked
from chartgen.findings import Finding, Hint
from chartgen.findings.hints import REMOVED, Edit
from chartgen.kubernetes.image_name import reference
from chartgen.rules.helpers import whole_number
from chartgen.values import source, tree
from tests.support.checked import checked
from tests.support.paths import TESTS

pytestmark = pytest.mark.slow

FILES = sorted((TESTS / "cases" / "rejected").glob("*/*.yaml"))
# values that must not change in a running cluster: they identify the cluster or an immutable volume
_LASTING = ("global.name", "global.datacenter", "global.domain", "server.storage", "server.storageClass")


@pytest.mark.parametrize("file", FILES, ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_following_a_hint_resolves_its_finding(file: Path) -> None:
    wrong = [*wrong_hints(file.read_text(encoding="utf-8"))]
    assert not wrong, "\n".join(wrong)


def wrong_hints(text: str) -> Iterator[str]:
    """Yield a message for each problem that results from following the hints for these values."""
    try:
        before = checked([source.read_text(text, "values.yaml")])
    except Rejected:
        return
    for finding in findings.single(before.findings):
        for way in finding.hint.ways if isinstance(finding.hint, Hint) else ():
            values, idle = _followed(before, way)
            after = checked([source.from_mapping(values)])
            for problem in (*idle, *_unsolved(finding, before, after), *_losses(finding, before, after)):
                steps = " and ".join(f"{edit.verb} {edit}" for edit in way)
                yield f"{finding.code} at {findings.dotted(finding.path)}, after {steps!r}: {problem}"


def _followed(before: Checked, way: tuple[Edit, ...]) -> tuple[Any, list[str]]:
    """Return the edited values, and a message for each edit that has no effect."""
    values, idle = before.merged.user, []
    for edit in way:
        for length in range(1, len(edit.path)):
            # embedded YAML or JSON, such as extraConfig, is edited inside the string
            if isinstance(tree.at(values, edit.path[:length]), str):
                values = tree.replaced(values, edit.path[:length], tree.at(before.opened.user, edit.path[:length]))
        was = values
        values = (
            tree.removed(values, edit.path) if edit.value == REMOVED else tree.replaced(values, edit.path, edit.value)
        )
        if tree.same(was, values):
            idle.append(f"{findings.dotted(edit.path)} was so before")
    return values, idle


def _unsolved(finding: Finding, before: Checked, after: Checked) -> Iterator[str]:
    """Report the finding if it remains, and any new errors."""
    old, new = ([*findings.single(each.findings)] for each in (before, after))
    if _count(old, finding) <= _count(new, finding):
        yield "the finding is still there"
    for error in new:
        waited = error.code in rules.by_slug() and error.code not in before.reads
        if error.severity == "error" and not waited and _count(old, error) < _count(new, error):
            yield f"new error {error.code} at {findings.dotted(error.path)}: {error.message}"


def _count(among: list[Finding], finding: Finding) -> int:
    return sum((each.code, each.path) == (finding.code, finding.path) for each in among)


def _losses(finding: Finding, before: Checked, after: Checked) -> Iterator[str]:
    """Report what a running cluster would lose, other than through the finding's own value."""
    servers, fewer = _servers(before), _servers(after)
    if fewer < servers and findings.dotted(finding.path) not in ("server.replicas", "server.enabled"):
        yield f"{fewer} servers instead of {servers}"
    was, becomes = _kept(before), _kept(after)
    for path in was:
        if was[path] != becomes[path] and findings.dotted(finding.path) != path:
            yield f"{path} changes from {was[path]} to {becomes[path]}"


def _kept(found: Checked) -> dict[str, Any]:
    """Return what a running cluster must keep: names, volumes, and image registries and repositories."""
    kept = {path: tree.at(found.merged.effective, path.split(".")) for path in _LASTING}
    for option in ("datacenter", "domain"):
        # extraConfig takes precedence for the servers
        own = tree.at(found.opened.user, ("server", "extraConfig", option))
        kept[f"global.{option}"] = own or kept[f"global.{option}"]
    return kept | {
        path: _repository(tree.at(found.merged.effective, path.split(".")))
        for path in schema.referring("imageReference")
    }


def _servers(found: Checked) -> int:
    """Return the number of servers. Older charts defaulted to three, and `bootstrapExpect` reveals it."""
    server = found.view["server"]
    return max(whole_number(server["replicas"]), whole_number(server["bootstrapExpect"])) if found.facts.server else 0


def _repository(image: Any) -> Any:
    """Return an image's registry and repository, without the tag.

    On Docker Hub, Consul has moved to HashiCorp's namespace, where Enterprise has a separate repository.
    """
    parts = reference(image) if isinstance(image, str) else None
    if parts is None:
        return image
    registry, repository = parts.full
    return registry, "hashicorp/consul" if repository in (
        "library/consul",
        "hashicorp/consul-enterprise",
    ) else repository
