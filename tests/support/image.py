"""Run the scripts of hooks with only the programs that a minimal Consul image has."""

import shutil
from pathlib import Path

# curl, grep, sed and coreutils, which the official chart needs too; in particular, no jq
_PROGRAMS = ("cat", "curl", "date", "expr", "grep", "sed", "seq", "sleep", "tr", "wc")


def link_programs(directory: Path) -> Path:
    """Create and return a directory for `PATH` that has only these programs."""
    programs = directory / "bin"
    programs.mkdir()
    for name in _PROGRAMS:
        if path := shutil.which(name):
            (programs / name).symlink_to(path)
    return programs
