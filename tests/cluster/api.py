"""A minimal Kubernetes API client, with one persistent connection per thread."""

import hashlib
import http.client
import json
import ssl
import threading
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

_JSON = "application/json"
MERGE = "application/merge-patch+json"
# requests only the metadata of each object
NAMES = "PartialObjectMetadataList"
APPLY = "application/apply-patch+yaml"
# the server creates a self-signed certificate at startup
_TLS = ssl._create_unverified_context()
# removed kinds, and the Kubernetes version that removed each
GONE = {"PodSecurityPolicy": "1.25"}
# serializes namespace creation and discovery across threads
_LOCK = threading.Lock()


@dataclass(frozen=True)
class Response:
    status: int
    data: dict[str, Any]
    warnings: tuple[str, ...]

    @property
    def fine(self) -> bool:
        return self.status < 300


@dataclass(frozen=True)
class Rejection:
    """An object that the API server rejects, and the server's message."""

    kind: str
    name: str
    message: str

    def __str__(self) -> str:
        return f"{self.kind}/{self.name}: {self.message}"

    @property
    def is_of_the_cluster(self) -> bool:
        """Return whether the rejection is specific to this cluster, such as its Service IP range."""
        return "is not in the valid range" in self.message


class UnknownKind(Exception):
    """The API server does not serve this kind."""


class Api:
    def __init__(self, url: str, token: str) -> None:
        self.url = url
        self._token = token
        self._connections = threading.local()
        self._opened: list[http.client.HTTPSConnection] = []
        self._kinds: dict[str, dict[str, tuple[str, bool]]] = {}
        self._namespaces: set[str] = set()

    def request(
        self, path: str, method: str = "GET", body: object = None, content: str = _JSON, accept: str = _JSON
    ) -> Response:
        """Send a request. Raise OSError if the server is unreachable."""
        data = None if body is None else json.dumps(body).encode()
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": content, "Accept": accept}
        for last in (False, True):
            connection = self._connection()
            try:
                connection.request(method, path, data, headers)
                got = connection.getresponse()
                text = got.read()
            except (http.client.HTTPException, OSError):
                # the server may have closed an idle connection
                connection.close()
                if last:
                    raise
                continue
            warnings = tuple(got.headers.get_all("Warning") or ())
            with suppress(ValueError):
                answer = json.loads(text)
                return Response(got.status, answer if isinstance(answer, dict) else {}, warnings)
            return Response(got.status, {"message": text.decode(errors="replace")}, warnings)
        raise AssertionError

    def _connection(self) -> http.client.HTTPSConnection:
        if not hasattr(self._connections, "one"):
            host = urlsplit(self.url)
            self._connections.one = http.client.HTTPSConnection(
                host.hostname or "", host.port, context=_TLS, timeout=60
            )
            self._opened.append(self._connections.one)
        one: http.client.HTTPSConnection = self._connections.one
        return one

    def close(self) -> None:
        """Close the connections of all threads."""
        for one in self._opened:
            one.close()

    def get(self, path: str, shape: str = "") -> dict[str, Any]:
        """Return the data at a path, or an empty dict. `shape` is a meta.k8s.io kind that limits the fields."""
        answer = self.request(path, accept=f"{_JSON};as={shape};v=v1;g=meta.k8s.io" if shape else _JSON)
        return answer.data if answer.fine else {}

    def listed(self, folder: str, shape: str = "") -> list[dict[str, Any]]:
        """List the objects at a path, or none for an unknown kind. `shape` is as in `get`."""
        # an empty metadata list has null items
        return self.get(folder, shape).get("items") or []

    def watch(self, path: str, shape: str = "") -> Iterator[tuple[str, dict[str, Any]]]:
        """Yield the event type and object for each existing object, then for each change. `shape` is as in `get`."""
        host = urlsplit(self.url)
        accept = f"{_JSON};as={shape};v=v1;g=meta.k8s.io" if shape else _JSON
        with closing(http.client.HTTPSConnection(host.hostname or "", host.port, context=_TLS)) as connection:
            headers = {"Authorization": f"Bearer {self._token}", "Accept": accept}
            connection.request("GET", f"{path}?watch=true", headers=headers)
            for line in connection.getresponse():
                event = json.loads(line)
                if event.get("type") not in ("ADDED", "MODIFIED", "DELETED"):
                    return
                yield event["type"], event["object"]

    def ready(self) -> bool:
        with suppress(OSError, http.client.HTTPException):
            return self.request("/readyz").fine
        return False

    def version(self) -> str:
        return str(self.get("/version").get("gitVersion", ""))

    # ------------------------------------------------------------ objects

    def resource(self, api_version: str, kind: str) -> tuple[str, bool]:
        """Return the collection path of a kind and whether it is namespaced. Raise UnknownKind."""
        root = f"/api/{api_version}" if "/" not in api_version else f"/apis/{api_version}"
        for fresh in (False, True):
            with _LOCK:
                if fresh or root not in self._kinds:
                    self._kinds[root] = self.kinds(root)
                if kind in self._kinds[root]:
                    return self._kinds[root][kind]
        raise UnknownKind(f"no {kind} in {api_version}")

    def kinds(self, root: str) -> dict[str, tuple[str, bool]]:
        """Discover the kinds of a group version such as `/apis/apps/v1`, in the format of `resource`."""
        return {
            one["kind"]: (f"{root}/{{}}{one['name']}", one["namespaced"])
            for one in self.get(root).get("resources", [])
            if "/" not in one["name"] and "list" in one["verbs"]
        }

    def groups(self) -> list[str]:
        """Return the path of each group's preferred version."""
        groups = self.get("/apis").get("groups", [])
        return ["/api/v1", *(f"/apis/{one['preferredVersion']['groupVersion']}" for one in groups)]

    def paths(self, data: dict[str, Any], namespace: str) -> tuple[str, str]:
        """Return an object's collection path and its own path. Raise UnknownKind."""
        pattern, namespaced = self.resource(data["apiVersion"], data["kind"])
        where = data["metadata"].get("namespace") or namespace
        folder = pattern.format(f"namespaces/{where}/" if namespaced else "")
        return folder, f"{folder}/{data['metadata']['name']}"

    def live(self, data: dict[str, Any], namespace: str) -> dict[str, Any]:
        """Return the live object with this kind and name, or an empty dict. Raise UnknownKind."""
        return self.get(self.paths(data, namespace)[1])

    def make_namespace(self, name: str) -> None:
        if name not in self._namespaces:
            body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            self.request("/api/v1/namespaces", "POST", body)
            self._namespaces.add(name)

    def forget_namespaces(self) -> None:
        """Clear the cache of created namespaces, after some were deleted."""
        self._namespaces.clear()

    def apply(self, data: dict[str, Any], namespace: str = "default") -> None:
        """Create an object, asserting success. For a CRD, wait until its kind is served."""
        answer = self.request(self.paths(data, namespace)[0], "POST", data)
        assert answer.fine or answer.data.get("reason") == "AlreadyExists", answer.data.get("message")
        if data["kind"] == "CustomResourceDefinition":
            spec = data["spec"]
            version = next(one["name"] for one in spec["versions"] if one["served"])
            self.wait_for_kind(f"{spec['group']}/{version}", spec["names"]["kind"])

    def wait_for_kind(self, api_version: str, kind: str) -> None:
        """Wait until a newly defined kind is served. Raise UnknownKind on timeout."""
        for _ in range(100):
            with suppress(UnknownKind):
                self.resource(api_version, kind)
                return
            time.sleep(0.1)
        raise UnknownKind(f"{kind} in {api_version} is not served")

    # ------------------------------------------------------------ dry runs

    def refusal(self, data: dict[str, Any], namespace: str) -> Rejection | None:
        """Dry-run a new object with strict field validation.

        The object is both posted, as by Helm 3, and applied, as by Helm 4. Only apply rejects duplicate keys in lists.
        """
        name = str(data["metadata"].get("name"))
        try:
            folder, path = self.paths(data, namespace)
        except UnknownKind as unknown:
            return Rejection(data["kind"], name, str(unknown))
        # an invalid namespace makes the POST fail, which is the expected result
        self.make_namespace(data["metadata"].get("namespace") or namespace)
        checked = "dryRun=All&fieldValidation=Strict"
        answer = self.request(f"{folder}?{checked}", "POST", data)
        # the server validates an object before it checks whether the name exists
        if answer.data.get("reason") == "AlreadyExists":
            return None
        if answer.fine:
            answer = self.request(f"{path}?{checked}&fieldManager=helm&force=true", "PATCH", data, APPLY)
        if answer.fine:
            return None
        return Rejection(data["kind"], name, str(answer.data.get("message")))


class DryRunner:
    """Dry-runs objects concurrently, and caches the results."""

    def __init__(self, api: Api, threads: int = 4) -> None:
        self._api = api
        self._pool = ThreadPoolExecutor(threads)
        self._known: dict[bytes, Rejection | None] = {}
        # the CRDs that have been posted
        self.texts: set[str] = set()

    def close(self) -> None:
        self._pool.shutdown()
        self._api.close()

    def refusals(self, objects: Iterable[dict[str, Any]], namespace: str) -> Iterator[Rejection]:
        """Yield the rejections in order, skipping kinds that Kubernetes has removed."""
        asked = []
        for data in (one for one in objects if one["kind"] not in GONE):
            key = hashlib.sha256(f"{namespace}\n{json.dumps(data)}".encode()).digest()
            new = None if key in self._known else self._pool.submit(self._api.refusal, data, namespace)
            asked.append((key, new))
        for key, new in asked:
            if new is not None:
                self._known[key] = new.result()
            # at worst, a duplicate object is posted twice
            if (found := self._known.get(key)) is not None:
                yield found


def connect_with_kubeconfig(path: Path) -> Api:
    """Return a client for the server in a JSON kubeconfig."""
    config = json.loads(path.read_text("utf-8"))
    return Api(config["clusters"][0]["cluster"]["server"], config["users"][0]["user"]["token"])
