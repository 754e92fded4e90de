"""Follows each hint that says what to set or to remove, and checks the values again."""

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

FILES = sorted((TESTS / "cases" / "rejected").glob("*/*.yaml"))
# settings that a running cluster keeps: another value means another cluster, or a disk that Kubernetes does not change
_LASTING = ("global.name", "global.datacenter", "global.domain", "server.storage", "server.storageClass")


@pytest.mark.parametrize("file", FILES, ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_hints_are_right(file: Path) -> None:
    wrong = [*wrong_hints(file.read_text(encoding="utf-8"))]
    assert not wrong, "\n".join(wrong)


def wrong_hints(text: str) -> Iterator[str]:
    """What goes wrong for somebody who follows the hints about these values: a line for each."""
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
    """The values after the edits, and what is wrong with edits that change nothing."""
    values, idle = before.merged.user, []
    for edit in way:
        for length in range(1, len(edit.path)):
            # a text with YAML or JSON in it, such as extraConfig: people edit what is in it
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
    """The finding, if it is still there, and errors that are new."""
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
    """What a running cluster loses, except by a setting that the finding is about."""
    servers, fewer = _servers(before), _servers(after)
    if fewer < servers and findings.dotted(finding.path) not in ("server.replicas", "server.enabled"):
        yield f"{fewer} servers instead of {servers}"
    was, becomes = _kept(before), _kept(after)
    for path in was:
        if was[path] != becomes[path] and findings.dotted(finding.path) != path:
            yield f"{path} changes from {was[path]} to {becomes[path]}"


def _kept(found: Checked) -> dict[str, Any]:
    """What a running cluster has to keep, by the settings: names, disks, and the registries and repositories of images."""
    kept = {path: tree.at(found.merged.effective, path.split(".")) for path in _LASTING}
    for option in ("datacenter", "domain"):
        # the servers prefer their extraConfig
        own = tree.at(found.opened.user, ("server", "extraConfig", option))
        kept[f"global.{option}"] = own or kept[f"global.{option}"]
    return kept | {
        path: _repository(tree.at(found.merged.effective, path.split(".")))
        for path in schema.referring("imageReference")
    }


def _servers(found: Checked) -> int:
    """How many servers the user has: older charts had three by default, and `bootstrapExpect` tells."""
    server = found.view["server"]
    return max(whole_number(server["replicas"]), whole_number(server["bootstrapExpect"])) if found.facts.server else 0


def _repository(image: Any) -> Any:
    """An image's registry and repository. Another tag is another release, not another place.

    On Docker Hub, Consul has moved to the repositories of its maker, where the Enterprise edition has one of its own.
    """
    parts = reference(image) if isinstance(image, str) else None
    if parts is None:
        return image
    registry, repository = parts.full
    return registry, "hashicorp/consul" if repository in (
        "library/consul",
        "hashicorp/consul-enterprise",
    ) else repository
