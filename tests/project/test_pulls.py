"""Builds that query stub registries. tests/registry uses real registries."""

import hashlib
import json
import re
import socket
import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

import chartgen
from chartgen.chart import index
from chartgen.project import fleet, pulls
from chartgen.project.batch import BuildResult
from chartgen.project.build import Build, ProjectCharts
from tests.support.commands import run_process


@pytest.fixture
def silent() -> Iterator[str]:
    """Yield the address of a registry that accepts connections but never responds."""
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        server.listen(64)
        yield f"oci://127.0.0.1:{server.getsockname()[1]}/charts"


def compute_digest(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def make_descriptor(data: bytes, kind: str) -> dict[str, object]:
    return {"mediaType": f"application/vnd.{kind}", "digest": compute_digest(data), "size": len(data)}


def make_responses(charts: Mapping[str, bytes]) -> dict[str, tuple[str, bytes]]:
    """Return the content type and body by URL suffix for a registry with these charts.

    Source: "OCI Distribution Specification".
    """
    found = {"tags/list": ("application/json", json.dumps({"name": "charts", "tags": [*charts]}).encode())}
    for version, archive in charts.items():
        about = json.dumps({"name": "consul", "version": version, "apiVersion": "v2"}).encode()
        layer = make_descriptor(archive, "cncf.helm.chart.content.v1.tar+gzip")
        image = "application/vnd.oci.image.manifest.v1+json"
        manifest = {
            "schemaVersion": 2, "mediaType": image, "config": make_descriptor(about, "cncf.helm.config.v1+json"), "layers": [layer],
        }  # fmt: skip
        text = json.dumps(manifest).encode()
        found |= {f"manifests/{name}": (image, text) for name in (version, compute_digest(text))}
        found |= {f"blobs/{compute_digest(blob)}": ("application/octet-stream", blob) for blob in (about, archive)}
    return found


@contextmanager
def serve_registry(charts: Mapping[str, bytes]) -> Iterator[str]:
    """Yield the address of a read-only HTTP registry with these chart versions."""
    known = make_responses(charts)

    class Registry(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            kind, content = known.get("/".join(self.path.split("/")[-2:]), ("", b""))
            self.send_response(200 if kind else 404)
            self.send_header("Content-Type", kind)
            self.send_header("Content-Length", str(len(content)))
            self.send_header("Docker-Content-Digest", compute_digest(content))
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(content)

        do_HEAD = do_GET

        def log_message(self, *_: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Registry) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"oci://127.0.0.1:{server.server_port}/charts"
        server.shutdown()


def build(folder: Path, *registries: str, version: str = "auto") -> list[BuildResult]:
    """Build one chart for each registry."""
    builds = [
        Build(f"chart-{number}", output=str(folder), registry=registry, version=version)
        for number, registry in enumerate(registries)
    ]
    return fleet.build_all_charts(ProjectCharts(tuple(builds)), workers=1, plain_http=True)


def list_findings(made: list[BuildResult]) -> list[list[tuple[str, str]]]:
    return [[(finding.code, finding.severity) for finding in each.findings] for each in made]


@pytest.mark.slow
def test_unresponsive_registry_times_out(silent: str, tmp_path: Path) -> None:
    """No chart was built before, so the version must come from the registry. The error's hint has a workaround."""
    started = time.monotonic()
    made = build(tmp_path, *[silent] * 20)
    assert time.monotonic() - started < 60
    assert list_findings(made) == [[("registry-unreachable", "error")]] * 20
    assert "--version 0.1.0" in made[0].findings[0].hint
    assert not index.read_index(tmp_path).entries
    assert list_findings(build(tmp_path, silent, version="0.1.0")) == [[]]
    # now the next version follows the chart that is here
    (again,) = build(tmp_path, silent)
    assert list_findings([again]) == [[("registry-unreachable", "warning")]]
    assert again.summary is not None and again.summary.version == "0.1.0"


@pytest.mark.slow
def test_unresponsive_registry_does_not_affect_another(
    silent: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pulls, "_TIMEOUT_SECONDS", 15)
    with serve_registry({}) as empty:
        made = build(tmp_path, *[silent] * 10, empty)
    assert list_findings(made) == [[("registry-unreachable", "error")]] * 10 + [[]]
    assert [*index.read_index(tmp_path).entries] == ["chart-10"]


@pytest.mark.parametrize("has_build_file", [False, True], ids=["values", "chartgen.yaml"])
def test_hint_after_a_rejected_push_builds_the_next_version(has_build_file: bool, tmp_path: Path) -> None:
    pushed = chartgen.compile({"server": {"replicas": 3, "logLevel": "debug"}}, version="0.1.0").archive()
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    assert run_process("build", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    with serve_registry({"0.1.0": pushed}) as address:
        push = ["push", "charts/consul-0.1.0.tgz", address, "--plain-http"]
        if has_build_file:
            push = ["push", "--plain-http"]
            charts = f"charts: [{{name: consul, values: [values.yaml], registry: '{address}'}}]\n"
            (tmp_path / "chartgen.yaml").write_text(charts)
        refused = run_process(*push, cwd=tmp_path)
        assert refused.returncode == 1 and "error[version-published]" in refused.stderr, refused.stderr
        (command,) = re.findall(r"(?m)(?:`|^ +)chartgen ([^`\n]*)", refused.stderr)
        built = run_process(*command.split(), cwd=tmp_path)
    assert built.returncode == 0, built.stderr
    assert [entry["version"] for entry in index.read_index(tmp_path / "charts").entries["consul"]] == ["0.1.1", "0.1.0"]
