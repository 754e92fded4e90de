"""Run preflight on a cluster, then really install the chart and see what happens."""

import json
import os
import re
import shlex
import subprocess
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Any
from unittest import mock

import chartgen
from chartgen.kubernetes.resources import parse_amounts
from chartgen.values import merging, tree
from tests.cluster import programs
from tests.cluster.api import NAMES
from tests.cluster.helm import HelmFailed
from tests.cluster.infrastructure import DEFAULT_NODES, DEFAULT_STORAGE_CLASSES, set_infrastructure, wait_until
from tests.support.cluster import Cluster
from tests.support.commands import run_chartgen
from tests.support.preflight_objects import OTHERS, make_namespace

Object = dict[str, Any]
RELEASE = "consul"
# no CRDs, which take most of an installation's time
WITHOUT_INJECTOR = {"global": {"name": "consul"}, "connectInject": {"enabled": False}}
_NUMBERS = count()
_CONTROLLERS = ("deployments", "statefulsets", "daemonsets")
# rejections that no retry overcomes
_FINAL = re.compile(r"violates PodSecurity|must specify|usage per|limit to request ratio|is invalid|no PriorityClass")
# A problem that may pass, such as an unbound PVC, counts after this many seconds without any change. The Job
# controller retries after one second. Unexpected problems get much longer, so that a busy machine fails no test.
_QUIET_SECONDS = 2
_QUIET_SECONDS_IF_UNEXPECTED = 45
_CLUSTER_SCOPED = (
    "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
    "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    "/apis/rbac.authorization.k8s.io/v1/clusterroles",
    "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
)


class Trial:
    """A release in a namespace of its own. Objects for the namespace `consul` are created there."""

    def __init__(self, cluster: Cluster, directory: Path, values: Object, namespace: str) -> None:
        self.cluster, self.api, self.directory, self.values = cluster, cluster.api, directory, values
        self.namespace = namespace
        self._created: list[str] = []

    def create(self, objects: Iterable[Object]) -> None:
        """Create objects that do not belong to the release."""
        for data in objects:
            metadata = data["metadata"]
            if data["kind"] == "Namespace":
                metadata = {**metadata, "name": self.namespace}
            elif metadata.get("namespace") == OTHERS:
                self.api.make_namespace(OTHERS)
            elif "namespace" in metadata:
                metadata = {**metadata, "namespace": self.namespace}
                self.api.apply(make_namespace(self.namespace))
            data = {**data, "metadata": metadata}
            self.api.apply(data)
            if metadata.get("namespace") != self.namespace and data["kind"] != "Namespace":
                self._created.append(self.api.paths(data, self.namespace)[1])
        self._wait_for_quotas()
        volumes = [path for path in self._created if "/persistentvolumes/" in path]
        reserved = [path for path in volumes if "claimRef" in self.api.get(path)["spec"]]
        wait_until(lambda: all(self.api.get(path)["status"]["phase"] == "Bound" for path in reserved))

    def predict(self, file: Path | None = None) -> list[Object]:
        """Run preflight on the trial's values or on a values file, and return its findings."""
        (self.directory / "values.yaml").write_text(json.dumps(self.values))
        target = (
            "--release",
            RELEASE,
            "--namespace",
            self.namespace,
            "--kubeconfig",
            str(self.cluster.get_kubeconfig()),
        )
        result = run_chartgen(
            "preflight", "-f", str(file or "values.yaml"), *target, "--format", "json", cwd=self.directory
        )
        assert result.returncode in (0, 1), result.stdout + result.stderr
        findings: list[Object] = json.loads(result.stdout)["diagnostics"]
        return findings

    def follow(self, hint: str) -> None:
        """Run the kubectl command of a hint, or else set its values."""
        if command := re.search("`(kubectl .*?)`", hint):
            assert str(self.cluster.get_kubeconfig()) in command[1]
            subprocess.run(shlex.split(command[1]), check=True, capture_output=True)
            self._wait_for_quotas()
            return
        edits = [*re.finditer(r"\b(?:set|and) ([\w.]+): ", hint)]
        assert edits, hint
        for edit in edits:
            text = hint[edit.end() :]
            value: Any = re.split("[,.]? |$", text)[0]
            with suppress(ValueError):
                value = json.JSONDecoder().raw_decode(text)[0] if text[0] in '[{"' else json.loads(value)
            self.values = tree.replace_value(self.values, tuple(edit[1].split(".")), value)

    def set_values(self, values: Object) -> None:
        self.values = merging.merge_layers(self.values, values)

    def install(self, expected_problem: str | None = None) -> str:
        """Install or upgrade the release. Return "" when it is ready, or else the reason why it never will be.

        `expected_problem` is a pattern. It only shortens the wait for a problem that matches.
        """
        version = f"0.1.{next(_NUMBERS)}"
        archive = chartgen.compile(self.values, version=version).write_archive(self.directory / f"{version}.tgz")
        command = [self.cluster.helm.program, "upgrade", "--install", RELEASE, archive, "--namespace", self.namespace]
        with subprocess.Popen(
            [*command, "--create-namespace", "--wait", "--disable-openapi-validation"],
            env={**os.environ, **self.cluster.helm.environment},
            text=True,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
        ) as helm:
            try:
                return self._watch(helm, expected_problem)
            finally:
                helm.kill()

    def _watch(self, helm: "subprocess.Popen[str]", expected_problem: str | None) -> str:
        versions, changed_at, deadline = [], time.monotonic(), time.monotonic() + 180
        while time.monotonic() < deadline:
            if helm.poll():
                return f"Helm: {helm.communicate()[1].strip()}"
            is_done = helm.returncode == 0
            controllers = [data for name in _CONTROLLERS for data in self._list(name, "/apis/apps/v1")]
            if is_done and all(map(_is_rolled_out, controllers)):
                return "\n".join(_list_overrun_quotas(self._list("resourcequotas")))
            jobs, pods = self._list("jobs", "/apis/batch/v1"), self._list("pods")
            waiting = [data for data in controllers if not _is_rolled_out(data)]
            waiting += [job for job in jobs if not job["status"].get("succeeded")]
            problems = [*self._list_creation_failures(waiting), *_list_pod_problems(pods)]
            others = (*self._list("persistentvolumeclaims"), *self._list("resourcequotas"))
            current = [data["metadata"]["resourceVersion"] for data in (*pods, *others)] + [len(controllers), len(jobs)]
            if current != versions or not problems:
                versions, changed_at = current, time.monotonic()
            reason = "\n".join(problems)
            is_expected = expected_problem and re.search(expected_problem, reason)
            patience = _QUIET_SECONDS if is_expected else _QUIET_SECONDS_IF_UNEXPECTED
            if _FINAL.search(reason) or time.monotonic() - changed_at > patience:
                return reason
            time.sleep(0.4)
        raise TimeoutError(f"the release in {self.namespace} neither became ready nor failed")

    def _list_creation_failures(self, waiting: Sequence[Object]) -> Iterator[str]:
        """Yield why the unfinished workloads could not create their pods or PVCs."""
        owners = {data["metadata"]["uid"] for data in waiting}
        for replica_set in self._list("replicasets", "/apis/apps/v1") if waiting else ():
            conditions = replica_set["status"].get("conditions", ())
            yield from (condition["message"] for condition in conditions if condition["type"] == "ReplicaFailure")
        for event in self._list("events?fieldSelector=reason%3DFailedCreate") if waiting else ():
            if event["involvedObject"].get("uid") in owners:
                yield event["message"]

    def uninstall(self) -> None:
        """Remove the release with its Jobs, pods and PVCs, and all Secrets of its namespace."""
        with suppress(HelmFailed):
            self.cluster.helm.run("uninstall", RELEASE, "--namespace", self.namespace, "--no-hooks")
        self._delete_workloads()
        self.api.request(f"/api/v1/namespaces/{self.namespace}/secrets", "DELETE")
        self._wait_for_quotas()

    def remove(self) -> None:
        """Remove everything that the trial created. Kubernetes finishes the namespace in the background."""
        self._delete_workloads()
        self.api.request(f"/api/v1/namespaces/{self.namespace}/services", "DELETE")
        self.api.request(f"/api/v1/namespaces/{self.namespace}", "DELETE")
        for path in _CLUSTER_SCOPED:
            for data in self.api.listed(path, NAMES):
                if data["metadata"].get("annotations", {}).get("meta.helm.sh/release-namespace") == self.namespace:
                    self._created.append(f"{path}/{data['metadata']['name']}")
        for path in self._created:
            self.api.request(path, "DELETE")
        wait_until(lambda: not any(self.api.get(path, "PartialObjectMetadata") for path in self._created))

    def _delete_workloads(self) -> None:
        kinds = [(name, "/apis/apps/v1") for name in (*_CONTROLLERS, "replicasets")] + [("jobs", "/apis/batch/v1")]
        kinds += [("pods", "/api/v1"), ("persistentvolumeclaims", "/api/v1")]

        def delete_all() -> bool:
            left = [(name, root) for name, root in kinds if self._list(name, root)]
            for name, root in left:
                self.api.request(f"{root}/namespaces/{self.namespace}/{name}?propagationPolicy=Background", "DELETE")
            return not left

        wait_until(delete_all)

    def _wait_for_quotas(self) -> None:
        """Wait until the quota controller has counted each quota's resources and pods."""

        def is_current(quota: Object) -> bool:
            hard, used = quota["status"].get("hard"), quota["status"].get("used", {})
            pod_usage = [amount for name, amount in used.items() if re.search("pods|cpu|memory|storage|claims", name)]
            is_settled = set(pod_usage) <= {"0"} or self._list("pods") or self._list("persistentvolumeclaims")
            return bool(hard == quota["spec"]["hard"] and used.keys() == hard.keys() and is_settled)

        wait_until(lambda: all(map(is_current, self._list("resourcequotas"))))

    def _list(self, resource: str, root: str = "/api/v1") -> list[Object]:
        return self.api.listed(f"{root}/namespaces/{self.namespace}/{resource}")


def _is_rolled_out(controller: Object) -> bool:
    status = controller["status"]
    if "desiredNumberScheduled" in status:
        counts = [status.get(name, 0) for name in ("desiredNumberScheduled", "updatedNumberScheduled", "numberReady")]
    else:
        counts = [controller["spec"]["replicas"]]
        counts += [status.get(name, 0) for name in ("replicas", "updatedReplicas", "readyReplicas")]
    return status.get("observedGeneration") == controller["metadata"]["generation"] and len(set(counts)) == 1


def _list_overrun_quotas(quotas: Iterable[Object]) -> Iterator[str]:
    """Yield each limit that the pods exceed. While Kubernetes recounts a quota, it sometimes admits a pod too many."""
    for quota in quotas:
        hard, used = (parse_amounts(quota["status"].get(field, {})) for field in ("hard", "used"))
        names = (name for name in hard if re.search("pods|cpu|memory", name))
        yield from (f"the running pods have exceeded quota {name}" for name in names if used[name] > hard[name])


def _list_pod_problems(pods: Iterable[Object]) -> Iterator[str]:
    """Yield what the scheduler or the kubelet says about each pod that has not started."""
    for pod in pods:
        for condition in pod["status"].get("conditions", ()):
            if condition.get("reason") == "Unschedulable":
                yield f"{pod['metadata']['name']}: {condition['message']}"
        for container in pod["status"].get("containerStatuses", ())[:1]:
            if waiting := container["state"].get("waiting"):
                yield f"{pod['metadata']['name']}: {waiting['message']}"


@contextmanager
def start_trial(
    cluster: Cluster,
    directory: Path,
    values: Object,
    objects: Sequence[Object] = (),
    storage_classes: Sequence[Object] = DEFAULT_STORAGE_CLASSES,
    *,
    namespace: str = "",
) -> Iterator[Trial]:
    """Build a cluster from objects, with the default nodes if there are none, and restore it afterwards."""
    kubectl = programs.ensure_program(programs.kubectl(), "kubectl")
    environment = {
        "PATH": f"{kubectl.parent}{os.pathsep}{os.environ['PATH']}",
        "KUBECACHEDIR": str(directory / "cache"),
    }
    trial = Trial(cluster, directory, values, namespace or f"trial-{next(_NUMBERS)}")
    nodes = [data for data in objects if data["kind"] == "Node"]
    set_infrastructure(cluster.api, nodes or DEFAULT_NODES, storage_classes)
    try:
        with mock.patch.dict(os.environ, environment):
            trial.create(data for data in objects if data["kind"] != "Node")
            yield trial
    finally:
        trial.remove()
        set_infrastructure(cluster.api)
