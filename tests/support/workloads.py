"""Build small workloads and Services for the manifest checks."""

import json
from collections.abc import Mapping
from typing import Any

from chartgen.findings import Finding
from chartgen.schema.annotations import qualify_key
from tests.support.mesh import DEFAULT_VALUES, check_manifests

Object = dict[str, Any]


def qualify_keys(entries: Mapping[str, Any]) -> dict[str, Any]:
    """Add Consul's prefix to the keys that have none, and drop the entries whose value is None."""
    return {qualify_key(key): value for key, value in entries.items() if value is not None}


def make_object(kind: str, name: str = "web", api_version: str = "v1", **metadata: Any) -> Object:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}}


def make_deployment(
    annotations: Mapping[str, Any] = {}, container: Mapping[str, Any] = {}, namespace: str | None = None, **spec: Any
) -> Object:
    """Return the Deployment `web`, which asks for a sidecar and listens on the port `http` (8080)."""
    template = {
        "metadata": {"labels": {"app": "web"}, "annotations": qualify_keys({"connect-inject": "true", **annotations})},
        "spec": {
            "serviceAccountName": "web",
            "containers": [{"name": "web", "ports": [{"name": "http", "containerPort": 8080}], **container}],
            **spec,
        },
    }
    return make_object("Deployment", "web", "apps/v1", namespace=namespace) | {"spec": {"template": template}}


def make_service(name: str = "web", metadata: Mapping[str, Any] = {}, **spec: Any) -> Object:
    """Return a Service that selects the pods of `make_deployment`."""
    defaults = {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 8080}]}
    return make_object("Service", name, **metadata) | {"spec": defaults | spec}


def check_all(
    *objects: Object, values: Mapping[str, Any] | None = DEFAULT_VALUES, consul: str | None = "2.0"
) -> list[Finding]:
    return check_manifests("\n---\n".join(json.dumps(object_, indent=1) for object_ in objects), values, consul)


def summarize(findings: list[Finding]) -> str:
    """Return the sorted severities and codes, such as `error upstream-invalid, warning annotation-unused`."""
    return ", ".join(sorted(f"{finding.severity} {finding.code}" for finding in findings))
