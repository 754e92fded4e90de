"""Fixes for values of the wrong type keep what Helm installs."""

import pytest

from tests.support.commands import run_chartgen


@pytest.mark.parametrize(
    "text",
    [
        'global: {tls: {enabled: "false"}}\n',
        'global: {acls: {manageSystemACLs: "false"}}\n',
        'server: {replicas: 3}\nconnectInject: {enabled: "false"}\n',
        'server: {replicas: 3}\nconnectInject: {enabled: "no"}\n',
    ],
)
def test_fix_does_not_disable_what_a_quoted_false_enables(tmp_path, text):
    (tmp_path / "values.yaml").write_text(text)
    assert run_chartgen("fix", "values.yaml", cwd=tmp_path).returncode == 1
    assert (tmp_path / "values.yaml").read_text() == text
    report = run_chartgen("check", "values.yaml", "--format", "concise", cwd=tmp_path).stdout
    assert "Use true to keep it enabled" in report


def test_fix_unquotes_true(tmp_path):
    (tmp_path / "values.yaml").write_text('global: {tls: {enabled: "true"}}\n')
    assert run_chartgen("fix", "values.yaml", cwd=tmp_path).returncode == 0
    assert (tmp_path / "values.yaml").read_text() == "global: {tls: {enabled: true}}\n"
