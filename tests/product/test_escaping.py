"""User input is escaped in terminal and Markdown output."""

import json
import re
from pathlib import Path

import pytest

import chartgen
from chartgen.chart import readme
from chartgen.cli import commands
from chartgen.values import user_text

ODD = "a\\u202eb\\ec\\ad `x` ``` | <b> [here](https://example.com)"
OLD = "server:\n  replicas: 3\n"
NEW = f'server:\n  replicas: 3\n  annotations: {{"example.com/note": "{ODD}"}}\n'
LONG = f'server:\n  replicas: 3\n  annotations: {{"example.com/note": "{ODD}\\n{ODD}\\n# Heading\\n"}}\n'


@pytest.mark.parametrize("values", [NEW, LONG], ids=["short", "long"])
@pytest.mark.parametrize(
    "line",
    [
        "check bad.yaml",
        "check bad.yaml --format github",
        "check bad.yaml --format concise",
        "diff old.yaml new.yaml",
        "diff old.yaml new.yaml --format markdown",
        "explain -f new.yaml server.annotations",
        "explain -f new.yaml server",
        "explain -f new.yaml StatefulSet/consul-server spec.template.metadata.annotations",
        "values -f new.yaml --provenance --changed",
    ],
)
def test_no_command_prints_control_sequences(
    line: str,
    values: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "old.yaml").write_text(OLD, encoding="utf-8")
    (tmp_path / "new.yaml").write_text(values, encoding="utf-8")
    (tmp_path / "bad.yaml").write_text(f'global:\n  name: "{ODD}"\n', encoding="utf-8")
    commands.run_command(line.split())
    told = capsys.readouterr()
    assert told.out
    assert [row for row in (told.out + told.err).split("\n") if not row.isprintable()] == []


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("a", "`a`"),
        ("a`b", "``a`b``"),
        ("a``b`c", "```a``b`c```"),
        ("`a`", "`` `a` ``"),
        (" a", "`  a `"),
    ],
)
def test_inline_code_uses_enough_backticks(text: str, shown: str) -> None:
    assert user_text.format_code_span(text) == shown


def test_code_block_uses_a_long_enough_fence() -> None:
    assert user_text.format_code_block(["a"], "yaml") == ["```yaml", "a", "```"]
    assert user_text.format_code_block(["```", "# Heading", "`````"]) == [
        "``````",
        "```",
        "# Heading",
        "`````",
        "``````",
    ]


def test_plain_text_has_no_markup() -> None:
    assert user_text.escape_markdown("a|b `c` <d> [e](f) [0]") == r"a\|b \`c\` &lt;d> [e\](f) [0]"


def test_chart_readme_shows_values_literally() -> None:
    values = {"global": {"datacenter": "a`b|c"}}
    text = readme.format_readme(chartgen.compile({}).chart_yaml, "chartgen build", values, [], (), None)
    assert '| `global.datacenter` | ``"a`b\\|c"`` |\n' in text


@pytest.mark.slow
def test_long_diff_fits_into_a_comment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """GitHub limits comments to 65,536 characters. Details are dropped, but the table lists every object."""
    monkeypatch.chdir(tmp_path)

    def written(file: str, gateways: int, note: str) -> None:
        names = "".join(f"    - name: gateway-{number}\n" for number in range(gateways))
        notes = json.dumps({f"example.com/{number}": note * 40 for number in range(60)})
        Path(file).write_text(
            "connectInject:\n  enabled: true\nterminatingGateways:\n  enabled: true\n"
            f"  defaults:\n    annotations: {notes!r}\n  gateways:\n{names}",
            encoding="utf-8",
        )

    written("old.yaml", 20, "a")
    written("new.yaml", 100, "b")
    assert commands.run_command(["diff", "old.yaml", "new.yaml", "--format", "markdown"]) == 0
    told = capsys.readouterr().out
    assert 40_000 < len(told) < 65_000
    assert [number for number in range(100) if f"Deployment/consul-consul-gateway-{number} |" not in told] == []
    assert re.search(
        "Omitted to fit GitHub's comment size limit: .*the details of [0-9]+ objects?. Run `chartgen diff`",
        told,
    )
