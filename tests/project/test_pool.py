"""The pool of worker processes."""

import os
import signal
import subprocess
import sys

import pytest

from chartgen.project import pool
from tests.support.paths import ROOT
from tests.support.pool_worker import double


def test_workers_share_the_work_and_exit():
    results = list(pool.map_in_processes(double, range(100), 2))
    assert [doubled for doubled, _ in results] == [2 * number for number in range(100)]
    processes = {pid for _, pid in results}
    assert processes
    for pid in processes:
        assert pid != os.getpid()
        with pytest.raises(ProcessLookupError):
            os.kill(pid, 0)


def exit_at_7(number):
    if number == 7:
        os._exit(9)
    return number


def test_early_worker_exit_is_reported():
    with pytest.raises(ChildProcessError, match="exited unexpectedly"):
        list(pool.map_in_processes(exit_at_7, range(40), 2))


def test_worker_exception_is_raised_in_the_parent():
    with pytest.raises(ValueError, match="invalid literal"):
        list(pool.map_in_processes(int, ["1", "x", "3"], 2))


# prints the processes of a pool, and then waits
STARTED = """
import time
from chartgen.project import pool
from tests.support.pool_worker import double
results = pool.map_in_processes(double, range(100), 2)
print(next(results)[1], next(results)[1], flush=True)
time.sleep(60)
"""


def test_workers_exit_when_their_parent_is_killed():
    parent = subprocess.Popen([sys.executable, "-c", STARTED], cwd=ROOT, stdout=subprocess.PIPE, text=True)
    processes = {int(pid) for pid in parent.stdout.readline().split()}
    parent.send_signal(signal.SIGKILL)
    # the end of the output is reached once no process has it open
    assert parent.communicate(timeout=30)[0] == ""
    assert processes and parent.pid not in processes
