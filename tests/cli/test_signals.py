"""SIGTERM and SIGINT stop the program wherever they arrive."""

import subprocess
import sys

import pytest

# runs the real entry point, with a command that sends itself a signal
PROGRAM = """
import signal, sys, weakref
from chartgen import __main__ as program
from chartgen.cli import commands

def send(*_):
    signal.raise_signal(signal.{name})

class Descriptor:
    __set_name__ = send

def run(arguments):
    try:
        {statement}
        print("not stopped")
        return 0
    finally:
        print("cleaned up")

signal.signal(signal.SIGINT, signal.default_int_handler)
commands.run_command = run
program.main([])
"""
IN_CALLBACK = "reference = weakref.ref(Descriptor(), {})"


def run_program(statement: str, name: str = "SIGTERM") -> subprocess.CompletedProcess[str]:
    program = PROGRAM.format(statement=statement, name=name)
    return subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=60)


@pytest.mark.parametrize(
    "statement",
    ["send()", IN_CALLBACK.format("send"), "type('Owner', (), {'field': Descriptor()})"],
    ids=["ordinary code", "weakref callback", "class creation"],
)
@pytest.mark.parametrize(("name", "code", "message"), [("SIGTERM", 143, ""), ("SIGINT", 130, "interrupted\n")])
def test_signal_stops_the_command_after_cleanup(statement: str, name: str, code: int, message: str) -> None:
    result = run_program(statement, name)
    assert (result.returncode, result.stdout, result.stderr) == (code, "cleaned up\n", message)


def test_other_errors_in_callbacks_are_still_printed() -> None:
    result = run_program(IN_CALLBACK.format("lambda _: 1 / 0"))
    assert result.returncode == 0
    assert "ZeroDivisionError" in result.stderr
