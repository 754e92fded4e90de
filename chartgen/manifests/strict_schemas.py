"""Validate objects against the strict schemas of a Kubernetes version.

The schemas come from the kubernetes-validate package, which the `kubernetes` extra installs. Only built-in kinds are
validated.
"""

import json
import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

from chartgen import optional_deps
from chartgen.findings import Finding, KeyPath, Rejected, format_path
from chartgen.manifests import origin
from chartgen.manifests.reference_extraction import mask_placeholders
from chartgen.render.document import Document
from chartgen.values import MergedValues
from chartgen.values.placeholders import decode_placeholders, strip_entries_placeholders

Version = tuple[int, int]


@cache
def find_schema_directories() -> dict[Version, Path]:
    """Return the schema directory of each (major, minor) version. Raise `Rejected` if the package is missing."""
    try:
        import kubernetes_validate
    except ImportError:
        message, hint = "the Kubernetes schemas are not installed", optional_deps.suggest_installing_extra("kubernetes")
        raise Rejected([Finding("kubernetes-schemas-missing", message, hint=hint)]) from None
    directories = Path(str(kubernetes_validate.__file__)).parent.glob("kubernetes-json-schema/*-local-strict")
    matches = [(re.match(r"v(\d+)\.(\d+)", directory.name), directory) for directory in directories]
    return {(int(match[1]), int(match[2])): directory for match, directory in sorted(matches, key=str) if match}


def list_schema_versions() -> list[Version]:
    """Return the versions that have schemas, oldest first. Raise `Rejected` if the package is missing."""
    return sorted(find_schema_directories())


@cache
def _load_definitions(version: Version) -> Any:
    import jsonschema_rs

    text = (find_schema_directories()[version] / "_definitions.json").read_bytes()
    return jsonschema_rs.Registry([("file:///api/_definitions.json", json.loads(text))])


@cache
def _load_validator(version: Version, api_version: str, kind: str) -> Any:
    """Compile the schema of a kind; return None if this Kubernetes version does not define the kind."""
    import jsonschema_rs

    group, _, group_version = api_version.rpartition("/")
    name = "-".join(part for part in (kind.lower(), group.partition(".")[0], group_version) if part)
    path = find_schema_directories()[version] / f"{name}.json"
    if not path.is_file():
        return None
    text = path.read_text(encoding="utf-8").replace('"/api/_definitions', '"file:///api/_definitions')
    return jsonschema_rs.Draft202012Validator(json.loads(text), registry=_load_definitions(version))


def find_schema_violations(data: dict[str, Any], version: Version) -> Iterator[tuple[KeyPath, str, Any]]:
    """Yield (path, message, offending value) for each schema violation in an object."""
    validator = _load_validator(version, str(data.get("apiVersion")), str(data.get("kind")))
    if validator is None or validator.is_valid(data):
        return
    for error in validator.iter_errors(data):
        path = tuple(error.instance_path)
        if error.kind.name == "additionalProperties":
            for key in error.kind.unexpected:
                yield (*path, key), "unknown field", error.instance[key]
        elif error.kind.name == "required":
            yield (*path, error.kind.property), "missing required field", error.instance
        elif error.kind.name == "type":
            allowed = [name for name in error.kind.types if name != "null"]
            yield path, f"must be of type {' or '.join(allowed)}", error.instance
        elif error.kind.name == "enum":
            allowed = [str(option) for option in error.kind.options if option is not None]
            yield path, f"must be one of {', '.join(allowed)}", error.instance
        else:
            yield path, error.message, error.instance


def check_strict_schemas(documents: Iterable[Document], version: Version | None, merged: MergedValues) -> list[Finding]:
    """Validate objects against the schemas of a Kubernetes version (default: the newest).

    Install-time values are skipped. Raise `Rejected` if there are no schemas for the version.
    """
    available = list_schema_versions()
    target = available[-1] if version is None else min(version, available[-1])
    if target not in find_schema_directories():
        message, expected = (
            "no schemas are available for this Kubernetes version",
            f"{_format_version(available[0])} or newer",
        )
        raise Rejected(
            [Finding("kubernetes-schemas-missing", message, found=_format_version(target), expected=expected)]
        )
    findings = []
    for document in documents:
        for path, message, part in find_schema_violations(strip_entries_placeholders(document.data), target):
            # Helm may replace a placeholder with something other than a string
            if isinstance(part, str) and any(expression.plain for expression in decode_placeholders(part)):
                continue
            value_path, spans = origin.find_field_origin(document, path, part, merged)
            full_message = f"Kubernetes {_format_version(target)} will reject {document.kind} {mask_placeholders(document.name)}: {message}"
            excerpt, hint = (
                f"{format_path(path)}: {_format_excerpt(part)}",
                origin.suggest_bug_report(document, value_path, spans),
            )
            findings.append(
                Finding("invalid-object", full_message, path=value_path, spans=spans, found=excerpt, hint=hint)
            )
    return findings


def _format_version(version: Version) -> str:
    return f"{version[0]}.{version[1]}"


def _format_excerpt(value: Any) -> str:
    text = mask_placeholders(json.dumps(value, ensure_ascii=False))
    return text if len(text) <= 80 else text[:77] + "..."
