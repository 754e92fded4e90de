"""Published output shows free-form values only if they are known to be harmless."""

import json
from pathlib import Path

import pytest

from chartgen.secrets.redact import redact_data
from tests.support.commands import run_chartgen

WATCH = json.dumps({"watches": [{"http_handler_config": {"header": {"Authorization": ["Basic CANARY=="]}}}]})


@pytest.mark.parametrize(
    "data", [{"extraConfig": WATCH}, {"CONSUL_HTTP_AUTH": "admin:CANARY"}, {"AZURE_STORAGE_KEY": "CANARY"}]
)
def test_recognized_secret_is_redacted_everywhere(data: dict[str, str]) -> None:
    assert "CANARY" not in str(redact_data(data))


def test_secret_under_an_unrelated_name_is_not_published(tmp_path: Path) -> None:
    for name in ("old", "new"):
        config = json.dumps({"node_meta": {"a": f"CANARY{name}"}, "log_level": "trace"})
        variables = {"FOO": f"CANARY{name}", f"ONLY_{name}": "CANARY"}
        server = {"extraEnvironmentVars": variables, "extraConfig": config}
        (tmp_path / f"{name}.yaml").write_text(json.dumps({"server": server}))
        assert run_chartgen("build", "-f", f"{name}.yaml", cwd=tmp_path).returncode == 0
    comment = run_chartgen("diff", "old.yaml", "new.yaml", "--format", "markdown", cwd=tmp_path).stdout
    report = run_chartgen("page", "-f", "new.yaml", "--from", "old.yaml", cwd=tmp_path).stdout
    files = [path.read_text() for name in ("README.md", "Chart.yaml", "index.yaml") for path in tmp_path.rglob(name)]
    assert "env[FOO]" in comment and "trace" in comment and "node_meta" in report and len(files) == 5
    assert [text for text in (comment, report, *files) if "CANARY" in text] == []
