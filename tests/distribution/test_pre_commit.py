"""The hooks in `.pre-commit-hooks.yaml`, installed and run by pre-commit."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.git import commit_all
from tests.support.mesh import make_resource
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

# the files that a build needs from a clone
PARTS = (
    ".pre-commit-hooks.yaml", "pyproject.toml", "hatch_build.py", "README.md", "LICENSE", "chartgen", "templates", "schema", "docs/reference/rules",
)  # fmt: skip
OURS = ("values.yaml", "consul-values.yaml", "clusters/consul/values-dc2.yml")
# the values of other charts, and a chart that chartgen has compiled
OTHERS = ("vault/values.yaml", "apps/redis/values-eu.yaml", "charts/consul/values.yaml")
WRONG = 'server:\n  # as the default\n  storage: 10Gi\n  replicas: "3"\n'


@pytest.fixture(scope="module")
def hooks(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Create a repository that provides the hooks."""
    folder = tmp_path_factory.mktemp("hooks")
    for part in PARTS:
        (folder / part).parent.mkdir(parents=True, exist_ok=True)
        if (ROOT / part).is_dir():
            shutil.copytree(ROOT / part, folder / part, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copy(ROOT / part, folder / part)
    return commit_all(folder)


@pytest.fixture
def project(tmp_path: Path) -> Path:
    for path in (*OURS, *OTHERS):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(WRONG)
    chart = {"Chart.yaml": "apiVersion: v2\nname: consul\nversion: 0.1.0\n", "templates/server.yaml": ""}
    for name, text in chart.items():
        (tmp_path / "charts/consul" / name).parent.mkdir(exist_ok=True)
        (tmp_path / "charts/consul" / name).write_text(text)
    (tmp_path / "chartgen.yaml").write_text("manifests: [defaults.yaml]\n")
    (tmp_path / "defaults.yaml").write_text(make_resource("ServiceDefaults", "web", "{protocl: http}"))
    return commit_all(tmp_path)


def test_hooks_run_in_pre_commit(hooks: Path, project: Path, tmp_path_factory: pytest.TempPathFactory) -> None:
    # pip accepts several space-separated files here
    lock = shutil.copy(ROOT / "constraints.txt", tmp_path_factory.mktemp("lock"))
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"} | {
        "PIP_CONSTRAINT": str(lock)
    }

    def tried() -> tuple[int, dict[str, str]]:
        """The exit code, and what each hook said, by its id."""
        done = subprocess.run(
            [sys.executable, "-m", "pre_commit", "try-repo", str(hooks), "--all-files", "--verbose", "--color", "never"],
            cwd=project, env=environment, capture_output=True, text=True,
        )  # fmt: skip
        assert "- hook id: " in done.stdout, done.stdout + done.stderr
        parts = re.split(r"^chartgen (check manifests|check|fix|tidy)\.{3,}", done.stdout, flags=re.M)
        return done.returncode, dict(zip(parts[1::2], parts[2::2], strict=True))

    code, told = tried()
    assert code == 1
    for path in OURS:
        assert f"--> {path}:4:13" in told["check"]
    for path in OTHERS:
        mentions = re.findall(rf"^(\w+\[[\w-]+\]).*\n *--> {re.escape(path)}", "".join(told.values()), re.M)
        assert set(mentions) <= {"note[file-skipped]"}
        assert (project / path).read_text() == WRONG
    assert "files were modified by this hook" in told["fix"]
    assert "files were modified by this hook" in told["tidy"]
    assert [(project / path).read_text() for path in OURS] == ["server:\n  replicas: 3\n"] * 3
    assert "--> defaults.yaml:6:8" in told["check manifests"]

    (project / "defaults.yaml").write_text(make_resource("ServiceDefaults", "web", "{protocol: http}"))
    code, told = tried()
    assert code == 0
    assert {name: said.split()[0] for name, said in told.items()} == dict.fromkeys(
        ("check", "check manifests", "fix", "tidy"), "Passed"
    )
