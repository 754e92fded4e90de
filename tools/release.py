"""List the problems that block a chartgen release (docs/contributing/release-process.md): `python -m tools.release`."""

import re
import subprocess
import sys
import tomllib
from pathlib import Path

from chartgen.schema import bundled_paths
from chartgen.version import __version__


def find_release_blockers(root: Path, version: str) -> list[str]:
    """Return a message for each problem that blocks releasing `version` from the checkout at `root`."""
    project = tomllib.loads((root / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    problems = [] if "urls" in project else ["pyproject.toml has no [project.urls]; add the project's URLs"]
    heading = re.search(
        rf"^## {re.escape(version)}(?P<date> \(\d{{4}}-\d\d-\d\d\))?",
        (root / "CHANGELOG.md").read_text("utf-8"),
        re.M,
    )
    if heading is None:
        problems.append(f"CHANGELOG.md has no section {version}; add the heading `## {version} (YYYY-MM-DD)`")
    elif heading["date"] is None:
        problems.append(f"CHANGELOG.md: section {version} has no date; use the heading `## {version} (YYYY-MM-DD)`")
    if _run_git(root, "tag", "--list", f"v{version}"):
        problems.append(f"the tag v{version} already exists; increase the version number")
    if changed := _run_git(root, "status", "--porcelain"):
        problems.append(f"{len(changed.splitlines())} uncommitted change(s); commit or stash them")
    return problems


def _run_git(root: Path, *arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=root, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def main() -> int:
    """Print the release blockers. Return 1 if there are any."""
    problems = find_release_blockers(bundled_paths.ROOT, __version__)
    for problem in problems:
        print(problem)
    if not problems:
        print(f"{__version__} can be released")
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
