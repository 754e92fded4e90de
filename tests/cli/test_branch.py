"""`diff --changed-since` on the charts of chartgen.yaml never passes what it could not compare."""

import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.commands import run_chartgen
from tests.support.repository import FLEET, commit, git, write_files

pytestmark = pytest.mark.usefixtures("in_tmp_path")

SHRUNK = {"clusters/a.yaml": "server: {storage: 10Gi}\n"}
PATCH = "patches:\n- kind: StatefulSet\n  name: server\n  merge: {spec: {%s}}\n"


def compare(level: str, *arguments: str, since: str = "HEAD") -> tuple[int, dict[str, Any]]:
    """Return the exit code, and the consequence or status of each chart."""
    result = run_chartgen("diff", "--changed-since", since, "--fail-on", level, "--format", "json", *arguments)
    charts = json.loads(result.stdout)["charts"]
    return result.returncode, {
        chart["name"]: chart.get("difference", {}).get("consequence", chart["what"]) for chart in charts
    }


def test_errors_on_the_new_side_fail_and_appear_in_the_comment() -> None:
    commit(FLEET)
    write_files({"clusters/a.yaml": "server: {storag: 1Gi}\n"})
    assert compare("refused") == (1, {"consul-a": "wrong"})
    comment = run_chartgen("diff", "--changed-since", "HEAD", "--format", "markdown").stdout
    assert "`clusters/a.yaml:1:10`" in comment and "server.storag" in comment


def test_broken_entry_in_the_build_file_fails() -> None:
    commit(FLEET)
    write_files({"chartgen.yaml": FLEET["chartgen.yaml"] + '  - {name: "x-{c}", values: ["nowhere/{c}.yaml"]}\n'})
    assert compare("refused") == (1, {})


@pytest.mark.parametrize("broken", [{"clusters/a.yaml": "server: [\n"}, {"chartgen.yaml": "charts: 3\n"}])
def test_unreadable_old_side_is_not_a_new_chart(broken: dict[str, str]) -> None:
    commit(FLEET | broken)
    write_files(FLEET)
    code, charts = compare("refused", "--chart", "consul-a")
    assert (code, charts) == (1, {"consul-a": "unknown"})
    assert compare("never", "--chart", "consul-a")[0] == 0


def test_invalid_old_values_fail_unless_lenient() -> None:
    commit(FLEET | {"clusters/a.yaml": "server: {storag: 50Gi}\n"})
    write_files(SHRUNK)
    assert compare("refused") == (1, {"consul-a": "nothing"})
    assert compare("refused", "--lenient") == (0, {"consul-a": "nothing"})


@pytest.mark.parametrize(("level", "code"), [("refused", 0), ("loses-data", 1), ("restarts", 1), ("any", 1)])
def test_removed_chart_loses_data(level: str, code: int) -> None:
    commit(FLEET)
    Path("clusters/b.yaml").unlink()
    assert compare(level) == compare(level, "--chart", "*-b") == (code, {"consul-b": "removed"})
    assert compare(level, "--chart", "consul-a") == (0, {})


def test_deleting_the_build_file_removes_all_charts() -> None:
    commit(FLEET)
    Path("chartgen.yaml").unlink()
    assert compare("loses-data") == (1, {"consul-a": "removed", "consul-b": "removed"})


def test_new_chart_counts_only_as_any_difference() -> None:
    commit(FLEET)
    write_files({"clusters/c.yaml": "{}\n"})
    assert compare("any") == (1, {"consul-c": "new"})
    assert compare("restarts")[0] == 0


def test_renamed_chart_is_compared_with_its_predecessor() -> None:
    base = commit(FLEET)
    git("mv", "clusters/a.yaml", "clusters/c.yaml")
    commit()
    commit({"clusters/c.yaml": SHRUNK["clusters/a.yaml"]})
    assert compare("refused", since=base) == (1, {"consul-c": "refused", "consul-a": "removed"})


def test_chart_is_matched_by_name_when_its_output_changes() -> None:
    commit(FLEET)
    write_files(SHRUNK | {"chartgen.yaml": FLEET["chartgen.yaml"] + "    output: dist\n"})
    assert compare("refused", "--chart", "consul-a") == (1, {"consul-a": "refused"})


def test_moved_build_file_is_followed(monkeypatch: pytest.MonkeyPatch) -> None:
    commit({f"old/{name}": text for name, text in FLEET.items()})
    Path("old").rename("new")
    monkeypatch.chdir("new")
    write_files(SHRUNK)
    assert compare("refused", "--chart", "consul-a") == (1, {"consul-a": "refused"})


def test_old_patches_come_from_the_revision() -> None:
    commit(
        {
            "chartgen.yaml": "charts: [{name: consul, patches: [patches.yaml]}]\n",
            "patches.yaml": PATCH % "podManagementPolicy: OrderedReady",
        }
    )
    write_files({"patches.yaml": PATCH % "minReadySeconds: 5"})
    assert compare("refused") == (1, {"consul": "refused"})


def test_flags_apply_to_both_sides() -> None:
    commit(FLEET)
    write_files({"clusters/a.yaml": "server: {storage: 50Gi, replicas: 3, updatePartition: 0}\n"})
    flags = ("--consul", "2.0", "--kube-version", "1.33", "--mirror", "example.com/mirror")
    assert compare("any", *flags) == (0, {"consul-a": "nothing"})


def test_changes_on_the_base_branch_are_not_the_branch_s() -> None:
    commit(FLEET)
    git("branch", "feature")
    commit({"clusters/b.yaml": "server: {storage: 80Gi}\n"})
    git("switch", "feature")
    assert compare("any", since="main") == compare("any", since="main...") == (0, {})
    assert "0 of 2 charts changed" in run_chartgen("check", "--changed-since", "main").stderr
    assert compare("refused", since="main..") == (1, {"consul-b": "refused"})


def test_shallow_clone_without_a_merge_base_warns(monkeypatch: pytest.MonkeyPatch) -> None:
    commit(FLEET)
    git("branch", "feature")
    commit()
    git("switch", "feature")
    commit(SHRUNK)
    git("clone", "--depth=1", "--no-single-branch", Path.cwd().as_uri(), "../clone")
    monkeypatch.chdir("../clone")
    result = run_chartgen("diff", "--changed-since", "origin/main", "--fail-on", "refused")
    assert (result.returncode, "warning[no-merge-base]" in result.stderr) == (1, True)


def test_table_keeps_its_columns_and_object_shows_details() -> None:
    commit(FLEET)
    write_files(SHRUNK)
    table, _, details = run_chartgen("diff", "--changed-since", "HEAD", "--object", "StatefulSet/*").stdout.partition(
        "\n\n"
    )
    head, first, *wrapped = table.splitlines()
    assert first.index("server.storage") == head.index("changed values")
    assert wrapped and all(line.startswith(" " * head.index("impact")) for line in wrapped)
    assert "volumeClaimTemplates" in details
