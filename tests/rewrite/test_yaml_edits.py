"""Edits keep what an official chart version needs, and the YAML around them."""

import pytest

from chartgen.findings import Fix, format_path
from chartgen.rewrite import fix, tidy
from chartgen.rewrite.apply import apply_fixes
from chartgen.rewrite.migrate import migrate_values_text

MESH = "connectInject:\n  enabled: true\n"
CONTROLLER = MESH + "controller:\n  enabled: true\n"


@pytest.mark.parametrize("since", [None, "0.49.8"])
def test_fix_keeps_a_value_that_an_old_chart_needs(since: str | None) -> None:
    after, _, left = fix.fix_values_text(CONTROLLER, "v", since=since)
    assert after == CONTROLLER
    assert left[0].hint.startswith("keep it for chart 0.49.8 or earlier")


def test_fix_removes_a_value_that_the_stated_chart_ignores() -> None:
    assert fix.fix_values_text(CONTROLLER, "v", since="1.0.0")[0] == MESH


def test_fix_removes_an_old_default_unless_it_overrides_another_file() -> None:
    text = MESH + "controller:\n  enabled: false\n"
    assert fix.fix_values_text(text, "v")[0] == MESH
    assert fix.fix_values_text(text, "v", set_elsewhere=[("controller", "enabled")])[0] == text


def test_migrate_converts_only_with_a_chart_version() -> None:
    assert migrate_values_text(CONTROLLER)[0] == CONTROLLER
    after, _, left = migrate_values_text(CONTROLLER, since="0.49.8")
    assert after == MESH
    assert "the converted values require chart 1.0.0 or later" in [finding.message for finding in left]


def test_migrate_does_not_activate_a_value_that_the_chart_ignored() -> None:
    text = "client:\n  snapshotAgent:\n    enabled: true\n"
    assert migrate_values_text(text, since="1.6.3")[0] == text


@pytest.mark.parametrize(
    ("text", "since", "is_reported"),
    [
        ("{}", "0.49.8", True),
        ("{}", "1.6.3", False),
        ("{}", None, False),
        ("controller: {enabled: true}", "0.49.8", False),
    ],
)
def test_injector_default_is_reported_only_where_it_changes(text: str, since: str | None, is_reported: bool) -> None:
    changed = [
        format_path(finding.path)
        for finding in migrate_values_text(text, since=since)[2]
        if finding.code == "default-changed"
    ]
    assert ("connectInject.enabled" in changed) == is_reported


def test_tidy_keeps_defaults_that_depend_on_the_chart_version() -> None:
    text = "server:\n  replicas: 1\n  storage: 10Gi\n"
    assert tidy.tidy_values_text(text, "v")[0] == "server:\n  replicas: 1\n"
    assert tidy.tidy_values_text(text, "v", since="1.0.0")[0] == ""


@pytest.mark.parametrize(
    ("before", "change", "after"),
    [
        ('a: &n "3" # c\n', Fix("replace", ("a",), 3), "a: &n 3 # c\n"),
        ("a: !!str &n 3\n", Fix("replace", ("a",), 3), "a: &n 3\n"),
        ("&k a: 3\n", Fix("rename", ("a",), "b"), "&k b: 3\n"),
        ("a: 1 # why\n", Fix("become", ("a",), [(("b",), 2)]), "# why\nb: 2\n"),
        ("a: # why\n  b: 1\n", Fix("move", ("a", "b"), ("c",)), "# why\nc: 1\n"),
        ("a: &s {b: 1, c: 2}\nd: *s\n", Fix("remove", ("a", "b")), "a: &s {b: 1, c: 2}\nd: *s\n"),
        ("a: &s {b: 1, c: 2}\nd: {<<: *s}\n", Fix("remove", ("a", "b")), "a: &s {b: 1, c: 2}\nd: {<<: *s}\n"),
    ],
)
def test_edit_keeps_anchors_comments_and_aliased_values(before: str, change: Fix, after: str) -> None:
    assert apply_fixes(before, [change]) == after


@pytest.mark.parametrize(
    ("text", "hint"),
    [
        ("global: {server: {replicas: 3}}", "server belongs at the top level"),
        ("global: {ports: {serflan: {port: 9301}}}", "server.ports.serflan.port"),
        ("global: {enableNamespaces: true}", "global.enableConsulNamespaces"),
        ("ui: {serviceType: NodePort}", "ui.service.type"),
        ("server: {extraConfig: {ui: true}}", '{"ui_config": {"enabled": true}}'),
        ("helmCharts: [{name: consul, valuesFile: a.yaml}]", "chartgen init --from"),
    ],
)
def test_hint_names_what_was_meant(text: str, hint: str) -> None:
    assert hint in fix.check_values_text(text, "v")[0].hint
