"""Read the state of a Helm release once the controllers have settled."""

import time
from typing import Any, NamedTuple

from tests.cluster.api import NAMES, Api

# the kinds that replace their pods when the pod template changes
WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")


class State(NamedTuple):
    """The identity and generation of a release's objects, its pods, and its CRD schemas."""

    objects: dict[tuple[str, str], tuple[str, int]]
    pods: dict[str, str]
    schemas: dict[str, Any]


def read_state(api: Api, objects: list[dict[str, Any]], namespace: str) -> tuple[State, bool]:
    """Return a release's state without CRD schemas, and whether the controllers have observed all of it."""
    wanted = {api.paths(data, namespace)[1] for data in objects}
    kinds = {(data["kind"], api.paths(data, namespace)[0]) for data in objects}
    found, seen = {}, True
    for kind, folder in kinds:
        is_rolled = kind in WORKLOADS
        for data in api.listed(folder, "" if is_rolled else NAMES):
            metadata = data["metadata"]
            if f"{folder}/{metadata['name']}" in wanted:
                generation = metadata.get("generation", 0)
                found[kind, metadata["name"]] = metadata["uid"], generation
                seen &= not is_rolled or data["status"].get("observedGeneration") == generation
    pods = {
        pod["metadata"]["name"]: pod["metadata"]["uid"]
        for pod in api.listed(f"/api/v1/namespaces/{namespace}/pods")
        if pod["status"].get("phase") == "Running"
        and any(owner["kind"] != "Job" for owner in pod["metadata"].get("ownerReferences", []))
    }
    return State(found, pods, {}), seen


def wait_until_settled(api: Api, objects: list[dict[str, Any]], namespace: str) -> State:
    """Return the state once the controllers have observed it and it is stable across several polls."""
    last, looks = None, 0
    for _ in range(240):
        now, seen = read_state(api, objects, namespace)
        last, looks = now, looks + 1 if seen and now == last else 0
        if looks == 5:
            return now._replace(schemas=read_crd_schemas(api, objects, namespace))
        time.sleep(0.5)
    raise AssertionError("the release does not come to rest")


def read_crd_schemas(api: Api, objects: list[dict[str, Any]], namespace: str) -> dict[str, Any]:
    definitions = [data for data in objects if data["kind"] == "CustomResourceDefinition"]
    return {data["metadata"]["name"]: api.live(data, namespace).get("spec") for data in definitions}
