"""Run a control plane's pods locally, each with its own network, files, processes and host name.

Consul containers run the built `consul` on this machine's files. All other containers are simulated, because their
programs cannot be built from Go modules: Jobs and init containers succeed immediately, and `tests.consul.jobs` creates
the keys, certificates and tokens.

This needs root and private network and mount namespaces, which `make test-consul` creates.
"""

import base64
import json
import re
import shlex
import shutil
import socket
import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from tests.cluster import programs
from tests.cluster.api import MERGE, Api
from tests.consul import jobs

# the address of all nodes, and of the API server for pods
HOST = "10.77.0.1"
Object = dict[str, Any]


def run(command: str) -> None:
    """Run a command. Raise RuntimeError with its output on failure."""
    done = subprocess.run(shlex.split(command), text=True, capture_output=True, check=False)
    if done.returncode:
        raise RuntimeError(f"{command}: {done.stderr.strip()}")


def has_own_network() -> bool:
    """Return whether this process is in an isolated network namespace, where pods can use any address."""
    return [name for _, name in socket.if_nameindex()] == ["lo"]


def make_network() -> None:
    """Create the bridge that connects the pods."""
    # `ip` identifies namespaces by files, which stay private
    Path("/run/netns").mkdir(exist_ok=True)
    run("mount -t tmpfs tmpfs /run/netns")
    for command in (
        "link set lo up",
        "link add pods type bridge",
        f"addr add {HOST}/16 dev pods",
        "link set pods up",
    ):
        run(f"ip {command}")


class Kubelet:
    """Starts and stops pods to match the API server."""

    def __init__(self, api: Api, folder: Path) -> None:
        self.api, self.folder = api, folder
        self.programs = folder / "programs"
        self.programs.mkdir()
        shutil.copy(programs.ensure_program(programs.consul(), "consul"), self.programs)
        entry = self.programs / "docker-entrypoint.sh"
        entry.write_text('#!/bin/sh\n[ "$1" = consul ] || set -- consul "$@"\nexec "$@"\n')
        entry.chmod(0o755)
        self._pods: dict[str, Pod] = {}
        self._started = 0

    def once(self) -> None:
        """Reconcile the pods once."""
        listed = self.api.listed("/api/v1/pods")
        for data in listed:
            uid, going = data["metadata"]["uid"], "deletionTimestamp" in data["metadata"]
            pod = self._pods.get(uid)
            if going:
                if pod is None:
                    self.api.request(f"{get_pod_path(data)}?gracePeriodSeconds=0", "DELETE")
                elif not pod.stopping:
                    pod.stopping = True
                    threading.Thread(target=pod.delete, daemon=True).start()
            elif pod is None and data["spec"].get("nodeName") and data["status"].get("phase") == "Pending":
                self._started += 1
                self._pods[uid] = pod = Pod(self, data, self._started)
                threading.Thread(target=pod.run, daemon=True).start()
        self._write_names(listed)
        self._enlarge_volumes()

    def _enlarge_volumes(self) -> None:
        """Resize each PVC to its requested size, as a storage driver does."""
        for claim in self.api.listed("/api/v1/persistentvolumeclaims"):
            wanted, status = claim["spec"]["resources"]["requests"], claim.get("status", {})
            if status.get("phase") == "Bound" and status["capacity"]["storage"] != wanted["storage"]:
                meta = claim["metadata"]
                place = f"/api/v1/namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}/status"
                self.api.request(place, "PATCH", {"status": {"capacity": wanted}}, MERGE)

    def _write_names(self, pods: list[Object]) -> None:
        """Write the hosts file that stands in for cluster DNS."""
        lines = [f"127.0.0.1 localhost\n{HOST} kubernetes.default.svc"]
        for pod in pods:
            spec, address = pod["spec"], pod["status"].get("podIP")
            if address and spec.get("subdomain"):
                lines.append(f"{address} {spec['hostname']}.{spec['subdomain']}.{pod['metadata']['namespace']}.svc")
        for service in self.api.listed("/api/v1/services"):
            name, namespace = service["metadata"]["name"], service["metadata"]["namespace"]
            wanted = (service["spec"].get("selector") or {}).items()
            for pod in pods:
                meta, address = pod["metadata"], pod["status"].get("podIP")
                if (
                    wanted
                    and address
                    and meta["namespace"] == namespace
                    and wanted <= (meta.get("labels") or {}).items()
                ):
                    lines.append(f"{address} {name}.{namespace}.svc {name}")
        text = "\n".join([*lines, ""])
        # written in place, because containers mount this file
        hosts = self.folder / "hosts"
        if not hosts.exists() or hosts.read_text() != text:
            hosts.write_text(text)


def get_pod_path(pod: Object) -> str:
    return f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}"


class Pod:
    """A pod and the processes of its containers."""

    def __init__(self, kubelet: Kubelet, data: Object, number: int) -> None:
        self._kubelet, self._api, self._data = kubelet, kubelet.api, data
        self._spec, self._meta = data["spec"], data["metadata"]
        self._namespace = f"/api/v1/namespaces/{self._meta['namespace']}"
        self._network = f"pod-{number}"
        self._address = f"10.77.{1 + number // 250}.{number % 250 + 1}"
        self._folder = kubelet.folder / "pods" / f"{self._meta['name']}-{number}"
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self.stopping = False

    def run(self) -> None:
        """Run the pod in its own thread."""
        try:
            self._folder.mkdir(parents=True)
            self._connect()
            for container in self._spec.get("initContainers") or []:
                while self._run(container) and not self.stopping:
                    time.sleep(1)
            containers = self._spec["containers"]
            codes: dict[str, int] = {}
            threads = [threading.Thread(target=self._keep, args=(one, codes), daemon=True) for one in containers]
            for thread in threads:
                thread.start()
            while any(thread.is_alive() for thread in threads) and not self.stopping:
                self._report("Running", all(self._is_ready(one) for one in containers))
                time.sleep(0.5)
            if not self.stopping:
                self._report("Failed" if any(codes.values()) else "Succeeded", ready=False)
        except Exception:
            # visible in the control plane's log, and as a timeout in the test
            traceback.print_exc()

    def delete(self) -> None:
        """Stop the containers, killing them after ten seconds, and delete the pod from the API server."""
        inner = [pid for process in self._processes.values() if (pid := _find_init_process(process))]
        for signal in ("TERM", "KILL"):
            for pid in inner:
                subprocess.run(["kill", f"-{signal}", str(pid)], capture_output=True, check=False)
            for _ in range(100):
                if all(process.poll() is not None for process in self._processes.values()):
                    break
                time.sleep(0.1)
        subprocess.run(["ip", "netns", "delete", self._network], capture_output=True, check=False)
        self._api.request(f"{get_pod_path(self._data)}?gracePeriodSeconds=0", "DELETE")

    def _connect(self) -> None:
        cable = f"{self._network}-out"
        for command in (
            f"netns add {self._network}",
            f"link add {cable} type veth peer name eth0 netns {self._network}",
            f"link set {cable} master pods up",
            f"-n {self._network} link set lo up",
            f"-n {self._network} addr add {self._address}/16 dev eth0",
            f"-n {self._network} link set eth0 up",
        ):
            run(f"ip {command}")

    def _report(self, phase: str, ready: bool) -> None:
        condition = {"status": str(ready)}
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        state = {"running": {"startedAt": now}} if phase == "Running" else \
            {"terminated": {"exitCode": int(phase == "Failed"), "finishedAt": now}}  # fmt: skip
        status = {
            "phase": phase,
            "podIP": self._address,
            "podIPs": [{"ip": self._address}],
            "hostIP": HOST,
            "conditions": [{"type": "Ready", **condition}, {"type": "ContainersReady", **condition}],
            "containerStatuses": [
                {
                    "name": one["name"],
                    "image": one["image"],
                    "imageID": "",
                    "restartCount": 0,
                    "ready": ready,
                    "state": state,
                }
                for one in self._spec["containers"]
            ],
        }
        self._api.request(f"{get_pod_path(self._data)}/status", "PATCH", {"status": status}, MERGE)

    # ------------------------------------------------------------ containers

    def _keep(self, container: Object, codes: dict[str, int]) -> None:
        """Run a container, restart it if its policy says so, and record its exit code."""
        try:
            codes[container["name"]] = self._run(container)
            while not self.stopping and self._spec.get("restartPolicy") == "Always":
                time.sleep(1)
                codes[container["name"]] = self._run(container)
        except Exception:
            codes[container["name"]] = 1
            traceback.print_exc()

    def _run(self, container: Object) -> int:
        """Run a container and return its exit code."""
        if not _is_consul(container):
            jobs.run(self._data, container, self._api)
            ends = container not in self._spec["containers"] or self._spec["restartPolicy"] != "Always"
            while not ends and not self.stopping:
                time.sleep(0.3)
            return 0
        script = self._folder / f"{container['name']}.sh"
        script.write_text("\n".join([*self._files(container), self._command(container), ""]))
        enter = f"nsenter --net=/run/netns/{self._network} unshare --mount --uts --pid --fork --kill-child sh"
        with (self._folder / f"{container['name']}.log").open("ab") as log:
            process = subprocess.Popen([*enter.split(), str(script)], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self._processes[container["name"]] = process
        code = process.wait()
        print(f"{self._meta['name']} {container['name']}: exit code {code}", file=sys.stderr, flush=True)
        return code

    def _is_ready(self, container: Object) -> bool:
        """Run the readiness probe. Only exec probes are supported."""
        command = container.get("readinessProbe", {}).get("exec", {}).get("command")
        if not command or not _is_consul(container):
            return True
        process = self._processes.get(container["name"])
        pid = _find_init_process(process) if process else None
        enter = f"nsenter --target={pid} --mount --net --pid --root --wd"
        return (
            pid is not None
            and not subprocess.run([*enter.split(), *command], capture_output=True, check=False).returncode
        )

    def _files(self, container: Object) -> Iterator[str]:
        """Return the shell commands that set up the container's files in `$ROOT`: host programs and volumes."""
        yield f"set -e; ROOT={self._folder}/{container['name']}; mount --make-rprivate /; mkdir -p $ROOT; mount -t tmpfs tmpfs $ROOT"
        yield "cd $ROOT; mkdir -p usr proc dev tmp etc/ssl consul/data consul/config run/secrets var; chmod 1777 tmp; ln -s ../run var/run"
        yield "for folder in bin lib lib64 sbin; do ln -s usr/$folder $folder; done"
        yield f"mount --rbind /usr usr; mount --bind {self._kubelet.programs} usr/local/bin; mount --rbind /dev dev"
        yield "mount -t proc proc proc; cp /etc/passwd /etc/group etc; echo 'hosts: files' > etc/nsswitch.conf"
        yield f"touch etc/hosts; mount --bind {self._kubelet.folder}/hosts etc/hosts"
        volumes = {volume["name"]: volume for volume in self._spec.get("volumes") or []}
        mounts = [(one["mountPath"], self._volume(volumes[one["name"]])) for one in container.get("volumeMounts") or []]
        for target, source in sorted([*mounts, ("/run/secrets/kubernetes.io/serviceaccount", self._account())]):
            yield f"mkdir -p .{target}; mount --bind {source} .{target}"
        if container.get("securityContext", {}).get("readOnlyRootFilesystem"):
            yield "mount -o remount,ro $ROOT"

    def _command(self, container: Object) -> str:
        """Return the command line of the container's first process."""
        variables = {
            "PATH": "/usr/local/bin:/usr/bin:/bin",
            "HOSTNAME": self._meta["name"],
            "KUBERNETES_SERVICE_HOST": HOST,
            "KUBERNETES_SERVICE_PORT": self._api.url.rpartition(":")[2],
            **{one["name"]: self._value(one) for one in container.get("env") or []},
        }
        security = {**self._spec.get("securityContext", {}), **container.get("securityContext", {})}
        group = security.get("runAsGroup", 0)
        user = f"--userspec={security.get('runAsUser', 0)}:{group} --groups={security.get('fsGroup', group)}"
        settings = shlex.join(f"{name}={value}" for name, value in variables.items())
        words = [*container["command"], *container.get("args", [])]
        return f"hostname {self._meta['name']}; exec chroot {user} $ROOT /usr/bin/env -i {settings} {shlex.join(words)}"

    def _value(self, variable: Object) -> str:
        source = variable.get("valueFrom", {})
        if "fieldRef" in source:
            fields = {
                "metadata.name": self._meta["name"],
                "metadata.namespace": self._meta["namespace"],
                "spec.nodeName": self._spec["nodeName"],
                "status.hostIP": HOST,
                "status.podIP": self._address,
            }
            return str(fields[source["fieldRef"]["fieldPath"]])
        if "secretKeyRef" in source:
            return self._entries("secrets", source["secretKeyRef"]["name"])[source["secretKeyRef"]["key"]]
        text: str = variable.get("value", "")
        return text.replace("$(HOST_IP)", HOST)

    # ------------------------------------------------------------ volumes

    def _volume(self, volume: Object) -> Path:
        """Return the directory with a volume's files."""
        if "persistentVolumeClaim" in volume:
            claim = self._api.get(
                f"{self._namespace}/persistentvolumeclaims/{volume['persistentVolumeClaim']['claimName']}"
            )
            folder = self._kubelet.folder / "claims" / claim["metadata"]["uid"]
        else:
            folder = self._folder / "volumes" / volume["name"]
        folder.mkdir(parents=True, exist_ok=True)
        folder.chmod(0o777)
        if "configMap" in volume:
            _write(
                folder,
                self._entries("configmaps", volume["configMap"]["name"]),
                volume["configMap"].get("items"),
            )
        if "secret" in volume:
            _write(
                folder,
                self._entries("secrets", volume["secret"]["secretName"]),
                volume["secret"].get("items"),
            )
        return folder

    def _entries(self, kind: str, name: str) -> dict[str, str]:
        """Wait for a ConfigMap or Secret and return its data."""
        while not (found := self._api.get(f"{self._namespace}/{kind}/{name}")) and not self.stopping:
            time.sleep(0.3)
        data: dict[str, str] = found.get("data") or {}
        return {key: base64.b64decode(text).decode() for key, text in data.items()} if kind == "secrets" else data

    def _account(self) -> Path:
        """Return a directory with the pod's service account token."""
        folder = self._folder / "account"
        folder.mkdir(exist_ok=True)
        account = f"{self._namespace}/serviceaccounts/{self._spec.get('serviceAccountName') or 'default'}"
        answer = self._api.request(
            f"{account}/token",
            "POST",
            {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}},
        )
        (folder / "token").write_text(answer.data["status"]["token"])
        shutil.copy(self._kubelet.folder / "certificates" / "apiserver.crt", folder / "ca.crt")
        return folder


def _is_consul(container: Object) -> bool:
    return bool(re.search(r"/consul(-enterprise)?[:@]", container["image"]))


def _write(folder: Path, entries: dict[str, str], items: Iterable[Object] | None) -> None:
    for item in items or [{"key": key, "path": key} for key in entries]:
        (folder / item["path"]).write_text(_remove_options(entries[item["key"]]))


# options that the buildable Consul version lacks, by section
_NEWER = {"limits": "request_limits", "telemetry": "enable_host_metrics"}


def _remove_options(text: str) -> str:
    """Return the configuration without these options."""
    if not any(f'"{option}"' in text for option in _NEWER.values()):
        return text
    config = json.loads(text)
    for section, option in _NEWER.items():
        config.get(section, {}).pop(option, None)
    return json.dumps(config)


def _find_init_process(process: subprocess.Popen[bytes]) -> int | None:
    """Return a container's first process: the child of the process that created its namespaces."""
    try:
        children = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
    except OSError:
        return None
    return int(children[0]) if children else None
