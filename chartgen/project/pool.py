"""Run a function on batches of work in parallel local processes."""

import multiprocessing
import os
import signal
import sys
import threading
from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from typing import TYPE_CHECKING, TypeVar

if TYPE_CHECKING:
    from multiprocessing.context import ForkContext, SpawnContext

T = TypeVar("T")
R = TypeVar("R")
# batches per process that are in flight or waiting for the caller; more would only waste memory
_BATCHES_PER_PROCESS = 3


def count_cpus() -> int:
    """Return the number of CPUs that this process may use."""
    if hasattr(os, "sched_getaffinity"):
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1


def map_in_processes(function: Callable[[T], R], batches: Sequence[T], processes: int) -> Generator[R, None, None]:
    """Yield the result of `function` for each batch, in order.

    Exceptions from the function propagate. Raise `ChildProcessError` if a process exits before it finishes its work.
    """
    processes = min(processes, len(batches))
    if processes < 2:
        yield from map(function, batches)
        return
    pool = ProcessPoolExecutor(processes, get_process_context(), initializer=initialize_worker)
    try:
        for _, future in submit_in_order(
            lambda batch: pool.submit(function, batch), batches, processes * _BATCHES_PER_PROCESS
        ):
            yield future.result()
    except BrokenProcessPool:
        raise ChildProcessError("a worker process exited unexpectedly while compiling charts") from None
    finally:
        pool.shutdown(cancel_futures=True)


def get_process_context() -> "ForkContext | SpawnContext":
    """Return the multiprocessing context: fork where that is safe, otherwise spawn."""
    # a fork copies the locks of other threads, but not the threads that release them
    can_fork = sys.platform == "linux" and threading.active_count() == 1
    return multiprocessing.get_context("fork") if can_fork else multiprocessing.get_context("spawn")


def submit_in_order(
    submit: Callable[[T], Future[R]], batches: Iterable[T], ahead: int
) -> Iterator[tuple[T, Future[R]]]:
    """Submit the batches and yield each with its future, in order, keeping the next `ahead` batches in flight."""
    pending: deque[tuple[T, Future[R]]] = deque()
    for batch in batches:
        pending.append((batch, submit(batch)))
        if len(pending) > ahead:
            yield pending.popleft()
    while pending:
        yield pending.popleft()


def initialize_worker() -> None:
    """Make a worker process ignore SIGINT and exit when its parent exits."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    threading.Thread(target=_exit_with_parent, daemon=True).start()


def _exit_with_parent() -> None:
    parent = multiprocessing.parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)
