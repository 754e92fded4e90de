"""Stand in for the parts of a cluster that the control plane lacks: kubelets, a storage driver and a load balancer."""

import ipaddress
import re
import threading
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime
from http.client import HTTPException
from itertools import count
from typing import Any

from tests.cluster import simulated_programs
from tests.cluster.api import MERGE, NAMES, Api

Object = dict[str, Any]
BALANCER = "192.0.2.10"
_PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
_CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
_STRATEGIC_MERGE = "application/strategic-merge-patch+json"
_WATCHED = ("pods", "services", "persistentvolumeclaims", "persistentvolumes", "secrets", "configmaps")


class Simulation:
    """Watches the API server, and reacts to its objects. With `runs_pods`, it also acts as the kubelets."""

    def __init__(self, api: Api, *, runs_pods: bool) -> None:
        self._api, self._runs_pods = api, runs_pods
        self.changed = threading.Event()
        self._objects: dict[str, dict[str, Object]] = {resource: {} for resource in _WATCHED}
        self._started: set[str] = set()
        self._addresses = (str(ipaddress.ip_address("172.16.0.0") + number) for number in count(1))
        for resource in _WATCHED:
            threading.Thread(target=self._watch, args=(resource,), daemon=True).start()

    def _watch(self, resource: str) -> None:
        # Secrets and ConfigMaps only trigger another attempt to start pods
        shape = "PartialObjectMetadata" if resource in ("secrets", "configmaps") else ""
        while True:
            objects = self._objects[resource] = {}
            with suppress(OSError, HTTPException):
                for event, data in self._api.watch(f"/api/v1/{resource}", shape):
                    if event == "DELETED":
                        objects.pop(data["metadata"]["uid"], None)
                    else:
                        objects[data["metadata"]["uid"]] = data
                    self.changed.set()
            threading.Event().wait(0.2)

    def _list(self, resource: str) -> list[Object]:
        return [*self._objects[resource].values()]

    def reconcile(self) -> None:
        """React once to the current objects."""
        for claim in self._list("persistentvolumeclaims"):
            self._provision_volume(claim)
        for volume in self._list("persistentvolumes"):
            is_provisioned = _PROVISIONED_BY in volume["metadata"].get("annotations", {})
            is_retained = volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
            if is_provisioned and not is_retained and volume["status"].get("phase") == "Released":
                self._api.request(f"/api/v1/persistentvolumes/{volume['metadata']['name']}", "DELETE")
        for service in self._list("services"):
            if service["spec"]["type"] == "LoadBalancer" and not service["status"]["loadBalancer"].get("ingress"):
                status = {"status": {"loadBalancer": {"ingress": [{"ip": BALANCER}]}}}
                self._api.request(f"{_get_path('services', service)}/status", "PATCH", status, MERGE)
        for pod in self._list("pods"):
            if pod["spec"].get("nodeName"):
                self._reconcile_pod(pod)

    def _provision_volume(self, claim: Object) -> None:
        """Create a volume if the controller manager asks for one, which it does only if the StorageClass exists."""
        metadata, spec = claim["metadata"], claim["spec"]
        provisioner = metadata.get("annotations", {}).get("volume.kubernetes.io/storage-provisioner")
        if not provisioner or spec.get("volumeName"):
            return
        volume = {
            "metadata": {"name": f"pvc-{metadata['uid']}", "annotations": {_PROVISIONED_BY: provisioner}},
            "spec": {
                "capacity": spec["resources"]["requests"],
                "accessModes": spec["accessModes"],
                "storageClassName": spec["storageClassName"],
                "persistentVolumeReclaimPolicy": "Delete",
                "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
                "csi": {"driver": "simulated.example.com", "volumeHandle": metadata["uid"]},
            },
        }
        self._api.request("/api/v1/persistentvolumes", "POST", volume)

    def _reconcile_pod(self, pod: Object) -> None:
        uid, path = pod["metadata"]["uid"], _get_path("pods", pod)
        if "deletionTimestamp" in pod["metadata"]:
            if self._runs_pods:
                self._api.request(path, "DELETE", {"gracePeriodSeconds": 0, "preconditions": {"uid": uid}})
        elif uid in self._started:
            return
        elif not self._runs_pods:
            if simulated_programs.delete_acl_job(self._api, pod):
                self._started.add(uid)
        elif problem := next(find_missing_inputs(self._api, pod), None):
            self._set_status(pod, _make_waiting_status(pod, problem))
        elif simulated_programs.run(self._api, pod):
            self._set_status(pod, _make_started_status(pod, next(self._addresses)))
            self._started.add(uid)

    def _set_status(self, pod: Object, status: Object) -> None:
        if any(pod["status"].get(key) != value for key, value in status.items()):
            patch = {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
            self._api.request(f"{_get_path('pods', pod)}/status", "PATCH", patch, _STRATEGIC_MERGE)

    def touch_terminating_crds(self) -> None:
        """Speed up the deletion of CRDs.

        The API server retries the cleanup of a CRD's resources with exponential backoff, which can take minutes on a
        busy machine. A change to the CRD triggers an immediate retry.
        """
        for crd in self._api.listed(_CRDS, NAMES):
            if crd["metadata"].get("deletionTimestamp"):
                mark = {"metadata": {"annotations": {"touched": datetime.now(UTC).isoformat()}}}
                self._api.request(f"{_CRDS}/{crd['metadata']['name']}", "PATCH", mark, MERGE)


def _get_path(resource: str, data: Object) -> str:
    return f"/api/v1/namespaces/{data['metadata']['namespace']}/{resource}/{data['metadata']['name']}"


def list_inputs(spec: Object) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the kind, name and keys of each Secret and ConfigMap without which a pod cannot run."""
    containers = [*(spec.get("initContainers") or ()), *spec["containers"]]
    # a kubelet ignores volumes that no container mounts
    mounted = {mount["name"] for container in containers for mount in container.get("volumeMounts") or ()}
    sources = []
    for volume in spec.get("volumes") or ():
        if volume["name"] in mounted:
            sources += [volume, *(volume.get("projected") or {}).get("sources", ())]
    for container in containers:
        sources += [variable.get("valueFrom") or {} for variable in container.get("env") or ()]
        sources += container.get("envFrom") or ()
    # the ACL Job reads this Secret through the API
    command = " ".join(word for container in containers for word in container.get("command") or ())
    token = re.search(
        r"-bootstrap-token-secret-name=\W?([\w.-]+).*?-bootstrap-token-secret-key=\W?([\w.-]+)", command, re.S
    )
    if token and "-secrets-backend=kubernetes" in command:
        yield "Secret", token[1], [token[2]]
    for source in sources:
        for field, reference in source.items():
            if field.startswith(("secret", "configMap")) and not reference.get("optional"):
                keys = [item["key"] for item in reference.get("items") or [reference] if "key" in item]
                kind = "Secret" if field.startswith("secret") else "ConfigMap"
                yield kind, reference.get("secretName") or reference["name"], keys


def find_missing_inputs(api: Api, pod: Object) -> Iterator[str]:
    """Describe each Secret, ConfigMap or key that a pod needs and that does not exist."""
    for kind, name, keys in list_inputs(pod["spec"]):
        data = api.get(f"/api/v1/namespaces/{pod['metadata']['namespace']}/{kind.lower()}s/{name}")
        if not data:
            yield f"{kind} {name} not found"
        present = {*data.get("data", ()), *data.get("binaryData", ())}
        yield from (f"key {key} not found in {kind} {name}" for key in keys if key not in present)


def _make_waiting_status(pod: Object, problem: str) -> Object:
    state = {"waiting": {"reason": "CreateContainerConfigError", "message": problem}}
    return {"containerStatuses": _make_container_statuses(pod, state)}


def _make_started_status(pod: Object, address: str) -> Object:
    """Return the status of a pod that is ready or, unless it is restarted forever, has succeeded."""
    now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    status = {"startTime": now, "hostIP": "192.0.2.1"}
    if pod["spec"]["restartPolicy"] != "Always":
        ended = {"exitCode": 0, "reason": "Completed", "startedAt": now, "finishedAt": now}
        containers = _make_container_statuses(pod, {"terminated": ended})
        return {**status, "phase": "Succeeded", "containerStatuses": containers}
    conditions = ("Initialized", "Ready", "ContainersReady")
    return {
        **status,
        "phase": "Running",
        "podIP": address,
        "conditions": [{"type": name, "status": "True", "lastTransitionTime": now} for name in conditions],
        "containerStatuses": _make_container_statuses(pod, {"running": {"startedAt": now}}),
    }


def _make_container_statuses(pod: Object, state: Object) -> list[Object]:
    is_running = "running" in state
    common = {"imageID": "", "ready": is_running, "started": is_running, "restartCount": 0, "state": state}
    return [
        {"name": container["name"], "image": container["image"], **common} for container in pod["spec"]["containers"]
    ]
