"""`chartgen.compile` validates its arguments."""

import pytest

import chartgen


@pytest.mark.parametrize(
    ("arguments", "code"),
    [
        ({"name": "../evil"}, "bad-chart-name"),
        ({"name": ".."}, "bad-chart-name"),
        ({"name": ""}, "bad-chart-name"),
        ({"version": "banana"}, "bad-version"),
        ({"version": "1.0.0/../../x"}, "bad-version"),
        ({"kube_version": 1.33}, "bad-kube-version"),
        ({"consul": 2.0}, "bad-consul-version"),
    ],
)
def test_unusable_argument_is_rejected(arguments, code):
    with pytest.raises(chartgen.Rejected) as caught:
        chartgen.compile({}, **arguments)
    assert [finding.code for finding in caught.value.diagnostics] == [code]


def test_doubtful_name_and_version_only_warn():
    warnings = {each.code: each.severity for each in chartgen.compile({}, name="My_Mesh", version="1.2").diagnostics}
    assert (warnings["bad-chart-name"], warnings["bad-version"]) == ("warning", "warning")


def test_single_install_time_value_needs_no_list():
    assert chartgen.compile({}, late="server.replicas").files == chartgen.compile({}, late=["server.replicas"]).files


def test_publish_never_leaves_the_output_directory(tmp_path):
    with pytest.raises(chartgen.Rejected, match="bad-chart-name"):
        chartgen.compile({})._replace(name="../evil").publish(tmp_path / "inner")
    assert [path.name for path in tmp_path.rglob("*")] == ["inner"]
