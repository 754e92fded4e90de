"""A proxy that adds generated nodes and pods to a test cluster, because creating them would take minutes."""

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

from tests.cluster.api import Api
from tests.cluster.infrastructure import make_node


def make_large_node(number: int) -> dict[str, Any]:
    """Return a node that lists 50 images, as a kubelet does."""
    node = make_node(f"node-{number}", cpu="16", memory="64Gi", pods=110)
    images = [
        {"names": [f"registry.example.com/app-{index}@sha256:{index:064x}"], "sizeBytes": 1} for index in range(50)
    ]
    return {**node, "status": {**node["status"], "images": images}}


def make_large_pod(number: int, node_count: int) -> dict[str, Any]:
    """Return a running pod with two containers and 8 kB of JSON, which is typical."""
    app = f"app-{number // 10}"
    container = {
        "image": f"registry.example.com/{app}:1.0",
        "ports": [{"containerPort": 8080, "protocol": "TCP"}],
        "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"memory": "256Mi"}},
        "env": [{"name": f"SETTING_{index}", "value": f"value-{number}-{index}"} for index in range(30)],
    }
    metadata = {
        "name": f"{app}-{number}",
        "namespace": f"team-{number // 100}",
        "labels": {"app": app, "pod-template-hash": f"{number // 10:010x}"},
        "ownerReferences": [{"kind": "ReplicaSet", "name": app}],
        "managedFields": [{"manager": "kubelet", "fieldsV1": {f"f:field-{index}": {} for index in range(200)}}],
    }
    containers = [{**container, "name": name} for name in ("app", "logs")]
    conditions = [{"type": name, "status": "True"} for name in ("Initialized", "Ready", "ContainersReady")]
    spec = {"nodeName": f"node-{number % node_count}", "containers": containers}
    return {"metadata": metadata, "spec": spec, "status": {"phase": "Running", "conditions": conditions}}


@contextmanager
def serve_large_cluster(api: Api, kubeconfig: Path, node_count: int, pod_count: int) -> Iterator[None]:
    """Serve the cluster on loopback, and write its kubeconfig. Only the lists of nodes and pods are generated."""

    def encode(make: Callable[[int], Any], count: int) -> list[str]:
        return [json.dumps(make(number)) for number in range(count)]

    lists = {
        "/api/v1/nodes": encode(make_large_node, node_count),
        "/api/v1/pods": encode(lambda number: make_large_pod(number, node_count), pod_count),
    }

    class Handler(BaseHTTPRequestHandler):
        protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

        def answer(self) -> None:
            url = urlsplit(self.path)
            if (items := lists.get(url.path)) is not None:
                parameters = parse_qs(url.query)
                start = int(parameters.get("continue", ["0"])[0])
                end = start + int(parameters["limit"][0])
                metadata = json.dumps({"continue": str(end) if end < len(items) else ""})
                status, body = 200, f'{{"metadata": {metadata}, "items": [{",".join(items[start:end])}]}}'
            else:
                content = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                response = api.request(self.path, self.command, json.loads(content) if content else None)
                status, body = response.status, json.dumps(response.data)
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body.encode())

        do_GET = do_POST = answer

        def log_message(self, *_: Any) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        config = {
            "current-context": "large",
            "clusters": [{"name": "large", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}],
            "contexts": [{"name": "large", "context": {"cluster": "large"}}],
        }
        kubeconfig.write_text(json.dumps(config))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()
