"""Generate `schema/kubernetes_fields.json` from the strict schemas of the newest Kubernetes version.

The file lists the fields of each type that a stable kind uses, such as `core.v1.PodSpec`. A field's type is `string`,
`integer`, `boolean`, `number or text`, or another listed type. `[string]` is a list of strings, `{string}` is a map,
and "" allows anything.
"""

import json
import re
from collections.abc import Mapping
from typing import Any

from chartgen.manifests import strict_schemas

_STABLE = re.compile(r"\.v\d+\.\w+(?<!List)$")


def generate_files() -> dict[str, str]:
    """Return the content of `schema/kubernetes_fields.json`, keyed by that path."""
    newest = strict_schemas.find_schema_directories()[strict_schemas.list_schema_versions()[-1]]
    definitions = json.loads((newest / "_definitions.json").read_bytes())["$defs"]
    schemas = {_shorten_type_name(name): schema for name, schema in definitions.items() if "properties" in schema}
    types: dict[str, dict[str, str]] = {}
    pending = [name for name in schemas if "x-kubernetes-group-version-kind" in schemas[name] and _STABLE.search(name)]
    while pending:
        name = pending.pop()
        if name in schemas and name not in types:
            # users never write an object's status
            fields = {
                key: "" if key == "status" else _format_field_type(item, schemas)
                for key, item in schemas[name]["properties"].items()
            }
            types[name] = fields
            pending += [type.strip("[]{}") for type in fields.values()]
    lines = ",\n".join(f" {json.dumps(name)}: {json.dumps(types[name])}" for name in sorted(types))
    return {"schema/kubernetes_fields.json": f"{{\n{lines}\n}}\n"}


def _format_field_type(schema: Mapping[str, Any], schemas: Mapping[str, Any]) -> str:
    """Return a field's type in the notation of `schema/kubernetes_fields.json`, such as `[string]`."""
    if "$ref" in schema:
        name = _shorten_type_name(schema["$ref"])
        return name if name in schemas else "number or text" if name.endswith("IntOrString") else ""
    declared = schema.get("type", ())
    types = [declared] if isinstance(declared, str) else [type for type in declared if type != "null"]
    if types == ["array"]:
        return f"[{_format_field_type(schema['items'], schemas)}]"
    if types == ["object"]:
        return f"{{{_format_field_type(schema.get('additionalProperties') or {}, schemas)}}}"
    return types[0] if types in (["string"], ["integer"], ["boolean"]) else ""


def _shorten_type_name(name: str) -> str:
    """Shorten a name such as `io.k8s.api.core.v1.Pod` to `core.v1.Pod`."""
    return ".".join(name.split(".")[-3:])
