"""Pushing to a registry that hides repositories until a client requests push access, as quay.io does."""

import base64
import hashlib
import json
import re
import threading
import urllib.parse
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

import chartgen
from chartgen.findings import Rejected
from chartgen.publishing import registry

LOGIN = base64.b64encode(b"chartgen:secret").decode()


class HidingRegistry(ThreadingHTTPServer):
    """The registry's state: repositories with their blobs and manifests."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), RegistryHandler)
        self.repositories: set[str] = set()
        self.contents: dict[tuple[str, str], bytes] = {}


class RegistryHandler(BaseHTTPRequestHandler):
    """Handles requests. A token is its scope as text, such as `team/consul:pull,push`."""

    server: HidingRegistry
    protocol_version = "HTTP/1.1"

    def answer(self, status: int, body: bytes = b"", **headers: str) -> None:
        self.send_response(status)
        for name, text in {"Content_Length": str(len(body)), **headers}.items():
            self.send_header(name.replace("_", "-"), text)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def token(self, query: dict[str, list[str]]) -> None:
        if self.headers.get("Authorization") != f"Basic {LOGIN}":
            return self.answer(401)
        name, _, actions = query["scope"][0].removeprefix("repository:").partition(":")
        if "push" in actions:
            self.server.repositories.add(name)
        allowed = f"{name}:{actions}" if name in self.server.repositories else "nothing"
        return self.answer(200, json.dumps({"token": allowed}).encode(), Content_Type="application/json")

    def handle_any(self) -> None:
        address = urllib.parse.urlsplit(self.path)
        query = urllib.parse.parse_qs(address.query)
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        if address.path == "/token":
            # Helm first requests a token with a POST form, then falls back to GET
            return self.token(query) if self.command == "GET" else self.answer(404)
        found = re.fullmatch(r"/v2/(.+)/(?:manifests|blobs)/(.*)", address.path)
        assert found is not None
        name, reference = found.groups()
        need = "pull" if self.command in ("GET", "HEAD") else "pull,push"
        if not self.headers.get("Authorization", "").startswith(f"Bearer {name}:{need}"):
            realm = f'realm="http://127.0.0.1:{self.server.server_port}/token"'
            return self.answer(401, WWW_Authenticate=f'Bearer {realm},scope="repository:{name}:{need}"')
        if self.command == "POST":
            return self.answer(202, Location=f"/v2/{name}/blobs/uploads/1")
        if self.command == "DELETE":
            return self.answer(204)
        digest = f"sha256:{hashlib.sha256(body).hexdigest()}"
        if self.command == "PUT":
            self.server.contents |= {(name, digest): body, (name, reference): body}
            return self.answer(201, Docker_Content_Digest=digest)
        content = self.server.contents.get((name, reference))
        if content is None:
            return self.answer(404)
        kind = "application/vnd.oci.image.manifest.v1+json" if "manifests" in self.path else "application/octet-stream"
        digest = f"sha256:{hashlib.sha256(content).hexdigest()}"
        return self.answer(200, content, Content_Type=kind, Docker_Content_Digest=digest)

    do_GET = do_HEAD = do_POST = do_PUT = do_DELETE = handle_any

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def hiding(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[HidingRegistry]:
    """Run the registry and add its credentials to Helm's configuration."""
    with HidingRegistry() as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        monkeypatch.setenv("HELM_REGISTRY_CONFIG", str(tmp_path / "logins.json"))
        monkeypatch.setenv("DOCKER_CONFIG", str(tmp_path))
        log_in(tmp_path, server, LOGIN)
        yield server
        server.shutdown()
        thread.join()


def log_in(folder: Path, server: HidingRegistry, login: str) -> None:
    logins = {"auths": {f"127.0.0.1:{server.server_port}": {"auth": login}}}
    (folder / "logins.json").write_text(json.dumps(logins))


def push(folder: Path, server: HidingRegistry, replicas: int = 3) -> registry.PushResult:
    archive = chartgen.compile({"server": {"replicas": replicas}}).write_archive(folder / "consul-0.1.0.tgz")
    return registry.push_chart(str(archive), f"oci://127.0.0.1:{server.server_port}/team", plain_http=True)


def test_missing_repository_is_created(tmp_path: Path, hiding: HidingRegistry) -> None:
    assert push(tmp_path, hiding).written
    assert hiding.repositories == {"team/consul"}
    # an existing version is found and not overwritten
    assert not push(tmp_path, hiding).written
    with pytest.raises(Rejected) as rejected:
        push(tmp_path, hiding, replicas=5)
    assert [one.code for one in rejected.value.diagnostics] == ["version-published"]


def test_wrong_credentials_are_rejected(tmp_path: Path, hiding: HidingRegistry) -> None:
    log_in(tmp_path, hiding, base64.b64encode(b"chartgen:wrong").decode())
    with pytest.raises(Rejected) as rejected:
        push(tmp_path, hiding)
    (told,) = rejected.value.diagnostics
    assert told.code == "registry-login" and "rejected the stored credentials" in told.message
    assert hiding.repositories == set()
