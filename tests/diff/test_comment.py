"""Users' values have no effect on the Markdown of a comment, nor on its length."""

import pytest

from chartgen.diff import comment, groups
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.groups import ChartChange
from chartgen.impact.steps import Advice, Step

IMAGE = "![x](https://example.com/p.png)"


@pytest.mark.parametrize(
    ("value", "escaped"),
    [
        (IMAGE, "![x\\](https://example.com/p.png)"),
        (f"`{IMAGE}", "\\`![x\\](https://example.com/p.png)"),
        (f"`a``{IMAGE}`", f"`a` `{IMAGE}`"),
        ("![x\\](p.png)", "![x\\\\\\](p.png)"),
        ("<img src=p.png>", "&lt;img src=p.png>"),
        ("a\n# b", "a # b"),
        ("@octocat", "@&#8203;octocat"),
    ],
)
def test_value_in_advice_is_not_markup(value: str, escaped: str) -> None:
    advice = Advice("restarts", "datacenter", f"it becomes {value}", (Step(f"rename {value}"),), "the manual")
    text = comment.format_diff_comment(UpgradeDiff("old", "new", (), (advice,), "major"))
    assert f"it becomes {escaped}\n" in text and f"1. rename {escaped}\n" in text


def test_commands_stay_code() -> None:
    assert (
        comment.escape_markdown_sentence("run `kubectl get pods | grep *` <now>")
        == "run `kubectl get pods | grep *` &lt;now>"
    )


def test_table_of_many_charts_fits_into_a_comment() -> None:
    charts = [
        ChartChange(f"consul-{number}", "changed", verdict="restarts pods", changed_values=(f"{number}" * 5000,) * 3)
        for number in range(400)
    ]
    text = groups.format_groups_comment(charts, (), "origin/main")
    assert len(text) < 65_000
    assert "more rows were omitted" in text and "| consul-50 |" in text


def test_advice_with_many_steps_fits_into_a_comment() -> None:
    steps = tuple(Step(f"apps/{number}.yaml:1: {'no Service selects its pods. ' * 5}") for number in range(1000))
    advice = Advice("loses-data", "manifests", "1000 objects become invalid", steps, "the manual")
    text = comment.format_diff_comment(UpgradeDiff("old", "new", (), (advice,), "major"))
    assert len(text) < comment.MAX_COMMENT_LENGTH
    assert "1. apps/0.yaml" in text and "The remaining steps" in text
