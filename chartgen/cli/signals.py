"""Turn SIGTERM into an exception, and make sure that Python never discards SIGTERM or SIGINT."""

import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any, NoReturn

from chartgen.cli.exit_codes import TERMINATED


class Terminated(SystemExit):
    """Raised when the process receives SIGTERM, so that unwinding the stack removes unfinished files."""


def install_signal_handlers() -> None:
    """Raise `Terminated` on SIGTERM, and make sure that SIGTERM and SIGINT always stop the program."""
    sys.unraisablehook = _resend_discarded_signal
    signal.signal(signal.SIGTERM, _raise_terminated)


@contextmanager
def unwrap_interrupts() -> Iterator[None]:
    """Re-raise an interrupt that Python wrapped in a RuntimeError.

    Python 3.11 does that if the signal arrives while a class is being created.
    """
    try:
        yield
    except RuntimeError as error:
        if isinstance(error.__cause__, Terminated | KeyboardInterrupt):
            raise error.__cause__ from None
        raise


def _raise_terminated(*_: Any) -> NoReturn:
    raise Terminated(TERMINATED)


def _resend_discarded_signal(unraisable: "sys.UnraisableHookArgs") -> None:
    """Send a signal again if Python discarded the exception from its handler.

    That happens in finalizers and weakref callbacks, and every import runs such a callback. Exceptions in this hook are
    ignored too, so a profile function sends the signal at the first call or return after the hook.
    """
    if not isinstance(unraisable.exc_value, Terminated | KeyboardInterrupt):
        sys.__unraisablehook__(unraisable)
        return
    number = signal.SIGTERM if isinstance(unraisable.exc_value, Terminated) else signal.SIGINT

    def resend(frame: FrameType, *_: Any) -> None:
        if frame.f_code is not _resend_discarded_signal.__code__:
            sys.setprofile(None)
            signal.raise_signal(number)

    sys.setprofile(resend)
