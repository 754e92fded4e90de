"""The path of ShellCheck."""

import sysconfig
from pathlib import Path

SHELLCHECK = str(Path(sysconfig.get_path("scripts")) / "shellcheck")
