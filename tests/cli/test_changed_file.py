"""`diff --changed-since REV FILE` reads every input of the old state from the revision."""

from pathlib import Path

import pytest

from tests.support.commands import Result, run_chartgen
from tests.support.repository import commit, git, write_files

pytestmark = pytest.mark.usefixtures("in_tmp_path")

LARGE, SMALL = "server: {storage: 50Gi}\n", "server: {storage: 20Gi}\n"
REPLICAS = "server: {replicas: 3}\n"


def compare(*arguments: str, since: str = "HEAD") -> Result:
    return run_chartgen("diff", "--changed-since", since, "--fail-on", "refused", "--format", "markdown", *arguments)


@pytest.mark.parametrize("is_absolute", [False, True])
def test_change_in_a_base_layer_is_seen(is_absolute: bool) -> None:
    commit({"base.yaml": LARGE, "values.yaml": REPLICAS})
    write_files({"base.yaml": SMALL})
    result = compare("-f", str(Path("base.yaml").resolve()) if is_absolute else "base.yaml", "values.yaml")
    assert (result.returncode, "**rejected**" in result.stdout) == (1, True)


def test_value_that_moves_into_a_new_layer_is_no_change() -> None:
    commit({"values.yaml": "server: {storage: 50Gi, replicas: 3}\n"})
    write_files({"base.yaml": LARGE, "values.yaml": REPLICAS})
    result = compare("-f", "base.yaml", "values.yaml")
    assert (result.returncode, "No differences" in result.stdout) == (0, True)


def test_ignored_layer_applies_to_both_sides_but_cannot_be_compared_itself() -> None:
    commit({".gitignore": "local.yaml\n", "local.yaml": LARGE, "values.yaml": REPLICAS})
    assert compare("-f", "local.yaml", "values.yaml").returncode == 0
    result = compare("local.yaml")
    assert (result.returncode, "git does not track local.yaml" in result.stdout) == (1, True)


def test_rename_is_followed_through_a_link() -> None:
    Path("current").symlink_to("values")
    base = commit({"values/a&b.yaml": LARGE})
    assert compare("current/a&b.yaml").returncode == 0
    git("mv", "values/a&b.yaml", "values/prod.yaml")
    result = compare("values/prod.yaml", since=base)
    assert (result.returncode, result.stdout.splitlines()[0]) == (
        0,
        "### values/a&amp;b.yaml before → values/prod.yaml",
    )


def test_new_file_is_compared_with_the_defaults_and_fails_a_gate() -> None:
    commit()
    write_files({"values.yaml": REPLICAS})
    result = compare("values.yaml")
    assert (result.returncode, "values.yaml did not exist at HEAD" in result.stdout) == (1, True)
    result = run_chartgen("diff", "--changed-since", "HEAD", "values.yaml", "--format", "markdown")
    assert (result.returncode, "### the defaults (values.yaml is new)" in result.stdout) == (0, True)


def test_broken_old_file_is_reported_in_the_comment() -> None:
    commit({"values.yaml": "server: [\n"})
    write_files({"values.yaml": REPLICAS})
    result = compare("values.yaml")
    assert (result.returncode, "cannot compare with HEAD: values.yaml:" in result.stdout) == (1, True)


def test_changed_build_file_fails_the_gate_of_one_file() -> None:
    build_file = 'charts: [{name: consul, values: [values.yaml], consul: "1.21"}]\n'
    commit({"values.yaml": REPLICAS, "chartgen.yaml": build_file})
    write_files({"chartgen.yaml": build_file + "findings: {ignore: [known-hole]}\n"})
    assert compare("values.yaml").returncode == 0
    write_files({"chartgen.yaml": build_file.replace("1.21", "2.1")})
    result = compare("values.yaml")
    assert (result.returncode, "chartgen.yaml has changed" in result.stdout) == (1, True)


@pytest.mark.parametrize("file", ["base.yaml", "patches.yaml"])
def test_changed_input_of_the_same_chart_fails_the_gate_of_one_file(file: str) -> None:
    project = "charts:\n- {name: consul, values: [base.yaml, values.yaml], patches: [patches.yaml]}\n"
    commit({"chartgen.yaml": project, "base.yaml": LARGE, "values.yaml": REPLICAS, "patches.yaml": "patches: []\n"})
    write_files({file: SMALL})
    result = compare("values.yaml")
    assert (result.returncode, f"{file} has changed" in result.stdout) == (1, True)


def test_omitted_layer_fails_the_gate() -> None:
    charts = "charts: [{name: consul, values: [base.yaml, values.yaml]}]\n"
    commit({"base.yaml": LARGE, "values.yaml": "server: {storage: 10Gi}\n", "chartgen.yaml": charts})
    write_files({"values.yaml": "server: {replicas: 1}\n"})
    result = compare("values.yaml")
    assert (result.returncode, "which this comparison omits" in result.stdout) == (1, True)


def test_assignment_before_a_file_warns() -> None:
    write_files({"values.yaml": REPLICAS})
    assert "overrides every file" in run_chartgen("diff", "values.yaml", "server.replicas=3,values.yaml").stderr
