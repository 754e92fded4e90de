"""The GitHub action's steps, the GitLab job and the container image's inputs."""

import json
import os
import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.git import commit_all, git
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

SCRIPTS = Path(sysconfig.get_path("scripts"))
ACTION = yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))
STEPS = {step["name"]: step for step in ACTION["runs"]["steps"]}
PAGE = (ROOT / "docs" / "guides" / "ci.md").read_text(encoding="utf-8")
# a check of a pull request, a push of the chart, GitLab's include, and the hooks of pre-commit
WORKFLOW, PUSH, INCLUDE, _ = re.findall(r"```yaml\n(.*?)```", PAGE, re.S)
WRONG = 'server:\n  replicas: "3"\n  replica: 3\n'
# a stand-in for GitHub that has no comments and records the posted one
GH = """#!/usr/bin/env bash
all="$*"
case "$all" in *body=@*) cp "${all##*body=@}" "$GH_BODY" ;; esac
"""


def run_script(script: str, folder: Path, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run a script as a CI runner does."""
    known = {name: value for name, value in os.environ.items() if name not in ("PYTHONPATH", "VIRTUAL_ENV")}
    return subprocess.run(
        ["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script],
        cwd=folder, env={**known, **environment}, capture_output=True, text=True,
    )  # fmt: skip


@pytest.fixture(scope="module")
def runner(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a runner directory in which the action has installed chartgen."""
    folder = tmp_path_factory.mktemp("runner")
    done = run_script(
        STEPS["Install chartgen"]["run"],
        folder,
        RUNNER_TEMP=str(folder),
        GITHUB_ACTION_PATH=str(ROOT),
        GITHUB_PATH=str(folder / "path"),
    )
    assert done.returncode == 0, done.stderr
    return folder


def run_step(
    name: str, runner: Path, folder: Path, given: dict[str, str], **more: str
) -> subprocess.CompletedProcess[str]:
    """Run a step of the action with the given inputs and defaults for the rest."""
    inputs = {key: given.get(key, one["default"]) for key, one in ACTION["inputs"].items()}
    environment = {
        variable: inputs[match[1]]
        for variable, value in STEPS[name]["env"].items()
        if (match := re.fullmatch(r"\$\{\{ inputs\.([a-z-]+) \}\}", value))
    }
    return run_script(STEPS[name]["run"], folder, **environment, RUNNER_TEMP=str(runner), **more)


def test_findings_are_annotated_and_written_as_sarif(runner: Path, tmp_path: Path) -> None:
    (tmp_path / "consul-values.yaml").write_text(WRONG)
    (tmp_path / "good values.yaml").write_text("server:\n  replicas: 3\n")
    given = {"files": "consul-values.yaml\ngood values.yaml\n", "sarif": "out.sarif"}
    done = run_step("Check values", runner, tmp_path, given)
    assert done.returncode == 1
    assert re.search(r"^::error file=consul-values\.yaml,line=3,.*unknown key server\.replica", done.stdout, re.M)
    results = json.loads((tmp_path / "out.sarif").read_text())["runs"][0]["results"]
    assert {"unknown-key", "wrong-type"} <= {one["ruleId"] for one in results}
    assert run_step("Check values", runner, tmp_path, given | {"fail-on": "never"}).returncode == 0


def test_action_checks_the_whole_directory_by_default(runner: Path, tmp_path: Path) -> None:
    (tmp_path / "a").mkdir()
    (tmp_path / "a" / "values.yaml").write_text("server:\n  replicas: 2\n")
    (tmp_path / "base.yaml").write_text("server:\n  replicas: 2\n")
    done = run_step("Check values", runner, tmp_path, {"fail-on": "warning"})
    assert done.returncode == 1
    assert done.stdout.count("::warning file=") == 2
    ignored = {"fail-on": "warning", "arguments": "--ignore server-replicas-even"}
    assert run_step("Check values", runner, tmp_path, ignored).returncode == 0


def test_comment_step_passes_its_inputs_to_the_command(runner: Path, tmp_path: Path) -> None:
    """tests/cli/test_ci.py tests what the command does with them."""
    (tmp_path / "base.yaml").write_text("server: {storage: 50Gi}\n")
    (tmp_path / "values.yaml").write_text("server: {storage: 10Gi}\n")
    commit_all(tmp_path)
    base = subprocess.run(["git", "rev-parse", "HEAD"], cwd=tmp_path, capture_output=True, text=True).stdout.strip()
    (tmp_path / "values.yaml").write_text("server: {replicas: 1}\n")
    git(tmp_path, "commit", "--all", "--message", "use the volume size of the base")
    (tmp_path / "gh").write_text(GH)
    (tmp_path / "gh").chmod(0o755)
    environment = {
        "PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}",
        "BASE": base,
        "NUMBER": "7",
        "GITHUB_STEP_SUMMARY": str(tmp_path / "summary"),
        "GH_BODY": str(tmp_path / "body"),
    }
    given = {"diff": "values.yaml", "arguments": "-f base.yaml", "diff-arguments": "--fail-on refused"}
    done = run_step("Comment on the impact of the change", runner, tmp_path, given, **environment)
    assert done.returncode == 1, done.stderr
    body = (tmp_path / "body").read_text()
    assert body.startswith("<!-- chartgen diff -->\n")
    assert "### values.yaml before → values.yaml" in body and "StatefulSet" in body
    assert body.endswith((tmp_path / "summary").read_text())


def test_gitlab_job_runs(runner: Path, tmp_path: Path) -> None:
    options, jobs = yaml.safe_load_all((ROOT / "ci" / "gitlab.yml").read_text(encoding="utf-8"))
    (tmp_path / "consul-values.yaml").write_text(WRONG)
    given = {"files": "consul-values.yaml", "requirement": str(ROOT), "arguments": "--kube-version 1.33"}
    inputs = {key: given.get(key, one.get("default", "")) for key, one in options["spec"]["inputs"].items()}
    text = re.sub(r"\$\[\[ inputs\.([a-z-]+) \]\]", lambda match: inputs[match[1]], json.dumps(jobs))
    (job,) = json.loads(text).values()
    path = f"{runner / 'chartgen' / 'bin'}{os.pathsep}{os.environ['PATH']}"
    done = run_script("\n".join(job["script"]), tmp_path, PATH=path)
    assert done.returncode == 1
    assert "unknown key server.replica" in done.stdout
    report = json.loads((tmp_path / job["artifacts"]["reports"]["codequality"]).read_text())
    assert [one["location"]["path"] for one in report][:2] == ["consul-values.yaml"] * 2
    validate_against_schema(json.loads(text), "vendor.gitlab-ci", tmp_path)


def validate_against_schema(given: Any, name: str, folder: Path) -> None:
    """Validate a document against the schema of its CI system."""
    file = folder / "document.json"
    file.write_text(json.dumps(given))
    done = subprocess.run(
        [sys.executable, "-m", "check_jsonschema", "--builtin-schema", name, str(file)], capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout


def test_ci_files_conform_to_their_schemas(tmp_path: Path) -> None:
    validate_against_schema(ACTION, "vendor.github-actions", tmp_path)
    # `on` is a word for true in YAML 1.1
    workflow = {"on" if key is True else key: value for key, value in yaml.safe_load(WORKFLOW).items()}
    validate_against_schema(workflow, "vendor.github-workflows", tmp_path)
    used = workflow["jobs"]["values"]["steps"][1]["with"]
    assert used.keys() <= ACTION["inputs"].keys()
    included = yaml.safe_load(INCLUDE)["include"][0]
    options, _ = yaml.safe_load_all((ROOT / "ci" / "gitlab.yml").read_text(encoding="utf-8"))
    assert included["inputs"].keys() <= options["spec"]["inputs"].keys()
    assert included["remote"].endswith("/ci/gitlab.yml")


@pytest.mark.parametrize("name", STEPS)
def test_scripts_pass_shellcheck(name: str, tmp_path: Path) -> None:
    file = tmp_path / "step.sh"
    file.write_text(f"#!/usr/bin/env bash\nset -eo pipefail\n{STEPS[name]['run']}")
    # variables come from the step's environment
    done = subprocess.run(
        [SCRIPTS / "shellcheck", "--exclude", "SC2153,SC2154", str(file)], capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout


@pytest.mark.skipif(shutil.which("go") is None, reason="building actionlint needs Go, which is not installed")
def test_workflows_pass_actionlint(tmp_path: Path) -> None:
    (tmp_path / "check.yml").write_text(WORKFLOW)
    (tmp_path / "push.yml").write_text(PUSH)
    files = [*tmp_path.glob("*.yml"), *(ROOT / ".github" / "workflows").iterdir()]
    done = subprocess.run(
        ["go", "run", "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12", "-no-color", *files],
        cwd=tmp_path, capture_output=True, text=True,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr


def test_docker_context_suffices_to_build_the_wheel(tmp_path: Path) -> None:
    """Use only the files that the Dockerfile copies and .dockerignore allows."""
    copied = re.findall(r"^COPY ((?:[\w./]+ )+)/source/", (ROOT / "Dockerfile").read_text(encoding="utf-8"), re.M)
    names = [name for line in copied for name in line.split()]
    ignored = (ROOT / ".dockerignore").read_text(encoding="utf-8").splitlines()
    assert [name for name in names if f"!{name}" not in ignored] == []
    for name in names:
        target = tmp_path / "source" / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if (ROOT / name).is_dir():
            shutil.copytree(ROOT / name, target, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copy(ROOT / name, target)
    done = subprocess.run(
        [sys.executable, "-m", "pip", "wheel", "--quiet", "--disable-pip-version-check", "--no-deps",
         "--no-build-isolation", "--wheel-dir", str(tmp_path), str(tmp_path / "source")],
        capture_output=True, text=True,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
