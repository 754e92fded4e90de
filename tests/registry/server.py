"""Real OCI registries on loopback: open, with passwords, with tokens, or with TLS.

Each is a context manager and stores its data in its own directory.
"""

import base64
import json
import os
import socket
import subprocess
import threading
import time
import urllib.parse
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from tests.cluster import programs

USER, PASSWORD = "chartgen", "secret"
# of PASSWORD, as `htpasswd -B` makes them
_HASH = "$2b$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW"
# startup timeout in seconds
_TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class Registry:
    """A running registry's address, and its certificate if it uses TLS."""

    host: str
    folder: Path
    certificate: Path | None = None

    @property
    def login(self) -> dict[str, Any]:
        """Return a Helm or Docker credentials file for this registry."""
        both = base64.b64encode(f"{USER}:{PASSWORD}".encode()).decode()
        return {"auths": {self.host: {"auth": both}}}


@contextmanager
def run_registry(folder: Path, *, tls: bool = False, auth: Mapping[str, Any] | None = None) -> Iterator[Registry]:
    """Run a registry with its data in `folder`. Raise RuntimeError with its log if it fails to start."""
    folder.mkdir(parents=True, exist_ok=True)
    port = _find_free_port()
    http: dict[str, Any] = {"addr": f"127.0.0.1:{port}", "secret": "loopback"}
    certificate = _create_certificate(folder, "registry") if tls else None
    if certificate is not None:
        http["tls"] = {"certificate": str(certificate), "key": str(certificate.with_suffix(".key"))}
    storage = {"filesystem": {"rootdirectory": str(folder / "kept")}}
    config = {"version": 0.1, "log": {"level": "warn"}, "storage": storage, "http": http, "auth": dict(auth or {})}
    if not auth:
        del config["auth"]
    (folder / "config.yml").write_text(json.dumps(config))
    program = programs.ensure_program(programs.registry(), "registry")
    log = folder / "log"
    # the registry's environment variables would override its configuration file
    env = {name: text for name, text in os.environ.items() if not name.startswith(("REGISTRY_", "OTEL_"))}
    env["OTEL_TRACES_EXPORTER"] = "none"
    with log.open("wb") as told:
        process = subprocess.Popen(
            [str(program), "serve", str(folder / "config.yml")], env=env, stdout=told, stderr=told
        )
    try:
        _wait(process, port, log)
        yield Registry(f"127.0.0.1:{port}", folder, certificate)
    finally:
        process.terminate()
        try:
            process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


@contextmanager
def reserve_unused_address() -> Iterator[str]:
    """Yield an address whose port is bound but not listening."""
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{closed.getsockname()[1]}"


@contextmanager
def run_with_passwords(folder: Path, *, tls: bool = False) -> Iterator[Registry]:
    """Run a registry that only USER can access."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "htpasswd").write_text(f"{USER}:{_HASH}\n")
    auth = {"htpasswd": {"realm": "loopback", "path": str(folder / "htpasswd")}}
    with run_registry(folder, tls=tls, auth=auth) as registry:
        yield registry


@contextmanager
def run_read_only(folder: Path) -> Iterator[Registry]:
    """Run a registry that grants only pull tokens."""
    folder.mkdir(parents=True, exist_ok=True)
    certificate = _create_certificate(folder, "tokens")
    with ExitStack() as stack:
        server = ThreadingHTTPServer(("127.0.0.1", 0), _serve_pull_tokens(certificate))
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        stack.callback(thread.join)
        stack.callback(server.shutdown)
        stack.callback(server.server_close)
        token = {
            "realm": f"http://127.0.0.1:{server.server_port}/token",
            "service": "loopback",
            "issuer": "loopback",
            "rootcertbundle": str(certificate),
        }
        yield stack.enter_context(run_registry(folder, auth={"token": token}))


def _serve_pull_tokens(certificate: Path) -> type[BaseHTTPRequestHandler]:
    """Serve tokens per the "Token Authentication Specification", granting only pull access."""
    chain = base64.b64encode(_run_openssl("x509", "-in", str(certificate), "-outform", "DER")).decode()

    class Tokens(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            asked = urllib.parse.parse_qs(urllib.parse.urlsplit(self.path).query)
            access = [
                {"type": kind, "name": name, "actions": ["pull"]}
                for scope in asked.get("scope", [])
                for kind, name, _ in [scope.split(":", 2)]
            ]
            now = int(time.time())
            claims = {"iss": "loopback", "aud": "loopback", "sub": USER, "exp": now + 300, "nbf": now - 5, "iat": now}
            head = {"typ": "JWT", "alg": "RS256", "x5c": [chain]}
            text = b".".join(_encode_base64(json.dumps(part).encode()) for part in (head, {**claims, "access": access}))
            key = str(certificate.with_suffix(".key"))
            signature = _run_openssl("dgst", "-sha256", "-sign", key, given=text)
            answer = json.dumps({"token": (text + b"." + _encode_base64(signature)).decode()}).encode()
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(answer)))
            self.end_headers()
            # Helm uploads several blobs at once, and aborts the others when one is rejected
            with suppress(BrokenPipeError):
                self.wfile.write(answer)

        # with credentials, Helm first requests a token with a POST form
        do_POST = BaseHTTPRequestHandler.send_error

        def log_message(self, *_: Any) -> None:
            pass

    return Tokens


def _encode_base64(data: bytes) -> bytes:
    return base64.urlsafe_b64encode(data).rstrip(b"=")


def _create_certificate(folder: Path, name: str) -> Path:
    """Create a self-signed certificate and key for 127.0.0.1."""
    made = folder / f"{name}.crt"
    _run_openssl(
        "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", "/CN=loopback",
        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", str(made.with_suffix(".key")), "-out", str(made),
    )  # fmt: skip
    return made


def _run_openssl(*command: str, given: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *command], input=given, capture_output=True, check=True).stdout


def _find_free_port() -> int:
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        port: int = free.getsockname()[1]
    return port


def _wait(process: subprocess.Popen[bytes], port: int, log: Path) -> None:
    for _ in range(_TIMEOUT_SECONDS * 10):
        if process.poll() is not None:
            break
        with socket.socket() as asked:
            if asked.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.1)
    raise RuntimeError(f"the registry did not come up:\n{log.read_text(errors='replace')[-3000:]}")
