"""Exceptions for templates that cannot be parsed or evaluated."""


class GoTemplateSyntaxError(ValueError):
    """A syntax error at offset `at` of a template.

    `unknown_function` is the name of the undefined function, if that caused the error.
    """

    def __init__(self, message: str, at: int, unknown_function: str = "") -> None:
        super().__init__(message)
        self.at, self.unknown_function = at, unknown_function


class HelmExecutionError(ValueError):
    """An error that Helm would raise when it executes the template at offset `at`."""

    def __init__(self, message: str, at: int) -> None:
        super().__init__(message)
        self.at = at


class NotEvaluableError(ValueError):
    """A result that is only known at install time, or that needs a Go feature that chartgen does not implement."""
