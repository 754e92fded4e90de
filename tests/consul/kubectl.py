"""`kubectl exec` for the pods of `tests.consul.kubelet`, which the API server cannot reach.

python -m tests.consul.kubectl exec POD [OPTION…] -- COMMAND…
"""

import os
import re
import sys
from pathlib import Path


def find_process(pod: str) -> int:
    """Return the first process in a pod's `consul` container."""
    script = re.compile(rf"/pods/{re.escape(pod)}-(\d+)/consul\.sh")
    found = []
    for folder in Path("/proc").glob("[0-9]*"):
        try:
            words = (folder / "cmdline").read_text().split("\0")
            children = (folder / "task" / folder.name / "children").read_text().split()
        except OSError:
            continue
        if words[0] == "unshare" and children and (match := script.search(words[-2])):
            found.append((int(match[1]), int(children[0])))
    if not found:
        raise SystemExit(f'pods "{pod}" not found')
    return max(found)[1]


def main() -> None:
    _, pod, *rest = (word for word in sys.argv[1:] if word != "--stdin")
    process = find_process(pod)
    status = Path(f"/proc/{process}/status").read_text()
    user, group = (re.findall(rf"^{kind}:\t(\d+)", status, re.M)[0] for kind in ("Uid", "Gid"))
    variables = Path(f"/proc/{process}/environ").read_text().strip("\0").split("\0")
    enter = f"nsenter --target={process} --mount --net --uts --pid --root --wd --setuid={user} --setgid={group}"
    command = rest[rest.index("--") + 1 :]
    os.execvpe("nsenter", [*enter.split(), *command], dict(each.split("=", 1) for each in variables))


if __name__ == "__main__":
    main()
