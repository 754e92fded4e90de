"""The kubectl calls of `chartgen preflight`, answered from a JSON file: `python -S fake_kubectl.py FILE ARGUMENT…`.

The file has the format of `tests/journeys/no_cluster.py`. The cluster also has five nodes and a default StorageClass,
and its StatefulSets are ready. These optional keys break it:

- `forbidden`: the resources that cannot be read
- `slow`: the resources whose requests never finish
- `unavailable`: an API version whose discovery fails
- `unreachable`: the contexts that do not answer

Each call is appended to FILE.calls. Only the standard library is imported, because one preflight makes a dozen calls.
"""

import base64
import gzip
import json
import sys
import time
from pathlib import Path

CONTEXT = "fake"
PAGE_SIZE = 2
KINDS = {
    "v1": "ConfigMap LimitRange Namespace Node PersistentVolume PersistentVolumeClaim Pod ResourceQuota Secret Service "
    "ServiceAccount",
    "admissionregistration.k8s.io/v1": "MutatingWebhookConfiguration ValidatingWebhookConfiguration",
    "apiextensions.k8s.io/v1": "CustomResourceDefinition",
    "apps/v1": "DaemonSet Deployment StatefulSet",
    "autoscaling/v2": "HorizontalPodAutoscaler",
    "batch/v1": "Job",
    "networking.k8s.io/v1": "Ingress NetworkPolicy",
    "policy/v1": "PodDisruptionBudget",
    "rbac.authorization.k8s.io/v1": "ClusterRole ClusterRoleBinding Role RoleBinding",
    "scheduling.k8s.io/v1": "PriorityClass",
    "storage.k8s.io/v1": "StorageClass",
}


def get_resource(kind):
    return f"{kind.lower()}{'es' if kind.endswith('s') else 's'}"


def list_objects(state):
    """Return the stored objects as an API server would, with the cluster's own objects."""
    resources = {"cpu": "64", "memory": "256Gi", "pods": "110"}
    status = {
        "allocatable": resources,
        "conditions": [{"type": "Ready", "status": "True"}],
        "nodeInfo": {"kernelVersion": "6.8.0"},
    }
    objects = [data for data in state["objects"] if data.get("type") != "helm.sh/release.v1"]
    for name in (f"node-{number}" for number in range(5)):
        metadata = {"name": name, "labels": {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux"}}
        objects.append({"apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": {}, "status": status})
    metadata = {"name": "standard", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
    objects.append(
        {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": metadata, "provisioner": "csi"}
    )
    for data in objects:
        if data["kind"] == "StatefulSet":
            data.setdefault(
                "status", dict.fromkeys(("readyReplicas", "updatedReplicas"), data["spec"].get("replicas", 1))
            )
    return objects


def make_release_secret(name, revision, record):
    """Return the Secret in which Helm stores a revision."""
    stored = {"manifest": record["manifest"], "config": record["values"], "chart": {"metadata": {"name": "consul"}}}
    packed = base64.b64encode(base64.b64encode(gzip.compress(json.dumps(stored).encode(), 1))).decode()
    labels = {"version": str(revision), "status": record.get("status", "deployed")}
    metadata = {"name": f"sh.helm.release.v1.{name}.v{revision}", "labels": labels}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": {"release": packed}}


def find_objects(state, resource, namespace="", name=""):
    if resource in state.get("forbidden", ()):
        sys.exit(f"Error from server (Forbidden): {resource} is forbidden")
    if resource in state.get("slow", ()):
        time.sleep(60)
    return [
        data
        for data in list_objects(state)
        if get_resource(data["kind"]) == resource
        and namespace in ("", data["metadata"].get("namespace"))
        and name in ("", data["metadata"]["name"])
    ]


def answer_get(state, words, options):
    namespace = options.get("--namespace", "")
    if options.get("--raw") == "/version":
        return {"gitVersion": "v1.35.0"}
    if "--raw" in options:
        path, _, parameters = options["--raw"].partition("?")
        *scope, resource = path.split("/")[3:]
        start = int(parameters.partition("continue=")[2] or 0)
        page = find_objects(state, resource, *scope[1:])[start:]
        return {"items": page[:PAGE_SIZE], "metadata": {"continue": str(start + PAGE_SIZE) if page[PAGE_SIZE:] else ""}}
    if "--selector" in options:
        find_objects(state, "secrets")
        name = options["--selector"].split(",")[1].removeprefix("name=")
        revisions = state["releases"].get(f"{namespace}/{name}", ())
        return {"items": [make_release_secret(name, len(revisions), record) for record in revisions[-1:]]}
    if "--filename" in options:
        requests = [
            (get_resource(item["kind"]), item["metadata"]["namespace"], item["metadata"]["name"])
            for item in json.load(sys.stdin)["items"]
        ]
    else:
        requests = [(resource.partition(".")[0], namespace) for resource in words[1].split(",")]
    return {"items": [data for request in requests for data in find_objects(state, *request)]}


def main(file, *arguments):
    with Path(f"{file}.calls").open("a", encoding="utf-8") as calls:
        calls.write(" ".join(arguments) + "\n")
    state = {"objects": [], "releases": {}}
    if Path(file).exists():
        state.update(json.loads(Path(file).read_text(encoding="utf-8")))
    context = arguments[arguments.index("--context") + 1] if "--context" in arguments else CONTEXT
    options = dict(argument.partition("=")[::2] for argument in arguments if argument.startswith("--"))
    if arguments[0] == "config":
        print(f"{context}\nhttps://{context}.example", end="")
    elif context in state.get("unreachable", ()):
        sys.exit("The connection to the server was refused")
    elif arguments[0] == "api-versions":
        print("\n".join(KINDS))
    elif arguments[0] == "api-resources":
        for version, kinds in KINDS.items():
            print("\n".join(f"{get_resource(kind)}  {version}  true  {kind}" for kind in kinds.split()))
        if "unavailable" in state:
            sys.exit(f"error: unable to retrieve the complete list of server APIs: {state['unavailable']}")
    elif arguments[0] == "create":
        print("true\n" * len(json.load(sys.stdin)["items"]))
    else:
        print(json.dumps(answer_get(state, arguments, options)))


if __name__ == "__main__":
    main(*sys.argv[1:])
