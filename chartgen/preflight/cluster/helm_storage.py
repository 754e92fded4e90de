"""Read a Helm release from the Secrets in which Helm stores its revisions."""

import base64
import gzip
import json
import os
import zlib
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.findings import Rejected
from chartgen.kubernetes import manifest_reader
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.preflight.cluster.kubectl import Kubectl, KubectlError
from chartgen.preflight.cluster.reader import list_items
from chartgen.preflight.cluster.snapshot import HelmOwner, KubernetesObject, Unreadable


class FailedRevision(NamedTuple):
    """A revision that failed or has not finished, and that the next upgrade does not start from."""

    number: int
    objects: tuple[KubernetesObject, ...]
    uses_server_side_apply: bool = False


class HelmRelease(NamedTuple):
    """A Helm release that exists in the cluster."""

    # the number and status of the last revision, such as `deployed`, `failed` or `pending-upgrade`
    revision: int = 1
    status: str = "deployed"
    # the remaining fields describe the deployed revision, or the last revision if none is deployed
    chart_yaml: Mapping[str, Any] = {}
    # the objects, without hooks
    objects: tuple[KubernetesObject, ...] = ()
    # the values that the user passed to Helm
    values: Mapping[str, Any] = {}
    # the values.yaml of the chart
    chart_values: Mapping[str, Any] = {}
    # None if no revision has succeeded
    deployed_revision: int | None = 1
    # true if Helm 4 installed the release; an upgrade keeps the apply method
    uses_server_side_apply: bool = False
    # the revisions since the deployed one, newest first
    failed_revisions: tuple[FailedRevision, ...] = ()


def read_helm_release(kubectl: Kubectl, name: str, namespace: str) -> HelmRelease | Unreadable | None:
    """Return a release, or None if it does not exist."""
    if (driver := os.environ.get("HELM_DRIVER", "")) not in ("", "secret", "secrets"):
        return Unreadable(f"HELM_DRIVER is {driver}, but only releases in Secrets are supported")
    selector = f"owner=helm,name={name}"
    release = _read_revisions(kubectl, namespace, f"{selector},status!=superseded")
    if isinstance(release, HelmRelease) and release.failed_revisions:
        # a failed rollback marks the failed revision before it as superseded
        return _read_revisions(kubectl, namespace, selector)
    return release


def _read_revisions(kubectl: Kubectl, namespace: str, selector: str) -> HelmRelease | Unreadable | None:
    flags = (f"--namespace={namespace}", f"--selector={selector}", "--output=json")
    try:
        answer = kubectl.read_json("get", "secrets", *flags)
    except KubectlError as error:
        return Unreadable(str(error))
    return decode_helm_release(list_items(answer))


def is_release_installed(kubectl: Kubectl, owner: HelmOwner) -> bool | Unreadable:
    """Return whether a release exists and has not been uninstalled."""
    stored = read_helm_release(kubectl, *owner)
    return stored if isinstance(stored, Unreadable) else stored is not None and stored.status != "uninstalled"


def decode_helm_release(secrets: Sequence[KubernetesObject]) -> HelmRelease | Unreadable | None:
    """Decode the revision that `helm upgrade` starts from: the deployed one, or else the last one."""
    if not secrets:
        return None
    revisions = sorted(secrets, key=_get_revision, reverse=True)
    current = next((secret for secret in revisions if _get_label(secret, "status") == "deployed"), revisions[0])
    if isinstance(release := _decode_revision(current), Unreadable):
        return release
    status, failed = _get_label(revisions[0], "status"), []
    for secret in revisions if status == "failed" or status.startswith("pending-") else ():
        if secret is not current and _get_revision(secret) > (release.deployed_revision or 0):
            if isinstance(other := _decode_revision(secret), Unreadable):
                return other
            failed.append(FailedRevision(other.revision, other.objects, other.uses_server_side_apply))
    return release._replace(revision=_get_revision(revisions[0]), status=status, failed_revisions=tuple(failed))


def _decode_revision(secret: KubernetesObject) -> HelmRelease | Unreadable:
    """Decode one revision, as if the release had no others."""
    corrupt = Unreadable(f"Secret {secret['metadata']['name']} is corrupt")
    try:
        # Kubernetes and Helm each add a layer of Base64
        packed = base64.b64decode(base64.b64decode(get_map(secret, "data").get("release", "")))
        record = as_map(json.loads(gzip.decompress(packed) if packed.startswith(b"\x1f\x8b") else packed))
        manifest = str(record.get("manifest") or "")
        objects = manifest_reader.parse_manifests("the release's manifest", manifest) if manifest.strip() else ()
    except (ValueError, OSError, EOFError, zlib.error, Rejected):
        return corrupt
    if not (chart := get_map(record, "chart")):
        return corrupt
    return HelmRelease(
        revision=_get_revision(secret),
        status=_get_label(secret, "status"),
        chart_yaml=get_map(chart, "metadata"),
        objects=tuple(objects),
        values=get_map(record, "config"),
        chart_values=get_map(chart, "values"),
        deployed_revision=_get_revision(secret) if _get_label(secret, "status") == "deployed" else None,
        uses_server_side_apply=record.get("apply_method") == "ssa",
    )


def _get_label(secret: KubernetesObject, name: str) -> str:
    return str(get_map(secret["metadata"], "labels").get(name, ""))


def _get_revision(secret: KubernetesObject) -> int:
    label = _get_label(secret, "version")
    return int(label) if label.isdecimal() else 0
