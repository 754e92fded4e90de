"""Type into a terminal and read its screen."""

import os
import subprocess
import time
from pathlib import Path

# timeout in seconds
PATIENCE = 60


class Terminal:
    """A program in its own tmux session. Use it as a context manager."""

    def __init__(self, command: str, folder: Path, environment: dict[str, str]) -> None:
        self._socket = folder / "tmux"
        self._command = command
        self._folder = folder
        self._environment = environment

    def __enter__(self) -> "Terminal":
        self._tmux("-f", os.devnull, "new-session", "-d", "-x", "120", "-y", "40", self._command)
        return self

    def __exit__(self, *_: object) -> None:
        self._tmux("kill-server")

    def _tmux(self, *arguments: str) -> str:
        command = ["tmux", "-S", str(self._socket), *arguments]
        return subprocess.run(
            command, cwd=self._folder, env=self._environment, check=True, capture_output=True, text=True
        ).stdout

    def press(self, *keys: str) -> None:
        """Press keys, using tmux's key names."""
        self._tmux("send-keys", *keys)

    def write(self, text: str) -> None:
        self._tmux("send-keys", "-l", text)

    def wait_for(self, *wanted: str) -> str:
        """Wait until the screen shows all of `wanted`, and return it."""
        end = time.monotonic() + PATIENCE
        while not all(text in (screen := self._tmux("capture-pane", "-p")) for text in wanted):
            assert time.monotonic() < end, screen
            time.sleep(0.05)
        return screen
