"""Validate the JSON output of commands against the published schemas."""

import json
from typing import Any

import jsonschema

from chartgen.schema import bundled_paths


def close_schema(shape: Any) -> Any:
    """Return a schema that rejects unknown keys."""
    if isinstance(shape, dict):
        closed = {key: close_schema(value) for key, value in shape.items()}
        if isinstance(shape.get("properties"), dict) and shape.get("type") == "object":
            closed.setdefault("additionalProperties", False)
        return closed
    return [close_schema(part) for part in shape] if isinstance(shape, list) else shape


def parse_json_output(name: str, text: str) -> dict[str, Any]:
    """Parse a command's output and validate it against its published schema."""
    data: dict[str, Any] = json.loads(text)
    shape = json.loads((bundled_paths.SCHEMA / "answers" / f"{name}.schema.json").read_text(encoding="utf-8"))
    jsonschema.Draft7Validator.check_schema(shape)
    assert [error.message for error in jsonschema.Draft7Validator(close_schema(shape)).iter_errors(data)] == []
    return data
