"""Validate the JSON output of commands against the published schemas."""

import json
from typing import Any

import jsonschema

from chartgen.schema import bundled_paths


def strict(shape: Any) -> Any:
    """The shape, with no key but those that it describes."""
    if isinstance(shape, dict):
        closed = {key: strict(value) for key, value in shape.items()}
        if isinstance(shape.get("properties"), dict) and shape.get("type") == "object":
            closed.setdefault("additionalProperties", False)
        return closed
    return [strict(part) for part in shape] if isinstance(shape, list) else shape


def shaped(name: str, text: str) -> dict[str, Any]:
    """What a command answered, which has its published shape."""
    data: dict[str, Any] = json.loads(text)
    shape = json.loads((bundled_paths.SCHEMA / "answers" / f"{name}.schema.json").read_text(encoding="utf-8"))
    jsonschema.Draft7Validator.check_schema(shape)
    assert [error.message for error in jsonschema.Draft7Validator(strict(shape)).iter_errors(data)] == []
    return data
