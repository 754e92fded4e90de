"""Describe a custom resource or one of its fields, such as `ServiceDefaults.spec.protocol`."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from chartgen.explain.keys import format_section_keys, iter_schema_rows, serialize_key
from chartgen.explain.layout import format_row, wrap_paragraph
from chartgen.explain.lookup import KeySchema, split_key_name
from chartgen.findings import Finding, Rejected
from chartgen.report.terminal import make_painter
from chartgen.schema.suggest import find_closest_name


class ResourceField(NamedTuple):
    """A custom resource, or a field in it."""

    api_version: str
    key: KeySchema
    is_required: bool = False


def find_resource_field(query: str) -> ResourceField | None:
    """Return the field that a query names, or None unless the query starts with a kind, in any case.

    Raise `Rejected` if the kind has no such field.
    """
    # imported lazily: most queries are about values
    from chartgen.mesh.objects import CONSUL_GROUP
    from chartgen.mesh.resources import definitions, json_schemas

    kind, *names = split_key_name(query)
    matches = [crd for crd in definitions.index_definitions().values() if crd.kind.lower() == kind.lower()]
    # Consul's own group also has copies of the Gateway API kinds
    if (definition := min(matches, key=lambda crd: crd.group == CONSUL_GROUP, default=None)) is None:
        return None
    version = "v1" if "v1" in definition.schemas else max(definition.schemas)
    schema = json_schemas.convert_crd_schema(definition.schemas[version], definition.group, definition.kind)
    field = ResourceField(f"{definition.group}/{version}", KeySchema(definition.kind, (), schema, None))
    for name in names:
        field = field if name == "[]" else _enter_field(field, name)
    return field


def _enter_field(parent: ResourceField, name: str) -> ResourceField:
    """Return a field of a map or of a list's items. Raise `Rejected` if there is no such field."""
    schema, prefix = parent.key.schema, parent.key.name
    # a map with free-form content, such as `config` in ProxyDefaults, describes all of its keys
    if schema.get("type") == "object" and schema.keys().isdisjoint(("properties", "additionalProperties")):
        return parent
    if "items" in schema:
        schema, prefix = schema["items"], f"{prefix}[]"
    child = parent.key.keys.get(name, schema.get("additionalProperties"))
    if not isinstance(child, dict):
        raise Rejected([_report_unknown_field(parent.key, name)])
    if "enum" in child:
        # an empty string only stands for an omitted field
        child = {**child, "enum": [choice for choice in child["enum"] if choice != ""]}
    key = KeySchema(f"{prefix}.{name}", (), child, child.get("default"))
    return ResourceField(parent.api_version, key, name in schema.get("required", ()))


def _report_unknown_field(parent: KeySchema, name: str) -> Finding:
    if closest := find_closest_name(name, [*parent.keys]):
        hint = f"did you mean {parent.name}.{closest}?"
    elif name in parent.keys.get("spec", {}).get("properties", ()):
        hint = f"did you mean {parent.name}.spec.{name}?"
    else:
        hint = f"its fields are {', '.join(parent.keys)}" if parent.keys else f"remove .{name} from the path"
    return Finding("unknown-field", f"{parent.name} has no field {name}", found=name, hint=hint)


def _iter_field_rows(field: ResourceField) -> Iterator[tuple[str, str]]:
    yield "apiVersion", field.api_version
    yield from iter_schema_rows(field.key)
    if field.is_required:
        yield "required", "yes"


def format_resource_field(field: ResourceField, width: int, colour: bool) -> str:
    """Format a field's description and type, and the fields in it."""
    description = wrap_paragraph(field.key.schema.get("description", ""), width)
    lines = [make_painter(colour)(field.key.name, "1"), "", *description, ""]
    lines += (line for label, text in _iter_field_rows(field) for line in format_row(label, text, width))
    lines += format_section_keys(field.key, width) if field.key.keys else []
    return "\n".join(lines) + "\n"


def serialize_resource_field(field: ResourceField) -> dict[str, Any]:
    """Describe a field as data (schema/answers/explain.schema.json)."""
    return {
        "kind": "resource",
        "path": field.key.name,
        "description": field.key.schema.get("description", ""),
        "facts": dict(_iter_field_rows(field)),
        "keys": [serialize_key(name, child) for name, child in field.key.keys.items()],
    }
