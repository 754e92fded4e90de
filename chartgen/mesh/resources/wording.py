"""Phrases for the messages about custom resources."""

import json
from collections.abc import Sequence
from typing import Any

from chartgen.findings import Fix, KeyPath, format_path, truncate_text
from chartgen.findings.words import join_words
from chartgen.mesh.check import Problem


def format_value(value: Any) -> str:
    """Format a scalar as it can be written in YAML, and a collection by its type."""
    if isinstance(value, (dict, list)):
        return "a map" if isinstance(value, dict) else "a list"
    return truncate_text(json.dumps(value, ensure_ascii=False, default=str))


def describe_invalid_value(path: KeyPath, value: Any, expected: str) -> Problem:
    """Return the problem of a value that does not meet a requirement."""
    return Problem(f"{format_path(path)} is invalid", path, f"use {expected}", found=format_value(value), at_value=True)


def describe_invalid_choice(path: KeyPath, value: Any, choices: Sequence[Any]) -> Problem:
    """Return the problem of a value that is not among the choices, with a fix if only its spelling differs."""
    problem = describe_invalid_value(
        path, value, join_words((choice if choice != "" else '""' for choice in choices), "or")
    )
    for choice in choices:
        if _normalize(choice) == _normalize(value) != "":
            return problem._replace(hint=f"did you mean {choice}?", fix=Fix("replace", path, choice))
    return problem


def _normalize(value: Any) -> str:
    return "".join(filter(str.isalnum, str(value).lower()))
