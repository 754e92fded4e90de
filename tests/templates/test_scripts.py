"""Every container script is valid POSIX shell, passes ShellCheck, and uses only defined variables."""

import json
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support import compiled
from tests.support.shellcheck import SHELLCHECK

# what the kubelet and the shell itself set
GIVEN = {"HOSTNAME", "HOME", "PATH", "PWD", "IFS", "KUBERNETES_SERVICE_HOST", "KUBERNETES_SERVICE_PORT"}
# These stay unquoted, as in running releases, so that an upgrade restarts nothing.
UNQUOTED = {"HOST_IP", "HOSTNAME", "POD_IP", "POD_NAME", "POD_NAMESPACE", "NAMESPACE", "NODE_NAME", "CONSUL_FULLNAME",
            "API_HOST", "KUBERNETES_SERVICE_PORT", "SERVICE_ACCOUNT"}  # fmt: skip
EXCUSED = {
    2006: "backticks around one `cat`, without nesting",
    2016: "the text is for a shell of its own",
    2034: "CONSUL_FULLNAME is there for what users add to the command",
    2046: "two counts are compared",
    3028: "the shells of the images, busybox and bash, have RANDOM",
    1091: "the file is made by another container",
}


@dataclass(frozen=True)
class Script:
    where: str
    text: str
    options: str
    variables: frozenset[str]


def list_scripts(path: Path) -> list[Script]:
    found = []
    for file, data in compiled.list_objects(path):
        for container in compiled.find_containers(data):
            command = [*(container.get("command") or []), *(container.get("args") or [])]
            if not command or command[0].rpartition("/")[2] != "sh":
                continue
            options = [word for word in command[1:] if re.fullmatch(r"-[a-z]*c?[a-z]*", word)]
            assert len(command) == len(options) + 2, command
            variables = {one["name"] for one in container.get("env") or []}
            found.append(Script(f"{file}: {container['name']}", command[-1], " ".join(options), frozenset(variables)))
    return found


ALL = [*compiled.EXAMPLES, *compiled.SETS]


@pytest.mark.slow
@pytest.mark.parametrize("path", ALL, ids=lambda path: path.stem)
def test_scripts_are_valid(path: Path, tmp_path: Path) -> None:
    numbered = dict(enumerate(dict.fromkeys(list_scripts(path))))
    assert numbered or path.stem == "nothing"
    for number, script in numbered.items():
        file = tmp_path / f"{number}.sh"
        file.write_text(f"#!/bin/sh {script.options}\n{script.text}")
        parsed = subprocess.run(["sh", "-n", str(file)], capture_output=True, text=True)
        assert parsed.returncode == 0, (script.where, parsed.stderr)
        used = set(re.findall(r"\$\{?([A-Z_][A-Z0-9_]*)", script.text))
        assigned = set(
            re.findall(
                r"(?:^|[\s;(])([A-Z_][A-Z0-9_]*)=|for ([A-Z_]+) in|read -r ([A-Z_]+)(?: ([A-Z_]+))?", script.text
            )
        )
        known = script.variables | GIVEN | {name for names in assigned for name in names}
        assert used <= known, (script.where, used - known)
    assert run_shellcheck(tmp_path, numbered) == []


def run_shellcheck(folder: Path, numbered: dict[int, Script]) -> list[tuple[str, str, str]]:
    """Return the location, line and message of each ShellCheck finding in a directory."""
    files = [str(folder / f"{number}.sh") for number in numbered]
    if not files:
        return []
    done = subprocess.run([SHELLCHECK, "--norc", "--format=json", *files], capture_output=True, text=True)
    found = []
    for one in json.loads(done.stdout):
        file = Path(one["file"])
        line = file.read_text().split("\n")[one["line"] - 1]
        word = line[one["column"] - 1 : one["endColumn"] - 1].strip("${}")
        if one["code"] in EXCUSED or (one["code"] == 2086 and word in UNQUOTED):
            continue
        found.append((numbered[int(file.stem)].where, line, f"SC{one['code']} {one['message']}"))
    return found


def test_shellcheck_findings_are_detected(tmp_path: Path) -> None:
    script = Script("here", "", "-ec", frozenset())
    (tmp_path / "0.sh").write_text("#!/bin/sh -ec\ncp $FROM /tmp\n")
    assert [message for _, _, message in run_shellcheck(tmp_path, {0: script})] == [
        "SC2086 Double quote to prevent globbing and word splitting."
    ]
