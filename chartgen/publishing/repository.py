"""Create a repository in a registry that does not reveal whether repositories exist.

Some registries, such as quay.io, respond to a tag request with 401 if the repository does not exist, and create the
repository when a push starts. Helm's engine requests the tag first and then gives up (helm/helm#32144).
"""

import json
import os
import re
import subprocess
import sys
import urllib.error
import urllib.parse
import urllib.request
from base64 import b64encode
from collections.abc import Iterator
from email.message import Message
from pathlib import Path
from typing import Any

_TIMEOUT_SECONDS = 30


def create_repository(host: str, name: str, *, plain_http: bool = False) -> bool:
    """Create a repository by starting an upload and canceling it. Return False if that is denied or fails.

    The requests follow the "OCI Distribution Specification" and Docker's "Token Authentication Specification".
    """
    url = f"{'http' if plain_http else 'https'}://{host}/v2/{name}/blobs/uploads/"
    try:
        status, headers, _ = _send_request("POST", url)
        authorization = ""
        if status == 401:
            challenge = headers.get("WWW-Authenticate", "")
            authorization = _fetch_authorization(challenge, _find_credentials(host), plain_http=plain_http)
            status, headers, _ = _send_request("POST", url, authorization)
        if status != 202:
            return False
        if upload := headers.get("Location"):
            _send_request("DELETE", urllib.parse.urljoin(url, upload), authorization)
    except (OSError, ValueError):
        return False
    return True


def _send_request(method: str, url: str, authorization: str = "") -> tuple[int, Message, bytes]:
    """Send an HTTP request and return the status, headers and body of the response."""
    request = urllib.request.Request(url, data=b"" if method == "POST" else None, method=method)
    if authorization:
        # do not forward credentials on redirects, which may lead to other hosts
        request.add_unredirected_header("Authorization", authorization)
    try:
        with urllib.request.urlopen(request, timeout=_TIMEOUT_SECONDS) as response:
            return response.status, response.headers, response.read()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.headers, b""


def _fetch_authorization(challenge: str, credentials: str, *, plain_http: bool) -> str:
    """Fetch a token from the service that a challenge specifies. Return the Authorization header, or "" on failure.

    Example: `Bearer realm="https://auth.example.com/token",service="registry",scope="repository:charts/consul:push"`.
    """
    fields = dict(re.findall(r'(\w+)="([^"]*)"', challenge))
    service = fields.get("realm", "")
    allowed = ("https://", "http://") if plain_http else "https://"
    if not challenge.startswith("Bearer ") or not service.startswith(allowed):
        return ""
    query = urllib.parse.urlencode({key: fields[key] for key in ("service", "scope") if key in fields})
    status, _, body = _send_request("GET", f"{service}?{query}", f"Basic {credentials}" if credentials else "")
    response = json.loads(body) if status == 200 else {}
    token = response.get("token") or response.get("access_token")
    return f"Bearer {token}" if token else ""


def _find_credentials(host: str) -> str:
    """Return Helm's or Docker's credentials for a host, encoded for HTTP Basic authentication, or "" if none."""
    for config in _read_credentials_files():
        if encoded := config.get("auths", {}).get(host, {}).get("auth"):
            return str(encoded)
        helper = config.get("credHelpers", {}).get(host) or config.get("credsStore")
        if helper:
            command = [f"docker-credential-{helper}", "get"]
            process = subprocess.run(command, input=host, text=True, capture_output=True, check=False)
            if process.returncode == 0:
                credentials = json.loads(process.stdout)
                return b64encode(f"{credentials['Username']}:{credentials['Secret']}".encode()).decode()
    return ""


def _read_credentials_files() -> Iterator[dict[str, Any]]:
    """Yield Helm's parsed credentials file and then Docker's, if they exist."""
    helm = Path(os.environ.get("HELM_REGISTRY_CONFIG") or _find_helm_config_directory() / "registry" / "config.json")
    docker = Path(os.environ.get("DOCKER_CONFIG") or Path.home() / ".docker") / "config.json"
    for file in (helm, docker):
        if file.is_file():
            yield json.loads(file.read_text(encoding="utf-8"))


def _find_helm_config_directory() -> Path:
    """Return Helm's configuration directory."""
    if directory := os.environ.get("HELM_CONFIG_HOME"):
        return Path(directory)
    home = Path.home()
    parents = {"darwin": home / "Library" / "Preferences", "win32": Path(os.environ.get("APPDATA", ""))}
    parent = os.environ.get("XDG_CONFIG_HOME") or parents.get(sys.platform, home / ".config")
    return Path(parent) / "helm"
