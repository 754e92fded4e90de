"""Record the calls that the `orders` pods of mesh.yaml make."""

import json
import subprocess
import threading
from contextlib import suppress
from typing import Self

from tests.e2e.cluster import ClusterError, DisposableCluster


class CallLog:
    """Follows the log of each `orders` container, because a replaced pod takes its log with it."""

    def __init__(self, cluster: DisposableCluster) -> None:
        self._cluster = cluster
        self._followers: dict[tuple[str, int], tuple[subprocess.Popen[str], threading.Thread]] = {}
        self._lines: list[str] = []
        self._taken = 0
        self._stopped = threading.Event()
        self._watcher = threading.Thread(target=self._watch_pods)

    def __enter__(self) -> Self:
        self._watcher.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._watcher.join()
        for process, reader in self._followers.values():
            process.terminate()
            reader.join()

    def take_calls(self) -> list[str]:
        """Return the lines logged since the last call, as `TIME STATUS SECONDS`, oldest first."""
        lines = self._lines[self._taken :]
        self._taken += len(lines)
        return sorted(lines)

    def _watch_pods(self) -> None:
        while not self._stopped.wait(1):
            # the next poll retries, and the tests fail if no calls arrive
            with suppress(ClusterError):
                for container in self._list_running_containers() - self._followers.keys():
                    self._followers[container] = self._follow_log(pod=container[0])

    def _list_running_containers(self) -> set[tuple[str, int]]:
        """Return the pod name and restart count of each running `orders` container."""
        pods = json.loads(self._cluster.run("kubectl", "get", "pods", "--selector=app=orders", "--output=json"))
        return {
            (pod["metadata"]["name"], status["restartCount"])
            for pod in pods["items"]
            for status in pod["status"].get("containerStatuses", ())
            if status["name"] == "orders" and "running" in status["state"]
        }

    def _follow_log(self, pod: str) -> tuple[subprocess.Popen[str], threading.Thread]:
        command = ["kubectl", "logs", "--follow", pod, "--container=orders"]
        process = subprocess.Popen(command, env=self._cluster.environment, stdout=subprocess.PIPE, text=True)

        def read_lines() -> None:
            with process:
                for line in process.stdout or ():
                    self._lines.append(line.rstrip())

        reader = threading.Thread(target=read_lines)
        reader.start()
        return process, reader
