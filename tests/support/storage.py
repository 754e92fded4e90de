"""Secrets and storage objects for preflight tests, valid both in a snapshot and on a real API server."""

import base64
from collections.abc import Mapping
from typing import Any

from tests.support.preflight import make_object

# the PVCs of the release `consul` in the namespace `consul`, with `global.name: consul`
CLAIMS = [f"data-consul-consul-server-{number}" for number in range(5)]


def make_secret(name: str, data: Mapping[str, bytes] = {}, namespace: str = "consul", **fields: Any) -> dict[str, Any]:
    encoded = {key: base64.b64encode(content).decode() for key, content in data.items()}
    return make_object("Secret", name, namespace, data=encoded, **fields)


def make_class(name: str, provisioner: str = "example.com/disk", *, is_default: bool = False, **fields: Any) -> Any:
    metadata = {"annotations": {"storageclass.kubernetes.io/is-default-class": str(is_default).lower()}}
    api_version = "storage.k8s.io/v1"
    return make_object(
        "StorageClass", name, api_version=api_version, metadata=metadata, provisioner=provisioner, **fields
    )


def make_volume(name: str, size: str = "10Gi", **spec: Any) -> dict[str, Any]:
    source = {} if "hostPath" in spec else {"nfs": {"server": "nfs.example.com", "path": f"/{name}"}}
    defaults = {"capacity": {"storage": size}, "accessModes": ["ReadWriteOnce"], **source}
    return make_object("PersistentVolume", name, spec={**defaults, **spec})


def make_claim(name: str, phase: str = "Bound", **spec: Any) -> dict[str, Any]:
    defaults = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}
    return make_object("PersistentVolumeClaim", name, "consul", spec={**defaults, **spec}, status={"phase": phase})
