"""The steps of the GitHub action and the GitLab job, with real repositories and a stand-in for GitHub's API."""

import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from chartgen.cli import github
from tests.support.commands import Result, run_chartgen
from tests.support.repository import FLEET, commit, git, write_files

pytestmark = pytest.mark.usefixtures("in_tmp_path")

SHRUNK = {"clusters/a.yaml": "server: {storage: 10Gi}\n"}


@dataclass
class FakeGitHub:
    """The comments of one pull request, as `gh api` shows them to the token of a job."""

    comments: list[dict[str, Any]] = field(default_factory=list)
    can_write: bool = True

    def call(self, *arguments: str) -> str:
        if "--paginate" in arguments:
            return "".join(json.dumps(comment) + "\n" for comment in self.comments)
        if arguments[0] == "user" or not self.can_write:
            raise github.GitHubApiError("Resource not accessible by integration (HTTP 403)")
        *_, method, path, _, body_field = arguments
        body = Path(body_field.removeprefix("body=@")).read_text()
        if method == "POST":
            self.add(body, "Bot")
        else:
            self.comments[int(path.rpartition("/")[2])]["body"] = body
        return ""

    def add(self, body: str, user_type: str) -> None:
        self.comments.append({"id": len(self.comments), "body": body, "user": {"login": "x", "type": user_type}})


@pytest.fixture
def api(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> FakeGitHub:
    fake = FakeGitHub()
    monkeypatch.setattr(github, "_call_github_api", fake.call)
    monkeypatch.setenv("GITHUB_REPOSITORY", "team/clusters")
    monkeypatch.setenv("GITHUB_STEP_SUMMARY", str(tmp_path / "summary"))
    monkeypatch.delenv("GITHUB_ACTOR", raising=False)
    return fake


def comment(base: str, *arguments: str) -> Result:
    return run_chartgen("ci", "github-comment", "--number=7", f"--base={base}", *arguments)


def diverge() -> tuple[str, str, str]:
    """Shrink a volume on a branch while main grows another. Return the common commit, main and the branch."""
    start = commit(FLEET)
    main = commit({"clusters/b.yaml": "server: {storage: 80Gi}\n"})
    git("switch", "--create", "feature", start)
    commit(SHRUNK)
    return start, main, commit()


def enter_clone(monkeypatch: pytest.MonkeyPatch, *options: str) -> None:
    git("clone", *options, Path.cwd().as_uri(), "../clone")
    monkeypatch.chdir("../clone")


@pytest.mark.parametrize("checkout", ["merge", "head"])
def test_comment_has_only_the_changes_of_the_pull_request(
    checkout: str, api: FakeGitHub, monkeypatch: pytest.MonkeyPatch
) -> None:
    start, main, head = diverge()
    if checkout == "merge":
        git("switch", "--create", "merge", main)
        git("merge", "--no-ff", "--message=merge", head)
    enter_clone(monkeypatch, "--depth=1")
    # the event's base commit can be behind the one that GitHub merges into
    assert comment(start if checkout == "merge" else main, f"--head={head}").returncode == 0
    (written,) = api.comments
    assert "| consul-a | **rejected" in written["body"]
    assert "consul-b" not in written["body"] and "merge base" not in written["body"]


def test_full_clone_stays_full(api: FakeGitHub, monkeypatch: pytest.MonkeyPatch) -> None:
    _, main, head = diverge()
    enter_clone(monkeypatch, "--single-branch")
    assert comment(main, f"--head={head}", "--diff-arguments=--fail-on refused").returncode == 1
    assert "consul-a" in api.comments[0]["body"]
    assert git("rev-parse", "--is-shallow-repository") == "false"


def test_each_use_updates_its_own_comment(api: FakeGitHub) -> None:
    base = commit(FLEET)
    comment(base)
    quoted = api.comments.pop()["body"]
    api.add(quoted, "User")
    comment(base)
    comment(base, "--diff=base.yaml")
    write_files({"clusters/a.yaml": "server: [\n"})
    assert comment(base).returncode == 0
    of_user, of_charts, of_file = (each["body"] for each in api.comments)
    assert of_user == quoted and "has errors" in of_charts and "base.yaml before" in of_file


def test_arguments_of_the_check_reach_the_comment(api: FakeGitHub) -> None:
    base = commit({"base.yaml": "server: {storage: 50Gi}\n", "values.yaml": "server: {storage: 10Gi}\n"})
    write_files({"values.yaml": "server: {xyzzy: 1}\n"})
    arguments = "--arguments=-f base.yaml --select unknown-key\n--lenient --fail-on warning"
    assert comment(base, "--diff=values.yaml", arguments, "--diff-arguments=-n mesh").returncode == 0
    assert "**rejected**" in api.comments[0]["body"] and "--namespace mesh" in api.comments[0]["body"]


def test_without_charts_there_is_no_comment(api: FakeGitHub) -> None:
    base = commit({"chartgen.yaml": "findings: {ignore: [server-replicas-even]}\n", "values.yaml": "{}\n"})
    assert (comment(base).returncode, api.comments) == (0, [])


def test_failed_fetch_is_reported_in_the_comment(api: FakeGitHub) -> None:
    commit(FLEET)
    assert comment("1" * 40).returncode == 0
    assert comment("1" * 40, "--diff=base.yaml").returncode == 2
    assert all("is unknown" in each["body"] for each in api.comments)


@pytest.mark.parametrize(("head_repository", "code"), [("team/clusters", 1), ("someone/fork", 0)])
def test_read_only_token_fails_only_where_it_can_be_fixed(
    head_repository: str, code: int, api: FakeGitHub, tmp_path: Path
) -> None:
    api.can_write = False
    result = comment(commit(FLEET), "--diff=base.yaml", f"--head-repository={head_repository}")
    assert (result.returncode, "HTTP 403" in result.stdout) == (code, True)
    assert "No differences" in (tmp_path / "summary").read_text()


def test_check_reads_every_line_of_its_arguments() -> None:
    write_files({"my values.yaml": "server: {replicas: 3}\n"})
    arguments = """--arguments=--set-json server.extraLabels={"a":"b"}\n--set 'global.datacenter=a b'"""
    result = run_chartgen("ci", "github-check", "--files=my values.yaml\n", arguments, "--sarif=out.sarif")
    assert (result.returncode, result.stdout.count("::error"), "global.datacenter" in result.stdout) == (1, 1, True)
    assert len(json.loads(Path("out.sarif").read_text())["runs"][0]["results"]) >= 1


@pytest.mark.parametrize("arguments", ["", "--chart consul-a"])
def test_check_without_files_checks_the_charts(arguments: str) -> None:
    write_files(FLEET | {"clusters/a.yaml": "server: {bootstrapExpect: 1}\n"})
    assert run_chartgen("check", "clusters/a.yaml").returncode == 0
    assert run_chartgen("ci", "github-check", f"--arguments={arguments}").returncode == 1


@pytest.mark.parametrize("pipeline", ["merge request", "branch"])
def test_gitlab_job_writes_the_diff_even_if_the_check_fails(pipeline: str, monkeypatch: pytest.MonkeyPatch) -> None:
    start, _, _ = diverge()
    enter_clone(monkeypatch, "--depth=1")
    variables = {
        "CI_MERGE_REQUEST_DIFF_BASE_SHA": start if pipeline == "merge request" else "",
        "CI_MERGE_REQUEST_TARGET_BRANCH_SHA": "",
        "CI_COMMIT_BRANCH": "feature" if pipeline == "branch" else "",
        "CI_DEFAULT_BRANCH": "main",
    }
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    write_files({"lab.yaml": "connectInject: {enable: true}\n"})
    assert run_chartgen("ci", "gitlab", "--fail-on=error", "--", "lab.yaml").returncode == 1
    assert json.loads(Path("gl-code-quality-report.json").read_text())[0]["location"]["path"] == "lab.yaml"
    diff = Path("chartgen-diff.md").read_text()
    assert "| consul-a | **rejected" in diff and "consul-b" not in diff and "merge base" not in diff
