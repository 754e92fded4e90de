"""No command for users deletes data without a non-empty backup, or rolls back to an unspecified revision."""

import re

import pytest

from chartgen import runbooks
from chartgen.schema import bundled_paths
from tests.support.commands import run_chartgen

ROOT = bundled_paths.ROOT
# what `diff` prints is in the expected files of the last two
FOLDERS = ("docs", "examples", "schema", "templates", "tests/cases/compared", "tests/cases/upgraded")
# safe to delete, because Helm, a controller or git can recreate them
MADE_AGAIN = {"application", "clusterrolebinding", "daemonset", "deployment", "job", "lease", "pod", "pods", "rolebinding",
              "rolebindings", "roles", "service", "serviceaccounts"}  # fmt: skip
CHECKED = re.compile(r"""(?:test -s|grep --quiet '[^']+') \S+ &&""")


def collect_texts() -> dict[str, str]:
    """Return each text with commands: pages, values, templates, `diff` output and runbooks."""
    files = [ROOT / "README.md", *(file for folder in FOLDERS for file in sorted((ROOT / folder).rglob("*")))]
    found = {
        file.relative_to(ROOT).as_posix(): file.read_text("utf-8")
        for file in files
        if file.suffix in (".md", ".yaml", ".json", ".j2", ".txt") and "_runbooks" not in file.parts
    }
    for name in runbooks.list_runbook_names():
        example = ROOT / "examples" / ("quickstart.yaml" if name.startswith("enable-") else "secure.yaml")
        done = run_chartgen("runbook", name, "-f", str(example), "--format", "markdown")
        assert done.returncode == 0, done.stderr
        found[name] = done.stdout
    return found


def split_commands(text: str) -> list[str]:
    """Split a text into commands, joining continuation lines and `&&` chains."""
    return re.sub(r"(\\|&&)\n\s*", lambda found: found[1].strip("\\") + " ", text).splitlines()


def find_unsafe_commands(text: str) -> list[str]:
    """Return the commands that may delete unsaved data or roll back to the wrong revision."""
    found = []
    for line in split_commands(text):
        for deletion in re.finditer(r"kubectl delete (?:-\S+ )*([\w,{}.()]+)([^`;|]*)", line):
            kinds, rest = set(deletion[1].split(",")), deletion[2]
            if not (kinds <= MADE_AGAIN or "--cascade=orphan" in rest or CHECKED.search(line[: deletion.start()])):
                found.append(line.strip())
        if re.search(r"helm rollback (?!\S+ (?:\d+|N)\b)[a-z{]", line):
            found.append(line.strip())
    return found


def test_nothing_is_deleted_without_a_backup() -> None:
    assert {name: lines for name, text in collect_texts().items() if (lines := find_unsafe_commands(text))} == {}


@pytest.mark.parametrize(
    "text",
    [
        "kubectl get tcproutes -A -o yaml > routes.yaml\nkubectl delete crd tcproutes.gateway.networking.k8s.io",
        "kubectl delete pvc data-0",
        "test -s backup.snap\nkubectl delete persistentvolumeclaims --all",
        "helm rollback consul",
        "helm rollback consul --namespace consul",
    ],
)
def test_unsafe_command_is_detected(text: str) -> None:
    assert len(find_unsafe_commands(text)) == 1
