"""Exceptions for templates that cannot be parsed or evaluated."""


class GoTemplateSyntaxError(ValueError):
    """Raised when a template has a syntax error at offset `at`.

    `unknown_function` is the name of the undefined function, if that caused the error.
    """

    def __init__(self, message: str, at: int, unknown_function: str = "") -> None:
        super().__init__(message)
        self.at, self.unknown_function = at, unknown_function


class HelmExecutionError(ValueError):
    """Raised when Helm would fail to execute a template at offset `at`."""

    def __init__(self, message: str, at: int) -> None:
        super().__init__(message)
        self.at = at


class NotEvaluableError(ValueError):
    """Raised when an expression depends on install-time data or on an unimplemented Go template feature."""
